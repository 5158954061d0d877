//! The native tests. Plain `cargo test` is available everywhere and also runs test binaries with a
//! custom harness.

use std::thread;

use super::Scope;
use super::counts::{Counts, Runner};
use super::steps::run;
use crate::Result;
use crate::process::Process;

/// Packages whose unit tests are short. Optimising their code a second time, for those tests, would
/// take minutes and save seconds. They have no slow tests.
const UNOPTIMISED_UNIT_TESTS: [&str; 4] =
    ["lockstep-analysis", "lockstep-sim", "lockstep-scenario", "lockstep-view"];

/// Runs the tests and doctests that are not marked as slow.
pub(super) fn tests(scope: Scope) -> Result<Counts> {
    // Cargo builds for one command at a time, and the unit tests keep only one core busy.
    let build = workspace(scope)?.args(["--no-run"]).run_streaming()?;
    if !build.success {
        return Ok(Runner::ExitStatus.count(false, &build.text));
    }

    thread::scope(|threads| {
        let unit_tests = threads.spawn(|| UNOPTIMISED_UNIT_TESTS.map(|name| unit(name, scope)));
        let mut counts = run(workspace(scope)?, Runner::Libtest)?;

        for output in unit_tests.join().map_err(|_| "the unit tests did not end")? {
            let output = output?;
            let text =
                String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned();
            print!("{text}");
            counts += Runner::Libtest.count(output.status.success(), &text);
        }
        Ok(counts)
    })
}

/// Runs the tests that are marked `#[ignore = "slow"]`, in the binaries of [`tests`].
pub(super) fn slow_tests(scope: Scope) -> Result<Counts> {
    run(workspace(scope)?.args(["--tests", "--", "--ignored"]), Runner::Libtest)
}

/// Runs the tests of released scenario files, lessons and commands.
pub(super) fn compat_tests() -> Result<Counts> {
    let selections: [&[&str]; 3] = [
        &["lockstep-tests", "--test", "engine", "compat::"],
        &["lockstep", "--lib", "released"],
        &["lockstep-cli", "--test", "compat"],
    ];

    let mut counts = Counts::default();
    for selection in selections {
        let process = cargo_test(Scope::Sample)?.args(["--package"]).args(selection);
        counts += run(process, Runner::Libtest)?;
    }
    Ok(counts)
}

fn workspace(scope: Scope) -> Result<Process> {
    let excluded = UNOPTIMISED_UNIT_TESTS.map(|name| format!("--exclude={name}"));
    Ok(cargo_test(scope)?.args(["--workspace"]).args(excluded))
}

/// Runs a package's tests without optimising it. Its dependencies stay as they were compiled.
fn unit(name: &str, scope: Scope) -> Result<std::process::Output> {
    let setting = format!("profile.test.package.{name}.opt-level=0");
    cargo_test(scope)?.args(["--package", name, "--config", &setting]).output()
}

fn cargo_test(scope: Scope) -> Result<Process> {
    Ok(scope.configure(Process::new("cargo")?.args(["test", "--no-fail-fast"])))
}
