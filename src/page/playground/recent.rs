//! Recent scenarios: the texts that were in the editor or made in the playground, in any tab.
//! Each has its own storage key,
//! the hash of its text, so tabs do not overwrite each other's entries.

use std::cmp::Reverse;

use lockstep_sim::base::hash::StableHasher;

use crate::base::storage;
use crate::base::storage::{Area, File, Kind};

pub(crate) const PREFIX: &str = "lockstep.recent.";

/// Limits on the number and total size of the entries that are not drafts.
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
    pub text: String,
}

impl Entry {
    /// Parses a line such as `draft 1700000000000` and the text after it. A value without such a
    /// line is a draft as a whole.
    fn parse(value: &str) -> Self {
        let parsed = || {
            let (header, text) = value.split_once('\n')?;
            let (word, at_ms) = header.split_once(' ')?;
            let (status, _) = STATUSES.into_iter().find(|(_, known)| *known == word)?;
            Some((status, at_ms.parse().ok()?, text))
        };
        let (status, at_ms, text) = parsed().unwrap_or((Status::Draft, 0, value));
        Self { status, at_ms, text: text.to_owned() }
    }
}

fn key(text: &str) -> String {
    format!("{PREFIX}{:016x}", StableHasher::of(&text))
}

fn status_of(text: &str) -> Option<Status> {
    Some(Entry::parse(&storage::read(Area::Shared, &key(text))?).status)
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

/// Whether there is an entry with a text other than this one.
pub(crate) fn has_other_than(text: &str) -> bool {
    let own = key(text);
    storage::keys(Area::Shared, PREFIX).iter().any(|key| *key != own)
}

/// Adds a text or changes its status. A text that has been run keeps that status, and a blank one
/// is ignored.
pub(crate) fn record(text: &str, status: Status, now_ms: u64) {
    if text.trim().is_empty() {
        return;
    }
    let status = status_of(text).filter(|known| *known == Status::Run).unwrap_or(status);
    let word = STATUSES.iter().find(|(known, _)| *known == status).map_or("", |(_, word)| word);
    let value = format!("{word} {now_ms}\n{text}");
    if status == Status::Draft {
        storage::write(&RECENT, &key(text), &value);
    } else {
        storage::write_quietly(&RECENT, &key(text), &value);
        remove_oldest();
    }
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

/// Records a scenario that the playground has run. It replaces `earlier`, a version that was recorded
/// in the same way.
pub(crate) fn record_version(earlier: Option<&str>, text: &str, now_ms: u64) {
    record(text, Status::Run, now_ms);
    let is_saved = storage::is_saved(Area::Shared, &key(text)) && status_of(text).is_some();
    if let Some(earlier) = earlier.filter(|earlier| *earlier != text && is_saved) {
        storage::remove(Area::Shared, &key(earlier));
    }
}

fn remove_oldest() {
    let mut bytes = 0;
    let others = entries().into_iter().filter(|(_, entry)| entry.status != Status::Draft);
    for (index, (key, entry)) in others.enumerate() {
        bytes += entry.text.len();
        if index >= MAX_ENTRIES || (index > 0 && bytes > MAX_BYTES) {
            storage::remove(Area::Shared, &key);
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::base::storage::in_memory::{in_other_tab, set, set_full};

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
        record("a", Status::Run, 1);
        record("a", Status::Draft, 2);
        edit(Some("a"), Some("ab"), 3);
        edit(Some("ab"), Some(""), 4);
        assert_eq!(listed(), [(Status::Discarded, "ab".into()), (Status::Run, "a".into())]);
    }

    #[test]
    fn a_version_replaces_the_earlier_one_only_once_it_is_saved() {
        record_version(None, "a", 1);
        record_version(Some("a"), "b", 2);
        assert_eq!(listed(), [(Status::Run, "b".into())]);
        set_full(true);
        record_version(Some("b"), "c", 3);
        assert_eq!(in_other_tab(listed), [(Status::Run, "b".into())]);
    }

    #[test]
    fn the_limits_never_remove_a_draft() {
        record("draft", Status::Draft, 0);
        for time in 1..=30 {
            record(&time.to_string(), Status::Run, time);
        }
        assert_eq!(listed().len(), MAX_ENTRIES + 1);
        assert_eq!(listed()[MAX_ENTRIES - 1], (Status::Run, "11".into()));
        let large = "x".repeat(MAX_BYTES + 1);
        record(&large, Status::Run, 31);
        assert_eq!(listed(), [(Status::Run, large), (Status::Draft, "draft".into())]);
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
