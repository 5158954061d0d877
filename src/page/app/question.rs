//! Explaining the answer to a lesson's question.

use std::rc::Rc;

use lockstep_analysis::explain::Run;
use lockstep_scenario::Program;
use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;

use super::App;
use super::msg::{Msg, Tab};
use crate::app::msg::QuizMsg;
use crate::lesson::question::{self, Relevance};

impl App {
    /// Seeks to the time at which a question's answer is decided and explains the question's
    /// subject in the Why tab.
    pub(super) fn see_why(&mut self, ask: usize) -> bool {
        let scenario = Rc::clone(self.play.scenario());
        let program = &scenario.program;
        let (Some(asked), Some(decided_ms)) =
            (program.asks.get(ask), question::decided_ms(program, ask))
        else {
            return false;
        };
        let (mut subject, tells) = self.seek_question_subject(program, ask, decided_ms);
        if self.wait_for_seek(&Msg::Quiz(QuizMsg::SeeWhy(ask))) {
            return true;
        }
        // If the message is already being consumed, the reason it was blocked earlier explains
        // more.
        if tells == Relevance::Little {
            let (before, tells) = self.seek_question_subject(program, ask, asked.at_ms);
            subject = match tells {
                Relevance::Held => before,
                _ => self.seek_question_subject(program, ask, decided_ms).0.or(subject),
            };
        }
        self.select(Side::First, subject);
        self.state.open_tab(Tab::Why);
        true
    }

    /// Seeks to `at_ms` and returns the question's subject with the relevance of its explanation.
    fn seek_question_subject(
        &mut self,
        program: &Program,
        ask: usize,
        at_ms: Ms,
    ) -> (Option<Subject>, Relevance) {
        self.play.seek_time(at_ms);
        if self.play.is_seeking() {
            return (None, Relevance::Little);
        }
        self.follow_lesson();
        let shown = GroupId(self.run_view.group as u16);
        let core = self.play.data();
        let subject = question::about(program, ask, &core.session, shown);
        let fact_index = core.fact_index();
        (subject, question::tells(&Run::of(&core.session, &fact_index), subject, shown))
    }
}
