//! Translates facts into the progress of each reader.

use std::collections::BTreeMap;

use crate::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use crate::base::listener::Outcome;
use crate::monitor::invariants::{Violation, ViolationKind};
use crate::protocol::command::Command;
use crate::protocol::fact::{Fact, FactRecord, ResetHow, StopKind};
use crate::protocol::pop::{ActKind, GrpcKind, PopFact, SimpleMode};
use crate::runtime::names::TopicUse;
use crate::world::World;

use super::Mark;
use super::order_key::{Placement, Stream, StreamOrder};
use super::reader::{Known, Moved, Reader, ReaderId};
use super::readers::Readers;
use super::subscriptions::{Subscriptions, matches};

/// A message that has been stored in its topic.
#[derive(Clone, Debug)]
pub(super) struct Stored {
    known: Known,
    /// Its copies in the store, including those in retry and dead-letter topics.
    pub copies: Vec<(MessageQueue, u32)>,
}

/// A consumer's hold on a message.
#[derive(Clone, Copy, Debug)]
struct Hold {
    client: ClientId,
    msg: MsgId,
    /// The queue whose cache holds a message that is gone from the store; `None` during a listener
    /// call, or from a gRPC receive to the result.
    cached_in: Option<MessageQueue>,
}

/// The run that a fact belongs to.
#[derive(Clone, Copy)]
pub(super) struct Source<'a> {
    /// The state at the fact's event or a later one.
    pub world: &'a World,
    pub journal: &'a [(Ms, Command)],
    /// The recorded facts; `None` if `world` is at the fact's event.
    pub facts: Option<&'a [FactRecord]>,
    pub violations: &'a [Violation],
}

#[derive(Clone, Debug, Default)]
pub(super) struct Feed {
    pub(super) readers: Readers,
    subscriptions: Subscriptions,
    orders: BTreeMap<Stream, StreamOrder>,
    /// By message id.
    pub(super) stored: Vec<Option<Stored>>,
    holds: Vec<Hold>,
    /// For each queue that a classic consumer owns: the end of the offsets that it has pulled.
    pulled: Vec<(ClientId, MessageQueue, u32)>,
    /// The consumer whose listener call ended last, and its event.
    last_call: Option<(ClientId, u32)>,
    /// The consumer and the event of the latest call that returned `ROLLBACK`.
    last_rollback: Option<(ClientId, u32)>,
    /// The last event that set a pending offset reset.
    pending_reset: Option<u32>,
    /// The last event with any other offset reset.
    last_reset: Option<u32>,
    /// The consumer and message of the last successful processing, until it is taken.
    pub(super) completed: Option<(ReaderId, MsgId)>,
}

impl Feed {
    /// Takes the subscriptions from the world, for a run whose journal is not known.
    pub(super) fn adopt_subscriptions(&mut self, world: &World, event: u32) {
        let names = &world.shared.names;
        self.subscriptions.adopt(names);
        for group in (0..names.groups.len() as u16).map(GroupId) {
            self.reader((group, None));
        }
        self.resubscribe(world, event);
    }

    /// Reads the next fact.
    pub(super) fn observe(&mut self, source: Source<'_>, record: &FactRecord) {
        let (world, event) = (source.world, record.event);
        match record.fact {
            Fact::CommandApplied { index } => self.on_command(source, event, index),
            Fact::ConsumerStarted { client } => {
                let id = reader_of(world, client);
                self.subscriptions.add_member(id, &world.shared.names.clients[client.index()]);
                self.reader(id).started.get_or_insert(event);
                self.resubscribe(world, event);
            }
            Fact::MessageStored { msg, queue, offset, .. } => {
                self.on_stored(world, record, msg, (queue, offset));
            }
            Fact::MessageDeleted { msg, queue, offset } => {
                self.on_gone(world, record, msg, (queue, offset));
            }
            Fact::MessageLost { msg, queue, offset, .. } => {
                self.on_gone(world, record, msg, (queue, offset));
                let usage = world.shared.names.topics[queue.topic.index()].usage;
                if matches!(usage, TopicUse::Schedule | TopicUse::Wheel) {
                    self.on_never_stored(world, record, msg);
                }
            }
            Fact::WheelGaveUp { msg, .. } => self.on_never_stored(world, record, msg),
            Fact::Pop(fact) => self.observe_pop(world, record, fact),
            _ => {
                if matches!(record.fact, Fact::OffsetCommitted { .. }) {
                    self.note_popped(source, event);
                }
                self.observe_calls(source, record);
                self.observe_positions(world, record);
            }
        }
    }

