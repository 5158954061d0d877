//! The app's side of the focus view: its state and its requests.

pub(crate) mod context;
mod exercise;
mod navigation;

use std::rc::Rc;

use super::App;
use super::effect::{FocusTarget, Input};
use crate::app::focus_view::context::{Card, FocusView, Request, TIMELINE_STEPS};
use crate::app::playground::context as playground;
use crate::app::teaching::context as teaching;
use crate::lesson::action::Action;
use crate::lesson::catalogue::next_of;
use crate::lesson::scenes::SceneId;
use crate::lesson::stops::Stop;
use crate::lesson::verdict::Choice;
use crate::lesson::verdict::ExerciseState;
use crate::player::{Exercise, Player};
use crate::run::opened::Opened;

#[derive(Default)]
pub(super) struct FocusState {
    /// The context value, as of the last frame.
    pub shared: FocusView,
    /// The stop that the learner last moved to, and the run that it belongs to.
    visited: Option<(u32, Stop)>,
    /// The exercise of the last lesson that had one, and its state in the open run.
    exercise: Option<Box<Exercise>>,
    verdict: Rc<ExerciseState>,
    /// Whether the lesson that is being fetched was chosen in the page, and not named by a link.
    pub is_chosen: bool,
    pub opened: Opened,
    /// The open card, and the id of its scenario.
    pub card: Option<(Card, Rc<str>)>,
    pointed_choice: Option<usize>,
    /// The user's choice to open or fold the time charts, and the run that it belongs to.
    shows_charts: Option<(bool, u32)>,
    /// The title of the scenario whose code is shown. Another lesson starts with its diagram.
    code: Option<String>,
}

impl FocusState {
    /// Lets the time alone decide the stop, as after a seek.
    pub(crate) fn forget_visit(&mut self) {
        self.visited = None;
    }
}

impl App {
    pub(super) fn handle_focus(&mut self, request: Request) {
        let is_presenting = self.screen.is_presenting();
        match request {
            Request::Show(screen) => self.choose_screen(screen),
            Request::ShowScene(index) => self.show_scene(SceneId::new(index), Player::enter_scene),
            Request::PlayScene(scene) => self.show_scene(scene, Player::play_scene),
            Request::EndTour => self.play.end_tour(),
            Request::HoldTour(is_held) => self.play.hold_tour(is_held),
            Request::NextAgain if self.waits_for_learner() => {}
            Request::NextAgain => self.handle_focus(Request::Next),
            Request::Next if self.offers_variation() => self.handle_focus(Request::Vary),
            Request::Next if is_presenting => {
                self.send_to_chunk(Input::Teaching(teaching::Request::Next));
            }
            Request::Back if is_presenting => {
                self.send_to_chunk(Input::Teaching(teaching::Request::Previous));
            }
            Request::Next => self.next_stop(),
            Request::Back => self.previous_stop(),
            Request::Drag(position) => self.drag_to(f64::from(position) / TIMELINE_STEPS),
            Request::NextStep => {
                if !self.finish_passage() {
                    self.play.play_stretch(false);
                }
            }
            Request::Replay => self.replay(),
            Request::GoTo(stop) => self.go_to(stop),
            Request::Answer(ask, option) => self.answer(ask, option),
            Request::PointAt(choice) => self.focus.pointed_choice = choice,
            Request::LookInside(None) => self.focus.opened = Opened::Closed,
            Request::LookInside(Some(node)) => {
                let name =
                    self.frame.core.read().session.world().shared.names.party_name(node).into();
                self.focus.opened = Opened::Node(name);
                self.focus.code = None;
            }
            Request::ShowCard(card) => {
                if card.is_some() {
                    self.screen.leave_results();
                }
                if self.shows_playground() || self.shows_workbench() {
                    self.pause_while(card.is_some());
                }
                self.focus.card = card.map(|card| (card, Rc::clone(&self.play.scenario().id)));
            }
            Request::ShowChart(is_open) => {
                self.focus.shows_charts = Some((is_open, self.play.run_number()))
            }
            Request::ShowCode(is_open) => {
                if !is_open {
                    self.move_focus(FocusTarget::CodeButton);
                }
                self.focus.code = is_open.then(|| self.play.scenario().program.title.en.clone());
            }
            Request::LeavePlayground => {
                self.screen.leave_results();
                self.send_to_chunk(Input::Playground(playground::Request::Leave));
            }
            Request::Course => self.go_to_course(false),
            Request::Resume => self.fetch_suggested(false),
            Request::Solve(_)
            | Request::TryOption(_)
            | Request::Slide(_)
            | Request::Vary
            | Request::OpenPlayground
            | Request::WhatIf
            | Request::FixIt(_)
            | Request::Experiment => {
                self.send_to_chunk(Input::Focus(request));
            }
        }
    }

