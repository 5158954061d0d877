//! The conditions of "Stop at".

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;

use super::passage::End;
use super::{Pacing, Player};
use crate::player::StopAt;

/// The position of playback before an animation frame.
pub(super) struct Position {
    now_ms: Ms,
    past: (usize, usize),
}

impl Player {
    pub(crate) fn stop(&self) -> StopAt {
        self.stop
    }

    pub(crate) fn set_stop(&mut self, stop: StopAt) {
        self.stop = stop;
    }

    /// Enters reading mode: no fast-forward, with a pause at each step unless the user chose
    /// another auto-pause condition.
    pub(crate) fn read_along(&mut self) {
        self.clock.set_speed(1.0);
        if self.stop == StopAt::default() {
            self.stop = StopAt::LessonStep;
        }
    }

    /// Stops pausing at steps, which is not useful in edited runs and comparisons.
    pub(super) fn leave_reading_mode(&mut self) {
        if self.stop == StopAt::LessonStep {
            self.stop = StopAt::default();
        }
    }

    /// Returns the condition that applies now. Passages and the playground follow it only in the
    /// workbench, where it can be seen and changed.
    pub(super) fn auto_pause(&self) -> StopAt {
        if self.excerpt_end_ms().is_some() && self.stop == StopAt::FirstViolation {
            // The violation begins before its harm can be seen.
            return StopAt::Never;
        }
        if self.passage.is_none() && !self.has_controls() {
            return self.stop;
        }

        let is_step = self.passage.as_ref().is_some_and(|playing| playing.end == End::Destination);
        if !self.screen.is_workbench || is_step || self.stop == StopAt::LessonStep {
            return StopAt::Never;
        }
        self.stop
    }

    /// Returns the position, if a passage may move the session in this frame.
    pub(super) fn passage_position(&self) -> Option<Position> {
        let has_passage = self.motion().is_some() || self.pacing() == Pacing::Live;
        let can_move = self.clock.playing() && has_passage;
        can_move.then(|| Position { now_ms: self.now(), past: past(&self.core.read().session) })
    }

    /// Pauses if a passage has met the condition since `before`.
    pub(super) fn pause_passage(&mut self, before: &Position, selection: Option<Subject>) {
        if self.passage.is_none() {
            return;
        }

        let stop = self.auto_pause();
        let run = self.core.read();
        let is_met = stops(&run.session, before.past, stop, selection);
        let violation = run.session.violations().first().copied();
        drop(run);

        match (stop, violation, self.bookmarks.after(before.now_ms)) {
            (StopAt::Bookmark, _, Some(at_ms)) if at_ms <= self.now() => self.seek_time(at_ms),
            (StopAt::FirstViolation, Some(first), _) if is_met => {
                self.seek_event(Side::First, first.event)
            }
            _ if is_met => self.seek_time(self.now()),
            _ => {}
        }
    }
}

/// Returns the numbers of facts and violations recorded so far.
pub(super) fn past(run: &Session) -> (usize, usize) {
    (run.facts().len(), run.violations().len())
}

/// Whether the last event meets the auto-pause condition. `past` holds the numbers of facts and
/// violations before that event.
pub(super) fn stops(
    session: &Session,
    past: (usize, usize),
    stop: StopAt,
    selection: Option<Subject>,
) -> bool {
    match stop {
        StopAt::FirstViolation | StopAt::LessonStep => {
            past.1 == 0 && !session.violations().is_empty()
        }
        StopAt::Selected => selection.is_some_and(|subject| {
            let new = session.facts().get(past.0..).unwrap_or_default();
            new.iter()
                .any(|record| participants(&record.fact).holds(subject, &session.world().shared))
        }),
        StopAt::Bookmark | StopAt::Never => false,
    }
}
