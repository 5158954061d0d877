//! The log: which kind of thing a fact is, which facts are decisions, and which lines a filter
//! leaves. The sentences themselves belong to the page, one per fact and language.

use lockstep_sim::protocol::fact::{DropReason, Fact, FactRecord, GrantKind, PullPause};

/// Kinds that a log is filtered by.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LogKind {
    /// Messages on their way into a queue.
    Send,
    /// Delay levels.
    Delay,
    /// Listener calls and their results.
    Handle,
    /// Failures, pauses, repeats, dead letters.
    Retry,
    /// Queue locks.
    Lock,
    /// Membership and rebalance.
    Rebalance,
    /// Pulls and consumer offsets.
    Pull,
    /// Commands and faults.
    Fault,
    /// What clients write to their own log files: see [`crate::client_log`]. No fact is of this kind;
    /// a fact may have such a line beside its own.
    Client,
}

impl LogKind {
    /// All kinds, in the order of the filter.
    pub const ALL: [Self; 9] = [
        Self::Send,
        Self::Delay,
        Self::Handle,
        Self::Retry,
        Self::Lock,
        Self::Rebalance,
        Self::Pull,
        Self::Fault,
        Self::Client,
    ];

    /// The kind of a fact.
    pub fn of(fact: &Fact) -> Self {
        match fact {
            Fact::Pop(fact) => crate::log_pop::kind(fact),
            Fact::MessageBuilt { .. }
            | Fact::SendStarted { .. }
            | Fact::SendCompleted { .. }
            | Fact::SendFailed { .. }
            | Fact::MessageStored { .. } => Self::Send,
            Fact::MessageScheduled { .. } | Fact::MessagePutBack { .. } => Self::Delay,
            Fact::HandlingStarted { .. }
            | Fact::HandlingEnded { .. }
            | Fact::MessageAcknowledged { .. }
            | Fact::ResultDiscarded { .. }
            | Fact::TaskYielded { .. } => Self::Handle,
            Fact::QueueSuspended { .. }
            | Fact::SentBack { .. }
            | Fact::SendBackFailed { .. }
            | Fact::DeadLettered { .. } => Self::Retry,
            Fact::LockGranted { .. }
            | Fact::LockRefused { .. }
            | Fact::LockReleased { .. }
            | Fact::LockMissing { .. }
            | Fact::RelockScheduled { .. } => Self::Lock,
            Fact::ConsumerStarted { .. }
            | Fact::MemberJoined { .. }
            | Fact::MemberLeft { .. }
            | Fact::MemberNotified { .. }
            | Fact::RebalanceStarted { .. }
            | Fact::RebalanceFinished { .. }
            | Fact::QueueAdded { .. }
            | Fact::QueueDropped { .. }
            | Fact::ReleasePostponed { .. }
            | Fact::QueueRemoved { .. } => Self::Rebalance,
            Fact::MessagesPulled { .. }
            | Fact::PullHeld { .. }
            | Fact::PullPostponed { .. }
            | Fact::OffsetCorrected { .. }
            | Fact::OffsetCommitted { .. } => Self::Pull,
            Fact::CommandApplied { .. }
            | Fact::CommandRefused { .. }
            | Fact::ConsumerStopped { .. }
            | Fact::ConsumerResumed { .. }
            | Fact::PacketLost { .. }
            | Fact::RequestTimedOut { .. }
            | Fact::RequestFailed { .. }
            | Fact::ConnectionClosed { .. }
            | Fact::BrokerStopped { .. }
            | Fact::BrokerStarted { .. }
            | Fact::BrokerRegistered { .. }
            | Fact::BrokerUnregistered { .. }
            | Fact::RouteChanged { .. }
            | Fact::ClockJumped { .. }
            | Fact::MessageLost { .. }
            | Fact::WheelGaveUp { .. }
            | Fact::MessageDeleted { .. }
            | Fact::SegmentDeleted { .. } => Self::Fault,
            Fact::SubscriptionReplaced { .. } => Self::Rebalance,
            Fact::PullRefused { .. }
            | Fact::MessagesFiltered { .. }
            | Fact::OffsetReset { .. }
            | Fact::ResetConsumed { .. }
            | Fact::OffsetUpdateIgnored { .. }
            | Fact::ResetReceived { .. }
            | Fact::MinOffsetRaised { .. } => Self::Pull,
            Fact::TransactionPrepared { .. }
            | Fact::TransactionEnded { .. }
            | Fact::TransactionChecked { .. }
            | Fact::TransactionGivenUp { .. } => Self::Send,
            Fact::ConsumeTimedOut { .. } | Fact::SentNowhere { .. } => Self::Retry,
        }
    }