    fn observe_calls(&mut self, source: Source<'_>, record: &FactRecord) {
        let (world, event) = (source.world, record.event);
        match record.fact {
            // A scripted `SimpleConsumer` records a call for each ack, even for the same delivery.
            Fact::HandlingStarted { client, msg, .. } | Fact::HandlingEnded { client, msg, .. }
                if is_scripted(world, client)
                    && !self.holds.iter().any(|hold| hold.is_of(client, msg)) => {}
            Fact::HandlingStarted { client, msg, .. } => {
                self.on_started(source, record, client, msg)
            }
            Fact::HandlingEnded { client, msg, outcome, .. } => {
                self.last_call = Some((client, event));
                self.last_rollback = self.last_call.filter(|_| outcome == Outcome::Rollback);
                let has_succeeded = matches!(outcome, Outcome::Success | Outcome::Commit);
                if has_succeeded {
                    self.complete(world, record, client, msg);
                }
                // A push consumer retries from its cache; a `SimpleConsumer` needs the store.
                let kind = grpc_kind(world, client);
                let is_simple = matches!(kind, Some(GrpcKind::Simple(_)));
                let is_fifo = world.shared.group(reader_of(world, client).0).pop.orderly;
                let keeps_it = !has_succeeded && kind.is_some() && !is_simple && is_fifo;
                if !keeps_it {
                    self.end_holds(world, record, is_simple, |hold| hold.is_of(client, msg));
                }
            }
            // With `autoCommit`, the client takes `ROLLBACK` for success.
            Fact::MessageAcknowledged { client, msg, .. }
                if self.last_rollback == Some((client, event)) =>
            {
                self.reader(reader_of(world, client)).miss(record, msg);
            }
            Fact::MessageAcknowledged { client, msg, .. } => {
                self.on_ack_answered(world, record, client, msg);
                if let Some(entry) = self.reader(reader_of(world, client)).entry_by(client, msg) {
                    entry.discarded.end = entry.discarded.end.min(event);
                }
            }
            Fact::ResultDiscarded { client, msg, .. } => {
                let entry = self.reader(reader_of(world, client)).entry_by(client, msg);
                // The result of a failed call has no entry.
                if let Some(entry) = entry.filter(|entry| entry.event == event) {
                    entry.discarded = event..u32::MAX;
                }
            }
            Fact::SentBack { client, msg, .. } => self.set_retried(reader_of(world, client), msg),
            Fact::DeadLettered { group, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(group), .. } => {
                // In broadcasting mode, it is the dead letter of each consumer that has given up.
                for reader in self.readers.of_group_mut(group) {
                    if reader.id.1.is_some() && reader.has_failed(msg) {
                        reader.dead_letter(record, msg);
                    }
                }
                self.reader((group, None)).dead_letter(record, msg);
                // A scripted consumer can still finish the delivery that it has.
                let is_own = |hold: &Hold| {
                    hold.msg == msg
                        && reader_of(world, hold.client).0 == group
                        && !is_scripted(world, hold.client)
                };
                self.end_holds(world, record, false, is_own);
            }
            Fact::SentNowhere { group, msg } | Fact::BroadcastDropped { group, msg, .. } => {
                let caller = self.last_call.filter(|(_, at)| *at == event);
                let id = caller.map_or((group, None), |(client, _)| reader_of(world, client));
                self.reader(id).miss(record, msg);
            }
            _ => {}
        }
    }

