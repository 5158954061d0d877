//! The past of a producer's sends.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{MessageQueue, Ms, MsgId, Party, ProducerId, SeriesId, TopicId};
use lockstep_sim::protocol::fact::{Fact, SendFailure};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::world::World;

use super::legs::appends_record;
use super::{Key, Past};

/// The attempts to send one message.
pub(crate) struct SendRecord {
    pub msg: MsgId,
    pub producer: ProducerId,
    /// Is greater for a send whose latest attempt or failure is later.
    pub sequence: u32,
    /// The queue and the number of the latest attempt that has a queue.
    pub attempt: Option<(MessageQueue, u8)>,
    pub failure: Option<SendFailure>,
    /// Whether the producer's list of queues is still that of the first attempt.
    pub has_same_route: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SendState {
    Unsent,
    /// The request has not reached the broker.
    InTransit,
    Sent,
    /// The message is stored, but the producer has no response yet.
    Awaiting,
    Failed,
}

/// A message whose send has failed without storing it.
pub(crate) struct Unstored {
    pub msg: MsgId,
    pub queue: Option<MessageQueue>,
    pub reason: SendFailure,
}

/// Whether a proxy or the producer's own SDK refused a message.
pub(crate) fn is_rejection(reason: SendFailure) -> bool {
    reason.is_by_proxy()
        || matches!(reason, SendFailure::TypeConflict { .. } | SendFailure::GroupWithDelay)
}

/// Returns the series and number of a message, which a resend shares.
pub(crate) fn label_of(world: &World, msg: MsgId) -> (SeriesId, u32) {
    let message = world.shared.message(msg);
    (message.series, message.number)
}

impl<'a> Past<'a> {
    /// Returns the failed sends to a topic that no stored message with the same label makes up for.
    pub(crate) fn unstored(self, world: &World, topic: TopicId, limit: usize) -> Vec<Unstored> {
        let failures =
            self.failed_sends().rev().filter(|(msg, _)| world.shared.message(*msg).topic == topic);
        let mut unstored: Vec<Unstored> = Vec::new();
        for (msg, _) in failures.take(limit) {
            if let Some(SendRecord { failure: Some(reason), attempt, .. }) = self.send(msg) {
                unstored.push(Unstored { msg, queue: attempt.map(|(queue, _)| queue), reason });
            }
        }
        if unstored.is_empty() {
            return unstored;
        }

        let mut labels: Vec<_> = unstored.iter().map(|one| label_of(world, one.msg)).collect();
        labels.order();
        for msg in (0..world.shared.messages.len() as u32).map(MsgId) {
            let label = label_of(world, msg);
            if labels.binary_search(&label).is_ok()
                && self.newest_of(msg).any(|record| appends_record(record.fact))
            {
                unstored.retain(|one| label_of(world, one.msg) != label);
            }
        }

        unstored.order_by_key(|one| one.msg);
        unstored.dedup_by_key(|one| one.msg);
        unstored
    }

    /// Iterates over the message of each attempt and failure of a producer, newest first.
    pub(crate) fn sent_by(self, producer: ProducerId) -> impl Iterator<Item = MsgId> + 'a {
        self.newest(Key::Sends(producer)).filter_map(|record| Some(send_of(record.fact)?.1))
    }

    /// Iterates over the messages that a producer has built, oldest first.
    pub(crate) fn built_by(self, producer: ProducerId) -> impl Iterator<Item = MsgId> + 'a {
        self.newest(Key::Built(producer)).rev().filter_map(|record| participants(&record.fact).msg)
    }

    /// Returns the state of a message's send. `world` is the present.
    pub(crate) fn send_state(self, msg: MsgId, world: &World) -> SendState {
        let mut facts = self.newest_of(msg).map(|record| record.fact);
        match facts.find(|fact| send_of(*fact).is_some()) {
            None => return SendState::Unsent,
            Some(Fact::SendFailed { .. }) => return SendState::Failed,
            Some(_) => {}
        }

        // A response within this millisecond is no wait.
        let producer = &world.producers[world.shared.message(msg).producer.index()];
        let mut upcoming =
            self.facts[self.count..].iter().take_while(|record| record.at_ms == world.now_ms());
        let is_open = producer.sending.iter().any(|open| open.msg == msg)
            && !upcoming.any(
                |record| matches!(record.fact, Fact::SendCompleted { msg: own, .. } if own == msg),
            );

        if !is_open {
            SendState::Sent
        } else if self.newest_of(msg).any(|record| appends_record(record.fact)) {
            SendState::Awaiting
        } else {
            SendState::InTransit
        }
    }

    /// Iterates over the failed sends of all producers, newest first.
    pub(crate) fn failed_sends(self) -> impl DoubleEndedIterator<Item = (MsgId, SendFailure)> + 'a {
        self.newest(Key::FailedSends).filter_map(|record| match record.fact {
            Fact::SendFailed { msg, reason, .. } => Some((msg, reason)),
            _ => None,
        })
    }

    /// Returns the time, the message and the queue of the latest send to a topic.
    pub(crate) fn latest_send(self, topic: TopicId) -> Option<(Ms, MsgId, MessageQueue)> {
        let record = self.newest(Key::SendsTo(topic)).next()?;
        match record.fact {
            Fact::SendStarted { msg, queue, .. } => Some((record.at_ms, msg, queue)),
            _ => None,
        }
    }

    /// Returns the send of a message, once it has started or failed.
    pub(crate) fn send(self, msg: MsgId) -> Option<SendRecord> {
        let mut indices = self.messages.message(msg, self.count);
        indices.retain(|index| send_of(self.record(*index).fact).is_some());

        let sequence = *indices.last()?;
        let latest = self.record(sequence).fact;
        let (producer, _) = send_of(latest)?;
        let failure = match latest {
            Fact::SendFailed { reason, .. } => Some(reason),
            _ => None,
        };

        let attempt = indices.iter().rev().find_map(|index| match self.record(*index).fact {
            Fact::SendStarted { queue, attempt, .. } => Some((queue, attempt)),
            _ => None,
        });
        let has_same_route = self.after(Key::RouteChanges(producer), indices[0]).next().is_none();
        Some(SendRecord { msg, producer, sequence, attempt, failure, has_same_route })
    }

    /// Whether the network dropped the latest send request of a message as it left its producer.
    pub(crate) fn is_request_lost(self, msg: MsgId) -> bool {
        for index in self.messages.newest_of(msg, self.count) {
            if let Fact::SendStarted { producer, .. }
            | Fact::Pop(PopFact::EndpointChosen { producer, .. }) = self.record(index).fact
            {
                let next = self.facts[..self.count].get(index as usize + 1).map(|next| next.fact);
                return matches!(next, Some(Fact::PacketLost { from, .. }) if from == Party::Producer(producer));
            }
        }
        false
    }
}

fn send_of(fact: Fact) -> Option<(ProducerId, MsgId)> {
    match fact {
        Fact::SendStarted { producer, msg, .. }
        | Fact::SendFailed { producer, msg, .. }
        | Fact::Pop(PopFact::EndpointChosen { producer, msg, .. }) => Some((producer, msg)),
        _ => None,
    }
}
