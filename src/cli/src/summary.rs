//! `lockstep summary`: prints the verdict and the figures of a run.

use clap::{ArgMatches, Command};
use lockstep_api::json::summary::summary_json;
use lockstep_i18n::cli::CliText;
use lockstep_i18n::summary::{Reporter, RunReport};
use lockstep_scenario::Evidence;
use serde_json::json;
use unicode_width::UnicodeWidthStr;

use crate::commands::CommandResult;
use crate::console::Console;
use crate::input::{self, Input, Simulate};
use crate::report::{Report, write_json};
use crate::{Outcome, options};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Format {
    Text,
    Json,
    Markdown,
}

pub(crate) fn define(command: Command, text: CliText) -> Command {
    command.about(text.about_summary()).after_help(text.details_trace()).args([
        options::file(text),
        options::flag("markdown", text.option_markdown()),
        options::json(text),
    ])
}

/// Runs a file to its end and reports what the run amounted to.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let input = options::input(matches, console.text())?;
    let format = match (options::is_json(matches), matches.get_flag("markdown")) {
        (true, true) => return Err(console.text().json_or_markdown().to_owned()),
        (true, false) => Format::Json,
        (false, true) => Format::Markdown,
        (false, false) => Format::Text,
    };
    let mut report = Report::new(&input);
    let outcome = summarize(&input, format, &mut report, console).unwrap_or(Outcome::Unable);
    if format == Format::Json {
        write_json(vec![report], json!({}), console);
    }
    Ok(outcome)
}

fn summarize(
    input: &Input,
    format: Format,
    report: &mut Report,
    console: &mut Console,
) -> Option<Outcome> {
    let scenario = input::open(input, report, console)?;
    let (until_ms, locale) = (scenario.program.until_ms, console.locale);
    let session = scenario.simulate(until_ms, report, console).ok()?;
    scenario.warn_about_run(&Evidence::of(&session, until_ms, true), report, console);
    let reporter = Reporter::new(&scenario.source, &scenario.program, &session, until_ms, locale);
    let label = console.text().analysing(&report.file);
    match format {
        Format::Json => {
            report.result = console.progress(&label, || summary_json(&session, until_ms))
        }
        Format::Markdown => {
            let markdown = console.progress(&label, || reporter.diagnosis().markdown(locale));
            markdown.lines().for_each(|line| console.out(line));
        }
        Format::Text => {
            let summary = console.progress(&label, || reporter.summary());
            summary.verdicts.iter().chain([&summary.scope]).for_each(|line| console.out(line));
            write_tables(&summary, console);
        }
    }
    Some(Outcome::Good)
}

/// Writes the figures of each consumer group, each table after an empty line.
pub(crate) fn write_tables(report: &RunReport, console: &mut Console) {
    let rows = || report.groups.iter().flat_map(|group| &group.rows);
    let headings = if report.columns.len() > 1 { &report.columns[..] } else { &[] };
    let label_width = rows().map(|row| row.label.width()).max().unwrap_or(0);
    let cells = rows().flat_map(|row| &row.values).chain(headings);
    let cell_width = cells.map(|cell| cell.width()).max().unwrap_or(0);
    let line = |label: &str, cells: &[String]| {
        let mut line = format!("  {label}{}", " ".repeat(label_width - label.width()));
        for cell in cells {
            line.extend([" ".repeat(2 + cell_width - cell.width()).as_str(), cell]);
        }
        line
    };
    for group in &report.groups {
        console.out("");
        console.out(&group.name);
        if !headings.is_empty() {
            console.out(&line("", headings));
        }
        group.rows.iter().for_each(|row| console.out(&line(&row.label, &row.values)));
    }
}
