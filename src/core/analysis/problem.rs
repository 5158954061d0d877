//! The categories of findings, and the circumstances that their causes name.

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, Ms, MsgId, Party, ProducerId, TopicId};
use lockstep_sim::protocol::pop_packet::GrpcCode;

use crate::status::Rule;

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
    pub(crate) fn rule(&self) -> Rule {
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
