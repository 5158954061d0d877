//! The scenario text of a counterexample.

use lockstep_analysis::explore::{FaultKind, Goal, Options, Search};
use lockstep_scenario::{load, play};

use super::fixture::{ORDERLY, assert_passes_check, explore, options};
use crate::support;

#[test]
fn setup_and_comments_are_kept_and_prose_is_dropped() {
    let source = "title Old\nzh 旧\n# One thread.\ntopic orders FIFO 1 queue # ordered\r\n\
        group billing reads orders concurrent, threads 1\nproducer p1\nconsumer c1 in billing\n\n\
        at 3s p1 sends A1 A2\n\nbeat 3s Old step\n    on two lines.\nshow message A1\n\
        practice Old advice.\nzh 旧\ncode old();\n\nrun until 20s\nexpect order kept";
    let faults = options(Goal::Order, &[FaultKind::ListenerFailure]);
    let counterexample = explore(source, faults, 50).unwrap();
    let expected = "\
title    New

# One thread.
topic    orders FIFO 1 queue  # ordered
group    billing reads orders concurrent, threads 1
producer p1
consumer c1 in billing

at 3s    p1 sends A1 A2

at 3s    A1 fails once

run      until 20s
expect   order broken in A at A2 in billing
";
    assert_eq!(counterexample.source("New"), expected);
    assert_eq!(counterexample.faults(), ["at 3s A1 fails once"]);
}

#[test]
fn reported_time_is_that_of_the_replayed_violation() {
    let counterexample = explore(ORDERLY, options(Goal::OneOwner, &FaultKind::ALL), 500).unwrap();
    let session = play(&load(&counterexample.source("")).unwrap());
    assert!(session.violations().iter().any(|v| v.at_ms == counterexample.at_ms()));
}

#[test]
fn title_cannot_add_statements() {
    let counterexample = explore(ORDERLY, Options::default(), 500).unwrap();
    let journal = load(&counterexample.source("")).unwrap().journal();
    let long = "x ".repeat(20_000);
    for title in ["a\nat 1s c1 crashes", "# a", "#", " \r\n", "\"a", "a\u{0}b", &long] {
        assert_eq!(load(&counterexample.source(title)).unwrap().journal(), journal, "{title:?}");
    }
}

/// The corpus has scripted consumers, late declarations, rejected statements and faults of its own.
#[test]
fn counterexamples_of_the_corpus_pass_check() {
    let mut checked = 0;
    for (name, text) in
        [support::texts("www/lessons"), support::texts("tests/data/scenarios/reports")].concat()
    {
        let search = Search::new(&text, Options::default().with_goals(&Goal::ALL)).unwrap();
        if search.events() > 5_000 {
            continue;
        }
        let own = search.try_schedule(0);
        if let Some(found) = own.or_else(|| (1..10).find_map(|index| search.try_schedule(index))) {
            assert_passes_check(&name, &search.shrink(&found));
            checked += 1;
        }
    }
    assert!(checked >= 100, "{checked}");
}
