//! Measures growing consumer lag: messages arrive faster than a consumer group processes them.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::rc::Rc;

use lockstep_sim::base::ids::{Ms, TopicId};
use lockstep_sim::processed::Tally;

use super::backlog::{LONG_WAIT_MS, MANY, Passage, rise};
use super::throughput::usual_members;
use super::{Detail, Measurement, Occurrence, SymptomKind, Throughput, WaitKind, Waits};

/// Minimum duration of traffic for a rate to be meaningful.
const MIN_TRAFFIC_MS: Ms = 20_000;
/// Duration of traffic from which a lag that grows and persists needs no proof of overload.
const LONG_MS: Ms = 60_000;
/// Number of equal intervals of the traffic period. The lag must grow in each.
const PARTS: Ms = 3;
/// The share of a backlog that the traffic above the capacity must account for, unless it is all work.
const MIN_EXCESS_SHARE: f64 = 0.2;
/// The share of a queue's waiting that must be due to the limit for it to be part of a growing lag.
const MIN_LIMIT_SHARE: f64 = 0.25;
/// The share of the waiting from which nothing but successful work has delayed the messages.
const ALL_WORK: f64 = 0.95;

/// The evidence that makes a lag count as growing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Proof {
    /// It grew steadily, and messages waited long.
    Growth,
    /// The traffic exceeds the capacity, so it would do so in a longer run.
    Overload,
    /// The traffic is so near the capacity that it may do so with other keys or call times.
    NoHeadroom,
}

impl Proof {
    fn least_lag(self) -> usize {
        match self {
            Self::Growth => MANY,
            Self::Overload => MANY / 4,
            Self::NoHeadroom => 1,
        }
    }
}

/// A growing lag in one topic.
#[derive(Debug)]
pub(crate) struct Lag {
    pub topic: TopicId,
    /// Messages per minute.
    pub arrival_rate: u32,
    pub processing_rate: u32,
    /// The size of the backlog, and the longest wait in it.
    pub waiting: u32,
    pub waited_ms: Ms,
    /// The resource that the traffic exceeds, if the averages show one.
    pub limit: Option<Throughput>,
}

/// Returns an occurrence for each message of a reader's growing backlogs. The measurement must
/// already have the stalls.
pub(super) fn backlog(
    measurement: &Measurement<'_>,
    tally: &Tally,
    proof: Proof,
) -> Vec<Occurrence> {
    if (tally.peak_lag() as usize) < proof.least_lag() {
        return Vec::new();
    }

    let mut topics: BTreeMap<TopicId, Vec<Passage>> = BTreeMap::new();
    for one in Passage::all(measurement, tally) {
        topics.entry(one.queue.topic).or_default().push(one);
    }

    let mut occurrences = Vec::new();
    for passages in topics.values() {
        // The listener may have slowed down, or the traffic risen, for only a part of the run.
        let found = overload(measurement, tally, passages, None, proof).or_else(|| {
            overload(measurement, tally, passages, Some(rise(passages)?), Proof::Growth)
        });
        let Some((lag, waiting)) = found else { continue };

        let lag = Rc::new(lag);
        occurrences.extend(waiting.into_iter().map(|one| Occurrence {
            kind: SymptomKind::GrowingLag,
            group: Some(tally.group),
            consumer: tally.consumer,
            msg: one.msg,
            from_ms: one.stored_ms,
            until_ms: one.until_ms,
            is_ongoing: one.is_waiting,
            is_minor: false,
            evidence: vec![one.stored],
            detail: Detail::Backlog(Rc::clone(&lag)),
        }));
    }
    occurrences
}

