//! Tests of lifecycles on small runs and on lessons.

use lockstep_analysis::index::FactIndex;
use lockstep_sim::session::Session;

use super::State::*;
use super::*;
use crate::test_runs::{message, session};

#[allow(clippy::disallowed_methods, reason = "the test reads the lessons")]
fn lesson(id: &str) -> String {
    let path = format!("{}/../../../www/lessons/{id}.scn", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).unwrap()
}

fn lifecycle(session: &Session, label: &str) -> Lifecycle {
    let index = FactIndex::of(session.recorded_facts());
    Lifecycle::of(&Run::of(session, &index), message(session, label), Some(GroupId(0)))
}

fn states(lifecycle: &Lifecycle) -> Vec<State> {
    lifecycle.visits.iter().map(|visit| visit.state).collect()
}

fn failing(group: &str) -> Session {
    let text = format!(
        "topic orders FIFO 1 queue
series A message-group k
group billing reads orders {group}, handles in 100ms, max-reconsume-times 1
producer p1 selects by hash
consumer c1 in billing
at 1s A1 fails always
at 3s p1 sends A1 A2
"
    );
    session(&text, 20_000)
}

#[test]
fn a_delayed_message_is_followed_in_the_group_that_reads_its_topic() {
    let life = lifecycle(&session(&lesson("07-1-unpaid-order-30m"), 1_900_000), "T1");
    assert_eq!(life.group, Some(GroupId(1)));
    assert_eq!(states(&life), [Initialized, Scheduled, Ready, InFlight, Acknowledged]);
    assert_eq!(life.time_in(Scheduled), 1_800_000);
}

#[test]
fn a_rewound_run_shows_nothing_of_its_future() {
    let mut session = session(&lesson("07-1-unpaid-order-30m"), 1_900_000);
    session.seek_time(1_790_000);
    assert_eq!(states(&lifecycle(&session, "T1")), [Initialized, Scheduled]);
}

#[test]
fn an_orderly_failure_retries_in_place_and_blocks_the_next_message() {
    let session = failing("orderly");
    let head = lifecycle(&session, "A1");
    assert_eq!(
        states(&head),
        [Initialized, Ready, InFlight, WaitingForRetry, InFlight, DeadLetter]
    );
    assert_eq!((head.time_in(InFlight), head.time_in(WaitingForRetry)), (200, 1_000));
    let next = lifecycle(&session, "A2");
    assert_eq!(states(&next), [Initialized, Ready, Blocked, Ready, InFlight, Acknowledged]);
    assert_eq!(next.time_in(Blocked), 1_100);
}

#[test]
fn a_concurrent_failure_returns_through_the_retry_topic_and_blocks_nothing() {
    let session = failing("concurrent");
    let expected = [Initialized, Ready, InFlight, WaitingForRetry, Ready, InFlight, DeadLetter];
    assert_eq!(states(&lifecycle(&session, "A1")), expected);
    assert_eq!(states(&lifecycle(&session, "A2")), [Initialized, Ready, InFlight, Acknowledged]);
}

#[test]
fn a_message_that_an_orderly_consumer_sends_back_is_not_acknowledged() {
    let life = lifecycle(&session(&lesson("05-3-max-reconsume-5.0"), 130_000), "A2");
    assert_eq!(life.visits_to(Acknowledged).count(), 0, "{life:?}");
    assert!(life.transitions().contains(&(WaitingForRetry, Ready)), "{life:?}");
}

#[test]
fn a_pop_delivery_ends_with_its_invisible_time() {
    let life = lifecycle(&session(&lesson("06-2-invisible-time"), 26_000), "A1");
    let expected = [Initialized, Ready, InFlight, WaitingForRetry, InFlight, Acknowledged];
    assert_eq!(states(&life), expected);
    assert_eq!(life.visits[3], Visit { state: WaitingForRetry, from_ms: 11_000, event: None });
    assert_eq!(life.time_in(InFlight), 10_000 + 7_900);
}

#[test]
fn a_fifo_push_consumer_retries_locally() {
    let life = lifecycle(&session(&lesson("06-4-push-runs-out"), 30_000), "A2");
    assert_eq!(life.visits_to(InFlight).count(), 4);
    assert_eq!(life.time_in(WaitingForRetry), 1_000 + 5_000 + 10_000);
    assert_eq!(life.transitions().last(), Some(&(InFlight, DeadLetter)));
}

#[test]
fn a_filtered_message_is_skipped() {
    let session = session(&lesson("03-7-two-tag-filters"), 30_000);
    assert_eq!(states(&lifecycle(&session, "A3")), [Initialized, Ready, Skipped]);
    assert_eq!(states(&lifecycle(&session, "B3")), [Initialized, Ready, InFlight, Acknowledged]);
}
