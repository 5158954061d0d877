//! Details of facts. [`Fact`](super::fact::Fact) is a closed type, so an event can have one detail,
//! which applies to its facts. [`World::detail`](crate::world::World::detail) looks it up.

use crate::base::ids::BrokerId;

/// The part of an event that its facts cannot express.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Detail {
    /// This slave received the request, or sent the response.
    AtSlave(BrokerId),
    /// The send ended with this status instead of `SEND_OK`.
    SendStatus(SendStatus),
    /// The send timed out while its master was still waiting for slaves.
    AwaitedSlaves,
    /// The stop or the loss of messages is due to the loss of this broker's disk.
    DiskLost(BrokerId),
}

/// The result of a send that a `SYNC_MASTER` could not replicate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SendStatus {
    /// No slave is connected (4.x). The message is stored.
    SlaveNotAvailable,
    /// Too few slaves confirmed the message in time. It is stored.
    FlushSlaveTimeout,
    /// Too few slaves are alive, and slaves may act as master (5.x). The message is not stored.
    InSyncReplicasNotEnough,
}

impl SendStatus {
    /// Returns RocketMQ's name.
    pub fn name(self) -> &'static str {
        match self {
            Self::SlaveNotAvailable => "SLAVE_NOT_AVAILABLE",
            Self::FlushSlaveTimeout => "FLUSH_SLAVE_TIMEOUT",
            Self::InSyncReplicasNotEnough => "IN_SYNC_REPLICAS_NOT_ENOUGH",
        }
    }
}
