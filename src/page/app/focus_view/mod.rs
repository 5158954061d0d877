//! The app's side of the focus view: its state, its requests and its page.

pub(crate) mod context;
mod exercise;
mod navigation;
mod screen;

use std::rc::Rc;

use yew::prelude::*;

use super::Root;
use super::component::RootMsg;
use crate::app::focus_view::context::{Card, FocusView, Request, Screen, TIMELINE_STEPS};
use crate::app::frame::Frame;
use crate::app::playground::context as playground;
use crate::app::playground::context::Playground;
use crate::app::setup::context::Setup;
use crate::app::teaching::context as teaching;
use crate::app::teaching::context::Teaching;
use crate::i18n::Locale;
use crate::lesson::action::Action;
use crate::lesson::catalogue::next_of;
use crate::lesson::scenes::SceneId;
use crate::lesson::stops::Stop;
use crate::lesson::verdict::ExerciseState;
use crate::player::{Exercise, Player};
use crate::run::opened::Opened;
use crate::web::platform::embed::is_embedded;
use crate::web::platform::paint::Painter;
use crate::web::screens::run_page::RunPage;
use crate::web::widgets::token::Patterns;

pub(super) use screen::{follow_course, is_playground_linked};

pub(super) struct FocusState {
    /// The context value, as of the last frame.
    pub shared: FocusView,
    /// The screen outside presentation mode.
    screen: Screen,
    /// The screen in presentation mode.
    slide_screen: Screen,
    /// The stop that the learner last moved to, and the run that it belongs to.
    visited: Option<(u32, Stop)>,
    /// The exercise of the last lesson that had one, and its state in the open run.
    exercise: Option<Box<Exercise>>,
    verdict: Rc<ExerciseState>,
    /// Whether the lesson that is being fetched was chosen in the page, and not named by a link.
    pub is_chosen: bool,
    pub opened: Opened,
    /// The open card, and the id of its scenario.
    card: Option<(Card, Rc<str>)>,
    pointed_choice: Option<usize>,
    /// The user's choice to open or fold the time charts, and the run that it belongs to.
    shows_charts: Option<(bool, u32)>,
    /// The title of the scenario whose code is shown. Another lesson starts with its diagram.
    code: Option<String>,
}

impl FocusState {
    pub(crate) fn new(send: Callback<Request>) -> Self {
        let (screen, slide_screen) = screen::initial();
        let shared = FocusView { send, ..FocusView::default() };
        Self {
            shared,
            screen,
            slide_screen,
            visited: None,
            exercise: None,
            verdict: Rc::default(),
            is_chosen: false,
            opened: Opened::ByStep,
            card: None,
            pointed_choice: None,
            shows_charts: None,
            code: None,
        }
    }

    /// Lets the time alone decide the stop, as after a seek.
    pub(crate) fn forget_visit(&mut self) {
        self.visited = None;
    }
}

impl Root {
    pub(super) fn handle_focus(&mut self, request: Request) {
        let is_presenting = self.state.presenting;
        match request {
            Request::Show(screen) => self.choose_screen(screen),
            Request::ShowScene(index) => self.show_scene(SceneId::new(index), Player::enter_scene),
            Request::PlayScene(scene) => self.show_scene(scene, Player::play_scene),
            Request::EndTour => self.play.end_tour(),
            Request::HoldTour(is_held) => self.play.hold_tour(is_held),
            Request::Next if self.offers_variation() => self.handle_focus(Request::Vary),
            Request::Next if is_presenting => {
                self.send_to_chunk(RootMsg::Teaching(teaching::Request::Next));
            }
            Request::Back if is_presenting => {
                self.send_to_chunk(RootMsg::Teaching(teaching::Request::Previous));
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
                self.state.shows_results &= card.is_none();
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
                    crate::web::widgets::focus::first_seen(&[crate::web::screens::code::BUTTON]);
                }
                self.focus.code = is_open.then(|| self.play.scenario().program.title.en.clone());
            }
            Request::LeavePlayground => {
                self.state.shows_results = false;
                self.send_to_chunk(RootMsg::Playground(playground::Request::Leave));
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
                self.send_to_chunk(RootMsg::Focus(request));
            }
        }
    }

    /// Uncovers the diagram. The workbench keeps the selection for its panel.
    pub(super) fn close_card(&mut self) {
        self.focus.card = None;
        if !self.shows_workbench() {
            self.state.selection = None;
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
            send: last.send.clone(),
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

        let has_new_verdict = (code.follow_exercise)(self);
        self.shows_sentence() && (code.follow_playground)(self) || has_new_verdict
    }

    /// Renders the page of the open run.
    pub(super) fn run_page(&self, throttled: &Rc<Frame>, teaching: &Teaching) -> Html {
        let slide = teaching.position.as_ref().map(|position| position.name());
        let is_compared = throttled.pair.is_some() && self.shows_sentence() && !is_embedded();
        let code = self.chunk.code.filter(|_| self.focus.shared.is_playground || is_compared);
        let playground = code.and_then(|code| (code.playground_context)(self));

        html! {
            <ContextProvider<Locale> context={throttled.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
            <ContextProvider<Setup> context={self.setup_context()}>
                <Patterns />
                <div key="focus" class="focus-shell" data-slide={slide} inert={teaching.handout.is_some()}>
                    <ContextProvider<Option<Playground>> key="page" context={playground}>
                        <RunPage frame={self.frame.clone()} throttled={throttled.clone()} on={self.on.clone()} on_second={self.on_second.clone()} />
                    </ContextProvider<Option<Playground>>>
                    { self.progress_view() }
                    { self.share_view() }
                </div>
            </ContextProvider<Setup>>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        }
    }
}
