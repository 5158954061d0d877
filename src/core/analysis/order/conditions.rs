//! RocketMQ's conditions for ordered messages, tested on each pair of a consumer group.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, ProducerId, SeriesId, TopicId};
use lockstep_sim::protocol::command::{Command, MessageSpec, Selector, SendMode};
use lockstep_sim::protocol::fact::{Fact, StopKind, StoredKind};
use lockstep_sim::protocol::message::Message;
use lockstep_sim::protocol::pop::{GrpcKind, PopCommand, SimpleMode};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use super::pairs::{pairs, subscriptions, Pair};
use super::{Flaw, FlawKind, Link, OrderVerdict, Scope, Unchecked};
use crate::guarantee::{self, Missing};

/// The number of pairs of each link that a search may choose from. Early ones have short replays.
const MAX_SUSPECTS: usize = 200;

/// A pair, and a flaw by which its order can change.
pub(super) type Suspect = (Pair, Flaw);

pub(super) struct Conditions {
    /// One flaw of each kind.
    pub flaws: Vec<Flaw>,
    pub unchecked: Option<Unchecked>,
    /// For each message group with a checked pair, whether all of its links have a guarantee.
    pub is_sound: BTreeMap<SeriesId, bool>,
    pub suspects: Vec<Suspect>,
}

impl Conditions {
    pub(super) fn of(session: &Session, group: GroupId, scope: &Scope) -> Self {
        let world = session.world();
        let name = &world.shared.group(group).name;
        let sends = Sends::of(session);
        let of_group = flaws_of_group(session, group);

        let mut kinds: BTreeMap<FlawKind, &str> = BTreeMap::new();
        let mut counts: BTreeMap<Link, usize> = BTreeMap::new();
        let mut found = Self {
            flaws: Vec::new(),
            unchecked: None,
            is_sound: BTreeMap::new(),
            suspects: Vec::new(),
        };

        for pair in pairs(world, group) {
            let labels = || pair.map(|msg| world.shared.label(msg));
            let Some(last_link) = scope.last_link(name, labels) else { continue };
            if !is_checked(world, pair) {
                found.unchecked.get_or_insert_with(|| why_unchecked(world, pair));
                continue;
            }
            let key = world.shared.names.order_of(world.shared.message(pair[0]).series);
            let is_sound = found.is_sound.entry(key).or_insert(true);

            let own = [sends.sender_flaw(pair), sends.routing_flaw(pair)].into_iter().flatten();
            for (kind, subject) in own.chain(of_group.iter().map(|kind| (*kind, name.as_str()))) {
                if kind.link().unwrap_or(Link::Consumer) > last_link {
                    continue;
                }
                kinds.entry(kind).or_insert(subject);
                *is_sound &= kind.link().is_none();

                let count = kind.link().map(|link| counts.entry(link).or_default());
                if let Some(count) = count.filter(|count| **count < MAX_SUSPECTS) {
                    *count += 1;
                    found.suspects.push((pair, kind.of(subject)));
                }
            }
        }

        if !found.has_pair() && found.unchecked.is_none() {
            found.unchecked = Some(Unchecked::NoPair);
            kinds.extend(flaws_of_settings(world, group));
            kinds.extend(of_group.iter().map(|kind| (*kind, name.as_str())));
        }
        found.flaws = kinds.into_iter().map(|(kind, subject)| kind.of(subject)).collect();
        found.unchecked = found.unchecked.or_else(|| unchecked_consumers(world, group));
        found
    }

    pub(super) fn has_pair(&self) -> bool {
        !self.is_sound.is_empty()
    }

    /// Returns the verdict of an unbroken run before any replay.
    pub(super) fn verdict(&self) -> OrderVerdict {
        if self.has_pair() && !self.flaws.is_empty() {
            OrderVerdict::NotGuaranteed
        } else if self.unchecked.is_some() {
            OrderVerdict::NotChecked
        } else {
            OrderVerdict::Guaranteed
        }
    }
}

/// Whether a pair has a message group, and so an order, within one topic.
fn is_checked(world: &World, [earlier, later]: Pair) -> bool {
    let shared = &world.shared;
    shared.message_group(earlier).is_some()
        && shared.message(earlier).topic == shared.message(later).topic
}

fn why_unchecked(world: &World, [earlier, _]: Pair) -> Unchecked {
    let series = &world.shared.names.series[world.shared.message(earlier).series.index()];
    match &series.key {
        Some(key) => Unchecked::SeveralTopics(key.clone()),
        None => Unchecked::NoMessageGroup(series.name.clone()),
    }
}

