//! Charts of a run for one consumer group: lag, latency, throughput, queue time and load. A line
//! has at most `MAX_POINTS` points, however long the run is.

mod buckets;
mod figures;
mod ingest;
mod queue_time;

use std::rc::Rc;

pub(crate) use buckets::MAX_POINTS;
pub use buckets::{Bucket, Quantiles};
pub use ingest::Charts;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, SeriesId};
use lockstep_sim::processed::Processed;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::world::World;
pub use queue_time::Spent;

use crate::diagram::hue;

/// Maximum number of message groups in [`ChartsView::waiting`].
pub(crate) const MAX_WAITING: usize = 12;

/// A line of (time, value) points in time order.
pub type Points = Vec<(Ms, i64)>;

/// Lag of a queue over time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueLag {
    /// The queue.
    pub queue: MessageQueue,
    /// Queue name, including the broker if there are several, and the topic of a retry queue.
    pub name: Rc<str>,
    /// Number of stored, unconsumed messages over time.
    pub points: Points,
    /// Current lag.
    pub now: i64,
    /// Highest lag among the points.
    pub peak: i64,
    /// Intervals in which the queue was stalled.
    pub stood: Vec<(Ms, Ms)>,
}

/// Lag of a consumer group over time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupLag {
    /// The consumer group.
    pub name: Rc<str>,
    /// Sum over its queues, and the messages on their way to a retry queue.
    pub points: Points,
    /// Current lag.
    pub now: i64,
}

/// Backlog of a message group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    /// The message group.
    pub series: SeriesId,
    /// Short name of the message group.
    pub letter: Rc<str>,
    /// Colour index; see [`hue`].
    pub hue: u8,
    /// Number of stored, unconsumed messages.
    pub messages: u32,
    /// Age of the oldest of them, in ms.
    pub oldest_ms: Ms,
}

/// Number of messages that a queue received.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueLoad {
    /// The queue.
    pub queue: MessageQueue,
    /// Its name.
    pub name: Rc<str>,
    /// Messages stored in it.
    pub messages: u32,
    /// The busiest message group: id, short name, colour index and message count.
    pub hottest: Option<(SeriesId, Rc<str>, u8, u32)>,
}

/// Time breakdown of a queue.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueueTime {
    /// The queue.
    pub queue: MessageQueue,
    /// Its name.
    pub name: Rc<str>,
    /// Time in each state; the parts add up to the elapsed time.
    pub spent: Spent,
}

/// Data of all charts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ChartsView {
    /// Start of the charted range.
    pub from_ms: Ms,
    /// Current time, where the lines end.
    pub now_ms: Ms,
    /// Width of a bucket in ms.
    pub bucket_ms: Ms,
    /// Lag of each queue, in queue order.
    pub lag: Vec<QueueLag>,
    /// Lag of each consumer group, in group order.
    pub groups: Vec<GroupLag>,
    /// Throughput and latency buckets; the last one ends at `now_ms`.
    pub buckets: Vec<Bucket>,
    /// The same buckets, pooled up to one second where they have too few samples for quantiles.
    pub latencies: Vec<Bucket>,
    /// Time breakdown of each queue.
    pub time: Vec<QueueTime>,
    /// Load of each queue.
    pub load: Vec<QueueLoad>,
    /// Backlog by message group, largest first.
    pub waiting: Vec<Waiting>,
    /// Number of further message groups with a backlog.
    pub waiting_hidden: usize,
}

impl ChartsView {
    /// Returns indices into `lag` by relevance: the selected queue, then by descending peak lag.
    pub fn ranked(&self, selected: Option<MessageQueue>) -> Vec<usize> {
        let mut ranked: Vec<usize> = (0..self.lag.len()).collect();
        ranked.order_by_key(|index| {
            let lag = &self.lag[*index];
            (Some(lag.queue) != selected, -lag.peak, *index)
        });
        ranked
    }
}

impl Charts {
    /// Builds the charts of `queues` at `now_ms`, the current time of `world`. The lag and the
    /// stalls come from `processed`, and the rest from [`Charts::update`].
    pub fn view(
        &self,
        processed: &Processed,
        world: &World,
        queues: &[MessageQueue],
        now_ms: Ms,
    ) -> ChartsView {
        let from_ms = self.begins_ms();
        let history = |queue| processed.queue(world, self.group(), queue);
        let names = &world.shared.names;
        let brokers = world.shared.names.master_count();
        let name = |queue: MessageQueue| -> Rc<str> {
            let topic = &names.topics[queue.topic.index()];
            let topic = (topic.usage != TopicUse::User).then_some(&*topic.name);
            let broker = (brokers > 1).then(|| &*names.brokers[queue.broker.index()]);
            let id = format!("q{}", queue.id);
            Vec::from_iter(topic.into_iter().chain(broker).chain([&*id])).join(" ").into()
        };
        let series = |id: SeriesId| -> (Rc<str>, u8) {
            (names.series[id.index()].name.as_str().into(), hue(names, id))
        };
        let lag = |queue: &MessageQueue| {
            let history = history(*queue);
            let points = self.points(|at_ms| history.lag_before(at_ms), now_ms);
            let now = points.last().map_or(0, |(_, value)| *value);
            let peak = points.iter().map(|(_, value)| *value).max().unwrap_or(0);
            QueueLag {
                queue: *queue,
                name: name(*queue),
                points,
                now,
                peak,
                stood: queue_time::stall_intervals(history, from_ms, now_ms),
            }
        };
        let group = |(index, group): (usize, &lockstep_sim::runtime::names::Group)| {
            let points = self
                .points(|at_ms| processed.lag_before(world, GroupId(index as u16), at_ms), now_ms);
            let now = points.last().map_or(0, |(_, value)| *value);
            GroupLag { name: group.name.as_str().into(), points, now }
        };
        let (waiting, waiting_hidden) = self.waiting(world, now_ms, &series);
        let buckets = self.buckets(now_ms);
        ChartsView {
            from_ms,
            now_ms,
            bucket_ms: self.bucket_ms(),
            lag: queues.iter().map(lag).collect(),
            groups: names.groups.iter().enumerate().map(group).collect(),
            buckets: buckets.view(now_ms),
            latencies: buckets.pooled(now_ms),
            time: queues
                .iter()
                .map(|q| QueueTime {
                    queue: *q,
                    name: name(*q),
                    spent: Spent::of(history(*q), from_ms, now_ms),
                })
                .collect(),
            load: queues
                .iter()
                .map(|queue| {
                    let (messages, hottest) = self.load(*queue);
                    let hottest = hottest.map(|(id, count)| {
                        let (letter, hue) = series(id);
                        (id, letter, hue, count)
                    });
                    QueueLoad { queue: *queue, name: name(*queue), messages, hottest }
                })
                .collect(),
            waiting,
            waiting_hidden,
        }
    }
}

#[cfg(test)]
mod tests;
