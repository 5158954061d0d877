//! Tests a cause that blames a setting, in a replay in which that setting is right.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{GroupId, MessageQueue};

use super::BlameCheck;
use super::replay::Replay;
use crate::counterfactual::Change;
use crate::diagnose::cause::Key;
use crate::diagnose::fixes::{is_limited_by_pauses, right_release, right_setting};
use crate::diagnose::grouping::Bucket;
use crate::diagnose::replay::ChangedRun;
use crate::diagnose::rules::{self, Attribution};
use crate::diagnose::{Cause, SymptomKind};
use crate::measure::{Detail, Measurement, Occurrence};
use crate::status::Reason;
use crate::status::config_history::is_ordered_at;

/// The state of the tests of settings.
pub(super) struct Tests {
    /// The causes that have gained occurrences since their last test.
    untested: Vec<Key>,
    /// The causes that a replay has refuted, by the index of the occurrence.
    refuted: BTreeMap<usize, Vec<Key>>,
    /// The cause of each replay so far.
    tested: Vec<Key>,
}

impl Tests {
    pub(super) fn new(causes: impl Iterator<Item = Key>) -> Self {
        Self { untested: causes.collect(), refuted: BTreeMap::new(), tested: Vec::new() }
    }

    pub(super) fn add_untested(&mut self, cause: Key) {
        if !self.untested.contains(&cause) {
            self.untested.push(cause);
        }
    }

    /// Whether a replay has corrected the setting that a cause blames.
    pub(super) fn has_tested(&self, cause: Key) -> bool {
        self.tested.contains(&cause)
    }

    pub(super) fn refutes(&self, index: usize, cause: Key) -> bool {
        self.refuted.get(&index).is_some_and(|causes| causes.contains(&cause))
    }

    fn refute(&mut self, index: usize, cause: Key) {
        self.refuted.entry(index).or_default().push(cause);
    }
}

