//! Recording of a learner's results. A presenter's answers are the audience's and do not count.

use crate::app::App;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::progress::{Mark, Progress};
use crate::lesson::result_store;
use crate::lesson::results::Status;

impl App {
    /// Returns the result id of the open scenario if it is a teacher's lesson in the current track.
    fn own_lesson_id(&self) -> Option<String> {
        let (course, index) = self.teaching.shared.course.as_ref()?;
        let item = course.item_of(*index, self.play.scenario())?;
        item.content.result_id().filter(|_| self.play.scenario().lesson_id().is_none())
    }

    pub(in crate::app) fn has_answered_all(&self) -> bool {
        self.play.answers().first_skipped(self.play.scenario().program.asks.len()).is_none()
    }

    pub(in crate::app) fn record_answer(&self, ask: usize, option: usize) {
        let play = &self.play;
        let choice = play.scenario().program.asks.get(ask).and_then(|ask| ask.choices.get(option));
        let counts = !self.screen.is_presenting() && play.answers().answer(ask).is_none();
        let id = Some(play.scenario().id.to_string()).filter(|id| !id.is_empty());
        let id = id.or_else(|| self.own_lesson_id()).filter(|_| counts);
        if let Some((id, choice)) = id.zip(choice) {
            result_store::update_results(|results| {
                results.answer(&id, ask as u32 + 1, choice.right)
            });
        }
    }

    /// Records the progress in a catalogue lesson when the frame's step or answers have changed.
    pub(in crate::app) fn record_progress(&mut self) {
        let (program, id) = (&self.frame.scenario.program, &self.frame.scenario.id);
        let Some(step) = self.frame.scenario.step_at(self.frame.now_ms) else { return };
        let is_last = step + 1 == program.steps.len();
        let is_done = is_last && self.has_answered_all();
        let reached = Some((
            self.play.run_number(),
            if is_done { Status::Completed } else { Status::Started },
        ));
        let is_listed = || LessonPosition::of(id).is_some_and(|place| !place.lesson.is_repaired());
        if self.teaching.recorded != reached && is_listed() {
            self.teaching.recorded = reached;
            Progress::remember(id, if is_done { Mark::Done } else { Mark::Begun });
        }
    }

    /// Records the status of a teacher's lesson.
    pub(in crate::app) fn record_own_lesson(&mut self) {
        let Some(id) = self.own_lesson_id().filter(|_| !self.screen.is_presenting()) else {
            return;
        };
        let (play, program) = (&self.play, &self.play.scenario().program);
        let last_ms = program.steps.last().map_or(program.until_ms, |step| step.at_ms);
        let is_done = play.now() >= last_ms && self.has_answered_all();
        let status = if is_done { Status::Completed } else { Status::Started };
        let reached = Some((play.run_number(), status));
        if std::mem::replace(&mut self.teaching.recorded, reached) != reached {
            result_store::update_results(|results| {
                results.reach(&id, status);
            });
        }
    }
}
