//! The causes that diagnoses and violation reports name.

use lockstep_sim::base::ids::{
    BrokerId, ClientId, GroupId, Ms, MsgId, Party, ProducerId, SeriesId, TopicId,
};
use lockstep_sim::protocol::fact::{Decision, SendFailure, SendStatus};
use lockstep_sim::protocol::pop_packet::GrpcCode;

use crate::limits::RejectedPolls;
use crate::problem::{Above, Held, RootCause};
use crate::status::{FailoverObstacle, Reason, Undone};

/// The cause of a symptom. Of the symptoms with one kind of cause, a finding describes one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant's sentence names its fields")]
#[rustfmt::skip]
pub enum Cause {
    /// Several producers send messages of one message group.
    SeveralProducers { series: SeriesId },
    /// Several threads of a producer send messages of one message group.
    SeveralThreads { series: SeriesId, producer: ProducerId },
    /// A producer sends asynchronously.
    AsyncSends { producer: ProducerId },
    /// A message was resent after later ones, or sent in the wrong order.
    SentLate { msg: MsgId },
    /// A half message was stored in order, but its transaction was committed after later messages.
    CommittedLate { msg: MsgId },
    /// Delivery delays determine the order of a message group.
    Delays { series: SeriesId },
    /// The order of a message group was violated.
    Broken { root_cause: RootCause, series: SeriesId },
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
    HotGroup { series: SeriesId, percent: u32 },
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

    /// The broker rejects long polls above `popPollingSize`.
    RejectedPolls(RejectedPolls),

    /// A consumer shut down after waiting at most `await_ms` for its listener calls.
    ShutdownDidNotWait { client: ClientId, await_ms: Ms },
    /// A consumer crashed before its progress reached the broker.
    ConsumerCrashed { client: ClientId },
    /// A queue moved to another consumer before the consumer offset was committed.
    QueueReassigned { from: ClientId, to: ClientId },
    /// A broker crashed and restarted from older state.
    BrokerCrashed { broker: BrokerId },
    /// A producer retried a send that the broker had already stored.
    SendRetried { producer: ProducerId },
    /// Both the producer and the answer to a transaction check committed a transaction.
    CommittedTwice,
    /// An offset reset moved a consumer group back.
    OffsetRewound { group: GroupId },
    /// A concurrent listener call exceeded `consumeTimeout`.
    ConsumeTimeout { client: ClientId },
    /// With `autoCommit` off, a successful call was not followed by a commit.
    NotCommitted { group: GroupId },
    /// A gRPC push consumer held a message for longer than `invisible_ms`, on a release whose proxy
    /// does not extend the invisible time.
    NotRenewed { client: ClientId, invisible_ms: Ms },
    /// A partition or an outage kept a consumer's progress from the broker; without `by`, a hang did.
    ProgressNotReported { client: ClientId, by: Option<Held> },
    /// A producer committed a transaction that the answer to a check had rolled back.
    CommittedAfterRollback { msg: MsgId },
    /// The producer reported a failure at `at_ms`, but a broker stored `msg`.
    StoredDespiteFailure { msg: MsgId, at_ms: Ms },
    /// No valid acknowledgement reached the broker within the invisible time.
    AckMissed { client: ClientId },

    /// The retry limit allows no delivery attempt.
    NoAttempts { group: GroupId },
    /// A message failed until the retry limit was reached. See also [`Self::GivenUp`].
    RetriesExhausted { group: GroupId, msg: MsgId, attempts: u32 },
    /// A reset skipped a message in its topic, but the message came back through the retry topic.
    ResetLeftRetries { group: GroupId, msg: MsgId },
    /// An offset reset moved a consumer group past unprocessed messages.
    SkippedByReset { group: GroupId },

    /// A consumer gave up a queue, but its unlock request was dropped.
    UnlockLost { client: ClientId },
    /// A consumer with cached messages kept the lock of a reassigned queue for `delay_ms`.
    UnlockDelayed { client: ClientId, delay_ms: Ms },
    /// A consumer shut down before it sent such a delayed unlock request.
    UnlockAbandoned { client: ClientId, delay_ms: Ms },
    /// The lock of `from` expired during its listener call, and `to` took the queue.
    LockExpired { from: ClientId, to: ClientId },
    /// A consumer's host failed, and its queues stayed allocated to it until the broker noticed.
    MemberNotRemoved { client: ClientId },
    /// Every thread of a consumer group's gRPC consumers was busy with other queues.
    ConsumersBusy { group: GroupId },
    /// A `SimpleConsumer`'s receives were held on another broker than the one with the message.
    ReceiveOnOtherBroker { client: ClientId },
    /// A long call of a classic concurrent listener holds back the consumer offset.
    CallHoldsOffset { client: ClientId },
    /// Later messages wait for a long listener call.
    CallBlocksQueue { client: ClientId },
    /// Later messages wait while an ordered consumer group retries a message.
    RetriesBlockQueue { group: GroupId },

