//! Lesson questions during playback: the open question and the next one to pause at.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use super::Player;
use crate::lesson::answers::Answers;
use crate::player::StopAt;

impl Player {
    /// Returns the user's answers and revealed hints.
    pub(crate) fn answers(&self) -> &Rc<Answers> {
        &self.given
    }

    pub(crate) fn answers_mut(&mut self) -> &mut Answers {
        Rc::make_mut(&mut self.given)
    }

    pub(crate) fn set_answers(&mut self, answers: Rc<Answers>) {
        self.given = answers;
    }

    /// Returns the unanswered question at which playback is paused.
    pub(crate) fn asked(&self) -> Option<usize> {
        let now = self.now();
        let here = self.scenario.program.asks.iter().position(|ask| ask.at_ms == now)?;
        let open = !self.clock.playing() && self.given.answer(here).is_none();
        (open && self.asks_questions()).then_some(here)
    }

    /// Whether questions apply. They were written for the original run, so edited runs and
    /// comparisons skip them.
    pub(crate) fn asks_questions(&self) -> bool {
        self.second.is_none() && !self.is_changed()
    }

    /// Whether the lesson was changed, by editing its source or by a manual action.
    fn is_changed(&self) -> bool {
        self.scenario.changed.is_some() || self.written.is_some() || self.is_playground()
    }

    /// Returns the time of the first unanswered question at or after the current time, in ms. Later
    /// lesson content stays hidden.
    pub(crate) fn open_ms(&self) -> Option<Ms> {
        self.open_questions().filter(|at_ms| *at_ms >= self.now()).min()
    }

    /// Returns the time of the next unanswered question.
    pub(super) fn next_question(&self) -> Option<Ms> {
        self.open_questions().find(|at_ms| *at_ms > self.now())
    }

    /// Iterates over the times of the unanswered questions. A changed lesson has none.
    fn open_questions(&self) -> impl Iterator<Item = Ms> + '_ {
        let asks = if self.is_changed() { &[][..] } else { &self.scenario.program.asks };
        let open = asks.iter().enumerate().filter(|(index, _)| self.given.answer(*index).is_none());
        open.map(|(_, ask)| ask.at_ms)
    }

    /// Limits a seek target to the next unanswered question, whenever that question would also
    /// pause playback.
    pub(super) fn limit_to_next_question(&self, at_ms: Ms) -> Ms {
        let stops = self.second.is_none() && self.stop != StopAt::Never;
        let question_ms = self.next_question().filter(|_| stops);
        question_ms.map_or(at_ms, |question_ms| question_ms.min(at_ms))
    }

    /// Clears the answer to a question and seeks to it.
    pub(crate) fn ask_again(&mut self, ask: usize) {
        let at_ms = self.scenario.program.asks.get(ask).map(|ask| ask.at_ms);
        if let Some(at_ms) = at_ms {
            self.answers_mut().take_back(ask);
            self.seek_time(at_ms);
        }
    }
}
