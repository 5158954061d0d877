//! Pacing: guided or at a fixed speed, and the animation that follows the sessions.

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::Ms;

use super::Playback;
use crate::platform::storage::{read_for_tab, write_for_tab};
use crate::state::guide::{reading_ms, GUIDED};
use crate::state::lesson::welcome::is_welcome;
use crate::state::run::RunOwner;
use crate::state::trail::Pace;

/// Session storage key of the user's choice between guided and fixed pacing.
const PACING_KEY: &str = "lockstep.pacing";

/// Pacing state of a [`Playback`].
#[derive(Default)]
pub struct Pacing {
    /// Whether Play goes from step to step, and not at a fixed speed.
    is_guided: bool,
    /// Real time left for reading the caption.
    reading_ms: f64,
    /// The beat whose caption has had its reading time.
    read_beat: Option<usize>,
    /// Real time of the last animation frame.
    last_real_ms: f64,
    /// The time of the last rendered caption.
    drawn_ms: Ms,
}

impl Playback {
    /// Sets a fixed speed, or guided pacing for [`GUIDED`]. The tab remembers which of the two.
    pub fn set_speed(&mut self, speed: f64) {
        let is_guided = speed == GUIDED;
        write_for_tab(PACING_KEY, if is_guided { "guided" } else { "fixed" });
        self.pacing.is_guided = is_guided;
        self.clock.set_speed(if is_guided { 1.0 } else { speed });
    }

    pub(in crate::app) fn is_playground(&self) -> bool {
        self.is_playground
    }

    /// Whether the run has the playground's controls, as any scenario without a lesson does.
    pub(in crate::app) fn has_controls(&self) -> bool {
        let program = &self.scenario.program;
        let is_plain =
            program.beats.is_empty() && program.asks.is_empty() && program.goals.is_empty();
        self.second.is_none() && (self.is_playground || is_plain && !self.is_presented)
    }

    fn is_guided(&self) -> bool {
        self.pacing.is_guided && !self.has_controls()
    }

    pub(in crate::app) fn set_playground(&mut self, is_playground: bool) {
        if std::mem::replace(&mut self.is_playground, is_playground) != is_playground {
            self.replaced = None;
            self.clock.set_speed(1.0);
            self.reset_pacing();
        }
    }

    /// Chooses the pacing for a scenario that has just opened: guided if it has lesson steps,
    /// unless the user has chosen.
    pub(super) fn reset_pacing(&mut self) {
        self.leave_passage();
        let is_guided = match read_for_tab(PACING_KEY) {
            _ if self.is_playground || self.has_controls() => false,
            Some(choice) => choice == "guided",
            None => !self.scenario.program.beats.is_empty(),
        };
        if is_guided {
            self.clock.set_speed(1.0);
        }
        self.pacing = Pacing { is_guided, ..Pacing::default() };
    }

    /// Advances the clock by one animation frame and returns the virtual time to reach.
    pub(super) fn advance_clock(&mut self, real_ms: f64, lang: Lang) -> f64 {
        let now_ms = self.clock.now_ms();
        let target_ms = self.clock.advance(real_ms);
        let passed_ms = (target_ms - now_ms) / self.clock.speed();
        if self.is_live() || self.has_controls() && self.passage.is_some() {
            self.clock.set_now(target_ms.min(self.gap.until_ms as f64).max(now_ms));
            return self.clock.now_ms();
        }
        if let Some(playing) = &mut self.passage {
            playing.playhead.advance(passed_ms);
            self.clock.set_now(playing.playhead.now_ms() as f64);
            return self.clock.now_ms();
        }
        if !self.is_guided() {
            return target_ms;
        }

        self.clock.set_now(now_ms);
        if self.has_read_caption(passed_ms, lang) && self.clock.playing() {
            self.play_stretch(true);
        }
        self.clock.now_ms()
    }

    /// Counts down the reading time of the current step.
    fn has_read_caption(&mut self, passed_ms: f64, lang: Lang) -> bool {
        let beat = self.beat();
        let is_new = std::mem::replace(&mut self.pacing.read_beat, beat) != beat;

        self.pacing.reading_ms = match beat {
            // Whoever resumes has read the caption, and that of the welcome scene stays in view.
            _ if !self.clock.playing() || is_welcome(&self.scenario) => 0.0,
            Some(beat) if is_new => reading_ms(self.scenario.program.beats[beat].text.get(lang)),
            _ => self.pacing.reading_ms - passed_ms,
        };
        self.pacing.reading_ms <= 0.0
    }