    /// A 4.x broker ignored an arbitrary delay.
    DelayIgnored,
    /// The delay of a transactional message was ignored.
    DelayInTransaction,
    /// The proxy refused a batch with a delay level.
    DelayInBatch,
    /// The proxy replaced an arbitrary delay with a delay level.
    DelayRounded,
    /// A broker restarted with other delay levels.
    DelayLevelsChanged,
    /// A message was stored below the saved progress of its delay level.
    DelayProgressAhead { level: u8 },
    /// The clock of a node was changed.
    ClockSkew { party: Party },
    /// A delay exceeds the limit of the proxy or, if `by_proxy` is false, of the broker.
    DelayAboveLimit { by_proxy: bool, limit_ms: Ms },

    /// Two consumers of a group have the same client ID.
    SameClientId { first: ClientId, second: ClientId },
    /// Two consumers of a group use different allocation strategies.
    MixedStrategies { first: ClientId, second: ClientId },
    /// A broadcasting consumer restarted without an offset in its local file.
    NoOffsetFile { client: ClientId },
    /// A broadcasting consumer dropped a message after a failed concurrent call.
    BroadcastNotRetried { client: ClientId },
    /// An orderly broadcasting consumer was refused a queue's lock.
    BroadcastLockRefused { client: ClientId },
    /// Orderly broadcasting consumers never pull in this release.
    BroadcastNeverLocked,
    /// One broadcasting consumer makes no progress, although another does.
    BroadcastConsumerStuck { client: ClientId },

    /// While `master` was down, `obstacle` kept the consumer group from using `slave`.
    NoFailover { master: BrokerId, slave: BrokerId, obstacle: FailoverObstacle },
    /// A master returned without the consumer offsets that were committed to its slave.
    MasterHasOldOffsets { master: BrokerId, slave: BrokerId },
    /// A consumer started at a slave's outdated copy of the consumer offset.
    SlaveHasOldOffsets { slave: BrokerId },
    /// Two consumers held the lock of one queue, each at another replica.
    LocksNotShared { first: (ClientId, BrokerId), second: (ClientId, BrokerId) },
    /// A broker lost its disk. With `on_restart`, the loss came when it started with an empty one.
    DiskLost { broker: BrokerId, on_restart: bool },
    /// A master refused sends because fewer than `inSyncReplicas` replicas were alive.
    TooFewReplicas,
    /// The send of `msg` timed out while the master, which had stored it, waited for slaves.
    TimedOutAtSyncMaster { msg: MsgId },
    /// The send of `msg` returned `status`: the master stored it, but too few slaves confirmed it.
    NotReplicated { msg: MsgId, status: SendStatus },

    /// A power loss left a consumer's offset beyond the end of its queue, and the broker corrected
    /// it from `from` to `to`.
    OffsetBeyondEnd { client: ClientId, from: u32, to: u32 },
    /// A consumer that does not subscribe to the topic of `msg` got it from the retry topic.
    RetryToOtherListener { client: ClientId, msg: MsgId },
    /// With `lockInStrictMode`, a running master has too few votes to grant any lock.
    NoLockQuorum { master: BrokerId },
    /// No rule applies, but the status of `msg` at `at_ms` describes the obstacle.
    Status { msg: MsgId, at_ms: Ms, reason: Reason },
    /// No rule applies, but the symptom disappears without an injected fault.
    InjectedFault,
    /// The cause was not identified.
    Unknown,

    /// `msg` is unfinished after `failures` failed calls, of at most `limit` attempts.
    KeepsFailing { group: GroupId, msg: MsgId, failures: u32, limit: Option<u32> },
    /// The answer to a transaction check gave `msg` the opposite result to the `local` transaction.
    TransactionMismatch { msg: MsgId, local: Decision },
    /// `client` kept a queue while `by` cut it off, and later repeated what `other` had processed.
    StaleOffset { client: ClientId, other: ClientId, by: Held },
    /// `producer` gets messages faster than it can send them, and one waited for `waited_ms`.
    ProducerBacklog { producer: ProducerId, waited_ms: Ms },
    /// The listener of `client` returned `ROLLBACK`, which counts as success with `autoCommit`.
    RollbackAcknowledged { client: ClientId },
    /// The application sent the label of `first` again, as `second`. With `had_failed`, the producer
    /// had reported the first send as failed.
    Resent { first: MsgId, second: MsgId, had_failed: bool },
    /// `group` subscribed to the tag of `msg` at `at_ms`, after its filter had skipped that message.
    SubscribedLate { group: GroupId, msg: MsgId, at_ms: Ms },
}

