//! The result of a run, reduced to what the verification of a change compares.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::protocol::command::Label;
use lockstep_sim::protocol::fact::Fact;

use super::Scope;
use crate::counterfactual::safety::PoisonMessages;
use crate::diagnose::cause::Key;
use crate::diagnose::grouping::Bucket;
use crate::diagnose::{RemedyEffect, SymptomKind};
use crate::measure::{Detail, LONG_STALL_MS, Measurement, Occurrence, Throughput};
use crate::summary::Summary;

/// The number of further unfinished messages, or of further hindered sends, that is a backlog.
const BACKLOG: u32 = 20;
/// The wait in its producer from which a send of a steady load is hindered.
const SEND_WAIT_MS: Ms = 2_000;
/// The least change of the longest stall that counts as an effect. Reports round long stalls to it.
const STALL_TOLERANCE_MS: Ms = 1_000;

/// The size of an occurrence: its duration if it is a stall.
fn weight(one: &Occurrence) -> i64 {
    if one.is_stall() { one.until_ms - one.from_ms } else { 1 }
}

/// Counts the sends that report a failure, wait long in their producer or are still there at the end.
fn hindered_sends(measurement: &Measurement<'_>) -> u32 {
    let observer = &measurement.observer;
    let shared = &observer.run.world.shared;
    let mut is_hindered = vec![None; shared.messages.len()];

    for (index, fact) in observer.facts(0, u32::MAX) {
        match fact {
            Fact::SendStarted { msg, .. } | Fact::MessageStored { msg, .. } => {
                // Unlike the wait within a burst, that of a steady load grows with the run.
                let built_ms = shared.message(msg).built_ms;
                let is_burst = msg.0 > 0 && shared.message(MsgId(msg.0 - 1)).built_ms == built_ms;
                let limit_ms = if is_burst { LONG_STALL_MS } else { SEND_WAIT_MS };
                is_hindered[msg.index()]
                    .get_or_insert(observer.at_ms(index) - built_ms >= limit_ms);
            }
            Fact::SendFailed { msg, .. } => is_hindered[msg.index()] = Some(true),
            _ => {}
        }
    }
    is_hindered.iter().filter(|one| one.unwrap_or(true)).count() as u32
}

/// Returns the sum of the times at which listener calls end, which a shorter stall changes.
fn call_times_ms(measurement: &Measurement<'_>) -> i64 {
    let facts = measurement.session.facts().iter();
    let ends = facts.filter(|record| matches!(record.fact, Fact::HandlingEnded { .. }));
    ends.fold(0, |sum: i64, record| sum.wrapping_add(record.at_ms))
}

/// The result of a run, as far as verification compares it.
pub(super) struct Outcome {
    /// For each finding, the weights of its occurrences by kind.
    findings: Vec<(Key, Vec<(SymptomKind, i64)>)>,
    /// The amount of each kind of symptom, as in [`RemedyEffect`].
    amounts: Vec<(SymptomKind, i64)>,
    /// The first pair that is out of order in each series, in the store or in a consumer group.
    inversions: Vec<(bool, [Label; 2])>,
    /// The findings of the original run whose examples are no smaller in this one.
    pub same_examples: Vec<Key>,
    /// The number of dead letters that are not poison messages.
    good_dead_letters: usize,
    /// The names of the consumer groups with a growing lag.
    lagging: BTreeSet<String>,
    hindered_sends: u32,
    /// The number of times that a message overtakes another.
    overtakings: u32,
    call_times_ms: i64,
    pub summary: Summary,
    pub throughputs: BTreeMap<GroupId, Throughput>,
    /// Whether a guarantee is violated that held in the original run.
    pub has_new_violation: bool,
    /// Whether the traffic still exceeds the capacity of a group whose lag grew in the original run.
    pub is_overloaded: bool,
    /// Whether a group is near its capacity, unlike in the original run.
    pub has_lost_headroom: bool,
    /// Whether it models another release than the original run.
    pub has_other_release: bool,
}

fn add(totals: &mut Vec<(SymptomKind, i64)>, kind: SymptomKind, amount: i64) {
    match totals.iter_mut().find(|(of, _)| *of == kind) {
        Some((_, total)) => *total += amount,
        None => totals.push((kind, amount)),
    }
}

fn get(totals: &[(SymptomKind, i64)], kind: SymptomKind) -> i64 {
    totals.iter().find(|(of, _)| *of == kind).map_or(0, |(_, total)| *total)
}