    fn observe_positions(&mut self, world: &World, record: &FactRecord) {
        // The first pull can move the start, and no commit shows that for a broadcasting consumer.
        if let Fact::MessagesPulled { client, queue, offset, .. }
        | Fact::PullHeld { client, queue, offset } = record.fact
            && world.shared.names.broadcasts(client)
            && !self.pulled.iter().any(|of| (of.0, of.1) == (client, queue))
        {
            self.reader(reader_of(world, client)).pass(record, queue, offset, Moved::Positioned);
        }
        match record.fact {
            Fact::QueueAdded { client, queue, offset }
            | Fact::OffsetCorrected { client, queue, corrected: offset, .. } => {
                self.reader(reader_of(world, client)).pass(
                    record,
                    queue,
                    offset,
                    Moved::Positioned,
                );
            }
            Fact::ResetConsumed { group, queue, offset } => {
                self.reader((group, None)).pass(record, queue, offset, Moved::Positioned);
            }
            Fact::OffsetReset { how: ResetHow::Pending, .. } => {
                self.pending_reset = Some(record.event)
            }
            Fact::OffsetReset { .. } => self.last_reset = Some(record.event),
            // The queue's owner goes on with its cache until a pull applies the reset.
            Fact::OffsetCommitted { group, queue, .. }
                if self.pending_reset == Some(record.event)
                    && self
                        .pulled
                        .iter()
                        .any(|of| of.1 == queue && reader_of(world, of.0).0 == group) => {}
            Fact::OffsetCommitted { group, queue, offset } => {
                let is_reset = self.last_reset == Some(record.event);
                let moved = if is_reset { Moved::Positioned } else { Moved::Committed };
                self.reader((group, None)).pass(record, queue, offset, moved);
            }
            Fact::MessagesPulled { client, queue, offset, count } => {
                let end = offset + u32::from(count);
                match self.pulled.iter_mut().find(|of| (of.0, of.1) == (client, queue)) {
                    Some(known) => known.2 = end,
                    None => self.pulled.push((client, queue, end)),
                }
            }
            Fact::QueueDropped { client, queue, .. } | Fact::QueueRemoved { client, queue, .. } => {
                self.pulled.retain(|of| (of.0, of.1) != (client, queue));
                let is_dropped =
                    |hold: &Hold| (hold.client, hold.cached_in) == (client, Some(queue));
                self.end_holds(world, record, true, is_dropped);
            }
            // Without the lock, the cache is not processed. If it is later, the entries stop counting.
            Fact::LockMissing { client, queue, .. } => {
                let is_cached =
                    |hold: &Hold| (hold.client, hold.cached_in) == (client, Some(queue));
                self.end_holds(world, record, true, is_cached);
            }
            Fact::ConsumerStopped { client, how } if how != StopKind::Hang => {
                self.pulled.retain(|of| of.0 != client);
                self.end_holds(world, record, true, |hold| hold.client == client);
            }
            _ => {}
        }
    }

    fn observe_pop(&mut self, world: &World, record: &FactRecord, fact: PopFact) {
        match fact {
            PopFact::PopOffsetChosen { group, queue, offset } => {
                self.reader((group, None)).pass(record, queue, offset, Moved::Positioned);
            }
            PopFact::Popped { group, msg, .. } => self.on_popped(world, group, msg),
            PopFact::Received { client, msg, .. } => self.hold(world, record.event, client, msg),
            PopFact::ActFailed { client, msg, act: ActKind::Ack, next_ms: None, .. } => {
                self.on_ack_answered(world, record, client, msg);
                if let Some(entry) = self.reader(reader_of(world, client)).entry_by(client, msg)
                    && !entry.discarded.contains(&record.event)
                {
                    entry.discarded = record.event..u32::MAX;
                }
            }
            PopFact::DeadOnReceive { group, msg, .. } => {
                self.reader((group, None)).dead_letter(record, msg);
            }
            PopFact::FilteredOnReceive { group, msg, .. } => {
                self.reader((group, None)).miss(record, msg);
            }
            _ => {}
        }
    }

