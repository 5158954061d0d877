//! Detail types of a [`Reason`](super::Reason): the source of rejections, the blocking message's
//! activity, invisible time changes, discarded results and skipped messages.

use lockstep_sim::base::ids::{BrokerId, ClientId, Ms, Party, ProxyId};
use lockstep_sim::nodes::consumer::classic::Thread;
use lockstep_sim::protocol::fact::Loss;

/// The cause of a consumer's repeatedly rejected requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Refusing {
    /// A proxy answers receives with an error.
    Proxy(ProxyId),
    /// A proxy has a stale route for the topic in its cache.
    OldRoute {
        /// The proxy.
        proxy: ProxyId,
        /// Time until which the cached route is not refreshed, in ms; `None` if the next request
        /// refreshes it.
        until_ms: Option<Ms>,
    },
    /// A broker does not know the consumer's subscription (SUBSCRIPTION_NOT_EXIST).
    Unregistered {
        /// The broker.
        broker: BrokerId,
        /// Whether the consumer is a member, but another member's heartbeat removed the topic from
        /// the subscription table. Otherwise the broker has restarted or expired the consumer since
        /// its last heartbeat.
        replaced: bool,
        /// The member whose heartbeat will remove the topic again after this consumer's next
        /// heartbeat, and the time, in ms.
        again: Option<(ClientId, Ms)>,
        /// Time of the consumer's next heartbeat, in ms, if one is scheduled.
        at_ms: Option<Ms>,
    },
    /// A broker has an older version of the subscription than the consumer
    /// (SUBSCRIPTION_NOT_LATEST).
    Outdated {
        /// The broker.
        broker: BrokerId,
        /// Time of the consumer's next heartbeat, in ms, if one is scheduled.
        at_ms: Option<Ms>,
    },
}

/// The activity of the blocking message at the head of a queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "each variant's sentence names its fields")]
#[rustfmt::skip]
pub enum Doing {
    /// A listener call is running.
    Handled { until_ms: Ms },
    /// The message failed and is suspended.
    Suspended { failures: u32, until_ms: Ms },
    /// The message is being sent back or dead-lettered.
    SendingBack,
    /// Its consumer lost the queue lock, or its local copy of the lock has `expired`.
    LockMissing { expired: bool },
    /// Another consumer holds the broker lock on the queue until `until_ms`.
    LockHeld { owner: ClientId, gone: bool, until_ms: Ms },
    /// Its consumer needs a valid lock and is partitioned from the broker.
    CutOff { from: Party },
    /// Its consumer needs a valid lock and the broker is down.
    BrokerDown { broker: BrokerId },
    /// All threads of its consumer are busy.
    NoThread { threads: u16 },
    /// A listener call from an earlier assignment of the same queue is still running.
    OldListener,
    /// A client thread that the queue depends on is blocked on a broker request.
    ThreadWaits { thread: Thread },
    /// The message failed, and a gRPC push consumer is backing off before the retry.
    BackOff { until_ms: Ms },
    /// The message is being acknowledged.
    Acting,
    /// The message is about to be processed.
    Waits,
}

impl Doing {
    /// Whether the blocking message is itself stalled, so that its causes and fixes apply to all
    /// messages waiting for it.
    pub(crate) fn is_stalled(self) -> bool {
        match self {
            Self::LockMissing { .. }
            | Self::LockHeld { .. }
            | Self::CutOff { .. }
            | Self::BrokerDown { .. }
            | Self::NoThread { .. }
            | Self::OldListener
            | Self::ThreadWaits { .. } => true,
            Self::Handled { .. }
            | Self::Suspended { .. }
            | Self::SendingBack
            | Self::BackOff { .. }
            | Self::Acting
            | Self::Waits => false,
        }
    }
}

/// A condition that affects when an invisible message is delivered again.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Longer {
    /// Only the consumer's own request can change the invisible time.
    No,
    /// A proxy renews the invisible time while it regards the consumer as online.
    Renewed,
    /// The response with the message reached no consumer, and no repeated receive gets it earlier.
    Unheard,
    /// The response with the message reached no consumer, but this consumer gets it early by
    /// repeating the receive with the same attempt id (`ConsumerOrderInfoManager.checkBlock`).
    Repeatable {
        /// The consumer that sent the receive.
        client: ClientId,
    },
    /// The message was acknowledged, but the broker restarted with older ordered-POP state
    /// (`ConsumerOrderInfoManager.load`) in which it is still in flight.
    Forgotten {
        /// The broker.
        broker: BrokerId,
    },
    /// The response with the message reached a hung consumer, which processes it on resuming.
    Standing {
        /// The hung consumer.
        client: ClientId,
    },
}

/// The reason why the result of a listener call is discarded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DiscardReason {
    /// The consumer has dropped the queue since the call started.
    Parted,
    /// Another consumer owns the queue, and this one has not noticed yet.
    Unaware,
    /// The message has been redelivered since, so the receipt handle is stale.
    OldHandle,
}

/// The cause of a consumer offset moving past a message that was never delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SkippedBy {
    /// The subscription's tag filter does not match.
    Filter,
    /// An offset reset.
    Reset,
    /// The consumer group started at a later offset.
    Start,
    /// The broker corrected an illegal offset.
    Correction,
    /// A loss truncated the queue, and the message was then stored below the consumer offset.
    Loss(Loss),
    /// Another member read past the message, or processed it and lost the result.
    Other,
}
