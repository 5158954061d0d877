//! Entities of a world that can be selected or explained.

use crate::base::ids::{ClientId, MessageGroupId, MessageQueue, MsgId, ProducerId};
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
    MessageGroup(MessageGroupId),
    /// A delay level, from 1; 0 = the timer wheel.
    Level(u8),
}

impl Subject {
    /// Whether a world has it. What is chosen at one instant may not be there at an earlier one: a
    /// message that is not built yet, a consumer that has not joined.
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
                // What is selected may not be there yet.
                let names = &shared.names;
                group.index() < names.series.len()
                    && names.order_of(shared.message(msg).series) == names.order_of(group)
            }),
            Subject::Level(_) => false,
        }
    }

    /// The most particular thing that the fact is about.
    pub fn subject(&self) -> Option<Subject> {
        let msg = self.msg.map(Subject::Message);
        let queue = self.queue.map(Subject::Queue);
        let client = self.client.map(Subject::Client);
        msg.or(queue).or(client).or(self.producer.map(Subject::Producer))
    }
}
