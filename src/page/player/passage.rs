//! Playing and dragging a passage. Its position sets the clock, and the session follows.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use super::Player;
use super::live::Gap;
use crate::base::slice::FIRST_SLICE_MS;
use crate::diagram::motion::interest;
use crate::diagram::outline::Outline;
use crate::diagram::scene::Cue;
use crate::i18n::Locale;
use crate::lesson::stops::{Stop, locate, stops};
use crate::player::StopAt;
use crate::run::motion::{Lookahead, Motion, Passage, Playhead};

/// Most recorded events that a passage waits for, if a seek to its start is still on its way.
const MAX_AWAITED_EVENTS: u32 = 20_000;

/// The way in which a passage ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum End {
    /// It reaches its destination, whatever the auto-pause condition.
    Destination,
    /// Playback pauses after it.
    Pause,
    /// Playback goes on after it.
    Continue,
}

pub(super) struct Playing {
    pub playhead: Playhead,
    pub end: End,
}

impl Player {
    pub(crate) fn playhead(&self) -> Option<&Playhead> {
        self.passage.as_ref().map(|playing| &playing.playhead)
    }

    /// Returns the motion that is playing; `None` at rest and in a flow.
    pub(crate) fn motion(&self) -> Option<&Motion> {
        self.playhead()?.motion()
    }

    /// Returns the time at which the current passage ends.
    pub(crate) fn destination_ms(&self) -> Option<Ms> {
        self.playhead().map(|playhead| playhead.passage.to.1)
    }

    /// Plays from the present to a stop and pauses there, whatever the speed and the auto-pause condition.
    pub(crate) fn play_to(&mut self, from: Stop, to: (Stop, Ms)) {
        if to.1 <= self.now() {
            return;
        }

        while self.is_seeking() && self.core.read().session.recorded_events() < MAX_AWAITED_EVENTS {
            self.continue_seek();
        }
        let passage = self.plan(from, to).unwrap_or_else(|| Passage::flow((from, self.now()), to));
        let playhead = Playhead { passage: Rc::new(passage), position_ms: 0.0 };

        self.core.write().end_animation();
        self.passage = Some(Playing { playhead, end: End::Destination });
        self.resume();
        self.show_passage();
    }

    /// Plays to the next step or question. With `may_continue`, the auto-pause condition applies there.
    pub(crate) fn play_stretch(&mut self, may_continue: bool) {
        let asks = self.asks_questions() && self.stop != StopAt::Never;
        let all = stops(&self.scenario.program, asks);
        let mut end_ms = self.stretch_end_ms();
        let [mut from, mut to] =
            [self.now(), end_ms].map(|at_ms| locate(&all, at_ms, &self.given, None));

        // Once an edited lesson diverges, its steps no longer apply.
        let has_exercise = !self.scenario.program.goals.is_empty() && self.second.is_none();
        if has_exercise && self.scenario.is_outdated_at(end_ms) {
            (from, to, end_ms) = (Stop::Exercise, Stop::Exercise, self.until_ms());
        }

        let pauses = self.stop == StopAt::LessonStep
            || matches!(to, Stop::Question(_))
            || end_ms >= self.until_ms();
        self.play_to(from, (to, end_ms));
        if let Some(playing) = self.passage.as_mut().filter(|_| may_continue) {
            playing.end = if pauses { End::Pause } else { End::Continue };
        }
    }

    /// Returns the time of the next step or open question, or the end of the run.
    fn stretch_end_ms(&self) -> Ms {
        let next = self.steps().find(|at_ms| *at_ms > self.now());
        self.limit_to_next_question(next.unwrap_or(Ms::MAX).min(self.until_ms()))
    }

    fn plan(&self, from: Stop, (to, to_ms): (Stop, Ms)) -> Option<Passage> {
        // The two runs of a comparison have different motions.
        if self.is_seeking() || self.second.is_some() {
            return None;
        }

        // Built-in lessons are light, and have to play alike on every machine.
        let slice = self.slice(FIRST_SLICE_MS);
        let is_built_in = self.scenario.lesson_id().is_some() || self.scenario.scene.is_some();
        let is_late = || !is_built_in && slice.is_over();
        let session = &self.core.read().session;
        let ahead = Lookahead::of(session, self.now(), to_ms, &is_late)?;

        let outline = Outline::of(session, self.until_ms());
        let cues = [from, to].map(|stop| {
            let mut cue = Cue::new(&self.scenario, &outline, (stop, false), None, Locale::En);
            cue.apply(&self.screen.opened);
            cue
        });

        let mut passage = Passage::plan(&ahead, from, to, &interest(cues.each_ref(), to, &outline));
        if let Some(scene) = self.scene() {
            passage.shorten(scene.file().real_ms);
        }
        Some(passage)
    }

    /// Pauses at a part of the current passage, from 0 to 1.
    pub(crate) fn drag(&mut self, share: f64) {
        if let Some(playhead) = self.playhead() {
            self.pause_passage_at(share * playhead.passage.duration_ms());
        }
    }

    /// Pauses at a position in the current passage, in real ms from its start.
    pub(super) fn pause_passage_at(&mut self, position_ms: f64) {
        let Some(mut playing) = self.passage.take() else { return };
        let playhead = &mut playing.playhead;
        playhead.position_ms = position_ms;

        self.pause();
        if playhead.motion().is_none() {
            self.jump_to(playhead.now_ms());
        }
        self.passage = Some(playing);
        self.show_passage();
    }

    /// Moves the session and the picture to the playhead. Returns true if the diagram has to be rendered.
    pub(super) fn show_passage(&mut self) -> bool {
        let Some(Playing { playhead, .. }) = &self.passage else { return false };
        let mut run = self.core.write();

        // A flow is too heavy for one frame. The session follows it in slices, as it does the clock.
        if playhead.motion().is_some() {
            // An action stays done while the picture catches up with it.
            let earliest_ms = if self.has_controls() { self.now() } else { 0 };
            let now_ms = playhead.now_ms().max(earliest_ms);
            self.clock.set_now(now_ms as f64);
            run.session.seek_time(now_ms);
            run.feed(usize::MAX);
        }
        run.show(playhead)
    }

    /// Ends a passage that has been played. Returns whether it has.
    pub(super) fn complete_passage(&mut self) -> bool {
        let Some(Playing { playhead, end }) = &self.passage else { return false };
        if playhead.share() < 1.0 || self.now() < playhead.passage.to.1 {
            return false;
        }

        let continues = *end == End::Continue;
        self.seek_time(self.now());
        self.clock.set_playing(continues);
        true
    }

    /// Lets the picture show the session's present again.
    pub(super) fn leave_passage(&mut self) {
        self.gap = Gap::default();
        if self.passage.take().is_some() {
            self.core.write().end_animation();
        }
    }
}
