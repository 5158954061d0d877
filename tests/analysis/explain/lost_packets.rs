//! Lost and late packets: requests that wait for a response that will not arrive.

use lockstep_analysis::explain::{Headline, LockState, Longer, Reason, Rule};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::{at, commands, has_cause, offered, reason_at};

fn until(reason: &Reason) -> Option<Ms> {
    match *reason {
        Reason::AnswerLost { until_ms, .. } | Reason::SendLost { until_ms, .. } => Some(until_ms),
        _ => None,
    }
}

#[test]
fn lost_receive_reports_its_timeout() {
    let dropped = "\
series A message-group order-1
group billing reads orders fifo, handles in 100ms
consumer c1 in billing grpc push
at 3s p1 sends A1
at 5s lose next 1 receive from c1
at 30s p1 sends A2
run until 90s
";
    let behind = dropped.replace("receive from c1", "receive from proxy");
    for (text, at_ms) in [(dropped, 31_000), (&behind, 31_000)] {
        let one = at(text, at_ms, "A2");
        let reason = one.1.headline.reason().unwrap();
        let until_ms = until(&reason).unwrap_or_else(|| panic!("{text}{reason:?}"));
        assert_eq!(one.1.rule, Rule::GrpcAnswerAwaited);
        assert!(has_cause(&one, |f| matches!(f, Fact::PacketLost { .. })), "{text}");
        assert!(!offered(&one).is_empty(), "{text}");
        // The wait ends at about that time.
        assert!(until(&reason_at(text, until_ms - 1, "A2")).is_some(), "{text}");
        assert!(until(&reason_at(text, until_ms, "A2")).is_none(), "{text}");
        assert_eq!(reason_at(text, until_ms + 1_500, "A2"), Reason::Done, "{text}");
    }
}

#[test]
fn lost_pull_is_reported_as_lost() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 3s p1 sends A1
at 4s lose next 1 pull-answer to c1
at 5s p1 sends A2
at 6s p1 sends A3
run until 90s
";
    let one = at(text, 7_000, "A3");
    let reason = one.1.headline.reason().unwrap();
    assert!(until(&reason).is_some(), "{reason:?}");
    assert_eq!(one.1.rule, Rule::AnswerAwaited);
    // A pull suspended at the broker is not lost.
    let waits = text.replace("at 4s lose next 1 pull-answer to c1\n", "");
    assert_eq!(reason_at(&waits, 7_000, "A3"), Reason::Done);
}

#[test]
fn lost_send_is_not_reported_as_in_transit() {
    let grpc = "\
series A message-group order-1
group billing reads orders fifo, handles in 100ms
consumer c1 in billing grpc push
at 2s cut p1 from proxy
at 3s p1 sends A1
at 20s heal p1 and proxy
run until 60s
";
    let inner = grpc
        .replace("p1 from proxy", "proxy from broker")
        .replace("p1 and proxy", "proxy and broker");
    let classic = "\
topic orders FIFO 1 queue
series A message-group order-1
group billing reads orders orderly, handles in 100ms
producer p1 selects by hash
consumer c1 in billing
at 2s lose next 1 send from p1
at 3s p1 sends A1
run until 60s
";
    for text in [grpc, &inner, classic] {
        let one = at(text, 4_000, "A1");
        let reason = one.1.headline.reason().unwrap();
        assert!(until(&reason).is_some(), "{text}{reason:?}");
        assert!(has_cause(&one, |f| matches!(f, Fact::PacketLost { .. })), "{text}");
        let faults = |c: &Command| matches!(c, Command::Cut { .. } | Command::DropNext { .. });
        assert!(commands(&one).iter().any(faults), "{text}");
    }
    let slow = classic.replace("at 2s lose next 1 send from p1", "latency from p1 to broker 2s");
    assert!(matches!(reason_at(&slow, 4_000, "A1"), Reason::Travels { .. }));
}

