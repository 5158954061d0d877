//! Finds the intervals in which a queue had waiting messages and its consumer group processed none.

use std::collections::BTreeMap;
use std::ops::Bound;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, TopicId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::participants::participants;
use lockstep_sim::protocol::pop::PopFact;

use super::{Observer, MIN_STALL_MS};
use crate::status::{config_history, message, ownership};

/// A consumer group, or one consumer of a broadcasting group by its first process.
pub(super) type Reader = (GroupId, Option<ClientId>);

/// A stall of one queue in one consumer group.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Stall {
    pub group: GroupId,
    /// The broadcasting consumer, if the stall is its own.
    pub consumer: Option<ClientId>,
    pub queue: MessageQueue,
    /// The message whose delivery ended the stall, or the first waiting message if it is ongoing.
    pub msg: MsgId,
    pub from_ms: Ms,
    pub until_ms: Ms,
    /// The fact that ended the stall; `None` if it is ongoing.
    pub end: Option<u32>,
}

impl Stall {
    /// Returns the overlap with an interval, in ms; negative if there is none.
    pub(crate) fn within(&self, (from_ms, until_ms): (Ms, Ms)) -> Ms {
        until_ms.min(self.until_ms) - from_ms.max(self.from_ms)
    }
}

/// A period in which a consumer group was expected to consume.
#[derive(Clone, Copy)]
struct Period {
    from_ms: Ms,
    until_ms: Ms,
    /// The fact that ended the period; `None` if it is ongoing.
    end: Option<u32>,
}

/// Whether a consumer group is expected to consume. It is not before its first consumer starts or
/// after all have shut down gracefully.
#[derive(Default)]
struct Activity {
    running: usize,
    since_ms: Option<Ms>,
    /// The earlier periods of activity, oldest first.
    ended: Vec<Period>,
}

impl Activity {
    fn observe(&mut self, fact: &Fact, (index, at_ms): (u32, Ms)) {
        match *fact {
            Fact::ConsumerStarted { .. } => {
                self.running += 1;
                self.since_ms.get_or_insert(at_ms);
            }
            Fact::ConsumerStopped { how, .. } if how != StopKind::Hang => {
                self.running = self.running.saturating_sub(1);
                let ended = self.since_ms.take_if(|_| how == StopKind::Clean && self.running == 0);
                let period = |from_ms| Period { from_ms, until_ms: at_ms, end: Some(index) };
                self.ended.extend(ended.map(period));
            }
            _ => {}
        }
    }
}

/// Returns the time since which a consumer group has been expected to consume, as of fact `until`.
pub(super) fn active_since(observer: &Observer<'_>, group: GroupId, until: u32) -> Option<Ms> {
    let mut activity = Activity::default();
    for (index, fact) in observer.incidents(0, until) {
        if observer.group_in(&fact) == Some(group) {
            activity.observe(&fact, (index, observer.at_ms(index)));
        }
    }
    activity.since_ms
}

/// Progress of one queue in one consumer group.
#[derive(Default)]
struct Lane {
    /// Unfinished messages, each with the time since which it has been waiting.
    open: BTreeMap<MsgId, Ms>,
    /// Calls in progress.
    running: Vec<(ClientId, MsgId)>,
    /// Calls of hung consumers.
    suspended: Vec<(ClientId, MsgId)>,
    /// Time of the last progress or offset reset, or the end of a configured retry pause.
    progress_ms: Ms,
    /// The message of the latest call since an offset reset.
    last_begun: Option<MsgId>,
}

impl Lane {
    fn advance(&mut self, at_ms: Ms) {
        self.progress_ms = self.progress_ms.max(at_ms);
    }

    /// Records the start of a call. If the queue was idle, returns the time since which it was
    /// stalled.
    fn begin(&mut self, at_ms: Ms, client: ClientId, msg: MsgId) -> Option<Ms> {
        // Redelivery of a finished message also ends the stall of the messages after it.
        let waiting_ms = self.open.get(&msg).or(self.open.values().next());
        let since_ms = waiting_ms.map(|ms| self.progress_ms.max(*ms));
        self.open.insert(msg, at_ms);
        self.last_begun = Some(msg);
        self.running.retain(|(_, of)| *of != msg);
        let is_idle = self.running.is_empty();
        self.running.push((client, msg));
        self.advance(at_ms);
        since_ms.filter(|_| is_idle)
    }

