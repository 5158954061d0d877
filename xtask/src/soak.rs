//! `cargo xtask soak`: the exhaustive analysis tests, then random runs with fresh seeds.

use std::process::ExitCode;

use crate::process::Process;
use crate::suite::Scope;
use crate::{Error, Result};

/// Duration of the random runs without `--minutes`.
pub(crate) const DEFAULT_MINUTES: u32 = 10;

/// Runs the analysis tests without sampling, then random simulations for `minutes`. A failed
/// random run prints its seed and the path of a scenario file that reproduces it.
pub(crate) fn soak(minutes: u32) -> Result<ExitCode> {
    println!("== analysis tests, without sampling");
    let analysis = cargo_test("analysis::")?.args(["--", "--include-ignored"]).run_streaming()?;
    println!("\n== random runs for {minutes} min");
    let random = cargo_test("random::")?
        .args(["--", "--include-ignored", "--nocapture"])
        .env("LOCKSTEP_SOAK_MINUTES", minutes.to_string())
        .run_streaming()?;
    if !analysis.success {
        return Err(Error::from("the analysis tests failed; see their output above"));
    }
    Ok(if random.success { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn cargo_test(area: &str) -> Result<Process> {
    let args = ["test", "--profile", "soak", "--package", "lockstep-tests", area];
    Ok(Scope::Full.configure(Process::new("cargo")?.args(args)))
}

/// Parses `[--minutes N]`.
pub(crate) fn parse_minutes(args: &[&str]) -> Result<u32> {
    match args {
        [] => Ok(DEFAULT_MINUTES),
        ["--minutes", number] => match number.parse() {
            Ok(minutes @ 1..=100_000) => Ok(minutes),
            _ => Err(Error(format!("invalid number of minutes `{number}`: expected 1 to 100000"))),
        },
        _ => Err(Error::from("usage: cargo xtask soak [--minutes N]")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn minutes_must_be_a_positive_integer() {
        assert_eq!(parse_minutes(&[]).ok(), Some(DEFAULT_MINUTES));
        assert_eq!(parse_minutes(&["--minutes", "3"]).ok(), Some(3));
        for args in [&["--minutes", "0"][..], &["--minutes", "x"], &["--minutes"], &["3"]] {
            assert!(parse_minutes(args).is_err(), "{args:?}");
        }
    }
}
