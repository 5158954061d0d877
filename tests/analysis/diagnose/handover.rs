//! Queue handover while the old owner's listener is running.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::SymptomKind;
use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding, Held};
use lockstep_analysis::explain::Reason;
use lockstep_analysis::guarantee::Missing;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::has_two_owners;
use crate::analysis::helpers::{
    REPORTS, Scenario, at, changed, find, findings, handled_at, has_cause, load_scenario,
    map_lessons_and_reports, offered, played, reason_at, with,
};

/// c0 sorts before c1 and is allocated the only queue while c1's listener is running.
const JOINS: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 3s
consumer c1 in billing
at 2s p1 sends A1..A4
at 3s c0 joins billing
run until 120s
";

#[test]
fn delayed_release_reports_the_call_and_the_next_attempt() {
    let called = reason_at(JOINS, 4_000, "A2");
    let Reason::Leaving { call_ms: Some(5_000), round_ms: Some(round_ms), .. } = called else {
        panic!("{called:?}")
    };
    let one = at(JOINS, 12_000, "A2");
    let reported = one.1.headline.reason().unwrap();
    assert!(
        matches!(reported, Reason::Leaving { call_ms: None, round_ms: Some(at), .. } if at == round_ms),
        "{reported:?}"
    );
    assert!(has_cause(&one, |f| matches!(f, Fact::ReleasePostponed { .. })));
    assert!(has_cause(&one, |f| matches!(f, Fact::HandlingStarted { .. })));
    let session = played(JOINS);
    let postponed = session.facts().iter().find_map(|r| match r.fact {
        Fact::ReleasePostponed { queue, .. } => Some(queue),
        _ => None,
    });
    let removed = session
        .facts()
        .iter()
        .find(|r| matches!(r.fact, Fact::QueueRemoved { queue, .. } if Some(queue) == postponed));
    assert_eq!(removed.map(|r| r.at_ms), Some(round_ms));
}

#[test]
fn delayed_release_has_a_fix() {
    let one = at(JOINS, 12_000, "A2");
    let offers = offered(&one);
    let shorter = |change: &Change| matches!(change, Change::From { commands, .. } if matches!(commands[..], [Command::Handle(_)]));
    let sooner = |change: &Change| matches!(change, Change::From { commands, .. } if matches!(commands[..], [Command::SetConstant { .. }]));
    assert!(offers.iter().any(|one| shorter(&one.change)), "{offers:?}");
    assert!(offers.iter().any(|one| sooner(&one.change)), "{offers:?}");
}

#[test]
fn stall_caused_by_a_handover_is_diagnosed() {
    let old = format!("model 4.9\n{JOINS}");
    for (text, least_ms) in [(JOINS, 15_000), (&old, 30_000)] {
        let one = find(
            text,
            |f| matches!(f.cause, Cause::Held { by: Held::HandOver { .. }, waited_ms, .. } if waited_ms >= least_ms),
        );
        assert!(!one.repairs().is_empty(), "{text}");
        let began = handled_at(&played(text), "A2").unwrap();
        for change in &one.repairs() {
            assert!(handled_at(&with(text, change), "A2").unwrap() < began, "{change:?}");
        }
    }
    // A call that ends while the rebalance waits for it causes no stall.
    let short = JOINS.replace("handles in 3s", "handles in 300ms");
    let [only] = &findings(&short)[..] else { panic!("{:?}", findings(&short)) };
    assert!(only.symptoms.iter().all(|symptom| symptom.kind == SymptomKind::Duplicated));
}

#[test]
fn two_owners_get_a_fix_that_fits_the_group_and_the_handover() {
    let counts = map_lessons_and_reports(|scenario| {
        let Scenario { name, program, .. } = scenario;
        let (mut stops, mut rebalances) = (0, 0);
        let is_handover = |finding: &&Finding| {
            matches!(finding.cause, Cause::TwoOwners { .. } | Cause::ShutdownDidNotWait { .. })
        };
        for finding in scenario.findings().iter().filter(is_handover).filter(|f| has_two_owners(f))
        {
            let waits = matches!(finding.advice, Some(Missing::AwaitTermination(_)));
            let text = format!("{name}: {finding:?}");
            for change in &finding.repairs() {
                let again = changed(program, change);
                let fact_index = FactIndex::of(again.facts());
                let again = Diagnosis::of(&again, &fact_index, program.until_ms).findings;
                let same = |f: &Finding| f.cause == finding.cause && has_two_owners(f);
                assert!(!again.iter().any(same), "{text}");
            }
            assert!(!finding.repairs().is_empty(), "{text}");
            *(if waits { &mut stops } else { &mut rebalances }) += 1;
        }
        (stops, rebalances)
    });
    let (stops, rebalances) = counts.iter().fold((0, 0), |sum, n| (sum.0 + n.0, sum.1 + n.1));
    assert!(stops > 1 && rebalances > 3, "{stops} {rebalances}");
    let of = |name: &str| load_scenario(REPORTS, name).findings().iter().find_map(|f| f.advice);
    assert!(matches!(of("R47-concurrent"), Some(Missing::OrderlyListener(_))));
    assert!(matches!(of("R79-no-wait"), Some(Missing::AwaitTermination(_))));
}

#[test]
fn delayed_unlock_counts_towards_the_handover() {
    let text = "\
model 5.1
topic orders FIFO 4 queues
series A message-group order-1001
series B message-group order-1003
producer p1 selects by hash
group billing reads orders orderly, handles in 3s
consumer c1 in billing
at 3s p1 sends A1..A10 B1..B10
at 10s c2 joins billing
run until 100s
";
    let one = find(text, |f| {
        matches!(f.cause, Cause::Held { by: Held::HandOver { delayed_ms: 20_000, .. }, .. })
    });
    let unlocks = |change: &Change| {
        match change {
        Change::From { commands, .. } => commands.iter().any(|c| {
            matches!(c, Command::SetConstant { name, .. } if name.ends_with("unlockDelayTimeMills"))
        }),
        _ => false,
    }
    };
    assert!(one.repairs().iter().any(unlocks), "{one:?}");
}

#[test]
fn handover_excludes_time_when_the_queue_is_unreadable() {
    let text = "\
topic orders FIFO 4 queues
series A message-group order-1001
series B message-group order-1003
series C message-group order-42
producer p1 selects by hash
group billing reads orders orderly, handles in 2s
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends A1..A20 B1..B20 C1..C20 every 200ms
at 5s orders 8 queues
at 60s orders 2 queues
run until 200s
";
    for found in findings(text) {
        if let Cause::Held { by: Held::HandOver { .. }, waited_ms, .. } = found.cause {
            assert!(waited_ms < 30_000, "{found:?}");
        }
    }
}
