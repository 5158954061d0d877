//! Pacing: how the clock follows real time.

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::Ms;

use super::Player;
use crate::base::storage;
use crate::base::storage::Area;
use crate::run::guide::{GUIDED, reading_ms};

/// Session storage key of the user's choice between guided and fixed pacing.
const PACING_KEY: &str = "lockstep.pacing";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Pacing {
    /// A lesson plays a passage from step to step, and waits while each caption is read.
    Guided,
    /// The playground runs in real time, and plays whatever happens as a passage.
    Live,
    /// The clock waits for nothing, and the trail follows it.
    Fixed,
}

/// Measurements that carry over from one frame to the next.
#[derive(Default)]
pub(super) struct Timing {
    /// Real time left for reading the caption.
    reading_ms: f64,
    /// The step whose caption has had its reading time.
    pub read_step: Option<usize>,
    /// Real time of the last animation frame.
    pub last_real_ms: f64,
    /// The time of the last rendered caption.
    pub drawn_ms: Ms,
}

impl Player {
    /// Returns the pacing that applies now.
    pub(super) fn pacing(&self) -> Pacing {
        if !self.has_controls() {
            return self.chosen_pacing;
        }

        let is_ordinary = self.clock.speed() == 1.0 && !self.screen.has_traffic;
        if is_ordinary && !self.is_seeking() && self.data().trail().allows_passage() {
            Pacing::Live
        } else {
            Pacing::Fixed
        }
    }

    /// Chooses the pacing for a scenario that has just opened: guided if it has lesson steps,
    /// unless the user has chosen.
    pub(super) fn reset_pacing(&mut self) {
        self.leave_passage();
        self.timing = Timing::default();

        let is_guided = match storage::read(Area::Tab, PACING_KEY) {
            _ if self.is_playground() || self.has_controls() => false,
            Some(choice) => choice == "guided",
            None => !self.scenario.program.steps.is_empty(),
        };
        if is_guided {
            self.chosen_pacing = Pacing::Guided;
            self.clock.set_speed(1.0);
        } else {
            self.chosen_pacing = Pacing::Fixed;
        }
    }

    /// Sets a fixed speed, or guided pacing for [`GUIDED`]. The tab remembers which of the two.
    pub(crate) fn set_speed(&mut self, speed: f64) {
        if speed == GUIDED {
            storage::write_marker(Area::Tab, PACING_KEY, "guided");
            self.chosen_pacing = Pacing::Guided;
            self.clock.set_speed(1.0);
        } else {
            storage::write_marker(Area::Tab, PACING_KEY, "fixed");
            self.chosen_pacing = Pacing::Fixed;
            self.clock.set_speed(speed);
        }
    }

    /// Sets the playground's speed, which says nothing about the pacing of lessons.
    pub(crate) fn set_playground_speed(&mut self, speed: f64) {
        self.clock.set_speed(speed);
    }

    pub(crate) fn speed(&self) -> f64 {
        self.clock.speed()
    }

    /// Advances the clock by one animation frame and returns the virtual time to reach.
    pub(super) fn advance_clock(&mut self, real_ms: f64, lang: Lang) -> f64 {
        let now_ms = self.clock.now_ms();
        let target_ms = self.clock.advance(real_ms);
        let passed_ms = (target_ms - now_ms) / self.clock.speed();

        // A passage of the playground ends in its own time, even if the pacing has changed.
        let is_settling = self.has_controls() && self.passage.is_some();
        let pacing = if is_settling { Pacing::Live } else { self.pacing() };

        match (pacing, &mut self.passage) {
            (Pacing::Live, _) => {
                self.clock.set_now(target_ms.min(self.gap.until_ms as f64).max(now_ms));
            }
            (_, Some(playing)) => {
                playing.playhead.advance(passed_ms);
                self.clock.set_now(playing.playhead.now_ms() as f64);
            }
            (Pacing::Guided, None) => {
                self.clock.set_now(now_ms);
                if self.has_read_caption(passed_ms, lang) && self.clock.playing() {
                    self.play_stretch(true);
                }
            }
            (Pacing::Fixed, None) => {}
        }
        self.clock.now_ms()
    }

    /// Counts down the reading time of the current step.
    fn has_read_caption(&mut self, passed_ms: f64, lang: Lang) -> bool {
        let step = self.step();
        let is_new = std::mem::replace(&mut self.timing.read_step, step) != step;

        self.timing.reading_ms = match step {
            // Whoever resumes has read the caption.
            _ if !self.clock.playing() => 0.0,
            Some(step) if is_new => reading_ms(self.scenario.program.steps[step].text.get(lang)),
            _ => self.timing.reading_ms - passed_ms,
        };
        self.timing.reading_ms <= 0.0
    }

    /// Ignores the time until the next frame, which may include a pause.
    pub(super) fn restart_frame_time(&mut self) {
        self.timing.last_real_ms = f64::INFINITY;
    }
}
