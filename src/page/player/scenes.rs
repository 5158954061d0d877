//! The scenes of the first screen, and the tour that plays them in turn.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;

use super::{Player, session};
use crate::base::clock::LONGEST_FRAME_MS;
use crate::lesson::scenes::{OPENING, OUTCOME_MS, Phase, SceneId, Tour, Welcome};

/// The real time for which the tour shows a button before it presses that.
const BUTTON_MS: f64 = 2_500.0;

impl Player {
    /// Returns the open scene, unless the user has changed it or taken it to another screen.
    pub(super) fn scene(&self) -> Option<SceneId> {
        let is_elsewhere = self.screen.is_playground || self.screen.is_presented;
        let is_changed = self.written.is_some() || self.second.is_some();
        self.scenario.scene.filter(|_| !is_elsewhere && !is_changed)
    }

    pub(crate) fn welcome(&self) -> Option<Welcome> {
        let scene = self.scene()?;
        let phase = if self.passage.is_some() {
            Phase::Started
        } else if self.now() <= self.step_ms(0) {
            Phase::Waiting
        } else {
            Phase::Ended
        };
        Some(Welcome { scene, phase, tour: self.tour })
    }

    /// Plays the open scene from its opening, unless that waits for its button.
    pub(crate) fn enter_scene(&mut self) {
        if self.scene().is_some_and(|scene| scene.file().has_button) {
            self.jump_to(self.step_ms(0));
        } else {
            self.play_scene();
        }
    }

    pub(crate) fn play_scene(&mut self) {
        let Some(scene) = self.scene() else { return };
        self.jump_to(self.step_ms(0));
        self.play_to(OPENING, (scene.outcome(), self.outcome_ms(scene)));
    }

    /// Shows the outcome of the open scene without any motion.
    pub(crate) fn skip_scene(&mut self) {
        if let Some(scene) = self.scene() {
            self.jump_to(self.outcome_ms(scene));
        }
    }

    /// Lets the later scenes follow the open one.
    pub(crate) fn start_tour(&mut self) {
        self.tour = Tour::Running;
        self.tour_rest_ms = 0.0;
    }

    /// Lets the open scene be the last.
    pub(crate) fn end_tour(&mut self) {
        if self.tour.is_on() {
            self.tour = Tour::Off;
        }
    }

    /// Lets the open scene reach its outcome and stay, or lets the tour go on.
    pub(crate) fn hold_tour(&mut self, is_held: bool) {
        if self.tour.is_on() {
            self.tour = if is_held { Tour::Held } else { Tour::Running };
        }
    }

    /// Pauses the scene and the tour, or goes on with both at once.
    pub(crate) fn toggle_tour(&mut self) {
        let Some(welcome) = self.welcome() else { return };
        if welcome.tour.is_on() || self.is_playing() {
            self.pause();
            self.end_tour();
        } else {
            self.go_on(welcome);
        }
    }

    /// Counts the time for which the scene rests, and then goes on. Returns whether it has.
    pub(super) fn advance_tour(&mut self, real_ms: f64) -> bool {
        if !self.tour.is_on() {
            return false;
        }
        let Some(welcome) = self.welcome() else {
            self.end_tour();
            return true;
        };

        let wanted_ms = match welcome.phase {
            Phase::Ended if welcome.scene.is_last() => {
                self.tour = Tour::Over;
                return true;
            }
            _ if self.tour == Tour::Held => return false,
            Phase::Started => return false,
            Phase::Waiting => BUTTON_MS,
            Phase::Ended => OUTCOME_MS,
        };

        self.tour_rest_ms += (real_ms - self.timing.last_real_ms).clamp(0.0, LONGEST_FRAME_MS);
        let has_rested = self.tour_rest_ms >= wanted_ms;
        if has_rested {
            self.go_on(welcome);
        }
        has_rested
    }

    fn go_on(&mut self, welcome: Welcome) {
        match welcome.phase {
            Phase::Waiting => self.play_scene(),
            Phase::Started => self.play(),
            Phase::Ended => {
                self.open(Rc::new(SceneId::new(welcome.scene.index + 1).scenario()));
                self.enter_scene();
            }
        }
        self.start_tour();
    }

    fn step_ms(&self, index: usize) -> Ms {
        self.steps().nth(index).unwrap_or_default()
    }

    /// A switched scene has no step of its own, and ends with its last message.
    fn outcome_ms(&self, scene: SceneId) -> Ms {
        if !scene.is_switched {
            return self.step_ms(1);
        }

        let mut whole = session(&self.scenario);
        whole.run_until(self.until_ms());
        let last = whole.facts().iter().rfind(|one| matches!(one.fact, Fact::HandlingEnded { .. }));
        last.map_or(self.until_ms(), |last| last.at_ms)
    }
}
