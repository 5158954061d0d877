//! Tests the blame that the rules put on a fault or a setting. An occurrence that remains in a replay
//! without it, or was a stall before it, gets the next cause or none. That cause is tested in turn.

mod faults;
mod replay;
mod second_causes;
mod settings;

use std::collections::BTreeMap;

pub use second_causes::SecondCause;
use second_causes::SecondCauses;

use super::cause::Key;
use super::grouping::{self, Bucket};
use super::replay::Limits;
use super::rules::{self, Attribution, Context};
use crate::measure::Measurement;

/// The causes that replace those of the rules, by the index of the occurrence.
pub(super) type Corrections = BTreeMap<usize, Option<Attribution>>;

/// Tests the causes of `buckets`. Returns the corrected buckets, each with its second cause.
pub(super) fn test_causes<'a>(
    measurement: &'a Measurement<'_>,
    mut buckets: Vec<Bucket<'a>>,
) -> Vec<(Bucket<'a>, Option<SecondCause>)> {
    let mut check = BlameCheck::new(measurement, &buckets);

    // The replays are limited, and without one nothing is corrected after the first round.
    loop {
        check.test_settings(&buckets);
        check.test_faults(&buckets);
        if !std::mem::take(&mut check.has_new_corrections) {
            break;
        }
        buckets = grouping::by_corrected_cause(measurement, &check.corrections);
    }

    let second = |bucket| check.seconds.of(measurement, &check.corrections, bucket, &buckets);
    let seconds: Vec<_> = buckets.iter().map(second).collect();
    buckets.into_iter().zip(seconds).collect()
}

/// The causes of a run's occurrences, and what the replays have shown about them.
struct BlameCheck<'a> {
    measurement: &'a Measurement<'a>,
    context: Context<'a>,
    /// The number of replays for faults, and for settings, starting with those of the worst findings.
    max_replays: usize,
    settings: settings::Tests,
    faults: faults::Tests,
    corrections: Corrections,
    has_new_corrections: bool,
    seconds: SecondCauses,
}

impl<'a> BlameCheck<'a> {
    fn new(measurement: &'a Measurement<'a>, buckets: &[Bucket<'_>]) -> Self {
        let world = measurement.session.world();
        Self {
            measurement,
            context: Context::new(&measurement.observer, Some(measurement.session)),
            max_replays: Limits::of(measurement).causes,
            settings: settings::Tests::new(buckets.iter().map(|one| one.examples[0].key(world))),
            faults: faults::Tests::new(&measurement.observer),
            corrections: Corrections::new(),
            has_new_corrections: false,
            seconds: SecondCauses::default(),
        }
    }

    fn key(&self, cause: &Attribution) -> Key {
        cause.key(self.measurement.session.world())
    }

    /// Returns the present cause of an occurrence.
    fn cause(&self, index: usize) -> Option<Attribution> {
        match self.corrections.get(&index) {
            Some(corrected) => corrected.clone(),
            None => rules::attribute(&self.context, &self.measurement.occurrences[index]),
        }
    }

    fn is_refuted(&self, index: usize, cause: &Attribution) -> bool {
        let blame = self.faults.blame(self.context.observer, Some(cause));
        self.settings.refutes(index, self.key(cause)) || self.is_blame_refuted(index, &blame)
    }

    /// Returns the first cause of an occurrence that nothing has refuted.
    fn next_cause(&self, index: usize) -> Option<Attribution> {
        let one = &self.measurement.occurrences[index];
        rules::attribute_if(&self.context, one, &|cause| !self.is_refuted(index, cause))
    }

    fn correct(&mut self, index: usize, cause: Option<Attribution>) {
        if let Some(cause) = &cause {
            self.settings.add_untested(self.key(cause));
        }

        self.faults.set_blame(index, self.faults.blame(self.context.observer, cause.as_ref()));
        self.corrections.insert(index, cause);
        self.has_new_corrections = true;
    }
}
