//! Changing between runs: ready questions, and runs that were stored.

use std::rc::Rc;

use super::{Controller, Player};
use crate::base::history::{History, Version};
use crate::base::storage::title_of;
use crate::playground::{
    Clients, Experiment, NEW_SHOP, Origin, Question, STARTER_READY_MS, SavedRun,
};

impl Controller {
    /// Plays a ready question in place of the run, as a change that can be undone.
    pub(crate) fn ask(&mut self, player: &mut Player, question: Question) {
        let clients = self.report().board.clients.unwrap_or(Clients::Remoting);
        let Some((source, at_ms)) = question.scenario(clients) else { return };

        self.has_own_changes = false;
        self.experiment.is_replaying = false;
        if title_of(&self.start.text) != title_of(NEW_SHOP) {
            let shop = Version { text: NEW_SHOP.into(), at_ms: Some(STARTER_READY_MS) };
            self.other_start = Some(shop);
        }

        let replaced = player.version();
        player.reopen(&Version { text: source.into(), at_ms: Some(at_ms) });
        player.record(replaced);
        self.watch(player);
    }

    /// Changes the script when a ready question or its undoing has replaced the scenario.
    pub(crate) fn follow_scenario(&mut self, player: &Player) {
        let Some(other) = &mut self.other_start else { return };

        if title_of(&other.text) == title_of(&player.text()) {
            std::mem::swap(other, &mut self.start);
            self.experiment = Experiment::new(&self.start.text);
            self.task = None;
        }
    }

    /// Restores the Undo history and the tried fix of a stored run, which the player has open.
    pub(crate) fn restore(&mut self, player: &mut Player, saved: SavedRun) {
        for (age, version) in saved.versions().enumerate() {
            if !saved.aided.contains(&age) {
                self.accept_as_own(Rc::clone(&version.text));
            }
        }

        player.set_history(History::with_past(saved.past));
        self.known_text = Rc::clone(&player.scenario.text);
        self.other_start = saved.other_start;

        if let Some(fix) = saved.fix {
            self.experiment.resume_fix(fix, &saved.run.text);
        }
    }

    /// Lets an attempt at a challenge count that was made before a reload.
    pub(crate) fn accept_as_own(&mut self, text: Rc<str>) {
        self.experiment.authorship.accept(text);
    }

    /// Returns the state that a reload needs.
    pub(crate) fn saved_run(&self, player: &Player, origin: Option<Origin>) -> SavedRun {
        let run = player.version();
        let mut saved = SavedRun {
            fix: self.experiment.tried_fix(&run.text),
            document: None,
            run,
            start: self.start.clone(),
            other_start: self.other_start.clone(),
            origin,
            past: player.history.past().to_vec(),
            aided: Vec::new(),
        };

        let versions = saved.versions().enumerate();
        let aided = versions.filter(|(_, one)| self.experiment.authorship.is_unproven(&one.text));
        saved.aided = aided.map(|(age, _)| age).collect();
        saved
    }

    /// Whether the run is the user's own work. A ready question or a Reset is not.
    pub(crate) fn is_own_work(&self, player: &Player) -> bool {
        self.has_own_changes && player.text() != self.start.text
    }
}
