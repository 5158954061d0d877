//! Notes the occurrences that a replay without their cause still has, wholly or in part, for another
//! cause. Naming only one of two would promise too much of its remedy.

use std::collections::BTreeSet;

use lockstep_sim::world::World;

use super::replay::Replay;
use super::{BlameCheck, Corrections};
use crate::diagnose::cause::Key;
use crate::diagnose::grouping::{Bucket, bucket_key};
use crate::diagnose::{Cause, SymptomKind};
use crate::measure::Measurement;

/// Another cause that brings about some occurrences of a finding on its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SecondCause {
    /// The cause, as it appears in a replay without the first.
    pub cause: Cause,
    /// Whether `cause` is the example of another finding instead, because the replay has other processes.
    pub is_of_other_finding: bool,
    /// The number of these occurrences.
    pub count: u32,
    /// Whether the example of the finding is one of them.
    pub has_example: bool,
}

/// The two causes of one occurrence.
struct Pair {
    /// The index of the occurrence.
    index: usize,
    first: Key,
    second: Key,
    /// `None` if its indices of processes or messages mean others in the run.
    cause: Option<Cause>,
}

/// The pairs of causes that the replays have found.
#[derive(Default)]
pub(super) struct SecondCauses(Vec<Pair>);

impl BlameCheck<'_> {
    /// Returns the second causes in a replay. `is_tested` tells whether the replay lacks the cause of
    /// the occurrence with an index.
    pub(super) fn second_causes(
        &self,
        replay: &Replay<'_>,
        is_tested: impl Fn(usize, Key) -> bool,
    ) -> SecondCauses {
        let mut seconds = SecondCauses::default();
        let has_same_ids = replay.has_same_ids();

        for &(index, other) in &replay.matches {
            if matches!(
                self.measurement.occurrences[index].kind,
                SymptomKind::GrowingLag | SymptomKind::Redelivered
            ) {
                continue;
            }

            let first = self.cause(index).map(|own| self.key(&own));
            let Some(first) = first.filter(|first| is_tested(index, *first)) else { continue };
            let Some(found) = replay.cause_of_rest(other.index) else { continue };

            let second = found.key(replay.measurement.session.world());
            if first != second {
                let cause = has_same_ids.then_some(found.cause);
                seconds.0.push(Pair { index, first, second, cause });
            }
        }
        seconds
    }
}

impl SecondCauses {
    pub(super) fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    pub(super) fn add(&mut self, index: usize, first: Key, cause: Cause, world: &World) {
        self.0.push(Pair {
            index,
            first,
            second: Key::of(&cause, None, world),
            cause: Some(cause),
        });
    }

    /// Returns the most frequent second cause of one of the `buckets`.
    pub(super) fn of(
        &self,
        run: &Measurement<'_>,
        corrections: &Corrections,
        bucket: &Bucket<'_>,
        buckets: &[Bucket<'_>],
    ) -> Option<SecondCause> {
        let world = run.session.world();
        let described = |pair: &Pair| {
            let examples = buckets.iter().map(|other| &other.examples[0]);
            let of_finding = || examples.clone().find(|one| one.key(world) == pair.second);
            let cause = pair.cause.or_else(|| Some(of_finding()?.cause)).unwrap_or(Cause::Unknown);
            let is_of_other_finding = pair.cause.is_none();
            SecondCause { cause, is_of_other_finding, count: 0, has_example: false }
        };

        let mut all: Vec<(Key, SecondCause)> = Vec::new();
        let mut counted = BTreeSet::new();
        for pair in &self.0 {
            let one = &run.occurrences[pair.index];
            if bucket_key(run, pair.first, Some(one)) != bucket.key {
                continue;
            }

            let is_example = bucket.example().is_some_and(|example| std::ptr::eq(example, one));
            let keeps_cause = corrections.get(&pair.index).is_none_or(|corrected| {
                corrected.as_ref().is_some_and(|own| own.key(world) == pair.first)
            });
            if !keeps_cause || !(one.is_listed() || is_example) {
                continue;
            }

            let known = all.iter().position(|(key, _)| *key == pair.second);
            let position = known.unwrap_or(all.len());
            if known.is_none() {
                all.push((pair.second, described(pair)));
            }

            // A message that several others overtake counts once, as in the finding's total.
            let stall = one.is_stall().then_some(pair.index);
            let is_new = counted.insert((position, one.kind, one.group, one.msg, stall));
            let second = &mut all[position].1;
            second.count += u32::from(is_new);
            if is_example {
                *second = SecondCause { count: second.count, has_example: true, ..described(pair) };
            }
        }
        all.into_iter().map(|(_, second)| second).max_by_key(|one| (one.has_example, one.count))
    }
}
