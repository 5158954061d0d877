//! The course page, and recording and resuming the learner's position.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use super::App;
use super::address::{Address, Entry};
use super::fetch::Purpose;
use super::screen::Page;
use crate::app::focus_view::context::Request;
use crate::app::msg::Tab;
use crate::lesson::answers::Answers;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::harm::Results;
use crate::lesson::progress::{Mark, Progress};
use crate::lesson::resume::ResumePoint;
use crate::lesson::stops::Stop;

#[derive(Default)]
pub(super) struct CourseState {
    /// Whether the course page was opened in order to search.
    focuses_search: bool,
    /// The point that was last stored.
    recorded: Option<ResumePoint>,
}

impl App {
    pub(super) fn shows_course(&self) -> bool {
        self.screen.shows_course()
    }

    pub(crate) fn focuses_search(&self) -> bool {
        self.course.focuses_search
    }

    /// Opens the course page in a new history entry.
    pub(super) fn go_to_course(&mut self, focuses_search: bool) {
        self.save_position();
        self.write_address(Entry::New, &Address::Course);
        self.show_course();
        self.course.focuses_search = focuses_search;
    }

    /// Shows the course page, which the address already names.
    pub(super) fn show_course(&mut self) {
        if self.screen.is_presenting() {
            self.present(false);
        }
        self.play.pause();
        self.play.end_tour();
        self.close_playground();
        self.request.forget();
        super::views::follow_course();
        let state = &mut self.state;
        (state.picker_open, state.help_open, state.compare_open) = (false, false, false);
        (state.tab, state.notice, state.action_menu) = (Tab::Lesson, None, None);
        self.run_view.selection = None;
        self.screen.open(Page::Course);
        self.course.focuses_search = false;
        self.fetch_suggested(true);
    }

    /// Downloads the lesson to which Continue leads.
    pub(super) fn fetch_suggested(&mut self, is_preview: bool) {
        if let Some(point) = ResumePoint::suggested(&Progress::load()) {
            self.fetch_lesson(point.place.lesson.id.into(), Purpose::Resume { point, is_preview });
        }
    }

    pub(super) fn resume(&mut self, point: ResumePoint, source: &str, is_preview: bool) {
        // Opening a scenario would drop a request that waits for the chunk.
        if is_preview && self.chunk.has_waiting() {
            return;
        }
        let (id, run) = (point.place.lesson.id, self.play.run_number());
        self.focus.is_chosen = true;
        self.open_lesson(id.into(), source, None, None);
        if self.play.run_number() == run {
            self.state.notice.take_if(|_| is_preview);
            return;
        }
        self.play.set_answers(Rc::new(point.answers));
        self.play.seek_time(0);
        let harm = Results::of(id).filter(|_| is_preview).map(|results| Stop::Step(results.step));
        self.go_to(harm.unwrap_or(point.stop));
        if is_preview {
            self.screen.open(Page::Course);
        } else {
            if self.address != Address::of_lesson(id) {
                self.write_address(Entry::New, &Address::of_lesson(id));
            }
            if point.is_solved {
                self.handle_focus(Request::Solve(true));
            }
        }
    }

    /// Restores the learner's answers to the questions that a link to a lesson has passed.
    pub(super) fn restore_answers(&mut self, at_ms: Ms) {
        let scenario = Rc::clone(self.play.scenario());
        let point = ResumePoint::of(&scenario.id).filter(|_| !self.screen.is_presenting());
        let Some(ResumePoint { answers, .. }) = point else { return };

        let passed = scenario.program.asks.iter().enumerate().filter(|(_, ask)| ask.at_ms < at_ms);
        for (ask, _) in passed.filter(|(ask, _)| !answers.is_skipped(*ask)) {
            answers
                .answer(ask)
                .into_iter()
                .for_each(|option| self.play.answers_mut().give(ask, option));
        }
    }

    /// Stores the learner's position if it has changed. Reaching the takeaway completes a lesson
    /// whose questions are answered.
    pub(super) fn record_position(&mut self) {
        // The learner did not choose the first run.
        let counts = self.play.run_number() > 1
            && self.screen.page() == Page::Run
            && !self.screen.is_presenting()
            // A link opens the playground before the chunk creates its state.
            && !self.play.is_playground();
        let Some(place) = LessonPosition::of_scenario(self.play.scenario()).filter(|_| counts)
        else {
            return;
        };
        let step = self.frame.step.map_or(0, |index| index + 1);
        let (stop, step) = match self.focus.shared.stop {
            Stop::Outcome => (ResumePoint::stop_of_step(step), step),
            stop @ Stop::Step(index) => (stop, index + 1),
            stop if stop.is_closing() => (stop, place.lesson.steps),
            stop => (stop, step),
        };
        let (is_solved, answers) = (self.runs_solution(), Answers::clone(self.play.answers()));
        let point = ResumePoint { place, stop, step, is_solved, answers };
        if self.course.recorded.as_ref() != Some(&point) {
            if stop == Stop::Takeaway && self.has_answered_all() && !place.lesson.is_repaired() {
                Progress::remember(place.lesson.id, Mark::Done);
            }
            point.save();
            self.course.recorded = Some(point);
        }
    }
}
