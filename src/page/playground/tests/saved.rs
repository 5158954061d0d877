//! The stored runs.

use super::super::SavedRun;
use crate::base::history::Version;

fn version(text: &str) -> Version {
    Version { text: text.into(), at_ms: Some(5_000) }
}

fn run(text: &str, past: Vec<Version>) -> SavedRun {
    SavedRun {
        document: None,
        run: version(text),
        start: version("start"),
        other_start: None,
        origin: None,
        past,
        fix: None,
        aided: Vec::new(),
    }
}

#[test]
fn a_new_visit_keeps_the_earlier_one_and_the_last_run() {
    let first = run("first", vec![version("start")]);
    first.clone().save(true);
    SavedRun::begin_visit();
    run("second", Vec::new()).save(false);

    assert_eq!(SavedRun::of_source("first"), Some(first));
    assert_eq!(SavedRun::of_source("another"), None);
    assert_eq!(SavedRun::last(), Some(run("first", Vec::new())));
}

#[test]
fn a_long_history_keeps_its_newest_versions() {
    let past: Vec<_> = ["a", "b", "c"].map(|letter| version(&letter.repeat(90_000))).into();
    run("long", past.clone()).save(false);

    assert!(SavedRun::of_source("long").unwrap().past == past[1..]);
}
