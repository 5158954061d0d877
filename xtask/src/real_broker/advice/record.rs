//! The committed record of the checks that gave their required result.

use std::collections::BTreeSet;
use std::fs;

use super::plan::{Check, data_file};
use crate::Result;

const FILE: &str = "checked.txt";

const HEADER: &str = "\
# Written by `cargo xtask real-broker --advice`; do not edit.
# Lesson, digest of its code and promise, section, release, result.
";

/// The lines of the record.
pub(super) struct Record(BTreeSet<String>);

impl Record {
    /// Reads the record.
    pub(super) fn read() -> Result<Self> {
        let text = fs::read_to_string(data_file(FILE))?;
        Ok(Self(text.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect()))
    }

    /// Returns whether this version of the block gave the required result.
    pub(super) fn has(&self, check: &Check) -> bool {
        self.0.contains(&check.record_line())
    }

    /// Stores whether a check gave the required result.
    pub(super) fn set(&mut self, check: &Check, as_required: bool) {
        if as_required {
            self.0.insert(check.record_line());
        } else {
            self.0.remove(&check.record_line());
        }
    }

    /// Writes the record, without the lines that belong to none of `checks`.
    pub(super) fn write(&self, checks: &[Check]) -> Result {
        let lines = checks.iter().filter(|check| self.has(check)).map(|c| c.record_line() + "\n");
        Ok(fs::write(data_file(FILE), HEADER.to_owned() + &lines.collect::<String>())?)
    }
}

#[cfg(test)]
mod tests {
    use super::super::plan::{checks, of_lesson};
    use super::*;
    use crate::paths;

    #[test]
    fn every_block_is_the_one_that_was_checked() {
        let (checks, record) =
            (checks().unwrap_or_else(|e| panic!("\n{e}")), Record::read().unwrap());
        let unchecked = checks.iter().filter(|check| !record.has(check));
        let lessons: BTreeSet<&str> = unchecked.map(|check| check.lesson.as_str()).collect();
        assert!(
            lessons.is_empty(),
            "Run `cargo xtask real-broker --advice --changed`: {lessons:?}"
        );
    }

    #[test]
    fn only_a_change_of_the_code_or_the_promise_needs_a_new_check() {
        let name = "08-3-reset-while-it-runs";
        let text =
            fs::read_to_string(paths::root().join(format!("www/lessons/{name}.scn"))).unwrap();
        let promises = fs::read_to_string(data_file("promises.txt")).unwrap();
        let record = Record::read().unwrap();
        let survives = |from: &str, to: &str| {
            assert!(text.contains(from) || promises.contains(from), "{from}");
            let checks = of_lesson(name, &text.replace(from, to), &promises.replace(from, to));
            checks.unwrap().iter().all(|check| record.has(check))
        };
        assert!(survives("Make the listener idempotent", "Make it idempotent"));
        assert!(survives("\ncode ", "\ncode   "));
        assert!(!survives("-t orders", "-t orders -f false"));
        assert!(!survives("4.9.7 ", "4.9.3 "));
        assert!(!survives(" replays orders", " skips-backlog orders"));
    }
}
