//! The differences between two sources, and the variations that a run is compared with.

use super::*;

/// Returns the changes as `before -> after`, with nothing for a missing side.
fn changes(first: &str, second: &str) -> Vec<String> {
    let text = |StatementChange { before, after, .. }| {
        format!("{} -> {}", before.unwrap_or_default(), after.unwrap_or_default())
    };
    changed_statements(first, second).into_iter().map(text).collect()
}

#[test]
fn a_changed_statement_keeps_only_the_options_that_differ() {
    let changed = SAMPLE.replace("handles in 400ms", "handles in 400ms, await-termination 30s");
    let group = "group billing reads orders orderly";
    assert_eq!(changes(SAMPLE, &changed), [format!("{group} -> {group}, await-termination 30s")]);
}

#[test]
fn added_removed_and_repeated_statements_are_listed() {
    let changed = SAMPLE.replace("at 1s    A2 fails always", "at 30s p1 sends A4");
    assert_eq!(changes(SAMPLE, &changed), ["at 1s A2 fails always -> ", " -> at 30s p1 sends A4"]);
}

#[test]
fn text_that_does_not_affect_the_run_is_ignored() {
    let changed = SAMPLE.replace("The poison message", "Other").replace("# a setting", "# one");
    let changed = changed.replace("seed     7", "seed 7").replace("before 25s", "before 26s");
    assert_eq!(changes(SAMPLE, &changed), [""; 0]);
}

#[test]
fn each_release_variation_changes_only_the_model() {
    for release in ["4.9", "5.1", "5.5"] {
        let variation = Variant::of_name(&format!("model-{release}")).expect(release);
        let varied = variation.apply(SAMPLE).expect("valid").expect("another release");
        assert_eq!(changes(SAMPLE, &varied), [format!("model 5.3 -> model {release}")]);
        assert_eq!(variation.apply(&varied), Ok(None));
    }
}
