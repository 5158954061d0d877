//! The mark "would repeat", checked by crashing the consumer.

use std::collections::BTreeSet;

use fastrand::Rng;
use lockstep_sim::base::ids::MsgId;
use lockstep_sim::protocol::fact::Fact;

use super::Fixture;
use crate::diagram::layout::{Area as _, Shape};
use crate::diagram::scene::inside::Inside;

const SAMPLES: u64 = 120;
const END_MS: i64 = 200_000;

/// Returns the messages that one process started and a later one started again.
fn repeated(text: &str) -> BTreeSet<MsgId> {
    let mut fixture = Fixture::new(text);
    fixture.session.seek_time(END_MS);

    let mut started = [BTreeSet::new(), BTreeSet::new()];
    for record in fixture.session.facts() {
        if let Fact::HandlingStarted { client, msg, .. } = record.fact {
            started[client.index()].insert(msg);
        }
    }
    &started[0] & &started[1]
}

#[test]
fn a_crash_repeats_exactly_the_marked_messages() {
    let mut sizes = BTreeSet::new();

    for seed in 0..SAMPLES {
        let mut rng = Rng::with_seed(seed);
        let listener = ["orderly", "concurrent", "orderly, batch 3"][rng.usize(..3)];
        let text = format!(
            "topic t 2 queues\ngroup g reads t {listener}, handles in {}00ms\nproducer p1 selects by hash\n\
             consumer c1 in g\nat 1s A3 takes {}s\nat 3s p1 sends A1..A9, every {}00ms\nat 6s p1 sends B1..B5\n",
            rng.u8(2..25),
            rng.u8(1..9),
            rng.u8(1..20),
        );
        let now_ms = rng.i64(30..250) * 100 + 55;

        let (scene, picture) = Fixture::new(&text).inside("c1", now_ms);
        let Some(Inside::Consumer(inside)) = &scene.inside else { panic!("c1 is closed") };
        let stored = inside.queues.iter().flat_map(|served| &served.stored.items);
        let marked: BTreeSet<MsgId> =
            stored.filter(|(_, own)| own.would_repeat).map(|(_, own)| own.chip.name.msg).collect();

        let crash = format!("at {now_ms}ms c1 crashes\nat 30s c2 joins g\n");
        assert_eq!(marked, repeated(&format!("{text}{crash}")), "{text}{crash}");

        for shade in
            picture.items.iter().filter(|item| matches!(item.shape, Shape::Panel("repeat", _)))
        {
            for item in picture.items.iter().filter(|item| item.rect.overlap(&shade.rect) > 1.0) {
                assert!(
                    !matches!(&item.shape, Shape::Token(chip) if !marked.contains(&chip.name.msg))
                );
            }
        }
        sizes.insert(marked.len());
    }
    assert!(sizes.contains(&0) && sizes.len() > 6, "{sizes:?}");
}
