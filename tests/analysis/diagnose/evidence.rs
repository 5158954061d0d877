//! A finding about order or ownership cites the two messages or consumers involved.

use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_scenario::load;
use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::{diagnosed, map_lessons_and_reports};

/// A2 is handled twice before A1, whose broker is down. Only the first call violates order.
const OVERTAKEN: &str = "\
model    5.3
set      pollNameServerInterval 500ms
set      rocketmq.client.rebalance.waitInterval 1s
add      broker a
topic    orders FIFO 4 queues
series   A message-group 123456
group    billing reads orders orderly, handles in 100ms
producer p1 selects by modulo
consumer c1 in billing

at 0     A2 fails once
at 500ms p1 sends A1
at 1s    a crashes
at 2s    p1 sends A2
at 10s   a starts
run      until 30s
";

#[test]
fn evidence_of_an_order_violation_is_the_violating_pair() {
    let (session, findings) = diagnosed(&load(OVERTAKEN).unwrap());
    let broken = |f: &&Finding| matches!(f.cause, Cause::Broken { .. });
    let one = findings.iter().find(broken).unwrap();
    let calls = one.evidence.iter().filter_map(|i| match session.facts()[*i as usize].fact {
        Fact::HandlingStarted { msg, attempt, .. } => Some((msg, attempt)),
        _ => None,
    });
    assert_eq!(calls.collect::<Vec<_>>(), [(MsgId(1), 1), (MsgId(0), 1)]);
}

/// Covers order violations and findings about two owners.
#[test]
fn every_violation_finding_cites_both_sides() {
    let counts = map_lessons_and_reports(|scenario| {
        let (name, session) = (&scenario.name, scenario.session());
        let mut seen = 0;
        for one in scenario.findings() {
            let facts = || one.evidence.iter().map(|i| session.facts()[*i as usize].fact);
            match one.cause {
                Cause::Broken { .. } => {
                    let mut messages: Vec<MsgId> = facts()
                        .filter_map(|f| lockstep_sim::protocol::participants::participants(&f).msg)
                        .collect();
                    messages.sort_unstable();
                    messages.dedup();
                    assert_eq!(messages.len(), 2, "{name}: {one:?}");
                }
                Cause::TwoOwners { from, by } => {
                    let calls = |of| move |f: Fact| matches!(f, Fact::HandlingStarted { client, .. } if client == of);
                    let both = facts().any(calls(from)) && facts().any(calls(by));
                    assert!(both, "{name}: {one:?}");
                }
                _ => continue,
            }
            seen += 1;
        }
        seen
    });
    let seen: u32 = counts.iter().sum();
    assert!(seen > 20, "{seen}");
}
