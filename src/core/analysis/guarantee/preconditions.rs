//! Preconditions of the guarantees: whether a run's configuration provides each one, and which
//! setting is missing if not.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{GroupId, Ms, ProducerId, SeriesId, TopicId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::model::{Blocking, Version};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::protocol::command::{Command, GroupSetting, Selector, SendMode};
use lockstep_sim::protocol::fact::{BrokerStop, Fact, StopKind};
use lockstep_sim::protocol::pop::{GrpcKind, PopCommand};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use super::config_history::{ever_differed, worked_with};
use crate::status::faults;

/// Whether the configuration provides a guarantee.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Promise {
    /// The guarantee is provided.
    Given,
    /// The guarantee is not provided, because of this missing precondition.
    NotGiven(Missing),
}

/// A setting or practice that a guarantee requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Missing {
    /// `MessageListenerOrderly` for the group's classic consumers.
    OrderlyListener(GroupId),
    /// `consumeMessageOrderly` for the consumer group.
    OrderlyGroup(GroupId),
    /// A producer that chooses the queue by the message group.
    KeyedSelector(ProducerId),
    /// Sends outside a transaction, for which the client uses no selector.
    NoTransactions(ProducerId),
    /// A message group for the messages of a producer.
    MessageGroup(ProducerId),
    /// A single topic per message group of a producer.
    OneTopic(ProducerId),
    /// Synchronous sends.
    SyncSends(ProducerId),
    /// A single producer per message group.
    OneProducer(SeriesId),
    /// A single sending thread per message group.
    OneThread(SeriesId),
    /// One message per request.
    OneMessageRequests(ProducerId),
    /// A constant number of queues.
    FixedQueues(TopicId),
    /// Smaller message groups, so that only related messages are ordered.
    FinerGroup(SeriesId),
    /// No delayed messages within a message group.
    NoDelay(SeriesId),
    /// No reset of the consumer group's offsets.
    NoReset(GroupId),
    /// A retry limit: `maxReconsumeTimes`.
    RetryLimit(GroupId),
    /// A shutdown that waits for running listeners: `awaitTerminationMillisWhenShutdown`.
    AwaitTermination(GroupId),
    /// A flush before the response: `flushDiskType=SYNC_FLUSH`.
    SyncFlush,
    /// A master that keeps its disk.
    IntactDisk,
    /// A sufficient retention time: `fileReservedTime`.
    Retention,
    /// Enough free disk space for writes: `diskSpaceWarningLevelRatio`.
    Room,
    /// The same subscription for all members of a consumer group.
    SameSubscriptions(GroupId),
    /// A different client ID for each member of a consumer group.
    UniqueClientIds(GroupId),
    /// At least one retry queue: `retryQueueNums`.
    RetryQueues(GroupId),
    /// Clustering mode, because broadcasting mode does not retry through the broker.
    Clustering(GroupId),
    /// Blocking of the whole queue instead of one message group.
    QueueBlock,
    /// Push consumers without the FIFO accelerator.
    NoAccelerator(GroupId),
}

/// Whether a release's client has `awaitTerminationMillisWhenShutdown`.
pub fn can_await_termination(version: Version) -> bool {
    version >= Version(4, 7, 1)
}

/// The guarantees that a run's settings and commands so far provide.
pub(super) struct Promises<'a> {
    session: &'a Session,
    /// The missing precondition for storing messages in their intended order.
    storing: Option<Missing>,
    /// Whether a message group of some topic may be spread over several queues.
    may_spread: bool,
}

impl<'a> Promises<'a> {
    /// Inspects a session's messages and commands.
    pub(super) fn of(session: &'a Session) -> Self {
        let routing = routing(session, &|_| true);
        let storing = senders(session).or_else(|| threads(session)).or(routing);
        Self { session, storing, may_spread: routing.is_some() }
    }

