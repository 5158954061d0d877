//! Each behaviour that Lockstep teaches, brought about in the shop with the playground's controls alone.

use lockstep_analysis::diagnose::{diagnose, Problem};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::SetupKey;
use lockstep_sim::base::ids::ProducerId;
use lockstep_sim::protocol::fact::Fact;
use lockstep_view::client_log;

use super::super::{Addition, Behaviour, Control, SendStyle};
use super::Player;

const SLOW_PAIR: SendStyle = SendStyle::SlowBefore(ProducerId(0));
const IN_ORDER: &str = "A1 A2 handled in this order";
const REVERSED: &str = "A2 A1 handled in this order";

/// Leaves one queue, and waits until every client and proxy knows.
fn with_one_queue(mut player: Player) -> Player {
    player.use_control(&Control::Queues(1));
    player.wait(60_000);
    player
}

#[test]
fn a_message_group_keeps_to_one_queue_and_has_no_order_with_others() {
    let mut player = Player::starter();
    player.send_each("ACAB");

    player.expect_after(10, "A1 C1 A2 stored in q0 and B1 stored in q1");
    player.expect_after(0, "A1 B1 C1 A2 handled in this order");
}

#[test]
fn only_one_synchronous_thread_stores_in_order() {
    let cases = [
        (SetupKey::SendMode, "sync", IN_ORDER),
        (SetupKey::SendMode, "async", REVERSED),
        (SetupKey::SenderThreads, "2", REVERSED),
    ];

    for (key, value, outcome) in cases {
        let mut player = Player::starter();
        player.choose("p1", key, value);
        player.press_send("p1", SLOW_PAIR);
        player.expect_after(10, outcome);
    }
}

#[test]
fn two_producers_have_no_order() {
    let mut player = Player::starter();
    player.add(Addition::Producer);
    player.press_send("p1", SendStyle::SlowBefore(ProducerId(1)));
    player.expect_after(10, REVERSED);
}

#[test]
fn a_retried_send_is_stored_twice() {
    let mut player = Player::with_grpc();
    player.press("p1", "lose next");
    player.send("A");
    player.expect_after(10, "A1 stored twice");
}

#[test]
fn every_selector_but_round_robin_keeps_an_order_in_one_queue() {
    for selector in ["by message-group", "by hash", "by modulo", "by round-robin"] {
        let mut player = Player::with_grpc();
        player.choose("p1", SetupKey::Selector, selector);
        player.send_each("AA");

        player.expect_after(1, "A1 A2 stored");
        let is_together = player.holds("A1 A2 stored in q0 or A1 A2 stored in q1");
        assert_eq!(is_together, selector != "by round-robin", "{selector}");
    }
}

#[test]
fn global_order_halves_the_throughput_of_two_queues() {
    for (mut player, handled) in [(Player::starter(), 4), (with_one_queue(Player::starter()), 2)] {
        player.send_each("ABAB");
        player.expect_after(4, &format!("{handled} messages handled"));
    }
}

#[test]
fn a_push_consumer_starts_a_message_after_the_one_before() {
    let mut player = Player::with_grpc();
    player.send_each("AA");
    player.toggle("A1", Behaviour::Slow);
    player.expect_after(30, "A1 acknowledged after A1 handled and A2 delivered after A1 handled");
}

#[test]
fn the_accelerator_processes_the_message_groups_of_a_batch_in_parallel() {
    let mut player = with_one_queue(Player::with_grpc());
    player.send_each("CAB");
    player.toggle("A1", Behaviour::Slow);
    player.expect_after(60, "A1 B1 handled in this order");

    player.choose("c1", SetupKey::Accelerator, "on");
    player.expect_after(0, "B1 A1 handled in this order");
}

#[test]
fn a_simple_consumer_gets_nothing_behind_an_unacknowledged_message() {
    let mut player = Player::with_grpc();
    player.choose("c1", SetupKey::Client, "simple by hand");
    player.send_each("AA");
    player.press("c1", "receives");
    player.send("A");
    player.press("c2", "receives");
    player.expect_after(10, "A1 A2 received by c1 and A3 not received");

    player.wait(30_000);
    player.press("c2", "receives");
    player.expect_after(1, "A1 received by c2");
}

