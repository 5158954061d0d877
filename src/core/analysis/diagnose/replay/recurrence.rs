//! Looks for the harm to one message in a replay that the caller plays, for example in time slices.

use std::ops::RangeInclusive;

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::session::Session;

use super::Matcher;
use crate::diagnose::Finding;
use crate::index::FactIndex;
use crate::measure::{Measurement, Observation, Occurrence, SymptomKind};

/// A symptom of one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Harm {
    kinds: &'static [SymptomKind],
    msg: MsgId,
    group: Option<GroupId>,
}

/// The result of looking for a [`Harm`] in a replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recurrence {
    /// The replay has it too.
    Remains,
    /// The replay lacks it, or has less of it.
    Gone,
    /// The replay does not send the message. Disorder, which needs two, is gone instead.
    NotSent,
    /// A limit ended the replay early, so it proves nothing.
    CutShort,
}

impl Harm {
    /// Creates the harm that any of `kinds` describes. For disorder, `msg` is the earlier message.
    pub fn new(kinds: &'static [SymptomKind], msg: MsgId, group: Option<GroupId>) -> Self {
        Self { kinds, msg, group }
    }

    /// Whether a symptom of a diagnosis includes it.
    pub fn is_in(&self, symptom: &Observation) -> bool {
        self.is_like(symptom.kind, symptom.group) && symptom.messages.contains(&self.msg)
    }

    /// Describes a finding by an example of this kind of harm.
    pub fn as_example_of(&self, finding: Finding) -> Finding {
        self.kinds.iter().fold(finding, |finding, kind| finding.showing(*kind))
    }

    fn is_like(&self, kind: SymptomKind, group: Option<GroupId>) -> bool {
        self.kinds.contains(&kind) && (group.is_none() || group == self.group)
    }

    /// Looks for it in a replay of its run. `period` lasts from their first difference to the present.
    pub fn recurrence(
        &self,
        run: (&Session, &FactIndex),
        replay: (&Session, &FactIndex),
        period: RangeInclusive<Ms>,
    ) -> Recurrence {
        let (since_ms, until_ms) = period.into_inner();
        if replay.0.is_cut_short(until_ms) {
            return Recurrence::CutShort;
        }

        let [run, replay] =
            [run, replay].map(|(session, index)| Measurement::of(session, index, until_ms));
        let label = run.session.world().shared.label(self.msg);
        let replayed = &replay.session.world().shared;
        let is_sent =
            (0..replayed.messages.len() as u32).any(|msg| replayed.label(MsgId(msg)) == label);
        if !is_sent && !self.kinds.contains(&SymptomKind::Reordered) {
            return Recurrence::NotSent;
        }

        // Any shift in time changes the pairs of a continuing disorder, so other pairs count too.
        let is_like = |one: &Occurrence| self.is_like(one.kind, one.group);
        let continues = replay.occurrences.iter().any(|one| {
            let is_pair = matches!(one.kind, SymptomKind::Reordered | SymptomKind::TwoOwners);
            is_pair && is_like(one) && one.until_ms >= since_ms
        });

        let own = run.occurrences.iter().rposition(|one| is_like(one) && one.msg == self.msg);
        if continues || own.is_none_or(|index| !Matcher::new(&run, &replay).shrinks(index)) {
            Recurrence::Remains
        } else {
            Recurrence::Gone
        }
    }
}