    /// Returns whether a guarantee is provided for a consumer group.
    pub(super) fn promise(&self, guarantee: Guarantee, group: Option<GroupId>) -> Promise {
        let world = self.session.world();
        let Some(group) = group else { return of_missing(self.storing) };
        let resets = || resets(self.session, group);
        let shared_id = || world.same_client_id(group).map(|_| Missing::UniqueClientIds(group));
        let is_read =
            |topic| world.shared.group(group).subscriptions.iter().any(|s| s.topic == topic);
        let routing = || self.may_spread.then(|| routing(self.session, &is_read)).flatten();

        of_missing(match guarantee {
            Guarantee::OrderStored => self.storing,
            Guarantee::OrderHandled | Guarantee::OrderDelivered | Guarantee::OrderAcknowledged => {
                reading(self.session, group)
                    .or_else(shared_id)
                    .or_else(resets)
                    .or_else(routing)
                    .or_else(|| unchecked(self.session, &is_read))
            }
            Guarantee::QueueOrder => {
                reading(self.session, group).or_else(|| side_by_side(world, group)).or_else(resets)
            }
            Guarantee::OneOwner => reading(self.session, group)
                .or_else(shared_id)
                .or_else(|| stops(self.session, group)),
            Guarantee::NothingLost => losses(self.session, group),
            Guarantee::Progress => blocks(world, group),
            Guarantee::AtLeastOnce | Guarantee::Attempts => None,
        })
    }
}

fn of_missing(missing: Option<Missing>) -> Promise {
    missing.map_or(Promise::Given, Promise::NotGiven)
}

/// Returns the commands issued so far that were not rejected.
pub(super) fn past(session: &Session) -> impl Iterator<Item = &Command> {
    timed(session).map(|(_, command)| command)
}

/// Like [`past`], with each command's time in ms.
fn timed(session: &Session) -> impl Iterator<Item = (Ms, &Command)> {
    let now_ms = session.world().now_ms();
    let watched = session.watch();
    let given =
        session.journal().iter().enumerate().filter(move |(index, (at_ms, _))| {
            *at_ms <= now_ms && !watched.is_refused(*index as u32)
        });
    given.map(|(_, (at_ms, command))| (*at_ms, command))
}

/// Whether any message was passed to its producer before `at_ms`.
fn sent_before(world: &World, at_ms: Ms) -> bool {
    world.shared.messages.iter().any(|message| message.built_ms < at_ms)
}

fn reading(session: &Session, group: GroupId) -> Option<Missing> {
    unordered_reading(session, group).next()
}

/// Iterates over the missing preconditions by which a member of a consumer group is unordered, or
/// was while it processed messages.
pub(crate) fn unordered_reading(
    session: &Session,
    group: GroupId,
) -> impl Iterator<Item = Missing> {
    let world = session.world();
    let members = || world.clients.iter().filter(|process| process.group() == group);
    let has_grpc = members().any(|process| process.grpc().is_some());
    let has_classic = !has_grpc || members().any(|process| process.grpc().is_none());

    let is_unordered = has_grpc && worked_with(session, group, |of| !of.pop.orderly);
    let is_concurrent =
        has_classic && world.shared.group(group).listener == ListenerKind::Concurrent;

    let unordered = is_unordered.then_some(Missing::OrderlyGroup(group));
    unordered.into_iter().chain(is_concurrent.then_some(Missing::OrderlyListener(group)))
}

/// Returns the topics whose queue list has changed since their first message.
pub(crate) fn resized_topics(session: &Session) -> BTreeSet<TopicId> {
    let world = session.world();
    let names = &world.shared.names;

    let mut first_sends = BTreeMap::new();
    for message in session.watch().kinds(&world.shared) {
        first_sends.entry(message.topic).or_insert(message.built_ms);
    }

    let mut resized = BTreeSet::new();
    for (at_ms, command) in timed(session) {
        let is_of_broker = names.master_count() > 1
            && (matches!(command, Command::AddBroker { .. }) || stops_master(world, command));
        for (topic, first_ms) in &first_sends {
            let is_of_topic = matches!(command, Command::UpdateTopic { name, .. }
                if names.topic(name) == Some(*topic));
            if *first_ms <= at_ms && (is_of_broker || is_of_topic) {
                resized.insert(*topic);
            }
        }
    }
    resized
}

/// Returns the missing precondition if message groups in one queue may overtake each other.
fn side_by_side(world: &World, group: GroupId) -> Option<Missing> {
    if world.shared.model.blocking == Blocking::MessageGroup {
        return Some(Missing::QueueBlock);
    }
    let mut members = world.clients.iter().filter(|p| p.group() == group);
    let fast = members
        .any(|p| p.grpc().is_some_and(|grpc| grpc.accelerator && grpc.kind == GrpcKind::Push));
    fast.then_some(Missing::NoAccelerator(group))
}

