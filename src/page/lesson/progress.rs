//! Lesson progress, persisted in local storage.

use crate::lesson::result_store;
use std::collections::BTreeMap;

use crate::base::storage;
use crate::base::storage::{Area, File, Kind};

const PROGRESS: &str = "lockstep.progress";

const MARKS: Kind = Kind {
    area: Area::Shared,
    merge: |ours, theirs| {
        let mut progress = Progress::parse(ours);
        for (id, mark) in Progress::parse(theirs).iter() {
            progress.raise(id, mark);
        }
        Some(progress.print())
    },
    export,
};

/// Returns the download that is offered for unsaved progress.
pub(super) fn export(_key: &str, _value: &str) -> File {
    result_store::progress_file(result_store::results().print())
}

/// Completion status of a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Mark {
    /// At least one step was seen.
    Begun,
    /// All questions are answered, and the last step or the takeaway was seen.
    Done,
}

/// Completion status by lesson id.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Progress(BTreeMap<String, Mark>);

impl Progress {
    /// Loads the progress.
    pub(crate) fn load() -> Self {
        Self::parse(&storage::read(Area::Shared, PROGRESS).unwrap_or_default())
    }

    /// Returns a lesson's status; `None` if it was never started.
    pub(crate) fn of(&self, id: &str) -> Option<Mark> {
        self.0.get(id).copied()
    }

    pub(crate) fn is_done(&self, id: &str) -> bool {
        self.of(id) == Some(Mark::Done)
    }

    /// Returns the status of every started lesson.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, Mark)> {
        self.0.iter().map(|(id, mark)| (id.as_str(), *mark))
    }

    /// Persists a status. A completed lesson stays completed.
    pub(crate) fn remember(id: &str, mark: Mark) {
        let mut progress = Self::load();
        if progress.raise(id, mark) {
            // Merely opening a lesson is no reason for a warning.
            let warns = mark == Mark::Done || storage::warns_about(Area::Shared, PROGRESS);
            let write = if warns { storage::write } else { storage::write_quietly };
            write(&MARKS, PROGRESS, &progress.print());
        }
    }

    /// Sets a lesson's status unless it is already as high. Returns whether it changed.
    fn raise(&mut self, id: &str, mark: Mark) -> bool {
        let is_higher = self.of(id) < Some(mark);
        if is_higher {
            self.0.insert(id.to_owned(), mark);
        }
        is_higher
    }

    /// Parses `05-1-poison-message=done 05-2-max-reconsume=begun`, skipping invalid entries.
    fn parse(text: &str) -> Self {
        let pair = |part: &str| {
            let (id, word) = part.split_once('=')?;
            let mark = match word {
                "begun" => Mark::Begun,
                "done" => Mark::Done,
                _ => return None,
            };
            Some((id.to_owned(), mark))
        };
        Self(text.split_whitespace().filter_map(pair).collect())
    }

    fn print(&self) -> String {
        let word = |mark: &Mark| match mark {
            Mark::Begun => "begun",
            Mark::Done => "done",
        };
        let parts: Vec<String> =
            self.0.iter().map(|(id, mark)| format!("{id}={}", word(mark))).collect();
        parts.join(" ")
    }
}
