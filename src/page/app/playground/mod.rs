//! The app's side of the playground: it passes requests and frames to the [`Controller`], and builds
//! the context. The first module reaches this code only through the chunk's table.

pub(crate) mod context;
mod entry;
mod runs;

use std::rc::Rc;

use lockstep_sim::protocol::command::Command;
use lockstep_view::actions::ActionTarget;

use super::App;
use super::effect::Effect;
use super::screen::View;
use crate::app::focus_view::context as focus_view;
use crate::app::msg::Tab;
use crate::app::playground::context::{Playground, Request};
use crate::base::history::Version;
use crate::base::time_axis::TimeAxis;
use crate::lesson::stops::Stop;
use crate::player::{Controller, Player, Redraw, Viewpoint};
use crate::playground::Challenge;
use crate::playground::Origin;
use crate::playground::Question;
use crate::playground::Task;
use crate::playground::{Control, RuleEdit, Rules};
use lockstep_view::compare::Side;

pub(super) struct PlaygroundState {
    controller: Controller,
    origin: Option<Origin>,
    /// Whether Fix it opens with the next complete report.
    awaits_fixes: bool,
    /// The finding for which Results has opened Fix it, until the run changes or plays.
    finding: Option<usize>,
    /// The source that was last stored.
    saved_text: Rc<str>,
    delay_level: u8,
    open_rule: Option<usize>,
    rule_requests: u32,
}

impl App {
    /// Gives the open run a new controller, whose script and Reset are `start`.
    fn set_controller(&mut self, start: Version, origin: Option<Origin>) {
        self.playground = Some(Box::new(PlaygroundState {
            controller: Controller::new(start, self.viewpoint()),
            origin,
            awaits_fixes: false,
            finding: None,
            saved_text: Rc::default(),
            delay_level: 0,
            open_rule: None,
            rule_requests: 0,
        }));
    }

    fn viewpoint(&self) -> Viewpoint {
        Viewpoint {
            group: self.run_view.group,
            topic: self.run_view.topic,
            locale: self.settings.locale,
        }
    }

    /// Calls `work` if the run has a controller, and applies its effects to the page.
    fn control(&mut self, work: impl FnOnce(&mut Controller, &mut Player)) {
        let viewpoint = self.viewpoint();
        let Some(playground) = &mut self.playground else { return };

        playground.controller.viewpoint = viewpoint;
        work(&mut playground.controller, &mut self.play);
        self.apply_effects();
    }

    pub(super) fn handle_playground(&mut self, request: Request) {
        let Some(playground) = self.playground.as_deref_mut() else { return };
        playground.controller.error = None;
        playground.finding = None;

        match request {
            Request::Use(control) => {
                if let Control::Rule(RuleEdit::Remove(_)) = control {
                    playground.open_rule = None;
                }
                self.save_unchanged_position();
                self.control(|controller, player| controller.use_control(player, &control));
            }
            Request::ListQuestions => {
                self.control(|controller, player| controller.list_questions(player))
            }
            Request::Ask(question) => {
                self.control(|controller, player| controller.ask(player, question));
                self.begin_document();
            }
            Request::ContinueLastRun => self.continue_last_run(),
            Request::DismissNotice => playground.controller.dismiss_notice(),
            Request::SetDelay(level) => playground.delay_level = level,
            Request::SetSpeed(speed) => self.play.set_playground_speed(speed),
            Request::OpenCard(subject) => {
                let card = (ActionTarget::Subject(subject), None);
                self.select(Side::First, Some(subject));
                self.handle_focus(focus_view::Request::ShowCard(Some(card)));
            }
            Request::AddRule(group) => {
                let position = Rules::of(&self.play.scenario().program).iter().count();
                playground.open_rule = Some(position);
                playground.rule_requests += 1;
                self.handle_playground(Request::Use(Control::Rule(RuleEdit::Add(group))));
            }
            Request::OpenRule(index) => {
                let mut rules = Rules::of(&self.play.scenario().program).iter();
                playground.open_rule = rules.position(|(own, _)| Some(own) == index);
                playground.rule_requests += 1;
            }
            Request::SkipWait => self.control(Controller::skip_wait),
            Request::ShowWhy(is_shown) => self.show_why(is_shown),
            Request::Reset => {
                self.control(Controller::reset);
                self.begin_document();
            }
            Request::Leave => self.leave_playground(),
        }
    }

