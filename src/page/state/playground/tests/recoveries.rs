//! The cards offer what the remedies tell people to do.

use lockstep_scenario::SetupKey;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;

use super::super::{Behaviour, Clients, Concern, Control, Question, STARTER};
use super::questions::asked;
use super::Player;

fn after(id: &str, wait_ms: Ms) -> Player {
    let mut player = asked(Question::with_id(id).unwrap(), Clients::Remoting);
    player.wait(wait_ms);
    player
}

fn tune_first(player: &mut Player, node: &str, value_ms: Ms) {
    let (tuning, _) = player.card(node).common.tunings[0];
    assert!(tuning.values_ms.contains(&value_ms));
    player.use_control(&Control::Tune(tuning, value_ms));
}

#[test]
fn a_card_starts_with_the_settings_for_the_outcome() {
    for (id, expected) in [
        ("poison-message", [SetupKey::MaxReconsumeTimes, SetupKey::Suspend]),
        ("crash-before-commit", [SetupKey::AwaitTermination, SetupKey::Idempotent]),
    ] {
        let settings = after(id, 90_000).card("c2").common.settings;
        assert_eq!(settings.iter().map(|(_, field)| field.key).collect::<Vec<_>>(), expected);
    }
}

#[test]
fn the_lease_and_the_invisible_time_can_be_changed() {
    let mut player = after("consumer-crash", 5_000);
    tune_first(&mut player, "broker", 30_000);
    tune_first(&mut player, "broker", 15_000);
    player.expect_after(20, "A2 handled");

    let mut player = after("invisible-time", 60_000);
    tune_first(&mut player, "c1", 60_000);
    player.expect_after(0, "A1 handled once");
}

#[test]
fn a_failed_send_and_a_dead_letter_can_be_sent_again() {
    let mut player = after("broker-restart", 60_000);
    player.press("p1", "sends A2");
    player.wait(10_000);
    assert_eq!(player.report().counters.processed, 3);

    let mut player = after("retries-run-out", 60_000);
    player.toggle("A2", Behaviour::FailAlways);
    player.press("A2", "sends A2");
    player.wait(10_000);
    let counters = player.report().counters;
    assert_eq!((counters.processed, counters.dead_letters), (3, 1));
}

#[test]
fn a_removed_queue_can_be_read_again() {
    let mut player = after("fewer-queues", 90_000);
    let actions = player.card("q0").more.actions;
    let is_resize =
        |control: &&Control| matches!(control, Control::Do(Command::UpdateTopic { .. }));
    player.use_control(actions.iter().find(is_resize).unwrap());
    player.expect_after(180, "B2 handled");
}

#[test]
fn a_resend_after_a_lost_response_is_a_duplicate_that_idempotence_removes() {
    let sends = "at 3s lose next send-answer\nat 3s p1 sends A1\n";
    let mut player = Player::new(&(STARTER.to_owned() + sends), 9_000);
    player.press("p1", "sends A1");
    player.wait(10_000);

    let counters = player.report().counters;
    assert_eq!((counters.processed, counters.duplicates), (1, 1));
    assert_eq!(player.report().board.concern, Some(Concern::Duplicate));

    let fix = player.fixes().remove(0);
    assert_eq!(fix.title, "Ignore repeated messages");
    player.use_control(&Control::Fix(fix.into()));
    player.expect_after(20, "A1 handled once");
}
