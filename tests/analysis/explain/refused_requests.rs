//! Requests that are refused repeatedly, acknowledgements undone by a reset, and messages about to
//! be skipped. None of them is reported as imminent or as consumed.

use lockstep_analysis::counterfactual::{Change, verified_fixes};
use lockstep_analysis::explain::{Amount, Reason, Refusing, Rule};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::{PopCommand, PopFact};

use crate::analysis::helpers::{at, commands, has_cause, now, offered, reason_at};

/// The proxy keeps using a route that it loaded while the broker was down.
const ROUTE: &str = "\
topic orders FIFO 1 queue
series A message-group order-1
group billing reads orders fifo, handles in 1s
producer p1 selects by hash
consumer c1 in billing grpc push
at 5s broker crashes
at 60s broker starts
at 61s p1 sends A1
run until 140s
";

fn stops(command: &Command) -> bool {
    matches!(command, Command::StopBroker { .. })
}

fn refusing(reason: Reason) -> Option<Refusing> {
    match reason {
        Reason::Refused { by, .. } => Some(by),
        _ => None,
    }
}

#[test]
fn stale_proxy_route_reports_its_expiry() {
    let simple = ROUTE.replace("grpc push", "simple in a loop");
    for text in [ROUTE, &simple] {
        let one = at(text, 61_100, "A1");
        let by = one.1.headline.reason().and_then(refusing);
        let Some(Refusing::OldRoute { until_ms: Some(until_ms), .. }) = by else {
            panic!("{text}{:?}", one.1)
        };
        assert_eq!(one.1.rule, Rule::ProxyRoute);
        assert_eq!(one.1.constants.len(), 2);
        assert!(commands(&one).iter().any(stops), "{text}");
        let formatted = |f: &Fact| matches!(f, Fact::Pop(PopFact::ReceivedNothing { .. }));
        assert!(has_cause(&one, formatted), "{text}");
        let without = |change: &Change| matches!(change, Change::Without(_));
        assert!(offered(&one).iter().any(|one| without(&one.change)), "{text}");
        // Requests are refused until the route expires, and once more.
        let by = refusing(reason_at(text, until_ms, "A1"));
        assert!(matches!(by, Some(Refusing::OldRoute { until_ms: Some(_), .. })), "{text}{by:?}");
        let by = refusing(reason_at(text, until_ms + 1, "A1"));
        assert!(matches!(by, Some(Refusing::OldRoute { until_ms: None, .. })), "{text}{by:?}");
        assert_eq!(reason_at(text, until_ms + 20_000, "A1"), Reason::Done, "{text}");
    }
}

/// A 4.9 client sends its subscription only in heartbeats.
const RESTART: &str = "\
model 4.9
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 5s broker crashes
at 8s broker starts
at 9s p1 sends A1
run until 100s
";

#[test]
fn unknown_subscription_reports_the_next_heartbeat() {
    let concurrent = RESTART.replace("orderly", "concurrent");
    for text in [RESTART, &concurrent] {
        for at_ms in [10_000, 10_500, 25_000] {
            let one = at(text, at_ms, "A1");
            let by = one.1.headline.reason().and_then(refusing);
            let until: Option<Ms> = match by {
                Some(Refusing::Unregistered { replaced: false, at_ms, .. }) => at_ms,
                _ => None,
            };
            assert_eq!(until, Some(31_000), "{text}{:?}", one.1.headline);
            assert_eq!(one.1.rule, Rule::Registration);
            assert!(has_cause(
                &one,
                |f| matches!(f, Fact::PullRefused { queue, .. } if queue.id == 0)
            ));
            assert!(commands(&one).iter().any(stops), "{text}");
            assert!(!offered(&one).is_empty(), "{text}");
        }
        assert_eq!(reason_at(text, 32_000, "A1"), Reason::Done, "{text}");
    }
}

