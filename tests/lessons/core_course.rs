//! The core course starts from zero: each lesson is small and has a switch that fixes it, and no
//! text uses a glossary term before a step has introduced it.

use std::collections::BTreeSet;

use lockstep_i18n::Locale;
use lockstep_i18n::glossary::{Piece, pieces};
use lockstep_scenario::{load, play, solution, solution_with};

use super::options::is_slider;
use crate::support;

/// The steps that explain glossary terms: lesson, step and the terms' ids. At [`END`], the
/// lesson's advice explains them.
const INTRODUCTIONS: &[(usize, usize, &[&str])] = &[
    (1, 1, &["producer", "broker"]),
    (1, 2, &["queue", "consumer"]),
    (1, 3, &["listener", "in-flight"]),
    (1, 4, &["acknowledged"]),
    (1, END, &["4.x-client", "gRPC-client"]),
    (2, 1, &["topic", "FIFO"]),
    (2, 2, &["message-group", "selector"]),
    (2, END, &["sharding-key"]),
    (3, 2, &["ready"]),
    (4, 1, &["pull"]),
    (4, END, &["partition-order"]),
    (5, 1, &["offset"]),
    (5, 2, &["consumer-offset", "lag"]),
    (6, 1, &["consumer-group", "lock"]),
    (6, 2, &["rebalance"]),
    (7, 1, &["lease"]),
    (8, 1, &["waiting-for-a-retry", "suspended"]),
    (8, 2, &["blocked"]),
    (9, 1, &["max-reconsume-times"]),
    (9, 2, &["dead-letter"]),
    (10, 2, &["commit"]),
    (10, 3, &["idempotent"]),
    (11, 1, &["SimpleConsumer"]),
    (11, 2, &["invisible-time"]),
    (11, END, &["PushConsumer", "proxy"]),
    (12, 1, &["delay-level"]),
    (12, 2, &["scheduled"]),
];

/// The position of the texts that follow a lesson's last step.
const END: usize = usize::MAX;

pub(crate) fn is_core(name: &str) -> bool {
    name.starts_with("core-")
}

fn course() -> Vec<(String, String)> {
    support::texts("www/lessons").into_iter().filter(|(name, _)| is_core(name)).collect()
}

/// A text that the learner reads, in one language.
struct Passage<'a> {
    keyword: &'a str,
    /// The number of steps that have been shown, including this one.
    step: usize,
    locale: Locale,
    text: &'a str,
}

fn passages(source: &str) -> Vec<Passage<'_>> {
    let (mut all, mut steps) = (Vec::<Passage<'_>>::new(), 0);
    for (keyword, text) in source.lines().filter_map(|line| line.split_once(' ')) {
        steps += usize::from(keyword == "beat");
        let (step, text) = match keyword {
            "zh" => {
                let Passage { keyword, step, .. } = *all.last().unwrap();
                all.push(Passage { keyword, step, locale: Locale::Zh, text });
                continue;
            }
            "question" => (0, text),
            "event" | "label" => (0, text.split_once(':').unwrap().1),
            "beat" | "ask" => (steps, text),
            "callout" => (steps, text.split_once(':').unwrap().1),
            // It is shown with the next step.
            "reason" => (steps + 1, text.split_once(':').unwrap().1),
            "goal" => (END, text.rsplit_once(" when ").unwrap().0),
            "option" => (END, text.split_once("\":").unwrap().1),
            // A title may announce the terms that its lesson introduces.
            "title" | "about" | "hint" | "control" | "solved" | "twist" | "practice" => (END, text),
            _ => continue,
        };
        all.push(Passage { keyword, step, locale: Locale::En, text });
    }
    all
}

fn terms(passage: &Passage<'_>) -> BTreeSet<String> {
    let id = |piece| match piece {
        Piece::Term(_, term) => Some(term.id()),
        _ => None,
    };
    pieces(passage.locale, passage.text).into_iter().filter_map(id).collect()
}

