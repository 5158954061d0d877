//! The problems that violation reports and diagnoses name.

use lockstep_sim::base::ids::{
    BrokerId, ClientId, GroupId, MessageGroupId, Ms, MsgId, Party, ProducerId, TopicId,
};
use lockstep_sim::protocol::fact::SendFailure;
use lockstep_sim::protocol::pop_packet::GrpcCode;

use crate::status::{Reason, Rule, Undone};

/// A problem as a user would observe it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Symptom {
    /// Messages of one message group arrive out of order.
    OutOfOrder,
    /// The consumer processes messages out of order.
    HandledOutOfOrder,
    /// After a failure, later messages are processed first.
    PassedAfterFailure,
    /// Unrelated message groups block each other.
    WaitForEachOther,
    /// The lag of a consumer group grows.
    FallsBehind,
    /// Two consumers process one queue at the same time.
    TwoOwners,
    /// Messages are not delivered to the consumer group.
    NotDelivered,
    /// An offset reset has no effect.
    ResetLost,
    /// Messages are redelivered.
    DeliveredAgain,
    /// A send is rejected.
    Refused,
    /// Delivery is stalled.
    StandsStill,
    /// A command is rejected.
    CommandRefused,
}

/// The cause of a [`Symptom`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "each variant's sentence names its fields")]
#[rustfmt::skip]
pub enum Problem {
    /// Several producers send messages of one message group.
    SeveralProducers { series: MessageGroupId },
    /// Several threads of a producer send messages of one message group.
    SeveralThreads { series: MessageGroupId, producer: ProducerId },
    /// A producer sends asynchronously.
    AsyncSends { producer: ProducerId },
    /// A message was resent after later ones, or sent in the wrong order.
    SentLate { msg: MsgId },
    /// A half message was stored in order, but its transaction was committed after later messages.
    CommittedLate { msg: MsgId },
    /// Delivery delays determine the order of a message group.
    Delays { series: MessageGroupId },
    /// The order of a message group was violated; `guilt` is the root cause.
    Broken { guilt: RootCause, series: MessageGroupId },
    /// Two consumers processed one queue at the same time.
    TwoOwners { from: ClientId, by: ClientId },
    /// A consumer acknowledges before processing is done, as when it passes work to other threads.
    AnswersEarly { client: ClientId, work_ms: Ms },
    /// A message was dead-lettered after `attempts` attempts, together with `with` others of its
    /// batch, and later messages of its message group were processed.
    GivenUp { msg: MsgId, group: GroupId, attempts: u32, with: u32, above: Option<Above> },
    /// `messages` messages, starting with `msg`, were dead-lettered more than once in a consumer
    /// group.
    DeadTwice { group: GroupId, msg: MsgId, messages: u32 },
    /// All messages of a topic are in one of its `queues` queues.
    OneQueue { topic: TopicId, queues: u16 },
    /// The message groups map to only `used` of the `queues` queues.
    FewQueues { topic: TopicId, used: u16, queues: u16 },
    /// One message group accounts for `percent` percent of the traffic.
    HotGroup { series: MessageGroupId, percent: u32 },
    /// A poison message fails repeatedly and blocks its queue. `limit` is the maximum number of
    /// attempts; `None` means unlimited.
    Poison { msg: MsgId, group: GroupId, failures: u32, limit: Option<u32> },
    /// A message was dead-lettered after `deliveries` deliveries, none of which reached a consumer.
    DeadUnbegun { msg: MsgId, group: GroupId, deliveries: u32 },
    /// Members of a consumer group have inconsistent subscriptions. With `pop`, each receive
    /// carries its own filter.
    Subscriptions { group: GroupId, pop: bool },
    /// Messages are in unreadable queues: there are more write queues than read queues, or the
    /// queues were `removed` before they were drained.
    WriteAboveRead { topic: TopicId, messages: u32, removed: bool },
    /// The type of a message does not match the type of its topic.
    TypeMismatch { topic: TopicId, producer: ProducerId },
    /// A queue selector returned an index outside the queue list.
    NegativeKey { producer: ProducerId, msg: MsgId },
    /// Sends of a producer failed, and `messages` messages were never stored. `full` is the broker
    /// whose full disk caused it, a cause that a proxy does not report.
    SendsFailed { producer: ProducerId, failure: SendFailure, messages: u32, full: Option<BrokerId> },
    /// `commands` commands were rejected for the same reason; `index` is the journal index of the
    /// first.
    CommandsRefused { index: u32, commands: u32 },
    /// A message is rolled back repeatedly, which no retry limit stops.
    RollsBack { msg: MsgId, group: GroupId, times: u32 },
    /// A hung consumer resumed and reprocessed messages that others had finished meanwhile. With
    /// `offset`, it also overwrote the consumer offset with its older one.
    Returned { client: ClientId, group: GroupId, messages: u32, offset: bool },
    /// A consumer hung, and a message in one of its queues waited for `waited_ms`.
    Hung { client: ClientId, msg: MsgId, waited_ms: Ms },
    /// A listener call for `msg` took `took_ms`, and message `waited` was blocked by it in an
    /// ordered queue.
    Slow { client: ClientId, msg: MsgId, took_ms: Ms, runs: bool, waited: MsgId, waited_ms: Ms },
    /// A queue stalled for `waited_ms` until `msg` was delivered, or is still stalled.
    Held { msg: MsgId, group: GroupId, by: Held, waited_ms: Ms },
    /// Acknowledgements of a consumer failed `failures` times; a `code` of `None` means no
    /// response. With `again`, the message was redelivered as a result.
    AcksFail { client: ClientId, msg: MsgId, failures: u32, code: Option<GrpcCode>, again: bool },
    /// A consumer received a message `times` times and never acknowledged it. With `dead`, the
    /// message exhausted its attempts.
    NeverAcknowledged { client: ClientId, group: GroupId, msg: MsgId, times: u32, dead: bool },
    /// An ordered message came back through the retry topic `times` times and will loop forever,
    /// because this release does not dead-letter it at the limit.
    GoesRound { msg: MsgId, group: GroupId, times: u32 },
    /// Classic and gRPC consumers share a consumer group. POP ignores queue locks, so both get the
    /// same messages.
    MixedStacks { group: GroupId, classic: ClientId, grpc: ClientId },
    /// No transaction decision reached the broker, which gave up after `checks` checks. `undone`
    /// says why a decision that was made had no effect.
    Undecided { msg: MsgId, checks: u8, undone: Option<Undone> },
    /// A broker with a full disk rejected the send-back of a failed message `times` times.
    NotTakenBack { broker: BrokerId, group: GroupId, msg: MsgId, times: u32 },
    /// A delayed message was overdue for `waited_ms` because the broker's disk was full.
    NotPutBack { broker: BrokerId, msg: MsgId, waited_ms: Ms },
    /// A power loss truncated a queue but not the consumer offset, so messages stored afterwards
    /// below that offset are skipped.
    PassedAfterLoss { broker: BrokerId, group: GroupId, messages: u32 },
    /// A queue's owner died without releasing its lock, and the next owner had to wait. With
    /// `member`, the wait outlasted the lease, until the broker expired the owner's group
    /// membership.
    DeadOwner { client: ClientId, waited_ms: Ms, member: bool },
    /// The invisible time expired before the acknowledgement.
    InvisibleTooShort { group: GroupId, msg: MsgId },
    /// A batch fails as a whole, so its successful messages are processed again.
    BatchFails { group: GroupId, messages: u32 },
    /// With autocommit off, a message returned SUCCESS and stayed uncommitted for `waited_ms`. It
    /// was then delivered `again`, or finished because autocommit was turned on.
    Uncommitted { client: ClientId, group: GroupId, msg: MsgId, waited_ms: Ms, again: bool },
    /// A new consumer group started at an offset past existing messages.
    BeginsBehind { group: GroupId, messages: u32 },
    /// A client-side (legacy) reset was lost with the consumer that had to commit the offset:
    /// during its reset pause (`in_pause`), or before it was notified.
    ResetLost { group: GroupId, client: ClientId, in_pause: bool },
    /// Messages were lost or deleted before the consumer group finished them.
    Lost { group: GroupId, messages: u32 },
    /// Half messages, starting with `msg`, were lost when their broker lost power.
    HalfLost { msg: MsgId, messages: u32 },
    /// A consumer group processes fewer messages per minute (`handled`) than arrive (`came`). The
    /// backlog is `waiting` messages, and the oldest has waited for `waited_ms`.
    FallsBehind { group: GroupId, topic: TopicId, came: u32, handled: u32, waiting: u32, waited_ms: Ms },
    /// A message has waited for a long time and is still waiting.
    Stands { msg: MsgId, group: GroupId, reason: Reason, waited_ms: Ms },
}

