//! Timeline bookmarks, stored by the id of a lesson or the hash of a custom scenario's source.

use std::collections::BTreeSet;
use std::rc::Rc;

use lockstep_sim::base::hash::StableHasher;
use lockstep_sim::base::ids::Ms;

use crate::base::storage;
use crate::base::storage::{Area, File, Kind};
use crate::i18n::clock;

pub(crate) const PREFIX: &str = "lockstep.bookmarks.";

const BOOKMARKS: Kind = Kind {
    area: Area::Shared,
    merge: |ours, theirs| Some(print(&parse(&format!("{ours} {theirs}")))),
    export: |key, value| File {
        title: key.to_owned(),
        extension: "txt",
        text: parse(value).into_iter().map(|at_ms| clock(at_ms) + "\n").collect(),
    },
};

/// Bookmarks of the current run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Bookmarks {
    /// Storage key; `None` until a custom scenario's source is known.
    key: Option<String>,
    /// The custom scenario's source that the key is derived from.
    source: Option<Rc<str>>,
    at_ms: BTreeSet<Ms>,
}

impl Bookmarks {
    /// Loads a lesson's bookmarks. A custom scenario (empty id) keeps the current ones, because it
    /// is usually an edit of the same scenario.
    pub(crate) fn open(&mut self, lesson: &Rc<str>) {
        (self.key, self.source) = ((!lesson.is_empty()).then(|| lesson_key(lesson)), None);
        self.reload();
    }

    /// Loads the bookmarks of a custom scenario from a link. An edited lesson without any has
    /// those of its `lesson`.
    pub(crate) fn open_linked(&mut self, source: &str, lesson: Option<&str>) {
        self.at_ms =
            load(&source_key(source)).or_else(|| load(&lesson_key(lesson?))).unwrap_or_default();
    }

    /// Carries the bookmarks over to the current source of a custom scenario, if it has changed.
    pub(crate) fn follow_source(&mut self, source: Rc<str>) {
        if self.source.as_ref().is_some_and(|known| Rc::ptr_eq(known, &source)) {
            return;
        }
        let key = source_key(&source);
        let stored = load(&key).unwrap_or_default();
        self.at_ms.extend(&stored);
        if self.at_ms != stored {
            storage::write_quietly(&BOOKMARKS, &key, &print(&self.at_ms));
        }
        (self.key, self.source) = (Some(key), Some(source));
    }

    /// Reads the bookmarks again, since another tab may have changed them. Returns whether they
    /// differ.
    pub(crate) fn reload(&mut self) -> bool {
        let Some(key) = &self.key else { return false };
        std::mem::replace(&mut self.at_ms, load(key).unwrap_or_default()) != self.at_ms
    }

    /// Adds or removes the bookmark at `at_ms`.
    pub(crate) fn toggle(&mut self, at_ms: Ms) {
        let was_set = self.at_ms.contains(&at_ms);
        self.reload();
        match was_set {
            true => self.at_ms.remove(&at_ms),
            false => self.at_ms.insert(at_ms),
        };
        if let Some(key) = &self.key {
            storage::write(&BOOKMARKS, key, &print(&self.at_ms));
        }
    }

    /// Returns the first bookmark after `at_ms`.
    pub(crate) fn after(&self, at_ms: Ms) -> Option<Ms> {
        self.at_ms.range(at_ms + 1..).next().copied()
    }

    /// Returns the last bookmark before `at_ms`.
    pub(crate) fn before(&self, at_ms: Ms) -> Option<Ms> {
        self.at_ms.range(..at_ms).next_back().copied()
    }

    /// Returns all bookmarks in ascending order.
    pub(crate) fn all(&self) -> Rc<[Ms]> {
        self.at_ms.iter().copied().collect()
    }
}

fn lesson_key(id: &str) -> String {
    format!("{PREFIX}{id}")
}

fn source_key(source: &str) -> String {
    format!("{PREFIX}own-{:016x}", StableHasher::of(&source))
}

fn load(key: &str) -> Option<BTreeSet<Ms>> {
    storage::read(Area::Shared, key).map(|text| parse(&text))
}

/// Parses a list such as `5000 12000`, skipping invalid times.
fn parse(text: &str) -> BTreeSet<Ms> {
    let instants = text.split_whitespace().filter_map(|word| word.parse().ok());
    instants.filter(|at_ms| *at_ms >= 0).collect()
}

fn print(instants: &BTreeSet<Ms>) -> String {
    let words: Vec<String> = instants.iter().map(Ms::to_string).collect();
    words.join(" ")
}
