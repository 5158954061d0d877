//! Histogram of listener calls over the whole run, for the minimap.

use lockstep_sim::base::ids::Ms;

use super::Timeline;

/// Width of a histogram bucket in simulation time.
pub(crate) const BUCKET_MS: Ms = 250;

/// Maximum number of buckets (6 hours). Later calls are counted in the last one.
const MAX_BUCKETS: usize = 86_400;

impl Timeline {
    pub(super) fn count_call(&mut self, at_ms: Ms) {
        let bucket = ((at_ms.max(0) / BUCKET_MS) as usize).min(MAX_BUCKETS - 1);
        if self.begun.len() <= bucket {
            self.begun.resize(bucket + 1, 0);
        }
        self.begun[bucket] += 1;
    }

    /// Splits the time up to `end_ms` into `pieces` equal intervals and counts the calls started in
    /// each by `now_ms`. The resolution is 250 ms: shorter intervals repeat their bucket's count,
    /// so steady work shows no gaps.
    pub fn activity(&self, pieces: usize, end_ms: Ms, now_ms: Ms) -> Vec<u32> {
        let mut counts = vec![0; pieces];
        let end_ms = end_ms.max(1);
        let piece = |at_ms: Ms| (at_ms as i128 * pieces as i128 / end_ms as i128) as usize;
        for (bucket, calls) in self.begun.iter().enumerate() {
            let at_ms = bucket as Ms * BUCKET_MS;
            if at_ms > now_ms || at_ms >= end_ms {
                break;
            }
            let first = piece(at_ms);
            let covered = (piece(at_ms + BUCKET_MS) - first).max(1);
            counts.iter_mut().skip(first).take(covered).for_each(|count| *count += calls);
        }
        counts
    }
}
