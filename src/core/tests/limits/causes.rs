//! A run that stops at a limit reports the activity that used it up.

use lockstep_analysis::limits::{Activity, LimitReport, limit_report, rejected_polls};
use lockstep_scenario::{load, play};
use lockstep_sim::session::{MAX_EVENTS, MAX_FACTS, MAX_SCHEDULED_EVENTS, RunLimit, Session};

use crate::{numbered, session, setup};

const CLASSIC: &str = "consumer c# in billing push";
const GRPC: &str = "consumer c# in billing grpc push";
const DAY_MS: i64 = 86_400_000;

fn stopped(text: &str, event_limit: u32) -> (Session, LimitReport) {
    let mut session = session(&load(text).unwrap()).with_event_limit(event_limit);
    session.run_until(DAY_MS);
    assert!(session.is_cut_short(DAY_MS));
    let report = limit_report(&session).unwrap();
    (session, report)
}

#[test]
fn the_event_limit_names_the_main_activity() {
    let load = "at 5s p1 sends 100000 messages over 50 groups";
    let poison = "at 5s p1 sends A1\nat 0 A1 fails always";
    let refused = "at 0 proxy answers receive with TOO_MANY_REQUESTS";
    for (queues, consumers, more, cause) in [
        (4, numbered(CLASSIC, 2), load, Activity::Messages),
        (4, numbered(GRPC, 2), load, Activity::Messages),
        (1, numbered(CLASSIC, 1), poison, Activity::Retries),
        (4, numbered(CLASSIC, 100), "", Activity::Rebalancing),
        (200, numbered(GRPC, 2), "", Activity::EmptyPolls),
        (4, numbered(GRPC, 2), refused, Activity::FailedRequests),
    ] {
        let (_, report) = stopped(&(setup(queues) + &consumers + more), 50_000);
        assert_eq!((report.limit, report.max, report.cause), (RunLimit::Events, 50_000, cause));
    }
}

#[test]
fn idle_grpc_consumers_above_the_polling_size_are_the_cause() {
    let (_, report) = stopped(&(setup(1_024) + &numbered(GRPC, 4)), 100_000);
    let Activity::RejectedPolls(polls) = report.cause else { panic!("{report:?}") };
    assert_eq!((polls.polls, polls.polling_size), (4_096, 1_024));
}

#[test]
fn rejected_polls_are_found_only_above_the_polling_size() {
    let polls = |consumers: u64, more: &str| -> Vec<u32> {
        let text = setup(64) + &numbered(GRPC, consumers) + more + "\nrun until 4s";
        rejected_polls(&play(&load(&text).unwrap())).iter().map(|found| found.polls).collect()
    };
    assert_eq!(polls(17, ""), [1_088]);
    assert_eq!(polls(17, "at 3s c17 crashes"), [1_088]);
    assert_eq!(polls(16, ""), []);
    assert_eq!(polls(17, "set popPollingSize 2000"), []);
    assert_eq!(polls(1, "at 0 proxy answers receive with TOO_MANY_REQUESTS"), []);
}

#[test]
fn a_burst_of_scheduled_events_stops_the_run() {
    let (mut session, report) = stopped(&(setup(4) + &numbered(CLASSIC, 1_500)), MAX_EVENTS);
    let expected = (RunLimit::ScheduledEvents, MAX_SCHEDULED_EVENTS, Activity::Rebalancing);
    assert_eq!((report.limit, report.max, report.cause), expected);

    // The limit belongs to the last event, not to the states before it.
    let end = (session.event(), session.hash());
    session.seek_event(10);
    assert_eq!(limit_report(&session), None);
    session.run_until(DAY_MS);
    assert_eq!((session.event(), session.hash()), end);

    let (_, report) = stopped(&(setup(1_024) + &numbered(GRPC, 1_000)), MAX_EVENTS);
    assert_eq!(report.limit, RunLimit::ScheduledEvents);
    assert!(matches!(report.cause, Activity::RejectedPolls(_)), "{report:?}");
}

#[test]
fn events_with_many_facts_stop_the_run_at_the_fact_limit() {
    let load = "billing handles in 20s\nat 5s p1 sends 100000 messages over 5000 groups";
    let text = setup(1_000) + &numbered(GRPC, 1) + "at 0 " + load;
    let (session, report) = stopped(&text, MAX_EVENTS);
    let expected = (RunLimit::Facts, MAX_FACTS, Activity::BlockedPolls);
    assert_eq!((report.limit, report.max, report.cause), expected);
    assert!(session.event() < MAX_EVENTS / 2);
}

#[test]
fn a_higher_event_limit_raises_the_other_limits() {
    let facts = |event_limit| {
        session(&load(&setup(1)).unwrap()).with_event_limit(event_limit).limit(RunLimit::Facts)
    };
    assert_eq!([facts(10), facts(3 * MAX_EVENTS)], [MAX_FACTS, 3 * MAX_FACTS]);
}
