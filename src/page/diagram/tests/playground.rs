//! The playground's diagram after random sequences of controls.

use lockstep_analysis::index::FactIndex;
use lockstep_sim::processed::Processed;
use lockstep_sim::session::Session;
use lockstep_view::history::History;

use super::super::layout::{Area as _, Picture, Shape, Slot, Viewport, install_rows};
use super::super::scene::{Cue, PlaygroundCue, Scene, Source};
use super::geometry::faults;
use crate::diagram::outline::Outline;
use crate::fixtures::Page;
use crate::lesson::scenario::Scenario;
use crate::lesson::stops::Stop;
use crate::playground::tests::play_randomly;
use crate::run::activity::Activity;
use crate::sample::sample;

/// The diagram areas of a desktop, a laptop, a slide and a phone.
const VIEWPORTS: [Viewport; 4] = [
    Viewport { size: (1_440.0, 690.0), is_slide: false },
    Viewport { size: (1_280.0, 510.0), is_slide: false },
    Viewport { size: (1_280.0, 500.0), is_slide: true },
    Viewport { size: (390.0, 480.0), is_slide: false },
];

pub(super) fn pictures(page: &mut Page) -> [Picture; 4] {
    install_rows();
    let playground = PlaygroundCue::of(&page.report());
    let (scenario, session, locale) = (&page.player.scenario(), &page.session(), page.locale());
    let outline = &Outline::of(session, page.now_ms()).left_open(&playground.orders);
    let (world, cue) = (session.world(), &Cue::playground(outline, &playground));
    let (mut history, mut processed) = (History::default(), Processed::default());
    history.update(session.facts(), 0, &|id| world.clients.get(id.index()).map(|c| c.group()));
    processed.feed(session);
    let mut activity = Activity::default();
    activity.feed(session.recorded_facts());
    let index = FactIndex::of(session.recorded_facts());

    let subscriptions = world.shared.names.groups.first().map(|group| &group.subscriptions);
    let topic = subscriptions.and_then(|all| Some(all.first()?.topic));
    let (history, processed, now_ms) = (&history, &processed, page.now_ms());
    let scene = Scene::of(&Source {
        scenario,
        session,
        world,
        now_ms,
        past: activity.until(world.event(), session.facts(), &index),
        history,
        processed,
        outline,
        cue,
        group: 0,
        topic,
        legs: &[],
        decisions: &[],
        nodes: &[],
        locale,
    });
    VIEWPORTS.map(|viewport| Picture::of(&scene, cue, viewport, locale))
}

/// Returns the controls that cover another control, a text or a token.
pub(super) fn covering_controls(picture: &Picture) -> Vec<String> {
    // The buttons of a count and of a rule are transparent, and so is the area of an answer.
    let mut slots = picture.slots();
    slots.retain(|(slot, _)| {
        !matches!(slot, Slot::More { .. } | Slot::Rule(..) | Slot::Candidate(_))
    });
    let mut found = Vec::new();
    for (index, (slot, rect)) in slots.iter().enumerate() {
        let is_content = |shape: &Shape| matches!(shape, Shape::Text(..) | Shape::Token(_));
        let content = picture.items.iter().filter(|item| is_content(&item.shape));
        let mut others =
            content.map(|item| item.rect).chain(slots[..index].iter().map(|(_, rect)| *rect));
        if others.any(|other| other.overlap(rect) > 0.5) {
            found.push(format!("{slot:?} covers something"));
        }
    }
    found
}

#[test]
fn nothing_overlaps() {
    let mut found = Vec::new();
    for seed in sample(0..60) {
        play_randomly(seed, |page| {
            for (picture, viewport) in pictures(page).iter().zip(VIEWPORTS) {
                let faults = faults(picture).into_iter().chain(covering_controls(picture));
                found.extend(
                    faults.map(|fault| format!("seed {seed} {:?}: {fault}", viewport.size)),
                );
            }
        });
    }
    found.dedup();
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}

#[test]
fn what_if_keeps_the_parts_of_its_step() {
    let source = "topic orders\nbeat 1s One.\nbeat 2s Two.\nshow offsets, repeats, no locks\n";
    let scenario = Scenario::read("", source).unwrap();
    let program = &scenario.program;
    let session = Session::new(program.seed, program.model.clone(), program.journal());
    let outline = Outline::of(&session, program.until_ms);

    for (step, is_shown) in [(0, false), (1, true)] {
        let playground =
            PlaygroundCue { lesson_stop: Some(Stop::Step(step)), ..PlaygroundCue::default() };
        let parts =
            Cue::playground(&outline, &playground).with_lesson_parts(&scenario, &outline).parts;
        assert_eq!((parts.offsets, parts.repeats, parts.locks), (is_shown, is_shown, true));
    }
}