    /// Reads ahead in an event, because a POP commits its offset before it reports its messages.
    fn note_popped(&mut self, source: Source<'_>, event: u32) {
        let note = |fact: &Fact| {
            if let Fact::Pop(PopFact::Popped { group, msg, .. }) = *fact {
                self.on_popped(source.world, group, msg);
            }
        };
        let Some(facts) = source.facts else { return source.world.facts().iter().for_each(note) };
        let from_event = facts[facts.partition_point(|record| record.event < event)..].iter();
        from_event.take_while(|record| record.event == event).map(|r| &r.fact).for_each(note);
    }

    fn on_popped(&mut self, world: &World, group: GroupId, msg: MsgId) {
        // An unordered POP writes a checkpoint, from which the message is revived.
        let is_revivable = !world.shared.group(group).pop.orderly;
        if let Some(progress) = self.reader((group, None)).progress(msg) {
            progress.is_delivered = true;
            progress.is_retried |= is_revivable;
        }
    }

    fn reader(&mut self, id: ReaderId) -> &mut Reader {
        self.readers.get_or_insert(id)
    }

    pub(super) fn known(&self, msg: MsgId) -> Option<Known> {
        Some(self.stored.get(msg.index())?.as_ref()?.known)
    }

    fn on_command(&mut self, source: Source<'_>, event: u32, index: u32) {
        let names = &source.world.shared.names;
        match source.journal.get(index as usize) {
            Some((_, Command::CreateGroup { name, subscriptions, .. })) => {
                let Some(group) = names.group(name) else { return };
                self.subscriptions.set_group(names, group, subscriptions);
                self.reader((group, None));
            }
            Some((_, Command::Subscribe { consumer, subscriptions })) => {
                self.subscriptions.set_consumer(names, consumer, subscriptions);
            }
            _ => return,
        }
        self.resubscribe(source.world, event);
    }

    /// Recounts the backlog of each reader whose subscriptions have changed.
    fn resubscribe(&mut self, world: &World, event: u32) {
        for reader in self.readers.iter_mut() {
            let subscriptions = self.subscriptions.of(reader.id);
            if subscriptions == reader.subscriptions {
                continue;
            }
            for Stored { known, copies } in self.stored.iter().flatten() {
                let (msg, tag) = (known.key.msg, world.shared.message(known.key.msg).tag);
                let mut wanted =
                    copies.iter().filter(|of| matches(&subscriptions, of.0.topic, tag));
                if wanted.clone().next().is_none() {
                    if reader.progress(msg).is_some_and(|of| !of.is_delivered && !of.is_gone) {
                        reader.release(event, msg);
                    }
                } else if reader.admit(event, *known) {
                    wanted.by_ref().for_each(|(queue, offset)| reader.expect(*queue, *offset, msg));
                }
            }
            reader.subscriptions = subscriptions;
        }
    }

    /// Gives a message its place in the order. Returns true if a later message precedes it.
    fn register(&mut self, world: &World, msg: MsgId, queue: MessageQueue) -> bool {
        let (message, names) = (world.shared.message(msg), &world.shared.names);
        let stream = (names.order_of(message.series), message.topic);
        let Placement { key, is_late, original } =
            self.orders.entry(stream).or_default().add(msg, message, queue);
        let has_message_group = names.series[message.series.index()].key.is_some();
        if self.stored.len() <= msg.index() {
            self.stored.resize(msg.index() + 1, None);
        }
        let known = Known { stream, key, has_message_group, original };
        self.stored[msg.index()] = Some(Stored { known, copies: Vec::with_capacity(1) });
        is_late
    }