    /// Passes the wait of a deleted message on to the next one. Returns `false` if none is waiting.
    fn pass_wait_on(&mut self, msg: MsgId) -> bool {
        let is_ahead = self.last_begun.is_none_or(|begun| begun <= msg);
        let Some(&since_ms) = self.open.get(&msg).filter(|_| is_ahead) else { return true };

        let mut later = self.open.range_mut((Bound::Excluded(msg), Bound::Unbounded));
        let Some((_, next_ms)) = later.next() else { return false };
        *next_ms = since_ms.min(*next_ms);
        true
    }

    fn end(&mut self, at_ms: Ms, msg: MsgId, is_finished: bool) {
        let before = self.running.len();
        self.running.retain(|(_, of)| *of != msg);
        if is_finished {
            self.open.remove(&msg);
        }
        // A late acknowledgement is not progress: the queue was stalled waiting for it.
        if self.running.len() < before {
            self.advance(at_ms);
        }
    }
}

/// The queues of one consumer group, or of one broadcasting consumer.
#[derive(Default)]
struct Group {
    consumer: Option<ClientId>,
    lanes: BTreeMap<MessageQueue, Lane>,
    activity: Activity,
    /// Its stalls of at least [`MIN_STALL_MS`].
    stalls: Vec<Stall>,
    longest_ms: Ms,
}

impl Group {
    /// Records the parts of an idle period in which the group was expected to consume.
    fn record(&mut self, idle: Stall) {
        let Activity { since_ms, ended, .. } = &self.activity;
        let earlier = &ended[ended.partition_point(|period| period.until_ms <= idle.from_ms)..];
        let current =
            since_ms.map(|from_ms| Period { from_ms, until_ms: idle.until_ms, end: idle.end });
        for Period { from_ms, until_ms, end } in earlier.iter().copied().chain(current) {
            let from_ms = from_ms.max(idle.from_ms);
            self.longest_ms = self.longest_ms.max(until_ms - from_ms);
            if until_ms - from_ms >= MIN_STALL_MS {
                self.stalls.push(Stall { from_ms, until_ms, end, ..idle });
            }
        }
    }

    fn begin(
        &mut self,
        group: GroupId,
        (index, at_ms): (u32, Ms),
        queue: MessageQueue,
        (client, msg): (ClientId, MsgId),
    ) {
        if let Some(from_ms) =
            self.lanes.get_mut(&queue).and_then(|lane| lane.begin(at_ms, client, msg))
        {
            let consumer = self.consumer;
            let end = Some(index);
            self.record(Stall { group, consumer, queue, msg, from_ms, until_ms: at_ms, end });
        }
    }

    /// Ends the stall of a waiting message that is lost or may be skipped. No delivery would end it.
    fn interrupt(
        &mut self,
        group: GroupId,
        (index, at_ms): (u32, Ms),
        queue: MessageQueue,
        msg: Option<MsgId>,
    ) {
        let Some(lane) = self.lanes.get_mut(&queue).filter(|lane| lane.running.is_empty()) else {
            return;
        };
        let Some((&msg, &since_ms)) = msg.and_then(|msg| lane.open.get_key_value(&msg)) else {
            return;
        };

        let from_ms = lane.progress_ms.max(since_ms);
        if at_ms - from_ms >= MIN_STALL_MS {
            lane.advance(at_ms);
            let (consumer, end) = (self.consumer, Some(index));
            self.record(Stall { group, consumer, queue, msg, from_ms, until_ms: at_ms, end });
        }
    }

    fn open(&mut self, queue: MessageQueue, msg: MsgId, at_ms: Ms) {
        self.lanes.entry(queue).or_default().open.entry(msg).or_insert(at_ms);
    }

