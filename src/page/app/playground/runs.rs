//! Changing between the playground's runs: ready questions, the last run, and the run that a reload
//! or the Back button returns to.

use std::rc::Rc;

use crate::app::link::Link;
use crate::app::Root;
use crate::platform::embed::is_embedded;
use crate::state::history::{History, Version};
use crate::state::msg::Start;
use crate::state::playground::context::Notice;
use crate::state::playground::{
    Clients, Experiment, Question, SavedRun, NEW_SHOP, STARTER_READY_MS,
};
use crate::state::storage::title_of;

impl Root {
    pub(super) fn ask_by_id(&mut self, id: String) {
        match Question::with_id(&id) {
            Some(question) => self.ask(question),
            None => self.notify(Notice::UnknownQuestion(id)),
        }
    }

    pub(super) fn ask(&mut self, question: Question) {
        let chosen =
            self.playground.as_ref().and_then(|playground| playground.shared.report.board.clients);
        let Some((source, at_ms)) = question.scenario(chosen.unwrap_or(Clients::Remoting)) else {
            return;
        };
        let start = Version { text: NEW_SHOP.into(), at_ms: Some(STARTER_READY_MS) };

        self.replace_run(&Version { text: source.into(), at_ms: Some(at_ms) }, start);
        self.watch();
    }

    pub(super) fn offer_last_run(&mut self) {
        if !is_embedded() && SavedRun::last().is_some() {
            self.notify(Notice::LastRun);
        }
    }

    pub(super) fn continue_last_run(&mut self) {
        let Some(last) = SavedRun::last() else { return };
        let own = SavedRun::of_source(&last.run.text);

        // The lesson that the run continues has to be known before its edited version opens.
        let (id, text) = match &last.origin {
            Some(origin) => (&*origin.lesson_id, &origin.version.text),
            None => ("", &last.start.text),
        };
        self.run(id, text, Some(Start::Instant(0)));
        self.reopen(&last.run);
        self.resume_saved(own.unwrap_or(last));
        self.watch();
    }

    /// Opens another run as a change that can be undone. Reset then leads to `start`.
    fn replace_run(&mut self, run: &Version, start: Version) {
        let replaced = self.version();
        let Some(playground) = self.playground.as_deref_mut() else { return };
        playground.shared.skipped.clear();
        playground.has_own_changes = false;
        playground.experiment.is_replaying = false;
        if title_of(&playground.start.text) != title_of(&start.text) {
            playground.other_start = Some(start);
        }

        self.reopen(run);
        self.play.end_animation();
        self.record(replaced);
    }

    /// Changes the script when a ready question or its undoing has replaced the scenario.
    pub(super) fn follow_scenario(&mut self) {
        let text = self.play.text();
        let Some(playground) = self.playground.as_deref_mut() else { return };
        let Some(other) = &mut playground.other_start else { return };

        if title_of(&other.text) == title_of(&text) {
            std::mem::swap(other, &mut playground.start);
            playground.experiment = Experiment::new(&playground.start.text);
            playground.shared.task = None;
        }
    }

    /// Restores what the address lacks, if this tab has shown its run before.
    pub(super) fn restore_playground(&mut self) -> bool {
        let is_revisit =
            Link::of_page().is_some_and(|link| matches!(link.at, Some(Start::Stood(_))));
        if !is_revisit || !self.play.is_interactive() {
            return false;
        }

        let Some(saved) = SavedRun::of_source(&self.play.text()) else { return false };
        self.resume_saved(saved);
        true
    }

    fn resume_saved(&mut self, saved: SavedRun) {
        self.begin_playground(saved.start, saved.origin);
        self.setup.history = History::with_past(saved.past);
        if let Some(playground) = &mut self.playground {
            playground.known_text = Rc::clone(&self.play.scenario().text);
            playground.other_start = saved.other_start;
            if let Some(fix) = saved.fix {
                playground.experiment.resume_fix(fix, &saved.run.text);
            }
        }
    }

    /// Stores the run if it has changed.
    pub(super) fn save_playground(&mut self) {
        let run = self.version();
        let is_challenge = self.is_challenge();
        let Some(playground) = self.playground.as_deref_mut() else { return };
        let has_history = self.play.is_playground() || self.setup.history.can_undo();
        if playground.saved_text == run.text || is_embedded() || !has_history {
            return;
        }

        // Watching a ready question, or a Reset, does not displace the user's own work.
        let is_own_work = playground.has_own_changes && run.text != playground.start.text;
        let is_last_run = is_own_work && self.play.is_playground() && !is_challenge;
        playground.saved_text = Rc::clone(&run.text);

        let saved = SavedRun {
            fix: playground.experiment.tried_fix(&run.text),
            run,
            start: playground.start.clone(),
            other_start: playground.other_start.clone(),
            origin: playground.origin.clone(),
            past: self.setup.history.past().to_vec(),
        };
        saved.save(is_last_run);
    }
}
