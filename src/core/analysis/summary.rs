//! The figures of a run: what each consumer group processed, and what went wrong how often.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, Ms, MsgId};
use lockstep_sim::model::Blocking;
use lockstep_sim::processed::{Disorder, Mark, Tally};
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;

use crate::index::FactIndex;
pub use crate::measure::Account;
use crate::measure::{
    Backlog, BrokerLag, Detail, MIN_STALL_MS, Measurement, Occurrence, POISON, SymptomKind,
    Unstored, blocks_queue, broker_lags, is_retrying, mismatched_transactions, thread_count,
};
use crate::status::config_history;

/// Number of intervals of a lag series. Each contributes its lowest and its highest value.
const LAG_INTERVALS: Ms = 120;

/// The summary of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The end of the measured time, in ms.
    pub until_ms: Ms,
    /// The messages that applications passed to producers.
    pub sent: u32,
    /// Those of them that were never stored because the send failed.
    pub failed_sends: u32,
    /// Those that a broker stored although the producer reported a failure.
    pub unconfirmed_sends: u32,
    /// Those that waited 10 s or more in their producer.
    pub held_sends: u32,
    /// The longest of these waits, in ms.
    pub longest_send_wait_ms: Ms,
    /// The delayed messages that became available before their delivery time.
    pub early: u32,
    /// The delayed messages that were not available at their delivery time.
    pub late: u32,
    /// The transactional messages that got the opposite result to their local transaction.
    pub mismatched_transactions: u32,
    /// Whether the run reached a limit of the simulation, so that its outcome is unknown.
    pub is_cut_short: bool,
    /// One entry for each consumer group or, in broadcasting mode, each of its consumers.
    pub groups: Vec<GroupSummary>,
}

/// The figures of one consumer group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupSummary {
    /// The consumer group's name.
    pub group: String,
    /// In broadcasting mode, the consumer's name.
    pub consumer: Option<String>,
    /// The figures.
    pub figures: Figures,
    /// The lag from each time on. The series is thinned out, but keeps its peaks.
    pub lag: Vec<(Ms, u32)>,
    /// The time at which the lag first reached its peak.
    pub peak_lag_at_ms: Ms,
}

/// Counts and times of a consumer group, or of several.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Figures {
    /// The state of every message, from which `lost` and `waiting` derive.
    pub account: Account,
    /// Distinct messages with a successful listener call. Several sends of one label count once.
    pub processed: u32,
    /// Successful calls beyond the first for a label.
    pub duplicates: u32,
    /// Such calls that an idempotent listener ignored. They are not duplicates.
    pub deduplicated: u32,
    /// The duplicates that were processed after a later message of their message group.
    pub stale_duplicates: u32,
    /// Messages that violations of order name as the earlier one, in the store or in a listener.
    /// Reports show `disorder` instead.
    pub out_of_order: u32,
    /// The messages that were overtaken or overlapped.
    pub disorder: Disorder,
    /// Messages that a broker accepted and that were destroyed or skipped without being processed.
    pub lost: u32,
    /// Distinct messages moved to the dead-letter queue.
    pub dead_letters: u32,
    /// The lag at the end: stored messages that are neither processed, lost nor dead-lettered.
    pub waiting: u32,
    /// Those of them that only a consumer's cache still holds.
    pub waiting_in_cache_only: u32,
    /// The highest lag.
    pub peak_lag: u32,
    /// The lag that `mqadmin consumerProgress` would show at the end, which counts from the
    /// committed offsets. `None` in broadcasting mode, where the broker has no offsets.
    pub broker_lag: Option<u32>,
    /// The highest such lag.
    pub peak_broker_lag: Option<u32>,
    /// The longest time for which a queue had waiting messages and made no progress, in ms.
    pub longest_stall_ms: Ms,
    /// Whether a stall lasted 10 s or more, or was due to a message that failed five times.
    pub is_stalled: bool,
    /// Whether messages arrived faster than they were processed.
    pub is_lag_growing: bool,
    /// Whether many messages waited long, whatever the cause.
    pub has_backlog: bool,
    /// Whether a message is unfinished or pending for another reason than that it was just sent, or a
    /// consumer is still retrying one.
    pub is_held_up: bool,
    /// Whether a queue is blocked at the end: by a failing message, or because nothing consumes it.
    pub is_blocked: bool,
    /// The time from storing a message to the end of its first successful call.
    pub latency: Option<Latency>,
    /// The share of the usable threads' time spent in listener calls while there was traffic. An
    /// ordered consumer group can use one thread per queue.
    pub utilisation_percent: Option<u32>,
}