/// Returns the missing precondition if a message group of a topic that `is_read` may be spread over
/// several queues.
fn routing(session: &Session, is_read: &dyn Fn(TopicId) -> bool) -> Option<Missing> {
    let world = session.world();
    for (at_ms, command) in timed(session) {
        match command {
            Command::UpdateTopic { name, .. } => {
                if let Some(topic) = world.shared.names.topic(name).filter(|topic| is_read(*topic))
                {
                    return Some(Missing::FixedQueues(topic));
                }
            }
            Command::Pop(PopCommand::SendTogether { producer, messages, .. }) => {
                let keeps = world.shared.model.multi_message_keeps_group == 1;
                if let (Some(id), false) = (world.shared.names.producer(producer), keeps) {
                    if messages.len() > 1 {
                        return Some(Missing::OneMessageRequests(id));
                    }
                }
            }
            // The client ignores the selector of a transactional send.
            Command::SendTransaction { producer, topic, .. } => {
                let names = &world.shared.names;
                let Some(id) = names.producer(producer) else { continue };
                let own = world.producers[id.index()].topic;
                let topic = topic.as_deref().and_then(|name| names.topic(name)).or(own);
                if topic.is_some_and(is_read) {
                    return Some(Missing::NoTransactions(id));
                }
            }
            // A broker added before the first message does not change any routing.
            Command::AddBroker { .. } if !sent_before(world, at_ms) => {}
            _ if matches!(command, Command::AddBroker { .. }) || stops_master(world, command) => {
                let keyed = world.shared.messages.iter().next().map(|m| m.topic);
                if let (Some(topic), true) = (keyed, world.shared.names.master_count() > 1) {
                    return Some(Missing::FixedQueues(topic));
                }
            }
            _ => {}
        }
    }
    let unkeyed = |m: &&lockstep_sim::protocol::message::Message| {
        let keyed = world.shared.names.series[m.series.index()].key.is_some();
        let selector = world.producers[m.producer.index()].selector;
        keyed && matches!(selector, Selector::RoundRobin) && is_read(m.topic)
    };
    let found = session.watch().kinds(&world.shared).find(unkeyed);
    found.map(|m| Missing::KeyedSelector(m.producer))
}

/// Returns the missing precondition if no message of the topics that `is_read` has a message group,
/// or if one message group is in several of them.
fn unchecked(session: &Session, is_read: &dyn Fn(TopicId) -> bool) -> Option<Missing> {
    let shared = &session.world().shared;
    let read = || session.watch().kinds(shared).filter(|message| is_read(message.topic));

    let mut topics = BTreeMap::new();
    for message in read() {
        let Some(key) = shared.names.message_group(message.series) else { continue };
        if *topics.entry(key).or_insert(message.topic) != message.topic {
            return Some(Missing::OneTopic(message.producer));
        }
    }

    let keyless = read().next().filter(|_| topics.is_empty())?;
    Some(Missing::MessageGroup(keyless.producer))
}

fn stops_master(world: &World, command: &Command) -> bool {
    faults::stopped(world, command).is_some_and(|broker| !world.shared.names.is_slave(broker))
}

/// Returns the missing precondition if the way of sending leaves storage order undefined.
fn senders(session: &Session) -> Option<Missing> {
    let world = session.world();
    // Indexed by topic and message group.
    let series = world.shared.names.series.len();
    let mut senders: Vec<Option<ProducerId>> = vec![None; series * world.shared.names.topics.len()];
    for message in session.watch().kinds(&world.shared) {
        if world.shared.names.series[message.series.index()].key.is_none() {
            continue;
        }
        let producer = message.producer;
        if world.producers[producer.index()].mode == SendMode::Async {
            return Some(Missing::SyncSends(producer));
        }
        let of = world.shared.names.order_of(message.series);
        let place = message.topic.index() * series + of.index();
        if *senders[place].get_or_insert(producer) != producer {
            return Some(Missing::OneProducer(message.series));
        }
        if message.delay_level > 0 || message.timer_delay_ms > 0 {
            return Some(Missing::NoDelay(message.series));
        }
    }
    None
}

