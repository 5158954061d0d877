//! Parsing of test counts from the output of test runners.

use std::ops::AddAssign;

/// Numbers of tests by result, and which tests failed.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct Counts {
    /// Tests that ran and succeeded.
    pub passed: u32,
    /// Tests that failed, were interrupted or could not run.
    pub failed: u32,
    /// Tests that were skipped or ignored on purpose.
    pub skipped: u32,
    /// The lines of the output that name a failed test or its statement.
    pub failure_lines: Vec<String>,
}

impl AddAssign for Counts {
    fn add_assign(&mut self, other: Self) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
        self.failure_lines.extend(other.failure_lines);
    }
}

/// Output format of a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Runner {
    /// A check that passes or fails as a whole.
    ExitStatus,
    /// `cargo test`, and wasm-bindgen's runner, which uses the same format.
    Libtest,
    /// `playwright test` with the list reporter.
    Playwright,
}

impl Runner {
    /// Counts the results in `text`. A runner that fails without reporting a failed test,
    /// for example on a compile error, counts as one failure.
    pub(super) fn count(self, success: bool, text: &str) -> Counts {
        let mut counts = Counts::default();
        match self {
            Self::ExitStatus => counts.passed = u32::from(success),
            Self::Libtest => text.lines().filter_map(libtest_line).for_each(|line| counts += line),
            Self::Playwright => {
                text.lines().filter_map(playwright_line).for_each(|line| counts += line)
            }
        }
        if !success && counts.failed == 0 {
            counts.failed = 1;
        }

        let failure_lines = text.lines().map(str::trim).filter(|line| self.names_failure(line));
        counts.failure_lines = failure_lines.map(str::to_owned).collect();
        counts
    }

    fn names_failure(self, line: &str) -> bool {
        match self {
            Self::ExitStatus => false,
            // `test queue::wraps ... FAILED`; wasm-bindgen's runner writes `FAIL`.
            Self::Libtest => line.starts_with("test ") && line.contains(" ... FAIL"),
            // `1) a.spec.mjs:5:1 › title`, and later `> 7 | await statement;`
            Self::Playwright => {
                let is_heading =
                    line.split_once(") ").is_some_and(|(n, _)| n.parse::<u32>().is_ok());
                let is_statement = line.starts_with("> ") && line.contains(" | ");
                is_heading || is_statement
            }
        }
    }
}

/// `test result: ok. 3 passed; 0 failed; 0 ignored; …`
fn libtest_line(line: &str) -> Option<Counts> {
    let (_, result) = line.trim().strip_prefix("test result:")?.split_once(". ")?;
    Some(sum(result.split(';')))
}

/// `  3 failed`, `  1 did not run`, `  12 passed (4.5s)`, each on a line of its own.
fn playwright_line(line: &str) -> Option<Counts> {
    let line = line.trim();
    let ends_as_expected = line.ends_with(')') || line.split_whitespace().count() <= 4;
    (line.starts_with(|c: char| c.is_ascii_digit()) && ends_as_expected)
        .then(|| sum([line].into_iter()))
}

/// Adds up phrases like `3 passed`; unknown categories are ignored.
fn sum<'a>(phrases: impl Iterator<Item = &'a str>) -> Counts {
    let mut counts = Counts::default();
    for phrase in phrases {
        let Some((number, category)) = phrase.trim().split_once(' ') else {
            continue;
        };
        let Ok(number) = number.parse::<u32>() else {
            continue;
        };
        let category = category.split(" (").next().unwrap_or_default().trim();
        match category {
            "passed" => counts.passed += number,
            "skipped" | "ignored" => counts.skipped += number,
            "failed" | "interrupted" | "flaky" | "did not run" => {
                counts.failed += number;
            }
            _ => {}
        }
    }
    counts
}

#[cfg(test)]
mod tests {
    use super::*;

    fn counts(passed: u32, failed: u32) -> Counts {
        Counts { passed, failed, ..Counts::default() }
    }

    #[test]
    fn a_pass_or_fail_check_counts_as_one_test() {
        assert_eq!(Runner::ExitStatus.count(true, ""), counts(1, 0));
        assert_eq!(Runner::ExitStatus.count(false, "3 passed"), counts(0, 1));
    }

    #[test]
    fn every_binary_of_cargo_test_adds_to_the_count() {
        let text = "running 3 tests\ntest result: ok. 3 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out\n\
                    test result: FAILED. 1 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out\n";
        assert_eq!(Runner::Libtest.count(false, text), Counts { skipped: 1, ..counts(4, 2) });
    }

    #[test]
    fn playwright_summary_lines_are_added_up() {
        let text = "Running 9 tests using 2 workers\n  2 failed\n    [chromium] › a.spec.mjs:1:1 › 3 passed\n  \
                    1 flaky\n  1 skipped\n  1 did not run\n  4 passed (4.5s)\n";
        assert_eq!(Runner::Playwright.count(false, text), Counts { skipped: 1, ..counts(4, 4) });
    }

    #[test]
    fn failed_native_tests_are_named() {
        let text = "test a::passes ... ok\ntest a::fails ... FAILED\ntest result: FAILED. 1 passed; 1 failed\n";
        assert_eq!(Runner::Libtest.count(false, text).failure_lines, ["test a::fails ... FAILED"]);
    }

    #[test]
    fn failed_browser_tests_are_named_with_their_statements() {
        let text = [
            "  ✓  1 [shared] › a.spec.mjs:1:1 › opens (twice) in a row (1.0s)",
            "  1) [shared] › a.spec.mjs:8:1 › closes ",
            "    Error: expect(locator).toBeHidden() failed",
            "       8 | test('closes', async ({ page }) => {",
            "    >  9 |   await expect(menu).toBeHidden();",
            "  1 failed",
        ];
        assert_eq!(
            Runner::Playwright.count(false, &text.join("\n")).failure_lines,
            ["1) [shared] › a.spec.mjs:8:1 › closes", ">  9 |   await expect(menu).toBeHidden();"]
        );
    }

    #[test]
    fn a_compile_error_counts_as_one_failure() {
        for runner in [Runner::Libtest, Runner::Playwright] {
            assert_eq!(runner.count(false, "error: could not compile"), counts(0, 1));
        }
    }
}
