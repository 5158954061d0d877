//! Storage keys of editor drafts, and their migration when a lesson's source has changed.

use lockstep_sim::base::hash::StableHasher;

use super::released;
use crate::base::storage;
use crate::base::storage::{Area, File, Kind};

/// Storage key that holds the key of the most recently edited draft.
pub(crate) const OPEN: &str = "lockstep.draft";

pub(crate) const DRAFT: Kind =
    Kind { area: Area::Tab, merge: |_, _| None, export: |_, text| File::titled(text, "scn") };

/// Returns the storage key of the draft of `source`.
pub(crate) fn key(source: &str) -> String {
    key_of_hash(StableHasher::of(&source))
}

fn key_of_hash(hash: u64) -> String {
    format!("lockstep.draft.{hash:016x}")
}

/// Moves the draft of a released source of lesson `id` to the key of its current `source`. Never
/// overwrites a draft.
pub(crate) fn migrate(id: &str, source: &str) {
    let read = |key: &str| storage::read(Area::Tab, key);
    let current = key(source);
    if read(&current).is_some() {
        return;
    }
    let mut keys = released::hashes(id).map(key_of_hash);
    let Some((draft, old)) = keys.find_map(|old| Some((read(&old)?, old))) else { return };
    if storage::write(&DRAFT, &current, &draft) {
        storage::remove(Area::Tab, &old);
        if read(OPEN) == Some(old) {
            storage::write_marker(Area::Tab, OPEN, &current);
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::base::storage::in_memory;

    const ID: &str = "03-5-answers-early";
    /// The key under which the first release stores that lesson's draft.
    const OLD: &str = "lockstep.draft.2701da3bcb602b58";
    const SOURCE: &str = "title A later version\n";

    #[derive(Clone, Debug, PartialEq)]
    struct Memory {
        items: BTreeMap<String, String>,
        is_full: bool,
    }

    fn memory(items: &[(&str, &str)]) -> Memory {
        let items = items.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned()));
        Memory { items: items.collect(), is_full: false }
    }

    /// Returns the session storage after a migration, and empties it.
    fn migrated(before: Memory, id: &str) -> Memory {
        before.items.iter().for_each(|(key, value)| assert!(in_memory::set(Area::Tab, key, value)));
        in_memory::set_full(before.is_full);
        migrate(id, SOURCE);
        let take = |key: String| {
            let value = in_memory::get(Area::Tab, &key).expect("the key is listed");
            in_memory::remove(Area::Tab, &key);
            (key, value)
        };
        Memory { items: in_memory::keys(Area::Tab).into_iter().map(take).collect(), ..before }
    }

    #[test]
    fn a_released_draft_and_its_open_marker_move_to_the_current_key() {
        let new = key(SOURCE);
        let store = migrated(memory(&[(OLD, "mine"), (OPEN, OLD)]), ID);
        assert_eq!(store, memory(&[(&new, "mine"), (OPEN, &new)]));
        let store = migrated(memory(&[(OLD, "mine"), (OPEN, "another")]), ID);
        assert_eq!(store, memory(&[(&new, "mine"), (OPEN, "another")]));
    }

    /// The recordings hold the key under which each release stores a draft of every lesson.
    #[test]
    fn the_draft_of_every_lesson_of_every_release_is_migrated() {
        for (recording, lessons) in [
            (include_str!("../../../tests/e2e/compat/storage.json"), 103),
            (include_str!("../../../tests/e2e/compat/b5a7f928/storage.json"), 112),
            (include_str!("../../../tests/e2e/compat/c08e6805/storage.json"), 129),
            (include_str!("../../../tests/e2e/compat/68070456/storage.json"), 131),
            (include_str!("../../../tests/e2e/compat/3ea264bd/storage.json"), 131),
            (include_str!("../../../tests/e2e/compat/8110b70b/storage.json"), 131),
            (include_str!("../../../tests/e2e/compat/07225928/storage.json"), 131),
            (include_str!("../../../tests/e2e/compat/b892ec1f/storage.json"), 131),
        ] {
            let recording: serde_json::Value = serde_json::from_str(recording).unwrap();
            let drafts = recording["tabs"]["drafts"]["session"].as_object().unwrap();
            assert_eq!(drafts.len(), lessons);
            for (old, draft) in drafts {
                let draft = draft.as_str().unwrap();
                let id = draft.trim_start_matches("# Draft of ").trim_end();
                let store = migrated(memory(&[(old, draft)]), id);
                assert_eq!(store, memory(&[(&key(SOURCE), draft)]), "{id}");
            }
        }
    }

    #[test]
    fn no_draft_is_lost_or_given_to_another_lesson() {
        let both = memory(&[(OLD, "older"), (&key(SOURCE), "newer")]);
        assert_eq!(migrated(both.clone(), ID), both);
        let old = memory(&[(OLD, "mine")]);
        assert_eq!(migrated(old.clone(), "03-6-batch-of-two"), old);
        let full = Memory { is_full: true, ..old };
        assert_eq!(migrated(full.clone(), ID), full);
    }
}
