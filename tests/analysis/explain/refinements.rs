//! An explanation states only what the facts of the run support, and what its reason leaves out.

use lockstep_analysis::explain::{Reason, Rule, Run, resolve_subject, why};
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::{at, has_cause, reason_at, run_to, scenario};

/// Returns a scenario with one queue, a concurrent consumer and these further lines.
fn concurrent(lines: &str) -> String {
    format!(
        "topic t 1 queue\ngroup g reads t concurrent\nproducer p selects by round-robin\n\
         consumer c in g\nseries A without message-group\n{lines}\nrun until 1h\n"
    )
}

/// Returns the English explanation of a subject, as the command line prints it.
pub(super) fn page(text: &str, at_ms: Ms, subject: &str) -> String {
    let (session, index) = run_to(text, at_ms);
    let mut world = session.world().clone();
    world.wait_until(at_ms);
    let run = Run { world: &world, ..Run::of(&session, &index) };
    let words: Vec<&str> = subject.split(' ').collect();
    let explanation = why(&run, resolve_subject(&run, &words, None).unwrap()[0]).unwrap();
    let speaker = Speaker { world: &world, locale: Locale::En };
    speaker.explanation(&session, &run, &explanation, &|_| None, i64::MAX).join("\n")
}

#[track_caller]
pub(super) fn assert_states(page: &str, present: &[&str], absent: &[&str]) {
    for words in present {
        assert!(page.contains(words), "`{words}` is missing from\n{page}");
    }
    for words in absent {
        assert!(!page.contains(words), "`{words}` is in\n{page}");
    }
}

#[test]
fn decision_after_a_check_leaves_the_newer_copy_open() {
    let text = concurrent("at 5s p sends A1 in a transaction that commits after 40s");
    let older = "decision at 00:45.000 applied to an older copy";
    assert_states(&page(&text, 100_000, "A1"), &["is acknowledged", older], &["disk"]);
    assert_states(&page(&text, 600_000, "A1"), &[older, "discarded"], &["disk", "never"]);

    let text = text.replace("commits after", "rolls back after");
    assert!(matches!(reason_at(&text, 100_000, "A1"), Reason::HalfOpen { undone: None, .. }));
    assert_states(&page(&text, 600_000, "A1"), &[older], &["disk", "never received"]);
}

#[test]
fn decision_before_any_check_needs_no_note() {
    let text = concurrent("at 5s p sends A1 in a transaction that commits after 2s");
    assert_states(&page(&text, 100_000, "A1"), &["is acknowledged"], &["older copy", "rolled"]);
}

#[test]
fn rollback_by_a_check_does_not_stop_a_later_commit() {
    let text = concurrent(
        "at 5s p sends A1 in a transaction that commits after 40s, checks answered rollback",
    );
    let pending = "local transaction runs until 00:45.000";
    assert_states(&page(&text, 35_000, "A1"), &[pending], &["never be", "will not be delivered"]);
    let stored = "rolled back at 00:30.000, but the commit at 00:45.000";
    assert_states(&page(&text, 60_000, "A1"), &[stored], &[pending]);
}

#[test]
fn finished_message_names_the_one_that_holds_the_offset() {
    let text = concurrent("at 0s A1 takes 1h once\nat 5s p sends A1 A2\nat 2m c stops");
    for at_ms in [60_000, 122_000] {
        assert_states(&page(&text, at_ms, "A2"), &["A1 is unfinished", "offset at 0"], &[]);
    }
    let healthy = concurrent("at 5s p sends A1 A2");
    for at_ms in [5_001, 60_000] {
        assert_states(&page(&healthy, at_ms, "A2"), &[], &["unfinished"]);
    }
}

#[test]
fn consume_timeout_is_not_a_dropped_queue() {
    let text = concurrent("at 0s A1 takes 40m once\nat 5s p sends A1");
    let dropped = ["stopped consuming", "reacquires", "pullMaxIdleTime", "discarded"];
    for (at_ms, subject) in [(1_801_000, "A1"), (2_100_000, "A1"), (2_100_000, "c")] {
        let sent_back = "sent A1 back for a retry at 30:00.000";
        assert_states(&page(&text, at_ms, subject), &[sent_back], &dropped);
    }
    let explained = at(&text, 2_100_000, "A1");
    assert!(has_cause(&explained, |fact| matches!(fact, Fact::ConsumeTimedOut { .. })));
    assert_ne!(explained.1.rule, Rule::PullIdle);

    // Both calls are running.
    let both = text.replace("40m once", "40m");
    assert_states(&page(&both, 2_100_000, "A1"), &["sent A1 back"], &dropped);
}

