//! Messages skipped because the log lost its tail and reused offsets, or because of retention.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::{Reason, Rule, SkippedBy};
use lockstep_analysis::guarantee::Missing;
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::fact::Loss;
use lockstep_sim::protocol::property::{Property, PropertyKind};

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    at, commands, find, findings, handled_at, has_cause, now, offered, played, reason_at, with,
};

/// At the power loss the consumer offset after A3 is on disk but A2 and A3 are not. A4 and A5 reuse
/// their offsets.
const POWER: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
producer p2 selects by hash
at 3s p1 sends A1
at 11s p1 sends A2 A3
at 18s broker loses power
at 20s broker starts
at 20500ms p2 sends A4 A5 A6 A7
run until 120s
";

#[test]
fn messages_at_reused_offsets_are_reported_as_skipped_by_the_loss() {
    let anew = POWER.replace("at 18s", "at 17s c1 stops\nat 18s");
    let anew = anew.replace("at 20500ms", "at 60s c2 joins billing\nat 40s");
    for text in [POWER, &anew] {
        for label in ["A4", "A5"] {
            let one = at(text, 100_000, label);
            let by_loss = Reason::Passed { by: SkippedBy::Loss(Loss::Power) };
            assert_eq!(one.1.headline.reason(), Some(by_loss), "{text}{label}");
            assert_eq!(one.1.rule, Rule::Flush);
            assert!(has_cause(&one, |f| matches!(f, Fact::MessageLost { .. })), "{text}");
            let stops = |c: &Command| matches!(c, Command::StopBroker { .. });
            assert!(commands(&one).iter().any(stops), "{text}");
        }
        for label in ["A6", "A7"] {
            assert_eq!(reason_at(text, 100_000, label), Reason::Done, "{text}{label}");
        }
    }
}

#[test]
fn skip_after_a_loss_is_not_diagnosed_as_a_late_start() {
    let one = find(POWER, |f| matches!(f.cause, Cause::PassedAfterLoss { messages: 2, .. }));
    assert_eq!(one.advice, Some(Missing::SyncFlush));
    let late = |f: &Finding| matches!(f.cause, Cause::BeginsBehind { .. });
    assert!(!findings(POWER).iter().any(late));
    let [change] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
    let commands =
        vec![Command::Set(Property::BrokerSetting { kind: PropertyKind::FlushDiskType, value: 1 })];
    assert_eq!(*change, Change::From { at_ms: 0, commands });
    assert!(handled_at(&with(POWER, change), "A4").is_some());
    assert!(handled_at(&played(POWER), "A4").is_none());
}

#[test]
fn messages_skipped_after_a_loss_are_read_after_a_reset() {
    let one = at(POWER, 100_000, "A4");
    let offers = offered(&one);
    assert!(now(&offers, |c| matches!(c, Command::ResetOffset { .. })), "{offers:?}");
}

/// `late` starts at the end of the queue, and retention then deletes earlier messages.
const LATE: &str = "\
topic orders FIFO 1 queue
series A message-group order-1
set mappedFileSizeCommitLog 2048
set checkInMemByConsumeOffset 0
group billing reads orders orderly, handles in 10ms
group late reads orders fifo, handles in 10ms
producer p1
consumer c1 in billing
at 3s p1 sends A1..A20
at 60s c2 joins late grpc push
at 70s p1 sends A21
at 80s disk 88% full
run until 120s
";

#[test]
fn retention_before_a_groups_first_offset_is_not_a_loss() {
    let session = played(LATE);
    let deleted = session.facts().iter().any(|r| matches!(r.fact, Fact::MessageDeleted { .. }));
    assert!(deleted, "nothing is deleted");
    let late = session.world().shared.names.group("late");
    let breaches = session.watch().breaches(Guarantee::NothingLost, late);
    assert_eq!(breaches.count(), 0);
    let lost = |f: &Finding| matches!(f.cause, Cause::Lost { .. });
    assert!(!findings(LATE).iter().any(lost));
    let text = LATE.replace("group billing reads orders orderly, handles in 10ms\n", "");
    let text = text.replace("consumer c1 in billing\n", "");
    assert_eq!(reason_at(&text, 120_000, "A1"), Reason::Passed { by: SkippedBy::Start });
    // A group that starts at the first message loses those it has not reached.
    let slow = LATE.replace(
        "late reads orders fifo, handles in 10ms",
        "late reads orders orderly, from first, handles in 30s",
    );
    let slow = slow.replace("at 60s c2 joins late grpc push", "at 10s c2 joins late");
    // c2 still handles its cached messages.
    assert!(!findings(&slow).iter().any(lost));
    let slow = format!("set pullThresholdForQueue 2\nset pullBatchSize 1\n{slow}");
    let lost = find(&slow, lost);
    let Cause::Lost { messages, .. } = lost.cause else { panic!("{lost:?}") };
    assert!(messages > 0);
}
