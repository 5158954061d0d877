//! The recordings are complete and cover enough lessons.

use std::collections::BTreeSet;

use crate::recording::RECORDINGS;

fn lessons(release: &str) -> BTreeSet<&str> {
    let recorded = RECORDINGS.iter().filter(|r| r.is_lesson() && r.release == release);
    recorded.map(|recording| recording.name()).collect()
}

#[test]
fn enough_lessons_are_recorded() {
    assert!(lessons("5.3.3").intersection(&lessons("5.5.0")).count() >= 60);
    assert!(lessons("4.9.7").len() >= 15);
}

#[test]
fn every_recording_has_three_runs_with_events() {
    for recording in RECORDINGS.iter() {
        let runs = recording.runs.iter().filter(|run| !run.is_empty()).count();
        assert!(runs >= 3, "{} on {} has {runs} runs", recording.name(), recording.release);
    }
}
