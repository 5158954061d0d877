//! The [`Reason`] type: the status of a message for one consumer group.

use lockstep_sim::base::ids::{
    BrokerId, ClientId, MessageQueue, Ms, MsgId, Party, ProducerId, ProxyId,
};
use lockstep_sim::nodes::consumer::classic::Thread;
use lockstep_sim::protocol::fact::{Loss, PullPause, SendFailure, StopKind};
use lockstep_sim::protocol::pop_packet::Act;

use super::{DiscardReason, Doing, Longer, Refusing, SkippedBy, Undone};

/// The destination of a message waiting in a delay level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Bound {
    /// The queue that it was sent to.
    Queue,
    /// The retry topic, for redelivery.
    Retry,
    /// The retry topic, for an ordered message that reached its retry limit in a release that does
    /// not dead-letter it (5.0.0 to 5.1.0). It loops for as long as it fails.
    Round,
    /// The dead-letter queue, after its attempts were exhausted (up to 4.9.8).
    DeadLetters,
}

/// The status of a message for a consumer group, with the data needed to describe it. The variants
/// are exhaustive: there is no "unknown".
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "each variant's sentence names its fields")]
#[rustfmt::skip]
pub enum Reason {
    /// Queued in the producer, whose thread is waiting for the response to an earlier send.
    AtProducer { producer: ProducerId, before: Option<MsgId> },
    /// The producer's thread is running another message's local transaction until `until_ms`.
    InTransaction { producer: ProducerId, of: MsgId, until_ms: Ms },
    /// In transit to the broker, or about to be resent.
    Travels { producer: ProducerId, attempt: u8 },
    /// The send failed and nothing was stored. `full` is the broker that rejected it because of a
    /// full disk.
    SendFailed { producer: ProducerId, failure: SendFailure, full: Option<BrokerId> },
    /// The send request was lost, and the producer is waiting for a response until `until_ms`.
    SendLost { producer: ProducerId, attempt: u8, until_ms: Ms },
    /// The application saw the send fail, but the request will reach the broker at `at_ms`.
    Late { producer: ProducerId, failure: SendFailure, at_ms: Ms },
    /// The timer wheel dropped the message because the disk was full when it was due.
    WheelGaveUp,
    /// A half message whose transaction is still open after `checks` checks. `undone` says why a
    /// decision had, or would have, no effect.
    HalfOpen { checks: u8, undone: Option<Undone> },
    /// The transaction was rolled back, or abandoned after the last check.
    NeverVisible { given_up: bool, undone: Option<Undone> },
    /// Waiting in a delay level with `before` messages ahead of it; the first is due at
    /// `head_due_ms`.
    Scheduled { level: u8, due_ms: Ms, before: u32, head_due_ms: Ms, bound: Bound },
    /// Waiting in a delay level beyond the broker's current table of `levels` levels, so no task
    /// delivers it.
    Stranded { broker: BrokerId, level: u8, levels: u8, bound: Bound },
    /// Waiting in the timer wheel.
    Wheel { due_ms: Ms },
    /// Due, but not delivered from its delay because the broker's disk is full.
    NoRoom { broker: BrokerId, due_ms: Ms },
    /// Lost: the broker's host failed before the message was flushed, or its disk was lost.
    Lost { loss: Loss },
    /// Deleted by retention before the consumer group consumed it.
    Deleted,
    /// In an unreadable queue: the topic has only `read_queues` read queues.
    NotReadable { queue: MessageQueue, read_queues: u16 },
    /// The consumer group does not subscribe to the topic.
    NotSubscribed,
    /// Skipped: the consumer offset moved past the message without delivering it.
    Passed { by: SkippedBy },
    /// Consumed.
    Done,
    /// Acknowledged, but the unacknowledged message `head` holds back the consumer offset, so a
    /// handover or an expiry redelivers it. With `batch`, `head` came in the same receive, which
    /// this release (5.0.0) commits only as a whole.
    DoneBehind { head: MsgId, batch: bool },
    /// Consumed, but the record was then lost with a broker's power or disk.
    DoneLost { loss: Loss },
    /// In the consumer group's dead-letter queue. With `skipped_retries`, the group's listener asks for
    /// no retry.
    Dead { skipped_retries: bool },
    /// Sent back to the broker, which did not store it because the consumer group has no retry
    /// queues.
    SentNowhere,
    /// A broadcasting consumer dropped the message after a failed concurrent call.
    BroadcastDropped,

