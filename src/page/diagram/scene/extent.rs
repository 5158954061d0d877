//! The numbers of nodes for which a run needs room. They decide the level of detail, which therefore
//! stays the same while the run plays.

use lockstep_sim::base::ids::{ClientId, MessageQueue, TopicId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::runtime::names::TopicUse;

use super::{Consumer, QueueRow, Shelf, Source};
use crate::diagram::outline::Outline;

/// Further calls of one consumer at the same time do not make the tokens smaller.
const MAX_PLANNED_CALLS: usize = 3;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Extent {
    pub producers: usize,
    pub masters: usize,
    pub slaves: usize,
    pub proxies: usize,
    /// The queues that hold a message at some time, and those that stay empty.
    pub used_queues: usize,
    pub empty_queues: usize,
    /// The most delay levels, including half messages, that are in use at the same time.
    pub shelves: usize,
    pub consumers: usize,
    pub work: Work,
    /// The most consumer groups that are drawn on one queue.
    pub readers: usize,
    /// Whether a broker or a proxy stops, or a disk fills up.
    pub has_host_fault: bool,
}

/// The parts that the consumers need at one time.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Work {
    /// The consumers that have work, and the lines of slots in them.
    pub consumers: usize,
    pub slots: usize,
    /// The lines that have several calls side by side.
    pub shared_slots: usize,
    pub cache_rows: usize,
}

impl Extent {
    pub(super) fn of(
        source: &Source<'_>,
        rows: &[QueueRow],
        consumers: &[Consumer],
        shelves: &[Shelf],
    ) -> Self {
        let outline = source.outline;
        let nodes = source.furthest();
        let names = &source.furthest_world().shared.names;
        let masters = names.master_count();

        let queues = queues(source, rows);
        let foreseen = queues.iter().filter(|queue| outline.depth(**queue) > 0).count();
        let used_queues = foreseen.max(rows.iter().filter(|row| row.is_used()).count());

        let occupied = shelves.iter().filter(|shelf| shelf.strip.len > 0).count();
        let peak = outline.peak_levels + usize::from(outline.has_half_messages);

        let is_proxy_used = nodes.consumers().any(|consumer| consumer.proxy().is_some())
            || nodes.producers().any(|producer| producer.proxy().is_some());
        let has_proxy = is_proxy_used && source.shows_proxies();

        Self {
            producers: names.producers.len(),
            masters,
            slaves: names.brokers.len() - masters,
            proxies: if has_proxy { nodes.proxies().count() } else { 0 },
            used_queues,
            empty_queues: queues.len().max(rows.len()) - used_queues,
            shelves: peak.max(occupied).min(shelves.len()),
            consumers: consumers.len(),
            work: Work::of(source, consumers, used_queues),
            readers: rows.iter().map(|row| row.most_readers).max().unwrap_or(0),
            has_host_fault: outline.has_broker_outage
                || outline.has_proxy_outage
                || outline.has_disk_use,
        }
    }
}

impl Work {
    fn of(source: &Source<'_>, consumers: &[Consumer], queues: usize) -> Self {
        let mut work = Self::default();
        for members in consumers.chunk_by(|one, other| one.group == other.group) {
            work.add_group(source, members, queues);
        }
        work
    }

    fn add_group(&mut self, source: &Source<'_>, members: &[Consumer], queues: usize) {
        let outline = source.outline;
        let group = members[0].group;
        let is_open = source.cue.playground.is_some();
        let is_classic = source.furthest().members(group).all(|member| member.is_classic());
        let is_orderly = source.world.shared.group(group).listener == ListenerKind::Orderly;
        let has_caches = is_classic && source.cue.parts.cache && outline.needs_caches();

        let counts = |count: fn(&Outline, ClientId) -> usize| {
            let most =
                move |member: &Consumer| member.ids.iter().map(|id| count(outline, *id)).max();
            members.iter().filter_map(most)
        };

        if is_classic && is_orderly {
            let served = counts(Outline::queue_count);
            let (working, slots) = if is_open {
                (members.len().min(queues), queues)
            } else {
                (
                    served.clone().filter(|count| *count > 0).count(),
                    served.sum::<usize>().min(queues),
                )
            };

            self.consumers += working;
            self.slots += slots.max(working);
            self.cache_rows += if has_caches { slots } else { 0 };
            return;
        }

        let calls = counts(Outline::peak_calls);
        self.consumers += members.len();
        self.cache_rows += if has_caches { members.len() } else { 0 };
        if is_open || members.len() > 1 {
            self.slots += members.len();
            self.shared_slots += calls.filter(|count| *count > 1 || is_open).count();
        } else {
            self.slots += calls.sum::<usize>().clamp(1, MAX_PLANNED_CALLS);
        }
    }
}

/// Returns the queues that are drawn at some time of the run.
fn queues(source: &Source<'_>, rows: &[QueueRow]) -> Vec<MessageQueue> {
    let names = &source.furthest_world().shared.names;
    let shows_all = source.shows_all();
    let has_topic = |topic| shows_all || rows.first().is_some_and(|row| row.queue.topic == topic);
    let has_group = |group| shows_all || rows.first().is_some_and(|row| row.group == Some(group));

    let mut queues = Vec::new();
    for (index, config) in names.topics.iter().enumerate() {
        let topic = TopicId(index as u16);
        let is_drawn = match config.usage {
            TopicUse::User => has_topic(topic),
            TopicUse::Retry(group) => has_group(group),
            TopicUse::PopRetry(group, origin) => has_group(group) && has_topic(origin),
            _ => false,
        };
        if !is_drawn {
            continue;
        }

        // In the playground, removing a queue gives its room back.
        let routed = config.read_queues.max(config.write_queues);
        let count =
            if source.cue.playground.is_some() { routed } else { routed.max(config.most_queues) };
        for broker in names.masters() {
            let all = (0..count).map(|id| MessageQueue { topic, broker, id });
            let is_user = config.usage == TopicUse::User;
            queues.extend(all.filter(|queue| is_user || source.outline.depth(*queue) > 0));
        }
    }
    queues
}