#[test]
fn replaced_subscription_reports_the_other_members_heartbeat() {
    let text = "\
topic orders FIFO 1 queue
topic other FIFO 1 queue
model 4.9
series A message-group order-1
group billing reads orders orderly, handles in 100ms
producer p1 to orders
consumer c1 in billing
consumer c2 in billing reads other
at 40s p1 sends A1
run until 200s
";
    let one = at(text, 50_500, "A1");
    let by = one.1.headline.reason().and_then(refusing);
    assert!(matches!(by, Some(Refusing::Unregistered { replaced: true, .. })), "{:?}", one.1);
    assert!(has_cause(&one, |f| matches!(f, Fact::SubscriptionReplaced { .. })));
    let leaves = |c: &Command| matches!(c, Command::StopConsumer { name, .. } if name == "c2");
    assert!(now(&offered(&one), leaves));
}

#[test]
fn injected_proxy_failure_is_also_reported_between_receives() {
    let text = "\
series A message-group order-1
group billing reads orders fifo, handles in 1s
consumer c1 in billing grpc push
at 5s proxy answers receive with TOO_MANY_REQUESTS
at 40s p1 sends A1
run until 140s
";
    for at_ms in [40_000, 40_007, 40_500, 100_000] {
        let one = at(text, at_ms, "A1");
        let by = one.1.headline.reason().and_then(refusing);
        assert!(matches!(by, Some(Refusing::Proxy(_))), "{at_ms}: {:?}", one.1.headline);
        assert!(!offered(&one).is_empty());
    }
}

#[test]
fn removed_queue_is_not_read_before_the_next_rebalance() {
    let text = "\
topic orders FIFO 2 queues
series A message-group order-1
group billing reads orders orderly, handles in 5s
producer p1 selects queue 1
consumer c1 in billing
at 9s p1 sends A1 A2
at 11s orders 1 read queue
at 12s p1 sends A3
run until 100s
";
    // Messages that c1 has cached are still handled.
    assert!(matches!(reason_at(text, 13_000, "A2"), Reason::Behind { .. }));
    assert_eq!(reason_at(text, 60_000, "A2"), Reason::Done);
    for at_ms in [12_000, 13_500, 60_000] {
        let one = at(text, at_ms, "A3");
        let reason = one.1.headline.reason();
        assert!(matches!(reason, Some(Reason::NotReadable { read_queues: 1, .. })), "{reason:?}");
        let wider = |c: &Command| matches!(c, Command::UpdateTopic { read_queues: 2, .. });
        assert!(now(&offered(&one), wider), "{at_ms}");
    }
}

#[test]
fn message_is_reported_as_skipped_before_the_read_skips_it() {
    let classic = "\
series A message-group order-1
group billing reads orders tagged b orderly, handles in 100ms
consumer c1 in billing
at 3s p1 sends A1, tag a
at 9s p1 sends A2, tag b
run until 20s
";
    let slow = "\
series A message-group order-1
latency from proxy to broker 1s
group billing reads orders tagged b fifo, handles in 100ms
consumer c1 in billing grpc push
at 30s p1 sends A1, tag a
at 39s p1 sends A2, tag b
run until 90s
";
    let mut seen = 0;
    for (text, from_ms) in [(classic, 3_000), (slow, 30_000)] {
        for at_ms in (from_ms..from_ms + 5_000).step_by(500) {
            let one = at(text, at_ms, "A1");
            match one.1.headline.reason().unwrap() {
                Reason::Unwanted { .. } => {
                    seen += 1;
                    let asks = |c: &Command| matches!(c, Command::CreateGroup { .. });
                    assert!(commands(&one).iter().any(asks), "{at_ms}");
                    let all = |one: &Change| matches!(one, Change::Instead(_));
                    assert!(offered(&one).iter().any(|one| all(&one.change)), "{at_ms}");
                }
                Reason::NotFetchedYet { .. } | Reason::PollSleeps { .. } => {
                    panic!("{at_ms}: {:?}", one.1.headline)
                }
                _ => {}
            }
        }
        // A matching message is fetched.
        assert!(!matches!(reason_at(text, from_ms + 9_000, "A2"), Reason::Unwanted { .. }));
    }
    assert!(seen >= 4, "{seen}");
}

/// s1 acknowledges a delivery that a reset revoked; s2 has received the message since.
const OLD: &str = "\
series A message-group order-1
group billing reads orders fifo, handles in 1s
consumer s1 in billing simple
consumer s2 in billing simple
at 3s p1 sends A1 A2
at 4s s1 receives invisible-duration 60s
at 6s reset billing in orders q0 to offset 0
at 7s s2 receives invisible-duration 60s
at 8s s1 acks A1
at 9s s2 crashes
run until 40s
";

