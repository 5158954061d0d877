//! Replays a run with a change, and finds the run's occurrences in the replay.

use std::collections::BTreeMap;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms};
use lockstep_sim::protocol::command::Label;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use crate::counterfactual::{with_change, Change};
use crate::diagnose::rules::{self, Attribution, Context};
use crate::diagnose::{Cause, SymptomKind};
use crate::index::FactIndex;
use crate::measure::{Detail, Measurement, Occurrence, Stall, MIN_STALL_MS};
use crate::summary::Summary;

/// The time by which an occurrence may shift in a replay and still be the same.
const TOLERANCE_MS: Ms = 1_000;
/// The part of a stall or of a peak lag that a replay must keep for it to be the same, in percent.
const SAME_PERCENT: Ms = 90;

/// The occurrences of a run by their kind, consumer group and message, which a replay shares.
type ByMessage = BTreeMap<(SymptomKind, Option<GroupId>, Label), Vec<usize>>;

/// The stalls of a run by their reader and queue, each with the index of its occurrence.
type ByQueue = BTreeMap<(GroupId, Option<ClientId>, MessageQueue), Vec<(usize, Stall)>>;

/// A run with a change, played until the same time.
pub(super) struct ChangedRun {
    session: Session,
    facts: FactIndex,
    until_ms: Ms,
}

impl ChangedRun {
    pub(super) fn play(run: &Measurement<'_>, change: &Change) -> Self {
        let until_ms = run.observer.until_ms;
        let mut session = with_change(run.session, change, until_ms);
        session.run_until(until_ms);

        Self { facts: FactIndex::of(session.facts()), session, until_ms }
    }

    pub(super) fn measure(&self) -> Measurement<'_> {
        Measurement::of(&self.session, &self.facts, self.until_ms)
    }
}

/// A replay beside its run.
pub(super) struct Replay<'a> {
    run: &'a Measurement<'a>,
    pub measurement: &'a Measurement<'a>,
    context: Context<'a>,
    /// The occurrences of the run, and of the replay.
    by_message: (ByMessage, ByMessage),
}

impl<'a> Replay<'a> {
    pub(super) fn new(run: &'a Measurement<'a>, measurement: &'a Measurement<'a>) -> Self {
        Self {
            run,
            measurement,
            context: Context::new(&measurement.observer, Some(measurement.session)),
            by_message: (by_message(run), by_message(measurement)),
        }
    }

    /// Returns the cause of an occurrence of the replay.
    pub(super) fn cause(&self, index: usize) -> Option<Attribution> {
        rules::attribute(&self.context, &self.measurement.occurrences[index])
    }

    /// Like [`Self::cause`], for what remains of an occurrence of the run. It has a cause, if only an
    /// unknown one, even if it is an idle period that is too short to be a symptom.
    pub(super) fn cause_of_rest(&self, index: usize) -> Option<Attribution> {
        let one = &self.measurement.occurrences[index];
        if one.is_minor && !is_idle(&one.detail) {
            return self.cause(index);
        }

        let listed = || Occurrence { is_minor: false, ..one.clone() };
        let cause = self.cause(index).or_else(|| rules::attribute(&self.context, &listed()));
        Some(cause.unwrap_or_else(|| Attribution::of(Cause::Unknown, [])))
    }

