//! The index from which the page tells that a lesson matches a recording.

use std::fs;

use super::compare::compare;
use super::recording::{current, path};

const INDEX: &str = "src/page/lesson/recorded.txt";

/// A lesson is listed for a release if the run that the page shows, with the lesson's own model,
/// matches a recorded run from start to end.
#[test]
fn the_index_lists_the_lessons_that_match() {
    let mut lines = Vec::new();
    for (recording, program) in current() {
        if recording.is_lesson() && program.until_ms <= recording.until_ms {
            let matching = compare(&program, recording).matching_runs;
            let (name, release, runs) =
                (recording.name(), &recording.release, recording.runs.len());
            if matching > 0 {
                lines.push(format!("{name} {release} {matching} {runs}\n"));
            }
        }
    }
    lines.sort();
    if std::env::var_os("LOCKSTEP_BLESS").is_some() {
        fs::write(path(INDEX), lines.concat()).unwrap();
    }
    assert!(
        fs::read_to_string(path(INDEX)).unwrap() == lines.concat(),
        "{INDEX} is out of date: run `LOCKSTEP_BLESS=1 cargo test -p lockstep-tests real_broker::`"
    );
}
