//! Ordering and single-owner invariants, checked on every recorded fact. The first fact that
//! violates one is reported as the root cause.

use std::collections::BTreeMap;

use crate::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, SeriesId, TopicId};
use crate::base::listener::Outcome;
use crate::model::Blocking;
use crate::protocol::fact::{Fact, FactRecord, StopKind};
use crate::protocol::pop::PopFact;
use crate::world::World;

/// A violation of an invariant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    /// Time of the violation.
    pub at_ms: Ms,
    /// Event in which it occurred.
    pub event: u32,
    /// The affected consumer group.
    pub group: GroupId,
    /// The kind of violation.
    pub broken: ViolationKind,
}

impl Violation {
    pub(crate) fn of(record: &FactRecord, group: GroupId, broken: ViolationKind) -> Self {
        Self { at_ms: record.at_ms, event: record.event, group, broken }
    }
}

/// The invariant that was violated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ViolationKind {
    /// Two messages of a message group were handled out of order. For [`Checks`], that is the stored
    /// order; the outcomes of a run have the violations of the sending order.
    Order {
        /// The message group.
        series: SeriesId,
        /// First in the order, but not finished when the other one began.
        earlier: MsgId,
        /// Later in the order, begun before the other one was finished.
        later: MsgId,
    },
    /// Two consumers of one group handled messages of one queue at the same time.
    TwoOwners {
        /// The queue.
        queue: MessageQueue,
        /// The consumer that was already handling the queue.
        first: ClientId,
        /// The consumer that started handling it too.
        second: ClientId,
    },
}

/// For a two-owner violation, returns the fact index and message of the second owner's listener
/// call. The call began in the violating event, or before that consumer hung if the violation
/// occurred when it resumed.
pub fn second_call(facts: &[FactRecord], violation: &Violation) -> Option<(u32, MsgId)> {
    let ViolationKind::TwoOwners { queue, second, .. } = violation.broken else { return None };
    let until = facts.partition_point(|record| record.event <= violation.event);
    let calls = (0..until as u32).zip(facts).rev();
    let mut own = calls.filter_map(|(index, record)| match record.fact {
        Fact::HandlingStarted { client, queue: of, msg, .. } if (client, of) == (second, queue) => {
            Some((index, msg))
        }
        _ => None,
    });
    own.next()
}

/// Whether a queue should have only one consumer of the group: true for classic consumers in
/// clustering mode, and for gRPC consumers of an ordered group under queue-level blocking.
fn owns_queues(world: &World, group: GroupId, client: ClientId) -> bool {
    let model = &world.shared.model;
    !is_grpc(world, client) && !world.shared.names.broadcasts(client)
        || is_grpc(world, client)
            && world.shared.group(group).pop.orderly
            && model.blocking == Blocking::Queue
}

fn is_grpc(world: &World, client: ClientId) -> bool {
    world.clients.get(client.index()).is_some_and(|process| process.grpc().is_some())
}

/// Those for whom order holds: a consumer group or, in broadcasting mode, one of its client IDs.
type Reader = (GroupId, Option<ClientId>);

fn reader(world: &World, client: ClientId) -> Reader {
    let names = &world.shared.names;
    (
        world.clients[client.index()].group(),
        names.broadcasts(client).then(|| names.identity(client)),
    )
}

/// Progress of a message in a consumer group.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Seen {
    #[default]
    Never,
    Begun,
    /// Its latest listener call failed.
    Failed,
    /// Its latest listener call succeeded, but the consumer discarded the result.
    Discarded,
    /// gRPC only: a listener succeeded. Later messages are in order whatever happens to the ack,
    /// and further deliveries are duplicates.
    Handled,
    Finished,
}

/// Progress of one consumer group in one message group of one topic.
#[derive(Clone, Debug, Default)]
struct Track {
    /// Ranks begun and not handled, with the event in which they were last begun. Messages of one
    /// listener call begin in one event, and within a call the list is the order.
    open: Vec<(u32, u32)>,
    /// Progress of each rank. Redelivering a finished message is no violation, because delivery is
    /// at least once.
    seen: Vec<Seen>,
    /// Highest rank begun since the last reset.
    highest: Option<u32>,
    /// The ranks whose calls were running at the last reset.
    interrupted: Vec<u32>,
    /// The ranks that a proxy dead-lettered before their first call. A consumer may still hold an
    /// earlier delivery.
    withdrawn: Vec<u32>,
}