#[test]
fn failure_after_a_consume_timeout_is_sent_back_again_before_5_1() {
    let text = concurrent("at 0s A1 fails once, takes 40m\nat 5s p sends A1");
    let again = "a second time";
    assert_states(&page(&format!("model 4.5.2\n{text}"), 2_100_000, "A1"), &[again], &[]);
    assert_states(&page(&text, 2_100_000, "A1"), &["sent A1 back"], &[again]);
}

const TWO_BROKERS: &str = "\
add broker broker-b
topic tasks 8 queues
group workers reads tasks concurrent
producer p1 selects by modulo
consumer c1 in workers simple in a loop, await-duration 15s
series B message-group 8
at 5s p1 sends B1
run until 6m
";

#[test]
fn receive_on_another_broker_is_named() {
    let held = "held on broker until 00:59.880, but the message is on broker-b";
    assert_states(&page(TWO_BROKERS, 50_000, "B1"), &[held], &["is fetching"]);
    assert_states(&page(TWO_BROKERS, 50_000, "group workers"), &[held], &[]);
}

#[test]
fn receive_for_another_topic_is_named() {
    let text = "topic a 1 queue\ntopic b 1 queue\ngroup g reads a and b concurrent\n\
        producer p to b\nconsumer c in g simple in a loop, await-duration 15s\n\
        series B without message-group\nat 5s p sends B1\nrun until 1m";
    assert_states(&page(text, 6_000, "B1"), &["for topic a is held until 00:15.000"], &[]);
}

#[test]
fn order_violation_is_noted_on_the_message_and_its_message_group() {
    let text = "group billing reads orders concurrent, handles in 1s\nconsumer c1 in billing\n\
        at 3s p1 sends A1 A2 B1\nrun until 20s";
    let note = "A2 started before A1 had finished";
    for subject in ["A1", "A2", "message-group A"] {
        assert_states(&page(text, 20_000, subject), &[note], &[]);
    }
    assert_states(&page(text, 20_000, "B1"), &[], &["started before"]);
    assert_states(&page(text, 20_000, "message-group B"), &[], &["started before"]);
}

#[test]
fn reset_does_not_cover_retries() {
    let text = concurrent("at 0s A1 fails always\nat 5s p sends A1 A2\nat 60s reset g to latest");
    let note = "reset at 01:00.000 did not cover the retry topic";
    assert_states(&page(&text, 90_000, "A1"), &[note], &[]);
    assert!(has_cause(&at(&text, 90_000, "A1"), |fact| matches!(fact, Fact::OffsetReset { .. })));
    assert_states(&page(&text, 50_000, "A1"), &[], &["did not cover"]);
    assert_states(&page(&text, 90_000, "A2"), &[], &["did not cover"]);
}

#[test]
fn fixes_use_only_settings_of_the_modelled_release() {
    let poison = "group billing reads orders orderly\nconsumer c1 in billing\n\
        at 2s A1 fails always\nat 3s p1 sends A1 B1\nrun until 20s";
    assert_states(&page(poison, 10_000, "B1"), &["Suggested fixes"], &["blocking message-group"]);

    let vanished = "topic t 2 queues\ngroup g reads t concurrent\nproducer p selects by round-robin\n\
        consumer c1 in g\nconsumer c2 in g\nseries A without message-group\n\
        at 30s c2 vanishes\nat 31s p sends A1\nrun until 5m";
    let old = format!("model 4.9\n{vanished}");
    assert_states(&page(vanished, 40_000, "A1"), &["channelExpiredTimeout=60000"], &[]);
    assert_states(&page(&old, 40_000, "A1"), &[], &["Suggested fixes"]);

    let changes = |text| format!("{:?}", at(text, 40_000, "A1").1.counterfactuals);
    assert_states(&changes(vanished), &["channelExpiredTimeout"], &[]);
    assert_states(&changes(&old), &[], &["CHANNEL_EXPIRED_TIMEOUT", "channelExpiredTimeout"]);
}

#[test]
fn a_response_that_nobody_received_names_the_consumer_that_had_died() {
    let text = scenario("tests/data/scenarios/incidents/dead-receiver.scn");
    assert_states(&page(&text, 40_000, "A1"), &["c1 died while it was waiting for messages"], &[]);
}

#[test]
fn a_message_from_before_the_chosen_start_says_why_it_was_delivered() {
    let text = scenario("tests/data/scenarios/incidents/start-ignored.scn");
    assert_states(&page(&text, 100_000, "M1"), &["consumeFromWhere of g had no effect"], &[]);
}
