//! The app's side of the playground: its requests, its report and its context. The first module
//! reaches this code only through the chunk's table.

mod challenge;
mod entry;
mod fix;
mod place;
mod report;
mod runs;

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_view::actions::ActionTarget;
use lockstep_view::compare::Side;
use yew::prelude::*;

use super::component::RootMsg;
use super::Root;
use crate::i18n::setup::SetupText;
use crate::player::Commentary;
use crate::state::history::Version;
use crate::state::lesson::stops::Stop;
use crate::state::msg::{Msg, Tab};
use crate::state::playground::context::{Notice, Playground, Request};
use crate::state::playground::{Addition, Control, Conversion, Edit, Experiment, Origin, Present};
use crate::state::playground::{ControlText, ManualRun};
use crate::state::{focus_view, setup};

pub(super) struct PlaygroundState {
    experiment: Experiment,
    /// The run and time to which Reset returns.
    start: Version,
    /// The same for the scenario on the other side of a ready question.
    other_start: Option<Version>,
    origin: Option<Origin>,
    /// The opened source, as of the start or the last control. Any other comes from the editor.
    known_text: Rc<str>,
    /// Whether Fix it opens with the next complete report.
    awaits_fixes: bool,
    /// The source that was last stored.
    saved_text: Rc<str>,
    /// Whether the user has used a control on this run.
    has_own_changes: bool,
    /// A notice, and the source that it is about.
    notice: Option<(Notice, Rc<str>)>,
    shared: Playground,
    commentary: Commentary,
    /// Controls that were used during a seek.
    waiting: Vec<Control>,
    /// The run that the last fix replaced.
    unfixed: Option<ManualRun>,
}

impl PlaygroundState {
    fn new(start: Version, origin: Option<Origin>, send: &Callback<RootMsg>) -> Self {
        Self {
            experiment: Experiment::new(&start.text),
            shared: Playground { send: send.reform(RootMsg::Playground), ..Playground::default() },
            known_text: Rc::clone(&start.text),
            awaits_fixes: false,
            start,
            other_start: None,
            origin,
            saved_text: Rc::default(),
            has_own_changes: false,
            notice: None,
            commentary: Commentary::default(),
            waiting: Vec::new(),
            unfixed: None,
        }
    }
}

