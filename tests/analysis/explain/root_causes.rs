//! A violation has a root cause and a fix only if the facts of the run show them.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::explain::Run;
use lockstep_analysis::guarantee::of_check;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::violation::{RootCause, explain, violation_report};
use lockstep_sim::protocol::command::{Command, GroupSetting};

use crate::analysis::helpers::played;

/// Returns the root cause of each order violation.
fn explained(text: &str) -> Vec<Option<RootCause>> {
    let session = played(text);
    let index = FactIndex::of(session.facts());
    let breaches = session.violations().iter().map(|v| (v, of_check(&session, v).unwrap()));
    let all = breaches.filter(|(_, breach)| breach.earlier.is_some()).map(|(violation, breach)| {
        assert!(violation_report(&session, &index, &breach).is_some());
        let one = explain(&Run::of(&session, &index), violation)?;
        Some(one.root_cause)
    });
    all.collect()
}

#[test]
fn one_producer_is_not_said_to_choose_differently_from_itself() {
    let text = "topic orders FIFO 4 queues\ngroup billing reads orders orderly, handles in 100s\n\
        series A message-group 3\nproducer p1 selects by modulo\nconsumer c1 in billing\n\
        at 3s p1 sends A1\nat 4s order-conf of orders is broker:2\nat 40s p1 sends A2\nrun until 3m";
    assert_eq!(explained(text), [None]);
}

#[test]
fn producers_with_different_selectors_are_named() {
    let text = "topic orders FIFO 4 queues\ngroup billing reads orders orderly, handles in 100s\n\
        series A message-group 3\nproducer p1 selects by modulo\nproducer p2 selects by message-group\n\
        consumer c1 in billing\nat 3s p1 sends A1\nat 4s p2 sends A2\nrun until 3m";
    let found = explained(text);
    assert!(matches!(found[..], [Some(RootCause::DifferentChoice { .. })]), "{found:?}");
}

#[test]
fn await_termination_is_suggested_only_from_4_7_1() {
    let waits = |model: &str| {
        let text = format!(
            "model {model}\ngroup billing reads orders orderly, handles in 100ms\n\
             consumer c1 in billing\nat 0 A1 takes 100s at c1\nat 3s p1 sends A1 A2\n\
             at 5s c1 stops\nat 6s consumer c2 in billing\nrun until 3m"
        );
        let session = played(&text);
        let index = FactIndex::of(session.facts());
        assert!(!session.violations().is_empty(), "{model}");
        let findings =
            lockstep_analysis::diagnose::Diagnosis::of(&session, &index, 180_000).findings;
        findings.iter().flat_map(|finding| &finding.fixes).any(|fix| {
            matches!(fix, Change::From { commands, .. } if matches!(commands[..],
                [Command::SetGroup { setting: GroupSetting::AwaitTerminationMs(_), .. }]))
        })
    };
    assert_eq!(["4.7.0", "4.7.1"].map(waits), [false, true]);
}
