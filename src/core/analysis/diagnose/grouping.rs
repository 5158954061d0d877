//! Groups the occurrences of a run by cause.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::mem::discriminant;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, Ms};

use super::blame::Corrections;
use super::cause::Key;
use super::rules::{self, Attribution, Context};
use super::{Cause, Observation, RootFactor, SymptomKind, queue_skew, run_problems};
use crate::counterfactual::safety::PoisonMessages;
use crate::measure::{Detail, Measurement, Occurrence};
use crate::status::calls::succeeds_at;
use crate::status::{Reason, Run, reason};

const POISON: &str = "poison-message";
/// The key of failures that ended before the retries did.
pub(super) const RECOVERED: Key = Key::Numbered(POISON, 0);
/// The time of traffic without a symptom after which its fault counts as ended.
const QUIET_MS: Ms = 30_000;

/// The occurrences that share a cause.
pub(super) struct Bucket<'a> {
    pub key: Key,
    /// The most telling attribution for each variant of [`Cause`] and [`Cause`], best first.
    pub examples: Vec<Attribution>,
    /// The occurrences behind them; `None` for a problem of the whole run.
    pub subjects: Vec<Option<&'a Occurrence>>,
    pub occurrences: Vec<&'a Occurrence>,
}

impl<'a> Bucket<'a> {
    /// Returns the occurrence that the finding describes.
    pub(super) fn example(&self) -> Option<&'a Occurrence> {
        self.subjects[0]
    }

    pub(super) fn symptoms(&self) -> Vec<Observation> {
        Observation::summarize(self.occurrences.iter().copied())
    }

    /// Returns the affected consumer groups.
    pub(super) fn groups(&self) -> Vec<GroupId> {
        let all: BTreeSet<GroupId> = self.occurrences.iter().filter_map(|one| one.group).collect();
        all.into_iter().collect()
    }

    /// Whether messages wait or fail at the end of the run, or a backlog lasted as long as the traffic.
    fn continues(&self, traffic_end_ms: Ms) -> bool {
        self.occurrences.iter().any(|one| match one.kind {
            SymptomKind::Refused => {
                matches!(
                    self.examples[0].factor,
                    Some(RootFactor::SendPath { is_ongoing: true, .. })
                )
            }
            SymptomKind::Stalled | SymptomKind::Failing => one.is_ongoing,
            SymptomKind::GrowingLag => one.until_ms >= traffic_end_ms,
            _ => false,
        })
    }

    /// Whether the traffic went on for a while after the last occurrence.
    fn has_ended(&self, traffic_end_ms: Ms) -> bool {
        let last_ms = |one: &&Occurrence| one.from_ms + one.duration_ms().unwrap_or(0);
        self.occurrences.iter().map(last_ms).max().is_some_and(|ms| traffic_end_ms - ms >= QUIET_MS)
    }

    fn offer(&mut self, attribution: Attribution, subject: Option<&'a Occurrence>) {
        let same = self
            .examples
            .iter()
            .position(|known| discriminant(&known.cause) == discriminant(&attribution.cause));
        if let Some(index) = same {
            let known = self.subjects[index];
            let is_better = (attribution.rank, subject.is_none_or(is_telling))
                > (self.examples[index].rank, known.is_none_or(is_telling));
            if !is_better && !subject.zip(known).is_some_and(|(one, known)| outlasts(one, known)) {
                return;
            }
            self.examples.remove(index);
            self.subjects.remove(index);
        }
        let index = self.examples.partition_point(|known| known.rank >= attribution.rank);
        self.examples.insert(index, attribution);
        self.subjects.insert(index, subject);
    }

    /// Adds to each example the totals and the details that are too costly to find for every
    /// occurrence.
    fn complete(&mut self, context: &Context<'_>) {
        let total = |kind: Option<SymptomKind>, group: Option<GroupId>| {
            let own = self
                .occurrences
                .iter()
                .filter(|one| one.group == group && kind.is_none_or(|kind| one.kind == kind));
            own.map(|one| one.msg).collect::<BTreeSet<_>>().len().max(1) as u32
        };
        for (example, subject) in self.examples.iter_mut().zip(&self.subjects) {
            if let Some(subject) = subject {
                match &mut example.cause {
                    Cause::Returned { client, messages, offset, .. } => {
                        let lower = rules::lower_offset(context.observer, *client, subject);
                        (*messages, *offset) =
                            (total(Some(SymptomKind::Duplicated), subject.group), lower.is_some());
                        example.evidence.extend(lower);
                    }
                    Cause::DeadTwice { messages, .. } => {
                        *messages = total(Some(SymptomKind::DeadLettered), subject.group)
                    }
                    Cause::WriteAboveRead { messages, .. }
                    | Cause::SendsFailed { messages, .. }
                    | Cause::PassedAfterLoss { messages, .. }
                    | Cause::BeginsBehind { messages, .. }
                    | Cause::Lost { messages, .. }
                    | Cause::HalfLost { messages, .. } => {
                        *messages = total(Some(subject.kind), subject.group)
                    }
                    _ => {}
                }
                example.evidence.extend(rules::background(
                    context.observer,
                    &example.cause,
                    subject,
                ));
            }
            example.evidence.extend(subject.iter().flat_map(|one| &one.evidence));
            example.evidence.order();
            example.evidence.dedup();
        }
    }
}

