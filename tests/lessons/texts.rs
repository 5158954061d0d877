//! Lesson prose, in both languages. An answer names the same message in each language and is more
//! than a number, a wrong answer has a reason, a variation's question has an answer, texts are short
//! enough to read in one go, a glossary term is used by the lesson or chapter that teaches it, and
//! every state on the diagram has a glossary term.

use lockstep_i18n::Locale;
use lockstep_i18n::glossary::{Piece, TERMS, pieces};
use lockstep_i18n::picker::Chapter;
use lockstep_scenario::{Ask, Lang, Program, Text, load};

use crate::support;

/// Applies `fault` to every question of every lesson and reports all failures.
fn each_question(fault: impl Fn(&Ask) -> Vec<String>) {
    support::each("www/lessons", 30, |name, text| {
        let program = match support::program(name, text) {
            Ok(program) => program,
            Err(problems) => return problems,
        };
        let placed = |ask: &Ask| {
            let place = format!("{name}:{}", ask.line);
            fault(ask).into_iter().map(move |fault| format!("{place}: {fault}")).collect::<Vec<_>>()
        };
        program.asks.iter().flat_map(placed).collect()
    });
}

/// The message label that an answer starts with: letters, then digits.
fn label(answer: &str) -> Option<&str> {
    let end = answer.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(answer.len());
    let word = &answer[..end];
    let letters = word.trim_end_matches(|c: char| c.is_ascii_digit());
    let is_series = (1..=2).contains(&letters.len())
        && letters.chars().all(|c| c.is_ascii_uppercase())
        && letters.len() < word.len();
    is_series.then_some(word)
}

#[test]
fn an_answer_begins_with_the_same_message_in_both_languages() {
    // The message is drawn beside the answer.
    each_question(|ask| {
        let texts = ask.choices.iter().map(|c| [Lang::En, Lang::Zh].map(|lang| c.text.get(lang)));
        let differ = texts.filter(|[en, zh]| label(en) != label(zh));
        differ.map(|[en, zh]| format!("`{en}` and `{zh}`")).collect()
    });
}

#[test]
fn answers_are_more_than_a_number() {
    let is_bare = |text: &str| text.chars().all(|c| c.is_ascii_digit());
    each_question(|ask| {
        let bare = ask.choices.iter().all(|choice| is_bare(choice.text.get(Lang::En)));
        bare.then(|| ask.question.get(Lang::En).to_owned()).into_iter().collect()
    });
}

#[test]
fn every_wrong_choice_has_a_reason_in_both_languages() {
    const REASON_WORDS_MAX: usize = 14;

    let mut count = 0;
    support::each("www/lessons", 30, |name, text| {
        let program = match support::program(name, text) {
            Ok(program) => program,
            Err(problems) => return problems,
        };
        let shown = load(text).unwrap().presentation;
        let mut faults = Vec::new();
        for ask in &program.asks {
            for answer in (0..ask.choices.len()).filter(|answer| !ask.choices[*answer].right) {
                count += 1;
                let fault = match shown.reason(ask.line, answer) {
                    None => "is missing",
                    Some(reason) if reason.zh.is_none() => "has no translation",
                    Some(reason) if reason.en.split_whitespace().count() > REASON_WORDS_MAX => {
                        "is too long"
                    }
                    Some(_) => continue,
                };
                faults.push(format!("{name}:{}: reason {} {fault}", ask.line, answer + 1));
            }
        }
        faults
    });
    assert!(count > 180, "{count} wrong choices");
}

/// Maximum length of a text, in English words and in Chinese characters.
const WORDS_MAX: usize = 46;
const SIGNS_MAX: usize = 120;

/// The texts shown while a lesson plays.
fn read(program: &Program) -> impl Iterator<Item = &Text> {
    let framing = &program.framing;
    let steps = program.steps.iter().map(|step| &step.text);
    steps.chain([&program.about, &framing.question, &framing.watch])
}

#[test]
fn twist_question_has_an_answer() {
    support::each("www/lessons", 30, |name, text| {
        let program = match support::program(name, text) {
            Ok(program) => program,
            Err(problems) => return problems,
        };
        let twists =
            program.framing.twists.iter().flat_map(|t| [Lang::En, Lang::Zh].map(|l| t.answered(l)));
        let open =
            twists.filter(|(asked, answer)| asked.ends_with(['?', '？']) && answer.is_empty());
        open.map(|(asked, _)| format!("{name}: {asked}")).collect()
    });
}

#[test]
fn a_term_is_used_by_the_lesson_that_teaches_it() {
    let lessons = support::texts("www/lessons");
    let mut faults = Vec::new();
    for term in TERMS {
        let (chapter, number) = term.lesson;
        let begins = format!("{chapter:02}-{number}-");
        let is_lesson = |name: &str| name.starts_with(&begins) && !name.contains("-repaired");
        let lesson = lessons.iter().find(|(name, _)| is_lesson(name));
        let (name, text) = lesson.unwrap_or_else(|| panic!("no lesson {begins}"));
        for locale in Locale::ALL {
            let is_term = |piece: Piece<'_>| matches!(piece, Piece::Term(_, of) if of == term);
            let texts = [text, Chapter::of(chapter).name(locale)];
            if !texts.into_iter().flat_map(|text| pieces(locale, text)).any(is_term) {
                faults.push(format!("{name}: {}", term.name(locale)));
            }
        }
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn texts_are_short() {
    support::each("www/lessons", 30, |name, text| {
        let program = match support::program(name, text) {
            Ok(program) => program,
            Err(problems) => return problems,
        };
        let long = read(&program).filter(|text| {
            let words = text.get(Lang::En).split_whitespace().count();
            let signs = text.get(Lang::Zh).chars().count();
            words > WORDS_MAX || signs > SIGNS_MAX
        });
        long.map(|text| format!("{name}: {}", text.en)).collect()
    });
}

#[test]
fn diagram_highlights_and_states_are_glossary_terms() {
    let path = concat!(env!("LOCKSTEP_ROOT"), "/www/styles/glossary.css");
    let css = std::fs::read_to_string(path).unwrap();
    let lit: Vec<&str> =
        css.split("[data-term=\"").skip(1).filter_map(|rest| rest.split('"').next()).collect();
    let known: Vec<String> = TERMS.iter().map(|term| term.id()).collect();
    let unknown: Vec<_> = lit.iter().filter(|id| !known.iter().any(|own| own == *id)).collect();
    assert!(unknown.is_empty(), "{unknown:?}");
    let states = TERMS.iter().filter(|term| term.shape.is_some()).map(|term| term.id());
    let dark: Vec<String> = states.filter(|id| !lit.contains(&id.as_str())).collect();
    assert!(dark.is_empty(), "{dark:?}");
}
