//! Opening other versions of the source, and returning to earlier ones.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_view::compare::Side;

use super::{Effect, Player, SecondRun};
use crate::base::history::{History, Version};
use crate::lesson::scenario::Scenario;
use crate::run::actions::LastAction;

impl Player {
    pub(crate) fn history(&self) -> &History {
        &self.history
    }

    pub(crate) fn set_history(&mut self, history: History) {
        self.history = history;
    }

    /// Returns the current source and time.
    pub(crate) fn version(&self) -> Version {
        Version { text: self.text(), at_ms: Some(self.now()) }
    }

    /// Lets Undo return to a version, unless that has the current source.
    pub(crate) fn record(&mut self, replaced: Version) {
        if replaced.text != self.text() {
            self.history.record(replaced);
        }
    }

    /// Opens another version of the source, unless it is invalid. Playback and any comparison
    /// continue; so do the selection and the bookmarks, unless the version has its own time.
    pub(crate) fn reopen(&mut self, version: &Version) {
        self.reopen_at(version, version.at_ms.unwrap_or(self.now()));
    }

    /// Like [`Self::reopen`], at another time than the present.
    pub(super) fn reopen_at(&mut self, version: &Version, at_ms: Ms) {
        let Ok(scenario) = Scenario::of_own(&version.text, &self.scenario) else { return };

        let replaced = self.text();
        let was_playing = self.is_playing();
        let second = self.second().map(SecondRun::text);
        let keeps_selection = version.at_ms.is_none();
        // Back returns to the unmodified lesson.
        let is_new_entry =
            !self.scenario.id.is_empty() && self.edited().is_none() && !self.is_playground();

        let bookmarks = std::mem::take(&mut self.bookmarks);
        self.open(Rc::new(scenario));
        if keeps_selection {
            self.bookmarks = bookmarks;
        }
        self.jump_to(at_ms);
        self.set_playing(was_playing);

        self.effects.push(Effect::Reopened { replaced, keeps_selection });
        self.effects.push(Effect::Address { at_ms: self.now(), is_new_entry });
        self.effects.extend(second.map(Effect::Compare));
    }

    /// Continues at the present with an edited source, as a change that can be undone.
    pub(crate) fn continue_with(&mut self, source: Rc<str>) {
        let replaced = self.text();
        self.reopen(&Version { text: source, at_ms: None });
        self.record_edit(replaced);
    }

    /// Records a change that Undo removes without moving the clock.
    pub(crate) fn record_edit(&mut self, replaced: Rc<str>) {
        self.record(Version { text: Rc::clone(&replaced), at_ms: None });
        self.effects.push(Effect::Edited { replaced });
    }

    /// Injects commands into a run at the current time.
    pub(crate) fn run_action(&mut self, side: Side, commands: &[Command]) {
        // Only the first action adds an entry, so Back returns to the unmodified run.
        let is_new_entry = !self.has_manual_actions() && !self.is_playground();
        let kept_events = self.owner(side).read().session.event();
        let Some(action) = self.act(side, commands) else { return };

        self.effects.push(Effect::Address { at_ms: action.at_ms, is_new_entry });
        self.effects.push(Effect::Acted { action: Rc::new(action), kept_events });
    }

    /// Removes the last manual action of a run. Returns false if there is none, or if the run has
    /// to finish a seek to that action first.
    pub(crate) fn undo_action(&mut self, side: Side) -> bool {
        self.rewind_for_undo(side);
        if self.is_seeking() || !self.undo(side) {
            return false;
        }

        self.effects.push(Effect::Address { at_ms: self.now(), is_new_entry: false });
        self.report_undo(side);
        true
    }

    /// Returns to the version before the last change.
    pub(crate) fn undo_change(&mut self) {
        if let Some(version) = self.history.undo(self.text(), self.now()) {
            self.return_to(&version);
        }
    }

    pub(crate) fn redo_change(&mut self) {
        if let Some(version) = self.history.redo(self.text(), self.now()) {
            self.reopen(&version);
        }
    }

    pub(super) fn return_to(&mut self, version: &Version) {
        // Removing injected commands is cheaper than replaying the run, unless it needs a long seek.
        while self.text() != version.text && self.edited().is_some() && !self.is_seeking() {
            self.undo_action(Side::First);
        }
        if self.text() != version.text {
            self.reopen(version);
        }

        self.report_undo(Side::First);
    }

    fn report_undo(&mut self, side: Side) {
        let action = LastAction { side, at_ms: self.now(), command: None, refusal: None };
        let kept_events = self.owner(side).read().session.event();
        self.effects.push(Effect::Acted { action: Rc::new(action), kept_events });
    }
}