impl Problem {
    /// Returns the stable name used in JSON.
    pub(crate) fn code(&self) -> &'static str {
        match self {
            Self::SeveralProducers { .. } => "multiple-producers",
            Self::SeveralThreads { .. } => "multiple-sender-threads",
            Self::AsyncSends { .. } => "async-sends",
            Self::SentLate { .. } => "sent-late",
            Self::CommittedLate { .. } => "committed-late",
            Self::Delays { .. } => "delays-change-order",
            Self::Broken { .. } => "order-violated",
            Self::TwoOwners { .. } => "two-owners",
            Self::AnswersEarly { .. } => "early-ack",
            Self::GivenUp { .. } => "dead-lettered",
            Self::DeadTwice { .. } => "dead-lettered-twice",
            Self::OneQueue { .. } => "one-queue-used",
            Self::FewQueues { .. } => "few-queues-used",
            Self::HotGroup { .. } => "hot-message-group",
            Self::Poison { .. } => "poison-message",
            Self::DeadUnbegun { .. } => "dead-lettered-unprocessed",
            Self::Subscriptions { .. } => "inconsistent-subscriptions",
            Self::WriteAboveRead { .. } => "unreadable-queues",
            Self::TypeMismatch { .. } => "message-type-mismatch",
            Self::NegativeKey { .. } => "selector-out-of-range",
            Self::SendsFailed { .. } => "sends-failed",
            Self::CommandsRefused { .. } => "statements-rejected",
            Self::RollsBack { .. } => "repeated-rollback",
            Self::Returned { .. } => "resumed-consumer",
            Self::Hung { .. } => "hung-consumer",
            Self::Slow { .. } => "slow-listener",
            Self::Held { .. } => "stalled-queue",
            Self::AcksFail { .. } => "acks-failed",
            Self::NeverAcknowledged { .. } => "never-acked",
            Self::GoesRound { .. } => "retry-loop",
            Self::MixedStacks { .. } => "mixed-client-types",
            Self::Undecided { .. } => "undecided-transaction",
            Self::NotTakenBack { .. } => "send-back-rejected",
            Self::NotPutBack { .. } => "overdue-delayed-message",
            Self::PassedAfterLoss { .. } => "skipped-after-power-loss",
            Self::DeadOwner { .. } => "lock-not-released",
            Self::InvisibleTooShort { .. } => "invisible-time-too-short",
            Self::BatchFails { .. } => "batch-failed",
            Self::Uncommitted { .. } => "uncommitted-message",
            Self::BeginsBehind { .. } => "initial-offset-skips-messages",
            Self::ResetLost { .. } => "offset-reset-lost",
            Self::Lost { .. } => "messages-lost",
            Self::HalfLost { .. } => "half-messages-lost",
            Self::FallsBehind { .. } => "growing-lag",
            Self::Stands { .. } => "message-still-waiting",
        }
    }
}

