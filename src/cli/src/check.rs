//! `lockstep check`: runs scenarios and verifies their expectations.

use clap::{ArgMatches, Command};
use lockstep_i18n::cli::CliText;
use lockstep_i18n::sentence::Speaker;
use lockstep_i18n::{clock, expectations, Locale};
use lockstep_scenario::{check, Beat, Evidence, Judged, Lang, Program, State, Verdict};
use lockstep_sim::session::Session;
use serde_json::{json, Value};

use crate::commands::CommandResult;
use crate::console::Console;
use crate::diagnostics::Issue;
use crate::input::{self, Input, Scenario};
use crate::report::{each_file, Report};
use crate::{options, Outcome};

pub(crate) fn define(command: Command, text: CliText) -> Command {
    command.about(text.about_check()).after_help(text.details_check()).args([
        options::paths(text),
        options::flag("strict", text.option_strict()),
        options::json(text),
    ])
}

/// Runs each file and reports unmet expectations.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let inputs = options::inputs(matches, console.text())?;
    let (strict, json) = (matches.get_flag("strict"), options::is_json(matches));
    Ok(each_file(inputs, json, console, |input, report, console| {
        check_file(input, strict, json, report, console)
    }))
}

fn check_file(
    input: &Input,
    strict: bool,
    json: bool,
    report: &mut Report,
    console: &mut Console,
) -> Option<Outcome> {
    let text = console.text();
    let scenario = input::open(input, report, console)?;
    let program = &scenario.program;
    for warning in long_headings(program) {
        report.warning(warning, &scenario.source, console);
    }
    let session = scenario.simulate(program.until_ms, report, console).ok()?;
    let evidence = Evidence::of(&session, program.until_ms, true);
    scenario.warn_about_run(&evidence, report, console);
    let mut failures =
        console.progress(&text.analysing(&report.file), || check(program, &evidence));
    failures.retain(|verdict| verdict.finding.state != State::Holds);
    let passed = failures.is_empty() && !(strict && report.warning_count() > 0);

    if json {
        let failures = failures.iter().map(|one| failure_json(one, &scenario, &session, &evidence));
        report.result = json!({
            "passed": passed,
            "expectations": program.expectations.len(),
            "events": session.event(),
            "failures": failures.collect::<Value>(),
        });
    } else {
        let file = &report.file;
        for failure in &failures {
            let statement = statement(failure, &scenario);
            let message = match failure.judged {
                Judged::Expectation(_) => text.expected(statement),
                Judged::Refusal(..) => text.refused(statement),
            };
            console.out(&format!("{file}:{}: {message}", failure.line));
            console.out(&format!("    {}", text.happened(&happened(failure, &evidence, text.0))));
        }
        let expectations = text.expectations(program.expectations.len());
        console.out(&match failures.len() {
            0 if passed => text.good(file, &expectations, session.event()),
            0 => text.failed_strict(file, report.warning_count()),
            count => text.failed(file, count, &expectations),
        });
    }
    Some(if passed { Outcome::Good } else { Outcome::Found })
}

/// Returns a warning for each step heading that is too long for a lesson.
fn long_headings(program: &Program) -> Vec<Issue> {
    let mut warnings = Vec::new();
    for step in &program.beats {
        let both = [Some(Lang::En), step.text.zh.as_ref().map(|_| Lang::Zh)];
        for lang in both.into_iter().flatten() {
            let Some(count) = step.too_long(lang) else { continue };
            let message =
                |text: CliText| text.heading_too_long(count, Beat::HEADING_MAX, step.heading(lang));
            warnings.push(Issue::new("long-heading", message).at_line(step.line));
        }
    }
    warnings
}

/// Returns the source of the unmet expectation or rejected statement.
fn statement<'s>(failure: &Verdict, scenario: &'s Scenario) -> &'s str {
    match failure.judged {
        Judged::Expectation(index) => {
            scenario.program.expectations.get(index).map_or("", |expectation| &expectation.text)
        }
        Judged::Refusal(..) => scenario.line(failure.line).trim(),
    }
}

fn failure_json(
    failure: &Verdict,
    scenario: &Scenario,
    session: &Session,
    evidence: &Evidence<'_>,
) -> Value {
    let facts = failure.finding.facts.iter().filter_map(|index| evidence.facts.get(*index));
    let facts = facts.map(|record| crate::json::json(record, session, &scenario.program));
    json!({
        "code": match failure.judged {
            Judged::Expectation(_) => "expectation-failed",
            Judged::Refusal(..) => "statement-rejected",
        },
        "line": failure.line,
        "statement": statement(failure, scenario),
        "text": happened(failure, evidence, Locale::En),
        "evidence": facts.collect::<Value>(),
    })
}

/// Describes what happened instead, with the relevant facts and their times.
fn happened(verdict: &Verdict, evidence: &Evidence<'_>, locale: Locale) -> String {
    let speaker = Speaker { world: evidence.world, locale };
    if let Judged::Refusal(_, refusal) = &verdict.judged {
        return speaker.refusal(refusal);
    }
    let finding = &verdict.finding;
    let count = finding.facts.len();
    let instead = expectations::instead(&speaker, &finding.instead, count, evidence.violations);
    let facts = finding.facts.iter().filter_map(|index| evidence.facts.get(*index));
    let facts = facts.map(|r| format!("{} {}", clock(r.at_ms), speaker.fact(&r.fact, None)));
    instead.into_iter().chain(facts).collect::<Vec<_>>().join(" ")
}