    /// Whether a cause, which refers to processes and messages by index, means the same in the run.
    pub(super) fn has_same_ids(&self) -> bool {
        let sizes = |measurement: &Measurement<'_>| {
            let world = measurement.session.world();
            (world.clients.len(), world.shared.messages.len())
        };
        sizes(self.run) == sizes(self.measurement)
    }

    /// Whether a consumer group's lag rises about as high as in the run.
    pub(super) fn keeps_peak_lag(&self, group: GroupId) -> bool {
        let name = &self.run.session.world().shared.group(group).name;
        let peak = |measurement: &Measurement<'_>| {
            let groups = Summary::measured(measurement).groups.into_iter();
            groups.filter(|one| one.group == *name).map(|one| Ms::from(one.figures.peak_lag)).max()
        };

        let peaks = peak(self.run).zip(peak(self.measurement));
        peaks.is_some_and(|(own, other)| other * 100 >= own * SAME_PERCENT)
    }

    /// Pairs the occurrences of the run with those of the replay that cover the same time.
    pub(super) fn counterparts(&self) -> BTreeMap<usize, usize> {
        let (of_run, replayed) = &self.by_message;
        let mut pairs = BTreeMap::new();

        for (key, own) in of_run {
            // If a message has fewer in the replay, it is unknown which of them the fault added.
            let Some(others) = replayed.get(key).filter(|others| others.len() >= own.len()) else {
                continue;
            };
            for (&index, &counterpart) in own.iter().zip(others) {
                let one = &self.run.occurrences[index];
                let other = &self.measurement.occurrences[counterpart];
                if (other.from_ms - one.from_ms).abs() <= TOLERANCE_MS && !is_smaller(other, one) {
                    pairs.insert(index, counterpart);
                }
            }
        }

        // A change can put another message at the head of a stalled queue.
        let replayed = by_queue(stalls(self.measurement, is_idle));
        for (index, own) in stalls(self.run, is_idle) {
            let Some(others) = replayed.get(&(own.group, own.consumer, own.queue)) else {
                continue;
            };
            let middle_ms = own.from_ms.midpoint(own.until_ms);
            let same = others.get(others.partition_point(|(_, other)| other.until_ms < middle_ms));

            let least_ms = (own.until_ms - own.from_ms) * SAME_PERCENT / 100;
            if let Some((counterpart, other)) = same {
                if other.within((own.from_ms, own.until_ms)) >= least_ms {
                    pairs.entry(index).or_insert(*counterpart);
                }
            }
        }
        pairs
    }

    /// Pairs occurrences of the run with those of the replay: a stall with one of the same queue that
    /// overlaps it, and a symptom without a duration with the same symptom of its message.
    pub(super) fn recurrences(&self) -> Vec<(usize, usize)> {
        let (of_run, replayed) = &self.by_message;
        let mut pairs = Vec::new();

        for (key, own) in of_run {
            let is_counted = !matches!(
                key.0,
                SymptomKind::Stalled | SymptomKind::GrowingLag | SymptomKind::Redelivered
            );
            let Some(others) = replayed.get(key).filter(|_| is_counted) else { continue };

            // A message can have a symptom several times. The one nearest in time is the same.
            for &index in own {
                let until_ms = self.run.occurrences[index].until_ms;
                let distance = |other: &&usize| {
                    (self.measurement.occurrences[**other].until_ms - until_ms).abs()
                };
                pairs.extend(others.iter().min_by_key(distance).map(|other| (index, *other)));
            }
        }

        let replayed = by_queue(stalls(self.measurement, holds_up_queue));
        for (index, own) in stalls(self.run, holds_up_queue) {
            let Some(others) = replayed.get(&(own.group, own.consumer, own.queue)) else {
                continue;
            };
            let first = others.partition_point(|(_, other)| other.until_ms <= own.from_ms);
            let overlapping =
                others[first..].iter().take_while(|(_, other)| other.from_ms < own.until_ms);

            let overlap_ms = |stall: &Stall| stall.within((own.from_ms, own.until_ms));
            let longest = overlapping.max_by_key(|(_, other)| overlap_ms(other));
            if let Some((other, _)) = longest.filter(|(_, one)| overlap_ms(one) >= MIN_STALL_MS) {
                pairs.push((index, *other));
            }
        }
        pairs
    }

    /// Iterates over the redeliveries of the run whose messages are redelivered in the replay too.
    pub(super) fn redeliveries(&self) -> impl Iterator<Item = usize> + '_ {
        let (of_run, replayed) = &self.by_message;
        let is_repeated = |index: &usize| {
            let detail = &self.measurement.occurrences[*index].detail;
            matches!(detail, Detail::Attempts { deliveries: 2.. })
        };

        let remaining = of_run.iter().filter(move |(key, _)| {
            replayed.get(key).is_some_and(|others| others.iter().any(is_repeated))
        });
        remaining.flat_map(|(_, own)| own.iter().copied())
    }

    /// Returns the index in the run of a fact of the replay.
    pub(super) fn same_fact(&self, index: u32) -> Option<u32> {
        let (run, replay) = (&self.run.observer, &self.measurement.observer);
        let (at_ms, fact) = (replay.at_ms(index), replay.fact(index));
        let is_same = |other: &Fact| match (fact, *other) {
            (Fact::CommandApplied { index: own }, Fact::CommandApplied { index: other }) => {
                replay.run.journal[own as usize] == run.run.journal[other as usize]
            }
            _ => fact == *other,
        };

        let mut simultaneous = run.facts(run.first_at(at_ms), run.first_at(at_ms + 1));
        simultaneous.find(|(_, other)| is_same(other)).map(|(index, _)| index)
    }
}

fn by_message(measurement: &Measurement<'_>) -> ByMessage {
    let shared = &measurement.session.world().shared;
    let mut all = ByMessage::new();
    for (index, one) in measurement.occurrences.iter().enumerate() {
        all.entry((one.kind, one.group, shared.label(one.msg))).or_default().push(index);
    }
    all
}

fn by_queue(stalls: impl Iterator<Item = (usize, Stall)>) -> ByQueue {
    let mut all = ByQueue::new();
    for (index, stall) in stalls {
        all.entry((stall.group, stall.consumer, stall.queue)).or_default().push((index, stall));
    }

    for stalls in all.values_mut() {
        stalls.order_by_key(|(_, stall)| stall.from_ms);
    }
    all
}

/// Iterates over some of the stalls of a run, each with the index of its occurrence.
fn stalls<'a>(
    measurement: &'a Measurement<'_>,
    is_wanted: fn(&Detail) -> bool,
) -> impl Iterator<Item = (usize, Stall)> + 'a {
    let all = measurement.occurrences.iter().enumerate();
    let wanted = all.filter(move |(_, one)| is_wanted(&one.detail));
    wanted.filter_map(|(index, one)| Some((index, one.stall()?)))
}

fn is_idle(detail: &Detail) -> bool {
    matches!(detail, Detail::Idle(_))
}

fn holds_up_queue(detail: &Detail) -> bool {
    matches!(detail, Detail::Idle(_) | Detail::Blocking { is_ordered: true, .. })
}

/// Whether an occurrence has fewer attempts than another, or ends sooner.
fn is_smaller(one: &Occurrence, other: &Occurrence) -> bool {
    match (&one.detail, &other.detail) {
        (Detail::Attempts { deliveries: own }, Detail::Attempts { deliveries: others }) => {
            own < others
        }
        _ => one.duration_ms().is_some() && one.until_ms + TOLERANCE_MS < other.until_ms,
    }
}
