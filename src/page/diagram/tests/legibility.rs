//! Each step of each lesson can be read from its picture in a window of 1366x650.

use std::collections::BTreeSet;

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::world::subject::Subject;

use super::one_scene::areas;
use super::{Fixture, LAPTOP, LESSONS, texts};
use crate::diagram::layout::{Anchor, Picture, Viewport, width};
use crate::diagram::scene::{Cue, Scene, Target, Task, named_subjects};
use crate::i18n::Locale;
use crate::lesson::action::Action;
use crate::lesson::stops::{Stop, stops};

/// The heights that captions of different lengths leave to the diagram.
const HEIGHTS: [f64; 3] = [450.0, 437.0, 414.0];
/// The room for the label of the primary button, on two lines beside its icon, and its font size.
const BUTTON_ROOM: f64 = 2.0 * 130.0;
const BUTTON_PX: f64 = 16.0;

/// The only things that a step names and its picture folds.
const FOLDED: [&str; 1] = [
    // The lesson repeats RocketMQ's demo, in which each thread sends a hundred messages.
    "03-1-demo-concurrent Question(0): A99",
];

impl Fixture {
    /// Returns what a stop's caption, callout and `show` line name.
    fn named(&self, stop: Stop, scene: &Scene, cue: &Cue) -> Vec<Target> {
        let line = stop.line(&self.scenario.program).unwrap();
        let callout = self.scenario.presentation().callout(line);
        let text = callout.map_or("", |callout| callout.text.get(Lang::En));

        let topic = scene.queues.first().map(|queue| queue.queue.topic);
        let in_callout = named_subjects(text, &self.outline.world, topic).map(Target::Entity);
        cue.targets.iter().copied().chain(in_callout).collect()
    }

    /// Whether a target exists yet. A message that has not left its producer, or has failed to, has no
    /// token.
    fn exists(&self, target: Target, scene: &Scene) -> bool {
        let is_stored = |wanted| {
            let mut facts = self.session.facts().iter();
            facts.any(|one| matches!(one.fact, Fact::MessageStored { msg, .. } if msg == wanted))
        };

        match target {
            Target::Entity(Subject::Client(id)) => id.index() < self.session.world().clients.len(),
            Target::Entity(Subject::Message(msg)) => scene.has(target) || is_stored(msg),
            _ => true,
        }
    }

    /// Returns the named things that a picture lacks, and its shortened texts.
    fn faults(&mut self, stop: (Stop, Ms), area: Viewport, locale: Locale) -> Vec<String> {
        let (scene, cue) = self.scene(stop, locale);
        let picture = Picture::of(&scene, &cue, area, locale);
        let mut faults = texts(&picture);
        faults.retain(|text| text.contains('…'));

        for target in self.named(stop.0, &scene, &cue) {
            if self.exists(target, &scene) && !is_unfolded(target, &scene, &picture) {
                faults.push(match target.message() {
                    Some(msg) => self.outline.world.shared.label(msg).to_string(),
                    None => format!("{target:?}"),
                });
            }
        }
        faults
    }
}

/// Whether a target is drawn, and a message also in each consumer that works on it.
fn is_unfolded(target: Target, scene: &Scene, picture: &Picture) -> bool {
    let is_hidden_in_consumer = scene.consumers.iter().any(|consumer| {
        let mut held = consumer.tasks.iter().filter_map(Task::chip).map(|chip| chip.name.msg);
        held.any(|msg| {
            let anchor = Anchor::Held(consumer.id.unwrap(), msg);
            target.message() == Some(msg) && picture.at(&anchor).is_none()
        })
    });
    picture.locate(target).is_some() && !is_hidden_in_consumer
}

#[test]
fn whatever_a_step_names_is_drawn_and_no_name_is_cut_off() {
    let mut found = BTreeSet::new();
    for (id, text) in LESSONS {
        let mut fixture = Fixture::with_id(id, text);
        for (height, locale) in HEIGHTS.into_iter().flat_map(|h| Locale::ALL.map(|one| (h, one))) {
            let viewport = Viewport { size: (LAPTOP.size.0, height), ..LAPTOP };
            for (stop, area) in areas(&mut fixture, viewport, locale) {
                if matches!(stop.0, Stop::Step(_) | Stop::Question(_)) {
                    let faults = fixture.faults(stop, area, locale);
                    found.extend(faults.iter().map(|fault| format!("{id} {:?}: {fault}", stop.0)));
                }
            }
        }
    }
    assert_eq!(Vec::from_iter(found), FOLDED);
}

#[test]
fn the_label_of_each_action_fits_the_primary_button() {
    let mut labels = BTreeSet::new();
    for (id, text) in LESSONS {
        let scenario = Fixture::with_id(id, text).scenario;
        for (stop, _) in stops(&scenario.program, true) {
            let Some(action) = Action::after(&scenario.program, stop) else { continue };
            labels.extend(Locale::ALL.map(|locale| action.label(&scenario, locale)));
        }
    }

    assert!(labels.contains("Send 2 messages"));
    labels.retain(|label| width(label, BUTTON_PX) > BUTTON_ROOM);
    assert_eq!(labels, BTreeSet::new());
}
