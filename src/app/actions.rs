//! Manual actions on a run (sends, faults, recoveries): injection, undo and the action menu.

use std::rc::Rc;

use lockstep_scenario::{extend_run, load, with_injected_commands};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::property::Property;
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;
use lockstep_view::stage::TokenState;

use super::link::Entry;
use super::playback::{Playback, SeekKind};
use super::slices::addressed;
use super::Root;
use crate::state::actions::{ActionMenu, LastAction, MenuKind};
use crate::state::msg::Msg;
use crate::state::seek::{Seek, Target};

/// Number of facts above which undo replays the run from its start, in slices. `Session::undo`
/// checks all remaining facts again and cannot be interrupted.
const MAX_UNDO_FACTS: usize = 300_000;

/// How long a run continues after a manual fault, in ms. A takeover can take the heartbeat timeout
/// of 120 s, followed by a rebalance.
const RECOVERY_MS: Ms = 180_000;

/// Returns the time of the last manual action from which the system recovers by a timeout.
fn last_fault_ms(session: &Session) -> Option<Ms> {
    let mut commands =
        session.injected().iter().filter_map(|i| session.journal().get(i.index as usize));
    let fault = commands.rfind(|(_, command)| {
        matches!(
            command,
            Command::StopConsumer { .. } | Command::StopBroker { .. } | Command::Cut { .. }
        ) || matches!(Property::of(command), Some(Property::DiskLost { .. }))
    });
    fault.map(|(at_ms, _)| *at_ms)
}

/// Scenario source with the manually injected commands written into it.
pub struct EditedSource {
    /// The edited source.
    pub text: Rc<str>,
    /// End time of the edited scenario, in ms.
    pub until_ms: Ms,
    /// Time of the first manual action, in ms.
    pub from_ms: Ms,
}

impl EditedSource {
    /// Returns `None` if the session has no injected commands.
    pub fn of(text: &str, session: &Session) -> Option<Self> {
        let first = session.injected().first()?.index as usize;
        let (from_ms, _) = *session.journal().get(first)?;
        let text = with_injected_commands(text, session);
        // Inserting commands into a valid scenario keeps it valid.
        let until_ms = load(&text).map_or(0, |program| program.until_ms);
        Some(Self { text: text.into(), until_ms, from_ms })
    }

    /// Extends the run until the system has had time to recover from the last manual fault.
    pub(super) fn with_recovery(self, session: &Session) -> Self {
        let Some(until_ms) = last_fault_ms(session).map(|at_ms| at_ms + RECOVERY_MS) else {
            return self;
        };
        match extend_run(&self.text, until_ms) {
            Ok(text) => Self { text: text.into(), until_ms: until_ms.max(self.until_ms), ..self },
            Err(_) => self,
        }
    }
}

impl Playback {
    /// Injects a command at the current time, or in the next millisecond if events of the current
    /// one have already run. Discards the recorded future.
    fn inject(&mut self, side: Side, command: &Command) -> LastAction {
        self.leave_passage();
        let now_ms = self.now();
        let mut core = self.core_of(side).write();
        let at_ms = core.session.do_at(now_ms, command.clone());
        core.generation += 1;
        let index = core.session.journal().len().saturating_sub(1) as u32;
        let refusal = core.session.world().shared.refusals.get(&index).cloned();
        drop(core);
        self.clock.set_now(at_ms as f64);
        if self.second.is_some() {
            // Bring the other run to the same time.
            self.runs(|runs| runs.seek_time(at_ms));
        }
        self.update_edited_source(side);
        LastAction { side, at_ms, command: Some(command.clone()), refusal }
    }

    /// Replaces the first run with one of the same scenario that has manual actions.
    pub(super) fn restart_with(&mut self, session: Session, at_ms: Ms) {
        let mut core = self.core.write();
        core.session = session;
        core.end_animation();
        core.generation += 1;
        drop(core);

        self.update_edited_source(Side::First);
        self.seek_time(at_ms);
    }

    /// Whether either run contains a manual action.
    fn has_manual_actions(&self) -> bool {
        let second = self.second.as_ref().and_then(|second| second.written.as_ref());
        self.written.as_ref().or(second).is_some()
    }

    /// Seeks to the event before the last manual action in a run, without moving the clock.
    fn rewind_for_undo(&mut self, side: Side) {
        let last = self.core_of(side).read().session.injected().last().copied();
        if let Some(last) = last {
            self.start_seek(Seek::of_run(side, Target::Event(last.after_event)), SeekKind::Action);
        }
    }