/// Percentiles of a latency by the nearest-rank method, in ms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are what their names say")]
pub struct Latency {
    pub p50_ms: Ms,
    pub p95_ms: Ms,
    pub p99_ms: Ms,
    pub max_ms: Ms,
}

impl Figures {
    /// Whether more messages are unfinished than traffic that lasts until the end leaves in flight.
    pub fn has_many_unfinished(&self) -> bool {
        self.waiting + self.account.pending > self.processed / 100
    }
}

impl Summary {
    /// Summarizes a session up to `until_ms` (at least the time of its last event). `index` must be
    /// up to date with the session's facts.
    pub fn of(session: &Session, index: &FactIndex, until_ms: Ms) -> Self {
        Self::measured(&Measurement::of(session, index, until_ms))
    }

    pub(crate) fn measured(measurement: &Measurement<'_>) -> Self {
        let mut by_group: BTreeMap<_, Vec<&Occurrence>> = BTreeMap::new();
        for one in &measurement.occurrences {
            by_group.entry(one.group).or_default().push(one);
        }
        let of = |group| by_group.get(&group).map_or(&[][..], Vec::as_slice);
        let (unstored, lags) = (Unstored::of(measurement), broker_lags(&measurement.observer));
        let group = |tally: &Tally| {
            let is_own =
                |one: &&Occurrence| one.consumer.is_none() || one.consumer == tally.consumer;
            let own: Vec<_> = of(Some(tally.group)).iter().copied().filter(is_own).collect();
            let broker_lag = tally.consumer.is_none().then(|| lags[tally.group.index()]);
            GroupSummary::of(measurement, tally, &own, of(None), &unstored, broker_lag)
        };
        let is_unconfirmed = |msg: &&MsgId| {
            let history = measurement.observer.history(**msg, None);
            let is_result =
                |fact: &Fact| matches!(fact, Fact::SendFailed { .. } | Fact::SendCompleted { .. });
            let result = history.all(is_result).next_back();
            history.accepted().is_some()
                && result.is_some_and(|result| {
                    matches!(measurement.observer.fact(result), Fact::SendFailed { .. })
                })
        };
        let count = |kind| of(None).iter().filter(|one| one.kind == kind).count() as u32;
        Self {
            until_ms: measurement.observer.until_ms,
            sent: measurement.session.world().shared.messages.len() as u32,
            failed_sends: count(SymptomKind::Refused),
            held_sends: measurement.scan.held_sends.len() as u32,
            longest_send_wait_ms: measurement.scan.held_sends.values().copied().max().unwrap_or(0),
            early: count(SymptomKind::Early),
            late: count(SymptomKind::Late),
            mismatched_transactions: mismatched_transactions(measurement).len() as u32,
            unconfirmed_sends: measurement.scan.unusual_sends.iter().filter(is_unconfirmed).count()
                as u32,
            is_cut_short: measurement.session.reached_limit().is_some(),
            groups: measurement.tallies.iter().map(group).collect(),
        }
    }

    /// Whether the run got far enough for the absence of symptoms to mean that all is well.
    pub fn is_conclusive(&self) -> bool {
        let is_open = |figures: &Figures| {
            figures.is_held_up || figures.has_many_unfinished() || figures.account.unaccounted > 0
        };
        !self.is_cut_short && !self.groups.iter().any(|group| is_open(&group.figures))
    }

    /// Returns the sums of the counts over all consumer groups, and the maxima of the other figures.
    pub fn total(&self) -> Figures {
        let add = |a: Figures, b: Figures| Figures {
            account: a.account + b.account,
            processed: a.processed + b.processed,
            duplicates: a.duplicates + b.duplicates,
            stale_duplicates: a.stale_duplicates + b.stale_duplicates,
            deduplicated: a.deduplicated + b.deduplicated,
            out_of_order: a.out_of_order + b.out_of_order,
            disorder: a.disorder + b.disorder,
            lost: a.lost + b.lost,
            dead_letters: a.dead_letters + b.dead_letters,
            waiting: a.waiting + b.waiting,
            waiting_in_cache_only: a.waiting_in_cache_only + b.waiting_in_cache_only,
            peak_lag: a.peak_lag.max(b.peak_lag),
            broker_lag: [a.broker_lag, b.broker_lag].into_iter().flatten().reduce(|a, b| a + b),
            peak_broker_lag: a.peak_broker_lag.max(b.peak_broker_lag),
            longest_stall_ms: a.longest_stall_ms.max(b.longest_stall_ms),
            is_stalled: a.is_stalled || b.is_stalled,
            is_lag_growing: a.is_lag_growing || b.is_lag_growing,
            has_backlog: a.has_backlog || b.has_backlog,
            is_held_up: a.is_held_up || b.is_held_up,
            is_blocked: a.is_blocked || b.is_blocked,
            latency: [a.latency, b.latency].into_iter().flatten().max_by_key(|one| one.p99_ms),
            utilisation_percent: a.utilisation_percent.max(b.utilisation_percent),
        };
        self.groups.iter().map(|group| group.figures).fold(Figures::default(), add)
    }
}

