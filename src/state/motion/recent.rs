//! The decisions that are shown while the clock sets the pace.
//!
//! The picture cannot wait for them, so each starts at its result: a pill only returns.

use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::Ms;

use super::decision::LatestDecisions;
use super::{Decision, Kind, Request};

/// More decisions at once would hide the diagram.
const MAX_SHOWN: usize = 4;
/// More new facts than this are heavy traffic, or a jump.
const MAX_NEW_FACTS: usize = 120;
/// Virtual time after which a repetition is shown again.
const REMINDER_MS: Ms = 10_000;

#[derive(Default)]
pub(crate) struct Recent {
    /// The last event that has been read.
    event: u32,
    latest: LatestDecisions,
    /// Each with its progress.
    shown: Vec<(Decision, f64)>,
}

impl Recent {
    /// Starts without the decisions up to an event.
    pub(crate) fn after(event: u32) -> Self {
        Self { event, ..Self::default() }
    }

    /// Adds the decisions up to the event that the diagram shows. Returns whether there are any.
    pub(crate) fn follow(&mut self, run: &Run<'_>, event: u32) -> bool {
        let count = |event| run.facts.partition_point(|record| record.event <= event);
        let new = count(self.event)..count(event);
        self.event = self.event.max(event);
        if new.len() > MAX_NEW_FACTS {
            return false;
        }

        let before = self.shown.len();
        for decision in new.filter_map(|index| Decision::of(run, index)) {
            self.latest.0.retain(|last| {
                last.kind == Kind::Routed || decision.at_ms - last.at_ms < REMINDER_MS
            });

            if decision.at_ms == 0
                || !needs_sign(decision.kind)
                || self.latest.is_repeated(decision, run.world)
            {
                continue;
            }

            let is_second_card = decision.kind == Kind::Routed
                && self.decisions().any(|other| other.kind == Kind::Routed);
            if self.shown.len() < MAX_SHOWN && !is_second_card {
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

/// The message of a receive has arrived by now, a PushConsumer polls all the time, and a node
/// already has its new status.
fn needs_sign(kind: Kind) -> bool {
    !matches!(
        kind,
        Kind::Request(Request::Receive)
            | Kind::ReceivedNothing
            | Kind::Started
            | Kind::Stopped(_)
            | Kind::Resumed
            | Kind::BrokerStopped(_)
            | Kind::BrokerStarted(_)
    )
}
