//! Undo and redo of changes to the scenario source.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The number of changes that can be undone.
const MAX_STEPS: usize = 200;

/// A version of the source to return to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Version {
    #[serde(serialize_with = "serialize_text", deserialize_with = "deserialize_text")]
    pub text: Rc<str>,
    /// The time to return to if the change restarted the run; otherwise the clock stays.
    pub at_ms: Option<Ms>,
}

fn serialize_text<S: Serializer>(text: &str, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(text)
}

fn deserialize_text<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Rc<str>, D::Error> {
    String::deserialize(deserializer).map(Rc::from)
}

/// The versions before and after the current one.
#[derive(Debug, Default)]
pub(crate) struct History {
    past: Vec<Version>,
    future: Vec<Version>,
}

impl History {
    pub(crate) fn with_past(past: Vec<Version>) -> Self {
        Self { past, future: Vec::new() }
    }

    /// Returns the versions that can be restored, oldest first.
    pub(crate) fn past(&self) -> &[Version] {
        &self.past
    }

    /// Records the version that a change has replaced, and discards what could be redone.
    pub(crate) fn record(&mut self, replaced: Version) {
        if self.past.len() == MAX_STEPS {
            self.past.remove(0);
        }
        self.past.push(replaced);
        self.future.clear();
    }

    pub(crate) fn can_undo(&self) -> bool {
        !self.past.is_empty()
    }

    pub(crate) fn can_redo(&self) -> bool {
        !self.future.is_empty()
    }

    /// Returns the version before the current `text`, whose clock is at `now_ms`.
    pub(crate) fn undo(&mut self, text: Rc<str>, now_ms: Ms) -> Option<Version> {
        shift(&mut self.past, &mut self.future, text, now_ms)
    }

    /// Returns the version that the last undo left.
    pub(crate) fn redo(&mut self, text: Rc<str>, now_ms: Ms) -> Option<Version> {
        shift(&mut self.future, &mut self.past, text, now_ms)
    }
}

fn shift(
    from: &mut Vec<Version>,
    to: &mut Vec<Version>,
    text: Rc<str>,
    now_ms: Ms,
) -> Option<Version> {
    let target = from.pop()?;
    to.push(Version { text, at_ms: target.at_ms.map(|_| now_ms) });
    Some(target)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn version(text: &str, at_ms: Option<Ms>) -> Version {
        Version { text: text.into(), at_ms }
    }

    #[test]
    fn only_a_restart_moves_the_clock() {
        let mut history = History::default();
        history.record(version("first", Some(9_000)));
        history.record(version("restarted", None));
        assert_eq!(history.undo("killed".into(), 500), Some(version("restarted", None)));
        assert_eq!(history.undo("restarted".into(), 500), Some(version("first", Some(9_000))));
        assert!(!history.can_undo());
        assert_eq!(history.redo("first".into(), 9_000), Some(version("restarted", Some(500))));
        assert_eq!(history.redo("restarted".into(), 500), Some(version("killed", None)));
        assert_eq!(history.redo("killed".into(), 500), None);
    }

    #[test]
    fn a_change_after_an_undo_cannot_be_followed_by_a_redo() {
        let mut history = History::default();
        history.record(version("first", None));
        history.undo("second".into(), 0);
        assert!(history.can_redo());
        history.record(version("first", None));
        assert!(!history.can_redo());
    }
}
