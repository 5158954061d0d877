//! Timeline bookmarks. A lesson's bookmarks are persisted in local storage.

use std::collections::BTreeSet;
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use crate::platform::storage::{read, write};

/// Maximum number of bookmarks per run; further ones are ignored.
const MAX_BOOKMARKS: usize = 200;

/// Bookmarks of the current run.
#[derive(Clone, Debug, Default)]
pub struct Bookmarks {
    /// Id of the lesson they are persisted for; empty if they are not persisted.
    lesson: Rc<str>,
    at_ms: BTreeSet<Ms>,
}

impl Bookmarks {
    /// Loads a lesson's bookmarks. A custom scenario (empty id) keeps the current ones, because it
    /// is usually an edit of the same scenario.
    pub fn open(&mut self, lesson: &Rc<str>) {
        self.lesson = Rc::clone(lesson);
        if !lesson.is_empty() {
            self.at_ms = parse(&read(&self.name()).unwrap_or_default());
        }
    }

    /// Adds or removes the bookmark at `at_ms`.
    pub fn toggle(&mut self, at_ms: Ms) {
        if !self.at_ms.remove(&at_ms) && self.at_ms.len() < MAX_BOOKMARKS {
            self.at_ms.insert(at_ms);
        }
        if !self.lesson.is_empty() {
            write(&self.name(), &print(&self.at_ms));
        }
    }

    /// Returns the first bookmark after `at_ms`.
    pub fn after(&self, at_ms: Ms) -> Option<Ms> {
        self.at_ms.range(at_ms + 1..).next().copied()
    }

    /// Returns the last bookmark before `at_ms`.
    pub fn before(&self, at_ms: Ms) -> Option<Ms> {
        self.at_ms.range(..at_ms).next_back().copied()
    }

    /// Returns all bookmarks in ascending order.
    pub fn all(&self) -> Rc<[Ms]> {
        self.at_ms.iter().copied().collect()
    }

    fn name(&self) -> String {
        format!("lockstep.bookmarks.{}", self.lesson)
    }
}

/// Parses a list such as `5000 12000`, skipping invalid times.
fn parse(text: &str) -> BTreeSet<Ms> {
    let instants = text.split_whitespace().filter_map(|word| word.parse().ok());
    instants.filter(|at_ms| *at_ms >= 0).take(MAX_BOOKMARKS).collect()
}

fn print(instants: &BTreeSet<Ms>) -> String {
    let words: Vec<String> = instants.iter().map(Ms::to_string).collect();
    words.join(" ")
}
