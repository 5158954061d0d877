//! The transitions between layouts that the user chooses.

use std::rc::Rc;

use lockstep_sim::base::ids::{ClientId, MsgId};

use crate::diagram::layout::{Anchor, Area as _, Picture};
use crate::diagram::motion::{Continuity, Drawing, ViewConditions};
use crate::diagram::tests::{Fixture, VIEWPORTS, one_queue};
use crate::i18n::Locale;
use crate::lesson::stops::Stop;

const CONSUMER: Anchor = Anchor::Consumer(ClientId(0));

/// Returns a consumer that is processing A1, closed and open.
fn drawings() -> [Rc<Drawing>; 2] {
    let mut fixture = one_queue("consumer c1 in g\nat 0 g handles in 2s\nat 3s p1 sends A1 A2\n");
    let (_, closed) = fixture.scene((Stop::Outcome, 4_000), Locale::En);
    let mut open = closed.clone();
    open.look_inside("c1".into());

    let world = fixture.session.world();
    [&closed, &open].map(|cue| {
        fixture.with_source(world, cue, (0, None), 4_000, Locale::En, |source| {
            Rc::new(Drawing::still(source, VIEWPORTS[0]))
        })
    })
}

fn movable() -> ViewConditions {
    ViewConditions { can_move: true, ..ViewConditions::default() }
}

#[test]
fn a_consumer_grows_in_place_with_its_token_and_can_turn_back_halfway() {
    let [closed, open] = drawings();
    let mut continuity = Continuity::default();
    let mut frames: Vec<Picture> = Vec::new();
    for (drawing, count) in [(&closed, 1), (&open, 12), (&closed, 5), (&open, 30)] {
        for _ in 0..count {
            frames.push(continuity.picture(drawing, &movable(), 0.0).clone());
            continuity.advance(16.0);
        }
    }

    let width = |picture: &Picture| picture.at(&CONSUMER).unwrap().w;
    let growth = width(&open.picture) - width(&closed.picture);
    for [last, next] in frames.array_windows() {
        assert!((width(next) - width(last)).abs() < growth / 10.0);

        let card = next.at(&CONSUMER).unwrap();
        let mut tokens = next.items.iter().filter(|item| item.message() == Some(MsgId(0)));
        assert!(tokens.any(|item| item.opacity == 1.0 && card.overlap(&item.rect) > 0.0));
    }
    assert_eq!(frames.last().unwrap().items, open.picture.items);
    assert!(!continuity.is_changing());
}

#[test]
fn a_seek_a_resize_a_new_scenario_and_reduced_motion_cut() {
    let [closed, open] = drawings();
    for earlier in [
        ViewConditions { now_ms: 1, ..movable() },
        ViewConditions { width: 1, ..movable() },
        ViewConditions { title: "Other".into(), ..movable() },
        ViewConditions::default(),
    ] {
        let mut continuity = Continuity::default();
        continuity.picture(&closed, &earlier, 0.0);
        assert_eq!(continuity.picture(&open, &movable(), 0.0).items, open.picture.items);
    }
}

#[test]
fn a_picture_with_hundreds_of_nodes_cuts() {
    let members: String = (1..=200).map(|n| format!("consumer c{n} in g\n")).collect();
    let mut fixture =
        Fixture::new(&format!("topic t FIFO 256 queues\ngroup g reads t orderly\n{members}"));

    let mut continuity = Continuity::default();
    for now_ms in [0, 45_000] {
        let (_, cue) = fixture.scene((Stop::Outcome, now_ms), Locale::En);
        let world = fixture.session.world();
        let drawing = fixture.with_source(world, &cue, (0, None), now_ms, Locale::En, |source| {
            Rc::new(Drawing::still(source, VIEWPORTS[0]))
        });
        continuity.picture(&drawing, &ViewConditions { is_running: true, ..movable() }, 0.0);
    }
    assert!(!continuity.is_changing());
}
