//! Incremental guarantee monitor, updated fact by fact. Per-fact lookups are vector indexing.
//! Results are stored with their event numbers, so they can be queried for any earlier event
//! through [`MonitorView`].

mod cached;
mod findings;
mod handling;
mod kinds;
mod listener_results;
mod state;
mod storage;
mod view;

use std::cell::RefCell;
use std::collections::BTreeSet;

use cached::CacheOnly;
pub use findings::{Block, Breach, Duplicates, MAX_BREACHES};
use kinds::Kinds;
use state::{GroupProgress, Progress, Queue, Seen, Series, Stored, Track, entry, queue_of};
pub use view::MonitorView;

use super::guarantee::Guarantee;
use crate::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, SeriesId, TopicId};
use crate::protocol::fact::{Fact, FactRecord, StopKind};
use crate::protocol::pop::PopFact;
use crate::world::World;

/// Tracks the guarantees of a run.
#[derive(Clone, Debug, Default)]
pub(crate) struct GuaranteeMonitor {
    stored: Vec<Option<Stored>>,
    /// By topic and message group, because order is guaranteed only within a topic.
    series: Vec<Vec<Option<Series>>>,
    /// By consumer group, topic and message group.
    tracks: Vec<Vec<Vec<Track>>>,
    /// By topic and series: the highest stored message number, with its message.
    numbers: Vec<Vec<Option<(u32, MsgId)>>>,
    seen: Vec<Vec<Seen>>,
    /// By topic, broker and id.
    queues: Vec<Vec<Vec<Queue>>>,
    /// The target offset of each reset.
    resets: Vec<(GroupId, MessageQueue, u32)>,
    /// Refused commands, as (event, journal index).
    refused: Vec<(u32, u32)>,
    /// Messages handled without autocommit that await a commit.
    uncommitted: Vec<(ClientId, MessageQueue, MsgId)>,
    /// Per group: each stall that set a new maximum, with its event.
    longest: Vec<Vec<(u32, Block)>>,
    /// Per group: the duplicate counts, each with the event from which it applies.
    duplicates: Vec<Vec<(u32, Duplicates)>>,
    first_duplicates: Vec<Option<Breach>>,
    breaches: Vec<Breach>,
    /// Messages that are gone from the store but still cached by a consumer.
    cache_only: Vec<CacheOnly>,
    /// The event in which each message that was reported as lost was processed from a cache.
    recovered: std::collections::BTreeMap<(GroupId, MsgId), u32>,
    /// Consumers that ended.
    ended: Vec<ClientId>,
    /// The messages that each client ID has received in broadcasting mode.
    broadcast: BTreeSet<(ClientId, MsgId)>,
    /// Updated lazily on query, so that it does not slow the run.
    kinds: RefCell<Kinds>,
}

