//! The pictures between the events of one millisecond, and during an outage.

use lockstep_sim::protocol::fact::Fact;

use super::super::layout::{Picture, Shape};
use super::{Fixture, VIEWPORTS, assert_texts, one_queue, texts};
use crate::i18n::Locale;
use crate::lesson::stops::Stop;

/// Returns the texts just before the last listener call up to a time starts.
fn before_last_call(fixture: &mut Fixture, now_ms: i64) -> Vec<String> {
    let (_, cue) = fixture.scene((Stop::Outcome, now_ms), Locale::En);
    let mut facts = fixture.session.facts().iter();
    let start = facts.rfind(|record| matches!(record.fact, Fact::HandlingStarted { .. })).unwrap();

    let world = fixture.session.world_at(start.event - 1, None);
    let scene = fixture.scene_of(&world, &cue, (0, None), start.at_ms, Locale::En);
    texts(&Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En))
}

#[test]
fn a_consumer_is_not_idle_between_two_calls() {
    let mut fixture = one_queue("consumer c1 in g\nat 0 g handles in 1s\nat 3s p1 sends A1 A2\n");
    assert_texts(&before_last_call(&mut fixture, 4_500), &["c1"], &["idle"]);
    assert_texts(&fixture.texts(6_000), &["idle"], &[]);
}

#[test]
fn a_message_that_is_delivered_at_once_stalls_no_queue() {
    let mut fixture = Fixture::new(
        "topic t FIFO 1 queue\ngroup g reads t fifo\nproducer p1\nconsumer c1 in g grpc push\n\
         at 3s p1 sends A1\n",
    );
    assert_texts(&before_last_call(&mut fixture, 3_000), &["c1"], &["talled"]);
}

#[test]
fn the_messages_of_a_broker_that_is_down_are_offline() {
    let mut fixture = one_queue(
        "consumer c1 in g\nat 0 g handles in 1s\nat 3s p1 sends A1..A3\nat 3.5s broker crashes\n",
    );

    for now_ms in [3_600, 5_500] {
        let picture = fixture.picture(Stop::Outcome, now_ms);
        let shapes = picture.items.iter().map(|item| &item.shape);
        let offline = shapes.filter(|shape| matches!(shape, Shape::Token(chip) if chip.is_offline));
        assert_eq!(offline.count(), 3, "at {now_ms}");
    }
}

#[test]
fn a_consumer_group_that_is_starting_is_not_stalled() {
    let mut fixture = one_queue("at 1s p1 sends A1\nat 4s c1 joins g\n");
    assert_texts(&fixture.texts(4_100), &["c1"], &["talled"]);

    let mut fixture = one_queue("at 1s p1 sends A1\nat 4s c1 joins g\nat 4.05s c1 crashes\n");
    assert_texts(&fixture.texts(4_100), &["Stalled"], &[]);
}
