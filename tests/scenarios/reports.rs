//! Public bug reports, replayed. Every file in `tests/data/scenarios/reports` is canonically
//! formatted and ends as reported or as RocketMQ's source dictates, with exactly the expected
//! violations. Every report has a file or a reason for having none.

use std::path::PathBuf;

use crate::support;

const REPORTS: &str = "tests/data/scenarios/reports";

/// Reads a file in the reports folder.
fn beside(name: &str) -> String {
    let folder = PathBuf::from(env!("LOCKSTEP_ROOT")).join(REPORTS);
    std::fs::read_to_string(folder.join(name)).unwrap()
}

/// The reports' ids.
fn ids() -> Vec<String> {
    beside("ids.txt").lines().map(str::to_owned).collect()
}

/// The report a file belongs to: `R25` of `R25.scn` and of `R25-5.0.scn`.
fn report(name: &str) -> &str {
    let stem = name.strip_suffix(".scn").unwrap_or(name);
    stem.split('-').next().unwrap_or(stem)
}

/// Ids in the first column of the README's tables.
fn rows() -> Vec<String> {
    let text = beside("README.md");
    let first = |line: &str| line.strip_prefix('|')?.split('|').next().map(|c| c.trim().to_owned());
    text.lines().filter_map(first).collect()
}

fn each(test: impl FnMut(&str, &str) -> Vec<String>) {
    support::each(REPORTS, 140, test);
}

#[test]
fn every_file_belongs_to_a_report() {
    let ids = ids();
    each(|name, _| {
        if ids.iter().any(|id| id == report(name)) {
            Vec::new()
        } else {
            vec![format!("{name}: not `id.scn` or `id-variant.scn`")]
        }
    });
}

#[test]
fn every_report_has_a_file_or_a_reason() {
    let reports = support::texts(REPORTS);
    let rows = rows();
    let has_file = |id: &str| reports.iter().any(|(name, _)| report(name) == id);
    let missing: Vec<String> =
        ids().into_iter().filter(|id| !has_file(id) && !rows.contains(id)).collect();
    assert!(missing.is_empty(), "neither a file nor a row in README.md: {}", missing.join(" "));
}

#[test]
fn files_are_canonical() {
    each(support::ill_formed);
}

#[test]
fn files_have_a_title_a_description_and_a_source() {
    each(|name, text| {
        let program = match support::program(name, text) {
            Ok(program) => program,
            Err(problems) => return problems,
        };
        let faults = [
            ("title", program.title.en.is_empty()),
            ("about", program.about.en.is_empty()),
            ("expect", program.expectations.is_empty()),
            ("source", !text.lines().any(|l| l.starts_with("# ") && l.contains("https://"))),
        ];
        let missing = faults.iter().filter(|(_, missing)| *missing);
        missing.map(|(word, _)| format!("{name}: no `{word}`")).collect()
    });
}

#[test]
fn reports_end_as_expected() {
    each(|name, text| match support::program(name, text) {
        Ok(program) => support::broken_expectations(name, &program),
        Err(mistakes) => mistakes,
    });
}