    /// Runs an action of the focus view, which opens the playground if it is not open.
    pub(super) fn act_in_playground(&mut self, commands: &[Command]) {
        self.start_playground();
        self.save_unchanged_position();
        self.control(|controller, player| controller.act(player, commands));
    }

    /// Returns to the version of the source before the last change.
    pub(super) fn undo_change(&mut self) {
        if self.playground.is_some() {
            self.control(Controller::undo);
        } else {
            self.play.undo_change();
            self.apply_effects();
        }
    }

    /// Pauses while the answer is open.
    fn show_why(&mut self, is_shown: bool) {
        self.pause_while(is_shown);
        self.run_view.selection = None;

        let real_ms = self.real_ms;
        self.control(|controller, player| controller.show_why(player, is_shown, real_ms));
    }

    /// Pauses, and opens Fix it as soon as the playground is ready: for a finding of Results, or else
    /// for the problem that the sentence states.
    pub(super) fn ask_for_fixes(&mut self, finding: Option<usize>) {
        if finding.is_some() {
            self.set_screen(View::Diagram);
        }
        self.start_playground();
        self.play.seek_time(self.play.now());
        if let Some(playground) = &mut self.playground {
            playground.awaits_fixes = true;
            playground.finding = finding;
            playground.controller.invalidate_report();
        }
    }

    /// Keeps the run going and the report current. Returns whether to render.
    pub(super) fn follow_playground(&mut self) -> bool {
        self.start_playground();
        self.play.take_replaced();
        if self.play.is_seeking() {
            return false;
        }
        self.save_playground();

        let is_workbench = self.shows_workbench();
        let is_editing = is_workbench && self.state.tab == Tab::Scenario;
        let real_ms = self.real_ms;
        let mut redraw = Redraw::Nothing;
        self.control(|controller, player| {
            // The workbench's panels inspect the group that the user has chosen.
            controller.follows_harm = !is_workbench;
            redraw = controller.follow(player, is_editing, real_ms);
        });

        if let Some(playground) = &mut self.playground {
            playground.finding.take_if(|_| self.play.is_playing());
            if !playground.controller.is_report_complete() {
                self.effects.push(Effect::RequestFrame);
            } else if std::mem::take(&mut playground.awaits_fixes) {
                self.effects.push(Effect::OpenFixes);
            }
        }

        if redraw == Redraw::Texts {
            self.schedule.request_rest();
        }
        redraw == Redraw::Page
    }

    /// Returns the position from which the open playground was entered, and its challenge.
    pub(crate) fn playground_place(&self) -> Option<(Option<&Origin>, Option<&Challenge>)> {
        let playground = self.playground.as_ref().filter(|_| self.play.is_playground())?;
        let challenge = match &playground.controller.task {
            Some(Task::Challenge(challenge)) => Some(&**challenge),
            Some(Task::Experiment(_)) | None => None,
        };
        Some((playground.origin.as_ref(), challenge))
    }

    pub(crate) fn playground_context(&self) -> Option<Playground> {
        let playground = self.playground.as_ref()?;
        let controller = &playground.controller;
        let report = controller.report();

        let has_steps = !self.play.scenario().program.steps.is_empty() && !self.is_challenge();
        let lesson_stop = playground.origin.as_ref().map_or(Stop::Outcome, |origin| origin.stop);
        let is_question = || Question::of_source(&self.play.scenario().text).is_some();
        let timeline_ms = if self.play.is_playground() || is_question() {
            report.timeline_ms
        } else {
            self.play.until_ms()
        };

        Some(Playground {
            report: Rc::clone(report),
            why: controller.why().cloned(),
            task: controller.task.clone(),
            error: controller.error.clone(),
            notice: controller.notice(&self.play).cloned(),
            lesson_stop: has_steps.then_some(lesson_stop),
            axis: TimeAxis::new(report.breaks.clone(), timeline_ms),
            delay_level: playground.delay_level,
            open_rule: playground.open_rule,
            rule_requests: playground.rule_requests,
            shop_questions: Rc::clone(&controller.shop_questions),
            finding: playground.finding,
        })
    }
}
