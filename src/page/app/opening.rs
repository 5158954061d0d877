//! Opening a scenario: a lesson, an edit of one, or the user's own.

use std::rc::Rc;

use super::App;
use super::address::{Address, Against, Entry, Start, With};
use super::document::is_other_scenario;
use super::fetch::Purpose;
use super::msg::{Notice, OpenMsg, Tab};
use super::run_view::RunView;
use super::screen::{Page, View};
use crate::i18n::panel::new_scenario;
use crate::lesson::progress::Progress;
use crate::lesson::resume::ResumePoint;
use crate::lesson::scenario::Scenario;

impl App {
    /// Opens a lesson that the user has chosen, in a new history entry. If they have left it
    /// unfinished, it continues there. The open one starts again.
    pub(super) fn request_lesson(&mut self, id: Rc<str>) {
        self.state.picker_open = false;
        self.state.tab = Tab::Lesson;
        self.save_position();
        self.close_playground();

        let point = ResumePoint::unfinished(&id, &Progress::load());
        let is_open = self.play.scenario().lesson_id() == Some(&*id) && !self.shows_course();
        let purpose = match point.filter(|_| !is_open && !self.screen.is_presenting()) {
            Some(point) => Purpose::Resume { point, is_preview: false },
            None => Purpose::Open { at: None, with: None },
        };
        self.write_address(Entry::New, &Address::of_lesson(&id));
        self.focus.is_chosen = true;
        self.fetch_lesson(id, purpose);
    }

    /// Opens a lesson's source. A teacher's own lesson has an empty id.
    pub(super) fn open_lesson(
        &mut self,
        id: Rc<str>,
        text: &str,
        at: Option<Start>,
        with: Option<With>,
    ) {
        self.navigate(|app| {
            // The server may respond with a fallback page instead of the lesson.
            if !app.run(&id, text, at) {
                app.state.notice = Some(Notice::NoLesson(id));
                return;
            }

            // A link to a specific time does not enter reading mode.
            if !matches!(at, Some(Start::Instant(_))) {
                app.play.read_along();
            }
            app.arrive_with(at, with);
        });
    }

    /// Opens `text` as an edit of a lesson, or as the user's own if that could not be downloaded.
    pub(super) fn open_edited_lesson(
        &mut self,
        id: &Rc<str>,
        lesson: Option<&str>,
        text: &str,
        at: Option<Start>,
        with: Option<With>,
    ) {
        self.navigate(|app| {
            match lesson.and_then(|lesson| Scenario::of_link(text, id, lesson).ok()) {
                Some(scenario) => app.open(scenario, at),
                None => drop(app.run("", text, at)),
            }
            app.arrive_with(at, with);
        });
    }

    /// Returns whether to render.
    pub(super) fn open_source(&mut self, msg: OpenMsg) -> bool {
        match msg {
            OpenMsg::Lesson(id) => self.request_lesson(id),
            OpenMsg::New => {
                self.close_playground();
                self.state.picker_open = false;
                self.state.open_tab(Tab::Scenario);
                self.run_custom(new_scenario(self.settings.locale), false);
                self.begin_document();
            }
            OpenMsg::RestorePrevious => {
                let previous = self.state.previous_text.take();
                return previous.is_some_and(|text| self.run_custom(&text, true));
            }
        }
        true
    }

    /// Runs a source from the editor, beside the same second run. Returns false if it is invalid.
    pub(super) fn run_edited(&mut self, text: &str) -> bool {
        let is_newer = self.comparison.as_ref().is_some_and(|comparison| comparison.is_newer);
        let second = self.comparison.as_ref().and(self.play.second());
        let second = second.map(|second| Rc::clone(&second.scenario.text));
        let replaced = self.play.text();
        let is_other = is_other_scenario(&replaced, text);
        if !self.run_custom(text, !is_other) {
            return false;
        }

        if is_other {
            self.play.open_linked_bookmarks(text);
        }
        self.follow_edited_source(&replaced);
        if let Some(second) = second {
            self.compare(Against::Text(second));
            self.comparison.iter_mut().for_each(|comparison| comparison.is_newer = is_newer);
        }
        true
    }

    /// Chooses the view for a scenario that a link has opened, and opens its comparison.
    pub(super) fn arrive_with(&mut self, at: Option<Start>, with: Option<With>) {
        let shows_results = self.linked_view().view == Some(View::Results);
        match with {
            Some(_) => {
                self.close_playground();
                self.require_workbench();
            }
            None => self.arrive(at),
        }
        if shows_results {
            self.show_results(true);
        }
        self.compare_from_link(with);
        self.resume_lesson_slide();
    }

    /// Parses and opens a scenario. If it is invalid, returns false and keeps the current run; the
    /// editor shows the errors.
    pub(super) fn run(&mut self, id: &str, text: &str, at: Option<Start>) -> bool {
        let scenario = match id {
            "" => Scenario::of_own(text, self.play.scenario()),
            id => Scenario::read(id, text),
        };
        let Ok(scenario) = scenario else { return false };
        self.open(scenario, at);
        true
    }

    /// Runs a custom scenario from the start and adds a history entry.
    fn run_custom(&mut self, text: &str, is_version: bool) -> bool {
        self.save_position();
        let runs = if is_version { self.run_version(text, None) } else { self.run("", text, None) };
        if runs {
            self.update_url(Entry::New, None);
        }
        runs
    }

    /// Resets the view state and opens a scenario at the given position.
    pub(super) fn open(&mut self, scenario: Scenario, at: Option<Start>) {
        let replaced = self.play.text();
        self.play.open(Rc::new(scenario));
        self.begin_document();
        self.reset_view(replaced);
        self.is_reopened = matches!(at, Some(Start::Revisit(_)));

        match at {
            Some(Start::Instant(at_ms)) => {
                self.restore_answers(at_ms);
                self.play.seek_time(at_ms);
                self.keep_panel();
            }
            Some(Start::Revisit(at_ms)) => {
                self.restore_lesson_state();
                self.play.seek_time(at_ms);
                self.adopt_step_view();
            }
            Some(Start::LessonStep(step)) => {
                // A link to a step that does not exist opens the introduction.
                self.play.seek_time(0);
                self.play.seek_step(step);
                self.restore_answers(self.play.now());
            }
            None => self.play.set_playing(!self.screen.shows_results()),
        }
    }

    /// Drops the view state and the pending work of the source that the open one has replaced.
    pub(super) fn reset_view(&mut self, replaced: Rc<str>) {
        self.recognize_document();
        self.request.forget();
        self.chunk.forget_waiting();
        self.close_step_view();
        self.screen.open(Page::Run);
        self.run_view = RunView { size: self.run_view.size, ..RunView::default() };
        self.comparison = None;

        let state = &mut self.state;
        if std::mem::take(&mut state.is_seen) {
            state.previous_text = Some(replaced);
        }
        (state.notice, state.offered) = (None, None);
        (state.done, state.zoom, state.action_menu) = (None, None, None);
        state.goes_on = false;
        self.restart_slices();
    }
}
