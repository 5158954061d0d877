//! State types for timers, queues, locks, consumers, groups and delay levels.

use lockstep_sim::base::ids::{BrokerId, ClientId, Ms, MsgId};
use lockstep_sim::protocol::fact::StopKind;

use super::Reason;

/// The state of a queue for one consumer group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum QueueState {
    /// The queue has no unfinished messages.
    Empty,
    /// The first unfinished message is being processed.
    Moves {
        /// The message.
        msg: MsgId,
        /// Its status.
        reason: Reason,
    },
    /// The first unfinished message is waiting.
    Waits {
        /// The message.
        msg: MsgId,
        /// The reason for the wait.
        reason: Reason,
    },
}

/// The state of a queue lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LockState {
    /// The consumer group does not lock queues: its listener is concurrent, or it uses POP.
    Unused {
        /// Whether the consumer group uses POP.
        pop: bool,
    },
    /// No consumer holds the lock.
    Free,
    /// The broker is down. Locks are kept in its memory, so none exists and none is granted.
    Down {
        /// The broker.
        broker: BrokerId,
    },
    /// A consumer holds the lock.
    Held {
        /// The owner.
        owner: ClientId,
        /// Whether the owner's process has ended.
        gone: bool,
        /// End of the lease unless it is renewed.
        until_ms: Ms,
        /// Predicted time of the unlock, in ms, if the owner has dropped the queue.
        gives_ms: Option<Ms>,
    },
    /// The lease has expired, so the next request gets the lock.
    Expired {
        /// The last owner.
        owner: ClientId,
        /// Expiry time, in ms.
        since_ms: Ms,
    },
    /// Ordered POP: an in-flight message blocks the queue.
    Blocked {
        /// The blocking message.
        head: MsgId,
        /// End of the block, in ms, unless the message is acknowledged earlier.
        until_ms: Ms,
    },
}

/// The state of a consumer or one of its threads.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum WorkState {
    /// Processing a message whose result will be discarded.
    InVain {
        /// The message.
        msg: MsgId,
        /// The reason for discarding the result.
        reason: Reason,
    },
    /// Processing a message.
    Handles {
        /// The message.
        msg: MsgId,
        /// End of the call, in ms.
        until_ms: Ms,
    },
    /// Not processing, although messages are waiting.
    Waits {
        /// The first waiting message.
        msg: MsgId,
        /// The reason for the wait.
        reason: Reason,
    },
    /// Has queues, but no waiting messages.
    Idle,
    /// Has no queue, because the allocation assigns it none.
    NoQueue {
        /// Number of queues in its topics.
        others: u16,
    },
    /// Has no queue yet; it takes its allocated queues in the next rebalance.
    TakesQueues,
    /// Has no queue, because a broker of its topics does not list it as a group member.
    NotMember {
        /// The broker.
        broker: BrokerId,
        /// Whether the broker is down.
        down: bool,
    },
    /// Hung.
    Hangs,
    /// Shutting down.
    Stopping {
        /// The message and end time of its first running call.
        call: Option<(MsgId, Ms)>,
    },
    /// Ended.
    Ended {
        /// The way it ended.
        how: StopKind,
    },
}

/// The state of a message group or a consumer group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GroupState {
    /// No unfinished messages.
    Quiet,
    /// The first unfinished message is being processed.
    Moves {
        /// The message.
        msg: MsgId,
        /// Its status.
        reason: Reason,
        /// Number of unfinished messages.
        waiting: u32,
    },
    /// The first unfinished message is waiting.
    Waits {
        /// The message.
        msg: MsgId,
        /// The reason for the wait.
        reason: Reason,
        /// Number of unfinished messages.
        waiting: u32,
    },
}

/// The state of a delay level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LevelState {
    /// No waiting messages.
    Empty,
    /// The first message is not due yet.
    NotDue {
        /// The first message.
        head: MsgId,
        /// Its due time, in ms.
        due_ms: Ms,
        /// Number of messages in the level.
        waiting: u32,
    },
    /// The first message is due, but the broker's disk is full.
    Full {
        /// The first message.
        head: MsgId,
        /// Its due time, in ms.
        due_ms: Ms,
        /// Number of messages in the level.
        waiting: u32,
        /// The broker.
        broker: BrokerId,
    },
    /// The broker is down.
    Down {
        /// The first message.
        head: MsgId,
        /// Its due time, in ms.
        due_ms: Ms,
        /// Number of messages in the level.
        waiting: u32,
        /// The broker.
        broker: BrokerId,
    },
    /// The level is not in the broker's current table, so its messages wait indefinitely.
    Gone {
        /// The first message.
        head: MsgId,
        /// Number of messages in the level.
        waiting: u32,
        /// Number of levels in the table.
        levels: u8,
    },
}
