//! Tests a cause that blames an injected fault, in a replay without that fault.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;

use super::BlameCheck;
use super::replay::Replay;
use crate::counterfactual::Change;
use crate::diagnose::Cause;
use crate::diagnose::fixes::injected_faults;
use crate::diagnose::grouping::Bucket;
use crate::diagnose::replay::ChangedRun;
use crate::diagnose::rules::{Attribution, LATE_CAUSE_MS};
use crate::measure::{Observer, Occurrence};

/// The faults that a cause cites, by their start times. Faults that begin together cannot be told
/// apart.
type Blame = BTreeSet<Ms>;

/// The state of the tests of faults.
pub(super) struct Tests {
    /// The commands of the faults that begin at each time.
    commands: BTreeMap<Ms, Vec<u32>>,
    /// The present blame of each occurrence; empty until the first test.
    blames: Vec<Blame>,
    /// The occurrences that remain without each tested blame, with their indices in that replay.
    remaining: BTreeMap<Blame, BTreeMap<usize, usize>>,
}

impl Tests {
    pub(super) fn new(observer: &Observer<'_>) -> Self {
        let mut commands: BTreeMap<Ms, Vec<u32>> = BTreeMap::new();
        for (from_ms, own) in injected_faults(&observer.run) {
            if !stops_script(observer, own[0]) {
                commands.entry(from_ms).or_default().extend(own);
            }
        }
        Self { commands, blames: Vec::new(), remaining: BTreeMap::new() }
    }

    /// Returns the faults that a cause cites in the run or in a replay.
    pub(super) fn blame(&self, observer: &Observer<'_>, cause: Option<&Attribution>) -> Blame {
        // This cause blames a full disk only for the rejections that it cites, not for the failures.
        let cause = cause.filter(|one| !matches!(one.cause, Cause::NotTakenBack { .. }));
        let incidents = cause.iter().flat_map(|cause| &cause.evidence).filter(|index| {
            matches!(
                observer.fact(**index),
                Fact::ConsumerStopped { .. }
                    | Fact::BrokerStopped { .. }
                    | Fact::CommandApplied { .. }
            )
        });
        incidents
            .map(|index| observer.at_ms(*index))
            .filter(|at_ms| self.commands.contains_key(at_ms))
            .collect()
    }

    pub(super) fn set_blame(&mut self, index: usize, blame: Blame) {
        if let Some(own) = self.blames.get_mut(index) {
            *own = blame;
        }
    }
}

impl BlameCheck<'_> {
    /// Corrects the occurrences that began before their faults, or remain without them.
    pub(super) fn test_faults(&mut self, buckets: &[Bucket<'_>]) {
        if self.faults.commands.is_empty() {
            return;
        }

        let observer = self.context.observer;
        for index in 0..self.measurement.occurrences.len() {
            if index == self.faults.blames.len() {
                self.faults.blames.push(self.faults.blame(observer, self.cause(index).as_ref()));
            }
            if self.is_blame_refuted(index, &self.faults.blames[index]) {
                self.correct(index, self.next_cause(index));
            }
        }

        let of_examples: Vec<Blame> =
            buckets.iter().map(|one| self.faults.blame(observer, one.examples.first())).collect();
        while self.faults.remaining.len() < self.max_replays {
            let Tests { blames, remaining, .. } = &self.faults;
            let is_untested = |blame: &&Blame| !blame.is_empty() && !remaining.contains_key(*blame);
            let urgent = of_examples.iter().filter(|blame| blames.contains(blame));
            let Some(blame) = urgent.chain(blames).find(is_untested).cloned() else { break };

            self.replay_without(&blame);
        }
    }

    pub(super) fn is_blame_refuted(&self, index: usize, blame: &Blame) -> bool {
        let one = &self.measurement.occurrences[index];
        let is_late = |at_ms: &Ms| at_ms - one.from_ms >= LATE_CAUSE_MS;
        let was_stalled = one.stall().is_some() && blame.first().is_some_and(is_late);

        was_stalled || self.faults.remaining.get(blame).is_some_and(|all| all.contains_key(&index))
    }

    /// Notes the causes in a replay without the faults of `blame`. An occurrence that cites no fault
    /// counts with the others of its finding, unless that blames a setting.
    fn note_second_causes(&mut self, blame: &Blame, replay: &Replay<'_>) {
        let blames = &self.faults.blames;
        let mut keys = Vec::new();
        for index in (0..blames.len()).filter(|index| blames[*index] == *blame) {
            let key = self.cause(index).map(|own| self.key(&own));
            keys.extend(key.filter(|key| !keys.contains(key)));
        }

        let seconds = self.second_causes(replay, |index, key| {
            let goes_with_finding = blames[index].is_empty() && !self.settings.has_tested(key);
            (blames[index] == *blame || goes_with_finding) && keys.contains(&key)
        });
        self.seconds.extend(seconds);
    }

    /// Corrects the occurrences with this blame that remain without its faults.
    fn replay_without(&mut self, blame: &Blame) {
        let measurement = self.measurement;
        let commands: BTreeSet<u32> =
            blame.iter().flat_map(|at_ms| &self.faults.commands[at_ms]).copied().collect();
        let change = Change::Without(commands.into_iter().collect());

        let remaining = self.faults.remaining.entry(blame.clone()).or_default();
        let Some(changed) = ChangedRun::play(measurement, &[change]) else { return };
        let replayed = changed.measure();
        let replay = Replay::new(measurement, &replayed);
        remaining.extend(replay.counterparts());

        self.note_second_causes(blame, &replay);

        for (index, counterpart) in replay.counterparts() {
            if self.faults.blames[index] != *blame {
                continue;
            }
            let cause = replay.cause(counterpart);

            // If each of two faults brings the occurrence about alone, either is a true cause. A
            // replay without both shows whether they do.
            let other = self.faults.blame(&replayed.observer, cause.as_ref());
            if self.is_blame_refuted(index, &other) {
                let both: Blame = blame.union(&other).copied().collect();
                if self.is_blame_refuted(index, &both) {
                    self.correct(index, self.next_cause(index));
                } else {
                    self.faults.blames[index] = both;
                }
                continue;
            }

            let is_identical = replay.has_same_ids()
                && is_same(&replayed.occurrences[counterpart], &measurement.occurrences[index]);
            let is_usable = |cause: &Attribution| !self.settings.refutes(index, self.key(cause));
            let cause = cause.filter(|cause| is_identical && is_usable(cause)).map(|cause| {
                let facts = cause.evidence.iter().filter_map(|fact| replay.same_fact(*fact));
                Attribution { evidence: facts.collect(), ..cause }
            });
            self.correct(index, cause.or_else(|| self.next_cause(index)));
        }
    }
}

fn is_same(one: &Occurrence, other: &Occurrence) -> bool {
    (one.msg, one.from_ms, one.duration_ms()) == (other.msg, other.from_ms, other.duration_ms())
}

/// Whether a command stops a scripted consumer. Its script ends there, so a replay without the
/// command does not show what it would have done.
fn stops_script(observer: &Observer<'_>, command: u32) -> bool {
    let Command::StopConsumer { name, .. } = &observer.run.journal[command as usize].1 else {
        return false;
    };
    observer.run.world.shared.names.client(name).is_some_and(|client| observer.is_scripted(client))
}