impl Root {
    /// Calls `work` with the playground's state and the run on the screen.
    fn with_present<T>(
        &mut self,
        work: impl FnOnce(&mut PlaygroundState, &Present<'_>) -> T,
    ) -> Option<T> {
        let viewpoint = self.viewpoint();
        let playground = self.playground.as_deref_mut()?;
        Some(self.play.with_present(viewpoint, |present| work(playground, present)))
    }

    pub(super) fn handle_playground(&mut self, request: Request) {
        let Some(playground) = self.playground.as_deref_mut() else { return };
        playground.shared.error = None;
        match request {
            Request::Use(control) => self.use_control(&control),
            Request::Ask(question) => self.ask(question),
            Request::ContinueLastRun => self.continue_last_run(),
            Request::DismissNotice => playground.notice = None,
            Request::SetDelay(level) => playground.shared.delay_level = level,
            Request::SetSpeed(speed) => self.play.set_playground_speed(speed),
            Request::OpenCard(subject) => {
                self.act(Msg::Select(Some(subject)));
                self.handle_focus(focus_view::Request::ShowCard(Some((
                    ActionTarget::Subject(subject),
                    None,
                ))));
            }
            Request::SkipWait => self.skip_wait(),
            Request::ShowWhy(is_shown) => self.show_why(is_shown),
            Request::Reset => {
                playground.shared.skipped.clear();
                playground.has_own_changes = false;
                let (start, replaced) = (playground.start.clone(), self.version());
                self.play.pause();
                self.reopen(&start);
                self.record(replaced);
            }
            Request::Leave => self.leave_playground(),
        }
    }

    fn use_control(&mut self, control: &Control) {
        if !self.play.is_seeking() {
            let awaited = |playground: &mut PlaygroundState, present: &Present<'_>| {
                playground.experiment.awaited_send_ms(present, control)
            };
            if let Some(at_ms) = self.with_present(awaited).flatten() {
                self.play.seek_time(at_ms);
            }
        }
        if let Some(playground) = self.playground.as_mut().filter(|_| self.play.is_seeking()) {
            playground.waiting.push(control.clone());
            return;
        }

        match self.with_present(|playground, present| playground.experiment.edit(present, control))
        {
            Some(Ok(Edit::Act(commands))) => {
                self.dispatch(Msg::Do(commands.into()));
                let is_send = matches!(control, Control::Send { .. } | Control::SendFrom { .. });
                self.play.animate_action(is_send);
            }
            Some(Ok(Edit::Rewrite(_))) if let Control::Fix(fix) = control => self.try_fix(fix),
            Some(Ok(Edit::Rewrite(source))) => {
                let from_ms =
                    self.with_present(|playground, now| playground.experiment.begin_replay(now));
                self.rewrite(control, source);
                self.rewind_challenge();
                if let Some(from_ms) = from_ms.flatten() {
                    self.replay_from(from_ms);
                }
                self.watch();
            }
            Some(Err(error)) => {
                let message = match control {
                    Control::Revise(..) => {
                        ControlText(self.settings.locale).action_is_needed().to_owned()
                    }
                    _ => SetupText(self.settings.locale).error(&error),
                };
                self.playground
                    .iter_mut()
                    .for_each(|playground| playground.shared.error = Some(message.clone()));
            }
            None => {}
        }
    }

    fn replay_from(&mut self, at_ms: Ms) {
        if let Some(playground) = &mut self.playground {
            playground.shared.skipped.clear();
        }
        self.play.seek_time(at_ms);
        self.play.end_animation();
    }

    /// Continues with the source that a control has produced.
    fn rewrite(&mut self, control: &Control, source: String) {
        let notice = self.notice_of(control);
        self.handle_setup(setup::Request::Continue(source.into()));

        if let Some(playground) = &mut self.playground {
            playground.has_own_changes = true;
            if let Some(replaced) = self.play.take_replaced() {
                let generation = self.play.data().generation;
                playground.experiment.compare_with(replaced, &self.play.text(), generation);
            }
        }
        if let Some(notice) = notice {
            self.notify(notice);
        }
        if *control == Control::Add(Addition::Group) {
            let declared = self.play.scenario().program.commands.iter().filter(|planned| {
                planned.at_ms == 0 && matches!(planned.command, Command::CreateGroup { .. })
            });
            self.state.group = declared.count() - 1;
        }
    }

    /// Returns what the user has to be told about a control that is about to rewrite the source.
    fn notice_of(&self, control: &Control) -> Option<Notice> {
        match control {
            Control::Clients(clients) => {
                let conversion = Conversion::of(&self.play.text(), *clients).ok()?;
                let core = self.play.data();
                let differences = conversion.differences(&core.session.world().shared.names);
                (!differences.is_empty()).then_some(Notice::NotCarriedOver(differences))
            }
            Control::Traffic(_) if !self.playground.as_ref()?.experiment.is_replaying => {
                let marks = &self.playground.as_ref()?.shared.report.marks;
                let last = marks.iter().rfind(|mark| !mark.is_scripted)?;
                (last.at_ms > self.play.now() + 1).then_some(Notice::FutureReplaced)
            }
            _ => None,
        }
    }

    /// Shows a notice until the run changes.
    fn notify(&mut self, notice: Notice) {
        if let Some(playground) = &mut self.playground {
            playground.notice = Some((notice, self.play.text()));
        }
    }

