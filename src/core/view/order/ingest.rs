//! Incremental construction of the order strips from facts.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{
    ClientId, GroupId, MessageQueue, Ms, MsgId, ProducerId, SeriesId, TopicId,
};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::{GrpcKind, PopFact};
use lockstep_sim::world::World;

use super::Strip;

/// Maximum number of entries per message in one strip; further occurrences are only counted.
const MAX_TIMES: u32 = 3;

/// Location of a message at a strip entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Location {
    Producer(ProducerId),
    Slot(MessageQueue, u32),
    Client(ClientId),
    Nobody,
}

/// One occurrence of a message in a strip.
#[derive(Clone, Copy, Debug)]
pub(super) struct StripEntry {
    pub msg: MsgId,
    pub at_ms: Ms,
    pub event: u32,
    pub at: Location,
    pub nth: u32,
    pub dead: bool,
    /// Number of failures up to this entry.
    pub failures: u32,
}

/// Progress of a message in the consumer group.
#[derive(Clone, Debug, Default)]
struct Progress {
    times: [u32; 5],
    failures: u32,
    /// Whether the last attempt failed and a retry is pending.
    retried: bool,
    /// Consumers that have received it but not started processing it.
    received: Vec<ClientId>,
    dead: bool,
}

/// Accumulated strips of one message group.
#[derive(Clone, Debug, Default)]
pub(super) struct Track {
    pub strips: [Vec<StripEntry>; 5],
    /// Messages in order of first appearance.
    pub order: Vec<MsgId>,
    pub twice: u32,
    pub failed: Option<(MsgId, u32)>,
    progress: BTreeMap<MsgId, Progress>,
    /// The series and number of each processed message, which a resend shares.
    processed: BTreeSet<(SeriesId, u32)>,
}

impl Track {
    /// Returns the number of failed attempts of a message so far.
    pub(crate) fn failures(&self, msg: MsgId) -> u32 {
        self.progress.get(&msg).map_or(0, |progress| progress.failures)
    }
}

/// Order strips of a run for one consumer group, accumulated from the facts so far.
#[derive(Clone, Debug, Default)]
pub struct Order {
    of: Option<(u32, GroupId)>,
    seen: usize,
    /// Keyed by topic and message group, because order is guaranteed only within a topic.
    tracks: BTreeMap<(TopicId, SeriesId), Track>,
}

impl Order {
    /// Reads new facts. Starts over after a step back or if the run or group has changed. `facts`
    /// end at the current state of `world`.
    pub fn update(&mut self, facts: &[FactRecord], generation: u32, world: &World, group: GroupId) {
        if self.of != Some((generation, group)) || facts.len() < self.seen {
            *self = Self { of: Some((generation, group)), ..Self::default() };
        }
        for record in facts.get(self.seen..).unwrap_or_default() {
            self.read(record, world, group);
        }
        self.seen = facts.len();
    }

    pub(super) fn tracks(&self) -> impl Iterator<Item = (&(TopicId, SeriesId), &Track)> {
        self.tracks.iter()
    }

    fn read(&mut self, record: &FactRecord, world: &World, group: GroupId) {
        let of_group = |client: ClientId| {
            world.clients.get(client.index()).is_some_and(|c| c.group() == group)
        };
        match record.fact {
            // Send retries add no entry.
            Fact::SendStarted { producer, msg, .. }
            | Fact::Pop(PopFact::EndpointChosen { producer, msg, .. })
                if self.times(world, msg, Strip::Sent) == 0 =>
            {
                self.put(record, world, (msg, Strip::Sent), Location::Producer(producer));
            }
            Fact::MessageStored { msg, queue, offset, .. }
                if world.shared.message(msg).topic == queue.topic =>
            {
                self.put(record, world, (msg, Strip::Stored), Location::Slot(queue, offset));
            }
            Fact::HandlingStarted { client, msg, .. } if of_group(client) => {
                self.begin(record, world, client, msg, true);
            }
            Fact::Pop(PopFact::Received { client, msg, .. })
                if of_group(client) && is_simple(world, client) =>
            {
                self.begin(record, world, client, msg, false);
            }
            Fact::HandlingEnded { client, msg, outcome, .. } if of_group(client) => {
                if matches!(outcome, Outcome::Success | Outcome::Commit) {
                    self.put(record, world, (msg, Strip::Handled), Location::Client(client));
                } else {
                    self.fail(world, msg);
                }
            }
            // A dead letter is acknowledged too, but is already in the strip.
            Fact::MessageAcknowledged { client, msg, .. }
                if of_group(client) && !self.is_dead(world, msg) =>
            {
                self.put(record, world, (msg, Strip::Acknowledged), Location::Client(client));
            }
            Fact::DeadLettered { group: of, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(of), .. }
                if of == group =>
            {
                self.dead_letter(record, world, msg)
            }
            _ => {}
        }
    }

