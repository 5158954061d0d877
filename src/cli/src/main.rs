//! `lockstep`: checks, traces, explains and formats scenario files. See `docs/cli.md`.

mod args;
mod atomic_write;
mod check;
mod commands;
mod compare;
mod console;
mod diagnose;
mod diagnostics;
mod escape;
mod explain;
mod explore;
mod fmt;
mod import;
mod input;
mod options;
mod progress;
mod report;
mod sequence;
mod summary;
mod sweep;
mod threads;
mod trace;
mod usage;
mod verdict;

use std::process::ExitCode;

use console::Console;

/// Outcome of a command, which determines the exit code. The worst of several outcomes is the
/// greatest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Outcome {
    /// Success.
    Good = 0,
    /// The command found a failure, problem or difference.
    Found = 1,
    /// The command could not be completed.
    Unable = 2,
}

fn main() -> ExitCode {
    let mut console = Console::new();
    let outcome = args::run(std::env::args_os().skip(1).collect(), &mut console);
    ExitCode::from(console.finish(outcome) as u8)
}
