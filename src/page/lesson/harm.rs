//! What goes wrong in each lesson of the core course, for the course page. `cargo xtask lessons`
//! computes it from their runs.

use crate::base::message::MessageState;

/// A few outcomes around a lesson's first harm.
pub(crate) struct Results {
    pub lesson: &'static str,
    /// The index of the step that shows the harm.
    pub step: usize,
    pub tokens: &'static [Token],
}

pub(crate) struct Token {
    pub label: &'static str,
    pub hue: u8,
    /// Its business event in English and in Chinese.
    pub event: (&'static str, &'static str),
    pub state: MessageState,
}

const RESULTS: &[Results] = include!("generated/results.in");

impl Results {
    pub(crate) fn of(lesson: &str) -> Option<&'static Self> {
        RESULTS.iter().find(|results| results.lesson == lesson)
    }
}
