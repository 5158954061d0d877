//! The animation that follows the sessions, and the times that the page shows meanwhile.

use lockstep_sim::base::ids::Ms;
use lockstep_view::compare::Side;

use super::{Pacing, Player};
use crate::run::trail::Pace;

impl Player {
    /// Advances the animation by one frame. Returns true if the diagram has to be rendered at once.
    pub(crate) fn animate_frame(&mut self, real_ms: f64) -> bool {
        let last_ms = std::mem::replace(&mut self.timing.last_real_ms, real_ms);
        let passed_ms = (real_ms - last_ms).max(0.0);

        let mut changed = if self.has_controls() {
            self.animate_live(passed_ms)
        } else {
            self.show_passage() | self.complete_passage()
        };
        if changed && !self.clock.playing() {
            self.timing.read_step = self.step();
        }

        let pace = self.trail_pace();
        // A lesson animates only the decisions that its steps are about.
        let shows_decisions =
            self.has_controls() || self.second.is_some() || self.scenario.program.steps.is_empty();
        for run in self.owners() {
            let mut run = run.write();
            changed |= run.advance_trail(passed_ms) | pace.is_some_and(|pace| run.follow(pace));
            if shows_decisions {
                changed |= run.follow_decisions(self.clock.speed(), self.now());
            }
        }
        changed
    }

    /// Returns the pace at which the trail follows the sessions, unless a passage plans the motions.
    fn trail_pace(&self) -> Option<Pace> {
        match self.playhead() {
            Some(playhead) if playhead.motion().is_some() => None,
            Some(playhead) if self.second.is_some() => {
                let passage = &playhead.passage;
                Some(Pace::Fixed((passage.to.1 - passage.from.1) as f64 / passage.duration_ms()))
            }
            Some(_) => Some(Pace::Flow),
            None => Some(Pace::Fixed(self.clock.speed())),
        }
    }

    /// Animates what a step forward or a manual action has just moved.
    pub(crate) fn animate_step(&mut self) {
        if self.passage.is_none() && self.animate_pending_seek() {
            for run in self.owners() {
                run.write().follow(Pace::Step);
            }
        }
    }

    /// Lets the first run's picture show the session's present at once.
    pub(crate) fn end_animation(&mut self) {
        self.core.write().end_animation();
    }

    /// Whether animation frames are needed even though the clock may be stopped.
    pub(crate) fn is_animating(&self) -> bool {
        self.is_settling()
            || self.tour.is_on()
            || self
                .owners()
                .any(|run| run.read().trail().is_active() || !run.read().recent().is_empty())
    }

    /// Returns the virtual time that the diagram shows, if it is behind the clock.
    pub(crate) fn diagram_ms(&self) -> Option<Ms> {
        self.owners().filter_map(|run| run.read().diagram_ms()).min()
    }

    /// Returns the time that captions describe: the last one whose events are all drawn.
    pub(crate) fn caption_ms(&self) -> Ms {
        if let Some(playhead) = self.playhead() {
            return playhead.passage.from.1;
        }

        let now_ms = self.shown_ms() as Ms;
        // A step within one millisecond does not take back that millisecond's caption.
        self.diagram_ms().map_or(now_ms, |ms| (ms - 1).max(self.timing.drawn_ms).min(now_ms))
    }

    /// Records that the caption has been rendered.
    pub(crate) fn note_caption(&mut self) {
        self.timing.drawn_ms = self.caption_ms();
    }

    /// Returns the time that the clock displays: the picture's, unless the clock runs on its own.
    pub(crate) fn displayed_ms(&self) -> f64 {
        let runs_freely = self.clock.playing() && self.pacing() != Pacing::Guided;
        self.diagram_ms().filter(|_| !runs_freely).map_or(self.shown_ms(), |ms| ms as f64)
    }

    /// Prepares a run's derived data for rendering.
    pub(crate) fn prepare_render(&self, side: Side) {
        self.owner(side).write().renew(self.is_seeking());
    }

    /// Sets the number of queues that are drawn, which decides whether single tokens can be seen.
    pub(crate) fn set_queue_count(&self, side: Side, count: usize) {
        self.owner(side).write().set_queue_count(count);
    }

    /// Publishes the pacing to components, for a frame that is built outside an animation frame.
    pub(crate) fn publish_pacing(&self) {
        let is_guided = self.pacing() == Pacing::Guided;
        for run in self.owners() {
            run.write().is_guided = is_guided;
        }
    }

    /// Copies the clock's time into the run data that components read.
    pub(crate) fn tell_now(&self) {
        let now_ms = self.shown_ms() as Ms;
        for run in self.owners() {
            run.read().now_ms.set(now_ms);
        }
    }
}
