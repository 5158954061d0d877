//! Queries on the accumulated chart data: lag lines, load and backlog.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{MessageQueue, Ms, SeriesId};
use lockstep_sim::world::World;

use super::ingest::Charts;
use super::{MAX_WAITING, Points, Waiting};

impl Charts {
    /// Returns a lag at the start of the range, at the end of each closed bucket and at `now_ms`.
    pub(super) fn points(&self, lag_before: impl Fn(Ms) -> u32, now_ms: Ms) -> Points {
        let closed = self.buckets.closed() as Ms;
        let end_ms = |count: Ms| self.begins_ms() + count * self.buckets.width_ms;

        let mut points: Points =
            (0..=closed).map(end_ms).map(|at_ms| (at_ms, lag_before(at_ms).into())).collect();
        points.push((now_ms.max(end_ms(closed)), lag_before(Ms::MAX).into()));
        points
    }

    pub(super) fn load(&self, queue: MessageQueue) -> (u32, Option<(SeriesId, u32)>) {
        let Some(stored_counts) = self.stored_counts.get(&queue) else { return (0, None) };
        let hottest = stored_counts
            .by_series
            .iter()
            .max_by_key(|(series, count)| (**count, std::cmp::Reverse(**series)));
        (stored_counts.messages, hottest.map(|(series, count)| (*series, *count)))
    }

    pub(super) fn waiting(
        &self,
        world: &World,
        now_ms: Ms,
        name: &dyn Fn(SeriesId) -> (Rc<str>, u8),
    ) -> (Vec<Waiting>, usize) {
        let mut by_series: BTreeMap<SeriesId, (u32, Ms)> = BTreeMap::new();
        for (msg, since_ms) in &self.waiting {
            let entry = by_series.entry(world.shared.message(*msg).series);
            let (count, oldest) = entry.or_insert((0, *since_ms));
            *count += 1;
            *oldest = (*oldest).min(*since_ms);
        }
        let mut list: Vec<_> = by_series.into_iter().collect();
        list.order_by_key(|(series, (count, _))| (std::cmp::Reverse(*count), *series));
        let hidden = list.len().saturating_sub(MAX_WAITING);
        let waiting = list.into_iter().take(MAX_WAITING).map(|(series, (messages, since_ms))| {
            let (letter, hue) = name(series);
            Waiting { series, letter, hue, messages, oldest_ms: now_ms - since_ms }
        });
        (waiting.collect(), hidden)
    }
}