    /// No consumer of the group is running; `last` is the last one and how it ended.
    NoConsumer { last: Option<(ClientId, StopKind)> },
    /// The consumer has just started; its first rebalance is at `at_ms`.
    Starting { client: ClientId, at_ms: Ms },
    /// The queue has no owner until `client` rebalances at `at_ms` (`None`: a rebalance is
    /// running).
    Rebalancing { client: ClientId, at_ms: Option<Ms> },
    /// Another consumer holds the broker lock until `until_ms`. `gives_ms` is the time of its
    /// delayed unlock, if it has already removed the queue.
    LockHeld { owner: ClientId, gone: bool, until_ms: Ms, gives_ms: Option<Ms> },
    /// The queue is allocated to a dead or unreachable member, which the broker expires at
    /// `until_ms` at the earliest.
    OfAbsentMember { client: ClientId, until_ms: Ms },
    /// The queue is allocated to a member that does not subscribe to the topic, or a
    /// `SimpleConsumer` does not subscribe to it.
    OfOtherReader { client: ClientId },
    /// The consumer is hung.
    Hangs { client: ClientId },
    /// A network partition separates the consumer from a node that it needs.
    CutOff { client: ClientId, from: Party },
    /// The broker is down. `due_ms` is the due time if the message is delayed there.
    BrokerDown { broker: BrokerId, due_ms: Option<Ms> },
    /// The consumer's proxy is down.
    ProxyDown { client: ClientId, proxy: ProxyId },
    /// The consumer is releasing or clearing the queue. `call_ms` is the end of the listener call
    /// that it must wait for; `round_ms` is the rebalance in which it tries again.
    Leaving { client: ClientId, call_ms: Option<Ms>, round_ms: Option<Ms> },
    /// The consumer dropped the queue, could not release it, and was assigned it again. A queue
    /// still in its table, even a dropped one, is not reacquired; it is removed at `at_ms`, after
    /// `pullMaxIdleTime`. `call_ms` is the end of the listener call still running for the queue.
    Returned { client: ClientId, call_ms: Option<Ms>, at_ms: Ms },
    /// The consumer lost the queue lock, or its local copy has `expired`; it locks again at
    /// `at_ms`.
    LockMissing { client: ClientId, expired: bool, at_ms: Option<Ms> },
    /// Consumption is paused for the consumer group.
    Paused,
    /// A client-side (legacy) offset reset pauses the consumer until `until_ms`.
    ResetPause { client: ClientId, until_ms: Ms },
    /// An offset reset is pending on the broker until the next pull or POP. `drops` is the consumer
    /// that will then discard its cached messages.
    ResetPending { offset: i64, drops: Option<ClientId> },
    /// The consumer is not pulling because of flow control.
    CacheFull { client: ClientId, pause: PullPause, cached: u32 },
    /// The consumer's last request failed and will be retried.
    PullFailed { client: ClientId },
    /// Every request of the consumer is rejected or misrouted, for a reason that a retry does not
    /// fix.
    Refused { client: ClientId, by: Refusing },
    /// No subscription matches the tag, so the next read skips the message.
    Unwanted { client: ClientId },
    /// The consumer's last request or its response was lost. It times out at `until_ms` and is then
    /// retried.
    AnswerLost { client: ClientId, until_ms: Ms },
    /// Not yet fetched by a pull or receive.
    NotFetchedYet { client: ClientId, offset: i64 },
    /// The consumer's receive is parked on the broker, and only a new message wakes it before it
    /// expires at `until_ms`.
    PollSleeps { client: ClientId, until_ms: Ms },
    /// All threads of the consumer are busy.
    NoThread { client: ClientId, threads: u16 },
    /// A client thread that the queue depends on is blocked on a broker request.
    ThreadWaits { client: ClientId, thread: Thread },
    /// A listener call from an earlier assignment of the same queue is still running.
    OldListener { client: ClientId },
    /// Next in line: its listener call is about to start.
    Next { client: ClientId },

    /// A listener call is running.
    Handled { client: ClientId, from_ms: Ms, until_ms: Ms, attempt: u32 },
    /// A listener call is running, but its result will be discarded because the consumer has
    /// dropped the queue. `gives_ms` is the predicted release of the queue; `heir` is the consumer
    /// that is allocated the queue and will process the message again.
    InVain { client: ClientId, from_ms: Ms, until_ms: Ms, heir: Option<ClientId>, gives_ms: Option<Ms> },
    /// A listener call is running, but its receipt handle expires at `over_ms`, before the call
    /// ends, so the acknowledgement will be rejected.
    TooLong { client: ClientId, from_ms: Ms, until_ms: Ms, over_ms: Ms },
    /// Another listener call is running for the message, and its result will be discarded.
    VoidCall { client: ClientId, until_ms: Ms, why: DiscardReason },
    /// The message failed, and its queue (or message group) is suspended until the retry.
    Suspended { client: ClientId, failures: u32, until_ms: Ms },
    /// The message failed and is being sent back to the broker.
    SendingBack { client: ClientId },
    /// The send-back failed, so the client retries the message locally.
    LocalRetry { client: ClientId },
    /// The message failed, and the broker cannot take it back because its disk is full. The
    /// consumer keeps it and retries (at `until_ms`, if known). Without a `client`, the failed
    /// write is either the proxy's dead-lettering on receive (`until_ms` is when it becomes visible
    /// again) or the revive service's copy.
    NotTaken { client: Option<ClientId>, broker: BrokerId, until_ms: Option<Ms> },
    /// The listener returned SUCCESS with autoCommit off, so only a COMMIT finishes the message.
    Uncommitted { client: ClientId },
    /// Blocked by the earlier message `head` in its queue or message group.
    Behind { client: ClientId, head: MsgId, doing: Doing, between: u32, same_group: bool },

