//! The course page, and recording and resuming the learner's position.

use std::rc::Rc;

use yew::prelude::*;

use super::Root;
use super::component::RootMsg;
use super::fetch::fetch_lesson;
use super::link::{Entry, Link};
use crate::app::focus_view::context::Request;
use crate::app::frame::Frame;
use crate::app::msg::{Msg, Tab};
use crate::app::teaching::context::Teaching;
use crate::i18n::Locale;
use crate::lesson::answers::Answers;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::harm::Results;
use crate::lesson::progress::{Mark, Progress};
use crate::lesson::resume::ResumePoint;
use crate::lesson::stops::Stop;
use crate::web::platform::paint::Painter;
use crate::web::screens::course::CoursePage;
use crate::web::widgets::token::Patterns;

pub(super) struct CourseState {
    /// Whether the course page covers the open scenario.
    pub is_open: bool,
    /// Whether it was opened in order to search.
    focuses_search: bool,
    /// The point that was last stored.
    recorded: Option<ResumePoint>,
    send: Callback<RootMsg>,
}

impl CourseState {
    pub(super) fn new(is_open: bool, send: Callback<RootMsg>) -> Self {
        Self { is_open, focuses_search: false, recorded: None, send }
    }
}

/// A downloaded lesson, and the point at which to open it.
pub(super) struct Resumed {
    point: ResumePoint,
    source: Rc<str>,
    /// Whether it opens behind the course page, which draws its diagram.
    is_preview: bool,
}

impl Root {
    pub(super) fn shows_course(&self) -> bool {
        self.course.is_open && !self.state.presenting
    }

    /// Opens the course page in a new history entry.
    pub(super) fn go_to_course(&mut self, focuses_search: bool) {
        self.save_position();
        Link::show_course(Entry::New);
        self.show_course();
        self.course.focuses_search = focuses_search;
    }

    /// Shows the course page, which the address already names.
    pub(super) fn show_course(&mut self) {
        if self.state.presenting {
            self.dispatch(Msg::Present(false));
        }
        self.play.pause();
        self.play.end_tour();
        self.close_playground();
        self.request.forget();
        super::focus_view::follow_course();
        let state = &mut self.state;
        (state.picker_open, state.help_open, state.compare_open) = (false, false, false);
        (state.tab, state.notice, state.action_menu, state.selection) =
            (Tab::Lesson, None, None, None);
        (self.course.is_open, self.course.focuses_search) = (true, false);
        self.fetch_suggested(true);
    }

    /// Downloads the lesson to which Continue leads.
    pub(super) fn fetch_suggested(&mut self, is_preview: bool) {
        if let Some(point) = ResumePoint::suggested(&Progress::load()) {
            self.fetch_point(point, is_preview);
        }
    }

    /// Downloads a lesson, to open it at a point.
    pub(super) fn fetch_point(&mut self, point: ResumePoint, is_preview: bool) {
        let id = point.place.lesson.id;
        let send = self.course.send.clone();
        let done = Callback::from(move |msg| match msg {
            Msg::Opened { text: source, .. } => {
                let resumed = Resumed { point: point.clone(), source, is_preview };
                send.emit(RootMsg::Resume(Box::new(resumed)));
            }
            _ if is_preview => {}
            failure => send.emit(RootMsg::Public(failure)),
        });
        fetch_lesson(&self.request, &done, id.into(), None, None);
    }

    pub(super) fn resume(&mut self, Resumed { point, source, is_preview }: Resumed) {
        // Opening a scenario would drop a request that waits for the chunk.
        if is_preview && self.chunk.has_waiting() {
            return;
        }
        let (id, run) = (point.place.lesson.id, self.play.run_number());
        self.focus.is_chosen = true;
        self.dispatch(Msg::Opened { id: id.into(), text: source, at: None, with: None });
        if self.play.run_number() == run {
            self.state.notice.take_if(|_| is_preview);
            return;
        }
        self.play.set_answers(Rc::new(point.answers));
        self.play.seek_time(0);
        let harm = Results::of(id).filter(|_| is_preview).map(|results| Stop::Step(results.step));
        self.go_to(harm.unwrap_or(point.stop));
        self.course.is_open = is_preview;
        if !is_preview {
            Link::show(id);
            if point.is_solved {
                self.handle_focus(Request::Solve(true));
            }
        }
    }

    /// Stores the learner's position if it has changed. Reaching the takeaway completes a lesson
    /// whose questions are answered.
    pub(super) fn record_position(&mut self) {
        // The learner did not choose the first run.
        let counts = self.play.run_number() > 1
            && !self.course.is_open
            && !self.state.presenting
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

    /// Renders the course page, or returns `None` if a scenario is shown.
    pub(super) fn course_page(&self, frame: &Rc<Frame>, teaching: &Teaching) -> Option<Html> {
        self.shows_course().then(|| html! {
            <ContextProvider<Locale> context={frame.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
                <Patterns />
                <div key="course" class="focus-shell" inert={teaching.handout.is_some()}>
                    <CoursePage frame={frame.clone()} focuses_search={self.course.focuses_search} on={self.on.clone()} />
                </div>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        })
    }
}
