//! The words for the states of messages, queues and rows agree with the run.

use super::{Fixture, assert_texts, one_queue, simple_consumer, texts};
use crate::base::message::MessageState;
use crate::i18n::Locale;
use crate::lesson::stops::Stop;

const RECEIVES: &str = "c1 receives max-message-num 10, invisible-duration 10s, await-duration 5s";

#[test]
fn a_queue_is_stalled_only_after_it_has_had_a_consumer() {
    let mut fixture =
        one_queue("at 1s p1 sends A1\nat 5s c1 joins g\nat 10s c1 stops\nat 11s p1 sends A2\n");
    assert_texts(&fixture.texts(2_000), &["1 waiting", "ready"], &["talled"]);
    assert_texts(&fixture.texts(12_000), &["stalled, 1 waiting", "Stalled"], &[]);
}

#[test]
fn a_simple_consumer_that_holds_a_message_is_not_stalled() {
    let mut fixture =
        simple_consumer(&format!("at 0s p1 sends A1\nat 1s {RECEIVES}\nat 3s c1 crashes\n"));
    assert_texts(&fixture.texts(2_000), &["Received"], &["talled"]);
    assert_texts(&fixture.texts(4_000), &["Stalled"], &[]);
}

#[test]
fn a_row_is_stalled_by_the_queues_of_its_own_consumer_group() {
    for (failing, wanted) in [("g", ["Stalled", "1 in order"]), ("h", ["1 in order", "Stalled"])] {
        let mut fixture = one_queue(&format!(
            "group h reads t orderly\nconsumer c1 in g\nconsumer c2 in h\nat 0s A2 takes 20s, in {}\n\
             at 0s A2 fails always, in {failing}\nat 3s p1 sends A1 A2 A3\nbeat 5s Two groups.\n",
            if failing == "g" { "h" } else { "g" }
        ));
        let (scene, _) = fixture.scene((Stop::Outcome, 5_500), Locale::En);
        let statuses: Vec<_> = scene.rows.iter().map(|row| &row.status.words[0].text).collect();
        assert_eq!(statuses, wanted);
        assert_texts(&fixture.texts(5_500), &[&format!("{failing} · stalled")], &["seen by"]);
    }
}

#[test]
fn a_row_that_has_passed_over_a_message_gets_no_tick() {
    let mut fixture = simple_consumer(&format!(
        "at 0s p1 sends A1 A2 A3\nat 1s {RECEIVES}\nat 2s c1 acks A1\nat 3s c1 acks A3\n"
    ));
    assert_texts(&fixture.texts(4_000), &["A2 not processed yet"], &["2 in order"]);
}

#[test]
fn a_held_message_has_its_own_attempt_and_leaves_as_a_dead_letter() {
    let receives = [1, 11, 21, 31].map(|at| format!("at {at}s {RECEIVES}\n")).concat();
    let mut fixture = simple_consumer(&format!(
        "at 0s p1 sends A1\nat 2s p1 sends A2\n{receives}run until 40s\nbeat 22s A2 again.\n"
    ));
    assert_texts(&texts(&fixture.step(0)), &["Attempt 2"], &["Attempt 3"]);
    assert_texts(&fixture.texts(32_000), &["dead letter", "Attempt 3"], &["is over", "expired"]);
}

#[test]
fn a_message_that_was_sent_back_is_not_processed() {
    let mut fixture = Fixture::new(
        "topic t FIFO 1 queue\ngroup g reads t concurrent\nproducer p1\nconsumer c1 in g\n\
         at 0s A1 fails always\nat 3s p1 sends A1\n",
    );
    assert_texts(&fixture.texts(5_000), &["failed"], &["acknowledged", "acked"]);
}

#[test]
fn a_message_that_a_filter_discarded_is_not_waiting() {
    let mut fixture = one_queue(
        "consumer c1 in g reads t tagged a\nat 2s c2 joins g reads t tagged b\nat 5s p1 sends A1, tag b\n",
    );
    assert_texts(&fixture.texts(5_200), &["discarded"], &["waiting", "ready"]);
}

#[test]
fn a_row_explains_the_named_message_that_was_overtaken() {
    let mut fixture = Fixture::new(
        "topic t FIFO 1 queue\ngroup g reads t concurrent, handles in 1s\nproducer p1\nconsumer c1 in g\n\
         at 0s A1 A3 takes 2s\nat 3s p1 sends A1 A2\nat 6s p1 sends A3 A4\nbeat 9s A3 is late.\n",
    );
    assert_texts(&texts(&fixture.step(0)), &["A4 finished before A3"], &[]);
}

