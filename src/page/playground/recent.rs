//! Recent scenarios: the texts that were in the editor or made in the playground, in any tab.
//! The storage key of each is the hash of its text, so tabs do not overwrite each other's entries.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use lockstep_scenario::without_notes;
use lockstep_sim::base::hash::StableHasher;

use crate::base::document::DocumentId;
use crate::base::storage;
use crate::base::storage::{Area, File, Kind, title_of};

pub(crate) const PREFIX: &str = "lockstep.recent.";

/// Limits on the number and total size of older versions and discarded drafts.
const MAX_ENTRIES: usize = 20;
const MAX_BYTES: usize = 500_000;

const RECENT: Kind = Kind {
    area: Area::Shared,
    merge: |ours, _| Some(ours.to_owned()),
    export: |_, value| File::titled(&Entry::parse(value).text, "scn"),
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Status {
    /// Not run yet. Only the user removes such an entry.
    Draft,
    Run,
    /// Discarded by the user without being run.
    Discarded,
}

const STATUSES: [(Status, &str); 3] =
    [(Status::Draft, "draft"), (Status::Run, "run"), (Status::Discarded, "discarded")];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Entry {
    pub status: Status,
    /// Time of the last change, in ms since the Unix epoch.
    pub at_ms: u64,
    /// `None` until it is run, and in format 1.
    document: Option<DocumentId>,
    pub text: String,
}

impl Entry {
    /// Parses a line such as `run 1700000000000 1699999990000` and the text after it. A value without
    /// such a line is a draft as a whole.
    fn parse(value: &str) -> Self {
        let parsed = || {
            let (header, text) = value.split_once('\n')?;
            let mut words = header.split(' ');
            let word = words.next()?;
            let (status, _) = STATUSES.into_iter().find(|(_, known)| *known == word)?;
            let at_ms = words.next()?.parse().ok()?;
            let document = words.next().and_then(|id| id.parse().ok()).map(DocumentId);
            Some(Self { status, at_ms, document, text: text.to_owned() })
        };
        let whole = || Self { status: Status::Draft, at_ms: 0, document: None, text: value.into() };
        parsed().unwrap_or_else(whole)
    }

    fn save(&self) {
        if self.text.trim().is_empty() {
            return;
        }

        let word =
            STATUSES.iter().find(|(known, _)| *known == self.status).map_or("", |(_, word)| word);
        let document = self.document.map(|id| format!(" {}", id.0)).unwrap_or_default();
        let value = format!("{word} {}{document}\n{}", self.at_ms, self.text);
        let is_discarded = self.status == Status::Discarded;
        let write = if is_discarded { storage::write_quietly } else { storage::write };
        write(&RECENT, &key(&self.text), &value);

        if self.status != Status::Draft {
            remove_old_versions();
        }
    }
}

fn key(text: &str) -> String {
    format!("{PREFIX}{:016x}", StableHasher::of(&text))
}

fn entry_of(text: &str) -> Option<Entry> {
    Some(Entry::parse(&storage::read(Area::Shared, &key(text))?))
}

fn status_of(text: &str) -> Option<Status> {
    Some(entry_of(text)?.status)
}

/// Returns the document of which a text is a version.
pub(crate) fn document_of(text: &str) -> Option<DocumentId> {
    entry_of(text)?.document
}

/// Returns the entries with their keys, newest first.
pub(crate) fn entries() -> Vec<(String, Entry)> {
    let entry = |key: String| {
        let entry = Entry::parse(&storage::read(Area::Shared, &key)?);
        Some((key, entry))
    };
    let mut entries: Vec<_> =
        storage::keys(Area::Shared, PREFIX).into_iter().filter_map(entry).collect();
    entries.sort_by_key(|(_, entry)| Reverse(entry.at_ms));
    entries
}

/// Returns the user's own version of a source from a link, which has no notes or comments.
pub(crate) fn with_notes(public: &str) -> Option<String> {
    let runs = entries().into_iter().filter(|(_, entry)| entry.status == Status::Run);
    let mut namesakes =
        runs.map(|(_, entry)| entry.text).filter(|text| title_of(text) == title_of(public));
    namesakes.find(|text| without_notes(text).as_deref().unwrap_or(text) == public)
}

/// Whether there is an entry with a text other than this one.
pub(crate) fn has_other_than(text: &str) -> bool {
    let own = key(text);
    storage::keys(Area::Shared, PREFIX).iter().any(|key| *key != own)
}

/// Adds a draft or changes its status. A text that has been run keeps that status, and a blank one
/// is ignored.
pub(crate) fn record(text: &str, status: Status, now_ms: u64) {
    let run = entry_of(text).filter(|known| known.status == Status::Run);
    let (status, document) = run.map_or((status, None), |run| (run.status, run.document));
    Entry { status, at_ms: now_ms, document, text: text.to_owned() }.save();
}

/// Adds a draft unless it is listed.
pub(crate) fn include(draft: &str, now_ms: u64) {
    if status_of(draft).is_none() {
        record(draft, Status::Draft, now_ms);
    }
}

/// Records an edit of a draft, whose entry the new one replaces. `None` is the unedited source.
pub(crate) fn edit(old: Option<&str>, new: Option<&str>, now_ms: u64) {
    if let Some(new) = new {
        record(new, Status::Draft, now_ms);
    }
    let is_replaced = |old: &&str| Some(*old) != new && status_of(old) == Some(Status::Draft);
    let Some(old) = old.filter(is_replaced) else { return };
    let is_saved = |text| storage::is_saved(Area::Shared, &key(text));
    match new {
        Some(new) if new.trim().is_empty() => record(old, Status::Discarded, now_ms),
        // The last version that fitted into storage remains.
        Some(new) if is_saved(old) && !is_saved(new) => {}
        _ => storage::remove(Area::Shared, &key(old)),
    }
}

/// Records a source that has been run. It replaces `earlier` if that is a version of the same
/// document.
pub(crate) fn record_version(document: DocumentId, earlier: Option<&str>, text: &str, now_ms: u64) {
    let document = Some(document);
    Entry { status: Status::Run, at_ms: now_ms, document, text: text.to_owned() }.save();

    let is_saved = storage::is_saved(Area::Shared, &key(text)) && status_of(text).is_some();
    let is_replaced = |earlier: &&str| *earlier != text && document_of(earlier) == document;
    // The last version that fitted into storage remains.
    let is_needed = |earlier: &str| !is_saved && storage::is_saved(Area::Shared, &key(earlier));
    if let Some(earlier) = earlier.filter(is_replaced).filter(|earlier| !is_needed(earlier)) {
        storage::remove(Area::Shared, &key(earlier));
    }
}

/// Applies the limits. The last stored version of a document stays, under each title that it has had.
fn remove_old_versions() {
    let all = entries();
    let mut seen = BTreeSet::new();
    let old = all.iter().filter(|(key, entry)| match (entry.status, entry.document) {
        (Status::Draft, _) | (Status::Run, None) => false,
        (Status::Discarded, _) => true,
        (Status::Run, Some(document)) => {
            let name = (document, title_of(&entry.text));
            storage::is_saved(Area::Shared, key) && !seen.insert(name)
        }
    });

    let mut bytes = 0;
    for (index, (key, entry)) in old.enumerate() {
        bytes += entry.text.len();
        if index >= MAX_ENTRIES || (index > 0 && bytes > MAX_BYTES) {
            storage::remove(Area::Shared, key);
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::base::storage::in_memory::{in_other_tab, set, set_full};

    const DOCUMENT: DocumentId = DocumentId(1);

    fn listed() -> Vec<(Status, String)> {
        entries().into_iter().map(|(_, entry)| (entry.status, entry.text)).collect()
    }

    #[test]
    fn typing_keeps_one_entry_for_each_draft() {
        edit(None, Some("a"), 1);
        in_other_tab(|| edit(None, Some("x"), 2));
        edit(Some("a"), Some("ab"), 3);
        assert_eq!(listed(), [(Status::Draft, "ab".into()), (Status::Draft, "x".into())]);
        edit(Some("ab"), None, 4);
        assert_eq!(listed(), [(Status::Draft, "x".into())]);
        assert!(has_other_than("ab") && !has_other_than("x"));
    }

    #[test]
    fn editing_a_text_that_was_run_or_clearing_a_draft_keeps_it() {
        record_version(DOCUMENT, None, "a", 1);
        record("a", Status::Draft, 2);
        edit(Some("a"), Some("ab"), 3);
        edit(Some("ab"), Some(""), 4);
        assert_eq!(listed(), [(Status::Discarded, "ab".into()), (Status::Run, "a".into())]);
    }

    #[test]
    fn a_version_replaces_the_earlier_one_only_once_it_is_saved() {
        record_version(DOCUMENT, None, "a", 1);
        record_version(DOCUMENT, Some("a"), "b", 2);
        assert_eq!(listed(), [(Status::Run, "b".into())]);
        set_full(true);
        record_version(DOCUMENT, Some("b"), "c", 3);
        assert_eq!(in_other_tab(listed), [(Status::Run, "b".into())]);
    }

    #[test]
    fn the_limits_remove_only_older_versions() {
        let kept = ["a draft", "another document", "format 1", "title Old\n"];
        record(kept[0], Status::Draft, 0);
        record_version(DocumentId(2), None, kept[1], 0);
        set(Area::Shared, &key(kept[2]), "run 0\nformat 1");
        record_version(DOCUMENT, None, kept[3], 0);
        for time in 1..=30 {
            record_version(DOCUMENT, None, &time.to_string(), time);
        }
        assert_eq!(listed().len(), 1 + MAX_ENTRIES + kept.len());
        assert_eq!(listed()[MAX_ENTRIES], (Status::Run, "10".into()));

        record_version(DOCUMENT, None, &"x".repeat(MAX_BYTES + 1), 31);
        record_version(DOCUMENT, None, "last", 32);
        assert_eq!(listed().len(), 2 + kept.len());
        assert!(kept.iter().all(|text| status_of(text).is_some()));
    }

    #[test]
    fn a_full_store_warns_about_a_scenario_that_was_run() {
        set_full(true);
        record_version(DOCUMENT, None, "a", 1);
        assert_eq!(storage::unsaved_files(), [File::titled("a", "scn")]);
    }

    #[test]
    fn full_storage_keeps_the_last_saved_version_and_exports_the_newest() {
        edit(None, Some("a"), 1);
        set_full(true);
        edit(Some("a"), Some("ab"), 2);
        edit(Some("ab"), Some("abc"), 3);
        assert_eq!(in_other_tab(listed), [(Status::Draft, "a".into())]);
        assert_eq!(storage::unsaved_files(), [File::titled("abc", "scn")]);
    }

    #[test]
    fn a_value_without_a_header_is_listed_whole() {
        set(Area::Shared, "lockstep.recent.0", "title Mine\ntopic t\n");
        assert_eq!(listed(), [(Status::Draft, "title Mine\ntopic t\n".into())]);
    }
}