impl BlameCheck<'_> {
    /// Corrects the occurrences that remain, with another cause, once the blamed setting is right.
    pub(super) fn test_settings(&mut self, buckets: &[Bucket<'_>]) {
        let measurement = self.measurement;
        let untested = std::mem::take(&mut self.settings.untested);
        let is_testable = |one: &&Occurrence| {
            is_wait(one)
                || matches!(one.kind, SymptomKind::Reordered | SymptomKind::Duplicated)
                || unread_queue(measurement, one).is_some()
        };

        for bucket in buckets {
            let key = self.key(&bucket.examples[0]);
            let is_due = untested.contains(&key)
                && (blames_batch(&bucket.examples[0])
                    || bucket.occurrences.iter().any(is_testable));
            if !is_due || self.settings.tested.len() >= self.max_replays {
                continue;
            }

            if let Some(change) = right_release(bucket) {
                self.replay_with(change, key, |_, _| ());
            }
            if let Some(change) = right_setting(&measurement.observer, bucket) {
                self.replay_with(change, key, |check, replay| {
                    check.correct_remaining(replay, key);
                    check.correct_batches(replay, key);
                    check.correct_backlogs(replay, key);
                    check.correct_unread(replay, key);
                });
            }
        }
    }

    /// Notes the second causes in a replay without a cause, and then lets `correct` use the replay.
    fn replay_with(&mut self, change: Change, key: Key, correct: impl Fn(&mut Self, &Replay<'_>)) {
        self.settings.tested.push(key);
        let measurement = self.measurement;
        let Some(changed) = ChangedRun::play(measurement, &[change]) else { return };
        let replayed = changed.measure();
        let replay = Replay::new(measurement, &replayed);

        let seconds = self.second_causes(&replay, |_, own| own == key);
        self.seconds.extend(seconds);
        correct(self, &replay);
    }

    /// Returns the present cause of an occurrence, if it has this key.
    fn cause_with(&self, index: usize, key: Key) -> Option<Attribution> {
        self.cause(index).filter(|cause| self.key(cause) == key)
    }

    /// Corrects the waits, the duplicates and the disorder that the replay has for another cause.
    fn correct_remaining(&mut self, replay: &Replay<'_>, key: Key) {
        let Measurement { observer, occurrences, .. } = self.measurement;

        // A consumer group that ignores order can reorder messages however they are sent. Without
        // another group that shows the fault of the sends, its disorder keeps both causes.
        let is_ordered = |one: &Occurrence| {
            let group = one.group.filter(|_| one.kind == SymptomKind::Reordered)?;
            Some(is_ordered_at(&observer.run, group, observer.run.facts.len()))
        };
        let has_ordered = occurrences.iter().any(|one| is_ordered(one) == Some(true));

        for (index, counterpart) in replay.counterparts() {
            let one = &occurrences[index];
            let other = &replay.measurement.occurrences[counterpart];
            let is_same_duplicate =
                one.kind == SymptomKind::Duplicated && one.until_ms == other.until_ms;
            let remains = is_wait(one) || is_same_duplicate;
            let is_unordered = has_ordered && is_ordered(one) == Some(false);
            if !(remains || is_unordered) || self.cause_with(index, key).is_none() {
                continue;
            }

            let replayed = replay.cause(counterpart);
            if replayed.as_ref().is_some_and(|cause| self.key(cause) == key) {
                continue;
            }

            let is_other =
                |cause: &Attribution| self.key(cause) != key && !self.is_refuted(index, cause);
            let next = if remains {
                rules::attribute_if(&self.context, one, &is_other)
            } else {
                replayed.clone().filter(|cause| cause.evidence.is_empty())
            };

            // The run shows only one of two causes that each repeat a message. It keeps both.
            if is_same_duplicate && next.is_none() && replayed.is_some() {
                continue;
            }

            self.settings.refute(index, key);
            self.correct(index, next);
        }
    }

    /// Corrects the messages that are retried without their batch too, because they fail themselves.
    fn correct_batches(&mut self, replay: &Replay<'_>, key: Key) {
        for &(index, found) in &replay.matches {
            let other = &replay.measurement.occurrences[found.index];
            if matches!(other.detail, Detail::Attempts { deliveries: 2.. })
                && self.cause_with(index, key).is_some_and(|cause| blames_batch(&cause))
            {
                self.settings.refute(index, key);
                self.correct(index, self.next_cause(index));
            }
        }
    }

    /// Corrects a backlog that is as large without the pauses after failures. In the replay, it can
    /// count as part of a stall.
    fn correct_backlogs(&mut self, replay: &Replay<'_>, key: Key) {
        let mut by_group: BTreeMap<GroupId, BTreeSet<usize>> = BTreeMap::new();
        for (index, one) in self.measurement.occurrences.iter().enumerate() {
            let Some(group) = one.group.filter(|_| one.kind == SymptomKind::GrowingLag) else {
                continue;
            };
            if self.cause_with(index, key).is_some_and(|cause| is_limited_by_pauses(&cause)) {
                by_group.entry(group).or_default().insert(index);
            }
        }

        by_group.retain(|group, _| replay.keeps_peak_lag(*group));
        for index in by_group.into_values().flatten() {
            self.settings.refute(index, key);
            self.correct(index, None);
        }
    }

    /// Corrects the messages in queues that no consumer takes in the replay either.
    fn correct_unread(&mut self, replay: &Replay<'_>, key: Key) {
        let measurement = self.measurement;
        if measurement.occurrences.iter().all(|one| unread_queue(measurement, one).is_none()) {
            return;
        }

        let left_out = queues_left_out(replay);
        for (index, one) in measurement.occurrences.iter().enumerate() {
            let Some(queue) = unread_queue(measurement, one) else { continue };
            let Some(cause) = left_out.get(&(one.group, queue)) else { continue };
            let Some(own) = self.cause_with(index, key) else { continue };

            // A queue that was never readable would also stay unread without the other cause.
            if matches!(own.cause, Cause::WriteAboveRead { removed: false, .. }) {
                self.seconds.add(index, key, *cause, measurement.session.world());
            } else {
                self.settings.refute(index, key);
                self.correct(index, Some(Attribution::of(*cause, [])));
            }
        }
    }
}

fn blames_batch(cause: &Attribution) -> bool {
    matches!(cause.cause, Cause::BatchFails { .. })
}

fn is_wait(one: &Occurrence) -> bool {
    matches!(one.kind, SymptomKind::Stalled | SymptomKind::GrowingLag)
}

/// Returns the queue of a message that was left in an unreadable queue, or skipped.
fn unread_queue(measurement: &Measurement<'_>, one: &Occurrence) -> Option<MessageQueue> {
    match one.detail {
        Detail::Unprocessed(Reason::NotReadable { queue, .. }) => Some(queue),
        Detail::Unprocessed(Reason::Passed { .. }) => Some(measurement.scan.stored(one.msg)?.1),
        _ => None,
    }
}

/// Returns the readable queues that no member of a consumer group takes, with the causes.
fn queues_left_out(replay: &Replay<'_>) -> BTreeMap<(Option<GroupId>, MessageQueue), Cause> {
    let all = replay.measurement.occurrences.iter().enumerate();
    let stalls = all.filter(|(_, one)| one.is_stall() && one.is_ongoing);
    let with_cause = |(index, one): (usize, &Occurrence)| match replay.cause(index)?.cause {
        cause @ (Cause::SameClientId { .. } | Cause::MixedStrategies { .. }) => {
            Some(((one.group, one.queue()?), cause))
        }
        _ => None,
    };
    stalls.filter_map(with_cause).collect()
}
