//! The lessons whose exercise the learner has solved, persisted in local storage.

use std::collections::BTreeSet;

use super::progress::export;
use crate::base::storage;
use crate::base::storage::{Area, Kind};

/// Storage key of the lesson ids, which are separated by spaces.
const SOLVED: &str = "lockstep.solved";

const IDS: Kind =
    Kind { area: Area::Shared, merge: |ours, theirs| Some(union(ours, theirs)), export };

fn union(first: &str, second: &str) -> String {
    let ids: BTreeSet<&str> = first.split_whitespace().chain(second.split_whitespace()).collect();
    Vec::from_iter(ids).join(" ")
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct SolvedExercises(String);

impl SolvedExercises {
    pub(crate) fn load() -> Self {
        Self(storage::read(Area::Shared, SOLVED).unwrap_or_default())
    }

    pub(crate) fn ids(&self) -> impl Iterator<Item = &str> {
        self.0.split_whitespace()
    }

    pub(crate) fn contains(&self, id: &str) -> bool {
        self.ids().any(|solved| solved == id)
    }

    pub(crate) fn remember(id: &str) {
        let solved = Self::load();
        if !solved.contains(id) {
            storage::write(&IDS, SOLVED, &union(&solved.0, id));
        }
    }
}
