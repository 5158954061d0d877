//! Fixed-width time buckets of message counts and durations. At the limit, adjacent pairs are
//! merged and the width doubles.

use std::borrow::Cow;

use lockstep_sim::base::ids::Ms;

/// Maximum number of points in a line.
pub(crate) const MAX_POINTS: usize = 256;

/// Initial bucket width.
const FIRST_MS: Ms = 100;

/// Quantiles of one or two samples are noise, so buckets are pooled up to this many samples or
/// `POOLED_MS`.
const POOLED: usize = 20;
const POOLED_MS: Ms = 1_000;

/// Quantiles of durations, in ms. They use the nearest rank, so each is an observed value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quantiles {
    /// Number of samples.
    pub count: u32,
    /// The median.
    pub p50: u32,
    /// The 95th percentile.
    pub p95: u32,
    /// The maximum.
    pub max: u32,
}

/// Statistics of one time interval.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bucket {
    /// Start of the interval.
    pub from_ms: Ms,
    /// End of the interval.
    pub to_ms: Ms,
    /// Messages stored in their own topics.
    pub stored: u32,
    /// Messages consumed successfully for the first time.
    pub handled: u32,
    /// Latency from storage to consumption, for the messages consumed in the interval.
    pub latency: Option<Quantiles>,
    /// Duration of the listener calls that ended in the interval.
    pub calls: Option<Quantiles>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Counts {
    pub stored: u32,
    pub handled: u32,
    /// Sorted.
    latency: Vec<u32>,
    calls: Vec<u32>,
}

impl Counts {
    pub(crate) fn add_latency(&mut self, ms: Ms) {
        insert(&mut self.latency, ms);
    }

    pub(crate) fn add_call(&mut self, ms: Ms) {
        insert(&mut self.calls, ms);
    }

    fn take(&mut self, later: Self) {
        self.stored += later.stored;
        self.handled += later.handled;
        for (list, more) in [(&mut self.latency, later.latency), (&mut self.calls, later.calls)] {
            list.extend(more);
            list.sort_unstable();
        }
    }
}

fn insert(list: &mut Vec<u32>, ms: Ms) {
    let ms = u32::try_from(ms).unwrap_or(0);
    list.insert(list.partition_point(|other| *other <= ms), ms);
}

fn quantiles(sorted: &[u32]) -> Option<Quantiles> {
    let rank = |per_cent: usize| sorted[(sorted.len() * per_cent).div_ceil(100).max(1) - 1];
    let max = *sorted.last()?;
    Some(Quantiles { count: sorted.len() as u32, p50: rank(50), p95: rank(95), max })
}

/// The buckets of a run; the last one is open.
#[derive(Clone, Debug)]
pub(super) struct Buckets {
    /// Start of the first bucket.
    pub from_ms: Ms,
    pub width_ms: Ms,
    list: Vec<Counts>,
}

impl Default for Buckets {
    fn default() -> Self {
        Self { from_ms: 0, width_ms: FIRST_MS, list: vec![Counts::default()] }
    }
}

impl Buckets {
    /// Creates buckets that start at `from_ms`.
    pub(crate) fn since(from_ms: Ms) -> Self {
        Self { from_ms, ..Self::default() }
    }

    /// Returns the number of closed buckets.
    pub(crate) fn closed(&self) -> usize {
        self.list.len() - 1
    }

    /// Whether a time is past the end of the open bucket.
    pub(crate) fn is_past_open(&self, at_ms: Ms) -> bool {
        at_ms >= self.from_ms + self.list.len() as Ms * self.width_ms
    }

    /// Returns the open bucket.
    pub(crate) fn open(&mut self) -> &mut Counts {
        if self.list.is_empty() {
            self.list.push(Counts::default());
        }
        let last = self.list.len() - 1;
        &mut self.list[last]
    }

