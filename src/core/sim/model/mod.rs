//! The modelled RocketMQ version: named constants and version-dependent behaviour, held in one
//! [`Model`]. No other module hard-codes a RocketMQ setting.

mod constants;
mod names;
mod overrides;
mod releases;
pub(crate) mod replication;

pub use constants::{CONSTANTS, Model};
pub use overrides::{ALIASES, CONSTANT_MAX, Constant, NotSet, THREAD_MAX, Unit};
pub use releases::GRPC_CLIENT;

/// A release of RocketMQ: name server, broker, proxy and the 4.x (remoting) clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version(
    /// Major number.
    pub u8,
    /// Minor number.
    pub u8,
    /// Patch number.
    pub u8,
);

impl std::fmt::Display for Version {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}.{}.{}", self.0, self.1, self.2)
    }
}

/// Scope blocked by a failed or unfinished ordered message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Blocking {
    /// All later messages in its queue, as in the open-source broker and clients.
    Queue,
    /// Only later messages of the same message group, as in the `documents` model.
    MessageGroup,
}

/// Value of a constant whose behaviour does not exist in this version.
pub const NEVER: i64 = -1;

/// Interval at which a paused consumer checks whether it may pull again. It cannot be configured.
/// Source: `DefaultMQPushConsumerImpl.PULL_TIME_DELAY_MILLS_WHEN_SUSPEND`.
pub const PULL_DELAY_WHEN_PAUSED_MS: i64 = 1_000;