    /// Undoes the last manual action in a run. Returns false if there is none.
    fn undo(&mut self, side: Side) -> bool {
        let now_ms = self.now();
        let mut core = self.core_of(side).write();
        let session = &mut core.session;
        let Some((last, earlier)) = session.injected().split_last() else { return false };
        if session.facts().len() > MAX_UNDO_FACTS {
            let journal = session.journal()[..last.index as usize].to_vec();
            *session =
                Session::replay(session.seed(), session.model().clone(), journal, earlier.to_vec());
        } else {
            session.undo();
        }
        core.end_animation();
        core.generation += 1;
        drop(core);
        self.update_edited_source(side);
        self.start_seek(Seek::of_run(side, Target::Time(now_ms)), SeekKind::Action);
        true
    }
}

impl Root {
    /// Injects commands into a run and updates the URL.
    pub(super) fn run_manual_action(&mut self, side: Side, commands: &[Command]) {
        self.clear_future_violation(side);
        // Only the first action adds a history entry, so Back returns to the unmodified run.
        let entry = if self.play.has_manual_actions() || self.play.is_playground() {
            Entry::Same
        } else {
            Entry::New
        };
        if entry == Entry::New {
            self.save_position();
        }
        for command in commands {
            self.state.done = Some(Rc::new(self.play.inject(side, command)));
        }
        self.update_url(entry, Some(self.play.now()));
    }

    /// Undoes the last manual action.
    pub(super) fn undo(&mut self, side: Side) {
        self.play.rewind_for_undo(side);
        if !self.wait_for_seek(&addressed(side, Msg::TakeBack)) && self.play.undo(side) {
            self.clear_future_violation(side);
            let at_ms = self.play.now();
            self.state.done =
                Some(Rc::new(LastAction { side, at_ms, command: None, refusal: None }));
            self.update_url(Entry::Same, Some(at_ms));
        }
    }

    /// Deselects a violation that lies in the future, because it may not recur in the changed run.
    fn clear_future_violation(&mut self, side: Side) {
        let event = self.play.core_of(side).read().session.event();
        let stays =
            |told: &Rc<crate::state::selected_violation::SelectedViolation>| told.event() <= event;
        match (side, &mut self.comparison) {
            (Side::Second, Some(comparison)) => {
                comparison.told = comparison.told.take().filter(stays)
            }
            _ => self.state.told = self.state.told.take().filter(stays),
        }
    }

    /// Opens or closes the action menu. Playback pauses while it is open.
    pub(super) fn set_action_menu(&mut self, menu: Option<ActionMenu>) {
        let menu = menu.map(|menu| self.target_selection(menu));
        self.pause_while(menu.is_some());
        self.state.hands = menu;
    }

    /// Pauses when something opens, and resumes when it closes if the run was playing.
    pub(super) fn pause_while(&mut self, is_open: bool) {
        if is_open {
            self.state.goes_on |= self.play.clock.playing();
            self.play.clock.set_playing(false);
            self.play.settle();
        } else if std::mem::take(&mut self.state.goes_on) {
            self.play.clock.set_playing(true);
        }
    }

    /// Points a menu opened by a key or button at the selection of the focused run.
    fn target_selection(&self, menu: ActionMenu) -> ActionMenu {
        let comparison = self.comparison.as_ref();
        let general = !matches!(menu.what, MenuKind::To(_) | MenuKind::Send(Some(_)));
        let side = match comparison {
            Some(comparison) if general && menu.at.is_none() => comparison.focus,
            _ => menu.side,
        };
        let selected = match (side, comparison) {
            (Side::Second, Some(comparison)) => comparison.selection,
            _ => self.state.selection,
        };
        let what = match menu.what {
            MenuKind::Send(None) => MenuKind::Send(selected),
            MenuKind::Faults(None) => MenuKind::Faults(selected),
            what => what,
        };
        ActionMenu { what, side, ..menu }
    }

    /// Zooms the timeline to the time span of the facts that involve `subject`.
    pub(super) fn zoom(&mut self, side: Side, subject: Subject) {
        let core = self.play.core_of(side).read();
        let mut about = core
            .session
            .facts()
            .iter()
            .filter(|r| participants(&r.fact).holds(subject, &core.session.world().shared));
        let Some(first_ms) = about.next().map(|record| record.at_ms) else { return };
        let second = self.frame.pair.as_ref().filter(|_| side == Side::Second);
        let stage = &second.map_or(&self.frame, |pair| &pair.second).stage;
        let mut living = stage.tokens.iter().filter(|token| token.state != TokenState::Dead);
        // Waiting records no facts, so the span of a live message extends to the current time.
        let last_ms = match living.any(|token| Subject::Message(token.name.msg) == subject) {
            true => self.play.now(),
            false => about.next_back().map_or(first_ms, |record| record.at_ms),
        };
        let count = self.state.zoom.map_or(0, |(count, _)| count) + 1;
        self.state.zoom = Some((count, (first_ms, last_ms)));
    }
}