#[test]
fn order_needs_both_ordered_production_and_ordered_consumption() {
    let mut player = Player::starter();
    player.send_each("AA");
    player.toggle("A1", Behaviour::Slow);
    player.wait(20_000);

    for (selector, listener, outcome) in [
        ("by hash", "orderly", IN_ORDER),
        ("by hash", "concurrent", REVERSED),
        ("by round-robin", "orderly", REVERSED),
        ("by round-robin", "concurrent", REVERSED),
    ] {
        player.choose("p1", SetupKey::Selector, selector);
        player.set(SetupKey::Listener, listener);
        player.expect_after(0, outcome);
    }
}

#[test]
fn a_failing_message_blocks_until_its_retry_limit() {
    let mut player = Player::starter();
    player.send_each("AA");
    player.toggle("A1", Behaviour::FailAlways);
    player.expect_after(90, "A1 failed 6 times and A2 handled after A1 dead-lettered");

    player.choose("c1", SetupKey::MaxReconsumeTimes, "-1");
    player.expect_after(0, "A1 failed at least 25 times and A2 not delivered");
}

#[test]
fn a_failure_blocks_the_queue_or_only_its_message_group() {
    let mut player = with_one_queue(Player::with_grpc());
    player.send_each("AB");
    player.toggle("A1", Behaviour::FailAlways);
    player.expect_after(20, "B1 not handled");

    player.choose("broker", SetupKey::Blocking, "message-group");
    player.expect_after(0, "B1 handled");
}

#[test]
fn a_message_has_a_state_in_each_consumer_group() {
    let mut player = Player::starter();
    player.add(Addition::Group);
    player.choose("c3", SetupKey::Failures, "always");
    player.send_delayed("A", 1);

    player.expect_after(40, "A1 scheduled after A1 built and A1 delivered after A1 scheduled");
    player.expect_after(0, "A1 acknowledged in billing and A1 dead-lettered in audit");
}

#[test]
fn a_topic_refuses_a_message_of_another_type() {
    let mut player = Player::with_grpc();
    player.send("A");

    for kind in ["NORMAL", "DELAY", "TRANSACTION", "MIXED", "FIFO"] {
        player.choose("q0", SetupKey::TopicType, kind);
        let is_accepted = matches!(kind, "MIXED" | "FIFO");
        player.expect_after(0, if is_accepted { "A1 stored" } else { "A1 refused" });
    }
}

#[test]
fn an_unordered_group_reads_a_fifo_topic_concurrently() {
    let mut player = Player::with_grpc();
    player.send_each("AA");
    player.toggle("A1", Behaviour::Slow);
    player.set(SetupKey::Listener, "concurrent");
    player.expect_after(30, REVERSED);
}

#[test]
fn a_batch_fails_together() {
    let mut player = Player::starter();
    player.choose("c1", SetupKey::Batch, "2");
    player.send_each("AAAA");
    player.toggle("A3", Behaviour::FailOnce);
    player.expect_after(30, "delivered exactly A1 A2 A3 A2 A3 A4");
}

#[test]
fn a_hot_message_group_overloads_its_queue() {
    for (orders, handled) in [("AAAAAA", 3), ("ABCDEF", 6)] {
        let mut player = Player::starter();
        player.send_each(orders);
        player.expect_after(5, &format!("{handled} messages handled"));
    }
}

#[test]
fn the_lock_of_a_crashed_consumer_lasts_for_its_lease() {
    let mut player = Player::starter();
    player.press("c1", "crashes");
    player.send("A");
    player.expect_after(100, "q0 owned by c1 at 55s and A1 handled by c2 after 60s");
}

