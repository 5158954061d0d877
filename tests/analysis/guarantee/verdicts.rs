//! Guarantee verdicts: violations, duplicates and stalls. Order is checked within a topic, and the
//! verdict at a past event equals the one that was given at that event.

use lockstep_analysis::guarantee::{Missing, Promise, verdicts};
use lockstep_scenario::play;
use lockstep_sim::base::ids::GroupId;
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::session::Session;

use super::fixture::{of, played, written};
use crate::analysis::helpers::{LESSONS, REPORTS, Scenario, load_scenario, load_scenarios};

#[test]
fn message_group_has_no_order_across_topics() {
    let program = &load_scenario(LESSONS, "01-4-topic-types").program;
    let topics = of(&play(program), Guarantee::OrderStored);
    assert_eq!((topics.breaches, topics.is_violated()), (0, false));
}

#[test]
fn a_message_that_goes_to_the_retry_topic_is_not_done() {
    let session = played("R25-5.0");
    let handled = of(&session, Guarantee::OrderHandled);
    assert_eq!((handled.breaches, handled.is_violated()), (1, true));
    // A2 is acknowledged; A1 never is.
    let acknowledged = of(&session, Guarantee::OrderAcknowledged);
    assert_eq!(acknowledged.breaches, 0);
    let modern = of(&played("R25-modern"), Guarantee::OrderHandled);
    assert_eq!(
        (modern.promise, modern.breaches),
        (Promise::NotGiven(Missing::NoDeadLetter(GroupId(0))), 0)
    );
}

#[test]
fn duplicates_are_counted_by_cause() {
    let retried = of(&played("R25-modern"), Guarantee::AtLeastOnce);
    assert_eq!((retried.duplicates.retries, retried.duplicates.all()), (3, 3));
    let handed_over = of(&played("R47-orderly"), Guarantee::AtLeastOnce).duplicates;
    assert!(handed_over.hand_overs > 0 && handed_over.retries == 0, "{handed_over:?}");
    let back = of(&played("R58-backwards"), Guarantee::AtLeastOnce).duplicates;
    assert!(back.resets > 0, "{back:?}");
}

#[test]
fn longest_stall_names_its_queue() {
    let session = played("R22-blocked");
    let blocked = of(&session, Guarantee::Progress);
    let longest = blocked.longest.unwrap();
    assert_eq!((longest.queue.id, longest.until_ms - longest.from_ms), (0, 60_000));
    assert!(matches!(blocked.promise, Promise::NotGiven(Missing::RetryLimit(_))));
}

#[test]
fn past_verdicts_ignore_later_events() {
    let mut session = played("R22-blocked");
    session.seek_time(3_500);
    let early = of(&session, Guarantee::AtLeastOnce);
    assert_eq!(early.duplicates.all(), 0);
    session.seek_time(10_500);
    assert_eq!(of(&session, Guarantee::AtLeastOnce).duplicates.retries, 7);
}

#[test]
fn verdicts_after_seeking_equal_the_live_ones() {
    let names = ["R22-blocked", "R25-modern", "R47-orderly", "R49-concurrent", "R58-backwards"];
    for Scenario { name, program, .. } in &load_scenarios(REPORTS) {
        if !names.contains(&name.as_str()) {
            continue;
        }
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        let mut then = Vec::new();
        while session.next_event_at().is_some_and(|at| at <= program.until_ms) && session.step() {
            if session.event().is_multiple_of(7) {
                then.push((session.event(), verdicts(&session)));
            }
        }
        assert!(then.len() > 5, "{name}");
        for (event, verdicts_then) in then.iter().rev() {
            session.seek_event(*event);
            assert_eq!(verdicts(&session), *verdicts_then, "{name}, event {event}");
        }
    }
}

#[test]
fn stall_names_the_blocking_message() {
    let mut session = played("R22-blocked");
    let by = |session: &Session| {
        let longest = of(session, Guarantee::Progress).longest.unwrap();
        (session.world().shared.label(longest.by.unwrap()).to_string(), longest.lasts)
    };
    session.seek_time(40_000);
    assert_eq!(by(&session), ("A2".to_owned(), true));
}

#[test]
fn redelivery_after_a_rollback_counts_as_a_retry() {
    let session = written(
        "topic orders FIFO 1 queue\ngroup g reads orders orderly, autocommit off, handles in 100ms\n\
        producer p1\nconsumer c1 in g\nat 3s p1 sends A1 A2 A3\nat 3s A2 returns rollback once\n\
        run until 30s\n",
    );
    let again = of(&session, Guarantee::AtLeastOnce).duplicates;
    assert!(again.retries > 0, "{again:?}");
    assert_eq!(again.retries, again.all(), "{again:?}");
}

#[test]
fn retry_loop_in_5_0_0_exceeds_the_attempt_limit() {
    let played = |model: &str| {
        written(&format!(
            "model {model}\ntopic orders FIFO 1 queue\n\
            group billing reads orders orderly, max-reconsume-times 2\nproducer p1\n\
            consumer c1 in billing\nat 3s p1 sends A1 A2 A3\nat 3s A1 fails always\nrun until 200s\n"
        ))
    };
    let old = played("5.0.0");
    assert_eq!(of(&old, Guarantee::Attempts).breaches, 3);
    let again = of(&old, Guarantee::AtLeastOnce).duplicates;
    assert_eq!((again.retries, again.all()), (5, 5));
    let new = played("5.3.0");
    assert_eq!(of(&new, Guarantee::Attempts).breaches, 0);
}

#[test]
fn a_limit_is_tested_when_an_attempt_fails() {
    let session = written(
        "topic orders FIFO 1 queue\ngroup billing reads orders orderly\nproducer p1\n\
        consumer c1 in billing\nat 3s p1 sends A1 A2\nat 3s A1 fails always\n\
        at 20500ms billing max-reconsume-times 3\nrun until 60s\n",
    );
    assert_eq!(of(&session, Guarantee::Attempts).breaches, 0);
}

#[test]
fn skipped_message_causes_no_stall() {
    let session = written(
        "topic orders FIFO 1 queue\ngroup billing reads orders tagged paid orderly, handles in 300ms\n\
        producer p1\nconsumer c1 in billing\nat 3s p1 sends A1\nat 3s p1 sends A2 tag paid\n\
        run until 120s\n",
    );
    let longest = of(&session, Guarantee::Progress).longest.unwrap();
    assert!(longest.until_ms - longest.from_ms <= 300 && !longest.lasts, "{longest:?}");
}
