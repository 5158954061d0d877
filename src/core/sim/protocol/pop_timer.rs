//! Timers of the gRPC/POP stack.

use crate::base::ids::{GroupId, MessageQueue};

/// Timers of a broker for POP.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum PopTimer {
    /// Fires when a group's lock on an ordered queue expires.
    LockFree(GroupId, MessageQueue),
    /// The scan of parked receives.
    PollScan,
    /// The revive service scans checkpoints.
    Revive,
    /// The order info of ordered POP is persisted.
    Flush,
}

impl PopTimer {
    /// Rank among the timers of a broker.
    pub(crate) fn rank(self) -> u32 {
        match self {
            Self::LockFree(..) => 0x101,
            Self::PollScan => 0x103,
            Self::Revive => 0x101,
            Self::Flush => 0x106,
        }
    }
}

/// Timers of a gRPC consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GrpcTimer {
    /// Assignments are queried.
    Assignments,
    /// A heartbeat is sent.
    Heartbeat,
    /// Settings are requested.
    Settings,
    /// The session with a restarted proxy reopens, and settings are exchanged.
    Reconnect,
    /// The initial settings request is retried after a failure.
    AskAgain,
    /// A receive is sent, by the number of its loop.
    Receive(u32),
    /// A sequence continues after its back-off.
    Sequence(u32),
    /// A graceful shutdown checks whether it can proceed.
    Close,
    /// A listener call begins.
    ListenerStart(u32),
    /// A listener call ends.
    ListenerEnd(u32),
}

impl GrpcTimer {
    /// Rank among the timers of a client, below 16.
    pub(crate) fn rank(self) -> u32 {
        match self {
            Self::Assignments | Self::Settings | Self::Reconnect | Self::AskAgain => 0,
            Self::Receive(_) => 3,
            Self::Sequence(_) => 4,
            Self::Heartbeat => 6,
            Self::Close => 8,
            Self::ListenerStart(_) | Self::ListenerEnd(_) => 9,
        }
    }
}

/// Timers of a proxy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ProxyTimer {
    /// The scan of tracked handles.
    Renew,
    /// The scan for inactive clients.
    ClientScan,
}
