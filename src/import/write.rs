//! Writes a complete [`System`] as a scenario.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use lockstep_scenario::{GRAMMAR, format, quote, write_time};
use lockstep_sim::world::capacity::Capacity;

use crate::Status;
use crate::reader::Reader;
use crate::review::asks_for_order;
use crate::setting::{Quantity, Setting};
use crate::system::{
    Client, Delay, Filter, HandOff, Member, Owner, Routing, Send, Subscription, System, Tag,
};
use crate::traffic::Traffic;

/// The most topics, consumer groups and producers in a scenario.
const MAX_NAMES: usize = 12;
const MAX_MEMBERS: usize = 8;
const MAX_PROCESSES: usize = 64;
const MAX_ABOUT_SENTENCES: usize = 5;

/// Quotes a name that could be taken for a keyword, a number or a queue.
pub(crate) fn name(text: &str) -> String {
    static KEYWORDS: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
        let forms = GRAMMAR.iter().flat_map(|section| section.forms);
        let is_separator = |c: char| !c.is_ascii_alphanumeric() && !"-<:>".contains(c);
        forms.flat_map(|form| form.form.split(is_separator)).map(str::to_ascii_lowercase).collect()
    });
    let is_plain = text.starts_with(|c: char| c.is_ascii_alphabetic())
        && !text.contains(['%', '|', '.'])
        && text.len() > 2;
    if is_plain && !KEYWORDS.contains(&text.to_ascii_lowercase()) {
        quote(text)
    } else {
        format!("\"{text}\"")
    }
}

pub(crate) fn listener(is_orderly: bool) -> &'static str {
    if is_orderly { "orderly" } else { "concurrent" }
}

pub(crate) fn client(client: Client) -> Option<&'static str> {
    match client {
        Client::Classic => Some("push"),
        Client::GrpcPush => Some("grpc push"),
        Client::Simple => Some("simple"),
        Client::Pull => None,
    }
}

pub(crate) fn selector(routing: Routing) -> String {
    match routing {
        Routing::RoundRobin => "by round-robin".into(),
        Routing::Hash => "by hash".into(),
        Routing::AbsHash => "by abs-hash".into(),
        Routing::Modulo => "by modulo".into(),
        Routing::MessageGroup => "by message-group".into(),
        Routing::Queue(id) => format!("queue {id}"),
    }
}

pub(crate) fn reads<'a>(
    system: &System,
    all: impl IntoIterator<Item = &'a Subscription>,
) -> String {
    let words = |one: &Subscription| {
        let topic = name(&system.topics[one.topic.value].name);
        let Filter::Tags(tags) = &one.filter else { return topic };
        format!("{topic} tagged {}", Vec::from_iter(tags.iter().map(|tag| name(tag))).join(" or "))
    };
    format!("reads {}", Vec::from_iter(all.into_iter().map(words)).join(" and "))
}

/// Returns the options that the messages of a send have.
pub(crate) fn message_options(tag: Option<&str>, delay: Option<Delay>) -> String {
    let delay = match delay {
        Some(Delay::Level(level)) => format!(", delay level {level}"),
        Some(Delay::Ms(ms)) => format!(", delay {}", write_time(ms)),
        Some(Delay::Unknown) | None => String::new(),
    };
    tag.map(|tag| format!(", tag {}", name(tag))).unwrap_or_default() + &delay
}

/// Returns a producer's options, followed by what is known about its messages.
pub(crate) fn send_summary(system: &System, send: &Send) -> String {
    let mut words = producer_options(system, send);
    words.extend(send.count.filter(|count| *count > 1).map(|count| format!(", {count} messages")));
    words.extend(send.has_one_key.then_some(", over 1 group"));
    words.extend((send.is_grpc && !send.is_keyed()).then_some(", without message-group"));
    words.extend(send.is_transaction.then_some(", in a transaction"));
    let tag = if let Tag::Given(tag) = &send.tag { Some(&**tag) } else { None };
    words + &message_options(tag, send.delay)
}

fn producer_options(system: &System, send: &Send) -> String {
    let mode = if send.is_async.value { "async" } else { "sync" };
    let selector = selector(if send.is_grpc { Routing::MessageGroup } else { send.routing.value });
    format!("to {}, selects {selector}, {mode}", name(&system.topics[send.topic].name))
}

/// Hands out names that no topic or consumer group has.
pub(crate) struct Names(BTreeSet<String>);

