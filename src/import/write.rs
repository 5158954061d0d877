//! Writes a complete [`System`] as a scenario, with example traffic.

use std::collections::BTreeSet;

use lockstep_scenario::{format, quote, GRAMMAR};
use lockstep_sim::protocol::property::PropertyKind;
use lockstep_sim::world::capacity::Capacity;

use crate::reader::Reader;
use crate::system::{Keys, Member, Owner, Producer, Subscription, System, CLASSIC, SIMPLE};
use crate::Status;

/// The example traffic of each producer lasts a minute.
const LOAD: &str = "600 messages";
const RATE: &str = "10 a second";
const GROUPS: &str = "over 20 groups";
/// A load has no tags or delays, so such messages are listed.
const LISTED: i64 = 60;
const MAX_TAGS: usize = 8;

/// Quotes a name that could be taken for a keyword, a number or a queue.
fn name(text: &str) -> String {
    let mut words = GRAMMAR.iter().flat_map(|section| section.forms).flat_map(|form| {
        form.form.split(|c: char| !c.is_ascii_alphanumeric() && !"-<:>".contains(c))
    });
    let is_plain = text.starts_with(|c: char| c.is_ascii_alphabetic())
        && !text.contains(['%', '|'])
        && text.len() > 2;
    match is_plain && !words.any(|word| word.eq_ignore_ascii_case(text)) {
        true => quote(text),
        false => format!("\"{text}\""),
    }
}

pub(crate) fn reads(system: &System, subscriptions: &[Subscription]) -> String {
    let one = |(topic, tags): &Subscription| {
        let tags: Vec<String> = tags.iter().map(|tag| name(tag)).collect();
        let tagged = if tags.is_empty() { "" } else { " tagged " };
        format!("{}{tagged}{}", name(&system.topics[*topic]), tags.join(" or "))
    };
    format!("reads {}", subscriptions.iter().map(one).collect::<Vec<_>>().join(" and "))
}

/// Returns a producer's options, followed by what is known about its messages.
pub(crate) fn producer_summary(system: &System, producer: &Producer) -> String {
    let parts = [
        Some(producer_options(system, producer)),
        producer.count.filter(|count| *count > 1).map(|count| format!("{count} messages")),
        (producer.keys == Keys::One).then(|| "over 1 group".to_owned()),
        producer.tag.as_ref().map(|tag| format!("tag {}", name(tag))),
        producer.delay_level.map(|level| format!("delay level {level}")),
    ];
    Vec::from_iter(parts.into_iter().flatten()).join(", ")
}

fn producer_options(system: &System, producer: &Producer) -> String {
    let mode = if producer.is_async { "async" } else { "sync" };
    format!("to {}, selects by {}, {mode}", name(&system.topics[producer.topic]), producer.selector)
}

/// Hands out names that no topic or consumer group has.
struct Names(BTreeSet<String>);

impl Names {
    fn first(&mut self, candidates: impl Iterator<Item = String>) -> String {
        let mut free = candidates.filter(|name| self.0.insert(name.to_ascii_lowercase()));
        free.next().unwrap_or_default()
    }

    fn node(&mut self, prefix: &str, from: u32) -> String {
        self.first((from..u32::MAX).map(|number| format!("{prefix}{number}")))
    }

    fn series(&mut self) -> String {
        let letters = || ('A'..='Z').filter(|letter| !"CPQ".contains(*letter));
        let pairs =
            letters().flat_map(|first| letters().map(move |second| format!("{first}{second}")));
        self.first(letters().map(String::from).chain(pairs))
    }
}

