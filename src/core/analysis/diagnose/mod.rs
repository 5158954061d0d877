//! Diagnosis of a run. [`Diagnosis::of`] measures the symptoms, attributes each to a cause
//! (`rules/`), adds the problems that no single message shows (`run_problems.rs`) and verifies fixes
//! by replay (`fixes/`). Everything comes from observed behaviour, so a run in which nothing went
//! wrong has no findings, whatever its settings.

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
pub use cause::{BadConsumer, RootFactor};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
pub use remedy::{Plan, Remedy, RemedyEffect, RemedyKind, RetryLimit, Unaddressed};
pub use replay::{Harm, Recurrence};
pub use report::{Diagnosis, Finding};
pub use rules::{causes_for, waits_for};
pub use run_order::RunOrder;
pub use subject::{finding_for, slow_call_remedy};

pub use crate::cause::Cause;
use crate::index::FactIndex;
pub use crate::measure::{Backlog, Observation, SymptomKind, WaitKind, Waits, is_blocking};
pub use crate::problem::{Above, Held, Symptom};

/// Diagnoses a session up to `until_ms` (at least the time of its last event). `index` must be up to
/// date with the session's facts.
pub fn diagnose(session: &Session, index: &FactIndex, until_ms: Ms) -> Diagnosis {
    Diagnosis::of(session, index, until_ms)
}
