//! The result of `lockstep check` as JSON, and the descriptions of its failures.

use lockstep_i18n::Locale;
use lockstep_i18n::expectations::happened;
use lockstep_scenario::{Evidence, Judged, Verdict};
use lockstep_sim::session::Session;
use serde_json::{Value, json};

use crate::Scenario;

/// Serializes the result of checking a finished run.
pub fn check_json(
    passed: bool,
    failures: &[Verdict],
    evidence: &Evidence<'_>,
    session: &Session,
    scenario: &Scenario,
) -> Value {
    let failures = failures.iter().map(|one| failure_json(one, scenario, session, evidence));
    json!({
        "passed": passed,
        "expectations": scenario.program.expectations.len(),
        "events": session.event(),
        "failures": failures.collect::<Value>(),
    })
}

/// Returns the source of the expectation or statement that failed.
pub fn statement<'s>(failure: &Verdict, scenario: &'s Scenario) -> &'s str {
    match failure.judged {
        Judged::Expectation(index) => {
            scenario.program.expectations.get(index).map_or("", |expectation| &expectation.text)
        }
        Judged::Refusal(..) | Judged::Untested(_) => scenario.line(failure.line).trim(),
    }
}

fn failure_json(
    failure: &Verdict,
    scenario: &Scenario,
    session: &Session,
    evidence: &Evidence<'_>,
) -> Value {
    let facts = failure.finding.facts.iter().filter_map(|index| evidence.facts.get(*index));
    let facts = facts.map(|record| super::json(record, session, &scenario.program));
    let mut json = json!({
        "code": match failure.judged {
            Judged::Expectation(_) => "expectation-failed",
            Judged::Refusal(..) => "statement-rejected",
            Judged::Untested(_) => "not-tested",
        },
        "line": failure.line,
        "statement": statement(failure, scenario),
        "text": happened(failure, evidence, Locale::En),
        "evidence": facts.collect::<Value>(),
    });

    if let Judged::Untested(warning) = &failure.judged {
        json["warning"] = warning.code().into();
    }
    json
}
