//! Consumers that hang or are partitioned while they have messages in flight.

use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::{Longer, Reason, Rule};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::session::Session;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{at, find, findings, left_out, now, offered, played, reason_at};

/// c1 hangs while handling A1. A copy goes to the retry topic, where c2 could receive it.
const POP: &str = "\
model 5.5
topic orders NORMAL 1 queue
series A without message-group
group billing reads orders concurrent, handles in 20s
producer p1
consumer c1 in billing grpc push
at 3s p1 sends A1 A2
at 5s c1 hangs
at 100s c2 joins billing grpc push
at 110s c2 hangs
run until 500s
";

#[test]
fn retry_copy_is_not_hidden_by_the_call_of_a_hung_consumer() {
    for at_ms in [150_000, 300_000, 500_000] {
        for label in ["A1", "A2"] {
            let reason = reason_at(POP, at_ms, label);
            assert!(matches!(reason, Reason::Hangs { .. }), "{label} at {at_ms}: {reason:?}");
        }
    }
    let goes_on = POP.replace("at 110s c2 hangs\n", "");
    assert_eq!(reason_at(&goes_on, 400_000, "A1"), Reason::Done);
}

#[test]
fn message_in_a_call_waits_for_its_hung_consumer() {
    let one = find(POP, |f| matches!(f.cause, Cause::Stands { .. }));
    let session = played(POP);
    let stops = one.evidence.iter().any(|i| {
        matches!(
            session.facts()[*i as usize].fact,
            Fact::ConsumerStopped { how: StopKind::Hang, .. }
        )
    });
    assert!(stops, "a standstill is shown with what stands still: {one:?}");

    let classic = "\
series A message-group order-1
group billing reads orders orderly, handles in 20s
consumer c1 in billing
at 3s p1 sends A1
at 5s c1 hangs
at 100s c1 resumes
run until 200s
";
    // Its call would have lasted until 23 s anyway.
    let one = find(classic, |f| matches!(f.cause, Cause::Hung { waited_ms: 77_000, .. }));
    let [change] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
    assert_eq!(left_out(&played(classic), change).len(), 2, "it neither hangs nor resumes");
}

/// The broker responds to a receive of c1, which hangs.
const HANGS: &str = "\
series A message-group order-1
group billing reads orders fifo, handles in 1s
consumer c1 in billing grpc push
at 5s c1 hangs
at 8s p1 sends A1 A2
at 100s c1 resumes
run until 150s
";

/// The same scenario with a partition instead.
fn cut() -> String {
    HANGS.replace("c1 hangs", "cut c1 from proxy").replace("c1 resumes", "heal c1 and proxy")
}

fn client(session: &Session, name: &str) -> lockstep_sim::base::ids::ClientId {
    session.world().shared.names.client(name).unwrap()
}

#[test]
fn message_delivered_to_a_hung_consumer_waits_for_it_not_for_a_retry() {
    for label in ["A1", "A2"] {
        let reported = at(HANGS, 20_000, label);
        let longer = match reported.1.headline.reason() {
            Some(Reason::Invisible { longer, .. } | Reason::BehindInvisible { longer, .. }) => {
                longer
            }
            other => panic!("{label}: {other:?}"),
        };
        assert_eq!(longer, Longer::Standing { client: client(&reported.0, "c1") }, "{label}");
        let hangs = reported.1.causes.iter().any(|cause| {
            let fact = reported.0.facts()[cause.fact as usize].fact;
            matches!(fact, Fact::ConsumerStopped { how: StopKind::Hang, .. })
        });
        assert!(hangs, "{label}: {:?}", reported.1.causes);
        assert!(
            now(&offered(&reported), |c| matches!(c, Command::ResumeConsumer { .. })),
            "{label}"
        );
    }
}

#[test]
fn interrupted_receive_is_retried_when_the_partition_heals() {
    for label in ["A1", "A2"] {
        let reported = at(&cut(), 20_000, label);
        let longer = match reported.1.headline.reason() {
            Some(Reason::Invisible { longer, .. } | Reason::BehindInvisible { longer, .. }) => {
                longer
            }
            other => panic!("{label}: {other:?}"),
        };
        assert_eq!(longer, Longer::Repeatable { client: client(&reported.0, "c1") }, "{label}");
        assert!(now(&offered(&reported), |c| matches!(c, Command::Heal { .. })), "{label}");
    }
}

