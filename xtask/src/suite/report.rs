//! Per-step results and the final summary.

use std::io::{self, Write};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use super::counts::Counts;
use crate::Result;
use crate::process::format_duration;

/// Results of the steps run so far.
#[derive(Default)]
pub(super) struct Report {
    steps: Vec<(String, Counts, Duration)>,
}

impl Report {
    /// Runs a step and returns whether it passed. An error counts as one failure.
    pub(super) fn step(&mut self, title: &str, run: impl FnOnce() -> Result<Counts>) -> bool {
        println!("\n== {title}");
        let started = Instant::now();
        let counts = run().unwrap_or_else(|error| {
            println!("{error}");
            Counts { failed: 1, ..Counts::default() }
        });
        let elapsed = started.elapsed();
        println!("-- {title}: {}", format_result(&counts, elapsed));

        let has_passed = counts.failed == 0;
        self.steps.push((title.to_owned(), counts, elapsed));
        has_passed
    }

    /// Prints the summary, whose last line is `N passed, N failed`, and returns the exit code.
    pub(super) fn finish(self) -> Result<ExitCode> {
        println!("\n== summary");
        let mut total = Counts::default();
        for (title, counts, elapsed) in &self.steps {
            println!("{title:<24} {}", format_result(counts, *elapsed));
            total += counts.clone();
        }

        // A CI service may show only the end of the output.
        for line in &total.failure_lines {
            println!("{line}");
        }

        let elapsed = self.steps.iter().map(|(_, _, elapsed)| elapsed).sum();
        println!("Finished in {}.", format_duration(elapsed));
        println!("{} passed, {} failed", total.passed, total.failed);
        io::stdout().flush()?;
        let success = total.failed == 0 && total.passed + total.skipped > 0;
        Ok(if success { ExitCode::SUCCESS } else { ExitCode::FAILURE })
    }
}

fn format_result(counts: &Counts, elapsed: Duration) -> String {
    let Counts { passed, failed, skipped, .. } = *counts;
    let status = if failed == 0 { "ok    " } else { "FAILED" };
    let elapsed = format_duration(elapsed);
    format!("{status} {passed:>5} passed {failed:>3} failed {skipped:>3} skipped  {elapsed:>12}")
}
