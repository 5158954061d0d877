//! Reduces a schedule to a local minimum that still breaks the same guarantee.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Attempts, Command};

use super::Found;
use super::fault::Fault;
use super::run::{Runner, Verdict};

/// Times are rounded to the coarsest of these units that keeps the violation.
const UNITS_MS: [Ms; 3] = [1_000, 100, 10];

/// Applies the first reduction that keeps the violation, until there is none. Each one removes
/// something or makes a number rounder, so this terminates.
pub(super) fn shrink(runner: &Runner, found: Found) -> Found {
    reduce(runner, found, reductions)
}

/// Like [`shrink`], but only removes whole faults.
pub(super) fn prune(runner: &Runner, found: Found) -> Found {
    reduce(runner, found, removals)
}

fn reduce(runner: &Runner, mut found: Found, reductions: fn(&[Fault]) -> Vec<Vec<Fault>>) -> Found {
    let goals = [found.goal()];
    loop {
        let reduced = reductions(&found.faults).into_iter().find_map(|faults| {
            match runner.run(&faults, &goals, found.horizon_ms) {
                Verdict::Broken(hit) => Some((faults, hit)),
                Verdict::Kept | Verdict::Refused(_) => None,
            }
        });
        match reduced {
            Some(reduced) => (found.faults, found.hit) = reduced,
            None => return found,
        }
    }
}

fn replaced(faults: &[Fault], position: usize, by: Option<Fault>) -> Vec<Fault> {
    let mut faults = faults.to_vec();
    faults.splice(position..=position, by);
    faults
}

fn removals(faults: &[Fault]) -> Vec<Vec<Fault>> {
    (0..faults.len()).map(|position| replaced(faults, position, None)).collect()
}

/// Returns the schedules that are one step simpler, removals first.
fn reductions(faults: &[Fault]) -> Vec<Vec<Fault>> {
    let mut all = removals(faults);
    for (position, fault) in faults.iter().enumerate() {
        all.extend(simpler(fault).into_iter().map(|fault| replaced(faults, position, Some(fault))));
    }
    all
}

fn simpler(fault: &Fault) -> Vec<Fault> {
    let mut all = Vec::new();
    if fault.recovery.is_some() {
        all.push(Fault { recovery: None, ..fault.clone() });
    }
    all.extend(milder(&fault.command).map(|command| Fault { command, ..fault.clone() }));
    let latest_ms = fault.recovery.as_ref().map_or(Ms::MAX, |(at_ms, _)| *at_ms);
    let starts = rounded(fault.at_ms).filter(|ms| (fault.earliest_ms..latest_ms).contains(ms));
    all.extend(starts.map(|at_ms| Fault { at_ms, ..fault.clone() }));
    if let Some((end_ms, command)) = &fault.recovery {
        let ends = rounded(*end_ms).filter(|ms| *ms > fault.at_ms);
        all.extend(ends.map(|ms| Fault { recovery: Some((ms, command.clone())), ..fault.clone() }));
    }
    all
}

/// Returns the command with a single occurrence instead of several.
fn milder(command: &Command) -> Option<Command> {
    let mut milder = command.clone();
    match &mut milder {
        Command::DropNext { count, .. } => *count = 1,
        Command::Handle(rule) => rule.attempts = Attempts::First(1),
        _ => {}
    }
    (milder != *command).then_some(milder)
}

/// Returns the neighbours of a time in each unit that is coarser than its own.
fn rounded(ms: Ms) -> impl Iterator<Item = Ms> {
    let coarser = UNITS_MS.into_iter().take_while(move |unit| ms % unit != 0);
    coarser.flat_map(move |unit| [ms / unit * unit, (ms / unit + 1) * unit])
}