    /// Runs an action of the focus view, which opens the playground if it is not open.
    pub(super) fn act_in_playground(&mut self, commands: &[Command]) {
        self.start_playground();
        let now_ms = self.play.now();
        if let Some(playground) = &mut self.playground {
            playground.shared.skipped.retain(|skipped| skipped.end <= now_ms);
            playground.has_own_changes = true;
        }
        let replaced = self
            .with_present(|playground, now| playground.experiment.replace_future(now, commands));
        match replaced.flatten() {
            Some((source, at_ms)) => {
                self.reopen_at(&Version { text: source.into(), at_ms: None }, at_ms - 1);
                self.notify(Notice::FutureReplaced);
            }
            None => self.run_manual_action(Side::First, commands),
        }
        self.watch();
    }

    /// Uncovers the diagram and plays, after a control has been used.
    fn watch(&mut self) {
        if let Some(playground) = &mut self.playground {
            playground.known_text = Rc::clone(&self.play.scenario().text);
        }
        self.close_card();
        self.state.goes_on = false;
        self.play.resume();
    }

    fn skip_wait(&mut self) {
        let Some(until_ms) =
            self.playground.as_ref().and_then(|playground| playground.shared.report.wait_until_ms)
        else {
            return;
        };
        if self.play.is_playground() || until_ms > self.play.until_ms() {
            self.extend_beyond(until_ms);
        }
        let skipped = self.play.skip_to(until_ms);

        if let Some(playground) = &mut self.playground {
            playground.shared.skipped.retain(|earlier| earlier.end <= skipped.start);
            playground.shared.skipped.push(skipped);

            playground.commentary.announce_skip(self.settings.locale);
            playground.shared.report = Rc::clone(playground.commentary.report());
        }
        self.watch();
    }

    /// Moves the end of the run if it is near a time. That is no change to undo.
    fn extend_beyond(&mut self, at_ms: Ms) -> bool {
        let (text, until_ms) = (self.play.text(), self.play.until_ms());
        let longer = self
            .playground
            .as_mut()
            .and_then(|playground| playground.experiment.extended(&text, until_ms, at_ms));
        longer.map(|text| self.reopen(&Version { text: text.into(), at_ms: None })).is_some()
    }

    /// Keeps the run going and the report current. Returns whether to render.
    pub(super) fn follow_playground(&mut self) -> bool {
        self.start_playground();
        self.play.take_replaced();
        if self.play.is_seeking() {
            return false;
        }
        self.save_playground();
        // Before its declarations have run, a scenario has nothing to act on.
        self.play.run_declarations();
        let waiting = self.playground.as_mut().filter(|playground| !playground.waiting.is_empty());
        if let Some(control) = waiting.map(|playground| playground.waiting.remove(0)) {
            self.use_control(&control);
            self.frames.request();
            return true;
        }

        // A longer run is opened again, which would cut a passage short or change the editor's text.
        let is_editing = self.shows_workbench() && self.state.tab == Tab::Scenario;
        let is_endless = self.play.is_playground() && self.play.has_controls();
        let can_extend = is_endless && self.play.playhead().is_none() && !is_editing;
        let is_extended = can_extend && self.extend_beyond(self.play.now());
        let is_reported = !self.play.is_seeking() && self.update_report();
        self.open_awaited_fixes();
        is_extended || is_reported
    }

    pub(super) fn playground_context(&self) -> Option<Playground> {
        let playground = self.playground.as_ref()?;
        let notice = playground.notice.as_ref().filter(|(_, text)| *text == self.play.text());
        let has_steps = !self.play.scenario().program.beats.is_empty() && !self.is_challenge();
        Some(Playground {
            notice: notice.map(|(notice, _)| notice.clone()),
            lesson_stop: has_steps
                .then(|| playground.origin.as_ref().map_or(Stop::Outcome, |origin| origin.stop)),
            timeline_ms: if self.play.is_playground() {
                playground.shared.report.timeline_ms
            } else {
                self.play.until_ms()
            },
            ..playground.shared.clone()
        })
    }
}
