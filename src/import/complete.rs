//! Fills the gaps of a [`System`](crate::system::System): it asks about what affects order, and
//! lists the rest as assumed.

use crate::Status;
use crate::reader::Reader;
use crate::setting::{Quantity, Setting};
use crate::system::{
    Api, Client, Filter, Group, Known, Member, Owner, Routing, Send, Subscription, Topic,
};

/// The queue count that a producer requests for a topic that is created automatically.
const AUTO_CREATED_QUEUES: i64 = 4;
/// The most that a broker grants it by default.
const BROKER_QUEUES: i64 = 8;
/// The most topics among which a question lets the user choose.
const MAX_CHOICES: usize = 12;

/// Asks for the broker's release.
pub(crate) fn version(reader: &mut Reader<'_>) -> &'static str {
    let choices: &[&str] = match (reader.system.has_5x, reader.system.has_4x) {
        (true, _) => &["5.3", "5.5", "5.1"],
        (_, true) => &["4.9", "5.3", "5.5", "5.1"],
        _ => &["5.3", "5.5", "5.1", "4.9"],
    };
    choices[reader
        .report
        .ask("version".into(), reader.text.ask_version().into(), choices)
        .unwrap_or(0)]
}

pub(crate) fn complete(reader: &mut Reader<'_>) {
    if reader.system.topics.is_empty() {
        reader.note(Status::Missing, None, reader.text.no_topic());
        let topic = Topic { name: "topic-1".into(), is_placeholder: true, ..Topic::default() };
        reader.system.topics.push(topic);
    }
    if reader.system.groups.is_empty() {
        reader.note(Status::Missing, None, reader.text.no_group());
        let group = Group { name: "group-1".into(), is_placeholder: true, ..Group::default() };
        reader.system.groups.push(group);
    }
    rename_clashing_placeholders(reader);
    (0..reader.system.groups.len()).for_each(|index| group(index, reader));
    (0..reader.system.topics.len()).for_each(|index| topic(index, reader));
    let version = Setting::Version(version(reader));
    reader.answer(Owner::Run, Known::assumed(version, None));
    if reader.system.brokers.is_empty() {
        reader.note(Status::Assumed, None, reader.text.one_broker());
    }
}

/// A real topic or group may have the name of a placeholder.
fn rename_clashing_placeholders(reader: &mut Reader<'_>) {
    let system = &mut reader.system;
    let topics = system.topics.iter_mut().map(|one| (&mut one.name, one.is_placeholder));
    let groups = system.groups.iter_mut().map(|one| (&mut one.name, one.is_placeholder));
    let (placeholders, real): (Vec<_>, Vec<_>) = topics.chain(groups).partition(|one| one.1);
    for (name, _) in placeholders {
        while real.iter().any(|(other, _)| other == &name) {
            name.push_str("-unknown");
        }
    }
}

/// Returns the consumer of a group whose code is not in the inputs.
fn unseen_member(group: usize, reader: &mut Reader<'_>) -> Member {
    let name = &reader.system.groups[group].name;
    let mut choices =
        [("push", Client::Classic), ("grpc-push", Client::GrpcPush), ("simple", Client::Simple)];
    if reader.system.is_ordered(group).is_some_and(|is_ordered| is_ordered.value) {
        choices.rotate_left(1);
    }
    let (id, question) = (format!("{name}.client"), reader.text.ask_client(name));
    let given = reader.report.ask(id, question, &choices.map(|(word, _)| word));
    let (_, client) = choices[given.unwrap_or(0)];
    reader.system.has_5x |= client.is_grpc();
    Member::new(Known { value: client, at: None, is_certain: given.is_some() }, Api::Client)
}

/// Subscribes a consumer whose topics its own code does not give.
fn subscribe(group: usize, member: &mut Member, reader: &mut Reader<'_>) {
    let of_group = &reader.system.groups[group];
    let known = of_group.topics.iter().map(|(topic, at)| Known::read(*topic, *at));
    member.reads = known.map(|topic| Subscription { topic, filter: Filter::Unknown }).collect();
    if !member.reads.is_empty() {
        return;
    }
    let topics = reader.system.topics.iter().take(MAX_CHOICES);
    let choices: Vec<&str> = topics.map(|topic| &*topic.name).collect();
    let (id, question) =
        (format!("{}.topic", of_group.name), reader.text.ask_topic(&of_group.name));
    let given = (choices.len() > 1).then(|| reader.report.ask(id, question, &choices)).flatten();
    let topic = Known { value: given.unwrap_or(0), at: None, is_certain: given.is_some() };
    reader.add_subscription(group, member, Subscription { topic, filter: Filter::Unknown });
}

fn group(index: usize, reader: &mut Reader<'_>) {
    let (owner, name) = (Owner::Group(index), reader.system.groups[index].name.clone());
    let mut members = std::mem::take(&mut reader.system.groups[index].members);
    if members.is_empty() {
        members.push(unseen_member(index, reader));
    }
    for member in &mut members {
        if member.reads.is_empty() {
            subscribe(index, member, reader);
        }
        if member.client.value == Client::Classic && !member.is_orderly.is_certain {
            let mut choices = ["concurrent", "orderly"];
            choices.rotate_left(member.is_orderly.value.into());
            let question = reader.text.ask_listener(&name);
            if let Some(given) = reader.report.ask(format!("{name}.listener"), question, &choices) {
                let value = choices[given] == "orderly";
                member.is_orderly = Known { value, is_certain: true, ..member.is_orderly };
                member.client.is_certain = true;
            }
        }
    }
    let has_grpc = members.iter().any(|member| member.client.value.is_grpc());
    if has_grpc && reader.system.is_ordered(index).is_none() {
        let question = reader.text.ask_ordered(&name);
        let given = reader.report.ask(format!("{name}.ordered"), question, &["no", "yes"]);
        let at = reader.system.groups[index].unordered.filter(|_| given.is_none());
        let is_certain = given.is_some() || at.is_some();
        reader.answer(owner, Known { value: Setting::Ordered(given == Some(1)), at, is_certain });
    }
    if reader.system.broadcasts(index) {
        if has_grpc {
            reader.system.settings.remove(&(owner, Setting::Broadcasting(true).key().to_owned()));
            reader.note(Status::NotModelled, None, reader.text.grpc_broadcasting(&name));
        } else if let Some(at) = reader.system.groups[index].no_broadcasting {
            reader.left_out(at, reader.text.broadcasting_refused(&name));
        }
    }
    if members.iter().any(|member| member.client.value != Client::Simple) {
        reader.assume(owner, Setting::Number(Quantity::Threads, 20), None);
    }
    reader.assume(owner, Setting::Handles { low_ms: 50, high_ms: 50 }, None);
    reader.system.groups[index].members = members;
}

fn topic(index: usize, reader: &mut Reader<'_>) {
    let (owner, topic) = (Owner::Topic(index), reader.system.topics[index].clone());
    let requested = reader.system.producer_queues.unwrap_or(AUTO_CREATED_QUEUES);
    let count = requested.min(reader.system.broker_queues.unwrap_or(BROKER_QUEUES)).min(1_024);
    for side in [Quantity::ReadQueues, Quantity::WriteQueues] {
        reader.assume(owner, Setting::Number(side, count), None);
    }
    if reader.system.sends_to(index).any(|send| !send.routing.is_certain) {
        let is_keyed =
            reader.system.sends_to(index).any(|one| !one.routing.is_certain && one.is_keyed());
        let choices = if is_keyed { ["yes", "no"] } else { ["no", "yes"] };
        let question = reader.text.ask_keyed(&topic.name);
        if let Some(given) = reader.report.ask(format!("{}.keyed", topic.name), question, &choices)
        {
            let sends = reader.system.sends.iter_mut();
            for send in sends.filter(|send| send.topic == index && !send.routing.is_certain) {
                let keyed = if send.is_grpc { Routing::MessageGroup } else { Routing::Hash };
                let value = if choices[given] == "yes" { keyed } else { Routing::RoundRobin };
                send.routing = Known { value, is_certain: true, ..send.routing };
            }
        }
    }
    if reader.system.topic_type(index).is_some() {
        return;
    }
    let grpc: Vec<&Send> = reader.system.sends_to(index).filter(|send| send.is_grpc).collect();
    if grpc.iter().any(|send| send.is_keyed()) {
        let choices = if topic.untyped.is_some() { ["NORMAL", "FIFO"] } else { ["FIFO", "NORMAL"] };
        let question = reader.text.ask_type(&topic.name);
        let given = reader.report.ask(format!("{}.type", topic.name), question, &choices);
        let value = Setting::TopicType(choices[given.unwrap_or(0)]);
        reader.answer(owner, Known { value, at: topic.untyped, is_certain: given.is_some() });
    } else {
        let kind = match grpc.first() {
            Some(send) if send.is_transaction => "TRANSACTION",
            Some(send) if send.delay.is_some() => "DELAY",
            _ => "NORMAL",
        };
        reader.assume(owner, Setting::TopicType(kind), None);
    }
}
