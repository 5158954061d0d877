//! The identity of the scenario that the user works on. Edits and a new title keep it.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

/// The time at which the work began, in ms since the Unix epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct DocumentId(pub u64);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Document {
    pub id: DocumentId,
    /// The source with which it was opened.
    pub opened: Rc<str>,
}
