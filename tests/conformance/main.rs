//! Conformance suite: cases derived from RocketMQ's classes and tests, run against the simulation.
//!
//! A case has `given`, `when` and `expect`. A driver is selected by the case's form (its keys and
//! the words of `when`), never by its id. Every expected key is compared with a computed value and
//! every given key has to be used. A case fails if it compares nothing or no driver supports it.
//! One that tests code which no simulation runs counts as "rule only", and one for a feature that
//! is not implemented counts as pending.
//!
//! `conformance.json` is the base collection and the `conformance-more` files add cases that follow
//! from the same rules. `LOCKSTEP_CASES` names further files, separated by `:` or `,`. Arguments
//! that do not start with `-` filter by case id. The whole collection has to pass with the counts
//! in `data/golden/conformance.txt`, natively and in wasm (`tests/wasm_suite`); `LOCKSTEP_BLESS=1`
//! regenerates the counts.

mod self_check;
// With `path`, submodules resolve beside `suite.rs`, as they do in `tests/wasm_suite`.
#[path = "suite.rs"]
mod suite;

use std::io::Write;
use std::process::ExitCode;

use suite::{Case, Report};

/// Adds the cases of the files in `LOCKSTEP_CASES`.
fn add_further_files(report: &mut Report, wanted: &impl Fn(&Case) -> bool) {
    let further = std::env::var("LOCKSTEP_CASES").unwrap_or_default();
    for path in further.split([':', ',']).filter(|path| !path.is_empty()) {
        let read = std::fs::read_to_string(path).map_err(|error| format!("{path}: {error}"));
        report.add_file(read.and_then(|text| suite::parse(path, &text)), wanted);
    }
}

fn main() -> ExitCode {
    // These select the slow tests, or an area of the package's other binary.
    if std::env::args().any(|arg| arg == "--ignored" || arg.contains("::")) {
        return ExitCode::SUCCESS;
    }

    let words: Vec<String> = std::env::args().skip(1).filter(|arg| !arg.starts_with('-')).collect();
    let wanted =
        |case: &Case| words.is_empty() || words.iter().any(|part| case.id.contains(part.as_str()));
    let mut report = suite::run(wanted);
    if words.is_empty() && std::env::var_os("LOCKSTEP_BLESS").is_some() {
        let path = concat!(env!("LOCKSTEP_ROOT"), "/tests/data/golden/conformance.txt");
        if let Err(error) = std::fs::write(path, report.passed()) {
            report.broken(format!("{path}: {error}"));
        }
    } else if words.is_empty() && report.passed() != suite::PASSED {
        report.broken(format!("the counts differ from golden/conformance.txt:\n{}", suite::PASSED));
    }
    self_check::failures().into_iter().for_each(|failure| report.broken(failure));
    add_further_files(&mut report, &wanted);
    // A closed stdout is not an error.
    let _ = std::io::stdout().lock().write_all(report.text().as_bytes());
    match report.is_good() {
        true => ExitCode::SUCCESS,
        false => ExitCode::FAILURE,
    }
}
