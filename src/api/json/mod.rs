//! JSON serialization of facts and violations, and of the reports that cite them.

pub mod check;
pub mod codes;
pub mod comparison;
pub mod diagnosis;
pub mod explanation;
pub mod order;
pub(crate) mod state;
pub mod summary;
pub mod sweep;
mod symptoms;

use lockstep_i18n::sentence::Speaker;
use lockstep_i18n::{Locale, expectations};
use lockstep_scenario::Program;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, Party};
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Disk, Fact, FactRecord, SendFailure};
use lockstep_sim::protocol::fields::{Field, FieldVisitor};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use serde_json::{Map, Value, json};

/// Builder of a fact's JSON fields.
pub(crate) struct Fields<'w> {
    pub(crate) world: &'w World,
    map: Map<String, Value>,
}

impl Fields<'_> {
    pub(crate) fn set(&mut self, key: &str, value: impl Into<Value>) -> &mut Self {
        self.map.insert(key.to_owned(), value.into());
        self
    }

    pub(crate) fn message(&mut self, msg: MsgId) -> &mut Self {
        let label = self.world.shared.label(msg).to_string();
        self.set("message", label).set("message_id", msg.0)
    }

    pub(crate) fn queue(&mut self, queue: MessageQueue) -> &mut Self {
        let names = &self.world.shared.names;
        let topic = names.topics[queue.topic.index()].name.clone();
        let broker = names.brokers[queue.broker.index()].clone();
        self.set("topic", topic).set("broker", broker).set("queue", queue.id)
    }

    pub(crate) fn client(&mut self, client: ClientId) -> &mut Self {
        let names = &self.world.shared.names;
        let name = names.clients[client.index()].clone();
        let group = self
            .world
            .clients
            .get(client.index())
            .map(|c| names.groups[c.group().index()].name.clone());
        self.set("consumer", name).set("consumer_id", client.0).set("group", group)
    }

    pub(crate) fn group(&mut self, group: GroupId) -> &mut Self {
        let name = self.world.shared.group(group).name.clone();
        self.set("group", name)
    }
}

impl FieldVisitor for Fields<'_> {
    fn field(&mut self, key: &'static str, value: Field<'_>) {
        let names = &self.world.shared.names;
        match value {
            Field::Message(msg) => self.message(msg),
            Field::Queue(queue) => self.queue(queue),
            Field::Topic(topic) => self.set(key, names.topics[topic.index()].name.as_str()),
            Field::Group(group) => self.group(group),
            Field::Party(Party::Client(client)) if key == "consumer" => self.client(client),
            Field::Party(party) => self.set(key, names.party_name(party)),
            Field::Number(number) => self.set(key, number),
            Field::Flag(flag) => self.set(key, flag),
            Field::Code(value) => self.set(key, value.code_with_arguments()),
            Field::Null => self.set(key, Value::Null),
            Field::Absent => self,
        };
    }
}

/// Serializes a fact as a JSON object: time, event number, kind, description and fields.
pub fn json(record: &FactRecord, session: &Session, program: &Program) -> Value {
    let world = session.world();
    let command = match record.fact {
        Fact::CommandApplied { index } => session.journal().get(index as usize).map(|(_, c)| c),
        _ => None,
    };
    let mut fields = Fields { world, map: Map::new() };
    fields
        .set("at_ms", record.at_ms)
        .set("event", record.event)
        .set("fact", record.fact.code())
        .set("text", english(world).record(record, command));
    if let Some(slave) = record.slave {
        fields.set("slave", world.shared.names.brokers[slave.index()].as_str());
    }
    replication_fields(&mut fields, record, session);
    record.fact.visit_fields(&mut fields);
    if let Fact::CommandApplied { index } | Fact::CommandRefused { index } = record.fact {
        fields.set("line", program.line_of(index));
    }
    Value::Object(fields.map)
}

/// Adds the fields that all facts of an event share: the result of its send, and a lost disk.
fn replication_fields(fields: &mut Fields<'_>, record: &FactRecord, session: &Session) {
    // An event can have many facts about messages, and each of those has its own cause.
    let facts = match participants(&record.fact).msg {
        Some(_) => std::slice::from_ref(record),
        None => {
            let all = session.facts();
            let start = all.partition_point(|other| other.event < record.event);
            &all[start..all.partition_point(|other| other.event <= record.event)]
        }
    };

    let loses_disk = |index: u32| {
        let command = session.journal().get(index as usize);
        matches!(command, Some((_, Command::StopBroker { how, .. })) if how.loses_files())
    };
    for record in facts {
        match record.fact {
            Fact::SendFailed { reason: SendFailure::TooFewReplicas, .. } => {
                fields.set("send_status", SendFailure::TOO_FEW_REPLICAS)
            }
            Fact::SendFailed { reason: SendFailure::TimedOut { awaited_slaves: true }, .. } => {
                fields.set("awaited_slaves", true)
            }
            Fact::BrokerStarted { disk: Disk::Replacement, .. } => fields.set("disk_lost", true),
            Fact::CommandApplied { index } if loses_disk(index) => fields.set("disk_lost", true),
            _ => fields,
        };
    }
}

/// Serializes the facts with the given indices.
fn facts(indices: impl Iterator<Item = u32>, session: &Session, program: &Program) -> Value {
    let records = indices.filter_map(|index| session.facts().get(index as usize));
    records.map(|record| json(record, session, program)).collect()
}

/// Serializes a guarantee violation as a JSON object.
pub fn violation_json(violation: &Violation, world: &World) -> Value {
    let kind = match violation.broken {
        ViolationKind::Order { .. } => "Order",
        ViolationKind::TwoOwners { .. } => "TwoOwners",
    };
    let text = expectations::broken(&english(world), violation);
    json!({ "at_ms": violation.at_ms, "violation": kind, "text": text })
}

/// Returns the English formatter; JSON output is not localized.
fn english(world: &World) -> Speaker<'_> {
    Speaker { world, locale: Locale::En }
}
