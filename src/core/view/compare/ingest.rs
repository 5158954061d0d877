//! Conversion of the facts of both runs into strand items.

use lockstep_sim::base::ids::{ClientId, GroupId, MsgId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::{AckResult, PopCommand, PopFact};

use super::strand::{Item, ItemKind, Key};
use super::{Comparison, Side};

impl Comparison {
    /// Reads the new facts of both runs.
    pub(super) fn read(&mut self) {
        for side in Side::BOTH {
            let count = self.runs[side.index()].recorded_facts().len();
            for index in self.seen[side.index()]..count {
                if let Some(record) = self.record(side, index as u32) {
                    self.one(side, index as u32, &record);
                }
            }
            self.seen[side.index()] = count;
        }
    }

    fn one(&mut self, side: Side, fact: u32, record: &FactRecord) {
        let at = (side, fact, record);
        if let Fact::Pop(pop) = &record.fact {
            return self.pop(at, pop);
        }
        match record.fact {
            Fact::MessageStored { msg, queue, offset, kind } => {
                let queue = self.names.queue(&self.runs[side.index()].world().shared, queue);
                self.message(at, msg, ItemKind::Stored { queue, offset, kind });
            }
            Fact::MessageScheduled { msg, level, .. } => {
                self.message(at, msg, ItemKind::Scheduled { level });
            }
            Fact::MessagePutBack { msg, .. } => self.message(at, msg, ItemKind::PutBack),
            Fact::SendFailed { msg, .. } => self.message(at, msg, ItemKind::SendFailed),
            Fact::MessageDeleted { msg, .. }
            | Fact::MessageLost { msg, .. }
            | Fact::WheelGaveUp { msg, .. } => {
                self.message(at, msg, ItemKind::Gone);
            }
            Fact::TransactionEnded { msg, decision } => {
                self.message(at, msg, ItemKind::Decided(decision));
            }
            Fact::DeadLettered { group, msg, .. } => self.work(at, Ok(group), msg, ItemKind::Dead),
            Fact::ConsumerStarted { client } | Fact::ConsumerResumed { client } => {
                self.process(at, client, ItemKind::Started);
            }
            Fact::CommandRefused { index } => self.refused(at, index),
            Fact::ConsumerStopped { client, how } => {
                self.process(at, client, ItemKind::Stopped(how))
            }
            Fact::BrokerStopped { broker, .. } | Fact::BrokerStarted { broker, .. } => {
                let world = self.runs[side.index()].world();
                let name = self.names.name(&world.shared.names.brokers[broker.index()]);
                let down = matches!(record.fact, Fact::BrokerStopped { .. });
                self.add(
                    at,
                    Key::Party(name),
                    if down { ItemKind::Down } else { ItemKind::Started },
                );
            }
            _ => self.listener(at),
        }
    }

    /// Records listener calls and their results.
    fn listener(&mut self, at: (Side, u32, &FactRecord)) {
        match at.2.fact {
            Fact::HandlingStarted { client, msg, attempt, .. } => {
                let world = self.runs[at.0.index()].world();
                let name = self.names.client(world, client);
                self.work(at, Err(client), msg, ItemKind::Begun { client: name, attempt });
                self.next(at, client, msg);
            }
            Fact::HandlingEnded { client, msg, outcome, .. } => {
                self.work(at, Err(client), msg, ItemKind::Ended(outcome));
            }
            Fact::MessageAcknowledged { client, msg, .. } => {
                self.work(at, Err(client), msg, ItemKind::Done);
            }
            Fact::ResultDiscarded { client, msg, .. } => {
                self.work(at, Err(client), msg, ItemKind::Discarded);
            }
            Fact::QueueSuspended { client, msg, .. } => {
                self.work(at, Err(client), msg, ItemKind::Suspended);
            }
            Fact::SentBack { client, msg, .. } => {
                self.work(at, Err(client), msg, ItemKind::SentBack)
            }
            Fact::ConsumeTimedOut { client, msg, .. } => {
                self.work(at, Err(client), msg, ItemKind::Expired);
            }
            _ => {}
        }
    }

    fn pop(&mut self, at: (Side, u32, &FactRecord), fact: &PopFact) {
        match *fact {
            PopFact::Received { client, msg, attempt, .. } => {
                let world = self.runs[at.0.index()].world();
                let name = self.names.client(world, client);
                self.work(at, Err(client), msg, ItemKind::Received { client: name, attempt });
                self.next(at, client, msg);
            }
            PopFact::AttemptFailed { client, msg, .. } => {
                self.work(at, Err(client), msg, ItemKind::Suspended);
            }
            PopFact::HandleExpired { client, msg, .. } => {
                self.work(at, Err(client), msg, ItemKind::Expired);
            }
            PopFact::Acked {
                group,
                msg,
                result:
                    AckResult::Nothing
                    | AckResult::Unwritten
                    | AckResult::Illegal
                    | AckResult::Unreadable,
                ..
            } => {
                self.work(at, Ok(group), msg, ItemKind::Discarded);
            }
            PopFact::Revived { group, msg, .. } => self.work(at, Ok(group), msg, ItemKind::Revived),
            _ => {}
        }
    }

    fn message(&mut self, at: (Side, u32, &FactRecord), msg: MsgId, what: ItemKind) {
        let shared = &self.runs[at.0.index()].world().shared;
        let msg = self.names.message(at.0, shared, msg);
        self.add(at, Key::Message(msg), what);
    }

    /// Adds an item for a message in a consumer group, given directly or through a consumer.
    fn work(
        &mut self,
        at: (Side, u32, &FactRecord),
        whose: Result<GroupId, ClientId>,
        msg: MsgId,
        what: ItemKind,
    ) {
        let world = self.runs[at.0.index()].world();
        let group = match whose {
            Ok(group) => self.names.group(at.0, world, group),
            Err(client) => self.names.group_of(at.0, world, client),
        };
        let msg = self.names.message(at.0, &world.shared, msg);
        self.add(at, Key::Work { msg, group }, what);
    }

    /// Records that a consumer group starts the next message of a message group.
    fn next(&mut self, at: (Side, u32, &FactRecord), client: ClientId, msg: MsgId) {
        let world = self.runs[at.0.index()].world();
        let Some((topic, series)) = self.names.series(&world.shared, msg) else { return };
        let group = self.names.group_of(at.0, world, client);
        let msg = self.names.message(at.0, &world.shared, msg);
        self.add(at, Key::Order { topic, series, group }, ItemKind::Next { msg });
    }

    fn process(&mut self, at: (Side, u32, &FactRecord), client: ClientId, what: ItemKind) {
        let world = self.runs[at.0.index()].world();
        let name = self.names.client(world, client);
        self.add(at, Key::Party(name), what);
    }

    /// Records a rejected consumer start, which counts as an event and not as a configuration
    /// difference.
    fn refused(&mut self, at: (Side, u32, &FactRecord), index: u32) {
        let command = self.runs[at.0.index()].journal().get(index as usize);
        let name = match command.map(|(_, command)| command) {
            Some(
                Command::StartConsumer { name, .. } | Command::Pop(PopCommand::Start { name, .. }),
            ) => self.names.name(name),
            _ => return,
        };
        self.add(at, Key::Party(name), ItemKind::Refused);
    }

    fn add(&mut self, (side, fact, record): (Side, u32, &FactRecord), key: Key, what: ItemKind) {
        let item = Item { at_ms: record.at_ms, event: record.event, fact, what };
        self.strands.entry(key).or_default().add(key, side, item);
    }
}
