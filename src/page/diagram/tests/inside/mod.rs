//! Open nodes: in every lesson step and in generated systems, they agree with the engine and fit.

mod motion;
mod repeats;
mod truth;

use fastrand::Rng;
use lockstep_sim::world::World;

use super::clearance::crossed_texts;
use super::generated::{END_MS, system};
use super::geometry::faults;
use super::playground::covering_controls;
use super::{Fixture, LESSONS, PLAYGROUND_VIEWPORTS, VIEWPORTS, assert_texts, one_queue, texts};
use crate::diagram::layout::{Anchor, Picture};
use crate::diagram::scene::{Cue, Scene};
use crate::i18n::Locale;
use crate::lesson::stops::{Stop, stops};
use crate::sample::sample;

const SYSTEMS: u64 = 60;

fn node_names(world: &World) -> Vec<String> {
    let names = &world.shared.names;
    [&names.producers[..], &names.brokers, &names.clients].concat()
}

pub(super) fn opened(cue: &Cue, name: &str) -> Cue {
    let mut cue = cue.clone();
    cue.look_inside(name.into());
    cue
}

impl Fixture {
    /// Opens a node with all its parts at a time.
    fn inside(&mut self, name: &str, now_ms: i64) -> (Scene, Picture) {
        let cue = opened(&self.scene((Stop::Outcome, now_ms), Locale::En).1, name);
        let scene = self.scene_with(&cue, (0, None), now_ms, Locale::En);
        let picture = Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En);
        (scene, picture)
    }
}

#[test]
fn every_node_agrees_with_the_engine_at_every_lesson_step() {
    let mut found = Vec::new();
    let mut compared = 0;

    for (id, text) in LESSONS {
        let mut fixture = Fixture::with_id(id, text);
        for (stop, now_ms) in stops(&fixture.scenario.program, false) {
            let (scene, cue) = fixture.scene((stop, now_ms), Locale::En);
            assert_eq!(cue.open.is_some(), scene.inside.is_some(), "{id} {stop:?}");

            for name in node_names(fixture.session.world()) {
                let cue = Cue { callout: None, ..opened(&cue, &name) };
                let scene = fixture.scene_with(&cue, (0, None), now_ms, Locale::En);
                let picture = Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En);

                let check = truth::compare(fixture.session.world(), &scene, &picture);
                compared += check.count;
                let faults = [check.faults, faults(&picture), crossed_texts(&picture)].concat();
                found.extend(faults.iter().map(|fault| format!("{id} {stop:?} {name}: {fault}")));
            }
        }
    }
    assert!(compared > 20_000, "{compared}");
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}

#[test]
fn every_node_of_a_generated_system_agrees_with_the_engine_and_fits() {
    let mut found = Vec::new();

    for seed in sample(0..SYSTEMS) {
        let mut rng = Rng::with_seed(seed);
        let mut fixture = Fixture::new(&system(&mut rng));
        let locale = Locale::ALL[rng.usize(..2)];
        let cue = Cue { expansions: usize::from(seed % 10 == 0), ..fixture.open_playground() };
        let now_ms = rng.i64(2_000..END_MS * 2 / 3);
        fixture.session.seek_time(now_ms);

        for name in node_names(fixture.session.world()) {
            let cue = opened(&cue, &name);
            let scene = fixture.scene_with(&cue, (0, None), now_ms, locale);
            for viewport in PLAYGROUND_VIEWPORTS {
                let picture = Picture::of(&scene, &cue, viewport, locale);
                let check = truth::compare(fixture.session.world(), &scene, &picture);
                let faults = [
                    check.faults,
                    faults(&picture),
                    covering_controls(&picture),
                    crossed_texts(&picture),
                ]
                .concat();
                found.extend(
                    faults
                        .iter()
                        .map(|fault| format!("seed {seed} {name} {:?}: {fault}", viewport.size)),
                );
            }
        }
    }
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}

#[test]
fn the_local_and_the_committed_offset_are_drawn_apart() {
    let (_, picture) = Fixture::lesson("01-3-offsets-and-lag").inside("c1", 4_600);
    assert_texts(
        &texts(&picture),
        &["Minimum 0", "Committed 1", "Local offset 2", "Pull position 2", "would repeat"],
        &[],
    );
}

#[test]
fn the_proxy_of_an_open_consumer_lies_on_the_way_from_the_broker() {
    let mut fixture = Fixture::lesson("06-4-push-runs-out");
    let (scene, cue) = fixture.scene((Stop::Step(0), 3_000), Locale::En);

    for viewport in VIEWPORTS {
        let picture = Picture::of(&scene, &cue, viewport, Locale::En);
        let broker = picture.at(&Anchor::Zone(scene.brokers[0].id)).unwrap();
        let proxy = picture.at(&Anchor::Zone(scene.proxies[0].id)).unwrap();
        let consumer = picture.at(&Anchor::Open).unwrap();

        let is_beside = (broker.right() + 1.0..consumer.x).contains(&proxy.right());
        let is_below = broker.bottom() < proxy.y && proxy.bottom() < consumer.y;
        assert!(is_beside || is_below, "{:?}", viewport.size);
    }
}

#[test]
fn a_producer_keeps_its_list_until_the_refresh_that_it_announces() {
    let mut fixture = one_queue("at 1s p1 sends A1\nat 5s t 3 queues\nrun until 60s\n");
    let mut at = |now_ms| texts(&fixture.inside("p1", now_ms).1);

    assert_texts(&at(2_010), &["refresh in 28 s"], &["Outdated"]);
    assert_texts(&at(30_009), &["Outdated: the name server lists 3"], &["[1]"]);
    // The earlier send did not use the new list.
    assert_texts(&at(30_010), &["[2]", "refresh in 30 s"], &["Outdated", "% 3"]);
}