    /// The bit of this kind in a set of kinds.
    pub fn bit(self) -> u16 {
        1 << self as u16
    }
}

/// Whether a fact is part of the machinery's steady hum, which a reader rarely wants to see.
pub fn is_routine(fact: &Fact) -> bool {
    if let Fact::Pop(fact) = fact {
        return crate::log_pop::is_routine(fact);
    }
    matches!(
        fact,
        Fact::LockGranted { how: GrantKind::Renewed, .. }
            | Fact::PullHeld { .. }
            | Fact::MessagesFiltered { .. }
            | Fact::PullPostponed { reason: PullPause::CachedCount | PullPause::CachedSize, .. }
            | Fact::OffsetCommitted { .. }
            | Fact::SendStarted { .. }
            | Fact::SendCompleted { .. }
            | Fact::MemberNotified { .. }
            | Fact::RebalanceStarted { .. }
            | Fact::RebalanceFinished { .. }
            | Fact::QueueRemoved { forced: false, .. }
            | Fact::TaskYielded { .. }
    )
}

/// Whether a fact decides something about order or ownership: delivered, locked, refused,
/// retried, skipped, put back. The middle one of the three step sizes stops here.
pub fn is_decision(fact: &Fact) -> bool {
    match fact {
        Fact::Pop(fact) => crate::log_pop::is_decision(fact),
        Fact::LockGranted { how, .. } => *how != GrantKind::Renewed,
        Fact::QueueDropped { reason, .. } => *reason != DropReason::Shutdown,
        Fact::HandlingStarted { .. }
        | Fact::LockRefused { .. }
        | Fact::LockReleased { .. }
        | Fact::LockMissing { .. }
        | Fact::QueueSuspended { .. }
        | Fact::SentBack { .. }
        | Fact::DeadLettered { .. }
        | Fact::ResultDiscarded { .. }
        | Fact::MessagePutBack { .. }
        | Fact::OffsetCorrected { .. }
        | Fact::OffsetReset { .. }
        | Fact::ResetConsumed { .. }
        | Fact::TransactionEnded { .. }
        | Fact::ConsumeTimedOut { .. }
        | Fact::QueueRemoved { forced: true, .. }
        | Fact::SendFailed { .. }
        | Fact::ConsumerStopped { .. }
        | Fact::BrokerStopped { .. } => true,
        _ => false,
    }
}

/// The facts that a filter lets through, found once and extended as facts come.
#[derive(Clone, Debug, Default)]
pub struct Hits {
    seen: usize,
    indexes: Vec<u32>,
}

impl Hits {
    /// Looks at no more than `budget` facts that it has not seen; true when it has seen them all.
    pub fn update(
        &mut self,
        facts: &[FactRecord],
        budget: usize,
        lets: &dyn Fn(&FactRecord) -> bool,
    ) -> bool {
        let end = facts.len().min(self.seen.saturating_add(budget));
        let seen = self.seen.min(end);
        for (index, record) in facts[..end].iter().enumerate().skip(seen) {
            if lets(record) {
                self.indexes.push(index as u32);
            }
        }
        self.seen = self.seen.max(end);
        self.seen >= facts.len()
    }

    /// The indexes of the facts let through, of those that had happened when there were `facts`.
    pub fn until(&self, facts: usize) -> &[u32] {
        &self.indexes[..self.indexes.partition_point(|i| (*i as usize) < facts)]
    }
}
