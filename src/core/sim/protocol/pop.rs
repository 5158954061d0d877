//! Commands, settings and facts of the gRPC/POP stack (proxy, POP, gRPC clients). Each shared enum
//! wraps its counterpart here in one variant.

use std::rc::Rc;

use crate::base::ids::{
    BrokerId, ClientId, GroupId, MessageQueue, Ms, MsgId, Party, ProducerId, ProxyId,
};
use crate::protocol::command::{Label, MessageSpec};
use crate::protocol::pop_packet::GrpcCode;
use crate::rules::retry::{CustomizedRetryPolicy, ExponentialRetryPolicy, RetryPolicy};
use crate::rules::routing::Sdk;

/// Back-off of a consumer group (`groupRetryPolicy`), with whole numbers only.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Backoff {
    /// A list of waits in ms, not empty.
    Customized(Rc<[Ms]>),
    /// Growing waits.
    Exponential {
        /// First wait in ms.
        initial_ms: Ms,
        /// Longest wait in ms.
        max_ms: Ms,
        /// Factor, a whole number (`ExponentialRetryPolicy.multiplier`).
        multiplier: u32,
    },
}

impl Default for Backoff {
    fn default() -> Self {
        Self::Customized(CustomizedRetryPolicy::default().waits_ms().into())
    }
}

impl Backoff {
    /// Converts to the policy type of the retry rules.
    pub fn policy(&self) -> RetryPolicy {
        match self {
            Self::Customized(waits_ms) => RetryPolicy::Customized(
                CustomizedRetryPolicy::new(waits_ms.to_vec()).unwrap_or_default(),
            ),
            Self::Exponential { initial_ms, max_ms, multiplier } => {
                RetryPolicy::Exponential(ExponentialRetryPolicy {
                    initial_ms: *initial_ms,
                    max_ms: *max_ms,
                    multiplier: f64::from(*multiplier),
                })
            }
        }
    }
}

/// A consumer group's gRPC/POP attributes, including options of its gRPC clients.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PopAttributes {
    /// `consumeMessageOrderly`.
    pub orderly: bool,
    /// `retryMaxTimes`; -1 = the model's.
    pub retry_max_times: i32,
    /// `groupRetryPolicy`.
    pub backoff: Backoff,
    /// The push consumers' FIFO accelerator.
    pub accelerator: bool,
}

impl Default for PopAttributes {
    fn default() -> Self {
        Self {
            orderly: false,
            retry_max_times: -1,
            backoff: Backoff::default(),
            accelerator: false,
        }
    }
}

/// A gRPC/POP setting of a consumer group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PopSetting {
    /// `consumeMessageOrderly`.
    Orderly(bool),
    /// `retryMaxTimes`, 0 or more.
    RetryMaxTimes(i32),
    /// `groupRetryPolicy`.
    Backoff(Backoff),
    /// The push consumers' FIFO accelerator; clients started later have it.
    Accelerator(bool),
}

/// The kind of a gRPC consumer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum GrpcKind {
    /// `PushConsumer`.
    Push,
    /// `SimpleConsumer`.
    Simple(SimpleMode),
}

/// The way a `SimpleConsumer` is driven.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SimpleMode {
    /// Only the commands [`PopCommand::Receive`], [`PopCommand::Ack`] and
    /// [`PopCommand::ChangeInvisible`].
    Scripted,
    /// Application loops that receive, handle messages sequentially and acknowledge successes. A
    /// failed message is left until it becomes visible again.
    Loops {
        /// Messages of a receive, 1 to 32.
        max: u32,
        /// Invisible time in ms.
        invisible_ms: Ms,
        /// `awaitDuration` in ms.
        await_ms: Ms,
        /// Number of parallel loops, at least 1.
        loops: u16,
    },
}

/// A setting of a producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ProducerSetting {
    /// The SDK, which decides the endpoint of a message group.
    Sdk(Sdk),
    /// Whether the SDK checks message types itself, if the proxy's settings tell it to.
    ChecksTypes(bool),
}

