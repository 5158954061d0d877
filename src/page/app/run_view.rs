//! What is selected and shown in one run, and the messages that address a run.

use std::rc::Rc;

use lockstep_sim::base::ids::TopicId;
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;

use super::App;
use super::address::Against;
use super::effect::Input;
use super::msg::{Msg, RunMsg, Tab};
use crate::playground::recent;
use crate::run::actions::ActionMenu;
use crate::run::selected_violation::SelectedViolation;

/// A comparison has one for each run.
#[derive(Default)]
pub(crate) struct RunView {
    pub selection: Option<Subject>,
    /// The violation that the panel explains.
    pub violation: Option<Rc<SelectedViolation>>,
    pub hover: Option<Subject>,
    pub lit: Rc<[Subject]>,
    /// Index of the consumer group on the diagram.
    pub group: usize,
    /// The topic on the diagram, if it is another than the group's.
    pub topic: Option<TopicId>,
    /// Size of the diagram, in CSS pixels.
    pub size: (u32, u32),
}

impl App {
    /// Returns the view of a run; `None` for the second outside a comparison.
    pub(super) fn view_of(&mut self, side: Side) -> Option<&mut RunView> {
        match side {
            Side::First => Some(&mut self.run_view),
            Side::Second => Some(&mut self.comparison.as_mut()?.view),
        }
    }

    /// Returns whether to render.
    pub(super) fn handle_run(&mut self, side: Side, msg: RunMsg) -> bool {
        let is_choice = matches!(msg, RunMsg::ChooseGroup(_) | RunMsg::ChooseTopic(_));
        if is_choice && side == Side::First {
            self.follower.chosen();
        }

        let Some(view) = self.view_of(side) else { return false };
        match msg {
            RunMsg::Hover(subject) if view.hover == subject => return false,
            RunMsg::Hover(subject) => {
                (view.hover, view.lit) = (subject, subject.into_iter().collect());
            }
            RunMsg::Light(subjects) => {
                (view.hover, view.lit) = (subjects.first().copied(), subjects)
            }
            RunMsg::Resized(width, height) if view.size == (width, height) => return false,
            RunMsg::Resized(width, height) => view.size = (width, height),
            RunMsg::ChooseGroup(group) => (view.group, view.topic) = (group, None),
            RunMsg::ChooseTopic(topic) => view.topic = Some(topic),
            RunMsg::Select(subject) => self.select(side, subject),
            RunMsg::SeekEvent(event) => self.play.seek_event(side, event),
            RunMsg::ShowActions(menu) => match side {
                // The menu has actions that a challenge does not allow.
                Side::First if menu.is_some() && self.shows_playground() && self.is_challenge() => {
                }
                Side::First => self.set_action_menu(menu),
                Side::Second => self.set_action_menu(menu.map(|menu| ActionMenu { side, ..menu })),
            },
            RunMsg::Explain(_)
            | RunMsg::Do(_)
            | RunMsg::Undo
            | RunMsg::Zoom(_)
            | RunMsg::RunText(_) => return self.send_to_chunk(Input::View(Msg::to_run(side, msg))),
        }
        true
    }

    /// Handles the messages that [`Self::handle_run`] passes to the chunk. Returns whether to render.
    pub(super) fn change_run(&mut self, (side, msg): (Side, RunMsg)) -> bool {
        match (side, msg) {
            (_, RunMsg::Explain(breach)) => self.explain_violation(side, &breach),
            (_, RunMsg::Zoom(subject)) => self.zoom(side, subject),
            (_, RunMsg::Do(commands)) if self.comparison.is_none() => {
                self.act_in_playground(&commands);
            }
            (_, RunMsg::Do(commands)) => self.run_manual_action(side, &commands),
            (Side::First, RunMsg::Undo) if self.play.history().can_undo() => self.undo_change(),
            (_, RunMsg::Undo) => self.undo(side),
            (Side::First, RunMsg::RunText(text)) => {
                let is_changed = text != self.play.text();
                if self.run_edited(&text) && is_changed {
                    self.record_version(None);
                }
            }
            (Side::Second, RunMsg::RunText(text)) => {
                // Back returns to the previous source.
                self.repeat_history_entry();
                recent::record(&text, recent::Status::Run, (self.host.date)() as u64);
                self.compare(Against::Text(text));
            }
            (_, msg) => return self.handle_run(side, msg),
        }
        true
    }

    /// Selects a subject in one run, and its counterpart in the other.
    pub(super) fn select(&mut self, side: Side, subject: Option<Subject>) {
        // Outside the workbench, every selection has a card.
        let opens_card =
            self.shows_playground() && !self.shows_workbench() && self.run_view.selection.is_none();
        if side == Side::First && (subject.is_none() || opens_card) {
            self.pause_while(subject.is_some());
        }

        let counterpart = self.comparison.as_mut().and_then(|pair| pair.select(side, subject));
        for each in Side::BOTH {
            if let Some(view) = self.view_of(each) {
                view.selection = if each == side { subject } else { counterpart };
                // A selection replaces the violation shown in the panel.
                view.violation = None;
            }
        }
    }

    /// Seeks to a violation and shows its report in the panel.
    fn explain_violation(&mut self, side: Side, breach: &Breach) {
        self.play.seek_event(side, breach.event);
        if self.wait_for_seek(&Msg::to_run(side, RunMsg::Explain(*breach))) {
            return;
        }

        let violation = SelectedViolation::of(&self.play.handle(side).read(), breach).map(Rc::new);
        if let Some(view) = self.view_of(side) {
            view.violation = violation;
            (view.group, view.topic) = (breach.group.map_or(view.group, |id| id.index()), None);
        }
        if let Some(comparison) = &mut self.comparison {
            comparison.focus = side;
        }
        self.state.open_tab(Tab::Why);
    }
}
