//! Pacing: guided or at a fixed speed, and the animation that follows the sessions.

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::Ms;

use super::Playback;
use crate::platform::real_time;
use crate::platform::storage::{read_for_tab, write_for_tab};
use crate::state::guide::{Guide, GUIDED};
use crate::state::lesson::welcome::is_welcome;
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
    /// The time of the last rendered caption.
    drawn_ms: Ms,
}

impl Playback {
    /// Sets a fixed speed, or guided pacing for [`GUIDED`]. The tab remembers which of the two.
    pub fn set_speed(&mut self, speed: f64) {
        let is_guided = speed == GUIDED;
        write_for_tab(PACING_KEY, if is_guided { "guided" } else { "fixed" });
        self.pacing.guide = is_guided.then(Guide::default);
        self.clock.set_speed(if is_guided { 1.0 } else { speed });
    }

    pub(in crate::app) fn is_playground(&self) -> bool {
        self.is_playground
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
            _ if self.is_playground => false,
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
        let passed_ms = (target_ms - now_ms) / self.clock.speed();
        if self.is_live() || self.is_playground && self.passage.is_some() {
            self.clock.set_now(target_ms.min(self.gap.until_ms as f64).max(now_ms));
            return self.clock.now_ms();
        }
        if let Some(playing) = &mut self.passage {
            playing.playhead.advance(passed_ms);
            self.clock.set_now(playing.playhead.now_ms() as f64);
            return self.clock.now_ms();
        }
        let Some(mut guide) = self.pacing.guide.take() else { return target_ms };
        // The guide decides how far the clock moves, so the step is that of the time before.
        self.clock.set_now(now_ms);
        let beat = self.beat();
        let is_new = std::mem::replace(&mut self.pacing.read_beat, beat) != beat;
        if let Some(beat) = beat.filter(|_| is_new) {
            guide.read(self.scenario.program.beats[beat].text.get(lang));
        }
        if self.clock.playing() && self.lesson_view.is_some() && !guide.is_reading() {
            self.play_stretch(true);
        } else if self.clock.playing() {
            self.guide_clock(&mut guide, now_ms, passed_ms, self.stretch_end_ms());
        } else {
            // Whoever resumes has read the caption.
            guide = Guide::default();
        }
        self.pacing.guide = Some(guide);
        self.clock.now_ms()
    }

    /// Sets the clock to the time that `guide` reaches from `now_ms` in `passed_ms` of real time.
    fn guide_clock(&mut self, guide: &mut Guide, now_ms: f64, passed_ms: f64, end_ms: Ms) {
        if self.stage_ms().is_some() {
            guide.hold(passed_ms);
            return self.clock.set_now(now_ms);
        }
        let runs: Vec<_> = self.owners().map(|run| run.read()).collect();
        let sessions: Vec<_> = runs.iter().map(|run| &run.session).collect();
        let slice = Slice::new(real_time::now_ms, FIRST_SLICE_MS);
        // Built-in lessons are light, and have to play alike on every machine.
        let is_late = || self.scenario.id.is_empty() && slice.is_over();
        let reached_ms = guide.advance_within(&sessions, now_ms, passed_ms, end_ms, &is_late);
        drop(runs);
        self.clock.set_now(reached_ms);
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
        let is_fixed = self.clock.playing() && self.pacing.guide.is_none();
        self.stage_ms().filter(|_| !is_fixed).map_or(self.shown_ms(), |ms| ms as f64)
    }

    /// Returns the time of the next beat or open question, or the end of the run.
    pub(super) fn stretch_end_ms(&self) -> Ms {
        let next = self.beats().find(|at_ms| *at_ms > self.now());
        self.limit_to_next_question(next.unwrap_or(Ms::MAX).min(self.until_ms()))
    }

    /// Animates what a step forward or a manual action has just moved.
    pub fn animate_step(&mut self) {
        // The plan no longer starts at the present.
        self.pacing.guide = self.pacing.guide.take().map(|_| Guide::default());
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
        let mut changed = if self.is_playground {
            self.animate_live(passed_ms)
        } else {
            self.show_passage() | self.complete_passage()
        };
        if changed && !self.clock.playing() {
            self.pacing.read_beat = self.beat();
        }

        let pace = match self.playhead() {
            Some(playhead) if playhead.motion().is_some() => None,
            Some(_) => Some(Pace::Flow),
            None => Some(
                self.pacing.guide.as_ref().map_or(Pace::Fixed(self.clock.speed()), Guide::pace),
            ),
        };
        let status = self.pacing.guide.as_ref().map(Guide::skipping_ms);
        for run in self.owners() {
            let mut run = run.write();
            changed |= run.advance_trail(passed_ms) | pace.is_some_and(|pace| run.follow(pace));
            changed |= run.set_guidance(status);
            // A lesson animates only the decisions that its steps are about.
            if self.lesson_view.is_none() && !is_welcome(&self.scenario) {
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
        let status = self.pacing.guide.as_ref().map(Guide::skipping_ms);
        for run in self.owners() {
            run.write().set_guidance(status);
        }
    }

    pub(super) fn owners(&self) -> impl Iterator<Item = &RunOwner> {
        std::iter::once(&self.core).chain(self.second.as_ref().map(|second| &second.core))
    }
}
