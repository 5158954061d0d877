//! Explanations of a consumer's own state: idle, stopping or gone.

use lockstep_analysis::explain::{Headline, Reason, WorkState};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, StopKind};

use crate::analysis::helpers::{ALL_LEAVE, at, commands, has_cause, scenario};

#[test]
fn consumer_without_a_queue_reports_why() {
    let state = |text: &str, at_ms, thing| match at(text, at_ms, thing).1.headline {
        Headline::Consumer { state, .. } => state,
        other => panic!("{other:?}"),
    };
    let text = scenario("www/lessons/04-9-broker-restart.scn");
    let s1 = state(&text, 22_000, "s1");
    assert!(matches!(s1, WorkState::NotMember { down: true, .. }), "{s1:?}");
    let s1 = state(&text, 24_000, "s1");
    assert!(matches!(s1, WorkState::NotMember { down: false, .. }), "{s1:?}");
    let idle = "\
group billing reads orders orderly
consumer c1 in billing
consumer c2 in billing
run until 30s
";
    assert_eq!(state(idle, 25_000, "c2"), WorkState::NoQueue { others: 1 });
    let fresh = idle.replace("run", "at 5s c0 joins billing\nrun");
    let states: Vec<_> = (5_001..7_000).step_by(50).map(|ms| state(&fresh, ms, "c0")).collect();
    assert!(states.contains(&WorkState::TakesQueues), "{states:?}");
}

#[test]
fn last_consumer_to_leave_is_named() {
    let stops = ALL_LEAVE.replace("c1 crashes", "c1 stops");
    let grpc = ALL_LEAVE.replace("orderly, suspend 30s", "fifo");
    let grpc = grpc.replace(" in billing\n", " in billing grpc push\n");
    // The broker holds none of their receives any more.
    let grpc = grpc.replace("at 7s", "at 70s").replace("until 30s", "until 90s");
    let grpc = grpc.replace("c2 stops", "c2 crashes");
    for (text, at_ms, wanted) in [
        (ALL_LEAVE, 25_000, StopKind::Crash),
        (&stops, 25_000, StopKind::Clean),
        (&grpc, 80_000, StopKind::Crash),
    ] {
        for thing in ["A2", "group billing"] {
            let one = at(text, at_ms, thing);
            let Some(Reason::NoConsumer { last: Some((client, how)) }) = one.1.headline.reason()
            else {
                panic!("{text}{thing}: {:?}", one.1.headline)
            };
            let name = &one.0.world().shared.names.clients[client.index()];
            assert_eq!((name.as_str(), how), ("c1", wanted), "{text}{thing}");
            let ends =
                |f: &Fact| matches!(*f, Fact::ConsumerStopped { client: of, .. } if of == client);
            assert!(has_cause(&one, ends), "{thing}");
        }
    }
}

#[test]
fn consumer_does_not_wait_for_work_in_another_consumers_queue() {
    let text = "\
topic orders FIFO 2 queues
series A message-group order-1001
series B message-group order-1003
producer p1 selects by hash
group billing reads orders orderly, handles in 3s
consumer c1 in billing
at 3s p1 sends A1..A10 B1..B3
at 10s clock of c1 40s ahead
at 30s clock of broker 70s ahead
at 35s c2 joins billing
run until 100s
";
    let c1 = at(text, 40_000, "c1");
    let Headline::Consumer { client, state } = c1.1.headline else { panic!() };
    if let WorkState::Waits { reason, .. } = state {
        assert!(
            !matches!(reason, Reason::Handled { client: of, .. } if of != client),
            "{reason:?}"
        );
    }
}

#[test]
fn stopping_consumer_with_a_running_call_is_reported_as_working() {
    let text = "\
group billing reads orders orderly, handles in 20s, await-termination 30s, from first
consumer c1 in billing
at 1s p1 sends A1..A3
at 10s c1 stops
run until 60s
";
    let reported = at(text, 12_000, "c1");
    let Headline::Consumer { state: WorkState::Stopping { call: Some((msg, _)) }, .. } =
        reported.1.headline
    else {
        panic!("{:?}", reported.1.headline);
    };
    assert_eq!(reported.0.world().shared.label(msg).to_string(), "A1");
    assert!(commands(&reported).iter().any(|c| matches!(c, Command::StopConsumer { .. })));
}
