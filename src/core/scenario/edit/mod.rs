//! Operations on scenario source text: formatting, completion and programmatic edits.

pub(crate) mod completion;
pub(crate) mod diff;
pub(crate) mod format;
pub(crate) mod hint;
pub(crate) mod insert_commands;
pub(crate) mod notes;
pub(crate) mod quote;
pub(crate) mod setup;
pub(crate) mod variants;
