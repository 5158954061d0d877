//! The values that the playground's controls show.

use lockstep_analysis::explain::Run;
use lockstep_scenario::{PlaygroundControl, Setup, SetupItem, SetupKey};
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, Ms, ProducerId, TopicId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::command::{Command, Label};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::world::subject::Subject;
use lockstep_sim::world::World;
use lockstep_view::actions::Draft;
use lockstep_view::stage::hue;

use super::actions::Journal;
use super::Allowed;

/// The number of send buttons.
const MAX_ORDERS: usize = 3;
/// The steppers end at these values. Setup allows more.
pub(crate) const MAX_QUEUES: u16 = 16;
pub(crate) const MAX_CONSUMERS: usize = 12;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Board {
    pub allowed: Allowed,
    /// The producer of the send buttons.
    pub producer: Option<ProducerId>,
    pub orders: Vec<Order>,
    /// The series that "New order" starts.
    pub new_order: Option<String>,
    /// The delay of each level; empty if the next message cannot be delayed.
    pub delays_ms: Vec<Ms>,
    /// Messages per second; 0 without traffic, and `None` without a producer.
    pub traffic: Option<u32>,
    /// The queue count of the shown topic.
    pub queues: Option<u16>,
    pub consumers: usize,
    /// `None` unless the consumer group has a listener type to choose.
    pub listener: Option<ListenerKind>,
}

/// A message group with a send button.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Order {
    /// The message that the button sends.
    pub next: Label,
    pub hue: u8,
    pub producer: Option<ProducerId>,
}

impl Board {
    /// The journal of `run` must lack the actions that acting now would replace.
    pub(super) fn of(
        run: &Run<'_>,
        setup: Option<&Setup>,
        group: GroupId,
        topic: Option<TopicId>,
        allowed: Allowed,
    ) -> Self {
        let (world, names) = (run.world, &run.world.shared.names);
        let draft = Draft::new(run, None);
        let (orders, unused) = orders(run);
        let letters = ('A'..='Z').map(String::from).filter(|name| names.series(name).is_none());
        let is_sendable = |series: &String| send(run, series, 0).is_some();
        let traffic = setup.and_then(|setup| setup.traffic_after(world.now_ms()));
        let config = names.groups.get(group.index());
        let has_listener = |name: &str| {
            let item = SetupItem::Group(name.to_owned());
            let is_grpc = world.clients.iter().any(|p| p.group() == group && p.grpc().is_some());
            allowed.has(PlaygroundControl::Listener)
                && !is_grpc
                && setup.is_some_and(|setup| setup.field(&item, SetupKey::Listener).is_some())
        };
        let can_delay = allowed.has(PlaygroundControl::Delay)
            && draft.as_ref().is_some_and(|draft| draft.may_wait(run));
        let broker = world.brokers.first().filter(|_| can_delay);
        Self {
            producer: draft.as_ref().and_then(|draft| names.producer(&draft.producer)),
            orders: if draft.is_some() && allowed.has(PlaygroundControl::Send) {
                orders
            } else {
                Vec::new()
            },
            new_order: unused.into_iter().chain(letters).next().filter(is_sendable),
            delays_ms: broker
                .map_or_else(Vec::new, |broker| broker.delay.table.delays_ms().to_vec()),
            traffic: draft
                .filter(|_| allowed.has(PlaygroundControl::Traffic))
                .map(|_| traffic.map_or(0, |(_, traffic)| traffic.per_second)),
            queues: topic_of(world, group, topic)
                .map(|topic| names.topics[topic.index()].write_queues),
            consumers: consumers(world, group).filter(|(_, status)| is_counted(*status)).count(),
            listener: config.filter(|group| has_listener(&group.name)).map(|group| group.listener),
            allowed,
        }
    }
}

/// Returns the orders that get a button, and the declared series that remain unused. The message
/// groups that were started last come first.
fn orders(run: &Run<'_>) -> (Vec<Order>, Vec<String>) {
    let names = &run.world.shared.names;
    let mut series: Vec<&str> = Vec::new();
    for label in sent_labels(run.journal) {
        if !series.contains(&label.series.as_str()) {
            series.push(&label.series);
        }
    }
    let declared = run.journal.iter().filter_map(|(_, command)| match command {
        Command::NameMessageGroup { series, .. } => Some(series.as_str()),
        _ => None,
    });
    let unused: Vec<&str> = declared.filter(|name| !series.contains(name)).collect();
    let mut unused = unused.into_iter();
    series.drain(..series.len().saturating_sub(MAX_ORDERS));
    series.extend(unused.by_ref().take(MAX_ORDERS - series.len()));
    series.order();
    let order = |series: &str| {
        let sent = sent_labels(run.journal).filter(|label| label.series == series);
        let number = sent.map(|label| label.number).max().map_or(1, |last| last.saturating_add(1));
        // A series that has no id yet gets the colour of its letter.
        let of_letter = || series.bytes().next().map_or(0, |letter| letter.wrapping_sub(b'A') % 8);
        let hue = names.series(series).map_or_else(of_letter, |id| hue(names, id));
        let draft = Draft::new(run, names.series(series).map(Subject::MessageGroup));
        let producer = draft.and_then(|draft| names.producer(&draft.producer));
        Order { next: Label { series: series.to_owned(), number }, hue, producer }
    };
    (series.into_iter().map(order).collect(), unused.map(str::to_owned).collect())
}

/// Returns the labels of the messages that a command sends one by one.
pub(super) fn labels(command: &Command) -> impl Iterator<Item = &Label> {
    let messages = match command {
        Command::Send { messages, .. } => messages.as_slice(),
        Command::SendTransaction { message, .. } => std::slice::from_ref(message),
        _ => &[],
    };
    messages.iter().map(|message| &message.label)
}

fn sent_labels(journal: &Journal) -> impl Iterator<Item = &Label> {
    journal.iter().flat_map(|(_, command)| labels(command))
}

/// Returns the commands that send the next message of a series, like the last one of that series.
pub(super) fn send(run: &Run<'_>, series: &str, delay_level: u8) -> Option<Vec<Command>> {
    let about = run.world.shared.names.series(series).map(Subject::MessageGroup);
    let (series, delay) = (series.to_owned(), delay_level.to_string());
    Draft { series, delay, ..Draft::new(run, about)? }.commands(run).ok()
}

/// Returns the chosen topic, or else the first that a consumer group reads.
pub(super) fn topic_of(world: &World, group: GroupId, chosen: Option<TopicId>) -> Option<TopicId> {
    let names = &world.shared.names;
    if chosen.is_some_and(|topic| topic.index() < names.topics.len()) {
        return chosen;
    }

    let mut topics = names.groups.get(group.index())?.subscriptions.iter().map(|s| s.topic);
    topics.find(|topic| names.topics[topic.index()].usage == TopicUse::User)
}

/// Iterates over the latest process of each consumer of a group.
pub(super) fn consumers(
    world: &World,
    group: GroupId,
) -> impl DoubleEndedIterator<Item = (&str, Status)> {
    let names = &world.shared.names;
    let members = world.clients.iter().filter(move |process| process.group() == group);
    members.filter_map(|process| {
        let name = names.clients[process.id().index()].as_str();
        (names.client(name) == Some(process.id())).then(|| (name, process.status()))
    })
}

/// Whether the stepper counts a consumer. One that has crashed stays, so that it can be restarted.
pub(super) fn is_counted(status: Status) -> bool {
    !matches!(status, Status::Ended(StopKind::Clean) | Status::Stopping { .. })
}
