//! Fills the gaps of a [`System`](crate::system::System): it asks about what decides the outcome, and
//! lists the rest as assumed.

use crate::reader::Reader;
use crate::system::{Keys, Member, Owner, Producer, CLASSIC, GRPC_PUSH, SIMPLE};
use crate::tables::queues;
use crate::Status;

/// The queue count that a producer requests for a topic that is created automatically.
const AUTO_CREATED_QUEUES: i64 = 4;

pub(crate) fn complete(reader: &mut Reader<'_>) {
    if reader.system.topics.is_empty() {
        reader.note(Status::Missing, None, reader.text.no_topic().into());
        reader.topic("topic-1", None);
    }
    if reader.system.groups.is_empty() {
        reader.note(Status::Missing, None, reader.text.no_group().into());
        reader.group("group-1", None);
    }
    (0..reader.system.groups.len()).for_each(|index| group(index, reader));
    (0..reader.system.topics.len()).for_each(|index| topic(index, reader));
    let choices: &[&str] = match (reader.system.has_5x, reader.system.has_4x) {
        (true, _) => &["5.3", "5.5", "5.1"],
        (_, true) => &["4.9", "5.3", "5.5", "5.1"],
        _ => &["5.3", "5.5", "5.1", "4.9"],
    };
    let version = reader.ask("version".into(), reader.text.ask_version().into(), choices);
    reader.answer(Owner::Run, "model", format!("model {version}"));
    if reader.system.brokers.is_empty() {
        reader.note(Status::Assumed, None, reader.text.one_broker().into());
    }
}

fn group(index: usize, reader: &mut Reader<'_>) {
    let (owner, name) = (Owner::Group(index), reader.system.groups[index].name.clone());
    let ordered =
        reader.system.get(owner, "consume-message-orderly").map(|words| words.ends_with(" on"));
    if reader.system.groups[index].members.is_empty() {
        let all = [CLASSIC, GRPC_PUSH, SIMPLE];
        let choices = if ordered == Some(true) {
            ["grpc-push", "simple", "push"]
        } else {
            ["push", "grpc-push", "simple"]
        };
        let answer = reader
            .ask(format!("{name}.client"), reader.text.ask_client(&name), &choices)
            .replace('-', " ");
        let client = all.into_iter().find(|client| *client == answer).unwrap_or(CLASSIC);
        reader.system.has_5x |= client != CLASSIC;
        reader.system.groups[index].members.push(Member { client, ..Member::default() });
    }
    let known: Vec<usize> = reader.system.groups[index].topics.iter().copied().collect();
    let mut members = std::mem::take(&mut reader.system.groups[index].members);
    for member in members.iter_mut().filter(|member| member.reads.is_empty()) {
        member.reads = known.iter().map(|topic| (*topic, Vec::new())).collect();
        if known.is_empty() {
            let topics = reader.system.topics.clone();
            let choices: Vec<&str> = topics.iter().map(String::as_str).collect();
            let answer = (topics.len() > 1).then(|| {
                reader.ask(format!("{name}.topic"), reader.text.ask_topic(&name), &choices)
            });
            let topic = topics.iter().position(|topic| Some(topic) == answer.as_ref()).unwrap_or(0);
            reader.subscribe(index, member, (topic, Vec::new()), None);
        }
    }
    let has =
        |is_classic: bool| members.iter().any(|member| (member.client == CLASSIC) == is_classic);
    if has(true) && reader.system.get(owner, "listener").is_none() {
        let answer = reader.ask(
            format!("{name}.listener"),
            reader.text.ask_listener(&name),
            &["concurrent", "orderly"],
        );
        reader.answer(owner, "listener", answer);
    }
    if has(false) && ordered.is_none() {
        let answer =
            reader.ask(format!("{name}.ordered"), reader.text.ask_ordered(&name), &["no", "yes"]);
        let switch = if answer == "yes" { "on" } else { "off" };
        reader.answer(
            owner,
            "consume-message-orderly",
            format!("consume-message-orderly {switch}"),
        );
    }
    if has(false)
        && reader
            .system
            .settings
            .remove(&(owner, "message-model".to_owned()))
            .is_some_and(|model| model.words.ends_with("broadcasting"))
    {
        reader.note(Status::NotModelled, None, reader.text.grpc_broadcasting(&name));
    }
    if members.iter().any(|member| member.client != SIMPLE) {
        reader.set(owner, "threads", "threads 20".into(), None);
    }
    reader.set(owner, "handles", "handles in 50ms".into(), None);
    let count = reader.system.groups[index].processes.unwrap_or(1).clamp(members.len(), 64);
    reader.note(Status::Assumed, None, reader.text.consumers(&name, count));
    reader.system.groups[index].members = members.iter().cycle().take(count).cloned().collect();
}

fn topic(index: usize, reader: &mut Reader<'_>) {
    let (owner, system) = (Owner::Topic(index), &reader.system);
    let members = system.groups.iter().flat_map(|group| &group.members);
    let has_grpc = members
        .filter(|member| member.client != CLASSIC)
        .any(|m| m.reads.iter().any(|(topic, _)| *topic == index));
    let producers = || system.producers.iter().filter(|producer| producer.topic == index);
    let has_keys = producers()
        .any(|producer| producer.selector == "message-group" && producer.keys != Keys::None);
    let (has_producer, is_fifo) =
        (producers().next().is_some(), system.get(owner, "type") == Some("FIFO"));
    let count = system.default_queues.unwrap_or(AUTO_CREATED_QUEUES).min(AUTO_CREATED_QUEUES);
    for side in ["read", "write"] {
        queues(index, side, &count.to_string(), None, reader);
    }
    reader.set(owner, "type", if has_keys { "FIFO" } else { "NORMAL" }.into(), None);
    if !has_producer {
        let selector = if has_grpc && is_fifo { "message-group" } else { "hash" };
        reader.produce(
            Producer { topic: index, selector, keys: Keys::Many, ..Producer::default() },
            None,
        );
    }
}
