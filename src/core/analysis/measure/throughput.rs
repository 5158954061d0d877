//! The resource that limits a consumer group's throughput, from the measured work per message and
//! the measured spread of the messages.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::model::Blocking;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::processed::Tally;
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::rules::allocate::averagely;

use super::{Detail, MIN_STALL_MS, Measurement, Observer, POISON, thread_count};
use crate::status::config_history;

/// The least traffic that has a meaningful rate.
const MIN_TRAFFIC_MS: Ms = 5_000;
const MIN_MESSAGES: usize = 20;
/// The time over which a shorter burst is averaged.
const MIN_BURST_MS: Ms = 1_000;
/// A wait that is longer than a rebalance interval.
const UNREAD_MS: Ms = 25_000;
/// The share of the busiest queue's messages from which one message group is what limits it.
const DOMINANT: f64 = 0.8;
/// The same for a message group that is overloaded by itself. Below it, smaller groups gain little.
const SUBSTANTIAL: f64 = 1.0 / 3.0;

/// The share of the capacity that a plan should leave in use. One run only estimates the capacity.
pub(crate) const MAX_LOAD: f64 = 0.75;

/// The ratio to the mean call from which the calls in a queue are slower by more than chance.
const SLOWER: f64 = 1.5;

/// The ratio of the median call to the run's first calls from which the calls have become slower.
const SLOWDOWN: Ms = 2;

/// The number of instants of a period at which its consumers are counted.
const MEMBER_SAMPLES: Ms = 5;

/// A resource that limits throughput.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Bottleneck {
    /// The busiest queue, which is processed one call at a time.
    Queues,
    /// The threads of the busiest consumer.
    Threads,
    /// This message group, which is processed one call at a time however many queues there are.
    MessageGroup(String),
    /// This many queues have messages, of which none was finished. The capacity is 0.
    UnreadQueues(u32),
}

/// The traffic of a consumer group and the most that it can sustain.
#[derive(Clone, Debug, PartialEq)]
pub struct Throughput {
    /// The messages per second while there was traffic, with the sends that failed in an outage.
    pub rate: f64,
    /// The rate at which the bottleneck is always busy.
    pub capacity: f64,
    /// The resource that is saturated first.
    pub bottleneck: Bottleneck,
    /// The share of the messages that goes through the bottleneck, from 0 to 1.
    pub share: f64,
    /// The mean time for which a message occupies it, in ms. For a queue or a message group, this
    /// includes the pauses after failures.
    pub service_ms: f64,
    /// The part of `service_ms` that is spent in pauses after failures.
    pub pause_ms: f64,
    /// The 4.x consumers that get no queue.
    pub idle_consumers: u32,
    /// The part of the run that the figures describe, in ms; `None` for all of it.
    pub period: Option<RangeInclusive<Ms>>,
    /// The mean time of the run's first calls, if most of the later ones take several times as long.
    pub(crate) earlier_call_ms: Option<Ms>,
}

// No figure is NaN.
impl Eq for Throughput {}

impl Throughput {
    /// Whether the traffic exceeds the capacity only, or mostly, because of the pauses after failures.
    pub fn is_limited_by_pauses(&self) -> bool {
        let busy_share = 1.0 - self.pause_ms / self.service_ms;
        let is_mostly_paused = 2.0 * self.pause_ms > self.service_ms;
        let is_decisive = self.rate * busy_share <= self.capacity || is_mostly_paused;
        self.pause_ms > 0.0 && self.rate > self.capacity && is_decisive
    }

    /// Returns the time that calls took at first, if the traffic exceeds the capacity only because
    /// they have become slower.
    pub fn usual_call_ms(&self) -> Option<Ms> {
        let sufficed = |ms: &Ms| self.rate * *ms as f64 <= self.capacity * self.service_ms;
        self.earlier_call_ms.filter(|ms| sufficed(ms) && !self.is_limited_by_pauses())
    }

    /// Whether the consumers are working, and get more than they can process.
    pub(crate) fn is_overloaded(&self) -> bool {
        self.capacity > 0.0 && self.rate > self.capacity
    }

