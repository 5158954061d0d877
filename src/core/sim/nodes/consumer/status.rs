//! Lifecycle status of a consumer process.

use crate::base::ids::Ms;
use crate::codes;
use crate::protocol::fact::StopKind;

/// Lifecycle status of a consumer process.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Status {
    /// Running.
    Running,
    /// `shutdown()` waits for listeners until this instant, then for answers.
    Stopping {
        /// Time at which it stops waiting for listeners.
        until_ms: Ms,
    },
    /// Hung, as in a long GC pause.
    Hanging,
    /// Ended.
    Ended(StopKind),
}

codes!(Status {
    Running "Running", Stopping "Stopping", Hanging "Hanging", Ended "Ended",
}
    fn arguments(&self) -> String {
        match self {
            Self::Running | Self::Hanging => String::new(),
            Self::Stopping { until_ms } => format!(" {{ until_ms: {until_ms} }}"),
            Self::Ended(how) => format!("({})", how.code()),
        }
    }
);