impl Names {
    pub(crate) fn except<'a>(taken: impl IntoIterator<Item = &'a str>) -> Self {
        Self(taken.into_iter().map(str::to_ascii_lowercase).collect())
    }

    fn first(&mut self, candidates: impl Iterator<Item = String>) -> String {
        let mut free = candidates.filter(|name| self.0.insert(name.to_ascii_lowercase()));
        free.next().unwrap_or_default()
    }

    pub(crate) fn node(&mut self, prefix: &str, from: u32) -> String {
        self.first((from..u32::MAX).map(|number| format!("{prefix}{number}")))
    }

    pub(crate) fn series(&mut self) -> String {
        let letters = || ('A'..='Z').filter(|letter| !"CPQ".contains(*letter));
        let pairs =
            letters().flat_map(|first| letters().map(move |second| format!("{first}{second}")));
        self.first(letters().map(String::from).chain(pairs))
    }
}

/// Returns the topics of the scenario. Those that ask for order come first if not all fit.
fn chosen_topics(system: &System) -> BTreeSet<usize> {
    let mut all: Vec<usize> = (0..system.topics.len()).collect();
    if all.len() > MAX_NAMES {
        all.sort_by_cached_key(|topic| {
            (!asks_for_order(system, *topic), system.readers(*topic).next().is_none())
        });
    }
    all.into_iter().take(MAX_NAMES).collect()
}

pub(crate) fn scenario(reader: &mut Reader<'_>) -> String {
    let (system, text) = (&reader.system, reader.text);
    let topic_names = system.topics.iter().map(|topic| &*topic.name);
    let mut names = Names::except(topic_names.chain(system.groups.iter().map(|one| &*one.name)));
    let (topics, mut notes) = (chosen_topics(system), Vec::new());
    let mut lines = vec![format!("title {}", text.title())];
    let mut about = vec![text.scenario_about().to_owned()];
    let mut of_run: Vec<&Setting> = system.settings_of(Owner::Run).map(|one| &one.value).collect();
    of_run.sort_by_key(|setting| !matches!(setting, Setting::Version(_)));
    lines.extend(of_run.into_iter().map(Setting::words));
    lines.push(String::new());
    lines.extend(brokers(system, &mut names));
    lines.extend(topics.iter().map(|topic| topic_statement(system, *topic)));
    let is_simulated = |member: &&Member| {
        member.client.value != Client::Pull
            && member.reads.iter().any(|one| topics.contains(&one.topic.value))
    };
    let groups = system.groups.iter().enumerate().filter_map(|(index, group)| {
        let members: Vec<&Member> = group.members.iter().filter(is_simulated).collect();
        (!members.is_empty()).then_some((index, members))
    });
    let groups: Vec<_> = groups.collect();
    for (index, members) in groups.iter().take(MAX_NAMES) {
        let group = &system.groups[*index];
        if members.len() > MAX_MEMBERS {
            notes.push((Status::NotModelled, text.too_many_consumers(MAX_MEMBERS)));
        }
        let members = &members[..members.len().min(MAX_MEMBERS)];
        let count = group.processes.unwrap_or(1).clamp(members.len(), MAX_PROCESSES);
        notes.push((Status::Assumed, text.consumers(&group.name, count)));
        let processes: Vec<&Member> = members.iter().copied().cycle().take(count).collect();
        let is_orderly = |member: &Member| system.receives_in_order(*index, member).value;
        if members.iter().any(|member| is_orderly(member) != is_orderly(members[0])) {
            notes.push((Status::NotModelled, text.mixed_listeners(&group.name)));
        }
        if processes.iter().any(|member| defeats_order(system, *index, member)) {
            notes.push((Status::Assumed, text.hand_off_as_concurrent(&group.name)));
            lines.push(format!("# {}", text.hand_off_as_concurrent(&group.name)));
            about.push(text.hand_off_as_concurrent(&group.name));
        }
        lines.extend(group_statements(system, *index, &processes, &topics, &mut names));
    }
    let mut traffic = Traffic::new(system);
    let sends = traffic.sends(&topics);
    for send in sends.iter().take(MAX_NAMES) {
        let node = names.node("p", 1);
        lines.push(format!("producer {node} {}", producer_options(system, send)));
        traffic.add(&node, send, &mut names);
        if system.sends_to(send.topic).next().is_none() {
            notes.push((Status::Assumed, text.producer(&send_summary(system, send))));
        }
    }
    if system.topics.len().max(groups.len()).max(sends.len()) > MAX_NAMES {
        notes.push((Status::NotModelled, text.too_many(MAX_NAMES)));
    }
    about.truncate(MAX_ABOUT_SENTENCES);
    lines.insert(1, format!("about {}", about.join(text.0.pick(" ", ""))));
    lines.extend(traffic.statements(text.traffic_comment()));
    notes.push((Status::Assumed, text.traffic().into()));
    notes.into_iter().for_each(|(status, text)| reader.note(status, None, text));
    format(&(lines.join("\n") + "\n"))
}

