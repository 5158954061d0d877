//! Secondary reasons, reported beside the main one for every message that they affect: a reset past
//! cached messages, a call whose result is discarded, and a broker that accepts no acknowledgement.

use lockstep_analysis::explain::{DiscardReason, Doing, Explanation, Reason, Rule};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::{AckResult, PopFact};
use lockstep_sim::session::Session;

use crate::analysis::helpers::{at, commands, has_cause, now, offered, reason_at};

fn also((_, reported): &(Session, Explanation), predicate: impl Fn(&Reason) -> bool) -> bool {
    reported.also.iter().any(|also| predicate(&also.reason))
}

/// c1 has cached A1..A6 when the group is reset past them; its pull is suspended until 35 s.
const RESET: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 10s, from first
consumer c1 in billing
at 1s p1 sends A1..A6
at 25s reset billing in q0 to latest
run until 60s
";

#[test]
fn reset_past_cached_messages_is_reported_for_each_subject() {
    let concurrent = RESET.replace("orderly", "concurrent, threads 1");
    for text in [RESET, &concurrent] {
        for thing in ["A3", "A5", "q0", "lock q0", "message-group A", "c1", "group billing"] {
            if thing == "lock q0" && text != RESET {
                continue;
            }
            let reported = at(text, 26_000, thing);
            let drops = |reason: &Reason| {
                matches!(reason, Reason::ResetPending { offset: 6, drops: Some(_) })
            };
            assert!(also(&reported, drops), "{text}{thing}: {:?}", reported.1.also);
            let rules: Vec<Rule> = reported.1.other_rules().map(|also| also.rule).collect();
            assert_eq!(rules, [Rule::PendingReset], "{thing}");
            assert!(has_cause(&reported, |f| matches!(f, Fact::OffsetReset { .. })), "{thing}");
            let reset = |c: &Command| matches!(c, Command::ResetOffset { .. });
            assert!(commands(&reported).iter().any(reset), "{thing}");
        }
        // No secondary reason before the reset, and nothing left in the queue after it.
        assert_eq!(at(text, 24_000, "A5").1.also, []);
        assert_eq!(at(text, 50_000, "A5").1.also, []);
    }
}

/// c1 is partitioned during a long call for A1. The broker gives the queue to c2, which restarts
/// A1.
const TWICE: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 200s, from first
consumer c1 in billing
at 1s p1 sends A1 A2
at 5s cut c1 from broker
at 10s c2 joins billing
run until 300s
";

fn name(reported: &(Session, Explanation), client: lockstep_sim::base::ids::ClientId) -> &str {
    &reported.0.world().shared.names.clients[client.index()]
}

#[test]
fn duplicate_call_is_reported_as_discarded_beside_the_valid_one() {
    for thing in ["A1", "q0", "A2", "message-group A"] {
        let reported = at(TWICE, 190_000, thing);
        let by = match reported.1.headline.reason() {
            Some(Reason::Handled { client, .. }) => client,
            Some(Reason::Behind { client, doing: Doing::Handled { until_ms }, .. }) => {
                assert!(until_ms > 300_000, "the end is that of the second call");
                client
            }
            other => panic!("{thing}: {other:?}"),
        };
        assert_eq!(name(&reported, by), "c2", "{thing}");
        let void = reported.1.also.iter().find_map(|also| match also.reason {
            Reason::VoidCall { client, why, .. } => Some((name(&reported, client), why)),
            _ => None,
        });
        assert_eq!(void, Some(("c1", DiscardReason::Unaware)), "{thing}");
        let took = |f: &Fact| matches!(*f, Fact::HandlingStarted { client, .. } if client == by);
        assert!(has_cause(&reported, took), "{thing}: {:?}", reported.1.causes);
    }
}

