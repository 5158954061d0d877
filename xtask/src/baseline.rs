//! Rewriting the generated files that tests compare with their sources.

use std::fs;

use crate::process::Process;
use crate::{Error, Result, paths};

/// The versions that have been recorded as released, one per line.
const FROZEN_VERSIONS: &str = "tests/data/compat/frozen-versions.txt";

/// Rewrites the lesson catalogue, and the results on the course page's cards.
pub(crate) fn record_lessons() -> Result {
    cargo_with("LOCKSTEP_BLESS", &["test", "--package", "lockstep-tests", "lessons::catalogue::"])?;
    cargo_with("LOCKSTEP_BLESS", &["test", "--package", "lockstep", "--lib", "::course_results::"])
}

/// Records the current lessons and version as released.
pub(crate) fn freeze() -> Result {
    cargo_with("LOCKSTEP_FREEZE", &["test", "--package", "lockstep", "--lib", "::released::"])?;
    let (file, version) = (paths::root().join(FROZEN_VERSIONS), env!("CARGO_PKG_VERSION"));
    let frozen = fs::read_to_string(&file)?;
    if !frozen.lines().any(|line| line == version) {
        fs::write(file, format!("{frozen}{version}\n"))?;
    }
    Ok(())
}

fn cargo_with(variable: &str, args: &[&str]) -> Result {
    if Process::new("cargo")?.args(args).env(variable, "1").run_streaming()?.success {
        return Ok(());
    }
    Err(Error::from("a test failed; see its message above"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_version_in_the_changelog_has_been_frozen() {
        let read = |file| fs::read_to_string(paths::root().join(file)).unwrap();
        let changelog = read("CHANGELOG.md");
        let headings = changelog.lines().rev().filter_map(|line| line.strip_prefix("## "));
        let released: Vec<&str> = headings.filter(|heading| *heading != "Unreleased").collect();
        let frozen = read(FROZEN_VERSIONS);
        assert_eq!(released, Vec::from_iter(frozen.lines()), "run `cargo xtask compat --freeze`");
    }
}