/// Whether an occurrence makes a good example. Its message may already be out of order or a
/// duplicate for another cause.
fn is_telling(one: &Occurrence) -> bool {
    match one.detail {
        Detail::Repeated { is_first, .. } => is_first,
        _ => one.kind != SymptomKind::Reordered || !one.is_minor,
    }
}

/// Whether a stall goes on, and is longer than another that has ended.
fn outlasts(one: &Occurrence, other: &Occurrence) -> bool {
    let are_stalls = one.is_stall() && other.is_stall();
    are_stalls && one.is_ongoing && !other.is_ongoing && one.duration_ms() > other.duration_ms()
}

/// Returns the key of the bucket for an occurrence with a cause. A failing message that is processed
/// in the end has another cause than one that never is.
pub(super) fn bucket_key(
    measurement: &Measurement<'_>,
    cause: Key,
    subject: Option<&Occurrence>,
) -> Key {
    let has_succeeded = |one: &Occurrence| {
        let history = measurement.observer.history(one.msg, one.group);
        history.calls.last().is_some_and(|call| call.end.is_some() && !call.has_failed())
    };
    let has_recovered = |one: &Occurrence| {
        has_succeeded(one) || was_skipped_in_outage(&measurement.observer.run, one)
    };

    if cause == Key::Code(POISON) && subject.is_some_and(has_recovered) { RECOVERED } else { cause }
}

/// Whether a failing message was skipped, and would succeed now.
pub(super) fn was_skipped_in_outage(run: &Run<'_>, one: &Occurrence) -> bool {
    matches!(reason(run, one.msg, one.group), Reason::Passed { .. })
        && one.group.is_some_and(|group| succeeds_at(run, one.msg, group, 0).is_some())
}

/// Moves the messages that survived an outage of the listener to those that it dead-lettered.
fn join_outage(measurement: &Measurement<'_>, buckets: &mut Vec<Bucket<'_>>) {
    let Some(survivors) = buckets.iter().position(|bucket| bucket.key == RECOVERED) else { return };
    let groups = buckets[survivors].groups();

    let poison = PoisonMessages::of(measurement.session.world());
    let is_victim = |bucket: &Bucket<'_>, one: &Occurrence| {
        bucket.key == Key::Code("dead-lettered") && one.kind == SymptomKind::DeadLettered
    };
    let has_victim = |bucket: &Bucket<'_>, group: GroupId| {
        bucket.occurrences.iter().any(|one| {
            one.group == Some(group) && is_victim(bucket, one) && !poison.contains(one.msg, group)
        })
    };
    let victims =
        buckets.iter().position(|bucket| groups.iter().all(|group| has_victim(bucket, *group)));

    if let Some(victims) = victims {
        let moved = std::mem::take(&mut buckets[survivors].occurrences);
        buckets[victims].occurrences.extend(moved);
        buckets.remove(survivors);
    }
}

