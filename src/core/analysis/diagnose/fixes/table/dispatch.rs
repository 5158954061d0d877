//! The table of remedies that each cause uses.

use super::{Candidate, Scope};
use crate::cause::Cause;

impl Scope<'_> {
    pub(super) fn for_cause(&self, cause: Cause) -> Vec<Candidate> {
        match cause {
            Cause::SentLate { .. }
            | Cause::CommittedLate { .. }
            | Cause::TypeMismatch { .. }
            | Cause::NegativeKey { .. }
            | Cause::SendsFailed { .. }
            | Cause::Undecided { .. }
            | Cause::NotPutBack { .. } => self.for_send_problem(cause),
            Cause::Broken { .. }
            | Cause::OneQueue { .. }
            | Cause::FewQueues { .. }
            | Cause::HotGroup { .. }
            | Cause::WriteAboveRead { .. }
            | Cause::Lost { .. }
            | Cause::FallsBehind { .. } => self.for_topic_problem(cause),
            Cause::TwoOwners { .. }
            | Cause::AnswersEarly { .. }
            | Cause::GivenUp { .. }
            | Cause::DeadTwice { .. }
            | Cause::Poison { .. }
            | Cause::Returned { .. }
            | Cause::Hung { .. }
            | Cause::Slow { .. }
            | Cause::NeverAcknowledged { .. }
            | Cause::GoesRound { .. }
            | Cause::InvisibleTooShort { .. }
            | Cause::BatchFails { .. }
            | Cause::Uncommitted { .. } => self.for_consumer_problem(cause),
            Cause::Subscriptions { .. }
            | Cause::Held { .. }
            | Cause::MixedStacks { .. }
            | Cause::DeadOwner { .. }
            | Cause::BeginsBehind { .. }
            | Cause::ResetLost { .. } => self.for_deployment_problem(cause),
            Cause::RejectedPolls(_)
            | Cause::StoredDespiteFailure { .. }
            | Cause::NoFailover { .. }
            | Cause::MasterHasOldOffsets { .. }
            | Cause::LocksNotShared { .. }
            | Cause::DiskLost { .. }
            | Cause::TimedOutAtSyncMaster { .. }
            | Cause::NotReplicated { .. }
            | Cause::OffsetBeyondEnd { .. }
            | Cause::NoLockQuorum { .. } => self.for_broker_cause(cause),
            Cause::ShutdownDidNotWait { .. }
            | Cause::ConsumerCrashed { .. }
            | Cause::QueueReassigned { .. }
            | Cause::ConsumeTimeout { .. }
            | Cause::NotCommitted { .. }
            | Cause::NotRenewed { .. }
            | Cause::AckMissed { .. }
            | Cause::LockExpired { .. }
            | Cause::ConsumersBusy { .. }
            | Cause::ReceiveOnOtherBroker { .. }
            | Cause::CallHoldsOffset { .. }
            | Cause::CallBlocksQueue { .. }
            | Cause::BroadcastConsumerStuck { .. } => self.for_consumer_cause(cause),
            Cause::CommittedTwice
            | Cause::CommittedAfterRollback { .. }
            | Cause::TransactionMismatch { .. } => self.for_transaction_cause(cause),
            Cause::NoAttempts { .. }
            | Cause::RetriesExhausted { .. }
            | Cause::RetriesBlockQueue { .. }
            | Cause::BroadcastNotRetried { .. }
            | Cause::RetryToOtherListener { .. }
            | Cause::KeepsFailing { .. } => self.for_failure_cause(cause),
            Cause::SkippedByReset { .. }
            | Cause::UnlockDelayed { .. }
            | Cause::UnlockAbandoned { .. }
            | Cause::MemberNotRemoved { .. }
            | Cause::SameClientId { .. }
            | Cause::MixedStrategies { .. }
            | Cause::NoOffsetFile { .. }
            | Cause::BroadcastLockRefused { .. }
            | Cause::BroadcastNeverLocked
            | Cause::SubscribedLate { .. } => self.for_deployment_cause(cause),
            Cause::DelayIgnored
            | Cause::DelayInBatch
            | Cause::DelayRounded
            | Cause::DelayProgressAhead { .. }
            | Cause::DelayAboveLimit { .. } => self.for_delay_cause(cause),
            Cause::Stands { .. } => {
                let mut remedies = self.for_consumer_problem(cause);
                remedies.extend(self.for_deployment_problem(cause));
                remedies
            }
            // These have no remedies of their own.
            Cause::SeveralProducers { .. }
            | Cause::SeveralThreads { .. }
            | Cause::AsyncSends { .. }
            | Cause::Delays { .. }
            | Cause::DeadUnbegun { .. }
            | Cause::CommandsRefused { .. }
            | Cause::RollsBack { .. }
            | Cause::AcksFail { .. }
            | Cause::NotTakenBack { .. }
            | Cause::PassedAfterLoss { .. }
            | Cause::HalfLost { .. }
            | Cause::BrokerCrashed { .. }
            | Cause::SendRetried { .. }
            | Cause::OffsetRewound { .. }
            | Cause::ProgressNotReported { .. }
            | Cause::ResetLeftRetries { .. }
            | Cause::UnlockLost { .. }
            | Cause::DelayInTransaction
            | Cause::DelayLevelsChanged
            | Cause::ClockSkew { .. }
            | Cause::SlaveHasOldOffsets { .. }
            | Cause::TooFewReplicas
            | Cause::Status { .. }
            | Cause::InjectedFault
            | Cause::Unknown
            | Cause::StaleOffset { .. }
            | Cause::ProducerBacklog { .. }
            | Cause::RollbackAcknowledged { .. }
            | Cause::Resent { .. } => Vec::new(),
        }
    }
}