    /// Returns the time that captions describe: the last one whose events are all drawn.
    pub(in crate::app) fn caption_ms(&self) -> Ms {
        if let Some(playhead) = self.playhead() {
            return playhead.passage.from.1;
        }

        let now_ms = self.shown_ms() as Ms;
        // A step within one millisecond does not take back that millisecond's caption.
        self.stage_ms().map_or(now_ms, |ms| (ms - 1).max(self.pacing.drawn_ms).min(now_ms))
    }

    /// Records that the caption has been rendered.
    pub(in crate::app) fn note_caption(&mut self) {
        self.pacing.drawn_ms = self.caption_ms();
    }

    /// Returns the time that the clock displays: the picture's, unless it runs at a fixed speed.
    pub(in crate::app) fn displayed_ms(&self) -> f64 {
        let is_fixed = self.clock.playing() && !self.is_guided();
        self.stage_ms().filter(|_| !is_fixed).map_or(self.shown_ms(), |ms| ms as f64)
    }

    /// Returns the time of the next beat or open question, or the end of the run.
    pub(super) fn stretch_end_ms(&self) -> Ms {
        let next = self.beats().find(|at_ms| *at_ms > self.now());
        self.limit_to_next_question(next.unwrap_or(Ms::MAX).min(self.until_ms()))
    }

    /// Animates what a step forward or a manual action has just moved.
    pub fn animate_step(&mut self) {
        let is_animated = self.passage.is_none() && self.animate_pending_seek();
        for run in self.owners().filter(|_| is_animated) {
            run.write().follow(Pace::Step);
        }
    }

    /// Runs the rest of an action's millisecond without waiting for a frame. A sent message then sets
    /// out at once, and no sentence describes a crash that the broker is just about to notice.
    pub(in crate::app) fn complete_action(&mut self) {
        if !self.is_seeking() {
            self.runs(|runs| runs.seek_time(self.now()));
            self.core.write().follow(Pace::Fixed(self.clock.speed()));
        }
    }

    /// Ignores the time until the next frame, which may include a pause.
    pub(super) fn restart_frame_time(&mut self) {
        self.pacing.last_real_ms = f64::INFINITY;
    }

    /// Advances the animation by one frame. Returns true if the stage has to be rendered at once.
    pub fn animate_frame(&mut self, real_ms: f64) -> bool {
        let last_ms = std::mem::replace(&mut self.pacing.last_real_ms, real_ms);
        let passed_ms = (real_ms - last_ms).max(0.0);
        let mut changed = if self.has_controls() {
            self.animate_live(passed_ms)
        } else {
            self.show_passage() | self.complete_passage()
        };
        if changed && !self.clock.playing() {
            self.pacing.read_beat = self.beat();
        }

        let pace = match self.playhead() {
            Some(playhead) if playhead.motion().is_some() => None,
            Some(playhead) if self.second.is_some() => {
                let passage = &playhead.passage;
                Some(Pace::Fixed((passage.to.1 - passage.from.1) as f64 / passage.duration_ms()))
            }
            Some(_) => Some(Pace::Flow),
            None => Some(Pace::Fixed(self.clock.speed())),
        };
        // A lesson animates only the decisions that its steps are about.
        let shows_decisions =
            self.has_controls() || self.second.is_some() || self.scenario.program.beats.is_empty();
        for run in self.owners() {
            let mut run = run.write();
            changed |= run.advance_trail(passed_ms) | pace.is_some_and(|pace| run.follow(pace));
            if shows_decisions {
                changed |= run.follow_decisions(self.clock.speed(), self.now());
            }
        }
        changed
    }

    /// Whether animation frames are needed even though the clock may be stopped.
    pub fn is_animating(&self) -> bool {
        self.is_settling()
            || self
                .owners()
                .any(|run| run.read().trail().is_active() || !run.read().recent().is_empty())
    }

    /// Returns the virtual time that the stage shows, if it is behind the clock.
    pub fn stage_ms(&self) -> Option<Ms> {
        self.owners().filter_map(|run| run.read().stage_ms()).min()
    }

    /// Publishes the pacing to components, for a frame that is built outside an animation frame.
    pub fn publish_pacing(&self) {
        for run in self.owners() {
            run.write().is_guided = self.is_guided();
        }
    }

    pub(super) fn owners(&self) -> impl Iterator<Item = &RunOwner> {
        std::iter::once(&self.core).chain(self.second.as_ref().map(|second| &second.core))
    }
}
