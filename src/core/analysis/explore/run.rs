//! Runs one schedule on a bare [`World`], without the snapshots and history of a session.

use std::cell::Cell;

use lockstep_scenario::Program;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::Model;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::{MAX_EVENTS, Session};
use lockstep_sim::world::World;

use super::Goal;
use super::detector::{Detector, Violation, Watched};
use super::fault::{Fault, commands};
use super::targets::{LONGEST_TIMEOUT_MS, Recorder};

/// A schedule may take this many times the events of the fault-free run, plus [`SPARE_EVENTS`].
const EVENT_FACTOR: u32 = 4;
const SPARE_EVENTS: u32 = 200_000;

/// A violation with its time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Hit {
    pub at_ms: Ms,
    pub violation: Violation,
}

pub(super) enum Verdict {
    Kept,
    Broken(Hit),
    /// The fault at this position does not apply, for example because its node is already down.
    Refused(usize),
}

pub(super) struct Runner {
    seed: u64,
    model: Model,
    pub journal: Vec<(Ms, Command)>,
    /// The scenario's own end.
    pub until_ms: Ms,
    /// Guarantees that are not watched in a consumer group.
    pub exempt: Vec<(Goal, String)>,
    event_limit: u32,
    events: Cell<u64>,
    cut_short: Cell<bool>,
}

impl Runner {
    pub(crate) fn new(program: &Program) -> Self {
        Self {
            seed: program.seed,
            model: program.model.clone(),
            journal: program.journal(),
            until_ms: program.until_ms,
            exempt: Vec::new(),
            event_limit: MAX_EVENTS,
            events: Cell::new(0),
            cut_short: Cell::new(false),
        }
    }

    pub(crate) fn events(&self) -> u64 {
        self.events.get()
    }

    pub(crate) fn is_cut_short(&self) -> bool {
        self.cut_short.get()
    }

    /// Returns the end of a run with these faults. It leaves time for the broker to notice a silent
    /// consumer, for its locks and invisible times to expire, and for two rebalances.
    pub(crate) fn horizon_ms(&self, faults: &[Fault]) -> Ms {
        let model = &self.model;
        let bounded = |ms: Ms| ms.clamp(0, LONGEST_TIMEOUT_MS);
        let expiry_ms = (bounded(model.channel_expired_timeout_ms)
            + bounded(model.channel_scan_ms))
        .max(bounded(model.rebalance_lock_max_live_time_ms))
        .max(bounded(model.default_invisible_time_ms));
        let last_ms = faults.iter().map(Fault::end_ms).fold(self.until_ms, Ms::max);
        last_ms + expiry_ms + 2 * bounded(model.rebalance_wait_interval_ms)
    }

    /// Runs the scenario without added faults, and derives the event limit of later runs from it.
    /// Returns its first violation and its final state.
    pub(crate) fn baseline(
        &mut self,
        goals: &[Goal],
        recorder: &mut Recorder,
    ) -> (Option<Hit>, World) {
        let mut detector = Detector::new(Watched { goals, exempt: &self.exempt }, &self.journal);
        let mut first = None;
        let world = self.simulate(&self.journal, self.horizon_ms(&[]), |world, record| {
            recorder.observe(record);
            if first.is_none() {
                first = detector.observe(world, record);
            }
            true
        });
        let first = first.or_else(|| detector.loss(&world));
        self.event_limit = (world.event() * EVENT_FACTOR + SPARE_EVENTS).min(MAX_EVENTS);
        (first, world)
    }

    /// Returns the scenario's commands, followed by those of `faults` in execution order.
    fn journal_with(&self, faults: &[Fault]) -> Vec<(Ms, Command)> {
        let added =
            commands(faults).into_iter().map(|(at_ms, command, _)| (at_ms, command.clone()));
        self.journal.iter().cloned().chain(added).collect()
    }

    /// Runs the scenario with `faults` until `until_ms`, keeping its facts.
    pub(crate) fn record(&self, faults: &[Fault], until_ms: Ms) -> Session {
        let session = Session::new(self.seed, self.model.clone(), self.journal_with(faults));
        let mut session = session.with_event_limit(self.event_limit);
        session.run_until(until_ms);
        self.events.set(self.events.get() + u64::from(session.event()));
        session
    }

    /// Runs the scenario with `faults` until its first violation, or else until `horizon_ms`.
    pub(crate) fn run(&self, faults: &[Fault], goals: &[Goal], horizon_ms: Ms) -> Verdict {
        let (added, journal) = (commands(faults), self.journal_with(faults));
        let mut detector = Detector::new(Watched { goals, exempt: &self.exempt }, &journal);
        let mut verdict = None;
        let world = self.simulate(&journal, horizon_ms, |world, record| {
            verdict = match record.fact {
                Fact::CommandRefused { index } => (index as usize)
                    .checked_sub(self.journal.len())
                    .map(|position| Verdict::Refused(added[position].2)),
                _ => detector.observe(world, record).map(Verdict::Broken),
            };
            verdict.is_none()
        });
        verdict.or_else(|| detector.loss(&world).map(Verdict::Broken)).unwrap_or(Verdict::Kept)
    }

    /// Passes each fact of a run to `observe`, for as long as it returns true.
    fn simulate(
        &self,
        journal: &[(Ms, Command)],
        horizon_ms: Ms,
        mut observe: impl FnMut(&World, &FactRecord) -> bool,
    ) -> World {
        let mut world = World::with_journal(self.seed, self.model.clone(), journal);
        while world.next_event_at().is_some_and(|at_ms| at_ms <= horizon_ms) {
            if world.event() >= self.event_limit {
                self.cut_short.set(true);
                break;
            }
            world.step(journal);
            let mut records = world.records();
            if !records.all(|record| observe(&world, &record)) {
                break;
            }
        }
        self.events.set(self.events.get() + u64::from(world.event()));
        world
    }
}
