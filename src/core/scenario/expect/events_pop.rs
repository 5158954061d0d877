//! Maps gRPC and POP facts to the events that conditions refer to.

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::{AckResult, ActKind, PopFact};
use lockstep_sim::protocol::pop_packet::GrpcCode;

use super::evidence::{EventAttributes, Evidence};
use crate::syntax::events::MessageEvent;

type Occurrence = (MessageEvent, MsgId, EventAttributes);

/// Returns the numeric value of a response code.
fn number(code: Option<GrpcCode>) -> Option<i64> {
    code.map(|code| i64::from(code.number()))
}

impl Evidence<'_> {
    /// Maps a gRPC or POP fact to a message event.
    pub(super) fn pop_event(&self, fact: &PopFact) -> Option<Occurrence> {
        use MessageEvent as E;
        let none = EventAttributes::default();
        let of = |group: GroupId| EventAttributes { group: Some(group), ..none };
        let by = |client: ClientId| EventAttributes {
            client: Some(client),
            group: self.group_of(client),
            ..none
        };
        Some(match *fact {
            PopFact::SendAttemptFailed { msg, attempt, code, .. } => {
                let attempt = Some(u32::from(attempt));
                (E::SendRepeated, msg, EventAttributes { attempt, code: number(code), ..none })
            }
            PopFact::Received { client, queue, offset, msg, attempt } => {
                let (queue, offset) = (Some(queue), Some(offset));
                let attempt = Some(u32::from(attempt));
                (E::Received, msg, EventAttributes { queue, offset, attempt, ..by(client) })
            }
            PopFact::Renewed { client, msg, until_ms, .. } => {
                (E::Renewed, msg, EventAttributes { until_ms: Some(until_ms), ..by(client) })
            }
            PopFact::RenewalEnded { client, msg, until_ms, .. } => {
                (E::RenewalEnded, msg, EventAttributes { until_ms: Some(until_ms), ..by(client) })
            }
            PopFact::HandleExpired { client, queue, offset, msg } => {
                let (queue, offset) = (Some(queue), Some(offset));
                (E::HandleExpired, msg, EventAttributes { queue, offset, ..by(client) })
            }
            PopFact::ActFailed { client, msg, act, code, .. } => {
                let event = match act {
                    ActKind::Ack => E::AckFailed,
                    ActKind::Change => E::ChangeFailed,
                    ActKind::DeadLetter => E::ForwardFailed,
                };
                (event, msg, EventAttributes { code: number(code), ..by(client) })
            }
            PopFact::AttemptFailed { client, queue, msg, attempt, .. } => {
                let (queue, attempt) = (Some(queue), Some(u32::from(attempt)));
                (E::AttemptFailed, msg, EventAttributes { queue, attempt, ..by(client) })
            }
            PopFact::ForwardedToDeadLetter { client, msg, attempt } => {
                let attempt = Some(u32::from(attempt));
                (E::Forwarded, msg, EventAttributes { attempt, ..by(client) })
            }
            PopFact::DeadOnReceive { group, msg, attempt, .. } => {
                let attempt = Some(u32::from(attempt));
                (E::DeadOnReceive, msg, EventAttributes { attempt, ..of(group) })
            }
            PopFact::FilteredOnReceive { group, msg, .. } => (E::FilteredOnReceive, msg, of(group)),
            _ => return self.broker_event(fact),
        })
    }

    /// Maps a broker-side POP fact to a message event.
    fn broker_event(&self, fact: &PopFact) -> Option<Occurrence> {
        use MessageEvent as E;
        let of = |group, queue, offset| EventAttributes {
            group: Some(group),
            queue: Some(queue),
            offset: Some(offset),
            ..EventAttributes::default()
        };
        Some(match *fact {
            PopFact::Popped { group, queue, offset, msg, attempt, until_ms } => {
                let (attempt, until_ms) = (Some(u32::from(attempt)), Some(until_ms));
                (E::Popped, msg, EventAttributes { attempt, until_ms, ..of(group, queue, offset) })
            }
            PopFact::Acked { group, queue, offset, msg, result } => {
                let event = match result {
                    AckResult::Next(_) | AckResult::Noted => E::Acked,
                    AckResult::Nothing | AckResult::Below | AckResult::Unwritten => E::AckIgnored,
                    AckResult::Illegal | AckResult::Unreadable | AckResult::NoMessage => {
                        E::AckRejected
                    }
                };
                (event, msg, of(group, queue, offset))
            }
            PopFact::InvisibleChanged { group, queue, offset, msg, until_ms } => {
                let until_ms = Some(until_ms);
                let of = EventAttributes { until_ms, ..of(group, queue, offset) };
                (E::InvisibleChanged, msg, of)
            }
            PopFact::Revived { group, queue, offset, msg } => {
                (E::Revived, msg, of(group, queue, offset))
            }
            _ => return None,
        })
    }

    /// Returns the end of a message's invisible time as of the end of `at_ms`, and the index of the
    /// fact that set it. Returns `None` if the message is not invisible to the consumer group then.
    pub(super) fn invisible(
        &self,
        msg: MsgId,
        group: Option<GroupId>,
        at_ms: Ms,
    ) -> Option<(Ms, usize)> {
        let mut until: std::collections::BTreeMap<GroupId, (Ms, usize)> = Default::default();
        let last = self.facts.partition_point(|record| record.at_ms <= at_ms);
        for (index, record) in self.facts[..last].iter().enumerate() {
            match record.fact {
                Fact::Pop(
                    PopFact::Popped { group, msg: m, until_ms, .. }
                    | PopFact::InvisibleChanged { group, msg: m, until_ms, .. },
                ) if m == msg => {
                    until.insert(group, (until_ms, index));
                }
                Fact::Pop(PopFact::Acked {
                    group,
                    msg: m,
                    result: AckResult::Next(_) | AckResult::Noted,
                    ..
                }) if m == msg => {
                    until.remove(&group);
                }
                _ => {}
            }
        }
        let fits = |(of, (until_ms, _)): &(GroupId, (Ms, usize))| {
            group.is_none_or(|group| group == *of) && *until_ms > at_ms
        };
        until.into_iter().find(fits).map(|(_, found)| found)
    }
}
