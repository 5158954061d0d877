//! Classification of gRPC/POP facts for the event log.

use lockstep_sim::protocol::pop::{AckResult, PopFact, Wake};

use crate::log::LogKind;

/// Returns the category of a fact.
pub(super) fn kind(fact: &PopFact) -> LogKind {
    match fact {
        PopFact::EndpointChosen { .. } | PopFact::SendAttemptFailed { .. } => LogKind::Send,
        PopFact::ClientRegistered { .. } | PopFact::ClientDropped { .. } => LogKind::Rebalance,
        PopFact::CacheStale { .. }
        | PopFact::BrokerUnknown { .. }
        | PopFact::TransactionUnknown { .. } => LogKind::Fault,
        PopFact::Popped { .. }
        | PopFact::PopBlocked { .. }
        | PopFact::PollParked { .. }
        | PopFact::PollWoken { .. }
        | PopFact::PopOffsetChosen { .. }
        | PopFact::OrderInfoSaved
        | PopFact::Received { .. }
        | PopFact::ReceivedNothing { .. } => LogKind::Pull,
        PopFact::Acked { .. } | PopFact::FilteredOnReceive { .. } => LogKind::Handle,
        PopFact::InvisibleChanged { .. }
        | PopFact::Revived { .. }
        | PopFact::Renewed { .. }
        | PopFact::RenewalEnded { .. }
        | PopFact::HandleExpired { .. }
        | PopFact::ActFailed { .. }
        | PopFact::AttemptFailed { .. }
        | PopFact::ForwardedToDeadLetter { .. }
        | PopFact::DeadOnReceive { .. } => LogKind::Retry,
    }
}

/// Whether a fact is routine background activity.
pub(super) fn is_routine(fact: &PopFact) -> bool {
    matches!(
        fact,
        PopFact::EndpointChosen { .. }
            | PopFact::PollParked { .. }
            | PopFact::PollWoken { why: Wake::Expiry | Wake::Arrival, .. }
            | PopFact::ReceivedNothing { .. }
            | PopFact::Received { .. }
            | PopFact::Acked { result: AckResult::Next(_) | AckResult::Noted, .. }
            | PopFact::OrderInfoSaved
    )
}

/// Whether a fact affects order or ownership.
pub(super) fn is_decision(fact: &PopFact) -> bool {
    matches!(
        fact,
        PopFact::PopBlocked { .. }
            | PopFact::PollWoken { why: Wake::Acked | Wake::LockFree, .. }
            | PopFact::InvisibleChanged { .. }
            | PopFact::Acked {
                result: AckResult::Nothing
                    | AckResult::Unwritten
                    | AckResult::Illegal
                    | AckResult::Unreadable,
                ..
            }
            | PopFact::Revived { .. }
            | PopFact::RenewalEnded { .. }
            | PopFact::HandleExpired { .. }
            | PopFact::ActFailed { .. }
            | PopFact::AttemptFailed { .. }
            | PopFact::ForwardedToDeadLetter { .. }
            | PopFact::DeadOnReceive { .. }
            | PopFact::ClientDropped { .. }
            | PopFact::SendAttemptFailed { .. }
            | PopFact::CacheStale { .. }
            | PopFact::BrokerUnknown { .. }
            | PopFact::TransactionUnknown { .. }
    )
}
