//! Punctuation and joining words from Latin and CJK text never change a run silently: the result
//! is the clean run, an error or a warning.

use lockstep_scenario::{Evidence, Program, load, play, unexpected_refusals, warnings};

use super::rng::Rng;
use crate::support::sample::share;

/// Number of scenarios with a random insertion, unless `LOCKSTEP_FUZZ_RUNS` sets it.
const RUNS: usize = 3_000;

/// Has every kind of value that the user chooses. It avoids the two places where an insertion is
/// ordinary syntax: an ellipsis between labels that are not consecutive makes a range, and a minus
/// sign or a Chinese word before a numeric value makes another usual value.
const CLEAN: &str = "\
seed 7
set pullBatchSize 16
delay-levels 1s 5s 10s
topic orders FIFO 4 queues
series A message-group order-1001
series B message-group user_2
group billing reads orders tagged paid or shipped orderly, handles in 250ms, batch 2
group audit reads %DLQ%billing concurrent
producer p1 selects by hash
consumer c1 in billing push 2 threads
consumer c2 in audit
client-id of c1 is 10.0.0.7@app
order-conf of orders is broker:4
at 1s p1 sends A1 A2 B1 tag paid key k{n}
at 1.5s p1 sends A3..A5 order-7 every 100ms tag shipped
at 2s A2 B1 fails 2 times
at 3s cut c1 from broker
at 4s heal c1 and broker
run until 1m
expect A1 A2 handled before 50s
expect order kept in A, B";

/// `#` is missing because it starts a comment.
const PUNCTUATION: &str =
    ".,;:!?-_/\\|&+*=~'\"`()[]{}<>@%^$，。、；：！？…—–～·・（）【】《》「」“”‘’«»→";
/// Written without spaces around them.
const CJK_WORDS: &[&str] = &["和", "与", "及", "或", "至", "到", "然后", "と", "から", "및"];
const LATIN_WORDS: &[&str] = &["and", "or", "to", "then", "with", "und", "bis", "et", "y"];

/// Inserts a mark or a word before, after or between the tokens of a line.
fn insert(line: &str, rng: &mut Rng) -> String {
    let words: Vec<&str> = line.split(' ').collect();
    let (before, after) = words.split_at(rng.below(words.len() + 1));
    let (left, right) = [("", " "), (" ", ""), ("", ""), (" ", " ")][rng.below(4)];
    let marks: Vec<char> = PUNCTUATION.chars().collect();
    let inserted = match rng.below(6) {
        0 => format!(" {} ", LATIN_WORDS[rng.below(LATIN_WORDS.len())]),
        1 => format!("{left}{}{right}", CJK_WORDS[rng.below(CJK_WORDS.len())]),
        _ => format!("{left}{}{right}", marks[rng.below(marks.len())]),
    };
    format!("{}{inserted}{}", before.join(" "), after.join(" "))
}

/// Returns everything that decides the run and its verdicts, or `None` if there is an error or a
/// warning.
fn silent_run(text: &str) -> Option<String> {
    let program: Program = load(text).ok()?;
    let session = play(&program);
    let run = Evidence::of(&session, program.until_ms, true);
    let is_silent =
        warnings(text, Some(&run)).is_empty() && unexpected_refusals(&program, &run).is_empty();
    let verdicts = lockstep_scenario::check(&program, &run);
    let verdicts: Vec<_> = verdicts.iter().map(|verdict| verdict.finding.state).collect();
    let inputs = (program.seed, &program.model, program.journal(), program.until_ms);
    is_silent.then(|| format!("{inputs:?} {verdicts:?}"))
}

#[test]
fn inserted_punctuation_and_joining_words_are_never_misread_silently() {
    let clean = silent_run(CLEAN).expect("the clean scenario has no warnings");
    let (mut rng, mut unchanged, mut misread) = (Rng(33), 0, Vec::new());
    let runs = std::env::var("LOCKSTEP_FUZZ_RUNS").ok().and_then(|n| n.parse().ok());
    for _ in 0..runs.unwrap_or(share(RUNS)) {
        let mut lines: Vec<String> = CLEAN.lines().map(str::to_owned).collect();
        let index = rng.below(lines.len());
        lines[index] = insert(&lines[index], &mut rng);
        match silent_run(&lines.join("\n")) {
            Some(run) if run == clean => unchanged += 1,
            Some(_) => misread.push(lines.swap_remove(index)),
            None => {}
        }
    }
    assert!(misread.is_empty(), "{} misread:\n{}", misread.len(), misread.join("\n"));
    assert!(unchanged > 0, "no insertion was read as a separator");
}