impl GroupSummary {
    /// `own` are the occurrences in the consumer group, and `sending` those on the send path.
    fn of(
        measurement: &Measurement<'_>,
        tally: &Tally,
        own: &[&Occurrence],
        sending: &[&Occurrence],
        unstored: &Unstored,
        broker_lag: Option<BrokerLag>,
    ) -> Self {
        let account = Account::of(measurement, tally, own, unstored);
        let Measurement { session, observer, .. } = measurement;
        let distinct = |messages: &mut dyn Iterator<Item = MsgId>| {
            messages.collect::<BTreeSet<_>>().len() as u32
        };
        let is_reordered = |one: &&&Occurrence| one.kind == SymptomKind::Reordered;
        let mut stored_late: BTreeSet<MsgId> =
            sending.iter().filter(is_reordered).map(|one| one.msg).collect();
        let read = tally
            .entries
            .iter()
            .map(|entry| entry.msg)
            .chain(tally.waiting.iter().map(|(msg, _)| *msg));
        let stored_late = read.filter(|msg| stored_late.remove(msg));
        let lag =
            tally.lag.iter().map(|(event, lag)| (session.event_at(*event).unwrap_or(0), *lag));
        let lag: Vec<(Ms, u32)> = lag.collect();
        let (peak_lag_at_ms, peak_lag) =
            lag.iter().copied().rev().max_by_key(|(_, lag)| *lag).unwrap_or_default();
        let longest_stall_ms = measurement.longest_stall_ms(tally);
        let figures = Figures {
            account,
            processed: tally.processed().filter(|entry| entry.other_send.is_none()).count() as u32,
            duplicates: tally.marked(Mark::Repeated).count() as u32,
            stale_duplicates: tally.stale_duplicates,
            deduplicated: tally.marked(Mark::Deduplicated).count() as u32,
            out_of_order: distinct(
                &mut own.iter().filter(is_reordered).map(|one| one.msg).chain(stored_late),
            ),
            disorder: tally.disorder.iter().fold(Disorder::default(), |sum, (_, one)| sum + *one),
            lost: account.lost + account.skipped,
            dead_letters: distinct(&mut tally.marked(Mark::DeadLettered).map(|entry| entry.msg)),
            waiting: account.unfinished,
            waiting_in_cache_only: tally.cache_only.min(account.unfinished),
            peak_lag,
            broker_lag: broker_lag.map(|lag| lag.at_end),
            peak_broker_lag: broker_lag.map(|lag| lag.peak),
            longest_stall_ms,
            is_stalled: longest_stall_ms >= MIN_STALL_MS
                || own
                    .iter()
                    .any(|one| matches!(one.detail, Detail::Blocking { failures: POISON.., .. })),
            is_lag_growing: own.iter().any(|one| one.kind == SymptomKind::GrowingLag),
            has_backlog: Backlog::exists(measurement, tally),
            is_held_up: account.unfinished + account.pending > 0
                && unstored.holds_up(measurement, tally)
                || is_retrying(observer, tally.group),
            is_blocked: own.iter().any(|one| blocks_queue(observer, one)),
            latency: latency(measurement, tally),
            utilisation_percent: utilisation(measurement, tally, &lag),
        };
        Self {
            group: session.world().shared.group(tally.group).name.clone(),
            consumer: tally.consumer.map(|client| observer.name(client).to_owned()),
            figures,
            lag: thinned(&lag),
            peak_lag_at_ms,
        }
    }
}

fn latency(Measurement { observer, scan, .. }: &Measurement<'_>, tally: &Tally) -> Option<Latency> {
    let times = tally
        .processed()
        .filter_map(|entry| Some(entry.at_ms - observer.at_ms(scan.stored(entry.msg)?.0)));
    let mut times: Vec<Ms> = times.collect();
    times.order();
    let max_ms = *times.last()?;
    let [p50_ms, p95_ms, p99_ms] =
        [50, 95, 99].map(|percent| times[(times.len() * percent).div_ceil(100) - 1]);
    Some(Latency { p50_ms, p95_ms, p99_ms, max_ms })
}

