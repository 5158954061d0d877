//! The experiment at the end of each core lesson has the outcome that its answer states.

use lockstep_scenario::{SetupKey, load};
use lockstep_sim::protocol::fact::Fact;

use super::super::{Behaviour, Control};
use super::Page;
use crate::lesson::catalogue::core_course;

/// Opens a core lesson at its last step, as its experiment does.
fn open(number: usize) -> Page {
    let id = core_course().nth(number - 1).unwrap().lesson.id;
    let text = std::fs::read_to_string(format!("www/lessons/{id}.scn")).unwrap();
    let program = load(&text).unwrap();
    assert_eq!(program.framing.twists.len(), 1, "{id}");
    Page { pause_ms: 3_000, ..Page::new(&text, program.steps.last().unwrap().at_ms) }
}

#[track_caller]
fn assert_says(page: &mut Page, words: &str) {
    let sentence = page.says();
    assert!(sentence.contains(words), "{sentence}");
}

#[test]
fn a_failing_payment_blocks_the_shipment() {
    let mut page = open(1);
    page.set(SetupKey::Listener, "orderly");
    page.toggle("A2", Behaviour::FailAlways);
    page.wait(60_000);
    assert_says(&mut page, "its retries block A3");
}

#[test]
fn more_queues_move_the_order() {
    let mut page = open(2);
    page.use_control(&Control::Queues(5));
    page.skip();
    assert_says(&mut page, "5 queues. Shop has updated its route");

    page.send("A");
    assert_says(&mut page, "A3 went to q4, but A2 to q0: 1 of 1 key moved.");
}

#[test]
fn a_slow_message_is_not_overtaken_within_its_queue() {
    let mut page = open(3);
    page.toggle("A3", Behaviour::Slow);
    page.wait(10_000);
    assert!(page.report().note.contains("9.0 s later"));
    assert_eq!(page.report().counters.out_of_order, 1);
}

#[test]
fn a_second_consumer_does_not_speed_up_one_queue() {
    let mut page = open(4);
    page.use_control(&Control::AddConsumer);
    assert_says(&mut page, "c2 has no queue");
}

#[test]
fn a_restarted_consumer_processes_only_the_new_message() {
    let mut page = open(5);
    let before = page.report().counters;
    page.use_control(&Control::RemoveConsumer);
    page.send("A");
    page.use_control(&Control::AddConsumer);
    let after = page.report().counters;
    assert_eq!((after.processed, after.duplicates), (before.processed + 1, 0));
}

#[test]
fn a_third_consumer_gets_no_queue() {
    let mut page = open(6);
    page.use_control(&Control::AddConsumer);
    page.wait(60_000);
    let added = page.client("c4");
    let names = &page.world().shared.names;
    let orders = names.topic("orders").unwrap();
    assert!(!page.session().facts().iter().any(|record| {
        matches!(record.fact, Fact::QueueAdded { client, queue, .. } if (client, queue.topic) == (added, orders))
    }));
}

#[test]
fn a_restarted_consumer_waits_for_its_own_lease() {
    let mut page = open(7);
    page.use_control(&Control::Crash(page.client("c2")));
    page.use_control(&Control::Restart(page.client("c2")));
    page.send("A");
    assert_says(&mut page, "The dead process of c2 still holds the lock");
}

#[test]
fn a_concurrent_listener_passes_the_failing_message() {
    let mut page = open(8);
    page.set(SetupKey::Listener, "concurrent");
    assert_eq!(page.report().counters.processed, 5);
    assert_says(&mut page, "A3 was processed before A2");
}

#[test]
fn the_default_retry_limit_blocks_the_shipment() {
    let mut page = open(9);
    page.set(SetupKey::MaxReconsumeTimes, "-1");
    page.toggle("A2", Behaviour::FailAlways);
    page.wait(300_000);
    assert_says(&mut page, "its retries block A3");
}

#[test]
fn a_concurrent_listener_also_repeats_the_payment() {
    let mut page = open(10);
    page.set(SetupKey::Listener, "concurrent");
    assert_eq!(page.report().counters.duplicates, 1);
}

#[test]
fn the_call_fits_into_the_invisible_time_of_a_push_consumer() {
    let mut page = open(11);
    assert_eq!(page.report().counters.duplicates, 1);
    page.set(SetupKey::Client, "grpc push");
    page.wait(60_000);
    let counters = page.report().counters;
    assert_eq!((counters.processed, counters.duplicates), (2, 0));
}

#[test]
fn the_proxy_grants_a_push_consumer_one_minute_and_does_not_extend_it() {
    let lesson = std::fs::read_to_string("www/lessons/core-11-invisible-time.scn").unwrap();
    assert!(lesson.contains("The proxy grants 60 s"));

    // The lesson's own timeline would crash c1 during the call.
    let (setup, _) = lesson.split_once("\nat ").unwrap();
    for (seconds, duplicates) in [(59, 0), (61, 1)] {
        let text = format!("{setup}\nat 0s A1 takes {seconds}s once\nat 3s p1 sends A1\n");
        let mut page = Page::new(&text, 4_000);
        page.set(SetupKey::Client, "grpc push");
        page.wait(90_000);
        assert_eq!(page.report().counters.duplicates, duplicates, "{seconds} s");
    }
}

#[test]
fn the_shorter_delay_is_processed_first() {
    let mut page = open(12);
    page.send_delayed("A", 6);
    page.send_delayed("A", 2);
    page.wait(150_000);
    assert_says(&mut page, "A5 was processed before A4");
}