#[test]
fn delayed_unlock_reports_its_time() {
    let text = "\
model 5.1.0
topic orders FIFO 2 queues
series A message-group order-1
group billing reads orders orderly, handles in 3s
producer p1 selects queue 1
consumer c1 in billing
at 3s p1 sends A1..A20
at 10s c2 joins billing
run until 90s
";
    let one = at(text, 40_000, "A10").1;
    let Some(Reason::LockHeld { gives_ms: Some(at_ms), .. }) = one.headline.reason() else {
        panic!("{:?}", one.headline)
    };
    assert_eq!(at_ms, 51_000);
    assert_eq!(one.rule, Rule::HandOver);
    let names: Vec<&str> = one.constants.iter().map(|c| c.name).collect();
    assert!(names.contains(&"rocketmq.client.unlockDelayTimeMills"), "{names:?}");
    assert!(!names.contains(&"UNLOCK_DELAY_TIME_MILLS"), "{names:?}");
    let lock = at(text, 40_000, "lock q1").1.headline;
    let Headline::Lock { state: LockState::Held { gives_ms: Some(51_000), .. }, .. } = lock else {
        panic!("{lock:?}")
    };
    let lock = at(text, 40_000, "lock q0").1.headline;
    let Headline::Lock { state: LockState::Held { gives_ms: None, .. }, .. } = lock else {
        panic!("{lock:?}")
    };
    // The lock is released then, long before its lease expires.
    let lock = at(text, 51_600, "lock q1").1.headline;
    assert!(!matches!(
        lock,
        Headline::Lock { state: LockState::Held { gives_ms: Some(_), .. }, .. }
    ));
    let modern = text.replace("5.1.0", "5.3");
    let names: Vec<&str> = Rule::HandOver.source().split('.').collect();
    assert!(!names.is_empty());
    let one = at(&modern, 15_000, "A10").1;
    assert!(one.constants.iter().all(|c| c.amount != lockstep_analysis::explain::Amount::Ms(-1)));
}

#[test]
fn timed_out_send_in_transit_is_still_stored() {
    let text = "\
topic orders FIFO 1 queue
series A message-group order-1
producer p1 selects by hash
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 3s p1 sends A1, travel 4s
run until 30s
";
    let late = reason_at(text, 6_500, "A1");
    assert!(matches!(late, Reason::Late { at_ms: 7_000, .. }), "{late:?}");
    assert_eq!(reason_at(text, 30_000, "A1"), Reason::Done);
    let lost = text.replace("at 3s p1", "at 2s cut p1 from broker\nat 3s p1");
    let lost = reason_at(&lost, 6_500, "A1");
    assert!(matches!(lost, Reason::SendFailed { .. }), "{lost:?}");
}

/// g1 is partitioned from its proxy while A2 is delivered to it.
const CUT: &str = "\
series A message-group order-1
group audit reads orders fifo, handles in 200ms
consumer g1 in audit grpc push
at 3s p1 sends A1
at 33s cut g1 from proxy
at 40s p1 sends A2
at 50s heal g1 and proxy
at 51s p1 sends A3
run until 120s
";

#[test]
fn response_lost_in_a_partition_reports_the_partition_and_the_retry() {
    for thing in ["A2", "A3"] {
        let one = at(CUT, 55_000, thing);
        let longer = match one.1.headline.reason() {
            Some(Reason::Invisible { longer, .. } | Reason::BehindInvisible { longer, .. }) => {
                longer
            }
            other => panic!("{other:?}"),
        };
        assert!(matches!(longer, Longer::Repeatable { .. }), "{thing}: {longer:?}");
        assert!(has_cause(&one, |f| matches!(f, Fact::PacketLost { .. })), "{thing}");
        assert!(commands(&one).iter().any(|c| matches!(c, Command::Cut { .. })), "{thing}");
    }
    let crash = CUT.replace("at 33s cut g1 from proxy", "at 40.1s g1 crashes");
    let crash = crash.replace("at 50s heal g1 and proxy", "at 50s g2 joins audit grpc push");
    let one = at(&format!("model 5.5\n{crash}"), 55_000, "A2");
    let longer = match one.1.headline.reason() {
        Some(Reason::Invisible { longer, .. }) => longer,
        other => panic!("{other:?}"),
    };
    assert_eq!(longer, Longer::Renewed);
    assert!(!has_cause(&one, |f| matches!(f, Fact::PacketLost { .. })));
}
