//! A stretch of a run, simulated on a copy, so that the session records nothing that is not yet seen.

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use super::Moment;

/// A stretch with more events, or in a run with more facts, is shown as flow.
const MAX_EVENTS: usize = 20_000;
const MAX_FACTS: usize = 40_000;
/// Events between two checks of the planning time. A stretch with fewer is planned on every machine.
const TIMED_EVENTS: usize = 2_048;

pub(crate) struct Lookahead<'a> {
    pub from_ms: Ms,
    pub to_ms: Ms,
    /// The last event before the stretch.
    pub(super) first_event: u32,
    /// The time of each later event.
    times: Vec<Ms>,
    world: World,
    /// From the start of the run.
    facts: Vec<FactRecord>,
    index: FactIndex,
    journal: &'a [(Ms, Command)],
}

impl<'a> Lookahead<'a> {
    /// Runs from the session's present, which is `from_ms`. Returns `None` if that is too much work,
    /// or if `is_late` says so.
    pub(crate) fn of(
        session: &'a Session,
        from_ms: Ms,
        to_ms: Ms,
        is_late: &dyn Fn() -> bool,
    ) -> Option<Self> {
        Self::since(session, Moment::of(session, from_ms), to_ms, is_late)
    }

    /// Like [`Self::of`], from a moment that the session may have passed.
    pub(super) fn since(
        session: &'a Session,
        from: Moment,
        to_ms: Ms,
        is_late: &dyn Fn() -> bool,
    ) -> Option<Self> {
        if session.facts().len() > MAX_FACTS {
            return None;
        }

        let mut world = session.world().clone();
        let mut facts = session.facts().to_vec();
        let passed = from.event + 1..=session.event();
        let mut times: Vec<Ms> = passed.filter_map(|event| session.event_at(event)).collect();
        while next_ms(session, &world).is_some_and(|at_ms| at_ms <= to_ms) {
            session.step_apart(&mut world)?;
            let at_ms = world.now_ms();
            facts.extend(world.records());
            times.push(at_ms);

            if times.len() > MAX_EVENTS || times.len().is_multiple_of(TIMED_EVENTS) && is_late() {
                return None;
            }
        }

        let index = FactIndex::of(&facts);
        Some(Self {
            from_ms: from.at_ms,
            to_ms,
            first_event: from.event,
            times,
            world,
            facts,
            index,
            journal: session.journal(),
        })
    }

    /// Returns the run at the end of the stretch.
    pub(super) fn run(&self) -> Run<'_> {
        let model = &self.world.shared.model;
        Run {
            world: &self.world,
            facts: &self.facts,
            journal: self.journal,
            model,
            fact_index: &self.index,
        }
    }

    /// Whether no message has been built before a time.
    pub(super) fn is_empty_until(&self, at_ms: Ms) -> bool {
        let mut earlier = self.facts.iter().take_while(|record| record.at_ms < at_ms);
        !earlier.any(|record| matches!(record.fact, Fact::MessageBuilt { .. }))
    }

    /// Returns the last event at or before a time.
    pub(super) fn event_at(&self, at_ms: Ms) -> u32 {
        self.first_event + self.times.partition_point(|time| *time <= at_ms) as u32
    }
}

/// Returns the time of the event after a state. Only the session knows of a later manual action.
fn next_ms(session: &Session, world: &World) -> Option<Ms> {
    match session.injected().iter().find(|action| action.after_event == world.event()) {
        Some(action) => Some(session.journal()[action.index as usize].0),
        None => world.next_event_at(),
    }
}
