//! The causes of symptoms, and which of them are reported together.

use std::mem::{discriminant, Discriminant};

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, Ms, MsgId, Party, ProducerId, TopicId};
use lockstep_sim::protocol::fact::SendStatus;
use lockstep_sim::protocol::fact::{Decision, SendFailure};
use lockstep_sim::world::World;

use crate::limits::RejectedPolls;
use crate::measure::Throughput;
use crate::problem::{Held, Problem, RootCause, Symptom};
use crate::status::{ownership, FailoverObstacle, Reason};

/// The cause of a symptom. Of the symptoms with one kind of cause, an issue describes one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant's sentence names its fields")]
#[rustfmt::skip]
pub enum Cause {
    /// A [`Problem`], under the heading `symptom`.
    Problem { symptom: Symptom, problem: Problem },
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
    /// A message failed until the retry limit was reached. See also [`Problem::GivenUp`].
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
    /// Returns the stable name used in JSON; `None` for [`Cause::Problem`], which is named after its
    /// problem.
    pub fn code(&self) -> Option<&'static str> {
        Some(match self {
            Self::Problem { .. } => return None,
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
        })
    }

    /// Returns the stable name used in JSON, for any cause.
    pub(super) fn name(&self) -> &'static str {
        match self {
            Self::Problem { problem, .. } => problem.code(),
            other => other.code().unwrap_or_default(),
        }
    }

    pub(super) fn problem(&self) -> Option<Problem> {
        match *self {
            Self::Problem { problem, .. } => Some(problem),
            _ => None,
        }
    }
}

/// The circumstance behind a cause that describes only its effect, such as a failed send.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RootFactor {
    /// The resource that the traffic exceeds.
    Limit(Throughput),
    /// An outage or a partition on the way of a send.
    SendPath {
        /// The obstacle.
        by: Held,
        /// A slave of the master that was down.
        slave: Option<BrokerId>,
        /// Whether it lasts until the end of the run.
        is_ongoing: bool,
    },
    /// The producer's timeout is no longer than the master's wait for its slaves.
    SendTimeout {
        /// The producer's timeout, in ms.
        timeout_ms: Ms,
        /// The master's wait, in ms.
        wait_ms: Ms,
    },
    /// A change of the queue count made the consumers hand queues over.
    Resize {
        /// The topic.
        topic: TopicId,
        /// The time of the change.
        at_ms: Ms,
    },
    /// A long pause after a message's last failure prolonged its stall.
    RetryPause {
        /// The consumer that made the next attempt.
        client: ClientId,
        /// The pause, in ms.
        pause_ms: Ms,
    },
    /// The long listener call for the example.
    LongCall {
        /// The consumer.
        client: ClientId,
        /// The message.
        msg: MsgId,
        /// The duration so far, in ms.
        took_ms: Ms,
        /// Whether the call had not returned by the end of the run.
        is_running: bool,
        /// The invisible time that the call outlasted, in ms, unless the cause states it.
        invisible_ms: Option<Ms>,
    },
    /// For a part of the stall, no consumer of the group was running.
    NoConsumer {
        /// That time, in ms.
        for_ms: Ms,
    },
}

/// A consumer that does worse than the others of its group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each variant's sentence names its fields")]
pub enum BadConsumer {
    /// `client` had `failures` failed calls, and all the others together `of_others`.
    Failing { client: ClientId, failures: u32, of_others: u32 },
    /// The mean call took `call_ms` on `client`, and `of_others_ms` on the others.
    Slow { client: ClientId, call_ms: Ms, of_others_ms: Ms },
    /// The consumer whose latest process is `client` died `crashes` times.
    Crashing { client: ClientId, crashes: u32 },
}

impl BadConsumer {
    /// Returns the consumer.
    pub fn client(self) -> ClientId {
        match self {
            Self::Failing { client, .. }
            | Self::Slow { client, .. }
            | Self::Crashing { client, .. } => client,
        }
    }
}