/// gRPC/POP commands.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PopCommand {
    /// Starts a gRPC consumer.
    Start {
        /// Name.
        name: String,
        /// Group name.
        group: String,
        /// Kind.
        kind: GrpcKind,
        /// Consumption threads of a push consumer; None = the group's setting, else the model's.
        threads: Option<u16>,
    },
    /// A scripted `SimpleConsumer` receives.
    Receive {
        /// Consumer name.
        consumer: String,
        /// Messages, 1 to 32.
        max: u32,
        /// Invisible time in ms.
        invisible_ms: Ms,
        /// `awaitDuration` in ms.
        await_ms: Ms,
    },
    /// A scripted `SimpleConsumer` acknowledges.
    Ack {
        /// Consumer name.
        consumer: String,
        /// The message it holds; None = all, in order of receipt.
        message: Option<Label>,
    },
    /// A scripted `SimpleConsumer` changes the invisible duration.
    ChangeInvisible {
        /// Consumer name.
        consumer: String,
        /// The message it holds.
        message: Label,
        /// New invisible time from now, in ms.
        invisible_ms: Ms,
    },
    /// Adds a proxy.
    AddProxy {
        /// Name.
        name: String,
    },
    /// Assigns a producer or consumer, running or started later, to a proxy. A classic producer
    /// then uses the proxy's remoting port.
    UseProxy {
        /// Name of the producer or consumer.
        party: String,
        /// Proxy name.
        proxy: String,
    },
    /// Stops a proxy, or starts it again.
    RunProxy {
        /// Proxy name.
        proxy: String,
        /// True: it runs.
        up: bool,
    },
    /// Makes a proxy fail all requests of one kind.
    FailRequests {
        /// Proxy name.
        proxy: String,
        /// The kind of request.
        request: crate::protocol::fact::RequestKind,
        /// The error code; None = serve them again.
        code: Option<GrpcCode>,
    },
    /// Changes a setting of a producer.
    SetProducer {
        /// Producer name.
        producer: String,
        /// New value.
        setting: ProducerSetting,
    },
    /// Sends several messages in one request (5.x path only).
    SendTogether {
        /// Producer name.
        producer: String,
        /// Topic; None = the producer's own.
        topic: Option<String>,
        /// Thread, from 0.
        thread: u8,
        /// Messages.
        messages: Vec<MessageSpec>,
    },
}

/// gRPC/POP facts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "each variant's sentence names its fields")]
#[rustfmt::skip]
pub enum PopFact {
    /// The SDK chose the endpoint of a send: the one of this queue's broker. The proxy chooses the queue.
    EndpointChosen { producer: ProducerId, msg: MsgId, queue: MessageQueue, attempt: u8 },
    /// An attempt to send failed and another follows at `next_ms`.
    SendAttemptFailed { producer: ProducerId, msg: MsgId, attempt: u8, code: Option<GrpcCode>, next_ms: Ms },

    /// A gRPC consumer registered with a proxy.
    ClientRegistered { proxy: ProxyId, client: ClientId },
    /// A proxy dropped a gRPC consumer.
    ClientDropped { proxy: ProxyId, client: ClientId, silent: bool },
    /// A proxy used an entry of its cache that is due for reload; the next use sees the new one.
    CacheStale { proxy: ProxyId, what: Cache },

    /// The broker delivered a message; it is invisible until `until_ms`.
    Popped { group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId, attempt: u16, until_ms: Ms },
    /// A POP skipped a queue because of an unfinished offset.
    PopBlocked { group: GroupId, queue: MessageQueue, offset: u32, until_ms: Ms },
    /// A receive found no message and is parked at the broker until `until_ms`.
    PollParked { group: GroupId, from: Party, queue: Option<u16>, until_ms: Ms },
    /// A parked receive was woken and runs again.
    PollWoken { group: GroupId, from: Party, queue: Option<u16>, why: Wake },
    /// The broker answered an acknowledgement.
    Acked { group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId, result: AckResult },
    /// The broker changed when a message is visible.
    InvisibleChanged { group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId, until_ms: Ms },
    /// A new group begins to read a queue.
    PopOffsetChosen { group: GroupId, queue: MessageQueue, offset: u32 },
    /// An unacknowledged message was copied to the retry topic.
    Revived { group: GroupId, queue: MessageQueue, offset: u32, msg: MsgId },
    /// The broker persisted its order info for ordered POP.
    OrderInfoSaved,

