//! Playing, pausing, and stepping and seeking by event, decision, step, bookmark or time.

use std::ops::Range;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;
use lockstep_view::compare::{Runs, Side};
use lockstep_view::log::is_decision;

use super::{Player, SeekKind};
use crate::player::StepSize;
use crate::run::seek::{Seek, Target};

impl Player {
    pub(crate) fn is_playing(&self) -> bool {
        self.clock.playing()
    }

    /// Runs the events at time 0, unless the run is past its first event.
    pub(crate) fn run_declarations(&mut self) {
        if self.data().session.event() == 0 {
            self.runs(|runs| runs.seek_time(0));
        }
    }

    /// Starts playback, rewinding first if the run is at its end or at a ready question's answer.
    pub(crate) fn play(&mut self) {
        if !self.clock.playing() && self.now() >= self.until_ms() && self.passage.is_none() {
            self.seek_time(0);
        }
        if let Some(watched) = self.excerpt().filter(|period| period.end == self.now()) {
            self.jump_to(watched.start);
        }
        self.restart_frame_time();
        self.resume();
    }

    pub(crate) fn set_excerpt(&mut self, period: Range<Ms>) {
        self.excerpt = Some((self.text(), period));
    }

    fn excerpt(&self) -> Option<Range<Ms>> {
        let (text, period) = self.excerpt.as_ref()?;
        (*text == self.text()).then(|| period.clone())
    }

    /// Returns the end of the excerpt, if that is still to come.
    pub(super) fn excerpt_end_ms(&self) -> Option<Ms> {
        Some(self.excerpt()?.end).filter(|at_ms| *at_ms > self.now())
    }

    /// Lets the clock run from where it is.
    pub(crate) fn resume(&mut self) {
        self.clock.set_playing(true);
    }

    pub(crate) fn pause(&mut self) {
        self.clock.set_playing(false);
    }

    pub(crate) fn set_playing(&mut self, is_playing: bool) {
        self.clock.set_playing(is_playing);
    }

    /// Plays or pauses.
    pub(crate) fn toggle(&mut self) {
        if self.clock.playing() {
            self.pause();
        } else {
            self.play();
        }
    }

    /// Sets the clock, but does not move the sessions.
    pub(super) fn set_now(&mut self, at_ms: Ms) {
        self.clock.set_now(at_ms as f64);
    }

    /// Whether `beat` follows the current one, so that going there is a step and not a seek.
    pub(crate) fn is_next_step(&self, step: usize) -> bool {
        step == self.step().map_or(0, |current| current + 1)
    }

    /// Pauses and steps forward.
    pub(crate) fn forward(&mut self, size: StepSize) {
        self.pause();
        match size {
            StepSize::Event => {
                let end = self.until_ms();
                self.runs(|runs| runs.step(end));
                self.start_seek(Seek::default(), SeekKind::Step);
            }
            StepSize::Decision => self.until(is_decision),
            StepSize::LessonStep => {
                let now = self.now();
                let next = self.steps().find(|&at| at > now).unwrap_or(self.until_ms());
                self.seek_time(self.limit_to_next_question(next));
            }
        }
    }

    /// Pauses and steps back, with the same granularity as [`Self::forward`].
    pub(crate) fn back(&mut self, size: StepSize) {
        self.pause();
        match size {
            StepSize::Event => {
                let last = self.runs(|runs| {
                    let side = runs.last()?;
                    Some(Seek::of_run(side, Target::Event(runs.run(side)?.event() - 1)))
                });
                self.start_seek(last.unwrap_or_default(), SeekKind::Step);
            }
            StepSize::Decision => {
                let (side, event) = self.runs(|runs| decision_before(runs)).unwrap_or_default();
                self.start_seek(Seek::to_event(side, event), SeekKind::Step);
            }
            StepSize::LessonStep => {
                let now = self.now();
                let earlier = self.steps().take_while(|&at| at < now).last();
                // Before the first step, go to event 0 rather than to the last event at time 0.
                match earlier {
                    Some(at) => self.seek_time(at),
                    None => self.seek_event(Side::First, 0),
                }
            }
        }
    }

    /// Skips idle time up to the next decision or stored message, without pausing.
    pub(crate) fn next_due(&mut self) {
        self.until(|fact| is_decision(fact) || matches!(fact, Fact::MessageStored { .. }));
    }

    /// Like [`Self::next_due`]. If nothing is due, the clock goes to the end instead of back to the
    /// last event.
    pub(crate) fn skip_idle_time(&mut self) {
        let events =
            |player: &Self| Side::BOTH.map(|side| player.owner(side).read().session.event());
        let before = events(self);

        self.next_due();
        if events(self) == before && !self.is_seeking() {
            self.seek_time(self.until_ms());
        }
    }

    /// Like [`Self::seek_time`], without an animation of the way.
    pub(crate) fn jump_to(&mut self, at_ms: Ms) {
        self.seek_time(at_ms);
        self.end_animation();
    }

    /// Pauses and seeks to a time.
    pub(crate) fn seek_time(&mut self, at_ms: Ms) {
        self.pause();
        let at_ms = at_ms.clamp(0, self.until_ms());
        self.set_now(at_ms);
        self.start_seek(Seek::to_time(at_ms), SeekKind::Time);
    }

    /// Seeks to a step (0-based). Does nothing if there is no such step.
    pub(crate) fn seek_step(&mut self, step: usize) {
        let at_ms = self.steps().nth(step);
        if let Some(at_ms) = at_ms {
            self.seek_time(at_ms);
        }
    }

    /// Like [`Self::seek_step`], but stops at the first unanswered question on the way, so that the
    /// answer is not revealed.
    pub(crate) fn walk_to_step(&mut self, step: usize) {
        let at_ms = self.steps().nth(step);
        if let Some(at_ms) = at_ms {
            self.seek_time(self.limit_to_next_question(at_ms));
        }
    }

    /// Seeks to the next (`true`) or previous bookmark, if there is one.
    pub(crate) fn seek_bookmark(&mut self, next: bool) {
        let now = self.now();
        let at_ms = if next { self.bookmarks.after(now) } else { self.bookmarks.before(now) };
        if let Some(at_ms) = at_ms {
            self.seek_time(at_ms);
        }
    }

    /// Pauses and seeks to an event of one run.
    pub(crate) fn seek_event(&mut self, side: Side, event: u32) {
        self.pause();
        self.start_seek(Seek::to_event(side, event), SeekKind::Event);
    }

    /// Runs until an event records a matching fact or the scenario ends.
    fn until(&mut self, wanted: fn(&Fact) -> bool) {
        let end_ms = self.until_ms();
        let seek = self.runs(|runs| Seek::to_fact(runs, wanted, end_ms));
        self.start_seek(seek, SeekKind::Step);
    }
}

/// Returns the last decision before the current event, in the merged order of both runs.
fn decision_before(runs: &Runs<'_>) -> Option<(Side, u32)> {
    let last = runs.last()?;
    let found = |side: Side| {
        let run = runs.run(side)?;
        // Only the run that advanced last has the current event, which is excluded.
        let before = run.event() + u32::from(side != last);
        let earlier = run.facts().iter().rev().filter(|f| f.event < before);
        let record = earlier.into_iter().find(|f| is_decision(&f.fact))?;
        Some((record.at_ms, side, record.event))
    };
    let decision = Side::BOTH.into_iter().filter_map(found).max()?;
    Some((decision.1, decision.2))
}