/// The reason why a dead-lettered message exceeded its retry limit, or waited after exhausting it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "the fields are what their names say")]
pub enum Above {
    /// The dead-letter request failed `times` times.
    NotTaken { times: u32, limit: u32 },
    /// Attempts are counted on the client, and `times` successive queue owners each started from 1.
    CountedAnew { times: u32, limit: u32 },
}

/// The cause of a stalled queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "the fields are what their names say")]
pub enum Held {
    /// A gRPC consumer died with messages in flight, which stayed invisible until their time
    /// expired.
    Dead { client: ClientId },
    /// A network partition separated two nodes.
    Cut { a: Party, b: Party },
    /// A broker or a proxy was down.
    Down { party: Party },
    /// The listener was running when the queue had to be released, so the release waited for the
    /// next rebalance. The unlock was then delayed by another `delayed_ms` (0 if not at all).
    HandOver { client: ClientId, delayed_ms: Ms },
    /// A consumer dropped the queue, could not release it while its listener ran, and was assigned
    /// it again. It reacquired the queue only after the dropped one exceeded `pullMaxIdleTime`.
    Returned { client: ClientId },
    /// All threads of the queue's consumer were busy with other queues.
    Threads { client: ClientId, threads: u16 },
    /// The proxy rejected the consumer group's receive requests.
    Refused { code: GrpcCode },
    /// The broker crashed and reloaded stale ordered-POP state, in which acknowledged messages were
    /// still in flight.
    Forgotten { broker: BrokerId },
    /// The response carrying a message was lost, and the message stayed invisible until its time
    /// expired.
    Lost { from: Party, to: Party },
}

