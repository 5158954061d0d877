//! The numbers of nodes for which a run needs room. They decide the level of detail, which therefore
//! stays the same while the run plays.

use lockstep_sim::base::ids::{MessageQueue, TopicId};
use lockstep_sim::runtime::names::TopicUse;

use super::{Consumer, Lane, Shelf, Source};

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
    /// Whether a broker or a proxy stops, or a disk fills up.
    pub has_host_fault: bool,
}

impl Extent {
    pub(super) fn of(
        source: &Source<'_>,
        lanes: &[Lane],
        consumers: &[Consumer],
        shelves: &[Shelf],
    ) -> Self {
        let outline = source.outline;
        let nodes = source.furthest();
        let names = &source.furthest_world().shared.names;
        let masters = names.master_count();

        let queues = queues(source, lanes);
        let foreseen = queues.iter().filter(|queue| outline.depth(**queue) > 0).count();
        let used_queues = foreseen.max(lanes.iter().filter(|lane| lane.is_used()).count());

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
            empty_queues: queues.len().max(lanes.len()) - used_queues,
            shelves: peak.max(occupied).min(shelves.len()),
            consumers: consumers.len(),
            has_host_fault: outline.has_broker_outage
                || outline.has_proxy_outage
                || outline.has_disk_use,
        }
    }
}

/// Returns the queues that are drawn at some time of the run.
fn queues(source: &Source<'_>, lanes: &[Lane]) -> Vec<MessageQueue> {
    let names = &source.furthest_world().shared.names;
    let shows_all = source.shows_all();
    let has_topic =
        |topic| shows_all || lanes.first().is_some_and(|lane| lane.queue.topic == topic);
    let has_group =
        |group| shows_all || lanes.first().is_some_and(|lane| lane.group == Some(group));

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
