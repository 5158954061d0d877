//! The drawings of a player's passage, at any position.

use std::rc::Rc;

use lockstep_sim::base::ids::{Ms, TopicId};

use super::player;
use crate::diagram::layout::Viewport;
use crate::diagram::motion::{Drawing, MotionText, Narrator, RunView};
use crate::diagram::scene::Cue;
use crate::diagram::tests::Fixture;
use crate::i18n::Locale;
use crate::lesson::stops::Stop;
use crate::player::Player;
use crate::run::motion::{Passage, Playhead};

/// A player, and the choices with which the page would draw it.
pub(super) struct Film {
    pub player: Player,
    /// Has the outline, and a session of its own in which to look ahead.
    pub fixture: Fixture,
    pub cue: Cue,
    group: usize,
    topic: Option<TopicId>,
    ends: [(Stop, Ms); 2],
}

impl Film {
    pub(super) fn of(fixture: Fixture) -> Self {
        let mut player = player(Rc::clone(&fixture.scenario));
        // Without this, a scenario without steps would play as the playground does.
        player.set_presented(true);

        let ends = [(Stop::Intro, 0); 2];
        Self { player, fixture, cue: Cue::default(), group: 0, topic: None, ends }
    }

    pub(super) fn lesson(id: &str) -> Self {
        Self::of(Fixture::lesson(id))
    }

    /// Shows the consumer group and the topic of a stop.
    pub(super) fn follow(&mut self, stop: (Stop, Ms)) {
        let (scene, _) = self.fixture.scene(stop, Locale::En);
        self.group = scene.group.map_or(0, |group| group.index());
        self.topic = scene.diagram.queues.first().map(|queue| queue.queue.topic);
    }

    /// Starts the passage between two stops, with the cue of its destination.
    pub(super) fn start(&mut self, from: (Stop, Ms), to: (Stop, Ms)) -> Rc<Passage> {
        self.follow(to);
        self.cue = self.cue_at(to.0, false);
        self.ends = [from, to];

        self.player.jump_to(from.1);
        self.playhead(0.0).passage
    }

    /// Starts the passage from a time to a step, counted from 0.
    pub(super) fn start_to_step(&mut self, from_ms: Ms, step: usize) -> Rc<Passage> {
        let to_ms = self.fixture.scenario.program.steps[step].at_ms;
        self.start((Stop::Intro, from_ms), (Stop::Step(step), to_ms))
    }

    /// Drags to a position in the passage.
    pub(super) fn playhead(&mut self, position_ms: f64) -> Playhead {
        let [from, to] = self.ends;
        if self.player.playhead().is_none() {
            self.player.jump_to(from.1);
            self.player.play_to(from.0, to);
        }

        self.player.pause_passage_at(position_ms);
        self.player.playhead().unwrap().clone()
    }

    pub(super) fn drawing(&mut self, position_ms: f64, viewport: Viewport) -> Drawing {
        self.playhead(position_ms);
        self.draw(&self.cue, viewport, None)
    }

    pub(super) fn at_rest(&mut self, (stop, at_ms): (Stop, Ms), viewport: Viewport) -> Drawing {
        self.player.jump_to(at_ms);
        self.draw(&self.resting_cue(stop), viewport, None)
    }

    /// Draws what the player shows now.
    pub(super) fn draw(&self, cue: &Cue, viewport: Viewport, last: Option<&Drawing>) -> Drawing {
        let view = RunView {
            scenario: &self.fixture.scenario,
            outline: &self.fixture.outline,
            cue,
            resting_cue: &|(stop, _)| self.resting_cue(stop),
            now_ms: self.player.now(),
            group: self.group,
            topic: self.topic,
            viewport,
            locale: Locale::En,
        };
        Drawing::of_run(&self.player.data(), &view, last)
    }

    pub(super) fn narrator(&self) -> Narrator<'_> {
        let Fixture { scenario, outline, .. } = &self.fixture;
        Narrator { scenario, world: &outline.world, text: MotionText(Locale::En) }
    }

    fn cue_at(&self, stop: Stop, is_settled: bool) -> Cue {
        let Fixture { scenario, outline, .. } = &self.fixture;
        Cue::new(scenario, outline, (stop, is_settled), self.topic, Locale::En)
    }

    fn resting_cue(&self, stop: Stop) -> Cue {
        if self.cue.playground.is_some() {
            return self.cue.clone();
        }
        self.cue_at(stop, true)
    }
}
