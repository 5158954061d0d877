//! Entities of a world that can be selected or explained.

use crate::base::ids::{ClientId, MessageQueue, MsgId, ProducerId, SeriesId};
use crate::protocol::participants::Participants;
use crate::runtime::shared::Shared;
use crate::world::World;

/// Anything that can be selected, hovered or explained.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Subject {
    /// A message.
    Message(MsgId),
    /// A queue, with its lock.
    Queue(MessageQueue),
    /// The lock of a queue alone.
    Lock(MessageQueue),
    /// A consumer process.
    Client(ClientId),
    /// A producer.
    Producer(ProducerId),
    /// A message group.
    MessageGroup(SeriesId),
    /// A delay level, from 1; 0 = the timer wheel.
    Level(u8),
}

impl Subject {
    /// Whether the entity exists in `world`. A selection may not exist at an earlier time, such as
    /// a message not yet built or a consumer not yet started.
    pub fn is_in(self, world: &World) -> bool {
        let names = &world.shared.names;
        match self {
            Self::Message(msg) => msg.index() < world.shared.messages.len(),
            Self::Queue(MessageQueue { topic, broker, .. })
            | Self::Lock(MessageQueue { topic, broker, .. }) => {
                topic.index() < names.topics.len() && broker.index() < world.brokers.len()
            }
            Self::Client(client) => client.index() < world.clients.len(),
            Self::Producer(ProducerId(id)) => usize::from(id) < names.producers.len(),
            Self::MessageGroup(series) => series.index() < names.series.len(),
            Self::Level(_) => true,
        }
    }
}

impl Participants {
    /// Whether the fact is about `subject`. Message groups and levels are not named by facts.
    pub fn holds(&self, subject: Subject, shared: &Shared) -> bool {
        match subject {
            Subject::Message(msg) => self.msg == Some(msg),
            Subject::Queue(queue) | Subject::Lock(queue) => self.queue == Some(queue),
            Subject::Client(client) => self.client == Some(client),
            Subject::Producer(producer) => self.producer == Some(producer),
            Subject::MessageGroup(group) => self.msg.is_some_and(|msg| {
                // The selected group may not exist yet.
                let names = &shared.names;
                group.index() < names.series.len()
                    && names.order_of(shared.message(msg).series) == names.order_of(group)
            }),
            Subject::Level(_) => false,
        }
    }

    /// Returns the most specific entity that the fact mentions.
    pub fn subject(&self) -> Option<Subject> {
        let msg = self.msg.map(Subject::Message);
        let queue = self.queue.map(Subject::Queue);
        let client = self.client.map(Subject::Client);
        msg.or(queue).or(client).or(self.producer.map(Subject::Producer))
    }
}
