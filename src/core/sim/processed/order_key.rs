//! The intended order of the stored messages of each message group.

use std::collections::BTreeMap;

use crate::base::ids::{MessageQueue, MsgId, SeriesId, TopicId};
use crate::protocol::message::Message;

/// A message group, or a series without one, within a topic.
pub(super) type Stream = (SeriesId, TopicId);

/// Sorts the messages of a stream: by number within a series, otherwise in stored order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct OrderKey {
    /// Rank in stored order. A message that arrives late takes that of the first message that
    /// overtook it.
    rank: u32,
    number: u32,
    pub msg: MsgId,
}

/// The place of a message that is stored for the first time.
pub(super) struct Placement {
    pub key: OrderKey,
    /// Whether a message with a higher number was stored before it.
    pub is_late: bool,
    /// The first stored message with its label, which is usually the message itself.
    pub original: MsgId,
}

/// Assigns the keys of one stream.
#[derive(Clone, Debug, Default)]
pub(super) struct StreamOrder {
    count: u32,
    /// For each series: the key of each message that had the highest number so far.
    highest: Vec<(SeriesId, Vec<OrderKey>)>,
    /// The first of the other messages with each series and number.
    late: BTreeMap<(SeriesId, u32), MsgId>,
    queue: Option<MessageQueue>,
    /// Whether the messages were stored out of order or in several queues.
    pub is_broken: bool,
}

impl StreamOrder {
    /// Returns a key for a message that will never be stored.
    pub(crate) fn unstored(&self, msg: MsgId, message: &Message) -> OrderKey {
        OrderKey { rank: self.count, number: message.number, msg }
    }

    /// Adds a message that is stored for the first time.
    pub(super) fn add(&mut self, msg: MsgId, message: &Message, queue: MessageQueue) -> Placement {
        let known = self.highest.iter().position(|(series, _)| *series == message.series);
        let index = known.unwrap_or_else(|| {
            self.highest.push((message.series, Vec::new()));
            self.highest.len() - 1
        });
        let highest = &mut self.highest[index].1;
        let number = message.number;

        let same = highest.get(highest.partition_point(|key| key.number < number));
        let mut original = same.filter(|key| key.number == number).map(|key| key.msg);

        let overtaker = highest.get(highest.partition_point(|key| key.number <= number)).copied();
        let key = OrderKey { rank: overtaker.map_or(self.count, |key| key.rank), number, msg };
        if overtaker.is_none() {
            highest.push(key);
        } else if original.is_none() {
            original = Some(*self.late.entry((message.series, number)).or_insert(msg));
        }

        self.count += 1;
        self.is_broken |= overtaker.is_some() || *self.queue.get_or_insert(queue) != queue;
        Placement { key, is_late: overtaker.is_some(), original: original.unwrap_or(msg) }
    }
}
