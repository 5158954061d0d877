//! Respelling a scenario as people type, paste and save it does not change its run.

use lockstep_scenario::{Program, decode, load};

use super::rng::Rng;
use crate::support;
use crate::support::sample::sample;

/// Variants per scenario.
const ROUNDS: usize = 6;

/// Keywords, which are respelled in another case.
const KEYWORDS: &str = "topic group producer consumer series at expect run until reads orderly \
    concurrent sends fails always queues queue handles in by selects hash order kept handled not \
    and before after every message stored delivered crashes stops joins push grpc FIFO nobody";

/// Options and their RocketMQ names.
const OPTIONS: [(&str, &str); 3] = [
    ("max-reconsume-times", "maxReconsumeTimes"),
    ("retry-max-times", "retryMaxTimes"),
    ("batch", "consumeMessageBatchMaxSize"),
];

const PROSE: &str = "title about zh note question source watch beat ask goal hint twist see \
    practice code keywords event label callout control solved repaired delay-levels";

fn pick<'a>(rng: &mut Rng, choices: &[&'a str]) -> &'a str {
    choices[rng.below(choices.len())]
}

fn full_width(word: &str) -> String {
    word.chars().map(|c| char::from_u32(u32::from(c) + 0xfee0).unwrap()).collect()
}

fn word(word: &str, previous: &str, rng: &mut Rng) -> String {
    let digits = word.trim_end_matches(['m', 's']);
    let is_number = !digits.is_empty() && digits.bytes().all(|b| b.is_ascii_digit());
    let is_value = ["message-group", "tag", "tagged", "key"].contains(&previous);
    match (rng.below(8), &word[digits.len()..]) {
        (0, _) if word.is_ascii() && !is_value => full_width(word),
        (1, _) => format!("{word}\u{200b}"),
        (2 | 3, _) if is_value && !word.ends_with(',') && word != "in" => {
            let (open, close) = [("“", "”"), ("'", "'"), ("‘", "’")][rng.below(3)];
            format!("{open}{word}{close}")
        }
        _ if is_value => word.to_owned(),
        (2, _) if KEYWORDS.split(' ').any(|k| k == word) => word.to_uppercase(),
        (3, _) if word == "FIFO" => word.to_lowercase(),
        (2..=4, "s") if is_number => digits.to_owned() + pick(rng, &["sec", " seconds", "秒"]),
        (2..=4, "m") if is_number => digits.to_owned() + pick(rng, &["min", " min", "分钟"]),
        (2..=4, "") if is_number && (4..=6).contains(&word.len()) => {
            let (thousands, rest) = word.split_at(word.len() - 3);
            format!("{thousands},{rest}")
        }
        _ => word.replace(',', pick(rng, &[",", "，"])),
    }
}

fn line(line: &str, rng: &mut Rng) -> String {
    let code = line.split(" #").next().unwrap();
    let words: Vec<&str> = code.split_whitespace().collect();
    let is_prose = |head: &&str| PROSE.split(' ').any(|prose| prose == *head);
    if line.starts_with([' ', '#']) || code.contains('"') || words.iter().take(3).any(is_prose) {
        return line.to_owned();
    }
    let mut text = String::new();
    for (index, written) in words.iter().enumerate() {
        let previous = if index == 0 { "" } else { words[index - 1] };
        let negated =
            index > 1 && ["with", "without", "by", "blocking"].contains(&words[index - 2]);
        match OPTIONS.iter().find(|(option, _)| option == written && rng.below(2) == 0) {
            Some((_, name)) => text.extend([name, pick(rng, &[" ", "=", " = "])]),
            None if previous == "tagged" && words.get(index + 1) == Some(&"or") => {
                text.extend([written, " "]);
            }
            None if *written == "or" && index > 1 && words[index - 2] == "tagged" => text += "|| ",
            None => text.extend([&*word(written, if negated { "" } else { previous }, rng), " "]),
        }
    }
    text
}

fn saved(text: &str, rng: &mut Rng) -> Vec<u8> {
    let ending = pick(rng, &["\n", "\r\n", "\r"]);
    let mut lines: Vec<String> = text.lines().map(|text| line(text, rng)).collect();
    if rng.below(2) == 0 {
        lines.insert(0, "```text".into());
        lines.push("```".into());
    }
    let text = lines.join(ending);
    let utf16 = || format!("\u{feff}{text}").encode_utf16().collect::<Vec<_>>().into_iter();
    match rng.below(4) {
        0 => utf16().flat_map(u16::to_le_bytes).collect(),
        1 => utf16().flat_map(u16::to_be_bytes).collect(),
        2 => {
            // GBK has no zero-width space.
            let text = text.replace('\u{200b}', "");
            encoding_rs::GB18030.encode(&text).0.into_owned()
        }
        _ => text.into_bytes(),
    }
}

/// Everything that decides a run and its verdicts.
fn run(program: &Program) -> String {
    let terms = program.expectations.iter().map(|e| e.condition.terms().len());
    let inputs = (program.seed, &program.model, program.journal(), program.until_ms);
    format!("{inputs:?} {:?}", terms.collect::<Vec<_>>())
}

#[test]
fn respelled_lessons_have_the_same_run() {
    let mut rng = Rng(23);
    support::each("www/lessons", 30, |name, text| {
        let clean = run(&load(text).unwrap());
        let variant = |_| {
            let text = decode("", &saved(text, &mut rng)).unwrap().text;
            match load(&text) {
                Ok(program) if run(&program) == clean => {
                    let broken = support::broken_expectations(name, &program);
                    (!broken.is_empty()).then(|| format!("{broken:?} in\n{text}"))
                }
                Ok(_) => Some(format!("{name}: another run from\n{text}")),
                Err(problems) => {
                    let line = text.lines().nth(problems[0].span.line as usize - 1).unwrap();
                    Some(format!("{name}: {} in `{line}`", problems[0].code()))
                }
            }
        };
        sample(0..ROUNDS).filter_map(variant).collect()
    });
}
