//! The decisions that are shown while the clock sets the pace.
//!
//! The picture cannot wait for them, so each starts at its result: a pill only returns.

use lockstep_analysis::explain::Run;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::Ms;

use super::deadlines::Deadlines;
use super::decision::{LatestDecisions, REMINDER_MS};
use super::{Decision, Kind, Motion};

/// More decisions at once would hide the diagram.
const MAX_SHOWN: usize = 4;
/// More new facts than this are heavy traffic, or a jump.
const MAX_NEW_FACTS: usize = 120;

#[derive(Default)]
pub(crate) struct Recent {
    /// The last event that has been read.
    event: u32,
    /// The time up to which expiries have been read.
    now_ms: Option<Ms>,
    deadlines: Deadlines,
    latest: LatestDecisions,
    /// Each with its progress.
    shown: Vec<(Decision, f64)>,
}

impl Recent {
    /// Starts without the decisions up to an event.
    pub(crate) fn after(event: u32) -> Self {
        Self { event, ..Self::default() }
    }

    /// Adds the decisions up to the event that the diagram shows, except those with a `planned`
    /// motion. Returns whether there are any.
    pub(crate) fn follow(
        &mut self,
        run: &Run<'_>,
        event: u32,
        now_ms: Ms,
        planned: &[Motion],
    ) -> bool {
        let count = |event| run.facts.partition_point(|record| record.event <= event);
        let new = count(self.event)..count(event);
        self.event = self.event.max(event);
        let last_ms = self.now_ms.replace(now_ms).unwrap_or(now_ms);
        if new.len() > MAX_NEW_FACTS {
            return false;
        }

        let mut decisions = if last_ms < now_ms {
            self.deadlines.expiries(run, last_ms, now_ms)
        } else {
            Vec::new()
        };
        decisions.extend(new.filter_map(|index| Decision::of(run, index)));
        decisions.order_by_key(|decision| decision.at_ms);

        let before = self.shown.len();
        for decision in decisions {
            self.latest.0.retain(|(last, _)| decision.at_ms - last.at_ms < REMINDER_MS);
            if decision.at_ms == 0
                || decision.kind == Kind::Routed
                || !decision.kind.needs_sign()
                || self.latest.record(decision, run.world) > 0
            {
                continue;
            }

            // Beside the signs of a passage, that of an earlier decision would contradict the picture.
            let is_past = !planned.is_empty() && decision.at_ms < now_ms;
            let mut others = planned.iter().flat_map(Motion::decisions);
            let is_planned =
                others.any(|other| other.kind == decision.kind && other.at_ms == decision.at_ms);
            if self.shown.len() < MAX_SHOWN && !is_planned && !is_past {
                self.shown.push((decision, decision.kind.resolves_at()));
            }
        }
        self.shown.len() > before
    }

    /// Lets real time pass. Returns whether a decision has ended.
    pub(crate) fn advance(&mut self, passed_ms: f64) -> bool {
        let before = self.shown.len();
        self.shown.retain_mut(|(decision, progress)| {
            *progress += passed_ms / decision.kind.duration_ms();
            *progress < 1.0
        });
        self.shown.len() < before
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.shown.is_empty()
    }

    pub(crate) fn decisions(&self) -> impl Iterator<Item = Decision> + '_ {
        self.shown.iter().map(|(decision, _)| *decision)
    }

    pub(crate) fn progress_of(&self, decision: Decision) -> Option<f64> {
        self.shown.iter().find(|(own, _)| *own == decision).map(|(_, progress)| *progress)
    }
}

#[cfg(test)]
mod tests {
    use lockstep_analysis::index::FactIndex;
    use lockstep_sim::session::Session;

    use super::*;
    use crate::run::motion::Request;

    #[test]
    fn a_lease_expires_before_its_takeover_while_the_clock_runs() {
        let source = "topic t FIFO 1 queue\ngroup g reads t orderly\nconsumer c1 in g\nat 25s c1 crashes\nat 26s c2 joins g\nrun until 90s\n";
        let program = lockstep_scenario::load(source).unwrap();
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        session.seek_time(80_000);

        let mut recent = Recent::after(session.event());
        for now_ms in (80_000..82_200).step_by(16) {
            session.seek_time(now_ms);
            recent.follow(
                &Run::of(&session, &FactIndex::of(session.facts())),
                session.event(),
                now_ms,
                &[],
            );
        }

        let shown = recent.decisions().filter(|one| one.kind.is_about_lock());
        assert_eq!(
            Vec::from_iter(shown.map(|one| (one.kind, one.at_ms))),
            [
                (Kind::Request(Request::LockRefused), 81_000),
                (Kind::LeaseExpired, 81_001),
                (Kind::Request(Request::Lock), 82_000)
            ]
        );
    }
}
