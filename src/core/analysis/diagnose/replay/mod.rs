//! Replays a run with changes, and finds the run's occurrences in the replay. The tests of causes and
//! of remedies use it, and so does the playground.

mod limits;
mod matcher;
mod recurrence;

pub(super) use limits::Limits;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::{MAX_EVENTS, RunLimit, Session};
pub(super) use matcher::{Match, Matcher, SAME_PERCENT};
pub use recurrence::{Harm, Recurrence};

use crate::counterfactual::{Change, with_change};
use crate::index::FactIndex;
use crate::measure::Measurement;

/// A run with changes, played to its end.
pub(super) struct ChangedRun {
    pub session: Session,
    facts: FactIndex,
    until_ms: Ms,
}

impl ChangedRun {
    /// Returns `None` without changes, or if a limit cuts the replay short. That proves nothing.
    pub(super) fn play(run: &Measurement<'_>, changes: &[Change]) -> Option<Self> {
        let mut until_ms = run.observer.until_ms;
        let mut changed = None;
        for change in changes {
            changed = Some(with_change(changed.as_ref().unwrap_or(run.session), change, until_ms));
            until_ms += change.aftermath_ms().unwrap_or(0);
        }

        let limit = run.session.limit(RunLimit::Events) as u32;
        let mut session = changed?.with_event_limit(limit.max(MAX_EVENTS));
        session.run_until(until_ms);
        if session.is_cut_short(until_ms) {
            return None;
        }
        Some(Self { facts: FactIndex::of(session.facts()), session, until_ms })
    }

    pub(super) fn measure(&self) -> Measurement<'_> {
        Measurement::of(&self.session, &self.facts, self.until_ms)
    }
}

#[cfg(test)]
mod tests {
    use lockstep_scenario::{load, play};
    use lockstep_sim::base::ids::{GroupId, MsgId};
    use lockstep_sim::protocol::command::Command;

    use super::*;
    use crate::measure::SymptomKind;

    #[test]
    fn a_replay_that_is_cut_short_proves_nothing() {
        // Without the crash, B1 is retried until the limit of events.
        let program = load(
            "topic t 1 queue\ngroup g reads t orderly, suspend 10ms\nproducer p selects by hash\n\
             consumer c in g\nat 2s p sends A1\nat 3s c crashes\nat 4s c2 joins g\nat 90s c2 crashes\n\
             at 95s B1 fails always\nat 96s p sends B1\nrun until 3m\n",
        )
        .expect("the scenario is valid");
        let is_crash =
            |(_, command): &(Ms, Command)| matches!(command, Command::StopConsumer { .. });
        let crash = program.journal().iter().position(is_crash).expect("c crashes");
        let changes = [Change::Without(vec![crash as u32])];
        let harm = Harm::new(&[SymptomKind::Duplicated], MsgId(0), Some(GroupId(0)));

        for (until_ms, expected) in
            [(86_400_000, Recurrence::CutShort), (180_000, Recurrence::Gone)]
        {
            let session = play(&program);
            let index = FactIndex::of(session.facts());
            let run = Measurement::of(&session, &index, until_ms);
            assert_eq!(ChangedRun::play(&run, &changes).is_some(), expected == Recurrence::Gone);

            let mut replay = with_change(&session, &changes[0], until_ms);
            replay.run_until(until_ms);
            let replayed = (&replay, &FactIndex::of(replay.facts()));
            assert_eq!(harm.recurrence((&session, &index), replayed, 3_000..=until_ms), expected);
        }
    }
}
