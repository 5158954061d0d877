//! The lessons of release 0.1.0. Links and browser storage refer to a lesson by its id or English
//! title, and to its beats, questions, options and hints by position. The wording may change and
//! items may be appended, but released positions keep their meaning.

use std::fs;
use std::path::Path;

use lockstep::ui::picker::lessons::titled;
use lockstep_core::scenario::{load, Program};

/// Frozen. One line per lesson: `id|beat times|questions|hints per goal|English title`.
const RELEASED: &str = include_str!("lessons.txt");

fn released() -> impl Iterator<Item = [&'static str; 5]> {
    RELEASED.lines().map(|line| {
        line.splitn(5, '|').collect::<Vec<_>>().try_into().expect("a line has five columns")
    })
}

fn lesson(id: &str) -> Program {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("www/lessons/{id}.scn"));
    let text = fs::read_to_string(file).unwrap_or_else(|error| panic!("lesson {id}: {error}"));
    load(&text).unwrap_or_else(|errors| panic!("lesson {id} does not load: {errors:?}"))
}

fn assert_starts_with(id: &str, current: impl Iterator<Item = String>, released: &str) {
    let released: Vec<&str> = released.split_whitespace().collect();
    assert_eq!(current.take(released.len()).collect::<Vec<_>>(), released, "lesson {id}");
}

#[test]
fn every_released_lesson_exists_and_keeps_its_beat_numbers() {
    for [id, beats, ..] in released() {
        assert_starts_with(id, lesson(id).beats.iter().map(|beat| beat.at_ms.to_string()), beats);
    }
}

#[test]
fn stored_answers_and_hints_keep_their_positions() {
    for [id, _, questions, hints, _] in released() {
        let lesson = lesson(id);
        // `5000:*--` is a question at 5 s with three options, of which the first is right.
        let current = lesson.asks.iter().map(|ask| {
            let options = ask.choices.iter().map(|choice| if choice.right { '*' } else { '-' });
            format!("{}:{}", ask.at_ms, options.collect::<String>())
        });
        assert_starts_with(id, current, questions);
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