/// The root cause of a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the fields are what their names say")]
pub enum RootCause {
    /// The messages are in different queues because the producer uses round-robin.
    RoundRobin { producer: ProducerId },
    /// The messages are in different queues because several were sent in one request.
    ManyInRequest { producer: ProducerId },
    /// The messages are in different queues because a transactional send has no selector.
    Transaction { producer: ProducerId },
    /// The messages are in different queues because the queue count changed between the sends.
    QueuesChanged { topic: TopicId },
    /// The messages are in different queues because a broker joined or left between the sends.
    BrokersChanged { broker: BrokerId },
    /// The messages are in different queues because two producers select queues differently.
    DifferentChoice { first: ProducerId, second: ProducerId },
    /// A concurrent listener processes messages in any order.
    ConcurrentListener { group: GroupId },
    /// A concurrent listener sent the failed message back for later redelivery.
    SentBack { group: GroupId },
    /// An ordered message reached the retry limit, and this release moved it to the retry topic.
    ToRetryTopic { group: GroupId, msg: MsgId },
    /// The consumer group is not ordered (`consumeMessageOrderly`).
    UnorderedGroup { group: GroupId },
    /// The consumer group is not ordered, and the message was redelivered through the retry topic.
    CameBack { group: GroupId },
    /// An offset reset skipped the unfinished message.
    Reset { group: GroupId },
    /// Another consumer took the queue over while a listener was running.
    TakenOver { from: ClientId, by: ClientId },
    /// The application held several messages and did not process them serially.
    Application { client: ClientId },
}

impl RootCause {
    /// Returns the rule involved in this root cause.
    pub fn rule(&self) -> Rule {
        match self {
            Self::RoundRobin { .. }
            | Self::ManyInRequest { .. }
            | Self::Transaction { .. }
            | Self::QueuesChanged { .. }
            | Self::BrokersChanged { .. }
            | Self::DifferentChoice { .. } => Rule::Routing,
            Self::ConcurrentListener { .. } => Rule::AnyOrder,
            Self::SentBack { .. } => Rule::SendBack,
            Self::ToRetryTopic { .. } => Rule::LimitGoesRound,
            Self::UnorderedGroup { .. } => Rule::OrderedPop,
            Self::CameBack { .. } => Rule::Revive,
            Self::Reset { .. } => Rule::Reset,
            Self::TakenOver { .. } => Rule::HandOver,
            Self::Application { .. } => Rule::SimpleLoop,
        }
    }
}