    fn observe(&mut self, observer: &Observer<'_>, group: GroupId, index: u32, fact: Fact) {
        let at_ms = observer.at_ms(index);
        self.activity.observe(&fact, (index, at_ms));
        let mut with_lane =
            |queue, change: &dyn Fn(&mut Lane)| self.lanes.get_mut(&queue).map_or((), change);
        match fact {
            Fact::HandlingEnded { client, queue, msg, outcome, .. } => {
                // After a failure in an unordered gRPC group, the retry comes from the retry topic.
                let leaves_queue = !matches!(outcome, Outcome::Success | Outcome::Commit)
                    && observer.process(client).grpc().is_some()
                    && !config_history::is_ordered_at(&observer.run, group, index as usize);
                with_lane(queue, &|lane| {
                    // A successor's call for the same message goes on.
                    if !lane.running.iter().any(|(by, of)| *of == msg && *by != client) {
                        lane.end(at_ms, msg, leaves_queue);
                    }
                })
            }
            Fact::MessageAcknowledged { queue, msg, .. } => {
                with_lane(queue, &|lane| lane.end(at_ms, msg, true))
            }
            Fact::OffsetReset { queue, .. } => {
                // The messages before the last delivery may have been skipped without a trace.
                let next = self.lanes.get(&queue).and_then(|lane| {
                    let later = (Bound::Excluded(lane.last_begun?), Bound::Unbounded);
                    lane.open.range(later).next().map(|(msg, _)| *msg)
                });
                self.interrupt(group, (index, at_ms), queue, next);

                if let Some(lane) = self.lanes.get_mut(&queue) {
                    lane.last_begun = None;
                    lane.advance(at_ms);
                }
            }
            Fact::MessageLost { msg, queue, .. } => {
                self.interrupt(group, (index, at_ms), queue, Some(msg))
            }
            Fact::MessageDeleted { msg, queue, .. } => {
                let is_last =
                    self.lanes.get_mut(&queue).is_some_and(|lane| !lane.pass_wait_on(msg));
                if is_last {
                    self.interrupt(group, (index, at_ms), queue, Some(msg));
                }
            }
            Fact::QueueSuspended { queue, until_ms, .. }
            | Fact::Pop(PopFact::AttemptFailed { queue, next_ms: until_ms, .. }) => {
                with_lane(queue, &|lane| lane.advance(until_ms));
            }
            Fact::HandlingStarted { client, queue, msg, .. } => {
                self.begin(group, (index, at_ms), queue, (client, msg))
            }
            Fact::Pop(PopFact::Received { client, queue, msg, .. })
                if observer.is_scripted(client) =>
            {
                self.begin(group, (index, at_ms), queue, (client, msg));
            }
            Fact::SentBack { msg, .. }
            | Fact::DeadLettered { msg, .. }
            | Fact::MessageScheduled { msg, .. }
            | Fact::SentNowhere { msg, .. } => {
                self.lanes.values_mut().for_each(|lane| lane.end(at_ms, msg, true));
            }
            Fact::ConsumerStopped { client, how } => {
                for lane in self.lanes.values_mut() {
                    let own: Vec<_> =
                        lane.running.extract_if(.., |(of, _)| *of == client).collect();
                    if !own.is_empty() {
                        lane.advance(at_ms);
                    }
                    lane.suspended.extend(own.into_iter().filter(|_| how == StopKind::Hang));
                }
            }
            Fact::ConsumerResumed { client } => {
                let mut resumed = Vec::new();
                for (queue, lane) in &mut self.lanes {
                    let own = lane.suspended.extract_if(.., |(of, _)| *of == client);
                    let own: Vec<_> = own.filter(|(_, msg)| lane.open.contains_key(msg)).collect();
                    // The call ends no stall if another consumer has taken over.
                    match lane.running.is_empty() {
                        true => resumed.extend(own.into_iter().map(|call| (*queue, call))),
                        false => lane.running.extend(own),
                    }
                }
                resumed
                    .into_iter()
                    .for_each(|(queue, call)| self.begin(group, (index, at_ms), queue, call));
            }
            _ => {}
        }
    }

