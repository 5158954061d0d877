//! Diagnosis of a run. [`Diagnosis::of`] measures the symptoms, attributes each to a cause
//! (`rules/`), adds the problems that no single message shows (`run_problems.rs`) and verifies fixes
//! by replay (`fixes/`). Everything comes from observed behaviour, so a run in which nothing went
//! wrong has no issues, whatever its settings.

mod blame;
mod cause;
mod fixes;
mod grouping;
mod notes;
mod queue_skew;
mod remedy;
mod replay;
mod report;
mod retry_schedule;
mod rules;
mod run_order;
mod run_problems;
#[cfg(test)]
mod scaling_tests;
mod subject;

pub use blame::SecondCause;
pub(crate) use cause::Key;
pub use cause::{BadConsumer, Cause, RootFactor};
use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::session::Session;
pub use remedy::{Plan, Remedy, RemedyEffect, RemedyKind, RetryLimit, Unaddressed};
pub use replay::{Harm, Recurrence};
pub use report::{Diagnosis, Issue};
pub use rules::{causes_for, waits_for};
pub use run_order::RunOrder;
pub use subject::{issue_for, slow_call_remedy};

use crate::counterfactual::Change;
use crate::guarantee::Missing;
use crate::index::FactIndex;
pub use crate::measure::{is_blocking, Backlog, Observation, SymptomKind, WaitKind, Waits};
pub use crate::problem::{Above, Held, Problem, Symptom};

/// A diagnosed problem, with evidence and suggested fixes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// The observable symptom.
    pub symptom: Symptom,
    /// The cause.
    pub problem: Problem,
    /// Indices of the supporting facts, oldest first.
    pub evidence: Vec<u32>,
    /// The missing setting or practice that would prevent the problem.
    pub needs: Option<Missing>,
    /// Alternative changes that remove the problem from this run: those of [`Issue::remedies`],
    /// followed by [`Issue::checks`].
    pub repair: Vec<Change>,
    /// A pair that the fix leaves out of order, the earlier message first. Set when each fix
    /// removes only part of the cause.
    pub leaves: Option<[MsgId; 2]>,
}

/// Returns the [`Problem`]s of a session up to `until_ms` (in ms; at least the time of its last
/// event). `ledger` must be up to date with the session's facts.
///
/// A run without findings can still have symptoms. [`Diagnosis::of`] reports those as well.
pub fn diagnose(session: &Session, ledger: &FactIndex, until_ms: Ms) -> Vec<Finding> {
    Diagnosis::of(session, ledger, until_ms).findings()
}
