//! Requests for manual actions on a run (sends, faults, recoveries), their undo and the action menu.

use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;
use lockstep_view::diagram::TokenState;

use super::App;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::run::actions::{ActionMenu, MenuKind};

impl App {
    /// Injects commands into a run of a comparison.
    pub(super) fn run_manual_action(&mut self, side: Side, commands: &[Command]) {
        self.save_unchanged_position();

        let replaced = self.play.text();
        self.play.run_action(side, commands);
        if side == Side::First {
            self.play.record_edit(replaced);
        }
        self.apply_effects();
    }

    /// Undoes the last manual action.
    pub(super) fn undo(&mut self, side: Side) {
        if !self.play.undo_action(side) {
            self.wait_for_seek(&Msg::to_run(side, RunMsg::Undo));
        }
        self.apply_effects();
    }

    /// Deselects a violation after an event, because it may not recur in the changed run.
    pub(super) fn deselect_violation_after(&mut self, side: Side, event: u32) {
        if let Some(view) = self.view_of(side) {
            view.violation.take_if(|violation| violation.event() > event);
        }
    }

    /// Opens or closes the action menu. Playback pauses while it is open.
    pub(super) fn set_action_menu(&mut self, menu: Option<ActionMenu>) {
        let menu = menu.map(|menu| self.target_selection(menu));
        self.pause_while(menu.is_some());
        self.state.action_menu = menu;
    }

    /// Pauses when something opens, and resumes when it closes if the run was playing.
    pub(super) fn pause_while(&mut self, is_open: bool) {
        if is_open {
            self.state.goes_on |= self.play.is_playing();
            self.play.pause_at_rest();
        } else if std::mem::take(&mut self.state.goes_on) {
            self.play.resume();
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
            (Side::Second, Some(comparison)) => comparison.view.selection,
            _ => self.run_view.selection,
        };
        let what = match menu.what {
            MenuKind::Send(None) => MenuKind::Send(selected),
            what => what,
        };
        ActionMenu { what, side, ..menu }
    }

    /// Zooms the timeline to the time span of the facts that involve `subject`.
    pub(super) fn zoom(&mut self, side: Side, subject: Subject) {
        let core = self.play.handle(side).read();
        let mut about = core
            .session
            .facts()
            .iter()
            .filter(|r| participants(&r.fact).holds(subject, &core.session.world().shared));
        let Some(first_ms) = about.next().map(|record| record.at_ms) else { return };
        let second = self.frame.pair.as_ref().filter(|_| side == Side::Second);
        let diagram = &second.map_or(&self.frame, |pair| &pair.second).diagram;
        let mut living = diagram.tokens.iter().filter(|token| token.state != TokenState::Dead);
        // Waiting records no facts, so the span of a live message extends to the current time.
        let last_ms = match living.any(|token| Subject::Message(token.name.msg) == subject) {
            true => self.play.now(),
            false => about.next_back().map_or(first_ms, |record| record.at_ms),
        };
        let count = self.state.zoom.map_or(0, |(count, _)| count) + 1;
        self.state.zoom = Some((count, (first_ms, last_ms)));
    }
}
