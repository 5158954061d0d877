//! The causes and facts of a replay, in terms of its run.

use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_sim::processed::Tally;
use lockstep_sim::protocol::fact::Fact;

use crate::diagnose::Cause;
use crate::diagnose::replay::{Match, Matcher, SAME_PERCENT};
use crate::diagnose::rules::{self, Attribution, Context};
use crate::measure::{Detail, Measurement, Occurrence};

/// A replay beside its run.
pub(super) struct Replay<'a> {
    run: &'a Measurement<'a>,
    pub measurement: &'a Measurement<'a>,
    context: Context<'a>,
    /// The occurrences of the run that recur, by their indices.
    pub matches: Vec<(usize, Match)>,
}

impl<'a> Replay<'a> {
    pub(super) fn new(run: &'a Measurement<'a>, measurement: &'a Measurement<'a>) -> Self {
        let matcher = Matcher::new(run, measurement);
        let indices = 0..run.occurrences.len();
        Self {
            run,
            measurement,
            context: Context::new(&measurement.observer, Some(measurement.session)),
            matches: indices.filter_map(|index| Some((index, matcher.find(index)?))).collect(),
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
        if one.is_minor && !matches!(one.detail, Detail::Idle(_)) {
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
        let peak = |measurement: &Measurement<'_>| {
            let own = measurement.tallies.iter().filter(|tally| tally.group == group);
            own.map(Tally::peak_lag).max().map(Ms::from)
        };

        let peaks = peak(self.run).zip(peak(self.measurement));
        peaks.is_some_and(|(own, other)| other * 100 >= own * SAME_PERCENT)
    }

    /// Pairs the occurrences of the run that remain whole with those of the replay.
    pub(super) fn counterparts(&self) -> impl Iterator<Item = (usize, usize)> + '_ {
        let whole = self.matches.iter().filter(|(_, found)| found.is_whole);
        whole.map(|(index, found)| (*index, found.index))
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
