//! Lifecycle status of a consumer process.

use crate::base::ids::Ms;
use crate::protocol::fact::StopKind;

/// Whether a consumer process runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// It runs.
    Running,
    /// `shutdown()` waits for listeners until this instant, then for answers.
    Stopping {
        /// When it stops waiting for listeners.
        until_ms: Ms,
    },
    /// It stands still.
    Hanging,
    /// It has ended.
    Ended(StopKind),
}