impl Track {
    fn seen(&mut self, rank: u32) -> &mut Seen {
        let place = rank as usize;
        if self.seen.len() <= place {
            self.seen.resize(place + 1, Seen::Never);
        }
        &mut self.seen[place]
    }

    /// Applies an offset reset, which replays or skips the matching ranks on request. A skipped
    /// message may start later without a violation; a started one must still succeed.
    fn apply_reset(&mut self, is_reset: impl Fn(u32) -> bool) {
        self.open
            .retain(|(rank, _)| !is_reset(*rank) || self.seen[*rank as usize] != Seen::Discarded);

        let open = self.open.iter().map(|(rank, _)| *rank);
        self.interrupted = open
            .filter(|rank| is_reset(*rank) && self.seen[*rank as usize] == Seen::Begun)
            .collect();

        let begun = |rank: &u32| self.seen[*rank as usize] != Seen::Never && !is_reset(*rank);
        self.highest = (0..self.seen.len() as u32).filter(begun).max();
    }
}

/// Incremental checker of the invariants.
#[derive(Clone, Debug, Default)]
pub struct Checks {
    stored: BTreeMap<(TopicId, SeriesId), Vec<(MsgId, MessageQueue)>>,
    /// For each stored message: its ordering group and its rank in it.
    ranks: Vec<Option<(SeriesId, u32)>>,
    /// Keyed by topic too, because order is guaranteed only within a topic.
    tracks: BTreeMap<(Reader, TopicId, SeriesId), Track>,
    handling: BTreeMap<(GroupId, MessageQueue), Vec<(ClientId, MsgId)>>,
    /// Hung processes, whose listener calls are suspended until they resume.
    hanging: Vec<ClientId>,
    violations: Vec<Violation>,
}

impl Checks {
    /// All violations so far, in order.
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// Checks a fact that has just been recorded in `world`.
    pub fn observe(&mut self, world: &World, record: &FactRecord) {
        match record.fact {
            Fact::MessageStored { msg, queue, .. } => self.on_stored(world, msg, queue),
            Fact::HandlingStarted { client, queue, msg, .. } => {
                let group = world.clients[client.index()].group();
                self.on_started(world, record, (group, client), queue, msg);
            }
            Fact::HandlingEnded { client, queue, msg, outcome, .. } => {
                let group = world.clients[client.index()].group();
                let by_grpc = is_grpc(world, client);
                let ends_here = by_grpc || !world.shared.group(group).auto_commit;
                let reader = reader(world, client);
                if matches!(outcome, Outcome::Success | Outcome::Commit) {
                    self.on_succeeded(world, reader, msg);
                }
                match outcome {
                    Outcome::Success if ends_here => self.on_handled(world, reader, msg, by_grpc),
                    Outcome::Later | Outcome::Null | Outcome::Exception => {
                        self.on_failed(world, reader, msg);
                    }
                    _ => {}
                }
                if let Some(list) = self.handling.get_mut(&(group, queue))
                    && let Some(place) = list.iter().position(|h| *h == (client, msg))
                {
                    list.remove(place);
                }
            }
            Fact::MessageAcknowledged { client, msg, .. } => {
                self.on_acknowledged(world, reader(world, client), msg, is_grpc(world, client));
            }
            Fact::ResultDiscarded { client, msg, .. } => {
                self.on_discarded(world, reader(world, client), msg);
            }
            Fact::Pop(PopFact::DeadOnReceive { group, msg, .. }) => {
                self.on_withdrawn(world, (group, None), msg);
            }
            // A dead letter counts as finished, also while it is only scheduled.
            Fact::DeadLettered { group, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(group), .. } => {
                self.on_done(world, (group, None), msg);
            }
            // So does one that is stored nowhere, or that a broadcasting consumer drops.
            Fact::SentNowhere { group, msg } => self.on_done(world, (group, None), msg),
            Fact::BroadcastDropped { client, msg, .. } => {
                self.on_done(world, reader(world, client), msg)
            }
            Fact::ConsumerStopped { client, how: StopKind::Hang } => self.hanging.push(client),
            // A listener call that outlives a graceful shutdown ends normally.
            Fact::ConsumerStopped { how: StopKind::Clean, .. } => {}
            Fact::ConsumerStopped { client, .. } => {
                self.hanging.retain(|c| *c != client);
                for list in self.handling.values_mut() {
                    list.retain(|(c, _)| *c != client);
                }
            }
            Fact::ConsumerResumed { client } => self.on_resumed(world, record, client),
            Fact::OffsetReset { group, queue, .. } | Fact::ResetConsumed { group, queue, .. } => {
                self.on_reset(group, |stored| stored == queue);
            }
            Fact::ResetReceived { client, topic, .. } => {
                let group = world.clients[client.index()].group();
                self.on_reset(group, |stored| stored.topic == topic);
            }
            _ => {}
        }
    }

