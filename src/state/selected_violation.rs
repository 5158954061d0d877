//! A broken guarantee that somebody asked about: its story, and the world at its instant. It stays
//! while people walk along its steps.

use lockstep_analysis::violation::{violation_report, ViolationReport};
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::world::World;

use super::run::RunData;

/// A broken guarantee as the panel tells it.
#[derive(Debug)]
pub struct SelectedViolation {
    /// Its story.
    pub story: ViolationReport,
    /// The world at its instant: where names come from, and branches begin.
    pub world: World,
}

impl SelectedViolation {
    /// Tells of a breach at which the run stands.
    pub(crate) fn of(core: &RunData, breach: &Breach) -> Option<Self> {
        let story = violation_report(&core.session, &core.ledger(), breach)?;
        Some(Self { story, world: core.session.world().clone() })
    }

    /// The event of the breach.
    pub fn event(&self) -> u32 {
        self.story.breach.event
    }
}