#[test]
fn a_rebalance_follows_a_leave_and_a_join() {
    let mut player = Player::starter();
    player.use_control(&Control::RemoveConsumer);
    player.expect_after(30, "q1 owned by c1 at 30s");

    player.use_control(&Control::AddConsumer);
    player.expect_after(60, "q1 owned by c2 at 90s");
}

#[test]
fn a_consumer_whose_lock_has_expired_locks_again_before_it_continues() {
    let mut player = Player::starter();
    player.send_each("AA");
    player.press("c1", "ahead");

    player.expect_after(10, "A2 delivered after A1 handled");
    let mut facts = player.session.facts().iter();
    assert!(facts.any(|record| matches!(record.fact, Fact::RelockScheduled { .. })));
}

#[test]
fn each_delay_level_releases_its_own_messages() {
    let mut player = Player::starter();
    assert_eq!(player.report().board.delays_ms.len(), 18);
    player.send_delayed("A", 3);
    player.send_delayed("A", 1);

    player.expect_after(20, "A1 scheduled under level 3 and A2 scheduled under level 1");
    player.expect_after(0, "A2 delivered between 3s and 4s and A1 delivered between 12s and 13s");
}

#[test]
fn an_order_can_time_out_after_30_minutes_but_not_after_45() {
    let mut player = Player::starter();
    assert!(!player.report().board.delays_ms.contains(&(45 * 60_000)));

    player.send_delayed("A", 16);
    player.expect_after(31 * 60, "A1 handled after 30m");
}

#[test]
fn another_consumer_continues_from_the_offset_on_the_broker() {
    let mut player = Player::starter();
    player.send_each("AA");
    player.expect_after(20, "offset of q0 is 2");

    player.press("c1", "crashes");
    player.send("A");
    player.expect_after(1, "max-offset of q0 is 3 and lag of q0 is 1");
    player.expect_after(120, "handled exactly A1 A2 A3 and A3 handled by c2");
}

#[test]
fn a_new_group_reads_a_young_queue_from_its_start_with_its_own_progress() {
    for mut player in [Player::starter(), Player::with_grpc()] {
        player.send("A");
        player.wait(10_000);
        player.add(Addition::Group);
        player.expect_after(30, "A1 handled once in billing and A1 handled in audit after 12s");
    }
}

#[test]
fn a_reset_repeats_or_skips_messages() {
    let mut player = Player::starter();
    player.send("A");
    player.wait(20_000);
    player.press("q0", "offset 0");
    player.expect_after(40, "A1 handled twice");

    player.press("c1", "crashes");
    player.send("A");
    player.press("q0", "latest");
    player.send("A");
    player.expect_after(150, "A2 not delivered and A3 handled");
}

#[test]
fn a_subscription_filters_by_tag() {
    let mut player = Player::starter();
    player.press("c1", "tagged");
    player.press("c2", "tagged");
    player.press_send("p1", SendStyle::Tagged);
    player.send("A");
    player.expect_after(60, "A1 handled and A2 stored and A2 not delivered");
}

#[test]
fn a_failed_ordered_message_appears_in_the_client_log() {
    let mut player = Player::starter();
    player.send("A");
    player.toggle("A1", Behaviour::FailOnce);
    player.wait(10_000);

    let session = &player.session;
    let mut lines = session.facts().iter().filter_map(|one| client_log::line(session.world(), one));
    assert!(lines.any(|line| line.text.contains("consumeMessage return not OK")));
}

#[test]
fn the_diagnosis_names_several_producers_and_a_retry_limit() {
    let mut player = Player::starter();
    player.add(Addition::Producer);
    player.press_send("p1", SendStyle::SlowBefore(ProducerId(1)));
    player.send_each("BB");
    player.toggle("B1", Behaviour::FailAlways);
    player.wait(60_000);

    let found = diagnose(&player.session, &FactIndex::of(player.session.facts()), player.now_ms);
    assert!(found.iter().any(|one| matches!(one.problem, Problem::SeveralProducers { .. })));
    assert!(found.iter().any(|one| matches!(one.problem, Problem::GivenUp { .. })));
}