/// Returns the lag that the traffic of a period, or else all of it, built up, with its messages.
fn overload(
    measurement: &Measurement<'_>,
    tally: &Tally,
    all: &[Passage],
    period: Option<RangeInclusive<Ms>>,
    proof: Proof,
) -> Option<(Lag, Vec<Passage>)> {
    let until_ms = measurement.observer.until_ms;
    let mut stored = all.to_vec();
    stored.retain(|one| period.as_ref().is_none_or(|period| period.contains(&one.stored_ms)));

    let from_ms = stored.iter().map(|one| one.stored_ms).min()?;
    let to_ms = stored.iter().map(|one| one.stored_ms).max()?;
    let period_ms = to_ms - from_ms;
    let lag_at = |at_ms| stored.iter().filter(|one| one.waits_at(at_ms)).count();
    let processed = stored.len() - lag_at(to_ms);
    let grows = (0..=PARTS)
        .map(|part| lag_at(from_ms + part * period_ms / PARTS))
        .is_sorted_by(|a, b| a < b);
    if period_ms < MIN_TRAFFIC_MS || processed == 0 || proof == Proof::Growth && !grows {
        return None;
    }

    let is_whole_run = period.is_none();
    let limit = match period {
        Some(period) => Throughput::during(measurement, tally, period),
        None => limit_of_traffic(measurement, tally, from_ms..=to_ms, proof),
    };
    let limit = limit.filter(|limit| {
        limit.is_overloaded() || proof == Proof::NoHeadroom && limit.lacks_headroom()
    });

    // The backlog of a queue that waited for something else belongs to that cause.
    let has_pauses = limit.as_ref().is_some_and(Throughput::is_limited_by_pauses);
    let limit_share = |waits: Waits| {
        let failures = if has_pauses { waits.share(WaitKind::Failures) } else { 0.0 };
        waits.share(WaitKind::Work) + failures
    };
    let mut queues: BTreeMap<_, Waits> = BTreeMap::new();
    for one in &stored {
        let waits = queues.entry(one.queue).or_default();
        *waits = *waits + one.waits(measurement, tally);
    }
    let is_all_work = limit_share(queues.values().copied().sum()) >= ALL_WORK;
    queues.retain(|_, waits| limit_share(*waits) >= MIN_LIMIT_SHARE);

    if limit.is_none() {
        // One endless call is work too, but it is a stall and no overload.
        let stalls = measurement
            .occurrences
            .iter()
            .filter_map(Occurrence::stall)
            .filter(|stall| stall.group == tally.group);
        let mut stalled_ms: BTreeMap<_, Ms> = BTreeMap::new();
        for stall in stalls {
            *stalled_ms.entry(stall.queue).or_default() += stall.within((from_ms, until_ms)).max(0);
        }
        queues
            .retain(|queue, _| stalled_ms.get(queue).is_none_or(|ms| 2 * ms < until_ms - from_ms));
    }

    let backlog_at = |at_ms| -> Vec<Passage> {
        all.iter()
            .filter(|one| one.waits_at(at_ms) && queues.contains_key(&one.queue))
            .copied()
            .collect()
    };
    let remaining = backlog_at(until_ms);
    let persists = remaining.iter().filter(|one| one.stored_ms <= to_ms).count() >= MANY;
    let waiting = if persists { remaining } else { backlog_at(to_ms) };
    let waited_ms = waiting.iter().map(|one| one.until_ms - one.stored_ms).max()?;

    let is_proved = match &limit {
        _ if proof != Proof::Growth => limit.is_some(),
        _ if waited_ms < LONG_WAIT_MS => false,
        // At the very limit of the capacity, a stall leaves a backlog that the traffic would not.
        Some(limit) => {
            let excess = (limit.rate - limit.capacity) * period_ms as f64 / 1_000.0;
            is_all_work || excess >= MIN_EXCESS_SHARE * lag_at(to_ms) as f64
        }
        None => is_all_work && is_whole_run && persists && period_ms >= LONG_MS,
    };
    if !is_proved || waiting.len() < proof.least_lag() {
        return None;
    }

    let per_minute = |count: usize| (count as Ms * 60_000 / period_ms) as u32;
    let lag = Lag {
        topic: all.first()?.queue.topic,
        arrival_rate: per_minute(stored.len()),
        processing_rate: per_minute(processed),
        waiting: waiting.len() as u32,
        waited_ms,
        limit,
    };
    Some((lag, waiting))
}

/// Returns the limit of the whole run. If other consumers run at its end than while the lag grew, it
/// is that of the traffic period.
fn limit_of_traffic(
    measurement: &Measurement<'_>,
    tally: &Tally,
    traffic: RangeInclusive<Ms>,
    proof: Proof,
) -> Option<Throughput> {
    let observer = &measurement.observer;
    let count = |period| usual_members(observer, tally, period).len();
    let end = observer.until_ms..=observer.until_ms;
    if proof == Proof::Growth && count(&end) > 0 && count(&traffic) != count(&end) {
        return Throughput::during(measurement, tally, traffic);
    }
    Throughput::of(measurement, tally.group)
}