    fn on_stored(
        &mut self,
        world: &World,
        record: &FactRecord,
        msg: MsgId,
        copy: (MessageQueue, u32),
    ) {
        let (message, (queue, offset)) = (world.shared.message(msg), copy);
        let is_new = message.topic == queue.topic && self.known(msg).is_none();
        let is_late = is_new && self.register(world, msg, queue);
        let Some(Some(stored)) = self.stored.get_mut(msg.index()) else { return };
        stored.copies.push(copy);
        for reader in self.readers.iter_mut() {
            if matches(&reader.subscriptions, queue.topic, message.tag) {
                reader.admit(record.event, stored.known);
                reader.expect(queue, offset, msg);
                if is_late {
                    reader.mark_overtakers(record, msg);
                }
            }
        }
        if let Some(group) = retry_group(world, queue) {
            self.set_retried((group, None), msg);
        }
    }

    /// Records a delayed message that was dropped before it reached its topic.
    fn on_never_stored(&mut self, world: &World, record: &FactRecord, msg: MsgId) {
        if self.known(msg).is_some() {
            return;
        }
        let message = world.shared.message(msg);
        let stream = (world.shared.names.order_of(message.series), message.topic);
        let key = self.orders.entry(stream).or_default().unstored(msg, message);
        let known = Known { stream, key, has_message_group: false, original: msg };
        for reader in self.readers.iter_mut() {
            if matches(&reader.subscriptions, message.topic, message.tag) {
                reader.admit(record.event, known);
                reader.miss(record, msg);
            }
        }
    }

    /// Marks a message as missing for each reader that has neither a copy to read nor one cached.
    fn on_gone(
        &mut self,
        world: &World,
        record: &FactRecord,
        msg: MsgId,
        copy: (MessageQueue, u32),
    ) {
        let Some(Some(stored)) = self.stored.get_mut(msg.index()) else { return };
        let ((queue, offset), tag) = (copy, world.shared.message(msg).tag);
        stored.copies.retain(|other| *other != copy);
        for reader in self.readers.iter_mut() {
            let id = reader.id;
            let is_retry = |queue| retry_group(world, queue) == Some(id.0);
            let reads = |queue: MessageQueue| {
                is_retry(queue) || matches(&reader.subscriptions, queue.topic, tag)
            };
            if !reads(queue) || stored.copies.iter().any(|(other, _)| reads(*other)) {
                continue;
            }
            let Some(progress) = reader.progress(msg) else { continue };
            if progress.is_retried && !is_retry(queue) {
                continue;
            }
            progress.is_gone = true;
            let is_free = progress.holder.is_none();
            // Retention takes nothing from a consumer group that starts afterwards.
            if reader.started.is_none() && matches!(record.fact, Fact::MessageDeleted { .. }) {
                reader.release(record.event, msg);
                continue;
            }
            let mut caches = self.pulled.iter().filter(|of| of.1 == queue && offset < of.2);
            match caches.find(|of| reader_of(world, of.0) == id) {
                Some(&(client, ..)) => {
                    self.holds.push(Hold { client, msg, cached_in: Some(queue) });
                }
                None if is_free => reader.miss(record, msg),
                None => {}
            }
        }
    }

    fn set_retried(&mut self, id: ReaderId, msg: MsgId) {
        if let Some(progress) = self.reader(id).progress(msg) {
            progress.is_retried = true;
        }
    }

    /// Records that a consumer has received a message, whether or not it subscribes to it.
    fn hold(&mut self, world: &World, event: u32, client: ClientId, msg: MsgId) {
        let Some(known) = self.known(msg) else { return };
        if !self.holds.iter().any(|hold| hold.is_of(client, msg)) {
            self.holds.push(Hold { client, msg, cached_in: None });
        }
        let reader = self.reader(reader_of(world, client));
        reader.admit(event, known);
        if let Some(progress) = reader.progress(msg) {
            progress.holder = Some(client);
        }
    }

