//! The released lessons. Links, tracks, progress files and browser storage refer to a lesson by its
//! id or English title, and to its steps, questions, options and hints by position. The wording may
//! change and items may be appended, but released positions keep their meaning.

use std::path::{Path, PathBuf};
use std::{env, fs};

use lockstep_scenario::{Ask, Program, load};
use lockstep_sim::base::hash::StableHasher;

use crate::lesson::catalogue::{LESSONS, titled};

/// One line per released version of a lesson: `id|step times|questions|hints per goal|English
/// title`. Lines are only ever appended.
const RELEASED: &str = include_str!("../../../../tests/data/compat/lessons.txt");

/// Questions that are asked earlier than in a release, before the diagram shows their answer: the
/// lesson, the released time and the current one. Each is the only question of its lesson, so stored
/// answers and notes still refer to it.
const MOVED_QUESTIONS: [(&str, i64, i64); 6] = [
    ("03-4-four-combinations", 3_080, 2_900),
    ("core-01-why-order-matters", 6_200, 3_500),
    ("core-05-consumer-offsets", 9_500, 8_500),
    ("core-08-poison-message", 5_500, 4_500),
    ("core-10-idempotence", 28_000, 23_200),
    ("core-12-delay-levels", 7_000, 4_800),
];

/// Steps that have moved to the instant that they describe: the lesson, the released time and the
/// current one. Each keeps its number, so links and notes still refer to it.
const MOVED_STEPS: [(&str, i64, i64); 2] =
    [("03-2-demo-orderly", 33_000, 31_600), ("core-06-queue-ownership", 18_000, 24_000)];

fn released() -> impl Iterator<Item = [&'static str; 5]> {
    RELEASED.lines().map(|line| {
        line.splitn(5, '|').collect::<Vec<_>>().try_into().expect("a line has five columns")
    })
}

pub(crate) fn in_checkout(path: &str) -> PathBuf {
    Path::new(env!("LOCKSTEP_ROOT")).join(path)
}

fn source(id: &str) -> String {
    fs::read_to_string(in_checkout(&format!("www/lessons/{id}.scn")))
        .unwrap_or_else(|error| panic!("lesson {id}: {error}"))
}

pub(crate) fn lesson(id: &str) -> Program {
    load(&source(id)).unwrap_or_else(|errors| panic!("lesson {id} does not load: {errors:?}"))
}

/// Formats a question. `5000:*--` is one at 5 s with three options, of which the first is right.
fn question(ask: &Ask) -> String {
    let options = ask.choices.iter().map(|choice| if choice.right { '*' } else { '-' });
    format!("{}:{}", ask.at_ms, options.collect::<String>())
}

/// Adds a line to a list in the checkout, unless it is there.
pub(crate) fn append(file: &str, line: &str) {
    let text = fs::read_to_string(in_checkout(file)).expect("the list exists");
    if !text.lines().any(|known| known == line) {
        fs::write(in_checkout(file), format!("{text}{line}\n")).expect("the list is writable");
    }
}

/// Adds the current lessons to the lists of released ones.
fn freeze() {
    for (id, title) in LESSONS.iter().map(|lesson| (lesson.id, lesson.title.0)) {
        let Program { steps, asks, goals, .. } = lesson(id);
        let columns: [Vec<String>; 3] = [
            steps.iter().map(|step| step.at_ms.to_string()).collect(),
            asks.iter().map(question).collect(),
            goals.iter().map(|goal| goal.hints.len().to_string()).collect(),
        ];
        let columns = columns.map(|column| column.join(" ")).join("|");
        let hash = StableHasher::of(&source(id));
        append("tests/data/compat/lessons.txt", &format!("{id}|{columns}|{title}"));
        append("src/page/lesson/released/hashes.txt", &format!("{id} {hash:016x}"));
        append("src/page/lesson/released/titles.txt", &format!("{id} {title}"));
    }
}

fn assert_starts_with(id: &str, current: impl Iterator<Item = String>, released: &str) {
    let released: Vec<&str> = released.split_whitespace().collect();
    assert_eq!(current.take(released.len()).collect::<Vec<_>>(), released, "lesson {id}");
}

/// Returns the times that the released steps of a lesson must have now.
fn step_times(id: &str, released: &str) -> String {
    let mut times: Vec<String> = released.split_whitespace().map(str::to_owned).collect();
    for (_, from, to) in MOVED_STEPS.iter().filter(|(moved, ..)| *moved == id) {
        if let Some(time) = times.iter_mut().find(|time| **time == from.to_string()) {
            *time = to.to_string();
        }
    }
    times.join(" ")
}

#[test]
fn every_released_lesson_exists_and_keeps_its_step_numbers() {
    for [id, steps, ..] in released() {
        let steps = step_times(id, steps);
        assert_starts_with(id, lesson(id).steps.iter().map(|step| step.at_ms.to_string()), &steps);
    }
    if env::var_os("LOCKSTEP_FREEZE").is_some() {
        freeze();
    }
}

/// A link counts steps by time, but a track's notes count `beat` statements.
#[test]
fn released_steps_keep_their_order_in_the_source() {
    for [id, steps, ..] in released() {
        let mut in_source = lesson(id).steps;
        in_source.sort_by_key(|step| step.line);
        let steps = step_times(id, steps);
        assert_starts_with(id, in_source.iter().map(|step| step.at_ms.to_string()), &steps);
    }
}

#[test]
fn stored_answers_and_hints_keep_their_positions() {
    for [id, _, questions, hints, _] in released() {
        let lesson = lesson(id);
        let questions = match MOVED_QUESTIONS.iter().find(|(moved, ..)| *moved == id) {
            Some((_, from, to)) => questions.replace(&format!("{from}:"), &format!("{to}:")),
            None => questions.to_owned(),
        };
        assert_starts_with(id, lesson.asks.iter().map(question), &questions);

        for (goal, count) in hints.split_whitespace().enumerate() {
            let current = lesson.goals.get(goal).map(|goal| goal.hints.len());
            assert!(current >= Some(count.parse().unwrap()), "lesson {id}, goal {goal}");
        }
    }
}

/// A link to an edited lesson holds the whole text, and the title is all that ties it to the lesson
/// and to the answers stored for it.
#[test]
fn released_titles_identify_their_lessons() {
    for [id, .., title] in released() {
        assert_eq!(titled(title), Some(id), "{title}");
    }
}