/// Returns the missing precondition if several threads of a producer send one message group to a
/// topic.
fn threads(session: &Session) -> Option<Missing> {
    let names = &session.world().shared.names;
    let sends = || {
        past(session).filter_map(|command| match command {
            Command::Send { producer, topic, thread, messages, .. } => {
                Some(((producer.as_str(), topic.as_deref()), *thread, messages))
            }
            _ => None,
        })
    };
    // Fast path: most scenarios use a single thread.
    if sends().all(|(_, thread, _)| thread == 0) {
        return None;
    }
    let own_topic = |producer: &str| {
        let of = &session.world().producers[names.producer(producer)?.index()];
        Some(names.topics[of.topic?.index()].name.as_str())
    };
    let mut used: BTreeMap<(&str, Option<&str>, &str), u8> = BTreeMap::new();
    for ((producer, topic), thread, messages) in sends() {
        let topic = topic.or_else(|| own_topic(producer));
        for message in messages {
            let key = (producer, topic, message.label.series.as_str());
            if *used.entry(key).or_insert(thread) != thread {
                return names.series(&message.label.series).map(Missing::OneThread);
            }
        }
    }
    None
}

/// Returns the missing precondition if the offsets of a consumer group have been reset.
pub(crate) fn resets(session: &Session, group: GroupId) -> Option<Missing> {
    let name = &session.world().shared.group(group).name;
    let reset = |c: &Command| matches!(c, Command::ResetOffset { group, .. } if group == name);
    past(session).any(reset).then_some(Missing::NoReset(group))
}

fn stops(session: &Session, group: GroupId) -> Option<Missing> {
    let world = session.world();
    let name = &world.shared.group(group).name;
    let mut await_ms = -1;
    // A gRPC consumer ignores this setting and always waits for its listeners on close.
    let mine = |name: &str| {
        let client = world.shared.names.client(name).map(|c| &world.clients[c.index()]);
        client.is_some_and(|process| process.group() == group && process.grpc().is_none())
    };
    // Each shutdown uses the value that was set at that time.
    let cuts_short = past(session).any(|command| match command {
        Command::SetGroup { group, setting: GroupSetting::AwaitTerminationMs(ms) }
            if group == name =>
        {
            await_ms = *ms;
            false
        }
        Command::StopConsumer { name, how: StopKind::Clean } if mine(name) => {
            let own = Some(await_ms).filter(|ms| *ms != -1);
            own.unwrap_or(world.shared.model.await_termination_when_shutdown_ms) <= 0
        }
        _ => false,
    });
    cuts_short.then_some(Missing::AwaitTermination(group))
}

fn losses(session: &Session, group: GroupId) -> Option<Missing> {
    let world = session.world();
    let has_stopped = |is_wanted: fn(BrokerStop) -> bool| {
        past(session).any(|command| {
            matches!(command, Command::StopBroker { how, .. } if is_wanted(*how))
                && stops_master(world, command)
        })
    };
    if has_stopped(BrokerStop::loses_files) {
        return Some(Missing::IntactDisk);
    }

    // The setting applies from a broker's start.
    let starts = session.facts().iter().filter(|r| matches!(r.fact, Fact::BrokerStarted { .. }));
    let mut starts = [0].into_iter().chain(starts.map(|record| record.at_ms));
    if has_stopped(BrokerStop::is_host_failure)
        && !starts.all(|at_ms| world.shared.names.syncs_flush(at_ms))
    {
        return Some(Missing::SyncFlush);
    }
    if past(session).any(|c| matches!(c, Command::SetDisk { .. })) {
        return Some(Missing::Retention);
    }
    if ever_differed(session, group) {
        return Some(Missing::SameSubscriptions(group));
    }
    let of = world.shared.group(group);
    if world.shared.names.group_broadcasts(group) && of.listener == ListenerKind::Concurrent {
        return Some(Missing::Clustering(group));
    }
    (of.retry_queue_nums == 0).then_some(Missing::RetryQueues(group))
}

fn blocks(world: &World, group: GroupId) -> Option<Missing> {
    let of = world.shared.group(group);
    let grpc = world.clients.iter().any(|p| p.group() == group && p.grpc().is_some());
    let endless = of.listener == ListenerKind::Orderly
        && of.effective_max_reconsume_times(&world.shared.model) == i32::MAX;
    (!grpc && endless).then_some(Missing::RetryLimit(group))
}
