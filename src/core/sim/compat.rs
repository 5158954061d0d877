//! Method names of release 0.1.0 that have been renamed. Inherent methods can only be defined in
//! the crate of their type; all other released paths are in `lockstep-core`.

use crate::session::Session;

#[doc(hidden)]
impl Session {
    #[deprecated = "renamed to `undo`"]
    pub fn take_back(&mut self) -> bool {
        self.undo()
    }

    #[deprecated = "renamed to `with_event_limit`"]
    #[must_use]
    pub fn with_room(self, limit: u32) -> Self {
        self.with_event_limit(limit)
    }
}