impl Cause {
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
            Self::RejectedPolls(_) => "long-polls-rejected",
            Self::ShutdownDidNotWait { .. } => "shutdown-did-not-wait",
            Self::ConsumerCrashed { .. } => "consumer-crashed",
            Self::QueueReassigned { .. } => "queue-reassigned",
            Self::BrokerCrashed { .. } => "broker-crashed",
            Self::SendRetried { .. } => "send-retried",
            Self::CommittedTwice => "committed-twice",
            Self::OffsetRewound { .. } => "offset-rewound",
            Self::ConsumeTimeout { .. } => "consume-timeout",
            Self::NotCommitted { .. } => "not-committed",
            Self::NotRenewed { .. } => "invisible-time-not-renewed",
            Self::ProgressNotReported { .. } => "progress-not-reported",
            Self::CommittedAfterRollback { .. } => "committed-after-rollback",
            Self::RetriesExhausted { .. } => "dead-lettered",
            Self::MemberNotRemoved { .. } => "member-not-removed",
            Self::ConsumersBusy { .. } => "consumers-busy",
            Self::ReceiveOnOtherBroker { .. } => "receive-on-other-broker",
            Self::ResetLeftRetries { .. } => "reset-left-retries",
            Self::AckMissed { .. } => "ack-missed",
            Self::NoAttempts { .. } => "no-attempts-allowed",
            Self::SkippedByReset { .. } => "skipped-by-reset",
            Self::UnlockLost { .. } => "unlock-lost",
            Self::UnlockAbandoned { .. } => "unlock-abandoned",
            Self::LockExpired { .. } => "lock-expired",
            Self::UnlockDelayed { .. } => "unlock-delayed",
            Self::CallHoldsOffset { .. } => "call-holds-offset",
            Self::CallBlocksQueue { .. } => "call-blocks-queue",
            Self::RetriesBlockQueue { .. } => "retries-block-queue",
            Self::DelayIgnored => "delay-ignored",
            Self::DelayInBatch => "delay-in-batch",
            Self::DelayInTransaction => "delay-in-transaction",
            Self::DelayRounded => "delay-rounded-to-level",
            Self::DelayLevelsChanged => "delay-levels-changed",
            Self::DelayProgressAhead { .. } => "delay-progress-ahead",
            Self::BroadcastLockRefused { .. } => "broadcast-lock-refused",
            Self::BroadcastNeverLocked => "broadcast-never-locked",
            Self::ClockSkew { .. } => "clock-skew",
            Self::DelayAboveLimit { .. } => "delay-above-limit",
            Self::SameClientId { .. } => "same-client-id",
            Self::MixedStrategies { .. } => "mixed-allocation-strategies",
            Self::NoOffsetFile { .. } => "no-offset-file",
            Self::BroadcastNotRetried { .. } => "broadcast-not-retried",
            Self::BroadcastConsumerStuck { .. } => "broadcast-consumer-stuck",
            Self::NoFailover { .. } => "no-failover",
            Self::MasterHasOldOffsets { .. } => "master-has-old-offsets",
            Self::SlaveHasOldOffsets { .. } => "slave-has-old-offsets",
            Self::LocksNotShared { .. } => "locks-not-shared",
            Self::DiskLost { .. } => "disk-lost",
            Self::TooFewReplicas => "too-few-replicas",
            Self::TimedOutAtSyncMaster { .. } => "send-timed-out-at-sync-master",
            Self::NotReplicated { .. } => "send-not-replicated",
            Self::StoredDespiteFailure { .. } => "stored-despite-failure",
            Self::OffsetBeyondEnd { .. } => "offset-beyond-end",
            Self::NoLockQuorum { .. } => "no-lock-quorum",
            Self::RetryToOtherListener { .. } => "retry-to-other-listener",
            Self::Status { .. } => "message-status",
            Self::InjectedFault => "injected-fault",
            Self::Unknown => "unknown",
            Self::KeepsFailing { .. } => "keeps-failing",
            Self::TransactionMismatch { .. } => "transaction-mismatch",
            Self::StaleOffset { .. } => "stale-offset",
            Self::ProducerBacklog { .. } => "producer-backlog",
            Self::RollbackAcknowledged { .. } => "rollback-acknowledged",
            Self::Resent { .. } => "resent",
            Self::SubscribedLate { .. } => "subscribed-late",
        }
    }
}