fn brokers(system: &System, names: &mut Names) -> Vec<String> {
    let mut masters = vec!["broker".to_owned()];
    masters.extend(
        (1..system.brokers.len().min(Capacity::Brokers.max())).map(|_| names.node("broker-", 2)),
    );
    let mut lines =
        Vec::from_iter(masters[1..].iter().map(|master| format!("add broker {master}")));
    let slaves = system.brokers.iter().zip(&masters).flat_map(|(name, master)| {
        system.slaves.iter().filter(move |(of, _)| of == name).map(move |_| master)
    });
    let slaves = slaves.take(Capacity::Brokers.max() - masters.len());
    lines.extend(slaves.map(|master| format!("add slave {} of {master}", names.node("s", 1))));
    lines
}

fn topic_statement(system: &System, topic: usize) -> String {
    let [read, write] = [Quantity::ReadQueues, Quantity::WriteQueues]
        .map(|side| system.number(Owner::Topic(topic), side).map_or(1, |count| count.value));
    let queues = if read == write {
        format!("{read} queues")
    } else {
        format!("{read} read queues, {write} write queues")
    };
    let kind = system.topic_type(topic).map_or("NORMAL", |kind| kind.value);
    format!("topic {} {kind} {queues}", name(&system.topics[topic].name))
}

/// Whether a consumer receives its messages in order and then hands them to other threads.
fn defeats_order(system: &System, group: usize, member: &Member) -> bool {
    matches!(member.hand_off, HandOff::Found { .. })
        && system.receives_in_order(group, member).value
}

fn group_statements(
    system: &System,
    group: usize,
    processes: &[&Member],
    topics: &BTreeSet<usize>,
    names: &mut Names,
) -> Vec<String> {
    let group_name = name(&system.groups[group].name);
    let own_reads = |member: &Member| {
        reads(system, member.reads.iter().filter(|one| topics.contains(&one.topic.value)))
    };
    let is_defeated = processes.iter().any(|member| defeats_order(system, group, member));
    let listener = listener(!is_defeated && system.receives_in_order(group, processes[0]).value);
    let has_grpc = processes.iter().any(|member| member.client.value.is_grpc());
    let shared_reads = own_reads(processes[0]);
    let mut lines = vec![format!("group {group_name} {shared_reads} {listener}")];
    for setting in system.settings_of(Owner::Group(group)).map(|one| &one.value) {
        match setting {
            Setting::Broadcasting(_) => {
                lines.push(format!("{} of {group_name} is {}", setting.key(), setting.value()));
            }
            // The broker's default for a client that the group does not use would only draw a warning.
            Setting::Number(Quantity::RetryMaxTimes, 16) if !has_grpc => {}
            Setting::Ordered(true) if is_defeated => {}
            _ => lines[0].extend([", ", &setting.words()]),
        }
    }
    for member in processes {
        let node = names.node("c", 1);
        let kind = match member.client.value {
            Client::GrpcPush => " grpc push",
            Client::Simple => " simple in a loop",
            Client::Classic | Client::Pull => "",
        };
        let (mut line, mut properties) =
            (format!("consumer {node} in {group_name}{kind}"), Vec::new());
        for setting in &member.settings {
            match (setting, member.client.value) {
                (Setting::Allocation(strategy), Client::Classic) => {
                    properties.push(format!("allocation of {node} is {strategy}"));
                }
                (Setting::Number(..), Client::Simple) => line.extend([", ", &setting.words()]),
                _ => {}
            }
        }
        let reads = own_reads(member);
        line.extend((reads != shared_reads).then(|| format!(", {reads}")));
        lines.push(line);
        lines.append(&mut properties);
    }
    lines
}
