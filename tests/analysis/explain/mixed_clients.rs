//! Classic and gRPC consumers in one consumer group, and orderly messages that loop through the
//! retry topic.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding};
use lockstep_analysis::explain::{Bound, Reason};
use lockstep_sim::protocol::command::Command;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{explain, fix_changes, reason_of, run_to};

/// A classic consumer handles A1 under its lock while a push consumer receives the same queue by
/// POP.
const MIXED: &str = "\
group    billing reads orders fifo, handles in 5s
consumer c1 in billing
consumer c2 in billing grpc push
at 3s    p1 sends A1 A2 A3
run      until 60s
";

fn findings(text: &str, until_ms: i64) -> Vec<Finding> {
    let (session, fact_index) = run_to(text, until_ms);
    Diagnosis::of(&session, &fact_index, until_ms).findings
}

#[test]
fn mixed_client_types_are_reported_as_the_problem() {
    let all = findings(MIXED, 60_000);
    let mixed = |f: &&Finding| matches!(f.cause, Cause::MixedStacks { .. });
    let one = all.iter().find(mixed).unwrap_or_else(|| panic!("{all:?}"));
    assert!(one.evidence.len() >= 2 && !one.repairs().is_empty(), "{one:?}");
    // A shorter call is no fix, because the next call overlaps too.
    let shorter = |c: &Change| matches!(c, Change::From { commands, .. } if commands.iter().any(|c| matches!(c, Command::Handle(r) if r.handle_ms.is_some())));
    for finding in &all {
        assert!(!finding.repairs().iter().any(shorter), "{finding:?}");
        assert!(!matches!(finding.cause, Cause::TwoOwners { .. }), "{finding:?}");
    }
}

#[test]
fn single_client_type_is_not_reported_as_mixed() {
    for text in [MIXED.replace(" grpc push", ""), MIXED.replace("consumer c1 in billing\n", "")] {
        let all = findings(&text, 60_000);
        assert!(all.is_empty(), "{all:?}");
    }
}

/// A2 always fails. Up to 5.1.0 its retry limit sends it to the retry topic repeatedly.
const CIRCLE: &str = "\
model    5.0.0
topic    orders FIFO 1 queue
group    billing reads orders orderly, handles in 100ms, max-reconsume-times 1
producer p1
consumer c1 in billing
at 3s    p1 sends A1 A2 B1
at 3s    A2 fails always
run      until 600s
";

#[test]
fn retry_loop_of_an_orderly_message_is_reported() {
    let goes_round = |r: Reason| matches!(r, Reason::Scheduled { bound: Bound::Round, .. });
    let (session, fact_index) = run_to(CIRCLE, 300_000);
    let a2 = explain(&session, &fact_index, "A2");
    assert!(goes_round(a2.headline.reason().unwrap()), "{:?}", a2.headline);
    assert_eq!(a2.rule, lockstep_analysis::explain::Rule::LimitGoesRound);
    assert!(fix_changes(CIRCLE, 300_000, "A2").iter().any(|c| matches!(c, Change::Release(_))));
    // For a concurrent listener the retry topic is the normal path.
    let concurrent = CIRCLE.replace("orderly", "concurrent").replace("times 1", "times 20");
    assert!(!goes_round(reason_of(&concurrent, 300_000, "A2")));
}

#[test]
fn retry_loop_is_diagnosed_without_later_messages() {
    let alone = CIRCLE.replace("A1 A2 B1", "A2");
    for text in [CIRCLE, &alone] {
        let all = findings(text, 600_000);
        let round = |f: &&Finding| matches!(f.cause, Cause::GoesRound { times: 2.., .. });
        let one = all.iter().find(round).unwrap_or_else(|| panic!("{all:?}"));
        assert!(one.evidence.len() >= 2, "{one:?}");
        assert!(one.repairs().iter().any(|c| matches!(c, Change::Release(_))), "{one:?}");
    }
    let newer = alone.replace("5.0.0", "5.1.4");
    let round = |f: &Finding| matches!(f.cause, Cause::GoesRound { .. });
    assert!(!findings(&newer, 600_000).iter().any(round));
}