    fn track(&mut self, world: &World, msg: MsgId) -> &mut Track {
        self.tracks.entry(place(world, msg)).or_default()
    }

    fn progress(&mut self, world: &World, msg: MsgId) -> &mut Progress {
        self.track(world, msg).progress.entry(msg).or_default()
    }

    fn known(&self, world: &World, msg: MsgId) -> Option<&Progress> {
        self.tracks.get(&place(world, msg))?.progress.get(&msg)
    }

    /// Returns the number of occurrences of a message in a strip.
    fn times(&self, world: &World, msg: MsgId, strip: Strip) -> u32 {
        self.known(world, msg).map_or(0, |progress| progress.times[strip as usize])
    }

    fn is_dead(&self, world: &World, msg: MsgId) -> bool {
        self.known(world, msg).is_some_and(|progress| progress.dead)
    }

    fn put(
        &mut self,
        record: &FactRecord,
        world: &World,
        (msg, strip): (MsgId, Strip),
        at: Location,
    ) {
        let track = self.track(world, msg);
        if !track.progress.contains_key(&msg) || track.progress[&msg].times == [0; 5] {
            track.order.push(msg);
        }
        let progress = track.progress.entry(msg).or_default();
        let times = &mut progress.times[strip as usize];
        let nth = *times;
        *times += 1;

        let message = world.shared.message(msg);
        let is_first_success = strip == Strip::Handled && nth == 0;
        let is_resend =
            is_first_success && !track.processed.insert((message.series, message.number));
        track.twice += u32::from(nth == 1 || is_resend);
        if nth < MAX_TIMES {
            let (FactRecord { at_ms, event, .. }, dead) = (*record, progress.dead);
            let failures = progress.failures;
            track.strips[strip as usize].push(StripEntry {
                msg,
                at_ms,
                event,
                at,
                nth,
                dead,
                failures,
            });
        }
    }

    /// Records a receive or the start of a listener call as a delivery, unless it is a local retry
    /// or the call for a message that was just received.
    fn begin(
        &mut self,
        record: &FactRecord,
        world: &World,
        client: ClientId,
        msg: MsgId,
        call: bool,
    ) {
        let progress = self.progress(world, msg);
        let continues = call && progress.received.contains(&client);
        progress.received.retain(|other| *other != client);
        progress.received.extend((!call).then_some(client));
        if !continues && !std::mem::take(&mut progress.retried) {
            self.put(record, world, (msg, Strip::Delivered), Location::Client(client));
        }
    }

    fn fail(&mut self, world: &World, msg: MsgId) {
        let track = self.track(world, msg);
        let progress = track.progress.entry(msg).or_default();
        progress.failures += 1;
        progress.retried = true;
        if track.failed.is_none_or(|(_, most)| most < progress.failures) {
            track.failed = Some((msg, progress.failures));
        }
    }

    fn dead_letter(&mut self, record: &FactRecord, world: &World, msg: MsgId) {
        self.progress(world, msg).dead = true;
        let track = self.track(world, msg);
        let strip = &mut track.strips[Strip::Acknowledged as usize];
        match strip.iter_mut().rev().find(|place| place.msg == msg) {
            Some(place) => place.dead = true,
            None => self.put(record, world, (msg, Strip::Acknowledged), Location::Nobody),
        }
    }
}

/// Returns the topic and the message group of a message.
pub(super) fn place(world: &World, msg: MsgId) -> (TopicId, SeriesId) {
    let message = world.shared.message(msg);
    (message.topic, world.shared.names.order_of(message.series))
}

fn is_simple(world: &World, client: ClientId) -> bool {
    let process = world.clients.get(client.index()).and_then(|process| process.grpc());
    process.is_some_and(|client| matches!(client.kind, GrpcKind::Simple(_)))
}