    /// A consumer got a message.
    Received { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId, attempt: u16 },
    /// A receive brought nothing, or failed with a code.
    ReceivedNothing { client: ClientId, code: GrpcCode },
    /// A proxy extended the invisible time of a message.
    Renewed { proxy: ProxyId, client: ClientId, msg: MsgId, times: u16, until_ms: Ms },
    /// A proxy stopped renewing a message.
    RenewalEnded { proxy: ProxyId, client: ClientId, msg: MsgId, why: RenewalEnd, until_ms: Ms },
    /// A proxy refused an expired receipt handle.
    HandleExpired { client: ClientId, queue: MessageQueue, offset: u32, msg: MsgId },
    /// A consumer's request about a message failed; `next_ms` is None when it is not retried.
    ActFailed { client: ClientId, msg: MsgId, act: ActKind, code: Option<GrpcCode>, next_ms: Option<Ms> },
    /// A listener failed; the next attempt starts at `next_ms`.
    AttemptFailed { client: ClientId, queue: MessageQueue, msg: MsgId, attempt: u16, next_ms: Ms },
    /// A push consumer asked the proxy to make a message a dead letter.
    ForwardedToDeadLetter { client: ClientId, msg: MsgId, attempt: u16 },
    /// A proxy dead-lettered a message on receive, because its attempts were exhausted.
    DeadOnReceive { proxy: ProxyId, group: GroupId, msg: MsgId, attempt: u16 },
    /// A proxy acknowledged a message that does not match the filter.
    FilteredOnReceive { proxy: ProxyId, group: GroupId, msg: MsgId },
    /// A proxy has no address for the broker of a handle: it refuses the request about the message.
    BrokerUnknown { proxy: ProxyId, broker: BrokerId, client: ClientId, msg: MsgId },
    /// A producer ended a transaction whose half message its proxy cannot locate.
    TransactionUnknown { proxy: ProxyId, msg: MsgId },
}

/// The key of a proxy cache entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "they are what their names say")]
pub enum Cache {
    Route(crate::base::ids::TopicId),
    Type(crate::base::ids::TopicId),
    Group(GroupId),
    Broker(BrokerId),
}

/// The reason a parked receive was woken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Wake {
    /// A message arrived.
    Arrival,
    /// An acknowledgement freed the queue.
    Acked,
    /// The timer that fires when an ordered queue's lock expires.
    LockFree,
    /// Another receive left messages in the queue.
    Chain,
    /// Its poll time is nearly over.
    Expiry,
}

/// The effect of an acknowledgement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AckResult {
    /// The consumer offset advanced to this value.
    Next(u32),
    /// No effect (-2): the message was popped again since, or the batch is incomplete (5.0.0).
    Nothing,
    /// No effect: the consumer offset is already past the message.
    Below,
    /// Recorded against a checkpoint (unordered).
    Noted,
    /// Silently dropped: the disk is too full for the ack record (unordered).
    Unwritten,
    /// Refused (-1): the offset was not popped.
    Illegal,
    /// Refused: the queue is not among the topic's current read queues.
    Unreadable,
    /// Refused: the offset is outside the queue.
    NoMessage,
}

/// The reason a proxy stopped renewing a handle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RenewalEnd {
    /// `renewMaxTimeMillis` (three hours by default) has elapsed.
    TooLong,
    /// The client is gone.
    ClientGone,
    /// The broker did not answer or refused.
    Failed,
}

/// The kind of request that a consumer made about a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "they are what their names say")]
pub enum ActKind {
    Ack,
    Change,
    DeadLetter,
}

#[cfg(test)]
mod tests {
    use crate::protocol::fact::Fact;

    /// A run keeps millions of facts, so the gRPC/POP variants must not enlarge them.
    #[test]
    fn facts_stay_small() {
        assert!(std::mem::size_of::<Fact>() <= 32, "{}", std::mem::size_of::<Fact>());
        assert!(std::mem::size_of::<crate::protocol::event::Event>() <= 72);
    }
}
