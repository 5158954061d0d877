//! Collects verdicts and prints the summary table.

use std::collections::BTreeMap;
use std::fmt::Write;

use crate::suite::support::answer::Caveats;
use crate::suite::support::case::Case;

/// Result of a case.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    Passed(Caveats),
    Failed(String),
    Unsupported(String),
    Pending(&'static str),
}

#[derive(Default)]
struct Count {
    /// Passing cases that exercise code which the simulation runs.
    simulated: usize,
    /// Passing cases that exercise other code.
    rule_only: usize,
    /// Expected values of passing cases that were not compared.
    unverified: usize,
    failed: usize,
    unsupported: usize,
    pending: usize,
}

/// All verdicts so far.
#[derive(Default)]
pub(crate) struct Report {
    areas: BTreeMap<String, Count>,
    /// Case ids by heading and reason.
    notes: BTreeMap<&'static str, BTreeMap<&'static str, Vec<String>>>,
    complaints: Vec<String>,
}

impl Report {
    /// A file that could not be read counts as a failure.
    pub(crate) fn broken(&mut self, error: String) {
        self.areas.entry("(files)".to_owned()).or_default().failed += 1;
        self.complaints.push(error);
    }

    /// Runs the cases of a file that match the filter.
    pub(crate) fn add_file(
        &mut self,
        cases: Result<Vec<Case>, String>,
        wanted: &impl Fn(&Case) -> bool,
    ) {
        match cases {
            Err(error) => self.broken(error),
            Ok(cases) => cases
                .iter()
                .filter(|case| wanted(case))
                .for_each(|case| self.add(case, crate::suite::judge(case))),
        }
    }

    /// Counts a verdict.
    pub(crate) fn add(&mut self, case: &Case, verdict: Verdict) {
        let count = self.areas.entry(case.area.clone()).or_default();
        let mut note = |heading, reason, text: String| {
            self.notes.entry(heading).or_default().entry(reason).or_default().push(text);
        };
        match verdict {
            Verdict::Passed(Caveats { rule_only, unverified }) => {
                match rule_only {
                    None => count.simulated += 1,
                    Some(reason) => {
                        count.rule_only += 1;
                        note("rule only, not simulated", reason, case.id.clone());
                    }
                }
                count.unverified += unverified.len();
                for (key, reason) in unverified {
                    note("unverified values", reason, format!("{} `{key}`", case.id));
                }
            }
            Verdict::Failed(what) => {
                count.failed += 1;
                self.complaints.push(format!("{} failed: {what}", case.id));
            }
            Verdict::Unsupported(what) => {
                count.unsupported += 1;
                self.complaints.push(format!("{} unsupported: {what}", case.id));
            }
            Verdict::Pending(reason) => {
                count.pending += 1;
                note("pending", reason, case.id.clone());
            }
        }
    }

    fn total(&self, of: fn(&Count) -> usize) -> usize {
        self.areas.values().map(of).sum()
    }

    /// Whether nothing failed and something was run.
    pub(crate) fn is_good(&self) -> bool {
        self.total(|count| count.failed + count.unsupported) == 0 && !self.areas.is_empty()
    }

    /// One line for each area: how many of its cases passed, and with which caveats.
    pub(crate) fn passed(&self) -> String {
        let line = |(area, count): (&String, &Count)| {
            let Count { simulated, rule_only, unverified, .. } = count;
            format!(
                "{area} {simulated} simulated, {rule_only} rule only, {unverified} unverified\n"
            )
        };
        self.areas.iter().map(line).collect()
    }

    /// One-line counts for each area and the failures, without a test summary line.
    #[allow(dead_code, reason = "used only by the wasm runner")]
    pub(crate) fn brief(&self) -> String {
        let line = |(area, count): (&String, &Count)| {
            let Count { simulated, rule_only, failed, unsupported, pending, .. } = count;
            format!(
                "conformance {area}: {simulated} simulated, {rule_only} rule only, {failed} failed, \
                 {unsupported} unsupported, {pending} pending"
            )
        };
        let counts = self.areas.iter().map(line);
        counts.chain(self.complaints.iter().cloned()).collect::<Vec<_>>().join("\n")
    }

    /// The whole report.
    #[allow(dead_code, reason = "used only by the native runner")]
    pub(crate) fn text(&self) -> String {
        let mut text = String::new();
        // Writing to a `String` cannot fail.
        let _ = self.write(&mut text);
        text
    }

    fn write(&self, out: &mut impl Write) -> std::fmt::Result {
        writeln!(out, "\nconformance with RocketMQ's ordered messages\n")?;
        writeln!(out, "area             simulated  rule only  failed  unsupported  pending")?;
        for (area, count) in &self.areas {
            let Count { simulated, rule_only, failed, unsupported, pending, .. } = count;
            writeln!(
                out,
                "{area:<16} {simulated:>9} {rule_only:>10} {failed:>7} {unsupported:>12} {pending:>8}"
            )?;
        }
        let simulated = self.total(|count| count.simulated);
        let rule_only = self.total(|count| count.rule_only);
        writeln!(out, "{:<16} {simulated:>9} {rule_only:>10}", "total")?;
        for (heading, by_reason) in &self.notes {
            writeln!(out, "\n{heading}:")?;
            for (reason, ids) in by_reason {
                writeln!(out, "  {}: {reason}", ids.join(", "))?;
            }
        }
        if !self.complaints.is_empty() {
            writeln!(out)?;
            for complaint in &self.complaints {
                writeln!(out, "{complaint}")?;
            }
        }
        let passed = simulated + rule_only;
        let failed = self.total(|count| count.failed + count.unsupported);
        let pending = self.total(|count| count.pending);
        let word = if self.is_good() { "ok" } else { "FAILED" };
        writeln!(
            out,
            "\ntest result: {word}. {passed} passed; {failed} failed; {pending} ignored; 0 measured; 0 filtered out\n"
        )
    }
}