#[test]
fn a_missing_message_stands_at_its_place() {
    let cases = [
        ("11-4-power-loss", 2, vec!["A1", "A2", "A3"], "1 never processed"),
        ("10-4-failed-send", 2, vec!["A1", "A2", "A3"], "A2 missing: its send failed"),
        ("08-2-skipped-at-the-start", 3, vec!["A10", "A11"], "A10 never processed"),
    ];
    for (id, step, order, status) in cases {
        let mut fixture = Fixture::lesson(id);
        let at_ms = fixture.scenario.program.steps[step].at_ms;
        let (scene, _) = fixture.scene((Stop::Step(step), at_ms), Locale::En);
        let labels: Vec<&str> = scene.rows[0].strip.chips.iter().map(|c| &*c.name.label).collect();
        assert_eq!(labels, order);
        assert!(scene.rows[0].strip.chips.iter().any(|chip| chip.state == MessageState::Skipped));
        assert_texts(&texts(&fixture.closed_step(step)), &[status], &["yet"]);
    }
}

#[test]
fn a_row_agrees_with_what_waits_outside_it() {
    let statuses = |id: &str, step: usize| {
        let mut fixture = Fixture::lesson(id);
        let at_ms = fixture.scenario.program.steps[step].at_ms;
        let (scene, _) = fixture.scene((Stop::Step(step), at_ms), Locale::En);
        Vec::from_iter(scene.rows.iter().map(|row| row.status.words[0].text.clone()))
    };
    assert_eq!(statuses("11-5-late-commit", 1), ["A1 not processed yet"]);
    assert_eq!(statuses("10-1-key-shared-repaired", 0), ["Stalled", "1 in order"]);
    assert_eq!(statuses("03-7-two-tag-filters", 2), ["4 never processed", "2 never processed"]);
}

#[test]
fn a_failed_send_is_cleared_by_its_resend() {
    let mut fixture = Fixture::lesson("10-4-failed-send-repaired");
    let failure = |texts: Vec<String>| texts.contains(&"A2 failed".to_owned());
    let end_ms = fixture.scenario.program.until_ms;
    assert!((0..end_ms).step_by(100).any(|at_ms| failure(fixture.texts(at_ms))));
    assert_texts(&fixture.texts(end_ms), &["4 in order"], &["failed", "5th"]);
}

#[test]
fn labels_describe_the_state_that_their_step_is_about() {
    let cases: [(&str, usize, &str, &str); 13] = [
        ("01-2-life-of-a-message", 2, "audit · no committed offset", "seen by"),
        ("04-3-cut-off-45-s", 1, "not renewed", "no lock"),
        ("04-5-hand-over", 4, "Holds q2", "no queue"),
        ("05-5-neighbour-pays-repaired", 0, "3 waiting", "stalled"),
        ("05-7-batch-of-ten", 2, "Batch of 10", "+9"),
        ("06-6-first-is-missing", 2, "expired", "up to date"),
        ("07-2-ticket-45m", 1, "due 45:03", "3 messages"),
        ("08-1-where-a-group-begins", 0, "no consumer offset", "lag"),
        ("09-5-more-threads", 1, "Queues", "seen by"),
        ("09-8-same-client-id", 1, "held by c1, c2", "held by c2"),
        ("10-5-active-consumer-stops", 1, "Gave up q0", "Giving up"),
        ("11-1-master-dies", 2, "unavailable", "free"),
        ("core-11-invisible-time", 1, "waiting", "ready"),
    ];
    for (id, step, present, absent) in cases {
        assert_texts(&texts(&Fixture::lesson(id).closed_step(step)), &[present], &[absent]);
    }
}

#[test]
fn a_long_run_of_missing_messages_is_drawn_without_a_hole() {
    let mut fixture = one_queue(
        "model 5.1\nconsumer c1 in g\nat 0s A11 fails always\nat 3s p1 sends A1..A30\n\
         at 40s reset g in q0 to offset 20\nbeat 50.5s A21 follows.\n",
    );
    let (scene, _) = fixture.scene((Stop::Step(0), 50_500), Locale::En);
    let gaps = scene.rows[0].strip.chips.iter().filter(|chip| chip.is_gap());
    let labels: Vec<String> = gaps.map(|chip| chip.name.label.to_string()).collect();
    assert_eq!(labels, (11..=20).map(|number| format!("A{number}")).collect::<Vec<_>>());
}

#[test]
fn work_that_a_crash_interrupted_is_not_called_in_order() {
    let texts = Fixture::lesson("03-5-answers-early").texts(5_000);
    assert_texts(&texts, &["Work lost"], &["2 in order"]);
}

