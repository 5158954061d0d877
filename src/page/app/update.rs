//! The main message handler of [`Root`], including opening scenarios and following links.

use std::rc::Rc;

use lockstep_analysis::explain::Run;
use lockstep_scenario::Program;
use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;

use super::Root;
use super::comparison::ComparisonState;
use super::component::RootMsg;
use super::fetch::{fetch_edited_lesson, fetch_lesson};
use super::focus_view::is_playground_linked;
use super::link::{Entry, Link, What};
use super::persistence::left_at;
use super::teaching::linked_track;
use crate::app::focus_view::context as focus_view;
use crate::app::msg::{Against, Msg, Notice, Start, Tab, With};
use crate::app::settings;
use crate::base::storage::title_of;
use crate::i18n::panel::new_scenario;
use crate::lesson::question;
use crate::lesson::question::Relevance;
use crate::lesson::scenario::{FIRST, FIRST_TEXT, Scenario};
use crate::player::bookmarks::is_other_scenario;
use crate::web::platform::embed::is_embedded;
use crate::web::widgets::focus;

impl Root {
    /// Handles every message except animation frames. Returns whether to render.
    pub(super) fn act(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::Toggle if self.play.welcome().is_some() => self.toggle_tour(),
            Msg::Scrub(at_ms) => {
                self.play.seek_time(at_ms);
                self.keep_panel();
            }
            Msg::ChooseGroup(group) => {
                self.follower.chosen();
                (self.state.group, self.state.topic) = (group, None);
            }
            Msg::ChooseTopic(topic) => {
                self.follower.chosen();
                self.state.topic = Some(topic);
            }
            Msg::Answer(ask, option) => {
                self.record_answer(ask, option);
                self.play.answers_mut().give(ask, option);
            }
            // The menu has actions that a challenge does not allow.
            Msg::Hands(Some(_)) if self.shows_playground() && self.is_challenge() => {}
            Msg::Hands(menu) => self.set_action_menu(menu),
            Msg::OpenScenario(id) => self.request_lesson(id),
            Msg::Opened { id, text, at, with } => self.open_fetched_lesson(id, &text, at, with),
            Msg::Changed { lesson, text, at, with } => {
                let lesson =
                    lesson.and_then(|(id, lesson)| Scenario::of_link(&text, &id, &lesson).ok());
                match lesson {
                    Some(scenario) => self.open(scenario, at),
                    None => drop(self.run("", &text, at)),
                }
                self.arrive_with(at, with);
            }
            Msg::EndCompare => self.end_compare(),
            Msg::ShowRun(side) => {
                if let Some(comparison) = &mut self.comparison {
                    (comparison.shown, comparison.focus) = (side, side);
                }
            }
            Msg::Select(subject) => self.select(subject),
            // The course page takes the place of the lesson list, except on a slide and in the workbench.
            Msg::TogglePicker if !self.has_picker() => {
                self.go_to_course(true);
            }
            Msg::OpenTab(Tab::Lesson) => focus::when_drawn(".caption-body, .playground-sentence"),
            Msg::Follow => return self.follow(),
            Msg::Stood => {
                self.save_position();
                return false;
            }
            Msg::Leave => {
                self.leave();
                self.save_slide();
                return false;
            }
            Msg::Share => self.share(),
            Msg::SetLocale(locale) => {
                self.settings.locale = locale;
                self.settings.apply(true);
            }
            Msg::Present(on) => {
                (self.state.presenting, self.state.panel_open) = (on, false);
                self.state.picker_open &= self.shows_workbench();
                self.play.set_presented(on || is_embedded());
                settings::present(on);
            }
            Msg::ToggleLegend => {
                self.settings.legend = !self.settings.legend;
                self.settings.apply(true);
            }
            Msg::SetTheme(theme) => {
                self.settings.theme = theme;
                self.state.dark = self.settings.apply(true);
            }
            Msg::SeeWhy(_)
            | Msg::Tell(_)
            | Msg::Do(_)
            | Msg::TakeBack
            | Msg::Zoom(_)
            | Msg::Compare(_)
            | Msg::Beside(..)
            | Msg::InSecond(_)
            | Msg::RunText(_)
            | Msg::New
            | Msg::RestorePrevious => return self.send_to_chunk(RootMsg::Public(msg)),
            msg => return self.act_on_player(msg),
        }
        true
    }

    /// Handles the messages that concern only the player, and passes the others to the view's state.
    fn act_on_player(&mut self, msg: Msg) -> bool {
        let play = &mut self.play;
        match msg {
            Msg::Play => play.play(),
            Msg::Pause => play.pause(),
            Msg::Toggle => play.toggle(),
            Msg::StepForward(size) => play.forward(size),
            Msg::StepBack(size) => play.back(size),
            Msg::NextDue => play.skip_idle_time(),
            Msg::SeekTime(at_ms) => play.seek_time(at_ms),
            Msg::SeekEvent(event) => play.seek_event(Side::First, event),
            Msg::SeekStep(step) => play.walk_to_step(step),
            Msg::Bookmark => play.toggle_bookmark(),
            Msg::SeekBookmark(next) => play.seek_bookmark(next),
            Msg::MoreHints(goal) => play.answers_mut().open_hint(goal),
            Msg::AskAgain(ask) => play.ask_again(ask),
            Msg::SetExcerpt(period) => play.set_excerpt(period),
            Msg::SetSpeed(speed) => play.set_speed(speed),
            Msg::SetStop(stop) => play.set_stop(stop),
            msg => return self.state.act(msg),
        }
        true
    }

    fn request_lesson(&mut self, id: Rc<str>) {
        self.state.picker_open = false;
        self.state.tab = Tab::Lesson;
        self.save_position();
        self.close_playground();

        Link::show(&id);
        self.focus.is_chosen = true;
        fetch_lesson(&self.request, &self.on, id, None, None);
    }

    fn open_fetched_lesson(
        &mut self,
        id: Rc<str>,
        text: &str,
        at: Option<Start>,
        with: Option<With>,
    ) {
        // The server may respond with a fallback page instead of the lesson.
        if !self.run(&id, text, at) {
            self.state.notice = Some(Notice::NoLesson(id));
            return;
        }

        // A link to a specific time does not enter reading mode.
        if !matches!(at, Some(Start::Instant(_))) {
            self.play.read_along();
        }
        self.arrive_with(at, with);
    }

    fn select(&mut self, subject: Option<Subject>) {
        // Outside the workbench, every selection has a card.
        let opens_card =
            self.shows_playground() && !self.shows_workbench() && self.state.selection.is_none();
        if subject.is_none() || opens_card {
            self.pause_while(subject.is_some());
        }

        // A selection replaces the violation shown in the panel.
        self.state.selection = subject;
        self.state.violation = None;
        if let Some(comparison) = &mut self.comparison {
            comparison.selection = comparison.select(Side::First, subject);
        }
    }

    /// Handles the messages that [`Self::act`] passes to the chunk. Returns whether to render.
    pub(super) fn act_in_chunk(&mut self, msg: Msg) -> bool {
        match msg {
            Msg::SeeWhy(ask) => return self.see_why(ask),
            Msg::Tell(breach) => return self.explain_violation(Side::First, &breach),
            Msg::Do(commands) if self.comparison.is_none() => self.act_in_playground(&commands),
            Msg::Do(commands) => self.run_manual_action(Side::First, &commands),
            Msg::TakeBack if self.play.history().can_undo() => self.undo_change(),
            Msg::TakeBack => self.undo(Side::First),
            Msg::Zoom(subject) => self.zoom(Side::First, subject),
            Msg::Compare(against) => self.compare(against),
            Msg::Beside(against, text) => {
                let comparison = ComparisonState::open(&mut self.play, against, &text);
                self.set_comparison(comparison);
            }
            Msg::InSecond(msg) => return self.in_second(*msg),
            Msg::RunText(text) => {
                let newer = self.comparison.as_ref().is_some_and(|comparison| comparison.is_newer);
                let comparison = self.comparison.as_ref().and(self.play.second());
                let comparison = comparison.map(|second| Rc::clone(&second.scenario.text));
                let replaced = self.play.text();
                let runs = self.run_custom(&text);
                if runs {
                    if is_other_scenario(&replaced, &text) {
                        self.play.open_linked_bookmarks(&text);
                    }
                    self.follow_edited_source(&replaced);
                }
                if let Some(text) = comparison.filter(|_| runs) {
                    self.compare(Against::Text(text));
                    self.comparison.iter_mut().for_each(|comparison| comparison.is_newer = newer);
                }
                return runs;
            }
            Msg::New => {
                self.close_playground();
                (self.state.picker_open, self.state.tab) = (false, Tab::Scenario);
                self.state.panel_open = true;
                let text = new_scenario(self.settings.locale);
                self.run_custom(text);
            }
            Msg::RestorePrevious => {
                let previous = self.state.previous_text.take();
                return previous.is_some_and(|text| self.run_custom(&text));
            }
            Msg::Follow => self.show_linked_track(),
            _ => return false,
        }
        true
    }

    /// Chooses the screen for a scenario that a link has opened, and opens its comparison.
    fn arrive_with(&mut self, at: Option<Start>, with: Option<With>) {
        match with {
            Some(_) => {
                self.close_playground();
                self.require_workbench();
            }
            None => self.arrive(at),
        }
        self.show_linked_results();
        self.compare_from_link(with);
        self.resume_lesson_slide();
    }

    /// Seeks to the time at which a question's answer is decided and explains the question's
    /// subject in the Why tab.
    fn see_why(&mut self, ask: usize) -> bool {
        let scenario = Rc::clone(self.play.scenario());
        let program = &scenario.program;
        let (Some(asked), Some(decided_ms)) =
            (program.asks.get(ask), question::decided_ms(program, ask))
        else {
            return false;
        };
        let (mut subject, tells) = self.seek_question_subject(program, ask, decided_ms);
        if self.wait_for_seek(&Msg::SeeWhy(ask)) {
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
        self.act(Msg::Select(subject));
        self.state.act(Msg::OpenTab(Tab::Why))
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
        let shown = GroupId(self.state.group as u16);
        let core = self.play.data();
        let subject = question::about(program, ask, &core.session, shown);
        let fact_index = core.fact_index();
        (subject, question::tells(&Run::of(&core.session, &fact_index), subject, shown))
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
    fn run_custom(&mut self, text: &str) -> bool {
        self.save_position();
        let runs = self.run("", text, None);
        if runs {
            self.update_url(Entry::New, None);
        }
        runs
    }

    /// Resets the view state and opens a scenario at the given position.
    pub(super) fn open(&mut self, scenario: Scenario, at: Option<Start>) {
        let replaced = self.play.text();
        self.play.open(Rc::new(scenario));
        self.reset_view(replaced);
        self.is_reopened = matches!(at, Some(Start::Stood(_)));

        match at {
            Some(Start::Instant(at_ms)) => {
                self.play.seek_time(at_ms);
                self.keep_panel();
            }
            Some(Start::Stood(at_ms)) => {
                self.restore_lesson_state();
                self.play.seek_time(at_ms);
                self.adopt_step_view();
            }
            Some(Start::LessonStep(step)) => {
                // A link to a step that does not exist opens the introduction.
                self.play.seek_time(0);
                self.play.seek_step(step);
            }
            None => self.play.set_playing(!self.state.shows_results),
        }
    }

    /// Drops the view state and the pending work of the source that the open one has replaced.
    pub(super) fn reset_view(&mut self, replaced: Rc<str>) {
        self.request.forget();
        self.chunk.forget_waiting();
        self.close_step_view();
        self.course.is_open = false;
        self.state.previous_text = Some(replaced);
        self.state.selection = None;
        self.state.violation = None;
        (self.state.hover, self.state.lit) = (None, Rc::default());
        (self.state.group, self.state.topic) = (0, None);
        self.state.notice = None;
        self.state.offered = None;
        (self.state.done, self.state.zoom, self.state.action_menu) = (None, None, None);
        self.state.goes_on = false;
        self.comparison = None;
        self.restart_slices();
    }

    /// Opens the scenario named in the URL. Returns true if the page changed without a fetch.
    fn follow(&mut self) -> bool {
        self.follow_summary_link();
        if linked_track().is_some() {
            return self.send_to_chunk(RootMsg::Public(Msg::Follow));
        }
        if self.leaves_presentation() {
            self.dispatch(Msg::Present(false));
        }
        if self.return_to_welcome() {
            return true;
        }
        if Link::names_playground() || is_playground_linked() && Link::written().is_empty() {
            return self.send_to_chunk(RootMsg::Focus(focus_view::Request::OpenPlayground));
        }
        if Link::names_course() {
            self.show_course();
            return true;
        }
        let left = left_at().map(Start::Stood);
        let of_page = Link::of_page().map(|page| Link { at: left.or(page.at), ..page });
        match of_page {
            Some(Link { what: What::Text(text), at, with }) => {
                if let Some(id) = self.play.scenario().lesson_behind(&text) {
                    fetch_edited_lesson(&self.request, &self.on, id.into(), text, (at, with));
                    return false;
                }
                if self.run("", &text, at) {
                    self.arrive_with(at, with);
                } else {
                    // The editor needs a page, but no scenario that has nothing to do with the link.
                    self.course.is_open = false;
                    if !is_embedded() {
                        self.run("", "", Some(Start::Instant(0)));
                    }
                    self.require_workbench();
                    self.state.notice = Some(Notice::LinkWithMistakes);
                    self.state.offered = Some(text);
                    self.state.act(Msg::OpenTab(Tab::Scenario));
                }
                true
            }
            Some(Link { what: What::Lesson(id), at, with }) => {
                fetch_lesson(&self.request, &self.on, id, at, with);
                false
            }
            Some(Link { what: What::Damaged, .. }) => {
                self.state.notice = Some(Notice::DamagedLink);
                true
            }
            Some(Link { what: What::Elsewhere, .. }) => {
                self.state.notice = Some(Notice::TextElsewhere);
                true
            }
            // An embed without a fragment shows the default lesson.
            Some(Link { what: What::Nothing, at, .. }) => {
                self.run(FIRST, FIRST_TEXT, at);
                self.arrive(at);
                true
            }
            None => false,
        }
    }

    /// Whether the address, as after Back, names a run that the presented lesson does not lead to.
    fn leaves_presentation(&self) -> bool {
        if !self.state.presenting || self.is_in_track() || is_embedded() {
            return false;
        }

        match Link::of_page().map(|link| link.what) {
            Some(What::Text(text)) => title_of(&text) != title_of(&self.play.text()),
            Some(What::Lesson(_)) => self.play.scenario().lesson_id().is_none(),
            _ => true,
        }
    }

    /// Whether the focus view has a lesson list of its own.
    fn has_picker(&self) -> bool {
        self.wants_workbench() || self.state.presenting || self.state.picker_open || is_embedded()
    }

    /// Writes the current link to the URL, so that the run survives a reload.
    pub(super) fn update_url(&self, entry: Entry, at: Option<Ms>) {
        if self.shows_linked_list() {
            return;
        }

        let entry = if self.teaching.keeps_history_entry { Entry::Same } else { entry };
        if self.course.is_open {
            self.write_course_link(entry);
        } else {
            self.link(at).keep_for(entry, self.play.is_playground(), &self.view_parameters());
        }
    }

    /// Returns the link to the current run.
    pub(super) fn link(&self, at: Option<Ms>) -> Link {
        let play = &self.play;
        let with = self.comparison.as_ref().and_then(|comparison| comparison.linked(play));
        let text = play.edited().map(|written| &*written.text);
        Link::of(play.scenario(), text, at, with)
    }
}
