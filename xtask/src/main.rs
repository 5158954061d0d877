//! Development commands: set-up, serving, building, testing and benchmarking.
//!
//! xtask only runs other programs and does not depend on any other crate of the workspace.
//! `docs/development.md` is its manual.
#![allow(clippy::print_stdout, clippy::print_stderr, reason = "this is a command-line tool")]

mod baseline;
mod bench;
mod browser;
mod build;
mod dump;
mod flags;
mod help;
mod labs;
mod maven;
mod package;
mod paths;
mod process;
mod real_broker;
mod recording;
mod serve;
mod setup;
mod soak;
mod stamp;
mod static_server;
mod suite;
mod trunk_hook;
mod versions;

use std::fmt;
use std::process::ExitCode;

use flags::{TrunkHookCmd, XtaskCmd};

/// An error message for the user.
#[derive(Debug)]
pub struct Error(pub String);

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl From<&str> for Error {
    fn from(message: &str) -> Self {
        Self(message.to_owned())
    }
}

impl From<std::io::Error> for Error {
    fn from(error: std::io::Error) -> Self {
        Self(error.to_string())
    }
}

/// Result of a command or of one of its steps.
pub type Result<T = ()> = std::result::Result<T, Error>;

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match run(&args) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("xtask: {error}");
            ExitCode::FAILURE
        }
    }
}

fn run(args: &[&str]) -> Result<ExitCode> {
    let name = args.first().copied().unwrap_or_default();
    let usage = |problem: &str| Error(format!("{problem}\n\n{}", help::text(name)));
    let conflict = || usage("these options cannot be combined");
    let command = match flags::parse(args) {
        Ok(command) => command,
        Err(error) if error.is_help() => XtaskCmd::Help(flags::Help { command: Some(name.into()) }),
        Err(error) => return Err(usage(&error.to_string())),
    };

    match command {
        XtaskCmd::Serve(flags) if flags.dev && flags.release => return Err(conflict()),
        XtaskCmd::Serve(flags) => serve::serve(&flags)?,
        XtaskCmd::Setup(flags) => setup::command(&flags)?,
        XtaskCmd::Build(_) => build::build()?,
        XtaskCmd::Package(flags) if flags.test => return suite::package(),
        XtaskCmd::Package(_) => package::package()?,
        XtaskCmd::Test(flags) => match (flags.quick, flags.rest, flags.full) {
            (false, false, false) => return suite::test(),
            (true, false, false) => return suite::quick(),
            (false, true, false) => return suite::rest(),
            (false, false, true) => return suite::full(),
            _ => return Err(conflict()),
        },
        XtaskCmd::E2e(flags) => return suite::e2e(&flags),
        XtaskCmd::Compat(flags) if flags.freeze => baseline::freeze()?,
        XtaskCmd::Compat(_) => return suite::compat(),
        XtaskCmd::Dump(flags) => dump::dump(&flags.folder, flags.program.as_deref())?,
        XtaskCmd::Lessons(_) => baseline::record_lessons()?,
        XtaskCmd::LintJs(_) => return suite::lint_js(),
        XtaskCmd::Soak(flags) => return soak::soak(&flags),
        XtaskCmd::RealBroker(flags) => return real_broker::command(&flags),
        XtaskCmd::Bench(flags) => match &flags.against {
            None => bench::bench(&flags)?,
            Some(commit) if flags.cases.is_empty() && !flags.full => bench::compare(commit)?,
            Some(_) => return Err(conflict()),
        },
        XtaskCmd::Pictures(flags) => return suite::pictures(&flags.names),
        XtaskCmd::Filmstrip(flags) => recording::filmstrip(&flags)?,
        XtaskCmd::Animation(_) => recording::animation()?,
        XtaskCmd::Env(_) => setup::print_env()?,
        XtaskCmd::Help(flags) => println!("{}", help::text(&flags.command.unwrap_or_default())),
        XtaskCmd::TrunkHook(flags) => match flags.subcommand {
            TrunkHookCmd::PreBuild(_) => trunk_hook::pre_build()?,
            TrunkHookCmd::PostBuild(_) => trunk_hook::post_build()?,
        },
    }
    Ok(ExitCode::SUCCESS)
}