    pub(crate) fn lacks_headroom(&self) -> bool {
        self.capacity > 0.0 && self.rate > MAX_LOAD * self.capacity
    }

    pub(crate) fn of(measurement: &Measurement<'_>, group: GroupId) -> Option<Self> {
        let limit = Self::of_resources(measurement, measurement.first_tally(group)?, None)?;
        let unread = unread_queues(measurement, group);
        let names = &measurement.observer.run.world.shared.names;
        let is_readable = |queue: &MessageQueue| names.read_queues(queue.topic).contains(queue);
        // Busy threads also leave queues unread.
        if unread.is_empty() || limit.rate > limit.capacity && unread.iter().all(is_readable) {
            return Some(limit);
        }
        let bottleneck = Bottleneck::UnreadQueues(unread.len() as u32);
        Some(Self {
            capacity: 0.0,
            bottleneck,
            share: 0.0,
            service_ms: 0.0,
            pause_ms: 0.0,
            ..limit
        })
    }

    /// Returns the limit behind a consumer group's growing lag, or else that of the whole run.
    pub(crate) fn tightest(measurement: &Measurement<'_>, group: GroupId) -> Option<Self> {
        let of_backlog = measurement.occurrences.iter().find_map(|one| match &one.detail {
            Detail::Backlog(lag) if one.group == Some(group) => lag.limit.clone(),
            _ => None,
        });
        of_backlog.or_else(|| Self::of(measurement, group))
    }

    /// Compares the messages that were stored in a period with the work for those finished in it.
    pub(crate) fn during(
        measurement: &Measurement<'_>,
        tally: &Tally,
        period: RangeInclusive<Ms>,
    ) -> Option<Self> {
        Self::of_resources(measurement, tally, Some(period))
    }