#[test]
fn ack_of_an_earlier_delivery_finishes_nothing() {
    let unordered = OLD.replace("fifo,", "concurrent,");
    for text in [OLD, &unordered] {
        let one = at(text, 10_000, "A1");
        let reason = one.1.headline.reason();
        let Some(Reason::Invisible { until_ms: 67_000.., .. }) = reason else {
            panic!("{text}{reason:?}")
        };
        assert!(has_cause(&one, |f| matches!(f, Fact::Pop(PopFact::Popped { .. }))), "{text}");
    }
    // It is acknowledged after the reset and will be delivered again.
    let pending = OLD.replace("at 7s s2 receives invisible-duration 60s\n", "");
    for text in [pending.as_str(), &pending.replace("fifo,", "concurrent,")] {
        let reason = reason_at(text, 10_000, "A1");
        assert!(matches!(reason, Reason::ResetPending { .. }), "{text}{reason:?}");
    }
    // The same holds for a message that a classic consumer was handling during the reset.
    let classic = "\
series A message-group order-1
group billing reads orders orderly, handles in 3s
consumer c1 in billing
at 3s p1 sends A1 A2
at 4s reset billing in orders q0 to offset 0
run until 60s
";
    for text in [classic, &classic.replace("orderly,", "concurrent,")] {
        for at_ms in [7_000, 10_000, 19_000] {
            let reason = reason_at(text, at_ms, "A1");
            assert!(matches!(reason, Reason::ResetPending { .. }), "{text}{at_ms}: {reason:?}");
        }
        assert_eq!(reason_at(text, 59_000, "A1"), Reason::Done, "{text}");
    }
    // A valid acknowledgement finishes it.
    let counts = OLD.replace("at 6s reset billing in orders q0 to offset 0\n", "");
    assert_eq!(reason_at(&counts, 10_000, "A1"), Reason::Done);
}

#[test]
fn proxy_refusal_reports_the_injecting_command_and_its_fix() {
    let run = |refused: &str, code: &str| {
        format!(
            "\
series A message-group order-1
group billing reads orders fifo, handles in 100ms
consumer c1 in billing grpc push
at 2s proxy answers {refused} with {code}
at 30s p1 sends A1..A5
run until 100s
"
        )
    };
    let ack = run("ack", "INTERNAL_SERVER_ERROR");
    let receive = run("receive", "TOO_MANY_REQUESTS");
    let send = run("send", "INTERNAL_SERVER_ERROR");
    let cases = [(&ack, "A1"), (&ack, "A2"), (&receive, "A1"), (&send, "A1")];
    for (text, thing) in cases {
        let one = at(text, 50_000, thing);
        let refusals = commands(&one);
        let refuses =
            |c: &Command| matches!(c, Command::Pop(PopCommand::FailRequests { code: Some(_), .. }));
        assert!(refusals.iter().any(refuses), "{text}{thing}: {refusals:?}");
    }
    for (text, thing) in &cases[..3] {
        let (session, one) = at(text, 50_000, thing);
        let serves = |change: &Change| {
            let Change::Now(commands) = change else { return false };
            matches!(commands[..], [Command::Pop(PopCommand::FailRequests { code: None, .. })])
        };
        let kept = verified_fixes(&session, &one);
        assert!(kept.iter().any(|(o, _)| serves(&o.change)), "{text}{thing}: {kept:?}");
    }
    let (_, throttled) = at(&receive, 50_000, "A1");
    assert_eq!(throttled.rule, Rule::GrpcRequestAgain);
    let waits: Vec<Amount> = throttled.constants.iter().map(|c| c.amount).collect();
    assert!(waits.contains(&Amount::Ms(20)), "{waits:?}");
    let served = ack.replace("at 30s", "at 25s proxy serves ack\nat 30s");
    assert!(!has_cause(&at(&served, 50_000, "A5"), |f| matches!(
        f,
        Fact::Pop(PopFact::ActFailed { .. })
    )));
}