    /// Handles the requests that [`Self::handle_focus`] passes to the chunk.
    pub(super) fn handle_late_focus(&mut self, request: Request) {
        match request {
            Request::Solve(is_solved) => self.solve(is_solved),
            Request::TryOption(index) => self.choose(Choice::Option(index)),
            Request::Slide(seconds) => self.slide(seconds),
            Request::Vary => self.vary(),
            Request::OpenPlayground => self.open_playground(),
            Request::Experiment => self.open_experiment(),
            Request::WhatIf => self.start_playground(),
            Request::FixIt(finding) => self.ask_for_fixes(finding),
            request => self.handle_focus(request),
        }
    }

    pub(crate) fn focus_view(&self) -> &FocusView {
        &self.focus.shared
    }

    /// Uncovers the diagram. The workbench keeps the selection for its panel.
    pub(super) fn close_card(&mut self) {
        self.focus.card = None;
        if !self.shows_workbench() {
            self.run_view.selection = None;
        }
    }

    /// Brings the context up to date with a new frame. `has_new_step` tells whether that frame is
    /// the first to show its step. Returns whether the context has changed.
    pub(super) fn update_focus_view(&mut self, has_new_step: bool) -> bool {
        let is_travelling = self.play.diagram_ms().is_some();
        let last = &self.focus.shared;
        let destination = self.destination();

        // A caption appears when its events are drawn, and stays while they are replayed.
        let stop = match (self.current_stop(), self.frame.step) {
            _ if destination == Some(last.stop) && self.play.is_playing() => last.stop,
            _ if let Some(playhead) = self.play.playhead() => playhead.passage.from.0,
            (stop, _) if !is_travelling || stop.is_closing() || stop == Stop::Outcome => stop,
            (_, Some(step)) if has_new_step => Stop::Step(step),
            _ => last.stop,
        };
        if stop != last.stop && self.focus.opened == Opened::Closed {
            self.focus.opened = Opened::ByStep;
        }
        let has_moved_on = stop != last.stop && !last.is_playground;
        self.focus.code.take_if(|title| *title != self.play.scenario().program.title.en);
        self.focus.card.take_if(|(_, id)| has_moved_on || *id != self.play.scenario().id);

        let follows = self.play.scenario().lesson_id().and_then(next_of).is_some();
        let is_moving = is_travelling || self.play.is_playing();
        let invites = !is_moving && self.invites_at(stop);
        let open_question = match stop {
            Stop::Question(ask) if invites && self.play.answers().answer(ask).is_none() => {
                Some(ask)
            }
            _ => None,
        };
        self.focus.pointed_choice.take_if(|_| open_question.is_none());

        let shared = FocusView {
            is_workbench: self.shows_workbench(),
            is_playground: self.shows_playground(),
            welcome: self.play.welcome(),
            stops: self.stops().into(),
            stop,
            destination,
            is_moving,
            action: invites.then(|| Action::after(&self.play.scenario().program, stop)).flatten(),
            open_question,
            has_task: self.has_task(stop),
            pointed_choice: self.focus.pointed_choice,
            has_sequel: follows || self.is_in_track(),
            original: self.original(),
            exercise: Rc::clone(&self.focus.verdict),
            opened: self.focus.opened.clone(),
            card: self.focus.card.as_ref().map(|(card, _)| *card),
            shows_charts: self
                .focus
                .shows_charts
                .filter(|(_, run)| *run == self.play.run_number())
                .map(|(is_open, _)| is_open),
            shows_code: self.focus.code.is_some(),
        };
        self.play.set_opened(shared.opened.clone());
        self.play.set_workbench(shared.is_workbench);

        let has_changed = shared != *last;
        self.focus.shared = shared;
        has_changed
    }

    /// Lets the exercise follow the run, and the playground if it is shown. Returns whether to render.
    pub(super) fn update_playground(&mut self) -> bool {
        if !self.play.is_interactive() {
            self.playground = None;
        }
        let Some(code) = self.chunk.code else { return false };

        if self.slices.was_seeking {
            self.request_frame();
            return false;
        }

        let has_new_verdict = (code.follow_exercise)(self);
        self.shows_sentence() && (code.follow_playground)(self) || has_new_verdict
    }
}