    fn of_resources(
        measurement: &Measurement<'_>,
        tally: &Tally,
        period: Option<RangeInclusive<Ms>>,
    ) -> Option<Self> {
        let Measurement { observer, scan, .. } = measurement;
        let (run, shared, group) = (&observer.run, &observer.run.world.shared, tally.group);
        let is_in_period = |at_ms: Ms| period.as_ref().is_none_or(|range| range.contains(&at_ms));
        let finished = tally.first_entries().into_iter();
        let messages = finished.map(|e| e.msg).chain(tally.waiting.iter().map(|(msg, _)| *msg));
        let (mut queues, mut keys) = (BTreeMap::<_, f64>::new(), BTreeMap::<_, f64>::new());
        let mut times = Vec::new();
        for (msg, (stored, queue)) in messages.filter_map(|msg| Some((msg, scan.stored(msg)?))) {
            if !is_in_period(observer.at_ms(stored)) {
                continue;
            }
            *queues.entry(queue).or_insert(0.0) += 1.0;
            if let Some(key) = shared.message_group(msg) {
                *keys.entry(key).or_insert(0.0) += 1.0;
            }
            times.push(observer.at_ms(stored));
        }
        let period_ms = (times.iter().max()? - times.iter().min()?).max(MIN_BURST_MS);
        let members = run.world.clients.iter().filter(|process| {
            process.group() == group && observer.broadcast_consumer(process.id()) == tally.consumer
        });
        let is_member = |client| members.clone().any(|member| member.id() == client);

        let stalled = stalled_messages(measurement, group);
        let mut sample = sample(tally, &stalled, period.as_ref());

        // A few calls that are long enough to be a stall would distort the mean.
        let work_ms = |msg: &MsgId| scan.work_ms((group, tally.consumer), *msg);
        if 2 * sample.iter().filter(|msg| work_ms(msg) >= MIN_STALL_MS).count() < sample.len()
            && period.is_some()
        {
            sample.retain(|msg| work_ms(msg) < MIN_STALL_MS);
        }
        let earlier_call_ms = faster_start_ms(tally, &sample, work_ms);
        let busy_ms: Ms = sample.iter().map(work_ms).sum();
        let (count, finished) = (times.len() as f64, sample.len() as f64);
        if period.is_none() && period_ms < MIN_TRAFFIC_MS
            || times.len() < MIN_MESSAGES
            || busy_ms == 0
        {
            return None;
        }

        // One message in each queue recovers at the end of an outage, and is part of that outage.
        let mut retried = sample;
        retried.retain(|msg| scan.irregular.contains(&(*msg, group)));
        if retried.len() <= stalled.len().max(queues.len()) {
            retried.clear();
        }
        let (waits_ms, back_off_ms) = pauses_ms(measurement, group, |client, msg| {
            retried.contains(&msg) && is_member(client)
        });
        let call_ms = (busy_ms + back_off_ms) as f64 / finished;
        let serial_ms = call_ms + waits_ms as f64 / finished;
        let offered = count + sends_in_outages(measurement, group, times) as f64;
        let limit = |bottleneck, messages: f64, service_ms: f64, servers: f64| Self {
            rate: (offered - 1.0) * 1_000.0 / period_ms as f64,
            capacity: servers * 1_000.0 / (service_ms * messages / count),
            bottleneck,
            share: messages / count,
            service_ms,
            pause_ms: service_ms - call_ms,
            idle_consumers: 0,
            period: period.clone(),
            earlier_call_ms,
        };

        // The consumers that run in the period or at the end or, if none does, the last process of each.
        let latest = |p: &&Process| shared.names.client(observer.name(p.id())) == Some(p.id());
        let last_processes = members.clone().filter(latest).collect();
        let time = period.clone().unwrap_or(observer.until_ms..=observer.until_ms);
        let mut members = usual_members(observer, tally, &time);
        if members.is_empty() {
            members = last_processes;
        }
        let threads = members.iter().map(|process| thread_count(process)).sum::<Ms>().max(1) as f64;
        let by_threads = match members.iter().all(|process| process.classic().is_some()) {
            // A classic consumer has only its own queues.
            true => {
                let mut loads = vec![0.0; members.len().max(1)];
                let mut most_queues = 0;
                for topic in shared.group(group).subscriptions.iter().map(|one| one.topic) {
                    let all = shared.names.read_queues(topic);
                    let members = loads.len();
                    most_queues = most_queues.max(all.len());
                    for (index, load) in loads.iter_mut().enumerate() {
                        let own = averagely(&all, members, index).iter();
                        *load += own.filter_map(|queue| queues.get(queue)).sum::<f64>();
                    }
                }
                // The messages of a queue that was removed since were work too.
                let busiest = loads.iter().copied().fold(count / loads.len() as f64, f64::max);
                Self {
                    idle_consumers: loads.len().saturating_sub(most_queues) as u32,
                    ..limit(Bottleneck::Threads, busiest, call_ms, threads / loads.len() as f64)
                }
            }
            false => limit(Bottleneck::Threads, count, call_ms, threads),
        };
        if !config_history::is_ordered_at(run, group, run.facts.len()) {
            return Some(by_threads);
        }
        let is_serial =
            shared.model.blocking == Blocking::Queue && !shared.group(group).pop.accelerator;
        let busiest = queues.values().copied().fold(1.0, f64::max);
        // A queue of a slow consumer can be saturated before the one with the most messages.
        let slow_queues = queues.iter().filter_map(|(queue, messages)| {
            let work = scan.queue_work.get(&(group, *queue))?;
            let own_ms = work.busy_ms as f64 / f64::from(work.messages);
            let is_slow = period.is_none()
                && work.messages as usize >= MIN_MESSAGES
                && own_ms > SLOWER * call_ms;
            let pause_ms = serial_ms - call_ms;
            is_slow.then(|| Self {
                pause_ms,
                ..limit(Bottleneck::Queues, *messages, own_ms + pause_ms, 1.0)
            })
        });
        let by_queue = slow_queues
            .chain([limit(Bottleneck::Queues, busiest, serial_ms, 1.0)])
            .min_by(|a, b| a.capacity.total_cmp(&b.capacity))
            .filter(|_| is_serial);
        let hottest = keys.into_iter().max_by(|a, b| a.1.total_cmp(&b.1));
        // A message group that is spread over several queues is not processed serially.
        let by_key = hottest.filter(|(_, messages)| *messages <= busiest).map(|(key, messages)| {
            let name = shared.names.series[key.index()].name.clone();
            limit(Bottleneck::MessageGroup(name), messages, serial_ms, 1.0)
        });
        let serial = match (by_queue, by_key) {
            (Some(queue), Some(key))
                if key.share >= DOMINANT * queue.share
                    || key.share >= SUBSTANTIAL * queue.share
                        && key.rate > key.capacity
                        && !key.is_limited_by_pauses() =>
            {
                Some(Self { capacity: queue.capacity, ..key })
            }
            (queue, key) => queue.or(key),
        };
        let serial = serial.filter(|serial| serial.capacity <= by_threads.capacity);
        Some(Self { idle_consumers: by_threads.idle_consumers, ..serial.unwrap_or(by_threads) })
    }
}