    /// Removes holds. If `is_final`, their messages are missing if they are gone from the store.
    fn end_holds(
        &mut self,
        world: &World,
        record: &FactRecord,
        is_final: bool,
        ends: impl Fn(&Hold) -> bool,
    ) {
        let ended: Vec<Hold> = self.holds.extract_if(.., |hold| ends(hold)).collect();
        for Hold { client, msg, cached_in } in ended {
            let reader = self.reader(reader_of(world, client));
            let Some(progress) = reader.progress(msg) else { continue };
            progress.holder.take_if(|holder| *holder == client && cached_in.is_none());
            if is_final && progress.is_gone && progress.holder.is_none() {
                reader.miss(record, msg);
            }
        }
    }

    fn on_started(
        &mut self,
        source: Source<'_>,
        record: &FactRecord,
        client: ClientId,
        msg: MsgId,
    ) {
        let event = record.event;
        self.hold(source.world, event, client, msg);
        let reader = self.reader(reader_of(source.world, client));
        reader.start(client, msg);
        let all = source.violations;
        let later = all[all.partition_point(|violation| violation.event < event)..].iter();
        for violation in later.take_while(|violation| violation.event == event) {
            let ViolationKind::Order { earlier, later, .. } = violation.broken else { continue };
            if violation.group == reader.id.0 && (msg == earlier || msg == later) {
                reader.violate(record, msg, (earlier, later));
            }
        }
    }

    /// A scripted `SimpleConsumer` has no listener calls: its first ack of a delivery shows that the
    /// application has processed the message.
    fn on_ack_answered(
        &mut self,
        world: &World,
        record: &FactRecord,
        client: ClientId,
        msg: MsgId,
    ) {
        if is_scripted(world, client) && self.holds.iter().any(|hold| hold.is_of(client, msg)) {
            self.complete(world, record, client, msg);
            self.end_holds(world, record, false, |hold| hold.is_of(client, msg));
        }
    }

    fn complete(&mut self, world: &World, record: &FactRecord, client: ClientId, msg: MsgId) {
        let order = self.known(msg).and_then(|known| self.orders.get(&known.stream));
        let is_broken = order.is_some_and(|order| order.is_broken);
        let id = reader_of(world, client);
        let is_idempotent = world.shared.names.is_idempotent(id.0, record.at_ms);
        let repeat = if is_idempotent { Mark::Deduplicated } else { Mark::Repeated };
        self.reader(id).complete(record, client, msg, is_broken, repeat);
        self.completed = Some((id, msg));
    }
}

impl Hold {
    /// Whether this is the consumer's call for the message, or its receipt of it.
    fn is_of(&self, client: ClientId, msg: MsgId) -> bool {
        (self.client, self.msg, self.cached_in) == (client, msg, None)
    }
}

pub(super) fn reader_of(world: &World, client: ClientId) -> ReaderId {
    (world.clients[client.index()].group(), broadcast_consumer(world, client))
}

/// Returns the first process of a consumer if it is in broadcasting mode. A restart continues the
/// same application, whatever its new client ID.
pub fn broadcast_consumer(world: &World, client: ClientId) -> Option<ClientId> {
    let names = &world.shared.names;
    let is_same = |other: &ClientId| {
        names.clients[other.index()] == names.clients[client.index()] && names.broadcasts(*other)
    };
    names.broadcasts(client).then(|| (0..=client.0).map(ClientId).find(is_same))?
}

pub(super) fn is_scripted(world: &World, client: ClientId) -> bool {
    grpc_kind(world, client) == Some(GrpcKind::Simple(SimpleMode::Scripted))
}

fn grpc_kind(world: &World, client: ClientId) -> Option<GrpcKind> {
    world.clients[client.index()].grpc().map(|client| client.kind)
}

/// Returns the consumer group whose retry topic a queue belongs to.
pub(super) fn retry_group(world: &World, queue: MessageQueue) -> Option<GroupId> {
    match world.shared.names.topics[queue.topic.index()].usage {
        TopicUse::Retry(group) | TopicUse::PopRetry(group, _) => Some(group),
        _ => None,
    }
}