    fn on_stored(&mut self, world: &World, msg: MsgId, queue: MessageQueue) {
        let message = world.shared.message(msg);
        if message.topic != queue.topic || self.rank(msg).is_some() {
            return;
        }
        let of = world.shared.names.order_of(message.series);
        let list = self.stored.entry((message.topic, of)).or_default();
        if self.ranks.len() <= msg.index() {
            self.ranks.resize(msg.index() + 1, None);
        }
        self.ranks[msg.index()] = Some((of, list.len() as u32));
        list.push((msg, queue));
    }

    fn rank(&self, msg: MsgId) -> Option<(SeriesId, u32)> {
        self.ranks.get(msg.index()).copied().flatten()
    }

    /// Reports a two-owner violation if another consumer is handling the queue.
    fn check_single_owner(
        &mut self,
        world: &World,
        record: &FactRecord,
        (group, client): (GroupId, ClientId),
        queue: MessageQueue,
    ) {
        let list = self.handling.get(&(group, queue)).map_or(&[][..], Vec::as_slice);
        let other = list.iter().find(|(c, _)| *c != client && !self.hanging.contains(c));
        if let Some((first, _)) = other.filter(|_| owns_queues(world, group, client)) {
            let broken = ViolationKind::TwoOwners { queue, first: *first, second: client };
            self.violations.push(Violation::of(record, group, broken));
        }
    }

    /// Rechecks ownership of the queues that a process was handling when it hung.
    fn on_resumed(&mut self, world: &World, record: &FactRecord, client: ClientId) {
        self.hanging.retain(|c| *c != client);
        let own = self.handling.iter().filter(|(_, list)| list.iter().any(|(c, _)| *c == client));
        let places: Vec<(GroupId, MessageQueue)> = own.map(|(place, _)| *place).collect();
        for (group, queue) in places {
            self.check_single_owner(world, record, (group, client), queue);
        }
    }

    fn on_reset(&mut self, group: GroupId, is_reset: impl Fn(MessageQueue) -> bool) {
        for ((_, topic, series), track) in self.tracks.iter_mut().filter(|(of, _)| of.0.0 == group)
        {
            let Some(order) = self.stored.get(&(*topic, *series)) else { continue };
            if order.iter().any(|(_, queue)| queue.topic == *topic && is_reset(*queue)) {
                track.apply_reset(|rank| {
                    order.get(rank as usize).is_some_and(|(_, q)| is_reset(*q))
                });
            }
        }
    }

    fn on_started(
        &mut self,
        world: &World,
        record: &FactRecord,
        (group, client): (GroupId, ClientId),
        queue: MessageQueue,
        msg: MsgId,
    ) {
        self.check_single_owner(world, record, (group, client), queue);
        self.handling.entry((group, queue)).or_default().push((client, msg));
        let message = world.shared.message(msg);
        let series = message.series;
        if world.shared.names.series[series.index()].key.is_none() {
            return;
        }
        let Some((of, rank)) = self.rank(msg) else { return };
        let track = self.tracks.entry((reader(world, client), message.topic, of)).or_default();
        let was_withdrawn = track.withdrawn.contains(&rank);
        track.withdrawn.retain(|other| *other != rank);

        let seen = track.seen(rank);
        if was_withdrawn {
            *seen = Seen::Never;
        }
        if matches!(*seen, Seen::Handled | Seen::Finished) {
            return;
        }
        let first_time = std::mem::replace(seen, Seen::Begun) == Seen::Never;
        track.interrupted.retain(|other| *other != rank);
        let order = &self.stored[&(message.topic, of)];
        let before = track.open.iter().filter(|(r, event)| *r < rank && *event != record.event);
        let unfinished = before.map(|(r, _)| *r).min();
        let overtaken_by = track.highest.filter(|h| *h > rank && first_time);
        // Report the first message that overtook it, not the last.
        let begun =
            |r: &u32| track.seen[*r as usize] != Seen::Never && !track.withdrawn.contains(r);
        let overtaken_by = overtaken_by.and_then(|h| (rank + 1..=h).find(begun));
        let pair = unfinished.map(|open| (open, rank)).or(overtaken_by.map(|h| (rank, h)));
        if let Some((earlier, later)) = pair {
            let (earlier, later) = (order[earlier as usize].0, order[later as usize].0);
            let broken = ViolationKind::Order { series, earlier, later };
            self.violations.push(Violation::of(record, group, broken));
        }
        track.highest = track.highest.max(Some(rank));

        // It is not retried, so no later message waits for its result.
        if was_withdrawn {
            *track.seen(rank) = Seen::Finished;
            return;
        }
        match track.open.iter_mut().find(|(r, _)| *r == rank) {
            Some(open) => open.1 = record.event,
            None => track.open.push((rank, record.event)),
        }
    }