#[test]
fn a_delay_does_not_count_down_while_its_broker_is_down() {
    let mut fixture = one_queue("at 1s p1 sends A1, delay level 3\nat 3s broker crashes\n");
    assert_texts(&fixture.texts(2_000), &["9 s left"], &["timer stopped"]);
    assert_texts(&fixture.texts(4_000), &["timer stopped"], &["left"]);
}

#[test]
fn a_long_row_has_as_many_entries_at_its_end_as_in_its_middle() {
    let mut fixture = one_queue("consumer c1 in g\nat 1s p1 sends A1..A40\nrun until 60s\n");
    let (scene, _) = fixture.scene((Stop::Outcome, 60_000), Locale::En);
    let strip = &scene.rows[0].strip;
    assert_eq!((strip.first, strip.chips.len()), (23, 17));
}

#[test]
fn a_synchronous_master_also_shows_how_full_its_disk_is() {
    let mut fixture = Fixture::new(
        "set brokerRole SYNC_MASTER\nset inSyncReplicas 2\nset totalReplicas 3\n\
         add slave s1 of broker\ntopic t FIFO 1 queue\nproducer p1\nat 1s disk 80% full\n\
         beat 2s Filling up.\n",
    );
    let (scene, _) = fixture.scene((Stop::Step(0), 2_000), Locale::En);
    let longest = &scene.brokers[0].status.words[0].text;
    assert!(longest.contains("once a slave") && longest.contains("80%"), "{longest}");
}

#[test]
fn the_renewal_of_another_consumer_group_does_not_restart_an_invisible_time() {
    let other_receives = RECEIVES.replace("c1", "c2");
    let mut fixture = simple_consumer(&format!(
        "group h reads t fifo\nconsumer c2 in h simple\nat 0s p1 sends A1\nat 1s {RECEIVES}\n\
         at 1s {other_receives}\nat 5s c2 changes invisible-duration of A1 to 20s\n\
         beat 6s Renewed in h.\nshow group g, locks\n"
    ));
    let (scene, _) = fixture.scene((Stop::Step(0), 6_000), Locale::En);
    let mut leases: Vec<_> = scene.queues.iter().filter_map(|queue| queue.lock()?.lease).collect();
    leases.retain(|(_, until_ms)| *until_ms < 20_000);
    assert_eq!(leases, [(1_000, 11_000)]);
}

#[test]
fn a_skipped_message_that_is_processed_after_all_leaves_no_gap() {
    let mut fixture = one_queue(
        "consumer c1 in g\nat 3s p1 sends A1\nat 7s c1 stops\nat 8s p1 sends A2\n\
         at 10s reset g to latest\nat 12s c1 starts\nat 20s reset g in q0 to offset 1\nat 60s p1 sends A3\n",
    );
    let mut row = |now_ms| fixture.scene((Stop::Outcome, now_ms), Locale::En).0.rows.remove(0);
    assert!(row(19_000).strip.chips[1].is_gap());

    let recovered = row(61_000);
    let labels = recovered.strip.chips.iter().map(|chip| &*chip.name.label);
    assert_eq!(Vec::from_iter(labels), ["A1", "A2", "A3"]);
    assert_eq!(recovered.status.words[0].text, "3 processed");
}

fn queue_states(fixture: &mut Fixture, now_ms: i64) -> Vec<MessageState> {
    let (scene, _) = fixture.scene((Stop::Outcome, now_ms), Locale::En);
    scene.queues[0].strip.chips.iter().map(|chip| chip.state).collect()
}

#[test]
fn a_message_whose_invisible_time_ran_out_has_not_failed() {
    let mut fixture =
        simple_consumer(&format!("at 0s p1 sends A1\nat 1s {RECEIVES}\nat 3s c1 crashes\n"));
    assert_eq!(queue_states(&mut fixture, 12_000), [MessageState::Ready]);
}

#[test]
fn a_message_that_its_consumer_filters_out_is_not_drawn_as_skipped_by_the_broker() {
    use MessageState::{Discarded, Skipped};

    let mut fixture = Fixture::lesson("03-7-two-tag-filters");
    assert_eq!(queue_states(&mut fixture, 5_200), [Skipped, Skipped, Discarded, Discarded]);
}

#[test]
fn an_empty_queue_that_several_consumer_groups_read_names_no_owner() {
    let texts = texts(&Fixture::lesson("05-4-three-ways-out").step(2));
    assert_texts(&texts, &["empty"], &["owned by"]);
}
