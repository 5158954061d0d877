//! Applies a fix as a user would: edits the journal and model, then replays from the start.

use lockstep_analysis::counterfactual::Change;
use lockstep_scenario::Program;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::Model;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::session::Session;

/// The journal and model with `change` applied. An immediate change leaves both as they are.
pub(crate) fn applied(change: &Change, program: &Program) -> (Vec<(Ms, Command)>, Model) {
    let (mut journal, mut model) = (program.journal(), program.model.clone());
    match change {
        Change::Now(_) => {}
        Change::From { at_ms, commands } => {
            journal.extend(commands.iter().map(|c| (*at_ms, c.clone())));
        }
        Change::Instead(others) => {
            for (index, command) in others {
                journal[*index as usize].1 = command.clone();
            }
        }
        Change::Without(gone) => {
            let mut index = 0;
            journal.retain(|_| {
                index += 1;
                !gone.contains(&(index - 1))
            });
        }
        Change::Moved(others) => {
            for (index, at_ms) in others {
                journal[*index as usize].0 = *at_ms;
            }
        }
        Change::Blocking(blocking) => model.blocking = *blocking,
        Change::Release(version) => model = model.at_release(*version),
    }
    (journal, model)
}

/// Replays the program with `change`. After an immediate change, runs ten minutes past the end.
pub(crate) fn changed(program: &Program, change: &Change) -> Session {
    let (journal, model) = applied(change, program);
    let mut session = Session::new(program.seed, model, journal);
    session.run_until(program.until_ms);
    if let Change::Now(commands) = change {
        commands.iter().for_each(|command| session.inject(command.clone()));
        session.run_until(program.until_ms + 600_000);
    }
    session
}