fn unchecked_consumers(world: &World, group: GroupId) -> Option<Unchecked> {
    let mut members = world.clients.iter().filter(|process| process.group() == group).peekable();
    if members.peek().is_none() {
        return Some(Unchecked::NoConsumer);
    }

    let mut grpc = members.filter_map(|process| process.grpc());
    let scripted = grpc.find(|client| client.kind == GrpcKind::Simple(SimpleMode::Scripted))?;
    Some(Unchecked::ScriptedConsumer(world.shared.names.clients[scripted.id.index()].clone()))
}

/// Returns the flaws that affect every pair of a consumer group.
fn flaws_of_group(session: &Session, group: GroupId) -> Vec<FlawKind> {
    let listeners = guarantee::unordered_reading(session, group).map(|missing| match missing {
        Missing::OrderlyGroup(_) => FlawKind::UnorderedGroup,
        _ => FlawKind::ConcurrentListener,
    });
    let reset = guarantee::resets(session, group).map(|_| FlawKind::OffsetReset);
    let shared_id = session.world().same_client_id(group).map(|_| FlawKind::SharedClientId);
    listeners.chain(reset).chain(shared_id).chain(flaws_of_members(session, group)).collect()
}

/// Returns the ways in which members that run at the same time differ.
fn flaws_of_members(session: &Session, group: GroupId) -> BTreeSet<FlawKind> {
    let world = session.world();
    let is_grpc = |client: ClientId| world.clients[client.index()].grpc().is_some();
    let subscriptions = |client| world.shared.subscriptions_of(client, group);

    let mut flaws = BTreeSet::new();
    let mut running = BTreeSet::new();
    for record in session.facts() {
        match record.fact {
            Fact::ConsumerStarted { client } if world.clients[client.index()].group() == group => {
                // Until there is a flaw, the running members are alike, so one stands for all.
                if let Some(&other) = running.first() {
                    if is_grpc(client) != is_grpc(other) {
                        flaws.insert(FlawKind::MixedClients);
                    } else if subscriptions(client) != subscriptions(other) {
                        flaws.insert(FlawKind::DifferentSubscriptions);
                    }
                }
                running.insert(client);
            }
            Fact::ConsumerStopped { client, how } if how != StopKind::Hang => {
                running.remove(&client);
            }
            _ => {}
        }
    }
    flaws
}

/// Returns the flaws that any pair would have, by the settings of the group's producers.
fn flaws_of_settings(world: &World, group: GroupId) -> Vec<(FlawKind, &str)> {
    let subscriptions = subscriptions(world, group);
    let is_read = |topic: &TopicId| subscriptions.iter().any(|one| one.topic == *topic);

    let mut flaws = Vec::new();
    for (producer, name) in world.producers.iter().zip(&world.shared.names.producers) {
        let Some(topic) = producer.topic.filter(is_read) else { continue };
        if producer.mode == SendMode::Async {
            flaws.push((FlawKind::AsyncSends, name.as_str()));
        }
        if producer.selector == Selector::RoundRobin && has_several_queues(world, topic) {
            flaws.push((FlawKind::RoundRobin, name.as_str()));
        }
    }
    flaws
}

fn has_several_queues(world: &World, topic: TopicId) -> bool {
    let names = &world.shared.names;
    usize::from(names.topics[topic.index()].most_queues) * names.master_count() > 1
}

/// The way in which a statement has sent a message.
#[derive(Clone, Copy, Default)]
struct Origin {
    thread: u8,
    is_in_batch: bool,
}

/// How a run's messages were sent and where they were stored.
struct Sends<'a> {
    world: &'a World,
    /// By producer, series, number and time. A load keeps each message group on one thread.
    origins: BTreeMap<(&'a str, &'a str, u32, Ms), Origin>,
    /// The first queue of each message.
    queues: Vec<Option<(u16, u16)>>,
    /// The topics whose queue list has changed since their first message.
    resized: BTreeSet<TopicId>,
}

impl<'a> Sends<'a> {
    fn of(session: &'a Session) -> Self {
        let world = session.world();

        let mut origins = BTreeMap::new();
        for (at_ms, command) in session.journal() {
            let Some(send) = SendCommand::of(command) else { continue };
            let is_in_batch = matches!(command, Command::Pop(_)) && send.messages.len() > 1;
            for (position, MessageSpec { label, .. }) in send.messages.iter().enumerate() {
                let built_ms = at_ms + position as Ms * send.every_ms;
                let key = (send.producer, label.series.as_str(), label.number, built_ms);
                origins.insert(key, Origin { thread: send.thread, is_in_batch });
            }
        }

        let mut queues = vec![None; world.shared.messages.len()];
        for record in session.facts() {
            if let Fact::MessageStored { msg, queue, kind, .. } = record.fact {
                if !matches!(kind, StoredKind::Retry | StoredKind::DeadLetter) {
                    queues[msg.index()].get_or_insert((queue.broker.index() as u16, queue.id));
                }
            }
        }

        Self { world, origins, queues, resized: guarantee::resized_topics(session) }
    }

