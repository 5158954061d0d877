//! Consumer threads that are busy or wait for a response.

use lockstep_analysis::explain::{Reason, Rule};
use lockstep_sim::nodes::consumer::classic::Thread;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::{
    HANGS, STARVED, at, explain, has_cause, reason_of, run_to, scenario,
};

#[test]
fn a_pull_waits_for_the_offset_of_another_queue() {
    let text = "\
topic    orders FIFO 2 queues
series   A without message-group
series   B without message-group
group    billing reads orders orderly
producer p0 to orders, selects queue 0, type-check off
producer p1 to orders, selects queue 1, type-check off
consumer c1 in billing
latency  100ms
at 0     p0 sends A1
at 0     p1 sends B1
run      until 10s
";
    // Both pauses end at 2.5 s; the first queue's offset is read until 2.7 s.
    let reported = reason_of(text, 2_600, "B1");
    assert!(matches!(reported, Reason::ThreadWaits { thread: Thread::Pull, .. }), "{reported:?}");
    let reported = reason_of(text, 2_800, "B1");
    assert!(matches!(reported, Reason::NotFetchedYet { .. }), "{reported:?}");
}

#[test]
fn pause_lasts_until_another_queues_renewal_times_out() {
    let text = "\
topic    orders FIFO 1 queue
add      broker b2
group    billing reads orders orderly
producer p1 selects queue 0
consumer c1 in billing
at 0     A1 fails always
at 0     p1 sends A1 A2
at 20.9s cut c1 from broker
run      until 24s
";
    let reported = reason_of(text, 21_400, "A1");
    assert!(matches!(reported, Reason::Suspended { .. }), "{reported:?}");
    let (session, fact_index) = run_to(text, 21_700);
    let reported = explain(&session, &fact_index, "A1");
    let reason_now = reported.headline.reason();
    assert!(
        matches!(reason_now, Some(Reason::ThreadWaits { thread: Thread::OrderlyTimers, .. })),
        "{reason_now:?}"
    );
    assert_eq!(reported.rule, Rule::OneThread);
}

#[test]
fn stopping_consumer_takes_no_more_messages() {
    let text = "\
topic    orders FIFO 1 queue
group    billing reads orders orderly
producer p1
consumer c1 in billing
at 10s   cut c1 from broker
at 11s   c1 stops
at 12s   p1 sends A1
run      until 20s
";
    let reported = reason_of(text, 13_000, "A1");
    assert!(matches!(reported, Reason::Leaving { .. }), "{reported:?}");
}

#[test]
fn grpc_consumer_cites_the_thread_rule_of_its_sdk() {
    let text = scenario("www/lessons/06-5-slow-lane.scn");
    for thing in ["c1", "thread 1 of c1"] {
        assert_eq!(at(&text, 10_000, thing).1.rule, Rule::GrpcThreads);
    }
    assert_eq!(at(HANGS, 5_000, "c1").1.rule, Rule::Threads);
}

#[test]
fn busy_thread_reports_its_holder_and_time_limit() {
    let one = at(STARVED, 30_000, "B1");
    assert!(matches!(one.1.headline.reason(), Some(Reason::NoThread { .. })));
    let has = |f: &Fact| match *f {
        Fact::HandlingStarted { msg, .. } => {
            one.0.world().shared.label(msg).to_string().starts_with('A')
        }
        _ => false,
    };
    assert!(has_cause(&one, has), "{:?}", one.1.causes);
    let limit = "rocketmq.client.maxTimeConsumeContinuously";
    assert!(one.1.constants.iter().any(|c| c.name == limit));
}