/// Returns the processes of a tally's reader that run in a period. If they change, it takes an
/// instant at which their number is the median.
pub(super) fn usual_members<'a>(
    observer: &Observer<'a>,
    tally: &Tally,
    period: &RangeInclusive<Ms>,
) -> Vec<&'a Process> {
    let is_member = |client| {
        observer.group_of(client) == tally.group
            && observer.broadcast_consumer(client) == tally.consumer
    };

    let mut running = BTreeSet::new();
    let mut samples = Vec::new();
    let mut from = 0;
    for sample in 1..=MEMBER_SAMPLES {
        let at_ms =
            period.start() + (period.end() - period.start()) * sample / (MEMBER_SAMPLES + 1);
        let until = observer.first_at(at_ms + 1);
        for (_, fact) in observer.incidents(from, until) {
            match fact {
                Fact::ConsumerStarted { client } if is_member(client) => _ = running.insert(client),
                Fact::ConsumerStopped { client, how } if how != StopKind::Hang => {
                    running.remove(&client);
                }
                _ => {}
            }
        }
        from = until;
        samples.push(running.clone());
    }

    samples.order_by_key(BTreeSet::len);
    let median = &samples[samples.len() / 2];
    median.iter().map(|client| &observer.run.world.clients[client.index()]).collect()
}

/// Counts the failed sends in the pauses between the times at which a group's messages were stored.
/// Without them, an outage would hide an overload.
fn sends_in_outages(
    measurement: &Measurement<'_>,
    group: GroupId,
    mut stored_ms: Vec<Ms>,
) -> usize {
    let shared = &measurement.observer.run.world.shared;
    stored_ms.order();

    let is_in_pause = |at_ms: Ms| {
        let next = stored_ms.partition_point(|ms| *ms < at_ms);
        (1..stored_ms.len()).contains(&next)
            && stored_ms[next] - stored_ms[next - 1] >= MIN_TRAFFIC_MS
    };
    let is_read = |topic| {
        shared
            .group(group)
            .subscriptions
            .iter()
            .any(|one| one.topic == topic && one.tags.is_empty())
    };

    let failed =
        measurement.occurrences.iter().filter(|one| matches!(one.detail, Detail::Refused(_)));
    failed
        .map(|one| shared.message(one.msg))
        .filter(|message| is_read(message.topic) && is_in_pause(message.built_ms))
        .count()
}

/// Returns the messages that kept failing. Each is a symptom of its own, and says nothing about
/// the rate of the others.
fn stalled_messages(measurement: &Measurement<'_>, group: GroupId) -> BTreeSet<MsgId> {
    let own = measurement.occurrences.iter().filter(|one| one.group == Some(group));
    let stalled = own.filter(|one| {
        matches!(one.detail, Detail::Blocking { failures: POISON.., .. } | Detail::Dead)
    });
    stalled.map(|one| one.msg).collect()
}

/// Returns the ordinary messages that were processed in a period. Few may finish during a burst, so
/// the next ones complete the sample.
fn sample(
    tally: &Tally,
    stalled: &BTreeSet<MsgId>,
    period: Option<&RangeInclusive<Ms>>,
) -> BTreeSet<MsgId> {
    let period = period.unwrap_or(&(0..=Ms::MAX));
    let mut sample = BTreeSet::new();
    for entry in tally.processed().skip_while(|entry| entry.at_ms < *period.start()) {
        if entry.at_ms > *period.end() && sample.len() >= MIN_MESSAGES {
            break;
        }
        if !stalled.contains(&entry.msg) {
            sample.insert(entry.msg);
        }
    }
    sample
}

