//! Pacing: guided or at a fixed speed, and the animation that follows the sessions.

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::Ms;

use super::Playback;
use crate::platform::real_time;
use crate::platform::storage::{read_for_tab, write_for_tab};
use crate::state::guide::{Guide, GUIDED};
use crate::state::run::RunOwner;
use crate::state::slice::{Slice, FIRST_SLICE_MS};
use crate::state::trail::Pace;

/// Session storage key of the user's choice between guided and fixed pacing.
const PACING_KEY: &str = "lockstep.pacing";

/// Pacing state of a [`Playback`].
#[derive(Default)]
pub struct Pacing {
    /// None at a fixed speed.
    guide: Option<Guide>,
    /// The beat whose caption has had its reading time.
    read_beat: Option<usize>,
    /// Real time of the last animation frame.
    last_real_ms: f64,
}

impl Playback {
    /// Sets a fixed speed, or guided pacing for [`GUIDED`]. The tab remembers which of the two.
    pub fn set_speed(&mut self, speed: f64) {
        let is_guided = speed == GUIDED;
        write_for_tab(PACING_KEY, if is_guided { "guided" } else { "fixed" });
        self.pacing.guide = is_guided.then(Guide::default);
        self.clock.set_speed(if is_guided { 1.0 } else { speed });
    }

    /// Chooses the pacing for a scenario that has just opened: guided if it has lesson steps,
    /// unless the user has chosen.
    pub(super) fn reset_pacing(&mut self) {
        let is_guided = match read_for_tab(PACING_KEY) {
            Some(choice) => choice == "guided",
            None => !self.scenario.program.beats.is_empty(),
        };
        if is_guided {
            self.clock.set_speed(1.0);
        }
        self.pacing = Pacing { guide: is_guided.then(Guide::default), ..Pacing::default() };
    }

    /// Advances the clock by one animation frame and returns the virtual time to reach.
    pub(super) fn advance_clock(&mut self, real_ms: f64, lang: Lang) -> f64 {
        let now_ms = self.clock.now_ms();
        let target_ms = self.clock.advance(real_ms);
        let Some(mut guide) = self.pacing.guide.take() else { return target_ms };
        // The guided clock runs at speed 1, so this is real time.
        let passed_ms = target_ms - now_ms;
        self.clock.set_now(now_ms);
        let beat = self.beat();
        let is_new = std::mem::replace(&mut self.pacing.read_beat, beat) != beat;
        if let Some(beat) = beat.filter(|_| is_new) {
            guide.read(self.scenario.program.beats[beat].text.get(lang));
        }
        if !self.clock.playing() {
            // Whoever resumes has read the caption.
            guide = Guide::default();
        } else if self.owners().any(|run| run.read().trail().travel().is_some()) {
            guide.hold(passed_ms);
        } else {
            let runs: Vec<_> = self.owners().map(|run| run.read()).collect();
            let sessions: Vec<_> = runs.iter().map(|run| &run.session).collect();
            let (slice, end_ms) =
                (Slice::new(real_time::now_ms, FIRST_SLICE_MS), self.stretch_end_ms());
            // Built-in lessons are light, and have to play alike on every machine.
            let is_late = || self.scenario.id.is_empty() && slice.is_over();
            let reached_ms = guide.advance_within(&sessions, now_ms, passed_ms, end_ms, &is_late);
            drop(runs);
            self.clock.set_now(reached_ms);
        }
        self.pacing.guide = Some(guide);
        self.clock.now_ms()
    }

    /// Returns the time of the next beat or open question, or the end of the run.
    fn stretch_end_ms(&self) -> Ms {
        let next = self.beats().find(|at_ms| *at_ms > self.now());
        self.limit_to_next_question(next.unwrap_or(Ms::MAX).min(self.until_ms()))
    }

    /// Animates what a step forward or a manual action has just moved.
    pub fn animate_step(&mut self) {
        // The plan no longer starts at the present.
        self.pacing.guide = self.pacing.guide.take().map(|_| Guide::default());
        let is_animated = self.animate_pending_seek();
        for run in self.owners().filter(|_| is_animated) {
            run.write().follow(Pace::Step);
        }
    }

    /// Advances the animation by one frame. Returns true if the stage has to be rendered at once.
    pub fn animate_frame(&mut self, real_ms: f64) -> bool {
        let passed_ms = real_ms - std::mem::replace(&mut self.pacing.last_real_ms, real_ms);
        let pace = self.pacing.guide.as_ref().map_or(Pace::Fixed(self.clock.speed()), Guide::pace);
        let status = self.pacing.guide.as_ref().map(Guide::skipping_ms);
        let mut changed = false;
        for run in self.owners() {
            let mut run = run.write();
            changed |= run.advance_trail(passed_ms.max(0.0)) | run.follow(pace);
            changed |= run.set_guidance(status);
        }
        changed
    }

    /// Whether animation frames are needed even though the clock may be stopped.
    pub fn is_animating(&self) -> bool {
        self.owners().any(|run| run.read().trail().is_active())
    }

    /// Returns the virtual time that the stage shows, if it is behind the clock.
    pub fn stage_ms(&self) -> Option<Ms> {
        self.owners().filter_map(|run| Some(run.read().trail().travel()?.wave.at_ms)).min()
    }

    /// Publishes the pacing to components, for a frame that is built outside an animation frame.
    pub fn publish_pacing(&self) {
        let status = self.pacing.guide.as_ref().map(Guide::skipping_ms);
        for run in self.owners() {
            run.write().set_guidance(status);
        }
    }

    pub(super) fn owners(&self) -> impl Iterator<Item = &RunOwner> {
        std::iter::once(&self.core).chain(self.second.as_ref().map(|second| &second.core))
    }
}