    /// Popped, unacknowledged and still invisible, with no consumer processing it.
    Invisible { holder: Option<ClientId>, until_ms: Ms, longer: Longer },
    /// An earlier message is popped and unacknowledged, which blocks the queue until `until_ms`.
    BehindInvisible { head: MsgId, holder: Option<ClientId>, until_ms: Ms, same_group: bool, longer: Longer },
    /// This release (5.0.0) uses the invisible time of the new request, so for this consumer the
    /// last delivery blocks the queue until `until_ms`.
    OwnTime { client: ClientId, until_ms: Ms },
    /// Held by the application of a scripted `SimpleConsumer`.
    Held { client: ClientId, until_ms: Ms },
    /// Attempt `attempt` failed; the gRPC push consumer retries at `until_ms`.
    BackOff { client: ClientId, attempt: u32, until_ms: Ms },
    /// The consumer is asking the proxy to acknowledge the message, change its invisible time or
    /// dead-letter it.
    Acting { client: ClientId, act: Act, again_ms: Option<Ms> },
    /// Not acknowledged in time; it is copied to the retry topic after `at_ms`.
    Revives { at_ms: Ms },
    /// No receive is pending: a `SimpleConsumer` gets messages only when its application asks.
    NotAsked { client: ClientId },
    /// A gRPC push consumer has no receive loop for the queue yet and is waiting for its
    /// assignment.
    /// For a classic consumer: no member of its group allocates the queue to itself.
    Unassigned { client: ClientId },
}

impl Reason {
    /// Whether a [`Reason::Stranded`] message is in a level that exists, but below its progress.
    pub fn is_below_progress(&self) -> bool {
        matches!(self, Self::Stranded { level, levels, .. } if level <= levels)
    }

    /// Whether the status is final for this consumer group.
    pub fn is_over(&self) -> bool {
        matches!(
            self,
            Self::Done
                | Self::DoneBehind { .. }
                | Self::DoneLost { .. }
                | Self::Dead { .. }
                | Self::SentNowhere
                | Self::Lost { .. }
                | Self::BroadcastDropped
                | Self::Deleted
                | Self::Passed { .. }
                | Self::NotSubscribed
                | Self::NeverVisible { .. }
                | Self::SendFailed { .. }
        )
    }

    /// Returns the gRPC consumer that holds the message or that its delivery was meant for. No
    /// other consumer can get it.
    pub(crate) fn at_consumer(&self) -> Option<ClientId> {
        match *self {
            Self::Handled { client, .. }
            | Self::TooLong { client, .. }
            | Self::Next { client }
            | Self::NoThread { client, .. }
            | Self::Behind { client, .. }
            | Self::BackOff { client, .. }
            | Self::Acting { client, .. }
            | Self::Held { client, .. }
            | Self::Hangs { client }
            | Self::Invisible {
                longer: Longer::Standing { client } | Longer::Repeatable { client },
                ..
            } => Some(client),
            Self::Invisible { holder, .. } => holder,
            Self::NotTaken { client, .. } => client,
            _ => None,
        }
    }

    /// Whether the running call's result will be discarded, or the queue was reassigned to a
    /// consumer that cannot reacquire it yet.
    pub(crate) fn is_result_discarded(&self) -> bool {
        matches!(self, Self::InVain { .. } | Self::TooLong { .. } | Self::Returned { .. })
    }

    /// Returns the consumer of a call whose result will be discarded.
    pub(crate) fn client(&self) -> Option<ClientId> {
        match *self {
            Self::InVain { client, .. }
            | Self::TooLong { client, .. }
            | Self::VoidCall { client, .. } => Some(client),
            _ => None,
        }
    }

    /// Whether a consumer is actively working on the message.
    pub fn is_working(&self) -> bool {
        matches!(self, Self::Handled { .. } | Self::Acting { .. } | Self::SendingBack { .. })
    }
}
