//! Messages in a consumer's cache are handled even if the broker or the stored record is gone. They
//! count as lost only when the consumer drops them.

use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::{Doing, Reason, Rule};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::fact::Loss;

use crate::analysis::helpers::{
    at, commands, find, findings, handled_at, has_cause, now, offered, played, reason_at,
};

/// The broker loses power while c1 has cached six messages that were not flushed.
const POWER: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 2s
consumer c1 in billing
at 10s p1 sends A1..A6
at 10.1s broker loses power
at 25s broker starts
run until 60s
";

fn is_lost(finding: &Finding) -> bool {
    matches!(finding.cause, Cause::Lost { .. })
}

/// Number of messages that `billing` has lost according to the guarantee verdicts.
fn losses(text: &str) -> usize {
    let session = played(text);
    let group = session.world().shared.names.group("billing");
    session.watch().breaches(Guarantee::NothingLost, group).count()
}

#[test]
fn cached_message_is_consumed_after_the_broker_loses_it() {
    let concurrent =
        POWER.replace("orderly, handles in 2s", "concurrent, handles in 2s, threads 1");
    for text in [POWER, &concurrent] {
        for at_ms in [11_000, 13_900] {
            let reason = reason_at(text, at_ms, "A4");
            let waits = matches!(
                reason,
                Reason::Behind { doing: Doing::Handled { .. }, .. } | Reason::NoThread { .. }
            );
            assert!(waits, "{text}{reason:?}");
        }
        for at_ms in [20_000, 60_000] {
            let one = at(text, at_ms, "A4");
            assert_eq!(
                one.1.headline.reason(),
                Some(Reason::DoneLost { loss: Loss::Power }),
                "{text}"
            );
            assert_eq!(one.1.rule, Rule::Flush);
            assert!(has_cause(&one, |f| matches!(f, Fact::MessageAcknowledged { .. })));
            assert!(commands(&one).iter().any(|c| matches!(c, Command::StopBroker { .. })));
        }
        assert!(!findings(text).iter().any(is_lost), "{text}");
        assert_eq!(losses(text), 0, "{text}");
    }
}

#[test]
fn cached_message_is_lost_if_the_consumer_ends_first() {
    let dies = POWER.replace("at 25s", "at 15s c1 crashes\nat 25s");
    assert!(matches!(reason_at(&dies, 14_500, "A5"), Reason::Behind { .. }));
    // A3 was in a listener call.
    for label in ["A3", "A4", "A6"] {
        assert_eq!(reason_at(&dies, 20_000, label), Reason::Lost { loss: Loss::Power }, "{label}");
    }
    assert_eq!(reason_at(&dies, 20_000, "A2"), Reason::DoneLost { loss: Loss::Power });
    let one = find(&dies, is_lost);
    assert_eq!(one.cause, Cause::Lost { group: group(&dies), messages: 4 });
    // It counts as lost at that time, not earlier.
    let session = played(&dies);
    let mut breaches = session.watch().breaches(Guarantee::NothingLost, Some(group(&dies)));
    assert!(breaches.all(|breach| breach.at_ms == 15_000));
    let stops = POWER.replace("at 25s", "at 15s c1 stops\nat 25s");
    assert!(losses(&stops) > 0);
}

fn group(text: &str) -> lockstep_sim::base::ids::GroupId {
    played(text).world().shared.names.group("billing").unwrap()
}

#[test]
fn uncached_message_is_lost_immediately() {
    let nobody = POWER
        .replace("consumer c1 in billing\n", "")
        .replace("at 25s", "at 30s c1 joins billing\nat 25s");
    assert_eq!(reason_at(&nobody, 11_000, "A4"), Reason::Lost { loss: Loss::Power });
    assert_eq!(losses(&nobody), 6);
    // With POP: another consumer's batch, or a message that was never received.
    let grpc =
        POWER.replace("orderly,", "fifo,").replace("c1 in billing", "c1 in billing grpc push");
    let session = played(&grpc);
    let handled = ["A1", "A2", "A3", "A4", "A5", "A6"];
    let handled = handled.iter().filter(|label| handled_at(&session, label).is_some());
    assert_eq!(losses(&grpc), 6 - handled.count());
    assert_eq!(reason_at(&grpc, 60_000, "A1"), Reason::DoneLost { loss: Loss::Power });
    assert_eq!(reason_at(&grpc, 11_000, "A6"), Reason::Lost { loss: Loss::Power });
}

/// Stepping back and injecting a command rebuilds the guarantee monitor from the facts.
#[test]
fn losses_are_the_same_after_branching_from_the_past() {
    let dies = POWER.replace("at 25s", "at 15s c1 crashes\nat 25s");
    let mut session = played(&dies);
    let of = Some(group(&dies));
    let before: Vec<_> = session.watch().breaches(Guarantee::NothingLost, of).copied().collect();
    session.seek_time(40_000);
    let on = Command::SetConstant { name: "pullBatchSize".to_owned(), value: 16 };
    session.inject(on);
    session.run_until(60_000);
    let after: Vec<_> = session.watch().breaches(Guarantee::NothingLost, of).copied().collect();
    assert_eq!(before, after);
    assert_eq!(before.len(), 4);
}

#[test]
fn cached_message_waits_its_turn_while_the_broker_is_down() {
    let crash = POWER.replace("loses power", "crashes").replace("at 25s broker starts\n", "");
    assert!(matches!(reason_at(&crash, 11_000, "A4"), Reason::Behind { .. }));
    assert!(matches!(reason_at(&crash, 16_500, "A4"), Reason::Handled { .. }));
    assert_eq!(reason_at(&crash, 30_000, "A4"), Reason::Done);
    // Work that needs the lock waits for the broker.
    let slow = crash.replace("handles in 2s", "handles in 9s").replace("60s", "100s");
    let one = at(&slow, 60_000, "A6");
    let reported = one.1.headline.reason().unwrap();
    assert!(
        matches!(reported, Reason::Behind { doing: Doing::BrokerDown { .. }, .. }),
        "{reported:?}"
    );
    assert_eq!(one.1.rule, Rule::BrokerRuns);
    assert!(commands(&one).iter().any(|c| matches!(c, Command::StopBroker { .. })));
    assert!(now(&offered(&one), |c| matches!(c, Command::StartBroker { .. })));
    let head = at(&slow, 60_000, "A4").1.headline.reason().unwrap();
    assert!(matches!(head, Reason::BrokerDown { .. }), "{head:?}");
}
