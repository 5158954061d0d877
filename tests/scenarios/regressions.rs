//! Fixed bugs stay fixed: every scenario in `regressions/<topic>/` is canonically formatted and
//! meets its expectations. These include the exact first violation of order or single ownership,
//! and that one message group in two topics has two independent orders (`regressions/ordering/`).

use crate::support;

/// Checks one file and returns the failures.
fn faults(name: &str, text: &str) -> Vec<String> {
    let program = match support::program(name, text) {
        Ok(program) => program,
        Err(mistakes) => return mistakes,
    };
    let mut faults = support::ill_formed(name, text);
    if program.expectations.is_empty() {
        faults.push(format!("{name}: expects nothing"));
    }
    faults.extend(support::broken_expectations(name, &program));
    faults
}

#[test]
fn regressions_meet_their_expectations() {
    support::each("tests/data/scenarios/regressions", 40, faults);
}

/// `rocketmq/` holds outcomes that were observed on a running RocketMQ or read from its source.
#[test]
fn runs_have_the_outcomes_of_rocketmq() {
    support::each("tests/data/scenarios/rocketmq", 17, faults);
}