    fn origin(&self, message: &Message) -> Origin {
        let series = &self.world.shared.names.series[message.series.index()].name;
        let key = (self.producer(message.producer), &**series, message.number, message.built_ms);
        self.origins.get(&key).copied().unwrap_or_default()
    }

    fn producer(&self, id: ProducerId) -> &'a str {
        &self.world.shared.names.producers[id.index()]
    }

    fn message_group(&self, message: &Message) -> &'a str {
        let series = &self.world.shared.names.series[message.series.index()];
        series.key.as_deref().unwrap_or(&series.name)
    }

    /// Returns the reason why the later message can reach a queue first.
    fn sender_flaw(&self, pair: Pair) -> Option<(FlawKind, &'a str)> {
        let [earlier, later] = pair.map(|msg| self.world.shared.message(msg));
        let key = self.message_group(earlier);

        // The queue of a delay level is FIFO. The timer wheel promises no order.
        let is_held_back = earlier.delay_level > 0 || earlier.timer_delay_ms > 0;
        let shares_level = earlier.timer_delay_ms == 0
            && later.timer_delay_ms == 0
            && earlier.delay_level == later.delay_level;
        let is_sent_last = pair[0] > pair[1];
        let is_later_held_back = later.delay_level > 0 || later.timer_delay_ms > 0;

        if is_held_back && !shares_level || is_sent_last && is_later_held_back {
            Some((FlawKind::Delay, key))
        } else if earlier.producer != later.producer {
            Some((FlawKind::SeveralProducers, key))
        } else if self.origin(earlier).thread != self.origin(later).thread {
            Some((FlawKind::SeveralThreads, key))
        } else if self.world.producers[earlier.producer.index()].mode == SendMode::Async {
            Some((FlawKind::AsyncSends, self.producer(earlier.producer)))
        } else {
            None
        }
    }

    /// Returns the reason why the two messages can be in different queues.
    fn routing_flaw(&self, pair: Pair) -> Option<(FlawKind, &'a str)> {
        let messages = pair.map(|msg| self.world.shared.message(msg));
        let topic = messages[0].topic;
        let selector = |message: &Message| self.world.producers[message.producer.index()].selector;
        let keeps_group = self.world.shared.model.multi_message_keeps_group == 1;

        for message in messages {
            let kind = if message.transaction {
                FlawKind::Transactions
            } else if !has_several_queues(self.world, topic) {
                continue;
            } else if selector(message) == Selector::RoundRobin {
                FlawKind::RoundRobin
            } else if !keeps_group && self.origin(message).is_in_batch {
                FlawKind::SeveralInOneRequest
            } else {
                continue;
            };
            return Some((kind, self.producer(message.producer)));
        }

        let is_spread = match pair.map(|msg| self.queues[msg.index()]) {
            [Some(first), Some(second)] => first != second,
            _ => false,
        };

        // On one broker, a resize does not move a queue that is selected by its id.
        let is_fixed = self.world.shared.names.master_count() == 1
            && messages.iter().all(|message| matches!(selector(message), Selector::Queue(_)));

        if is_spread && selector(messages[0]) != selector(messages[1]) {
            Some((FlawKind::DifferentSelectors, self.message_group(messages[0])))
        } else if is_spread || !is_fixed && self.resized.contains(&topic) {
            Some((FlawKind::QueuesChange, &self.world.shared.names.topics[topic.index()].name))
        } else {
            None
        }
    }
}

/// The parts that all commands with a list of messages share.
pub(super) struct SendCommand<'a> {
    pub producer: &'a str,
    pub thread: u8,
    pub messages: &'a [MessageSpec],
    pub every_ms: Ms,
}

impl<'a> SendCommand<'a> {
    pub(super) fn of(command: &'a Command) -> Option<Self> {
        let (producer, thread, messages, every_ms) = match command {
            Command::Send { producer, thread, messages, every_ms, .. } => {
                (producer, thread, &messages[..], *every_ms)
            }
            Command::Pop(PopCommand::SendTogether { producer, thread, messages, .. }) => {
                (producer, thread, &messages[..], 0)
            }
            Command::SendTransaction { producer, thread, message, .. } => {
                (producer, thread, std::slice::from_ref(message), 0)
            }
            _ => return None,
        };
        Some(Self { producer, thread: *thread, messages, every_ms })
    }
}