#[test]
fn call_in_a_released_queue_is_reported_as_discarded() {
    // The reset removes the queue from c1, which adds it again and restarts A1.
    let text = "\
series A message-group order-1
group billing reads orders concurrent, handles in 60s, from first
consumer c1 in billing
at 1s p1 sends A1 A2
at 5s reset billing in q0 to offset 0
run until 100s
";
    let reported = at(text, 40_000, "A1");
    let Some(Reason::Handled { from_ms, .. }) = reported.1.headline.reason() else {
        panic!("{:?}", reported.1.headline);
    };
    assert!(from_ms > 5_000, "the newer call counts: {from_ms}");
    let parted =
        |reason: &Reason| matches!(reason, Reason::VoidCall { why: DiscardReason::Parted, .. });
    assert!(also(&reported, parted), "{:?}", reported.1.also);
}

/// The broker crashes while A4 is handled, so no acknowledgement arrives.
const CRASH: &str = "\
group billing reads orders fifo, handles in 1s, from first
consumer c1 in billing grpc push
at 1s p1 sends A1..A4 every 1s
at 4.5s broker crashes
run until 100s
";

#[test]
fn failed_ack_reports_the_crash_and_suggests_a_restart() {
    for thing in ["A4", "q0", "c1"] {
        let reported = at(CRASH, 20_000, thing);
        assert!(matches!(reported.1.headline.reason(), Some(Reason::Acting { .. })), "{thing}");
        assert!(also(&reported, |r| matches!(r, Reason::BrokerDown { .. })), "{thing}");
        let crash = |c: &Command| matches!(c, Command::StopBroker { .. });
        assert!(commands(&reported).iter().any(crash), "{thing}");
        assert!(now(&offered(&reported), |c| matches!(c, Command::StartBroker { .. })), "{thing}");
    }
    let cut = CRASH.replace("broker crashes", "cut proxy from broker");
    let reported = at(&cut, 20_000, "A4");
    assert!(also(&reported, |r| matches!(r, Reason::CutOff { .. })), "{:?}", reported.1);
    assert!(now(&offered(&reported), |c| matches!(c, Command::Heal { .. })));
}

#[test]
fn message_waits_for_a_deleted_message_in_flight() {
    let path = concat!(
        env!("LOCKSTEP_ROOT"),
        "/tests/data/scenarios/regressions/retries/a-deleted-message-becomes-no-dead-letter.scn"
    );
    let text = std::fs::read_to_string(path).unwrap();
    let behind = reason_at(&text, 110_000, "B17");
    assert!(matches!(behind, Reason::BehindInvisible { .. }), "{behind:?}");
    let reported = at(&text, 150_000, "A1");
    assert!(also(&reported, |r| *r == Reason::Deleted), "{:?}", reported.1.also);
    assert!(has_cause(&reported, |f| matches!(f, Fact::MessageDeleted { .. })));
    // The disk usage is that at the time of deletion, not the current one.
    for thing in ["A1", "B1"] {
        let disks: Vec<u8> = commands(&at(&text, 150_000, thing))
            .iter()
            .filter_map(|c| match c {
                Command::SetDisk { used_percent, .. } => Some(*used_percent),
                _ => None,
            })
            .collect();
        assert_eq!(disks, [86], "{thing}");
    }
}

#[test]
fn ack_lost_on_a_full_disk_reports_the_disk() {
    let path = concat!(
        env!("LOCKSTEP_ROOT"),
        "/tests/data/scenarios/regressions/storage/an-ack-on-a-full-disk.scn"
    );
    let text = std::fs::read_to_string(path).unwrap();
    for thing in ["A1", "q0", "c1", "group G"] {
        let reported = at(&text, 76_000, thing);
        assert!(matches!(reported.1.headline.reason(), Some(Reason::Invisible { .. })), "{thing}");
        let unwritten =
            |f: &Fact| matches!(f, Fact::Pop(PopFact::Acked { result: AckResult::Unwritten, .. }));
        assert!(has_cause(&reported, unwritten), "{thing}: {:?}", reported.1.causes);
        let full = |c: &Command| matches!(c, Command::SetDisk { used_percent: 95, .. });
        assert!(commands(&reported).iter().any(full), "{thing}");
    }
    // Nothing is acknowledged before the message is handled.
    assert!(!has_cause(&at(&text, 70_000, "A1"), |f| matches!(
        f,
        Fact::Pop(PopFact::Acked { .. })
    )));
}
