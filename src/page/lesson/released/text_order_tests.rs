//! The steps, questions, options and hints of the released lessons stay in their order. Stored
//! answers, notes and links refer to them by position, so after a move they would refer to another
//! text. A text may be reworded in its place.

use std::{env, fs};

use lockstep_scenario::{Program, Text};
use lockstep_sim::base::hash::StableHasher;

use super::position_tests::{append, in_checkout, lesson};
use crate::lesson::catalogue::LESSONS;

/// One line per released version of a list: the lesson's id, the list's name and a digest of each
/// English text. Lines are only ever appended.
const RELEASED: &str = "tests/data/compat/lesson-order.txt";

fn digests<'a>(texts: impl IntoIterator<Item = &'a Text>) -> Vec<String> {
    let digest = |text: &Text| format!("{:08x}", StableHasher::of(&text.en) >> 32);
    texts.into_iter().map(digest).collect()
}

/// Returns the name and the digests of each of a lesson's lists.
fn lists(program: &Program) -> Vec<(String, Vec<String>)> {
    let mut lists = vec![
        ("steps".to_owned(), digests(program.steps.iter().map(|step| &step.text))),
        ("questions".to_owned(), digests(program.asks.iter().map(|ask| &ask.question))),
        ("goals".to_owned(), digests(program.goals.iter().map(|goal| &goal.text))),
    ];
    for (index, ask) in program.asks.iter().enumerate() {
        let options = digests(ask.choices.iter().map(|choice| &choice.text));
        lists.push((format!("options-of-question-{}", index + 1), options));
    }
    for (index, goal) in program.goals.iter().enumerate() {
        lists.push((format!("hints-of-goal-{}", index + 1), digests(&goal.hints)));
    }
    lists.retain(|(_, digests)| !digests.is_empty());
    lists
}

/// Returns the released and the current position of the first text that has moved.
fn first_move(released: &[&str], current: &[String]) -> Option<(usize, usize)> {
    released.iter().enumerate().find_map(|(from, digest)| {
        let to = current.iter().position(|now| now == digest)?;
        let is_in_place = current.get(from).is_some_and(|now| now == digest);
        (!is_in_place && released.get(to) != Some(digest)).then_some((from, to))
    })
}

#[test]
fn released_texts_keep_their_positions() {
    let recorded = fs::read_to_string(in_checkout(RELEASED)).expect("the list exists");
    let mut faults = Vec::new();
    for id in LESSONS.iter().map(|lesson| lesson.id) {
        for (name, current) in lists(&lesson(id)) {
            let prefix = format!("{id} {name} ");
            let versions = recorded.lines().filter_map(|line| line.strip_prefix(&prefix));
            let mut moves = versions
                .filter_map(|version| first_move(&Vec::from_iter(version.split(' ')), &current));
            if let Some((from, to)) = moves.next() {
                faults.push(format!("{id}, {name}: number {} is now number {}", from + 1, to + 1));
            } else if env::var_os("LOCKSTEP_FREEZE").is_some() {
                append(RELEASED, &format!("{prefix}{}", current.join(" ")));
            }
        }
    }
    assert!(faults.is_empty(), "\n{}\nRestore the order, and append new items.", faults.join("\n"));
}

#[test]
fn rewording_and_appending_are_allowed_but_swapping_and_inserting_are_not() {
    let moved = |released: &str, current: &str| {
        let current: Vec<String> = current.split(' ').map(str::to_owned).collect();
        first_move(&Vec::from_iter(released.split(' ')), &current)
    };
    assert_eq!(moved("a b c", "a x c d"), None);
    assert_eq!(moved("a b a", "a b x"), None);
    assert_eq!(moved("a b c", "a c b"), Some((1, 2)));
    assert_eq!(moved("a b c", "x a b c"), Some((0, 1)));
}
