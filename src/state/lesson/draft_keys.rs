//! Storage keys of editor drafts, and their migration when a lesson's source has changed.

use lockstep_sim::base::hash::StableHasher;

use super::released;

/// Storage key that holds the key of the most recently edited draft.
pub(crate) const OPEN: &str = "lockstep.draft";

/// A key-value store, such as `sessionStorage`.
pub(crate) trait Store {
    fn read(&self, key: &str) -> Option<String>;
    /// Returns false if the store is full or disabled.
    fn write(&mut self, key: &str, value: &str) -> bool;
    fn remove(&mut self, key: &str);
}

/// Returns the storage key of the draft of `source`.
pub(crate) fn key(source: &str) -> String {
    key_of_hash(StableHasher::of(&source))
}

fn key_of_hash(hash: u64) -> String {
    format!("lockstep.draft.{hash:016x}")
}

/// Moves the draft of a released source of lesson `id` to the key of its current `source`. Never
/// overwrites a draft.
pub(crate) fn migrate(store: &mut impl Store, id: &str, source: &str) {
    let current = key(source);
    if store.read(&current).is_some() {
        return;
    }
    let mut keys = released::hashes(id).map(key_of_hash);
    let Some((draft, old)) = keys.find_map(|old| Some((store.read(&old)?, old))) else { return };
    if store.write(&current, &draft) {
        store.remove(&old);
        if store.read(OPEN) == Some(old) {
            store.write(OPEN, &current);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    const ID: &str = "03-5-answers-early";
    /// The key under which the first release stores that lesson's draft.
    const OLD: &str = "lockstep.draft.2701da3bcb602b58";
    const SOURCE: &str = "title A later version\n";

    #[derive(Clone, Debug, PartialEq)]
    struct Memory {
        items: BTreeMap<String, String>,
        is_full: bool,
    }

    impl Store for Memory {
        fn read(&self, key: &str) -> Option<String> {
            self.items.get(key).cloned()
        }

        fn write(&mut self, key: &str, value: &str) -> bool {
            if !self.is_full {
                self.items.insert(key.to_owned(), value.to_owned());
            }
            !self.is_full
        }

        fn remove(&mut self, key: &str) {
            self.items.remove(key);
        }
    }

    fn memory(items: &[(&str, &str)]) -> Memory {
        let items = items.iter().map(|(key, value)| ((*key).to_owned(), (*value).to_owned()));
        Memory { items: items.collect(), is_full: false }
    }

    fn migrated(mut store: Memory, id: &str) -> Memory {
        migrate(&mut store, id, SOURCE);
        store
    }

    #[test]
    fn a_released_draft_and_its_open_marker_move_to_the_current_key() {
        let new = key(SOURCE);
        let store = migrated(memory(&[(OLD, "mine"), (OPEN, OLD)]), ID);
        assert_eq!(store, memory(&[(&new, "mine"), (OPEN, &new)]));
        let store = migrated(memory(&[(OLD, "mine"), (OPEN, "another")]), ID);
        assert_eq!(store, memory(&[(&new, "mine"), (OPEN, "another")]));
    }

    /// The recordings hold the keys that each release's page wrote for a draft of every lesson.
    #[test]
    fn the_draft_of_every_lesson_of_every_release_is_migrated() {
        for (recording, lessons) in [
            (include_str!("../../../tests/e2e/compat/storage.json"), 103),
            (include_str!("../../../tests/e2e/compat/b5a7f928/storage.json"), 112),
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
