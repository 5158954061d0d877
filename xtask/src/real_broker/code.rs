//! `cargo xtask real-broker --code`: runs the files that the Code pane generates, and compares their
//! listener calls with the simulation's. `docs/fidelity.md` is its manual.

use std::fs;
use std::path::Path;
use std::process::ExitCode;

use super::java::{self, Driver};
use super::{entries, example, options};
use crate::{Error, Result, paths};

const HEADER: &str = "\
# Written by `cargo xtask real-broker --code`; do not edit.
# Each run, the digest of its files and steps, and its real calls in the order in which they finished.

";

/// Runs the files on each release in turn.
pub(crate) fn run(args: &[&str]) -> Result<ExitCode> {
    let releases = match args {
        [] => options::RELEASES.to_vec(),
        ["--release", name] => vec![options::release(name)?],
        _ => return Err(Error::from("`--code` takes no other argument than `--release VERSION`")),
    };
    java::check_requirements()?;

    let mut is_equal = true;
    for release in releases {
        println!("== RocketMQ {release}");
        is_equal &= run_release(release)?;
    }
    Ok(if is_equal { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Writes the release's record if every run made the simulated calls, and returns whether it did.
fn run_release(release: &str) -> Result<bool> {
    let scratch = paths::root().join("target/real-broker/code").join(release);
    if scratch.exists() {
        fs::remove_dir_all(&scratch)?;
    }
    let runs = scratch.join("runs");
    let cluster = scratch.join("cluster");

    if !example("real_broker_code")?.args([release]).args([&runs]).run_interactive()? {
        return Err(Error::from("the files could not be generated"));
    }
    let driver = Driver::for_code(release, &scratch)?.process()?;
    if !driver.args([&runs, &cluster]).run_interactive()? {
        return Err(Error(format!("the driver failed; see the logs in {}", cluster.display())));
    }

    let mut folders = entries(&runs)?;
    folders.sort();
    let mut record = HEADER.to_owned();
    let mut is_equal = true;
    for folder in folders {
        match compare(&folder)? {
            Some(entry) => record += &entry,
            None => is_equal = false,
        }
    }

    if is_equal {
        let file = format!("tests/data/real_broker/code/{release}.txt");
        fs::write(paths::root().join(file), record)?;
    } else {
        println!("The record is unchanged. The files and logs are in {}", scratch.display());
    }
    Ok(is_equal)
}

/// Reports a run, and returns its entry in the record if its real calls are the simulated ones.
fn compare(folder: &Path) -> Result<Option<String>> {
    let expected = fs::read_to_string(folder.join("expected.txt"))?;
    let (heading, simulated) = expected.split_once('\n').unwrap_or_default();
    let real = fs::read_to_string(folder.join("observed.txt"))?;
    let name = folder.file_name().unwrap_or_default().display();

    if real != simulated {
        println!("FAILED {name}\n-- RocketMQ:\n{real}-- Lockstep:\n{simulated}");
        return Ok(None);
    }
    println!("  ok {name}");
    Ok(Some(format!("{heading}\n{real}")))
}
