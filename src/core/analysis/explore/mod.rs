//! Searches for faults that make a scenario break a guarantee.
//!
//! A [`Search`] numbers its fault schedules. The caller tries as many as it likes, in any order and
//! on any number of threads (one `Search` each), and passes the violation with the lowest number to
//! [`Search::shrink`]. To list the distinct causes instead, it passes the results of
//! [`Search::attribute`] to [`Causes`], in order of their numbers. A search samples schedules, so finding nothing is no proof.

mod causes;
mod counterexample;
mod detector;
mod fault;
mod generate;
mod options;
mod run;
mod shrink;
mod targets;

use std::cell::OnceCell;

pub use causes::{Attributed, Causes, DistinctCause};
pub use counterexample::Counterexample;
pub use detector::Violation;
use fault::Fault;
use lockstep_scenario::{Diagnostic, Program, load, play};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::monitor::guarantee::Guarantee;
pub use options::{FaultKind, Goal, Options};
use run::{Hit, Runner, Verdict};
use targets::Targets;

use crate::guarantee::verdicts;

/// A search for fault schedules that break a guarantee of one scenario.
pub struct Search {
    source: String,
    options: Options,
    runner: Runner,
    targets: Targets,
    /// The violation of the scenario without added faults.
    own_hit: Option<Hit>,
    /// Its first violation of each guarantee.
    own_hits: OnceCell<Vec<Hit>>,
}

/// A schedule that breaks a guarantee, before shrinking.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    index: u32,
    faults: Vec<Fault>,
    hit: Hit,
    horizon_ms: Ms,
}

impl Found {
    /// Returns the number of the schedule.
    pub fn index(&self) -> u32 {
        self.index
    }

    /// Returns the broken guarantee.
    pub fn goal(&self) -> Goal {
        self.hit.violation.goal()
    }
}

impl Search {
    /// Compiles a scenario and runs it once, to learn where faults are likely to matter.
    ///
    /// # Errors
    /// Returns the scenario's syntax and semantic errors.
    pub fn new(source: &str, options: Options) -> Result<Self, Vec<Diagnostic>> {
        let program = load(source)?;
        let mut runner = Runner::new(&program);
        if options.is_promised_only() {
            runner.exempt = unpromised(&program, options.goals());
        }
        let mut recorder = targets::Recorder::new(program.until_ms);
        let (own_hit, world) = runner.baseline(options.goals(), &mut recorder);
        let targets = recorder.finish(world, &program);
        let (source, own_hits) = (source.to_owned(), OnceCell::new());
        Ok(Self { source, options, runner, targets, own_hit, own_hits })
    }

    /// Runs schedule number `index` and returns its first violation. The result depends only on the
    /// source, the options and `index`. Schedule 0 is the scenario without added faults.
    pub fn try_schedule(&self, index: u32) -> Option<Found> {
        self.run_schedule(index, self.options.goals(), self.own_hit.as_ref())
    }

    /// Runs a schedule against `goals`. `own_hit` is their violation without added faults.
    fn run_schedule(&self, index: u32, goals: &[Goal], own_hit: Option<&Hit>) -> Option<Found> {
        let mut faults = match index {
            0 => Vec::new(),
            _ => generate::schedule(&self.targets, &self.options, index),
        };
        loop {
            let horizon_ms = self.runner.horizon_ms(&faults);
            if faults.is_empty() {
                return own_hit.cloned().map(|hit| Found { index, faults, hit, horizon_ms });
            }
            match self.runner.run(&faults, goals, horizon_ms) {
                Verdict::Broken(hit) => return Some(Found { index, faults, hit, horizon_ms }),
                Verdict::Kept => return None,
                Verdict::Refused(position) => drop(faults.remove(position)),
            }
        }
    }

    /// Returns each guarantee and consumer group that [`Options::promised_only`] leaves out.
    pub fn not_tested(&self) -> &[(Goal, String)] {
        &self.runner.exempt
    }

    /// Whether [`Options::promised_only`] leaves any guarantee to test.
    pub fn has_goals(&self) -> bool {
        let groups = self.targets.world.shared.names.groups.len();
        self.runner.exempt.len() < groups * self.options.goals().len() || groups == 0
    }

    /// Removes faults until none can be removed without losing the violation, rounds their times,
    /// and writes the result as a scenario. `found` must come from a search with the same source.
    pub fn shrink(&self, found: &Found) -> Counterexample {
        let shrunk = shrink::shrink(&self.runner, found.clone());
        Counterexample::new(&self.source, &self.runner, shrunk)
    }

    /// Returns the number of events that this search has simulated so far.
    pub fn events(&self) -> u64 {
        self.runner.events()
    }

    /// Whether a run so far has reached its event limit, which leaves the rest of it unchecked.
    pub fn is_cut_short(&self) -> bool {
        self.runner.is_cut_short()
    }

    /// Whether the scenario sends or consumes anything. Otherwise no fault is ever added.
    pub fn has_activity(&self) -> bool {
        self.targets.has_activity()
    }

    /// Whether a message reaches a consumer in the run without added faults.
    pub fn has_deliveries(&self) -> bool {
        !self.targets.deliveries.is_empty()
    }
}

/// Returns the `goals` that a scenario's configuration does not provide, by consumer group.
fn unpromised(program: &Program, goals: &[Goal]) -> Vec<(Goal, String)> {
    let session = play(program);
    let shared = &session.world().shared;
    let all = verdicts(&session).into_iter().filter_map(|verdict| {
        let (group, is_given) = (verdict.group?, verdict.promise.is_given_by_design());
        let (goal, is_promised) = match verdict.guarantee {
            Guarantee::OrderHandled => (Goal::Order, is_given),
            Guarantee::OneOwner => (Goal::OneOwner, is_given),
            Guarantee::NothingLost => (Goal::NoLoss, is_given),
            Guarantee::AtLeastOnce => (Goal::NoDuplicates, shared.names.is_idempotent(group, 0)),
            _ => return None,
        };
        (goals.contains(&goal) && !is_promised).then(|| (goal, shared.group(group).name.clone()))
    });
    all.collect()
}
