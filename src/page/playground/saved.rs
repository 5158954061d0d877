//! What the playground stores beside its address: for the tab, what Undo, Reset and the way back need;
//! for the browser, the last run.

use serde::{Deserialize, Serialize};

use super::fix::TriedFix;
use crate::base::document::DocumentId;
use crate::base::history::Version;
use crate::base::storage;
use crate::base::storage::{Area, File, Kind};
use crate::lesson::slides::Slide;
use crate::lesson::stops::Stop;

/// Session storage keys of this visit to the playground, and of the one before it.
const CURRENT: &str = "lockstep.playground";
const PREVIOUS: &str = "lockstep.playground.previous";
/// Local storage key.
const LAST_RUN: &str = "lockstep.last-run";

/// The total size of the sources that Undo can restore after a reload.
const MAX_UNDO_BYTES: usize = 200_000;

const RUN: Kind = Kind {
    area: Area::Shared,
    merge: |ours, _| Some(ours.to_owned()),
    export: |_, value| match SavedRun::parse(value) {
        Some(saved) => File::titled(&saved.run.text, "scn"),
        None => File::titled(value, "json"),
    },
};

/// The position in a lesson or a presentation from which the playground was opened.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Origin {
    pub version: Version,
    /// Empty unless `version` is an unchanged lesson. Another tab could not tell that from the text.
    pub lesson_id: String,
    /// The learner's answers, as printed.
    pub answers: String,
    pub stop: Stop,
    pub slide: Option<Slide>,
    pub slide_number: Option<usize>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct SavedRun {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub document: Option<DocumentId>,
    pub run: Version,
    /// The run to which Reset returns.
    pub start: Version,
    /// The same for a scenario that this one has replaced, and that Undo brings back.
    pub other_start: Option<Version>,
    pub origin: Option<Origin>,
    /// The versions that Undo restores, oldest first.
    pub past: Vec<Version>,
    /// The fix that the next Undo removes.
    pub fix: Option<TriedFix>,
    /// The positions among [`Self::versions`] of the attempts at a challenge that are not the
    /// user's own.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub aided: Vec<usize>,
}

impl SavedRun {
    /// Iterates over the run and its earlier versions, newest first.
    pub(crate) fn versions(&self) -> impl Iterator<Item = &Version> {
        [&self.run].into_iter().chain(self.past.iter().rev())
    }

    fn parse(value: &str) -> Option<Self> {
        serde_json::from_str(value).ok()
    }

    /// Returns this tab's record of the run with a source.
    pub(crate) fn of_source(text: &str) -> Option<Self> {
        let stored =
            [CURRENT, PREVIOUS].into_iter().filter_map(|key| storage::read(Area::Tab, key));
        stored.filter_map(|value| Self::parse(&value)).find(|saved| *saved.run.text == *text)
    }

    /// Whether this tab has the record of any run.
    pub(crate) fn is_in_tab() -> bool {
        storage::read(Area::Tab, CURRENT).is_some()
    }

    /// Returns the run that the user last changed, in any tab.
    pub(crate) fn last() -> Option<Self> {
        Self::parse(&storage::read(Area::Shared, LAST_RUN)?)
    }

    /// Keeps the tab's record for the Back button, because another visit begins.
    pub(crate) fn begin_visit() {
        if let Some(value) = storage::read(Area::Tab, CURRENT) {
            storage::write_marker(Area::Tab, PREVIOUS, &value);
        }
    }

    /// Stores it for the tab, and if `is_last_run` also for the browser.
    pub(crate) fn save(mut self, is_last_run: bool) {
        let mut bytes = 0;
        let too_old = self.past.iter().rposition(|version| {
            bytes += version.text.len();
            bytes > MAX_UNDO_BYTES
        });
        if let Some(index) = too_old {
            self.past.drain(..=index);
        }
        storage::write_marker(Area::Tab, CURRENT, &self.to_json());

        if is_last_run {
            self.past.clear();
            self.fix = None;
            storage::write(&RUN, LAST_RUN, &self.to_json());
        }
    }

    fn to_json(&self) -> String {
        // Strings and integers always serialize.
        serde_json::to_string(self).unwrap_or_default()
    }
}
