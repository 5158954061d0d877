//! The ways of messages into and out of the cache of a 4.x consumer.

use lockstep_view::itinerary::{Leg, Station};

use super::film::Film;
use crate::diagram::layout::{Anchor, Viewport};
use crate::diagram::motion::{Cause, Drawing};
use crate::diagram::tests::{LAPTOP, VIEWPORTS};

/// A laptop and a phone.
const SIZES: [Viewport; 2] = [LAPTOP, VIEWPORTS[2]];

/// Returns the legs on the way to a step, each with the drawing in which it travels.
fn legs(id: &str, from_ms: i64, step: usize, viewport: Viewport) -> Vec<(Leg, Drawing)> {
    let mut film = Film::lesson(id);

    let mut all = Vec::new();
    for motion in &film.start_to_step(from_ms, step).motions {
        for leg in motion.legs() {
            all.push((*leg, film.drawing(motion.start_ms, viewport)));
        }
    }
    all
}

#[test]
fn a_call_starts_inside_its_consumer_whether_the_cache_is_drawn_or_counted() {
    let cases = [("core-04-one-queue-or-many", 6_000), ("02-7-schema-change", 3_900)];
    for ((id, from_ms), viewport) in
        cases.into_iter().flat_map(|case| SIZES.map(|size| (case, size)))
    {
        let mut calls = 0;
        for (leg, drawing) in legs(id, from_ms, 2, viewport) {
            let Station::Consumer { client, .. } = leg.to else { continue };
            calls += 1;

            let mut animations = drawing.animations.iter();
            let token =
                animations.find(|one| one.cause == Cause::Leg(leg) && one.travels()).unwrap();
            let consumer = drawing.picture.at(&Anchor::Consumer(client)).unwrap();
            assert!(consumer.contains(token.sprites(0.0, false).0.at), "{id} {leg:?}");
        }
        assert!(calls > 0, "{id}");
    }
}

#[test]
fn a_finished_message_does_not_return_to_the_cache() {
    let all = legs("11-6-check-and-commit", 3_000, 1, LAPTOP);
    let (_, drawing) = all.iter().find(|(leg, _)| matches!(leg.to, Station::Acked { .. })).unwrap();
    assert!(drawing.scene.consumers[0].caches.is_empty());
}