/// Traffic lasts from the first stored message until the lag is gone, or else to the present.
fn utilisation(
    Measurement { observer, scan, .. }: &Measurement<'_>,
    tally: &Tally,
    lag: &[(Ms, u32)],
) -> Option<u32> {
    let (run, shared) = (&observer.run, &observer.run.world.shared);
    let (from_ms, last) = (lag.first()?.0, *lag.last()?);
    let until_ms = if last.1 == 0 {
        last.0.max(tally.entries.last().map_or(0, |entry| entry.at_ms))
    } else {
        observer.until_ms
    };
    let is_own = |client: ClientId| {
        (observer.group_of(client), observer.broadcast_consumer(client))
            == (tally.group, tally.consumer)
    };
    let group = shared.group(tally.group);
    let is_serial = config_history::is_ordered_at(run, tally.group, run.facts.len())
        && shared.model.blocking == Blocking::Queue
        && !group.pop.accelerator;
    let topics = group.subscriptions.iter().map(|one| one.topic);
    let topics = topics.filter(|topic| shared.names.topics[topic.index()].usage == TopicUse::User);
    let queues: usize = topics.map(|topic| shared.names.read_queues(topic).len()).sum();
    let most = if is_serial { queues as Ms } else { Ms::MAX };
    let (mut threads, mut since_ms, mut capacity_ms, mut busy_ms) = (0, from_ms, 0, 0);
    for (index, fact) in observer.incidents(0, u32::MAX) {
        let (client, sign) = match fact {
            Fact::ConsumerStarted { client } if is_own(client) => (client, 1),
            Fact::ConsumerStopped { client, how } if how != StopKind::Hang && is_own(client) => {
                (client, -1)
            }
            _ => continue,
        };
        let at_ms = observer.at_ms(index).clamp(from_ms, until_ms);
        capacity_ms += most.min(threads) * (at_ms - std::mem::replace(&mut since_ms, at_ms));
        threads += sign * thread_count(observer.process(client));
        busy_ms += sign.max(0) * scan.work[client.index()].busy_ms;
    }
    capacity_ms += most.min(threads) * (until_ms - since_ms);
    // Calls that outlive their process or their queue may exceed the capacity.
    (capacity_ms > 0).then(|| ((200 * busy_ms + capacity_ms) / (2 * capacity_ms)).min(100) as u32)
}

/// Keeps the lowest and the highest value of each interval, and the last value.
fn thinned(series: &[(Ms, u32)]) -> Vec<(Ms, u32)> {
    let interval_ms = series.last().map_or(0, |last| last.0) / LAG_INTERVALS + 1;
    let mut kept = Vec::new();
    for part in series.chunk_by(|a, b| a.0 / interval_ms == b.0 / interval_ms) {
        let indices = || 0..part.len();
        let (low, high) = (
            indices().rev().min_by_key(|i| part[*i].1),
            indices().rev().max_by_key(|i| part[*i].1),
        );
        // A value holds until the next one, so an interval also keeps its last before a pause.
        let chosen: BTreeSet<usize> = low.into_iter().chain(high).chain([part.len() - 1]).collect();
        kept.extend(chosen.into_iter().map(|index| part[index]));
    }
    kept
}

#[cfg(test)]
mod tests {
    use lockstep_scenario::{load, play};

    use super::*;
    use crate::index::FactIndex;

    #[test]
    fn a_forgotten_message_is_not_taken_for_a_filtered_one() {
        let source = "topic t 1 queue\ngroup g reads t tagged paid orderly\nproducer p selects by hash\n\
                      consumer c in g\nat 3s p sends A1 A2 tag paid\nat 4s p sends B1 tag other\n";
        let program = load(source).unwrap();
        let session = play(&program);
        let index = FactIndex::of(session.facts());
        let mut measurement = Measurement::of(&session, &index, program.until_ms);
        assert!(Summary::measured(&measurement).is_conclusive());

        measurement.tallies[0].entries.pop();
        let summary = Summary::measured(&measurement);
        let Account { processed, filtered, unaccounted, .. } = summary.total().account;
        assert_eq!([processed, filtered, unaccounted], [1, 1, 1]);
        assert!(!summary.is_conclusive());
    }
}