/// Returns one bucket for each cause, worst first: by the worst kind of symptom, then by its count.
/// A stall that has ended is less bad than one that goes on, and than a lag that still grows. A fault
/// that has ended follows all that continue.
pub(super) fn by_cause<'a>(measurement: &'a Measurement<'_>) -> Vec<Bucket<'a>> {
    by_corrected_cause(measurement, &Corrections::new())
}

/// Like [`by_cause`], with other causes for some occurrences.
pub(super) fn by_corrected_cause<'a>(
    measurement: &'a Measurement<'_>,
    corrections: &Corrections,
) -> Vec<Bucket<'a>> {
    let context = Context::new(&measurement.observer, Some(measurement.session));
    let mut buckets: Vec<Bucket<'a>> = Vec::new();
    let mut add = |attribution: Attribution, subject: Option<&'a Occurrence>| {
        let key = bucket_key(measurement, attribution.key(measurement.session.world()), subject);
        let index = buckets.iter().position(|bucket| bucket.key == key).unwrap_or_else(|| {
            buckets.push(Bucket {
                key,
                examples: Vec::new(),
                subjects: Vec::new(),
                occurrences: Vec::new(),
            });
            buckets.len() - 1
        });
        let bucket = &mut buckets[index];
        bucket.occurrences.extend(subject);
        bucket.offer(attribution, subject);
        if let Some(violation) = subject.and_then(|one| rules::violation(&context, one, key)) {
            bucket.offer(violation, subject);
        }
    };
    let skew = queue_skew::find(measurement);
    for (index, one) in measurement.occurrences.iter().enumerate() {
        let known = match corrections.get(&index) {
            Some(corrected) => corrected.clone(),
            None => queue_skew::explaining(&skew, one).or_else(|| rules::attribute(&context, one)),
        };
        if let Some(attribution) =
            known.or_else(|| (!one.is_minor).then(|| Attribution::of(Cause::Unknown, [])))
        {
            add(attribution, Some(one));
        }
    }
    let of_run =
        skew.into_iter().map(|(_, attribution)| attribution).chain(run_problems::find(measurement));
    of_run.for_each(|attribution| add(attribution, None));
    join_outage(measurement, &mut buckets);
    buckets.iter_mut().for_each(|bucket| bucket.complete(&context));
    let mut ranked: Vec<_> = buckets
        .into_iter()
        .map(|bucket| {
            let symptoms = bucket.symptoms().into_iter();
            let goes_on =
                |kind| bucket.occurrences.iter().any(|one| one.kind == kind && one.is_ongoing);
            let is_stalled = bucket.occurrences.iter().any(|one| one.is_stall() && one.is_ongoing);
            let rank = |one: Observation| {
                let (kind, place) = match one.kind {
                    SymptomKind::Stalled if is_stalled => (one.kind, 0),
                    SymptomKind::GrowingLag if goes_on(one.kind) => (SymptomKind::Stalled, 1),
                    kind => (kind, 2),
                };
                (kind.rank(), place, Reverse(one.total))
            };
            (symptoms.map(rank).min().unwrap_or((usize::MAX, 0, Reverse(0))), bucket)
        })
        .collect();
    ranked.order_by_key(|(worst, _)| *worst);

    let mut buckets = Vec::from_iter(ranked.into_iter().map(|(_, bucket)| bucket));
    put_continuing_first(measurement, &mut buckets);
    buckets
}

/// Moves the faults that have ended behind those that continue, however bad they were.
fn put_continuing_first(measurement: &Measurement<'_>, buckets: &mut [Bucket<'_>]) {
    let messages = &measurement.session.world().shared.messages;
    let Some(last_sent) = messages.get(messages.len().saturating_sub(1)) else { return };
    let traffic_end_ms = last_sent.built_ms;

    if let Some(last) = buckets.iter().rposition(|bucket| bucket.continues(traffic_end_ms)) {
        buckets[..=last].order_by_key(|bucket| bucket.has_ended(traffic_end_ms));
    }
}