#[test]
fn no_term_is_used_before_a_step_has_introduced_it() {
    let mut faults = Vec::new();
    for (lesson, (name, source)) in (1..).zip(course()) {
        for passage in passages(&source) {
            let earlier = INTRODUCTIONS.iter().filter(|of| (of.0, of.1) <= (lesson, passage.step));
            let known: Vec<&str> = earlier.flat_map(|of| of.2).copied().collect();
            let early = terms(&passage).into_iter().filter(|id| !known.contains(&id.as_str()));
            faults.extend(early.map(|id| format!("{name}: {id} in {}", passage.text.trim())));
        }
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn a_step_introduces_at_most_two_terms_and_names_them_in_both_languages() {
    let course = course();
    for &(lesson, step, introduced) in INTRODUCTIONS {
        let (name, source) = &course[lesson - 1];
        let keyword = if step == END { "practice" } else { "beat" };
        let captions = passages(source).into_iter().filter(|p| p.keyword == keyword);
        let used: Vec<_> = captions.filter(|p| p.step == step).map(|p| terms(&p)).collect();
        assert!(introduced.len() <= 2 && used.len() == 2, "{name}, step {step}");
        for id in introduced {
            assert!(used.iter().all(|terms| terms.contains(*id)), "{name}, step {step}: {id}");
        }
    }
}

#[test]
fn each_of_the_twelve_lessons_has_a_few_named_messages_and_a_switch() {
    let course = course();
    assert_eq!(course.len(), 12);
    for (name, source) in course {
        let session = play(&load(&source).unwrap());
        let messages = session.world().shared.messages.len();
        let count = |keyword| {
            passages(&source)
                .iter()
                .filter(|p| (p.keyword, p.locale) == (keyword, Locale::En))
                .count()
        };
        let events = source.lines().filter_map(|line| line.strip_prefix("event ")?.split_once(':'));
        let named: usize = events.map(|(labels, _)| labels.split_whitespace().count()).sum();
        assert!(messages <= 6 && named == messages, "{name}: {named} of {messages} are named");
        assert_eq!(count("callout"), count("beat"), "{name}: a step marks nothing");
        assert_eq!([count("control"), count("solved")], [1, 1], "{name}");
    }
}

#[test]
fn every_exercise_has_three_choices_that_load_and_have_a_caption_in_both_languages() {
    for (name, source) in course() {
        let shown = load(&source).unwrap().presentation;
        let mut choices = vec![(solution(&source), shown.solved().unwrap())];
        for option in shown.options().iter().filter(|option| !is_slider(&option.replacement)) {
            choices.push((solution_with(&source, &option.replacement), &option.caption));
        }
        assert!(choices.len() >= 3, "{name} has {} of three choices", choices.len());

        let mut sources = BTreeSet::from([source.clone()]);
        for (edited, caption) in choices {
            let edited = edited.unwrap_or_else(|| panic!("{name} does not load: {}", caption.en));
            assert!(sources.insert(edited), "{name} repeats an edit: {}", caption.en);
            assert!(caption.zh.is_some(), "{name} has no translation: {}", caption.en);
        }
    }
}

#[test]
fn labels_of_an_exercise_are_short() {
    const LABEL_MAX: usize = 18;
    const TOTAL_MAX: usize = 60;

    for (name, source) in course() {
        let shown = load(&source).unwrap().presentation;
        let control = shown.control().unwrap();
        let options = shown.options().iter().map(|option| &option.label);
        let labels = options.chain([&control.before, &control.after]);
        let lengths: Vec<usize> = labels.map(|label| label.en.chars().count()).collect();
        assert!(lengths.iter().all(|length| *length <= LABEL_MAX), "{name}: {lengths:?}");
        assert!(lengths.iter().sum::<usize>() <= TOTAL_MAX, "{name}: {lengths:?}");
    }
}

#[test]
fn advice_covers_the_grpc_client_wherever_it_differs() {
    const SAME_FOR_BOTH_CLIENTS: [usize; 2] = [4, 5];

    for (lesson, (name, source)) in (1..).zip(course()) {
        for advice in passages(&source).iter().filter(|passage| passage.keyword == "practice") {
            let is_covered = terms(advice).contains("gRPC-client");
            assert!(is_covered || SAME_FOR_BOTH_CLIENTS.contains(&lesson), "{name}");
        }
    }
}
