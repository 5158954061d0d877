//! A lesson's buttons on the diagram: the next action, and the answers to a question.

use lockstep_sim::base::ids::{Ms, TopicId};

use super::super::layout::{Area as _, Picture, Slot, Viewport};
use super::super::scene::{Cue, Invitation};
use super::playground::covering_controls;
use super::{Fixture, LAPTOP, LESSONS, VIEWPORTS};
use crate::diagram::geometry::Rect;
use crate::i18n::Locale;
use crate::lesson::action::Action;
use crate::lesson::stops::{Stop, stops};

impl Fixture {
    fn invited(&mut self, stop: (Stop, Ms), viewport: Viewport, locale: Locale) -> Picture {
        let (scene, cue) = self.scene(stop, locale);
        let program = &self.scenario.program;
        let world = &self.outline.world;
        let topic: Option<TopicId> = scene.queues.first().map(|queue| queue.queue.topic);

        let invitation = match (stop.0, Action::after(program, stop.0)) {
            (Stop::Question(ask), _) => Invitation::to_answer(&program.asks[ask], world, topic),
            (_, Some(action)) => {
                Invitation::to_act(&action.node, action.short_label(&self.scenario, locale), world)
            }
            _ => Invitation::None,
        };
        Picture::of(&scene, &Cue { invitation, ..cue }, viewport, locale)
    }
}

fn place_of(picture: &Picture, wanted: &Slot) -> Option<Rect> {
    picture.slots().into_iter().find(|(slot, _)| slot == wanted).map(|(_, rect)| rect)
}

#[test]
fn every_action_of_the_core_course_has_a_button_on_its_node() {
    for (id, text) in LESSONS.iter().filter(|(id, _)| id.starts_with("core")) {
        let mut fixture = Fixture::with_id(id, text);
        let scenario = fixture.scenario.clone();
        let with_action =
            |stop: (Stop, Ms)| Some((stop, Action::after(&scenario.program, stop.0)?));
        let all =
            Vec::from_iter(stops(&scenario.program, true).into_iter().filter_map(with_action));
        assert!(!all.is_empty(), "{id}");

        for (stop, action) in all {
            let invitation =
                Invitation::to_act(&action.node, String::new(), &fixture.outline.world);
            let Invitation::Action(node, _) = invitation else { panic!("{id}: {action:?}") };

            for locale in Locale::ALL {
                let picture = fixture.invited(stop, LAPTOP, locale);
                let button = place_of(&picture, &Slot::Action);
                let node = picture.locate_object(node).unwrap();
                let is_on_node = button.is_some_and(|button| button.overlap(&node) > 0.0);
                assert!(is_on_node, "{id} {stop:?} {locale:?}");
            }
        }
    }
}

#[test]
fn no_button_of_a_lesson_covers_a_label() {
    let mut found = Vec::new();
    for (id, text) in LESSONS {
        let mut fixture = Fixture::with_id(id, text);
        for stop in stops(&fixture.scenario.program, true) {
            let picture = fixture.invited(stop, LAPTOP, Locale::En);
            found.extend(
                covering_controls(&picture).iter().map(|fault| format!("{id} {stop:?}: {fault}")),
            );
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_messages_that_a_question_offers_can_be_picked_in_their_queue() {
    let mut fixture = Fixture::lesson("core-08-poison-message");

    for viewport in [LAPTOP, VIEWPORTS[2]] {
        let picture = fixture.invited((Stop::Question(0), 4_500), viewport, Locale::En);
        let picked = (0..3).map(|choice| {
            let token = place_of(&picture, &Slot::Candidate(choice)).unwrap();
            let label = place_of(&picture, &Slot::Pick(choice)).unwrap();
            assert_eq!(label.centre().0, token.centre().0);

            let item = picture.items.iter().find(|item| item.rect == token).unwrap();
            fixture.session.world().shared.label(item.message().unwrap()).to_string()
        });
        assert_eq!(Vec::from_iter(picked), ["A2", "A3", "B1"]);
    }
}

#[test]
fn no_answer_is_offered_unless_the_choices_are_different_drawn_entities() {
    for (choices, count) in [
        ("q0 * | q1 | neither", 2),
        ("c1 * | c2", 2),
        ("A1 A2 * | A2 A1", 0),
        ("A1 again * | A1 at last | A2", 0),
        ("A1 * | A3", 0),
    ] {
        let mut fixture = Fixture::new(&format!(
            "topic t FIFO 2 queues\ngroup g reads t orderly\nproducer p1 selects by round-robin\n\
             consumer c1 in g\nconsumer c2 in g\nat 3s p1 sends A1 A2\nat 9s p1 sends A3\n\
             ask 4s Which?  {choices}\nbeat 10s Done.\n"
        ));
        let picture = fixture.invited((Stop::Question(0), 4_000), LAPTOP, Locale::En);
        let offered = (0..3).filter_map(|choice| place_of(&picture, &Slot::Candidate(choice)));
        assert_eq!(offered.count(), count, "{choices}");
    }
}
