//! `lockstep diagnose`: lists the problems in a run, with evidence and fixes.

use clap::{ArgMatches, Command};
use lockstep_analysis::diagnose::diagnose;
use lockstep_analysis::guarantee::verdicts_at;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::limits::rejected_polls;
use lockstep_i18n::cli::CliText;
use lockstep_i18n::explain::PageText;
use lockstep_i18n::limits::LimitsText;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::Evidence;

use crate::commands::CommandResult;
use crate::console::Console;
use crate::input::{self, Input};
use crate::json::diagnosis::diagnosis_json;
use crate::report::{each_file, Report};
use crate::{options, Outcome};

pub(crate) fn define(command: Command, text: CliText) -> Command {
    command.about(text.about_diagnose()).after_help(text.details_diagnose()).args([
        options::paths(text),
        options::flag("guarantees", text.option_guarantees()),
        options::json(text),
    ])
}

/// Runs each file to its end and reports the problems found.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let inputs = options::inputs(matches, console.text())?;
    let (guarantees, json) = (matches.get_flag("guarantees"), options::is_json(matches));
    let several = inputs.len() > 1 || inputs.iter().any(Input::is_directory);
    Ok(each_file(inputs, json, console, |input, report, console| {
        if several && !json {
            console.out(&report.file);
        }
        diagnose_file(input, guarantees, json, report, console)
    }))
}

fn diagnose_file(
    input: &Input,
    guarantees: bool,
    json: bool,
    report: &mut Report,
    console: &mut Console,
) -> Option<Outcome> {
    let scenario = input::open(input, report, console)?;
    let until_ms = scenario.program.until_ms;
    let session = scenario.simulate(until_ms, report, console).ok()?;
    let (findings, verdicts) = console.progress(&console.text().analysing(&report.file), || {
        let findings = diagnose(&session, &FactIndex::of(session.facts()), until_ms);
        (findings, guarantees.then(|| verdicts_at(&session, until_ms)))
    });
    scenario.warn_about_run(&Evidence::of(&session, until_ms, true), report, console);
    let rejected = rejected_polls(&session);
    let outcome =
        if findings.is_empty() && rejected.is_empty() { Outcome::Good } else { Outcome::Found };
    if json {
        report.result =
            diagnosis_json(&findings, &rejected, verdicts.as_deref(), &session, &scenario);
        return Some(outcome);
    }

    let speaker = Speaker { world: session.world(), locale: console.locale };
    let quoted = |index| scenario.program.quote(&scenario.source, index);
    for polls in &rejected {
        console.out(&LimitsText(console.locale).rejected_polls(polls, session.world()));
    }
    if !findings.is_empty() || rejected.is_empty() {
        for line in speaker.diagnosis(&session, &findings, &quoted) {
            console.out(&line);
        }
    }
    if let Some(verdicts) = verdicts {
        let page = PageText(console.locale);
        console.out("");
        for verdict in verdicts {
            let name = speaker.guarantee(verdict.guarantee);
            let mut line = page.labelled(name, &speaker.verdict(&verdict));
            if let Some(group) = verdict.group {
                line = page.labelled(speaker.group(group), &line);
            }
            console.out(&line);
        }
    }
    Some(outcome)
}