#[test]
fn receive_of_an_ended_consumer_is_not_retried() {
    let text = cut().replace("run until", "at 12s c1 crashes\nrun until");
    let reason = reason_at(&text, 20_000, "A1");
    assert!(matches!(reason, Reason::Invisible { longer: Longer::Unheard, .. }), "{reason:?}");
}

#[test]
fn healing_the_partition_releases_the_message_being_handled() {
    let text = cut().replace("at 8s p1", "at 4500ms p1");
    let reported = at(&text, 20_000, "A1");
    assert!(
        matches!(reported.1.headline.reason(), Some(Reason::Acting { .. })),
        "{:?}",
        reported.1.headline
    );
    assert!(now(&offered(&reported), |c| matches!(c, Command::Heal { .. })));
}

#[test]
fn partitioned_consumer_reports_its_own_reason() {
    let two = cut()
        .replace("at 5s", "consumer c2 in billing grpc push\nat 5s")
        .replace("handles in 1s", "handles in 30s");
    let of = |at_ms, name| at(&two, at_ms, name).1.headline.reason();
    let own = of(20_000, "c1");
    assert!(matches!(own, Some(Reason::CutOff { .. })), "{own:?}");
    // c2 waits for the message delivered to c1 and is not affected by the partition.
    let other = of(20_000, "c2");
    assert!(!matches!(other, Some(Reason::CutOff { .. })), "{other:?}");
    let reported = at(&two, 20_000, "c1");
    assert_eq!(reported.1.rule, Rule::GrpcNetwork);
    assert!(now(&offered(&reported), |c| matches!(c, Command::Heal { .. })));
}

#[test]
fn consumer_does_not_report_another_consumers_messages() {
    let text = "\
series A message-group order-1
group billing reads orders fifo, handles in 60s
consumer c1 in billing grpc push
consumer c2 in billing grpc push
at 5s p1 sends A1
run until 90s
";
    let headline = |name| at(text, 20_000, name).1.headline;
    let cards = [headline("c1"), headline("c2")];
    let idle = |h: &&lockstep_analysis::explain::Headline| {
        use lockstep_analysis::explain::{Headline, WorkState};
        matches!(h, Headline::Consumer { state: WorkState::Idle, .. })
    };
    assert_eq!(cards.iter().filter(idle).count(), 1, "{cards:?}");
}

#[test]
fn hung_or_stopping_grpc_consumer_has_no_locks() {
    assert_eq!(at(HANGS, 20_000, "c1").1.rule, Rule::GrpcStandingProcess);
    let stops = HANGS.replace("c1 hangs", "c1 stops").replace("at 100s c1 resumes\n", "");
    assert_eq!(at(&stops, 5_500, "c1").1.rule, Rule::GrpcStop);
    let classic = HANGS.replace(" grpc push", "");
    assert_eq!(at(&classic, 20_000, "c1").1.rule, Rule::StandingProcess);
}

/// c1 hangs permanently while handling A5; c2 takes the queue when the lease expires.
const TAKEN_OVER: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 1s
consumer c1 in billing
consumer c2 in billing
at 3s p1 sends A1..A20
at 8s c1 hangs
run until 200s
";

#[test]
fn messages_of_a_hung_consumer_are_done_after_a_takeover() {
    let concurrent = TAKEN_OVER.replace("orderly, handles in 1s", "concurrent, handles in 10s");
    let grpc = TAKEN_OVER.replace("orderly, handles", "fifo, handles");
    let grpc = grpc.replace("c1 in billing", "c1 in billing grpc push");
    let grpc = grpc.replace("consumer c2 in billing\n", "");
    let grpc = grpc.replace("run until", "at 9s c2 joins billing grpc push\nrun until");
    for text in [TAKEN_OVER, &concurrent, &grpc] {
        assert!(matches!(reason_at(text, 30_000, "A5"), Reason::Hangs { .. }), "{text}");
        assert_eq!(reason_at(text, 200_000, "A5"), Reason::Done, "{text}");
        let reported = |f: &Finding| matches!(f.cause, Cause::Stands { .. });
        assert!(!findings(text).iter().any(reported), "{text}");
    }
}