    /// Returns the track and rank of a stored message; None when the consumer group has not started
    /// any message of its message group.
    fn track(&mut self, world: &World, reader: Reader, msg: MsgId) -> Option<(&mut Track, u32)> {
        let (of, rank) = self.rank(msg)?;
        let message = world.shared.message(msg);
        let track = self.tracks.get_mut(&(reader, message.topic, of))?;
        Some((track, rank))
    }

    /// Records a SUCCESS that does not finish the message (no autocommit, or a gRPC ack is
    /// outstanding). Later messages are in order from here on.
    fn on_handled(&mut self, world: &World, reader: Reader, msg: MsgId, by_grpc: bool) {
        let Some((track, rank)) = self.track(world, reader, msg) else { return };
        track.open.retain(|(open, _)| *open != rank);
        let seen = track.seen(rank);
        if by_grpc && *seen != Seen::Finished {
            *seen = Seen::Handled;
        }
    }

    /// Overrides the failure of a call that overlapped this one.
    fn on_succeeded(&mut self, world: &World, reader: Reader, msg: MsgId) {
        let Some((track, rank)) = self.track(world, reader, msg) else { return };
        if *track.seen(rank) == Seen::Failed {
            *track.seen(rank) = Seen::Begun;
        }
    }

    /// Records a failed listener call.
    fn on_failed(&mut self, world: &World, reader: Reader, msg: MsgId) {
        let Some((track, rank)) = self.track(world, reader, msg) else { return };
        let seen = track.seen(rank);
        if matches!(*seen, Seen::Begun | Seen::Discarded) {
            *seen = Seen::Failed;
        }
    }

    /// Reopens a message whose result was discarded.
    fn on_discarded(&mut self, world: &World, reader: Reader, msg: MsgId) {
        let Some((track, rank)) = self.track(world, reader, msg) else { return };
        let is_open = track.open.iter().any(|(open, _)| *open == rank);
        if !is_open && matches!(track.seen(rank), Seen::Begun | Seen::Failed) {
            track.open.push((rank, 0));
        }
        if *track.seen(rank) == Seen::Begun {
            *track.seen(rank) = Seen::Discarded;
            if track.interrupted.contains(&rank) {
                track.open.retain(|(open, _)| *open != rank);
            }
        }
    }

    /// Records that a consumer counted the message as consumed. From 5.0.0 to 5.1.0, a classic
    /// consumer also does so for a failed ordered message that it sent to the retry topic at the
    /// retry limit; that message stays unfinished until its copy finishes.
    fn on_acknowledged(&mut self, world: &World, reader: Reader, msg: MsgId, by_grpc: bool) {
        // A broadcasting consumer does not read the retry topic, so no copy returns.
        self.finish(world, reader, msg, |seen| {
            by_grpc || reader.1.is_some() || seen != Seen::Failed
        });
    }

    /// Records that a proxy dead-lettered a message instead of delivering it.
    fn on_withdrawn(&mut self, world: &World, reader: Reader, msg: MsgId) {
        let was_started = self
            .track(world, reader, msg)
            .is_some_and(|(track, rank)| *track.seen(rank) != Seen::Never);
        self.on_done(world, reader, msg);

        if let (false, Some((track, rank))) = (was_started, self.track(world, reader, msg)) {
            track.withdrawn.push(rank);
        }
    }

    fn on_done(&mut self, world: &World, reader: Reader, msg: MsgId) {
        self.finish(world, reader, msg, |_| true);
    }

    fn finish(
        &mut self,
        world: &World,
        reader: Reader,
        msg: MsgId,
        is_over: impl Fn(Seen) -> bool,
    ) {
        let message = world.shared.message(msg);
        let Some((of, rank)) = self.rank(msg) else { return };
        // A message can finish before the consumer group has started any of its message group.
        let track = self.tracks.entry((reader, message.topic, of)).or_default();
        let seen = track.seen(rank);
        if is_over(*seen) {
            *seen = Seen::Finished;
            track.open.retain(|(open, _)| *open != rank);
        }
    }
}