/// The identity of a cause, without the messages and consumers that it affected. It is the same in
/// a replay with a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Key {
    Code(&'static str),
    Order(Discriminant<RootCause>),
    Held(Discriminant<Held>),
    Status(Discriminant<Reason>),
    /// Sends that failed because of this kind of obstacle, and whether it is a proxy.
    SendPath(Discriminant<Held>, bool),
    /// A cause that is separate for each topic and producer.
    Sender(&'static str, TopicId, ProducerId),
    /// A cause that is separate for each number, such as a limit.
    Numbered(&'static str, i64),
}

impl Key {
    pub(super) fn of(cause: &Cause, factor: Option<&RootFactor>, world: &World) -> Self {
        if let Some(RootFactor::SendPath { by, .. }) = factor {
            let is_proxy = matches!(by, Held::Down { party: Party::Proxy(_) });
            return Self::SendPath(discriminant(by), is_proxy);
        }
        Self::Code(match *cause {
            // The classic client chooses its start offset; the proxy does so for gRPC consumers.
            Cause::Problem { problem: Problem::BeginsBehind { group, .. }, .. } => {
                return Self::Numbered(cause.name(), ownership::is_grpc(world, group).into())
            }
            Cause::Problem { problem, .. } => return Self::of_problem(&problem),
            Cause::ProgressNotReported { by: Some(by), .. } => {
                return Self::Held(discriminant(&by))
            }
            Cause::NoFailover { obstacle, .. } => {
                return Self::Numbered(cause.name(), obstacle as i64)
            }
            Cause::DiskLost { on_restart, .. } => {
                return Self::Numbered(cause.name(), on_restart.into())
            }
            Cause::Status { reason, .. } => return Self::of_status(&reason),
            Cause::DelayAboveLimit { limit_ms, .. } => {
                return Self::Numbered(cause.name(), limit_ms)
            }
            Cause::ProgressNotReported { by: None, .. } => "hung-consumer",
            Cause::MemberNotRemoved { .. } => "lock-not-released",
            Cause::CallBlocksQueue { .. } => "slow-listener",
            Cause::RetriesBlockQueue { .. } => "poison-message",
            Cause::NotCommitted { .. } => "uncommitted-message",
            Cause::InjectedFault => "unknown",
            _ => cause.name(),
        })
    }

    fn of_problem(problem: &Problem) -> Self {
        Self::Code(match *problem {
            Problem::Broken { guilt: RootCause::TakenOver { .. }, .. }
            | Problem::TwoOwners { .. } => "queue-reassigned",
            Problem::Broken { guilt: RootCause::ToRetryTopic { .. }, .. } => "retry-loop",
            Problem::Broken { guilt: RootCause::Reset { .. }, .. } => "skipped-by-reset",
            Problem::Broken { guilt: RootCause::SentBack { group }, .. } => {
                return Self::Order(discriminant(&RootCause::ConcurrentListener { group }))
            }
            Problem::Broken { guilt: RootCause::CameBack { group }, .. } => {
                return Self::Order(discriminant(&RootCause::UnorderedGroup { group }))
            }
            Problem::Broken { guilt: root_cause, .. } => {
                return Self::Order(discriminant(&root_cause))
            }
            Problem::Held { by, .. } => return Self::Held(discriminant(&by)),
            Problem::Stands { reason, .. } => return Self::of_status(&reason),
            Problem::TypeMismatch { topic, producer } => {
                return Self::Sender(problem.code(), topic, producer)
            }
            // Each consumer group has its own bottleneck.
            Problem::FallsBehind { group, .. } => {
                return Self::Numbered(problem.code(), group.0.into())
            }
            Problem::CommandsRefused { index, .. } => {
                return Self::Numbered(problem.code(), index.into())
            }
            Problem::SendsFailed { failure, full, .. } => {
                // An unreachable broker causes several kinds of error in turn.
                let class = match failure {
                    _ if full.is_some() => 0,
                    SendFailure::GroupWithDelay => 1,
                    SendFailure::IllegalQueueId => 2,
                    _ => 3,
                };
                return Self::Numbered(problem.code(), class);
            }
            _ => problem.code(),
        })
    }

    /// A stall that is ongoing has the same cause as an earlier one that ended.
    fn of_status(reason: &Reason) -> Self {
        let party = Party::Broker(BrokerId(0));
        match reason {
            Reason::Hangs { .. } => Self::Code("hung-consumer"),
            Reason::LockHeld { gone: true, .. } | Reason::OfAbsentMember { .. } => {
                Self::Code("lock-not-released")
            }
            Reason::Uncommitted { .. } => Self::Code("uncommitted-message"),
            Reason::CutOff { .. } => Self::Held(discriminant(&Held::Cut { a: party, b: party })),
            Reason::BrokerDown { .. } | Reason::ProxyDown { .. } => {
                Self::Held(discriminant(&Held::Down { party }))
            }
            _ => Self::Status(discriminant(reason)),
        }
    }
}
