//! The violation selected for explanation. It stays selected while the user steps through its
//! report.

use lockstep_analysis::violation::{ViolationReport, violation_report};
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::world::World;

use super::data::RunData;

/// A violation report and the world at the time of the violation.
#[derive(Debug)]
pub(crate) struct SelectedViolation {
    /// The violation report.
    pub story: ViolationReport,
    /// The world at the violation, used to resolve names and to start what-if branches.
    pub world: World,
}

impl SelectedViolation {
    /// Builds the report. The session must be positioned at the violation.
    pub(crate) fn of(core: &RunData, breach: &Breach) -> Option<Self> {
        let story = violation_report(&core.session, &core.fact_index(), breach)?;
        Some(Self { story, world: core.session.world().clone() })
    }

    /// Returns the number of the violating event.
    pub(crate) fn event(&self) -> u32 {
        self.story.breach.event
    }
}
