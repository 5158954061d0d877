//! The definition of "the same occurrence" in a replay.

use std::collections::BTreeMap;
use std::mem::discriminant;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms};
use lockstep_sim::protocol::command::Label;

use crate::measure::{Detail, MIN_STALL_MS, Measurement, Occurrence, Stall, SymptomKind};

/// The time by which an occurrence may shift in a replay and still be the same.
const TOLERANCE_MS: Ms = 1_000;
/// The part of a stall or of a peak lag that a replay must keep for it to be the same, in percent.
pub(crate) const SAME_PERCENT: Ms = 90;

/// The subject of an occurrence, in terms that a replay shares.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    /// A change can put another message at the head of a stalled queue.
    Queue(GroupId, Option<ClientId>, MessageQueue),
    Message(SymptomKind, Option<GroupId>, Label),
}

impl Subject {
    fn of(measurement: &Measurement<'_>, one: &Occurrence) -> Self {
        match queue_stall(one) {
            Some(stall) => Self::Queue(stall.group, stall.consumer, stall.queue),
            None => Self::Message(
                one.kind,
                one.group,
                measurement.session.world().shared.label(one.msg),
            ),
        }
    }
}

/// The occurrence of a replay that corresponds to one of the run.
#[derive(Clone, Copy)]
pub(crate) struct Match {
    pub index: usize,
    /// Whether it is as large, and at the same time.
    pub is_whole: bool,
}

pub(crate) struct Matcher<'a> {
    run: &'a Measurement<'a>,
    replay: &'a Measurement<'a>,
    /// The indices of the occurrences in the run and in the replay, by time.
    by_subject: BTreeMap<Subject, [Vec<usize>; 2]>,
}

impl<'a> Matcher<'a> {
    pub(crate) fn new(run: &'a Measurement<'a>, replay: &'a Measurement<'a>) -> Self {
        let mut by_subject: BTreeMap<_, [Vec<usize>; 2]> = BTreeMap::new();
        for (side, measurement) in [run, replay].into_iter().enumerate() {
            for (index, one) in measurement.occurrences.iter().enumerate() {
                by_subject.entry(Subject::of(measurement, one)).or_default()[side].push(index);
            }
        }
        Self { run, replay, by_subject }
    }

    /// Finds the occurrence of the run with this index in the replay.
    pub(crate) fn find(&self, index: usize) -> Option<Match> {
        let one = &self.run.occurrences[index];
        let [own, others] = self.by_subject.get(&Subject::of(self.run, one))?;
        let replayed = &self.replay.occurrences;

        if let Some(stall) = queue_stall(one) {
            let overlap_ms =
                |other: &usize| stall.within((replayed[*other].from_ms, replayed[*other].until_ms));
            let first = others.partition_point(|other| replayed[*other].until_ms <= one.from_ms);
            let overlapping = others[first..]
                .iter()
                .copied()
                .take_while(|other| replayed[*other].from_ms < one.until_ms);
            let index = overlapping.max_by_key(overlap_ms)?;

            // A stall of another kind that began at another time merely covers this one.
            let other = &replayed[index];
            let is_alike = discriminant(&one.detail) == discriminant(&other.detail)
                || start_together(one, other);
            let is_whole =
                is_alike && 100 * overlap_ms(&index) >= SAME_PERCENT * (one.until_ms - one.from_ms);
            return (is_whole || overlap_ms(&index) >= MIN_STALL_MS)
                .then_some(Match { index, is_whole });
        }

        // If a message has fewer in the replay, it is unknown which of them the change removed.
        if others.len() >= own.len() {
            let index = others[own.binary_search(&index).ok()?];
            let other = &replayed[index];
            if start_together(one, other) && !is_smaller(other, one) {
                return Some(Match { index, is_whole: true });
            }
        }

        let distance_ms = |other: &usize| (replayed[*other].until_ms - one.until_ms).abs();
        Some(Match { index: others.iter().copied().min_by_key(distance_ms)?, is_whole: false })
    }

    /// Whether an occurrence of the run is gone or smaller in the replay, and not merely moved.
    pub(crate) fn shrinks(&self, index: usize) -> bool {
        let one = &self.run.occurrences[index];
        self.find(index).is_none_or(|found| {
            let has_size = one.duration_ms().is_some() || one.kind == SymptomKind::Redelivered;
            let [own, others] = &self.by_subject[&Subject::of(self.run, one)];
            !found.is_whole && (has_size || others.len() < own.len())
        })
    }
}

/// Returns the stall if an occurrence holds up its whole queue.
fn queue_stall(one: &Occurrence) -> Option<Stall> {
    one.stall().filter(|_| !matches!(one.detail, Detail::Blocking { is_ordered: false, .. }))
}

fn start_together(one: &Occurrence, other: &Occurrence) -> bool {
    (other.from_ms - one.from_ms).abs() <= TOLERANCE_MS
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