pub(crate) fn scenario(reader: &mut Reader<'_>) -> String {
    let system = &reader.system;
    let taken = system.topics.iter().chain(system.groups.iter().map(|group| &group.name));
    let mut names = Names(taken.map(|name| name.to_ascii_lowercase()).collect());
    let of = |owner: Owner| {
        system
            .settings
            .iter()
            .filter(move |((of, _), _)| *of == owner)
            .map(|((_, key), setting)| (&**key, &*setting.words))
    };
    let mut lines = vec![format!("title {}", reader.text.title()), "run until 2m".to_owned()];
    lines.extend(system.get(Owner::Run, "model").map(str::to_owned));
    let constants = of(Owner::Run).filter(|(key, _)| *key != "model");
    lines.extend(constants.map(|(_, words)| words.to_owned()));
    lines.push(String::new());
    let brokers = system.brokers.len().min(Capacity::Brokers.max());
    let mut masters = vec!["broker".to_owned()];
    masters.extend((1..brokers).map(|_| names.node("broker-", 2)));
    lines.extend(masters[1..].iter().map(|master| format!("add broker {master}")));
    let slaves = system.brokers.iter().zip(&masters).flat_map(|(name, master)| {
        system.slaves.iter().filter(move |(of, _)| of == name).map(move |_| master)
    });
    let slaves = slaves.take(Capacity::Brokers.max() - masters.len());
    lines.extend(slaves.map(|master| format!("add slave {} of {master}", names.node("s", 1))));
    for (index, topic) in system.topics.iter().enumerate() {
        let [kind, read, write] = ["type", "read", "write"]
            .map(|key| system.get(Owner::Topic(index), key).unwrap_or_default());
        let queues = match read.replace(" read", "") == write.replace(" write", "") {
            true => read.replace(" read", ""),
            false => format!("{read}, {write}"),
        };
        lines.push(format!("topic {} {kind} {queues}", name(topic)));
    }
    let mut properties = Vec::new();
    for (index, group) in system.groups.iter().enumerate() {
        let (owner, group_name) = (Owner::Group(index), name(&group.name));
        let first = &group.members[0].reads;
        let has = |is_classic: bool| {
            group.members.iter().any(|member| (member.client == CLASSIC) == is_classic)
        };
        let is_ordered = system
            .get(owner, "consume-message-orderly")
            .is_some_and(|words| words.ends_with(" on"));
        let listener = system.get(owner, "listener").unwrap_or(if is_ordered {
            "orderly"
        } else {
            "concurrent"
        });
        let mut line = format!("group {group_name} {} {listener}", reads(system, first));
        for (key, words) in of(owner).filter(|(key, _)| *key != "listener") {
            match PropertyKind::ALL
                .iter()
                .map(|kind| kind.descriptor())
                .find(|p| !p.is_option && p.keyword == key)
            {
                Some(_) => {
                    properties.push(format!("{key} of {group_name} is{}", &words[key.len()..]))
                }
                // The broker's default for a client that the group does not use would only draw a warning.
                None if words == "retry-max-times 16" && !has(false) => {}
                None => line.extend([", ", words]),
            }
        }
        lines.push(line);
        for member in &group.members {
            let node = names.node("c", 1);
            lines.push(consumer(system, (&node, &group_name), member, first));
            let own = member.properties.iter().filter(|_| member.client == CLASSIC);
            properties
                .extend(own.map(|(keyword, value)| format!("{keyword} of {node} is {value}")));
        }
    }
    lines.append(&mut properties);
    let mut traffic = vec![String::new(), format!("# {}", reader.text.traffic_comment())];
    for producer in &system.producers {
        let node = names.node("p", 1);
        lines.push(format!("producer {node} {}", producer_options(system, producer)));
        sends(system, (&node, producer), &mut names, (&mut lines, &mut traffic));
    }
    lines.append(&mut traffic);
    reader.note(Status::Assumed, None, reader.text.traffic().into());
    format(&(lines.join("\n") + "\n"))
}

fn consumer(
    system: &System,
    (node, group): (&str, &str),
    member: &Member,
    of_group: &[Subscription],
) -> String {
    let mut line = format!("consumer {node} in {group}");
    match member.client {
        CLASSIC => {}
        SIMPLE => line.push_str(" simple in a loop"),
        client => line.extend([" ", client]),
    }
    let own = (member.reads != of_group).then(|| reads(system, &member.reads));
    member.options.iter().chain(&own).for_each(|option| line.extend([", ", option]));
    line
}

fn sends(
    system: &System,
    (node, producer): (&str, &Producer),
    names: &mut Names,
    (declarations, traffic): (&mut Vec<String>, &mut Vec<String>),
) {
    let members = system.groups.iter().flat_map(|group| &group.members);
    let own =
        members.flat_map(|member| &member.reads).filter(|(topic, _)| *topic == producer.topic);
    let subscribed: BTreeSet<&String> = own.flat_map(|(_, tags)| tags).collect();
    let mut tags: Vec<Option<&String>> = match &producer.tag {
        Some(tag) => vec![Some(tag)],
        None => subscribed.into_iter().take(MAX_TAGS).map(Some).collect(),
    };
    if tags.is_empty() && producer.count.is_none() && producer.delay_level.is_none() {
        let groups = match producer.keys {
            // The keys let the run show whether an unordered producer breaks the order.
            Keys::None if producer.selector == "message-group" => "without message-group",
            Keys::One => "over 1 group",
            _ => GROUPS,
        };
        return traffic.push(format!("at 3s {node} sends {LOAD} {groups}, {RATE}"));
    }
    tags.resize(tags.len().max(1), None);
    for tag in tags {
        let series = names.series();
        if producer.keys == Keys::None && producer.selector == "message-group" {
            declarations.push(format!("series {series} without message-group"));
        }
        let mut line = match producer.count {
            Some(1) => format!("at 3s {node} sends {series}1"),
            Some(count) => format!("at 3s {node} sends {series}1..{series}{count}"),
            None => format!("at 3s {node} sends {series}1..{series}{LISTED}, every 1s"),
        };
        line.extend(tag.map(|tag| format!(", tag {}", name(tag))));
        line.extend(producer.delay_level.map(|level| format!(", delay level {level}")));
        traffic.push(line);
    }
}
