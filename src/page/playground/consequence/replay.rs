//! A variant of the run, which follows the clock in time slices.

use lockstep_analysis::index::FactIndex;
use lockstep_scenario::load;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::processed::Processed;
use lockstep_sim::session::Session;

use crate::playground::Observed;
use crate::playground::actions::without;

/// The number of events between two readings of the clock.
const EVENTS_PER_BATCH: usize = 128;

pub(crate) struct Replay {
    pub session: Session,
    pub index: FactIndex,
    /// The generation with which `index` is updated.
    pub generation: u32,
    pub processed: Processed,
}

impl Replay {
    pub(crate) fn new(session: Session) -> Self {
        Self {
            session,
            index: FactIndex::default(),
            generation: 0,
            processed: Processed::default(),
        }
    }

    /// Starts the run of a source; `None` if it has errors.
    pub(crate) fn of_source(text: &str) -> Option<Self> {
        let program = load(text).ok()?;
        Some(Self::new(Session::new(program.seed, program.model.clone(), program.journal())))
    }

    /// Starts a run again, without the commands at these journal indices.
    pub(crate) fn without(session: &Session, commands: &[usize]) -> Self {
        let journal = without(session.journal(), commands);
        Self::new(Session::new(session.seed(), session.model().clone(), journal))
    }

    /// Moves towards a time or a limit. Returns `None` if `is_late` stops it on the way.
    pub(crate) fn advance(
        &mut self,
        now_ms: Ms,
        is_late: &dyn Fn() -> bool,
    ) -> Option<Observed<'_>> {
        let session = &mut self.session;
        if session.world().now_ms() > now_ms {
            session.seek_time(now_ms);
        }

        loop {
            let mut step =
                || session.next_event_at().is_some_and(|ms| ms <= now_ms) && session.step();
            let has_arrived = !(0..EVENTS_PER_BATCH).all(|_| step());
            self.index.update(session.recorded_facts(), self.generation);
            self.processed.feed(session);

            if has_arrived {
                return Some(Observed::new(session, &self.index, &self.processed, now_ms));
            }
            if is_late() {
                return None;
            }
        }
    }
}