impl GuaranteeMonitor {
    /// Returns the results up to and including `event`.
    pub(crate) fn until(&self, event: u32) -> MonitorView<'_> {
        MonitorView::new(self, event)
    }

    fn breach(
        &mut self,
        record: &FactRecord,
        guarantee: Guarantee,
        of: (Option<GroupId>, Option<MsgId>, MsgId),
    ) {
        if self.breaches.len() < MAX_BREACHES {
            let (group, earlier, msg) = of;
            let (at_ms, event) = (record.at_ms, record.event);
            self.breaches.push(Breach { guarantee, at_ms, event, group, earlier, msg });
        }
    }

    /// Processes a fact that has just been recorded.
    pub(crate) fn observe(&mut self, world: &World, record: &FactRecord) {
        match record.fact {
            Fact::MessageStored { msg, queue, offset, kind } => {
                self.on_stored(world, record, msg, (queue, offset), kind);
            }
            Fact::HandlingStarted { client, queue, offset, msg, attempt } => {
                self.on_started(world, record, client, (queue, offset), (msg, attempt));
            }
            Fact::HandlingEnded { client, queue, msg, outcome, .. } => {
                self.on_ended(world, client, queue, (msg, outcome));
            }
            Fact::MessageAcknowledged { client, queue, msg, .. } => {
                self.on_acknowledged(world, record, client, queue, msg);
                self.on_cache_processed(record.event, client, msg);
            }
            Fact::LockMissing { client, queue, .. } => self.on_lock_missing(record, client, queue),
            Fact::DeadLettered { group, msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(group), .. } => {
                let own = self.stored.get(msg.index()).copied().flatten().map(|s| s.queue);
                self.seen(group, msg).dead = true;
                self.on_done(record, group, msg, own, world);
            }
            Fact::SentBack { client, msg, .. } => {
                let group = world.clients[client.index()].group();
                self.on_sent_back(group, msg);
                let own = self.stored.get(msg.index()).copied().flatten().map(|s| s.queue);
                if let Some(queue) = own {
                    self.progress(record, group, queue, msg);
                }
            }
            Fact::SentNowhere { group, msg } | Fact::BroadcastDropped { group, msg, .. } => {
                self.seen(group, msg).nowhere = true;
                self.breach(record, Guarantee::NothingLost, (Some(group), None, msg));
            }
            Fact::QueueAdded { client, queue, offset } => {
                let group = world.clients[client.index()].group();
                self.on_position(record, group, queue, offset);
                self.mark_rewound(world, group, queue, offset);
            }
            Fact::Pop(PopFact::PopOffsetChosen { group, queue, offset })
            | Fact::ResetConsumed { group, queue, offset } => {
                self.on_position(record, group, queue, offset);
                self.mark_rewound(world, group, queue, offset);
            }
            Fact::MessagesPulled { client, queue, offset, count } => {
                let group = world.clients[client.index()].group();
                self.on_read((group, client), queue, (offset, count.into()), None);
            }
            Fact::Pop(PopFact::Received { client, msg, .. }) => {
                let group = world.clients[client.index()].group();
                self.seen(group, msg).received_by = Some(client);
            }
            Fact::QueueDropped { client, queue, .. } | Fact::QueueRemoved { client, queue, .. } => {
                let group = world.clients[client.index()].group();
                self.on_dropped(record, group, client, Some(queue));
            }
            Fact::ConsumerStopped { client, how } if how != StopKind::Hang => {
                let group = world.clients[client.index()].group();
                self.on_dropped(record, group, client, None);
            }
            Fact::MessagesFiltered { client, queue, offset, count, by } => {
                let group = world.clients[client.index()].group();
                self.on_read((group, client), queue, (offset, count.into()), Some(by));
                self.on_filtered(record, group, queue, (offset, offset + u32::from(count)));
            }
            Fact::Pop(PopFact::FilteredOnReceive { group, msg, .. }) => {
                if let Some(at) = self.stored.get(msg.index()).copied().flatten() {
                    self.on_filtered(record, group, at.queue, (at.offset, at.offset + 1));
                }
            }
            Fact::OffsetReset { group, queue, offset, .. } => {
                self.resets.push((group, queue, offset))
            }
            Fact::CommandRefused { index } => self.refused.push((record.event, index)),
            Fact::MessageLost { msg, queue, offset, .. } => {
                self.on_gone(world, record, msg, (queue, offset));
                self.on_lost(record, msg, (queue, offset));
            }
            Fact::MessageDeleted { msg, queue, offset } => {
                self.on_gone(world, record, msg, (queue, offset));
            }
            // The message never reached a queue, so its offset is irrelevant.
            Fact::WheelGaveUp { msg, queue } => {
                self.on_gone(world, record, msg, (queue, 0));
            }
            _ => {}
        }
    }

    fn seen(&mut self, group: GroupId, msg: MsgId) -> &mut Seen {
        entry(entry(&mut self.seen, group.index()), msg.index())
    }

    fn group_progress(
        &mut self,
        record: &FactRecord,
        group: GroupId,
        queue: MessageQueue,
    ) -> (&mut GroupProgress, &[(u32, Ms)]) {
        let of = queue_of(&mut self.queues, queue);
        let place = of.groups.iter().position(|g| g.group == group).unwrap_or_else(|| {
            let since_ms = of.stored.first().map_or(record.at_ms, |(_, at_ms)| (*at_ms).max(0));
            let progress = Progress { event: record.event, done: 0, since_ms };
            of.groups.push(GroupProgress::new(group, progress));
            of.groups.len() - 1
        });
        (&mut of.groups[place], &of.stored)
    }

    fn track(&mut self, group: GroupId, topic: TopicId, series: SeriesId) -> &mut Track {
        let group_progress = entry(&mut self.tracks, group.index());
        entry(entry(group_progress, topic.index()), series.index())
    }

    /// Whether a message was lost from the queue in which it was first stored.
    fn is_lost(&self, msg: MsgId, queue: MessageQueue) -> bool {
        let own = self.stored.get(msg.index()).copied().flatten();
        own.is_some_and(|own| own.lost && own.queue == queue)
    }
}