impl Outcome {
    pub(super) fn of(
        measurement: &Measurement<'_>,
        buckets: &[Bucket<'_>],
        summary: Summary,
    ) -> Self {
        let (mut findings, mut amounts, mut inversions) =
            (Vec::new(), Vec::new(), Vec::<(bool, [Label; 2])>::new());
        for bucket in buckets {
            let mut weights = Vec::new();
            bucket.occurrences.iter().for_each(|one| add(&mut weights, one.kind, weight(one)));
            weights.order_by_key(|(kind, _)| kind.rank());
            findings.push((bucket.key, weights));
            let symptoms = bucket
                .symptoms()
                .into_iter()
                .filter(|one| !matches!(one.kind, SymptomKind::Stalled | SymptomKind::Reordered));
            symptoms.for_each(|one| add(&mut amounts, one.kind, one.total.into()));
        }
        amounts.push((SymptomKind::Stalled, summary.total().longest_stall_ms));
        amounts.push((SymptomKind::Reordered, summary.total().out_of_order.into()));
        let (shared, mut seen) = (&measurement.session.world().shared, BTreeSet::new());
        for one in &measurement.occurrences {
            let Detail::Overtaken { by, violation, .. } = one.detail else { continue };
            if seen.insert((violation.is_some(), shared.message(one.msg).series)) {
                inversions.push((violation.is_some(), [one.msg, by].map(|msg| shared.label(msg))));
            }
        }

        let poison = PoisonMessages::of(measurement.session.world());
        let good_dead_letters = measurement
            .occurrences
            .iter()
            .filter(|one| one.kind == SymptomKind::DeadLettered)
            .filter(|one| one.group.is_some_and(|group| !poison.contains(one.msg, group)))
            .count();

        let overtakings =
            measurement.occurrences.iter().filter(|one| one.kind == SymptomKind::Reordered);
        let lags = measurement.occurrences.iter().filter(|one| one.kind == SymptomKind::GrowingLag);
        let lagging: BTreeSet<GroupId> = lags.filter_map(|one| one.group).collect();
        let groups: BTreeSet<GroupId> = measurement.tallies.iter().map(|one| one.group).collect();
        let throughput = |group| Some((group, Throughput::of(measurement, group)?));
        Self {
            throughputs: groups.into_iter().filter_map(throughput).collect(),
            lagging: lagging.into_iter().map(|group| shared.group(group).name.clone()).collect(),
            findings,
            amounts,
            good_dead_letters,
            hindered_sends: hindered_sends(measurement),
            overtakings: overtakings.count() as u32,
            call_times_ms: call_times_ms(measurement),
            inversions,
            same_examples: Vec::new(),
            summary,
            has_new_violation: false,
            is_overloaded: false,
            has_lost_headroom: false,
            has_other_release: false,
        }
    }

    pub(super) fn lacks_headroom(&self, group: GroupId) -> bool {
        self.throughputs.get(&group).is_some_and(Throughput::lacks_headroom)
    }

    /// Returns the throughput of a group in both runs, if `after` has lost half of its capacity, or
    /// so much that it no longer keeps up.
    pub(super) fn lost_capacity(
        &self,
        groups: &[GroupId],
        after: &Self,
    ) -> Option<[Throughput; 2]> {
        groups.iter().find_map(|group| {
            let old = self.throughputs.get(group)?;
            let new = after.throughputs.get(group)?;

            let is_halved = new.capacity > 0.0 && new.capacity < old.capacity / 2.0;
            let falls_short = new.is_overloaded() && old.capacity >= new.rate;
            (is_halved || falls_short).then(|| [old.clone(), new.clone()])
        })
    }

    pub(super) fn finding(&self, key: Key) -> Option<&[(SymptomKind, i64)]> {
        self.findings.iter().find(|(of, _)| *of == key).map(|(_, weights)| &weights[..])
    }

    /// Returns the number of times that a message overtakes another because of a finding.
    pub(super) fn disorder(&self, key: Key) -> i64 {
        get(self.finding(key).unwrap_or_default(), SymptomKind::Reordered)
    }

    /// Compares the amount of one kind of symptom with that in `after`.
    pub(super) fn effect(&self, kind: SymptomKind, after: &Self) -> RemedyEffect {
        let peak_lags = (kind == SymptomKind::GrowingLag).then(|| self.peak_lags(after));
        let disorder = (kind == SymptomKind::Reordered)
            .then(|| [self, after].map(|run| run.summary.total().disorder));
        RemedyEffect {
            kind,
            peak_lags,
            disorder,
            before: get(&self.amounts, kind),
            after: get(&after.amounts, kind),
        }
    }

    /// Whether an effect that ends in this run is an improvement. A backlog is not gone while the
    /// traffic exceeds the capacity, or if as many messages wait behind a stall instead.
    pub(super) fn is_improved(&self, effect: &RemedyEffect) -> bool {
        match effect.kind {
            SymptomKind::GrowingLag if effect.after == 0 && self.is_overloaded => false,
            SymptomKind::GrowingLag if effect.peak_lags.is_some_and(|[old, new]| new > old) => {
                false
            }
            SymptomKind::Stalled => effect.before - effect.after >= STALL_TOLERANCE_MS,
            _ => effect.after < effect.before,
        }
    }

    /// Returns the peak lag of this run and of `after`, in the consumer groups that have a growing lag
    /// in either, or else in all.
    fn peak_lags(&self, after: &Self) -> [u32; 2] {
        let lagging: BTreeSet<&String> = self.lagging.iter().chain(&after.lagging).collect();
        let peak = |run: &Self| {
            let groups = run.summary.groups.iter().filter(|one| lagging.contains(&one.group));
            let of_lagging = groups.map(|one| one.figures.peak_lag).max();
            of_lagging.unwrap_or_else(|| run.summary.total().peak_lag)
        };
        [peak(self), peak(after)]
    }

    /// Returns the symptoms that are worse in `after`. A run that continues after an immediate change
    /// `is_longer`, and has had more time to stall.
    pub(super) fn side_effects(&self, after: &Self, is_longer: bool) -> Vec<RemedyEffect> {
        let counts = |effect: &RemedyEffect| match effect.kind {
            SymptomKind::Stalled => {
                let is_noticeable = effect.after - effect.before >= STALL_TOLERANCE_MS;
                !is_longer && after.total(effect.kind) > 0 && is_noticeable
            }
            SymptomKind::Redelivered => false,
            _ => true,
        };
        let effects = SymptomKind::ALL.iter().map(|kind| self.effect(*kind, after));
        effects.filter(|effect| effect.after > effect.before && counts(effect)).collect()
    }

    /// Whether `after` has more of something that no recommendation may add. A run that `is_longer`
    /// has had more time for sends to fail and for a lag to grow.
    pub(super) fn is_harmed(&self, after: &Self, is_longer: bool) -> bool {
        // Another release has other retry pauses, which can block a queue long after the run ends.
        self.loses_more(after)
            || after.has_other_release && after.keeps_failing()
            || self.has_more(after, &[SymptomKind::Reordered])
            || after.summary.total().disorder.overtaken > self.summary.total().disorder.overtaken
            || self.added_overtakings(after).is_some()
            || !is_longer
                && (self.has_more(after, &[SymptomKind::Refused])
                    || self.has_more(after, &[SymptomKind::Failing]) && !self.keeps_failing()
                    || self.falls_behind(after)
                    || self.added_hindered_sends(after).is_some())
    }

    /// Returns how many more sends fail or wait in their producer in `after`, if they are a backlog.
    pub(super) fn added_hindered_sends(&self, after: &Self) -> Option<u32> {
        after.hindered_sends.checked_sub(self.hindered_sends).filter(|added| *added >= BACKLOG)
    }

    /// Returns how many more times a message overtakes another in `after`, if they are many and the
    /// count of overtaken messages hides them.
    pub(super) fn added_overtakings(&self, after: &Self) -> Option<u32> {
        let added = after.overtakings.checked_sub(self.overtakings)?;
        (added >= BACKLOG && !self.has_more(after, &[SymptomKind::Reordered])).then_some(added)
    }

    /// Whether `after` delivers more messages, but has more out of order.
    pub(super) fn trades_loss_for_disorder(&self, after: &Self) -> bool {
        after.delivers_more_than(self) && self.has_more(after, &[SymptomKind::Reordered])
    }

    /// Whether fewer messages are lost or never delivered than in `other`.
    pub(super) fn delivers_more_than(&self, other: &Self) -> bool {
        self.has_more(other, &[SymptomKind::Lost, SymptomKind::NeverDelivered])
    }

    fn loses_more(&self, after: &Self) -> bool {
        self.delivers_more_than(after)
            || after.summary.total().lost > self.summary.total().lost
            || self.adds_good_dead_letters(after)
    }

    pub(super) fn adds_good_dead_letters(&self, after: &Self) -> bool {
        after.good_dead_letters > self.good_dead_letters
    }

    /// Whether `after` has a backlog or a blocked queue that this run lacks.
    pub(super) fn falls_behind(&self, after: &Self) -> bool {
        let own = self.summary.total();
        let other = after.summary.total();
        let is_stuck =
            other.is_blocked && !own.is_blocked || other.waiting >= own.waiting + BACKLOG;

        // An existing backlog also gains the messages that a change frees from a stall.
        let [old_peak, new_peak] = self.peak_lags(after);
        let is_worse = new_peak > old_peak || !after.lagging.is_subset(&self.lagging);
        is_worse && self.has_more(after, &[SymptomKind::GrowingLag])
            || is_stuck && other.processed < own.processed
    }

    fn has_more(&self, after: &Self, kinds: &[SymptomKind]) -> bool {
        let sum = |run: &Self| kinds.iter().map(|kind| get(&run.amounts, *kind)).sum::<i64>();
        sum(after) > sum(self)
    }

    /// Whether the run ends with a message that keeps failing, or with a blocked queue.
    pub(super) fn keeps_failing(&self) -> bool {
        self.total(SymptomKind::Failing) > 0 || self.summary.total().is_blocked
    }

    pub(super) fn has_symptoms(&self) -> bool {
        self.findings.iter().any(|(_, weights)| !weights.is_empty())
    }

    /// Whether this run has a finding that `other` lacks.
    pub(super) fn has_other_finding_than(&self, other: &Self) -> bool {
        self.findings.iter().any(|(key, _)| other.finding(*key).is_none())
    }

    /// Whether more messages are processed in `after`.
    pub(super) fn processes_more(&self, after: &Self) -> bool {
        after.summary.total().processed > self.summary.total().processed
    }

    /// Returns the weight of one kind of symptom over all findings.
    pub(super) fn total(&self, kind: SymptomKind) -> i64 {
        self.findings.iter().map(|(_, weights)| get(weights, kind)).sum()
    }

    /// Returns the share of a finding that remains in `after`, in percent, if the change helped.
    /// A check must halve the finding.
    pub(super) fn remaining(&self, key: Key, after: &Self, is_remedy: bool) -> Option<i64> {
        let own = self.finding(key)?;

        // A symptom that only loses its cause is still there.
        let is_stall = matches!(own, [(SymptomKind::Stalled, _)]);
        let is_same_disorder = get(own, SymptomKind::Reordered) > 0
            && self.amounts == after.amounts
            && self.inversions == after.inversions;
        let has_same_calls = self.call_times_ms == after.call_times_ms;
        if is_remedy && has_same_calls && (is_stall || is_same_disorder) {
            return None;
        }

        let left = after.finding(key);
        let share = |(kind, before): &(SymptomKind, i64)| {
            // What the finding lost must not have gone to other findings.
            let moved = after.total(*kind) - (self.total(*kind) - before);
            let left = left.map_or(0, |left| get(left, *kind));
            100 * if *kind == SymptomKind::Redelivered { left } else { left.max(moved) }
                / (*before).max(1)
        };
        let significant =
            own.iter().filter(|(kind, _)| *kind != SymptomKind::Redelivered || own.len() == 1);
        let shares: Vec<(SymptomKind, i64)> = significant.map(|one| (one.0, share(one))).collect();
        let helps = shares.iter().any(|(kind, share)| match kind {
            SymptomKind::Stalled if is_remedy => *share <= 75,
            SymptomKind::Reordered if is_remedy && left.is_none() => true,
            // Another fault may cause the same symptom once this cause is gone.
            _ if is_remedy && left.is_none() => *share <= 75,
            _ => *share <= 50,
        });
        let sum: i64 = shares.iter().map(|(_, share)| share).sum();
        match shares.len() as i64 {
            0 => left.is_none().then_some(0),
            count => helps.then(|| sum / count + i64::from(left.is_some())),
        }
    }

    /// Returns a pair of the example's series that is out of order at the same stage as the example.
    pub(super) fn left_pair(&self, scope: &Scope<'_>) -> Option<[Label; 2]> {
        let one = scope.example?;
        let Detail::Overtaken { violation, .. } = one.detail else { return None };
        let series = scope.run.world.shared.label(one.msg).series;
        let own = self.inversions.iter().find(|(in_listener, pair)| {
            *in_listener == violation.is_some() && pair[0].series == series
        });
        own.map(|(_, pair)| pair.clone())
    }
}
