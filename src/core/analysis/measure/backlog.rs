//! Measures the waits of a reader's messages, and its backlog, whatever the cause.

use std::ops::RangeInclusive;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::processed::{Mark, Tally};

use super::{Measurement, Throughput, WaitKind, Waits};
use crate::index::Category;
use crate::status::config_history::is_ordered_at;

/// The shortest wait that is worth reporting.
pub(super) const LONG_WAIT_MS: Ms = 10_000;
/// The smallest lag that is worth reporting.
pub(super) const MANY: usize = 20;
/// The ratio of the peak lag to the lag at which the rise to that peak counts as beginning.
const PEAK_TO_START: usize = 50;

/// The waiting in a consumer group whose lag reached 20, and in which 20 messages waited 10 s.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Backlog {
    /// The consumer group. In broadcasting mode, each consumer has its own backlog.
    pub group: GroupId,
    /// The highest lag.
    pub peak_lag: u32,
    /// The longest wait of a message, in ms.
    pub longest_wait_ms: Ms,
    /// The waits of all messages.
    pub waits: Waits,
    /// The limit that the traffic exceeded during the rise to the peak, if successful work explains
    /// most of the waiting.
    pub limit: Option<Throughput>,
}

impl Backlog {
    pub(crate) fn exists(measurement: &Measurement<'_>, tally: &Tally) -> bool {
        let is_long = |one: &&Passage| one.until_ms - one.stored_ms >= LONG_WAIT_MS;
        tally.peak_lag() as usize >= MANY
            && Passage::all(measurement, tally).iter().filter(is_long).count() >= MANY
    }

    pub(crate) fn of(measurement: &Measurement<'_>, tally: &Tally) -> Option<Self> {
        if !Self::exists(measurement, tally) {
            return None;
        }

        let passages = Passage::all(measurement, tally);
        let waits: Waits = passages.iter().map(|one| one.waits(measurement, tally)).sum();
        let limit =
            rise(&passages).and_then(|period| Throughput::during(measurement, tally, period));
        Some(Self {
            group: tally.group,
            peak_lag: tally.peak_lag(),
            longest_wait_ms: passages.iter().map(|one| one.until_ms - one.stored_ms).max()?,
            waits,
            limit: limit.filter(|limit| limit.is_overloaded() && waits.share(WaitKind::Work) > 0.5),
        })
    }
}

/// A message's way through its queue.
#[derive(Clone, Copy)]
pub(super) struct Passage {
    pub msg: MsgId,
    pub queue: MessageQueue,
    /// The fact of its storing.
    pub stored: u32,
    pub stored_ms: Ms,
    /// The time of its outcome, or else the present.
    pub until_ms: Ms,
    /// Whether it has neither an outcome nor a running call.
    pub is_waiting: bool,
}

impl Passage {
    /// Returns those of a reader's messages.
    pub(super) fn all(measurement: &Measurement<'_>, tally: &Tally) -> Vec<Self> {
        let Measurement { observer, scan, .. } = measurement;
        let passage = |msg, until_ms, is_waiting| {
            let (stored, queue) = scan.stored(msg)?;
            Some(Self {
                msg,
                queue,
                stored,
                stored_ms: observer.at_ms(stored),
                until_ms,
                is_waiting,
            })
        };

        // A message that a tag filter has passed over waits only for the commit of its offset.
        let is_filtered = |one: &Self| {
            let run = &observer.run;
            let mut reads =
                run.fact_index.newest_in(Category::Filtered(one.queue), run.facts.len());
            reads.next().is_some_and(|fact| fact > one.stored)
        };

        let mut all = Vec::new();
        for entry in tally.first_entries() {
            let own = passage(entry.msg, entry.at_ms, false);
            all.extend(own.filter(|one| entry.mark != Mark::Missing || !is_filtered(one)));
        }
        for &(msg, is_delivered) in &tally.waiting {
            let last_call = || observer.history(msg, Some(tally.group)).calls.last().copied();
            let is_running = is_delivered && last_call().is_some_and(|call| call.end.is_none());
            all.extend(passage(msg, observer.until_ms, !is_running));
        }
        all
    }

    pub(super) fn waits_at(&self, at_ms: Ms) -> bool {
        self.stored_ms <= at_ms && (self.is_waiting || self.until_ms > at_ms)
    }

    pub(super) fn waits(&self, measurement: &Measurement<'_>, tally: &Tally) -> Waits {
        let Measurement { observer, scan, .. } = measurement;

        // In an unordered group, a failed message leaves its queue to wait for the retry.
        let mut left_ms = self.until_ms;
        if tally.consumer.is_none() && scan.irregular.contains(&(self.msg, tally.group)) {
            let history = observer.history(self.msg, Some(tally.group));
            let failed = history.calls.iter().find(|call| call.has_failed()).map(|call| call.start);
            let left =
                failed.filter(|start| !is_ordered_at(&observer.run, tally.group, *start as usize));
            left_ms = left_ms.min(observer.end_ms(left));
        }

        observer
            .waits((tally.group, tally.consumer), self.queue, self.stored_ms, left_ms)
            .plus(WaitKind::Failures, self.until_ms - left_ms)
    }
}

/// Returns the period in which the lag rose from next to nothing to its peak.
pub(super) fn rise(passages: &[Passage]) -> Option<RangeInclusive<Ms>> {
    let mut arrivals: Vec<Ms> = passages.iter().map(|one| one.stored_ms).collect();
    let mut departures: Vec<Ms> =
        passages.iter().filter(|one| !one.is_waiting).map(|one| one.until_ms).collect();
    arrivals.order_by_key(|ms| *ms);
    departures.order_by_key(|ms| *ms);
    // The lag that each message found on its arrival.
    let lag = |index: &usize| {
        index.saturating_sub(departures.partition_point(|ms| *ms <= arrivals[*index]))
    };
    let peak = (0..arrivals.len()).max_by_key(lag)?;
    let start_lag = lag(&peak) / PEAK_TO_START;
    let start = (0..peak).rfind(|index| lag(index) <= start_lag)?;
    Some(arrivals[start]..=arrivals[peak])
}
