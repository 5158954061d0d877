//! The past of a stored message.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;

use super::{Key, Past};
use crate::base::message::is_failure;

/// A listener call for a message.
#[derive(Clone, Copy)]
pub(crate) struct Attempt {
    pub client: ClientId,
    pub queue: MessageQueue,
    pub offset: i64,
    /// Counts from 1.
    pub number: u32,
}

impl<'a> Past<'a> {
    /// Iterates over the listener calls for a message, newest first.
    pub(crate) fn attempts(self, msg: MsgId) -> impl Iterator<Item = Attempt> + 'a {
        self.newest_of(msg).filter_map(|record| match record.fact {
            Fact::HandlingStarted { client, queue, offset, attempt, .. } => {
                Some(Attempt { client, queue, offset: offset.into(), number: attempt })
            }
            _ => None,
        })
    }

    /// Whether a listener has failed on a message.
    pub(crate) fn has_failed(self, msg: MsgId) -> bool {
        self.newest_of(msg).any(|record| {
            matches!(record.fact, Fact::HandlingEnded { outcome, .. } if is_failure(outcome))
        })
    }

    /// Returns the past as it was when a message last became a dead letter of a consumer group.
    pub(crate) fn before_dead_letter(self, own_group: GroupId, msg: MsgId) -> Option<Self> {
        let index = self.messages.places_of(msg, self.count).find(|index| {
            matches!(self.record(*index).fact, Fact::DeadLettered { group, .. } if group == own_group)
        })?;
        Some(Self { count: index as usize, ..self })
    }

    /// Whether a consumer has suspended its queue because a message failed.
    pub(crate) fn has_suspended(self, id: ClientId, msg: MsgId) -> bool {
        let mut facts = self.newest_of(msg).map(|record| record.fact);
        facts.any(|fact| matches!(fact, Fact::QueueSuspended { client, .. } if client == id))
    }

    /// Returns the start of a message's invisible time in a consumer group. A renewal restarts it.
    pub(crate) fn invisible_since(self, own_group: GroupId, msg: MsgId, popped_ms: Ms) -> Ms {
        let mut since = self.newest_of(msg).take_while(|record| record.at_ms > popped_ms);
        let renewal = since.find(|record| {
            matches!(record.fact, Fact::Pop(PopFact::InvisibleChanged { group, .. }) if group == own_group)
        });
        renewal.map_or(popped_ms, |record| record.at_ms)
    }

    /// Returns the queue into which a delay level last released a message.
    pub(crate) fn released_into(self, msg: MsgId, level: u8) -> Option<MessageQueue> {
        let release = self
            .newest_of(msg)
            .find(|record| record.fact == Fact::MessagePutBack { msg, level })?;

        self.newest_of(msg).find_map(|record| match record.fact {
            Fact::MessageStored { queue, .. } if record.event == release.event => Some(queue),
            _ => None,
        })
    }

    /// Returns the message whose delay or transaction last began or ended, and the time of that.
    pub(crate) fn latest_delayed(self) -> Option<(MsgId, Ms)> {
        let record = self.newest(Key::Delays).next()?;
        Some((participants(&record.fact).msg?, record.at_ms))
    }

    /// Whether the broker has checked the status of a transaction.
    pub(crate) fn was_checked(self, msg: MsgId) -> bool {
        self.newest_of(msg).any(|record| matches!(record.fact, Fact::TransactionChecked { .. }))
    }

    /// Counts the decisions on a transaction since its last status check, including the answer to it.
    pub(crate) fn decisions_since_check(self, msg: MsgId) -> usize {
        let facts = self.newest_of(msg).map(|record| record.fact);
        let since = facts.take_while(|fact| !matches!(fact, Fact::TransactionChecked { .. }));
        since.filter(|fact| matches!(fact, Fact::TransactionEnded { .. })).count()
    }
}
