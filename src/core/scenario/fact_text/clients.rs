//! English text for facts about locks, membership, queues, pulls, processes and the network.

use lockstep_sim::base::ids::Party;
use lockstep_sim::protocol::fact::{
    CloseCause, DropReason, Fact, GrantKind, LeaveReason, LockMissing, PullPause, RequestKind,
    RoundCause, StopKind,
};

use super::{time, FactFormatter};
use crate::expect::describe::refusal;

impl FactFormatter<'_> {
    /// Formats lock and queue allocation facts.
    pub(super) fn lock(&self, fact: &Fact) -> Option<String> {
        Some(match *fact {
            Fact::LockGranted { client, queue, how, .. } => {
                let how = match how {
                    GrantKind::Free => "locked".to_owned(),
                    GrantKind::Renewed => "renewed".to_owned(),
                    GrantKind::Expired { from } => {
                        format!("taken over from {} (lease expired)", self.client(from))
                    }
                };
                format!("{} {how} by {}", self.queue(queue), self.client(client))
            }
            Fact::LockRefused { client, queue, owner, left_ms, .. } => format!(
                "lock on {} denied to {}: {} holds it for another {}",
                self.queue(queue),
                self.client(client),
                self.client(owner),
                time(i64::from(left_ms))
            ),
            Fact::LockReleased { client, queue, .. } => {
                format!("{} released by {}", self.queue(queue), self.client(client))
            }
            Fact::LockMissing { client, queue, reason } => {
                let why = match reason {
                    LockMissing::NotLocked => "the broker rejected the renewal",
                    LockMissing::Expired => "it was not renewed",
                };
                format!("{} lost its lock on {}: {why}", self.client(client), self.queue(queue))
            }
            Fact::RelockScheduled { client, queue, at_ms } => {
                format!(
                    "{} will retry locking {} at {}",
                    self.client(client),
                    self.queue(queue),
                    time(at_ms)
                )
            }
            Fact::QueueAdded { client, queue, offset } => {
                format!(
                    "{} was assigned {} at offset {offset}",
                    self.client(client),
                    self.queue(queue)
                )
            }
            Fact::QueueDropped { client, queue, reason } => {
                let why = match reason {
                    DropReason::Reallocated => "reassigned to another consumer",
                    DropReason::PullIdle => "not pulled for too long",
                    DropReason::OffsetIllegal => "invalid offset",
                    DropReason::Reset => "offset reset",
                    DropReason::Unsubscribed => "unsubscribed",
                    DropReason::Shutdown => "shutting down",
                    DropReason::Unrouted => "no longer in the topic route",
                };
                format!("{} dropped {}: {why}", self.client(client), self.queue(queue))
            }
            Fact::ReleasePostponed { client, queue } => {
                format!("{} cannot release {} yet", self.client(client), self.queue(queue))
            }
            Fact::QueueRemoved { client, queue, forced } => {
                let forced = if forced { " (forced)" } else { "" };
                format!("{} removed {}{forced}", self.client(client), self.queue(queue))
            }
            _ => return None,
        })
    }

    /// Formats pull and offset facts.
    pub(super) fn pull(&self, fact: &Fact) -> Option<String> {
        Some(match *fact {
            Fact::MessagesPulled { client, queue, offset, count } => {
                format!(
                    "{} pulled {count} from {} at offset {offset}",
                    self.client(client),
                    self.queue(queue)
                )
            }
            Fact::PullHeld { client, queue, offset } => {
                format!(
                    "pull request from {} for {} at offset {offset} held",
                    self.client(client),
                    self.queue(queue)
                )
            }
            Fact::PullPostponed { client, queue, reason } => {
                let why = match reason {
                    PullPause::CachedCount => "too many messages cached",
                    PullPause::CachedSize => "too many bytes cached",
                    PullPause::Span => "offset span too large",
                    PullPause::NotLocked => "not locked",
                    PullPause::Paused => "paused",
                    PullPause::NotSubscribed => "unsubscribed",
                    PullPause::Failed => "the request failed",
                };
                format!(
                    "{} postponed pulling from {}: {why}",
                    self.client(client),
                    self.queue(queue)
                )
            }
            Fact::OffsetCorrected { client, queue, offset, corrected } => {
                format!(
                    "offset {offset} of {} for {} corrected to {corrected}",
                    self.queue(queue),
                    self.client(client)
                )
            }
            Fact::OffsetCommitted { group, queue, offset } => {
                format!("offset of {} in {} is {offset}", self.group(group), self.queue(queue))
            }
            _ => return None,
        })
    }

    /// Formats process, membership, network and command facts. Falls back to the `Debug` form.
    pub(super) fn other(&self, fact: &Fact) -> String {
        let party = |party| self.world.shared.names.party_name(party);
        match *fact {
            Fact::CommandApplied { index } => format!("command {index} applied"),
            Fact::CommandRefused { index } => match self.world.refusal(index) {
                Some(why) => format!("command {index} {}", refusal(why)),
                None => format!("command {index} rejected"),
            },
            Fact::ConsumerStarted { client } => format!("{} started", self.client(client)),
            Fact::ConsumerStopped { client, how } => {
                let how = match how {
                    StopKind::Clean => "stopped",
                    StopKind::Crash => "crashed",
                    StopKind::Silent => "went down with its host",
                    StopKind::Hang => "hung",
                };
                format!("{} {how}", self.client(client))
            }
            Fact::ConsumerResumed { client } => format!("{} resumed", self.client(client)),
            Fact::MemberJoined { group, client } => {
                format!("{} joined {}", self.client(client), self.group(group))
            }
            Fact::MemberLeft { group, client, reason } => {
                let why = match reason {
                    LeaveReason::Unregistered => "unregistered",
                    LeaveReason::ConnectionClosed => "connection closed",
                    LeaveReason::Silent => "heartbeat timeout",
                    LeaveReason::BrokerRestart => "the broker restarted",
                };
                format!("{} left {} ({why})", self.client(client), self.group(group))
            }
            Fact::MemberNotified { client } => {
                format!("{} notified of a consumer group change", self.client(client))
            }
            Fact::RebalanceStarted { client, cause } => {
                let why = match cause {
                    RoundCause::Start => "start",
                    RoundCause::Period => "periodic",
                    RoundCause::Notification => "notification",
                    RoundCause::Unbalanced => "unbalanced",
                    RoundCause::OffsetCorrected => "corrected offset",
                    RoundCause::Reset => "reset",
                    RoundCause::Resume => "resume",
                };
                format!("{} started rebalancing ({why})", self.client(client))
            }
            Fact::RebalanceFinished { client, balanced } => {
                format!(
                    "{} is {}",
                    self.client(client),
                    if balanced { "balanced" } else { "not balanced" }
                )
            }
            Fact::PacketLost { from, to } => {
                format!("packet from {} to {} dropped", party(from), party(to))
            }
            Fact::RequestTimedOut { party: who, request } => {
                format!("{} from {} timed out", request_word(request), party(who))
            }
            Fact::RequestFailed { party: who, request } => {
                format!("{} from {} failed (no connection)", request_word(request), party(who))
            }
            Fact::ConnectionClosed { party: who, broker, cause } => {
                let why = match cause {
                    CloseCause::TimedOut(request) => format!("{} timed out", request_word(request)),
                    CloseCause::Silent => "heartbeat timeout".to_owned(),
                };
                let broker = party(Party::Broker(broker));
                format!("connection of {} to {broker} closed ({why})", party(who))
            }
            // Fallback: the other formatters are tried first and cover the remaining facts.
            ref fact => format!("{fact:?}"),
        }
    }
}

fn request_word(request: RequestKind) -> &'static str {
    match request {
        RequestKind::Send => "send",
        RequestKind::Lock => "lock request",
        RequestKind::Pull => "pull",
        RequestKind::QueryOffset => "offset query",
        RequestKind::MaxOffset => "maximum offset query",
        RequestKind::Members => "consumer list query",
        RequestKind::Heartbeat => "heartbeat",
        RequestKind::Unregister => "unregister request",
        RequestKind::SendBack => "send-back",
        RequestKind::Settings => "settings sync",
        RequestKind::Assignment => "assignment query",
        RequestKind::Receive => "receive",
        RequestKind::Ack => "acknowledgement",
    }
}
