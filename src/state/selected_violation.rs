//! A broken guarantee that somebody asked about: its story, and the world at its instant. It stays
//! while people walk along its steps.

use lockstep_analysis::violation::{story, Story};
use lockstep_sim::monitor::tracker::Breach;
use lockstep_sim::world::World;

use super::run::Core;

/// A broken guarantee as the panel tells it.
#[derive(Debug)]
pub struct Told {
    /// Its story.
    pub story: Story,
    /// The world at its instant: where names come from, and branches begin.
    pub world: World,
}

impl Told {
    /// Tells of a breach at which the run stands.
    pub(crate) fn of(core: &Core, breach: &Breach) -> Option<Self> {
        let story = story(&core.session, &core.ledger(), breach)?;
        Some(Self { story, world: core.session.world().clone() })
    }

    /// The event of the breach.
    pub fn event(&self) -> u32 {
        self.story.breach.event
    }
}
