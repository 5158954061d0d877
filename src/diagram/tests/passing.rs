//! The pictures between the events of one millisecond, and during an outage.

use lockstep_sim::protocol::fact::Fact;

use super::super::layout::{Picture, Shape};
use super::{assert_texts, one_queue, texts, Player, VIEWPORTS};
use crate::i18n::Locale;
use crate::state::lesson::stops::Stop;

/// Returns the texts just before the last listener call up to a time starts.
fn before_last_call(player: &mut Player, now_ms: i64) -> Vec<String> {
    let (_, cue) = player.scene((Stop::Outcome, now_ms), Locale::En);
    let mut facts = player.session.facts().iter();
    let start = facts.rfind(|record| matches!(record.fact, Fact::HandlingStarted { .. })).unwrap();

    let world = player.session.world_at(start.event - 1, None);
    let scene = player.scene_of(&world, &cue, (0, None), start.at_ms, Locale::En);
    texts(&Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En))
}

#[test]
fn a_consumer_is_not_idle_between_two_calls() {
    let mut player = one_queue("consumer c1 in g\nat 0 g handles in 1s\nat 3s p1 sends A1 A2\n");
    assert_texts(&before_last_call(&mut player, 4_500), &["c1"], &["idle"]);
    assert_texts(&player.texts(6_000), &["idle"], &[]);
}

#[test]
fn a_message_that_is_delivered_at_once_stalls_no_queue() {
    let mut player = Player::new(
        "topic t FIFO 1 queue\ngroup g reads t fifo\nproducer p1\nconsumer c1 in g grpc push\n\
         at 3s p1 sends A1\n",
    );
    assert_texts(&before_last_call(&mut player, 3_000), &["c1"], &["talled"]);
}

#[test]
fn the_messages_of_a_broker_that_is_down_are_offline() {
    let mut player = one_queue(
        "consumer c1 in g\nat 0 g handles in 1s\nat 3s p1 sends A1..A3\nat 3.5s broker crashes\n",
    );

    for now_ms in [3_600, 5_500] {
        let picture = player.picture(Stop::Outcome, now_ms);
        let shapes = picture.items.iter().map(|item| &item.shape);
        let offline = shapes.filter(|shape| matches!(shape, Shape::Token(chip) if chip.is_offline));
        assert_eq!(offline.count(), 3, "at {now_ms}");
    }
}

#[test]
fn a_consumer_group_that_is_starting_is_not_stalled() {
    let mut player = one_queue("at 1s p1 sends A1\nat 4s c1 joins g\n");
    assert_texts(&player.texts(4_100), &["c1"], &["talled"]);

    let mut player = one_queue("at 1s p1 sends A1\nat 4s c1 joins g\nat 4.05s c1 crashes\n");
    assert_texts(&player.texts(4_100), &["Stalled"], &[]);
}