/// Returns the mean work for the first messages of a run, if that for most of `sample` is far more.
fn faster_start_ms(
    tally: &Tally,
    sample: &BTreeSet<MsgId>,
    work_ms: impl Fn(&MsgId) -> Ms,
) -> Option<Ms> {
    // Creation order, because the first to finish would be the fastest.
    let processed: BTreeSet<MsgId> = tally.processed().map(|entry| entry.msg).collect();
    let first: Vec<Ms> = processed.iter().take(MIN_MESSAGES / 2).map(&work_ms).collect();
    let usual_ms = first.iter().sum::<Ms>().checked_div(first.len() as Ms)?.max(1);

    let least_ms = (SLOWDOWN * usual_ms).max(first.iter().max()? + 1);
    let slower = sample.iter().filter(|msg| work_ms(msg) >= least_ms).count();
    (2 * slower > sample.len()).then_some(usual_ms)
}

/// Returns the queues in which a message has waited long, and none was finished.
fn unread_queues(measurement: &Measurement<'_>, group: GroupId) -> BTreeSet<MessageQueue> {
    let Measurement { observer, scan, tallies, .. } = measurement;
    let mut unread = BTreeSet::new();
    for tally in tallies.iter().filter(|tally| tally.group == group) {
        let finished = tally.entries.iter().filter_map(|entry| scan.stored(entry.msg));
        let read: BTreeSet<MessageQueue> = finished.map(|(_, queue)| queue).collect();
        let waiting = tally.waiting.iter().filter_map(|(msg, _)| scan.stored(*msg));
        unread.extend(waiting.filter_map(|(stored, queue)| {
            let is_old = observer.until_ms - observer.at_ms(stored) >= UNREAD_MS;
            (is_old && !read.contains(&queue)).then_some(queue)
        }));
    }
    unread
}

/// Returns the time for which a group's ordered messages waited for their next attempt, and the time
/// for which its listeners waited between their own retries, in ms.
fn pauses_ms(
    Measurement { observer, .. }: &Measurement<'_>,
    group: GroupId,
    counts: impl Fn(ClientId, MsgId) -> bool,
) -> (Ms, Ms) {
    let max_attempts =
        u32::from(observer.run.world.shared.names.listener_options(group).max_attempts);
    let (mut failed, mut waits_ms, mut back_off_ms) = (BTreeMap::new(), 0, 0);
    // The end of the latest pause in each queue. A later attempt has waited for something else.
    let mut resumes_ms = BTreeMap::new();

    for record in observer.run.facts {
        match record.fact {
            Fact::QueueSuspended { client, queue, until_ms, .. }
            | Fact::Pop(PopFact::AttemptFailed { client, queue, next_ms: until_ms, .. })
                if observer.group_of(client) == group =>
            {
                resumes_ms.insert(queue, until_ms);
            }
            Fact::HandlingEnded { client, msg, outcome, .. }
                if !matches!(outcome, Outcome::Success | Outcome::Commit)
                    && counts(client, msg) =>
            {
                failed.insert(msg, record.at_ms);
            }
            Fact::HandlingStarted { client, queue, msg, attempt, .. }
                if failed.contains_key(&msg) && counts(client, msg) =>
            {
                let failed_ms = failed.remove(&msg).unwrap_or(record.at_ms);
                let end_ms = resumes_ms.get(&queue).copied().filter(|ms| *ms > failed_ms);
                let pause_ms = end_ms.unwrap_or(Ms::MAX).min(record.at_ms) - failed_ms;
                let is_own_retry = attempt.saturating_sub(1) % max_attempts != 0;
                *if is_own_retry { &mut back_off_ms } else { &mut waits_ms } += pause_ms;
            }
            _ => {}
        }
    }
    (waits_ms, back_off_ms)
}