    /// Records the stalls that last until the present.
    fn finish(&mut self, observer: &Observer<'_>, group: GroupId) {
        for (queue, lane) in std::mem::take(&mut self.lanes) {
            let waits = |msg: &MsgId| !message::reason(&observer.run, *msg, Some(group)).is_over();
            let mut open = lane.open.iter().filter(|_| lane.running.is_empty());
            if let Some((msg, since_ms)) = open.find(|(msg, _)| waits(msg)) {
                let (from_ms, until_ms) = (lane.progress_ms.max(*since_ms), observer.until_ms);
                let msg = *msg;
                let end = None;
                self.record(Stall { group, consumer: None, queue, msg, from_ms, until_ms, end });
            }
        }
    }
}

/// Returns the stalls of at least [`MIN_STALL_MS`], and the longest of any length by reader.
pub(super) fn stalls(observer: &Observer<'_>) -> (Vec<Stall>, BTreeMap<Reader, Ms>) {
    let (run, world) = (&observer.run, observer.run.world);
    let ids = || (0..world.shared.names.groups.len() as u16).map(GroupId);
    let members = |group| world.clients.iter().filter(move |process| process.group() == group);
    // A consumer group that never has a consumer is stalled from the start.
    let activity = |group| Activity {
        since_ms: members(group).next().is_none().then_some(0),
        ..Activity::default()
    };
    let mut groups: Vec<Group> =
        ids().map(|group| Group { activity: activity(group), ..Group::default() }).collect();
    // A scripted `SimpleConsumer` receives only when the scenario says so.
    let is_scripted = |group| {
        members(group).next().is_some() && members(group).all(|p| observer.is_scripted(p.id()))
    };

    // The progress of one broadcasting consumer says nothing about the others.
    let first_processes: Vec<_> =
        world.clients.iter().map(|process| observer.broadcast_consumer(process.id())).collect();
    let mut consumers: Vec<BTreeMap<ClientId, Group>> = ids().map(|_| BTreeMap::new()).collect();
    for id in first_processes.iter().flatten() {
        let own = Group { consumer: Some(*id), ..Group::default() };
        consumers[observer.group_of(*id).index()].insert(*id, own);
    }

    let mut readers: BTreeMap<TopicId, Vec<GroupId>> = BTreeMap::new();
    for (index, fact) in observer.facts(0, u32::MAX) {
        match fact {
            Fact::MessageStored { msg, queue, .. }
                if world.shared.message(msg).topic == queue.topic =>
            {
                let of_topic = || {
                    ownership::readers(world, queue.topic)
                        .into_iter()
                        .filter(|g| !is_scripted(*g))
                        .collect()
                };
                for group in readers.entry(queue.topic).or_insert_with(of_topic) {
                    if config_history::group_wants_at(run, *group, (queue, msg), index as usize + 1)
                    {
                        let at_ms = observer.at_ms(index);
                        groups[group.index()].open(queue, msg, at_ms);
                        for own in consumers[group.index()].values_mut() {
                            own.open(queue, msg, at_ms);
                        }
                    }
                }
            }
            Fact::MessageLost { .. } | Fact::MessageDeleted { .. } => {
                for (id, group) in ids().zip(&mut groups) {
                    group.observe(observer, id, index, fact);
                }
            }
            _ => {
                let Some(group) = observer.group_in(&fact) else { continue };
                groups[group.index()].observe(observer, group, index, fact);

                let members = &mut consumers[group.index()];
                if members.is_empty() {
                    continue;
                }
                if let Some(client) = participants(&fact).client {
                    let own = first_processes[client.index()].and_then(|id| members.get_mut(&id));
                    if let Some(own) = own {
                        own.observe(observer, group, index, fact);
                    }
                } else {
                    members.values_mut().for_each(|own| own.observe(observer, group, index, fact));
                }
            }
        }
    }

    let mut stalls = Vec::new();
    let mut longest_ms = BTreeMap::new();
    for ((id, mut group), members) in ids().zip(groups).zip(consumers) {
        // Only a stall that goes on belongs to a broadcasting group as a whole.
        if !members.is_empty() {
            group.stalls.clear();
            group.longest_ms = 0;
        }
        group.finish(observer, id);

        for reader in [group].into_iter().chain(members.into_values()) {
            longest_ms.insert((id, reader.consumer), reader.longest_ms);
            stalls.extend(reader.stalls);
        }
    }
    (stalls, longest_ms)
}
