//! The runs that an address or the browser's storage names: a ready question, the last run, and the
//! run that a reload or the Back button returns to.

use crate::app::App;
use crate::app::address::Start;
use crate::playground::{Notice, Question, SavedRun};

impl App {
    pub(super) fn ask_by_id(&mut self, id: String) {
        self.control(|controller, player| match Question::with_id(&id) {
            Some(question) => controller.ask(player, question),
            None => controller.notify(player, Notice::UnknownQuestion(id)),
        });
    }

    pub(super) fn offer_last_run(&mut self) {
        if !self.host.is_embedded() && SavedRun::last().is_some() {
            self.control(|controller, player| controller.notify(player, Notice::LastRun));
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

        self.close_card();
        self.play.resume();
    }

    /// Restores what the address lacks, if this tab has shown its run before.
    pub(super) fn restore_playground(&mut self) -> bool {
        if !self.is_own_entry() || !self.play.is_interactive() {
            return false;
        }

        let Some(saved) = SavedRun::of_source(&self.play.text()) else { return false };
        self.resume_saved(saved);
        true
    }

    /// Whether this tab has written the address.
    pub(super) fn is_own_entry(&self) -> bool {
        self.address.run().is_some_and(|link| matches!(link.at, Some(Start::Revisit(_))))
    }

    fn resume_saved(&mut self, saved: SavedRun) {
        saved.document.into_iter().for_each(|id| self.set_document(id));
        self.begin_playground(saved.start.clone(), saved.origin.clone());
        self.control(|controller, player| controller.restore(player, saved));
    }

    /// Stores the run if it has changed.
    pub(super) fn save_playground(&mut self) {
        let text = self.play.text();
        let is_challenge = self.is_challenge();
        let Some(playground) = self.playground.as_deref_mut() else { return };

        let has_history = self.play.is_playground() || self.play.history().can_undo();
        if playground.saved_text == text || self.host.is_embedded() || !has_history {
            return;
        }
        playground.saved_text = text;

        let controller = &playground.controller;
        let is_last_run =
            controller.is_own_work(&self.play) && self.play.is_playground() && !is_challenge;
        let saved = controller.saved_run(&self.play, playground.origin.clone());
        SavedRun { document: Some(self.state.document.id), ..saved }.save(is_last_run);
    }
}
