//! Deciding whether an opened source is a version of the user's document, or another one.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::App;
use super::address::Start;
use crate::base::document::{Document, DocumentId};
use crate::playground::recent;

/// Whether a source was pasted over the one that it replaces: most of its lines are new.
pub(super) fn is_other_scenario(replaced: &str, source: &str) -> bool {
    let known: BTreeSet<&str> = replaced.lines().collect();
    let lines = || source.lines().filter(|line| !line.is_empty());
    2 * lines().filter(|line| known.contains(line)).count() < lines().count()
}

impl App {
    /// Makes the open source a new document.
    pub(super) fn begin_document(&mut self) {
        self.last_document = ((self.host.date)() as u64).max(self.last_document + 1);
        self.set_document(DocumentId(self.last_document));
    }

    pub(super) fn set_document(&mut self, id: DocumentId) {
        if id != self.state.document.id {
            self.state.document = Document { id, opened: self.play.text() };
        }
    }

    /// Returns to the document of which the open source is a recent version, if there is one.
    pub(super) fn recognize_document(&mut self) {
        if let Some(id) = recent::document_of(&self.play.text()) {
            self.set_document(id);
        }
    }

    /// Like [`Self::run`], for an edit of the open source.
    pub(super) fn run_version(&mut self, text: &str, at: Option<Start>) -> bool {
        let document = self.state.document.clone();
        let runs = self.run("", text, at);
        if runs {
            self.state.document = document;
            self.recognize_document();
        }
        runs
    }

    /// Adds the user's own scenario to the recent ones, in place of its `earlier` version if that was
    /// added in the same way.
    pub(super) fn add_to_recent(&mut self, earlier: Option<&Rc<str>>) {
        let text = self.play.text();
        let is_lesson = self.play.scenario().lesson_id().is_some() && !self.play.is_playground();
        if is_lesson || earlier == Some(&text) {
            return;
        }

        let recorded = self.setup.recorded.replace(text);
        self.record_version(recorded.filter(|recorded| Some(recorded) == earlier).as_deref());
    }

    pub(super) fn record_version(&self, earlier: Option<&str>) {
        let now_ms = (self.host.date)() as u64;
        recent::record_version(self.state.document.id, earlier, &self.play.text(), now_ms);
    }
}
