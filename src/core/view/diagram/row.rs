//! View types of a consumer and of its rows: its activity on each assigned queue.

use std::rc::Rc;

use lockstep_sim::base::ids::{ClientId, Ms};

use super::{ConsumerKind, HoldView, Named};

/// A consumer process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConsumerView {
    /// Id.
    pub id: ClientId,
    /// Name.
    pub name: Rc<str>,
    /// Process state.
    pub state: ConsumerState,
    /// Time of the next lock renewal.
    pub renews_ms: Option<Ms>,
    /// Local expiry of its oldest lock (`ProcessQueue.isLockExpired`), if no renewal will arrive in
    /// time.
    pub trusts_ms: Option<Ms>,
    /// Whether it is partitioned from a broker or from its proxy.
    pub cut: bool,
    /// Indices in [`DiagramView::queues`](super::DiagramView::queues) of the queues where it has a row.
    pub queues: Vec<usize>,
    /// Client type.
    pub kind: ConsumerKind,
    /// gRPC: its cached messages, one entry for each sequence that is processed serially.
    pub holds: Vec<HoldView>,
    /// gRPC: minimum number of entries that its card reserves, to keep the height stable.
    pub rows: u32,
    /// gRPC: messages that it received and has not finished.
    pub cached: u32,
    /// gRPC: number of its long-polling receives pending at brokers, and their earliest deadline.
    pub polls: (u32, Ms),
}

/// State of a consumer process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsumerState {
    /// Running.
    Running,
    /// Hung.
    Hanging,
    /// Terminated.
    Gone,
}

/// Activity of one consumer on one queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowView {
    /// The consumer.
    pub client: ClientId,
    /// Messages in its cache.
    pub cached: u32,
    /// Whether the consumer is partitioned from the queue's broker.
    pub cut: bool,
    /// Current activity.
    pub state: RowState,
}

/// Current activity of a consumer on a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowState {
    /// A listener call is running; its messages are drawn as tokens in this row.
    Handling {
        /// The messages.
        names: Vec<Named>,
        /// Start of the call.
        from_ms: Ms,
        /// Scheduled end of the call.
        until_ms: Ms,
    },
    /// Suspended until the failed message is retried.
    Suspended {
        /// The message.
        name: Named,
        /// Start of the suspension.
        from_ms: Ms,
        /// End of the suspension.
        until_ms: Ms,
    },
    /// Waiting to request the lock again.
    Relock {
        /// Time of the request.
        at_ms: Ms,
    },
    /// Idle, with the reason.
    Idle(Idle),
}

/// The reason why a consumer is idle on a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Idle {
    /// Everything is consumed.
    NothingToPull,
    /// The first or next pull has not returned yet.
    NotPulledYet,
    /// The consumer does not hold the lock.
    NoLock,
    /// With `autoCommit` off: all pulled messages are processed, but the listener has not returned
    /// `COMMIT`.
    NotCommitted,
    /// Every thread is busy.
    NoThread,
    /// The queue was revoked; the consumer is waiting for the listener to return.
    Leaving,
    /// Consumption is paused.
    Paused,
    /// The process is hung or has terminated.
    Still,
}