    /// Closes the open bucket. Returns `true` if adjacent pairs were merged.
    pub(crate) fn close(&mut self) -> bool {
        self.list.push(Counts::default());
        if self.closed() < MAX_POINTS {
            return false;
        }
        let mut merged: Vec<Counts> = Vec::with_capacity(MAX_POINTS);
        for (index, counts) in std::mem::take(&mut self.list).into_iter().enumerate() {
            match merged.last_mut() {
                Some(last) if index % 2 == 1 => last.take(counts),
                _ => merged.push(counts),
            }
        }
        self.list = merged;
        self.width_ms *= 2;
        true
    }

    /// Returns all buckets up to `now_ms`.
    pub(crate) fn view(&self, now_ms: Ms) -> Vec<Bucket> {
        self.joined(now_ms, 0)
    }

    /// Like [`Self::view`], but pools adjacent buckets that have few samples.
    pub(crate) fn pooled(&self, now_ms: Ms) -> Vec<Bucket> {
        self.joined(now_ms, POOLED)
    }

    fn joined(&self, now_ms: Ms, least: usize) -> Vec<Bucket> {
        let (mut joined, mut rest, mut from_ms) = (Vec::new(), self.list.iter(), self.from_ms);
        while let Some(mut counts) = rest.next().map(Cow::Borrowed) {
            let mut to_ms = from_ms + self.width_ms;
            while counts.latency.len() < least && to_ms - from_ms < POOLED_MS {
                let Some(next) = rest.next() else { break };
                counts.to_mut().take(next.clone());
                to_ms += self.width_ms;
            }
            let Counts { stored, handled, .. } = *counts;
            if from_ms < now_ms || stored > 0 {
                let (latency, calls) = (quantiles(&counts.latency), quantiles(&counts.calls));
                joined.push(Bucket {
                    from_ms,
                    to_ms: to_ms.min(now_ms),
                    stored,
                    handled,
                    latency,
                    calls,
                });
            }
            from_ms = to_ms;
        }
        joined
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quantiles_are_durations_that_occurred() {
        let list: Vec<u32> = (1..=100).collect();
        let of = |list: &[u32]| quantiles(list).map(|q| (q.count, q.p50, q.p95, q.max));
        assert_eq!(of(&list), Some((100, 50, 95, 100)));
        assert_eq!(of(&[7]), Some((1, 7, 7, 7)));
        assert_eq!(of(&[1, 9]), Some((2, 1, 9, 9)));
        assert_eq!(of(&[]), None);
    }

    #[test]
    fn a_median_does_not_jump_with_each_single_message() {
        let mut buckets = Buckets::default();
        for nth in 0..30 {
            buckets.open().add_latency(if nth % 3 == 0 { 100 } else { 5_000 });
            buckets.close();
        }
        let median = |bucket: Bucket| bucket.latency.map(|q| (bucket.to_ms, q.count, q.p50));
        let medians: Vec<_> = buckets.pooled(3_000).into_iter().filter_map(median).collect();
        assert_eq!(medians, [(1_000, 10, 5_000), (2_000, 10, 5_000), (3_000, 10, 5_000)]);
    }

    #[test]
    fn merging_buckets_preserves_counts() {
        let mut buckets = Buckets::default();
        let mut doubled = 0;
        for at_ms in (0..200_000).step_by(50) {
            while buckets.is_past_open(at_ms) {
                doubled += u32::from(buckets.close());
            }
            buckets.open().stored += 1;
            buckets.open().add_latency(at_ms);
        }
        let view = buckets.view(200_000);
        assert!(view.len() <= MAX_POINTS + 1 && doubled == 3, "{} {doubled}", view.len());
        assert_eq!(view.iter().map(|b| b.stored).sum::<u32>(), 4_000);
        for bucket in &view {
            let max = bucket.latency.expect("each bucket has some").max;
            assert!((bucket.from_ms..bucket.to_ms).contains(&i64::from(max)));
        }
    }
}
