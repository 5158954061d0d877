//! `lockstep compare`: reports the summaries of two runs, their first divergence and their
//! differences.

use clap::{ArgAction, ArgMatches, Command};
use lockstep_api::json::comparison::comparison_json;
use lockstep_api::{Issue, Scenario};
use lockstep_i18n::Locale;
use lockstep_i18n::cli::CliText;
use lockstep_i18n::compare::{CompareText, Contrast};
use lockstep_i18n::explain::PageText;
use lockstep_i18n::summary::Reporter;
use lockstep_scenario::{Lang, Program, Variant};
use lockstep_sim::session::{MAX_EVENTS, Session};
use lockstep_view::compare::{Comparison, Differences, Side};
use serde_json::{Value, json};

use crate::commands::CommandResult;
use crate::console::Console;
use crate::input::{self, Input, Simulate};
use crate::report::{Report, write_json};
use crate::summary::write_tables;
use crate::{Outcome, options};

pub(crate) fn define(command: Command, text: CliText) -> Command {
    let variants: Vec<&str> = Variant::ALL.into_iter().map(Variant::name).collect();
    command
        .about(text.about_compare())
        .override_usage("lockstep compare [OPTIONS] <FILE> <FILE | --with VARIANT>")
        .after_help(text.details_compare())
        .args([
            options::file(text).action(ArgAction::Append),
            options::valued("with", "VARIANT", text.option_with()).value_parser(variants),
            options::json(text),
        ])
}

/// Compares two files, or a file and a variant of it.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let inputs = options::inputs(matches, console.text())?;
    let variant = options::value(matches, "with").and_then(Variant::of_name);
    if inputs.len() != if variant.is_some() { 1 } else { 2 } {
        return Err(console.text().compare_files().to_owned());
    }
    let mut reports: Vec<Report> = inputs.iter().map(Report::new).collect();
    let compared = open_both(&inputs, variant, &mut reports, console)
        .and_then(|scenarios| simulate(scenarios, &mut reports, console));
    if options::is_json(matches) {
        let comparison = compared.as_ref().map_or(Value::Null, |(scenarios, runs, differences)| {
            let mut comparison = comparison_json(runs, differences, scenarios, None);
            comparison["variant"] = variant.map(Variant::name).into();
            comparison
        });
        write_json(reports, json!({ "comparison": comparison }), console);
    } else if let Some((scenarios, runs, differences)) = &compared {
        write_titles(scenarios, variant, console);
        write_summaries(scenarios, runs, console);
        write_differences(runs, differences, console);
    }
    Ok(match compared {
        None => Outcome::Unable,
        Some((_, runs, _)) if runs.first().is_some() => Outcome::Found,
        Some(_) => Outcome::Good,
    })
}

/// Opens two inputs, or one input and its variant. Each input has a report.
fn open_both(
    inputs: &[Input],
    variant: Option<Variant>,
    reports: &mut [Report],
    console: &mut Console,
) -> Option<[Scenario; 2]> {
    let first = input::open(&inputs[0], &mut reports[0], console);
    let second = match variant {
        None => input::open(&inputs[1], &mut reports[1], console),
        Some(variant) => open_variant(&first.as_ref()?.source, variant, &mut reports[0], console),
    };
    Some([first?, second?])
}

fn open_variant(
    source: &str,
    variant: Variant,
    report: &mut Report,
    console: &mut Console,
) -> Option<Scenario> {
    match variant.apply(source) {
        Ok(Some(varied)) => return input::compile(varied, report, console),
        Ok(None) => {
            let message = |text: CliText| text.changes_nothing(variant.name(), &report.file);
            let issue = Issue::new("variant-changes-nothing", message);
            report.error(issue, console);
        }
        Err(errors) => report.source_errors(source, &errors, console),
    }
    None
}

/// Runs both scenarios to the later of their end times.
fn simulate(
    scenarios: [Scenario; 2],
    reports: &mut [Report],
    console: &mut Console,
) -> Option<([Scenario; 2], Comparison, Differences)> {
    let programs = scenarios.each_ref().map(|scenario| &scenario.program);
    let until_ms = programs[0].until_ms.max(programs[1].until_ms);
    let start = || {
        let sessions = programs.map(|p| Session::new(p.seed, p.model.clone(), p.journal()));
        Comparison::new(sessions.each_ref(), until_ms)
    };
    let (mut runs, label) = (start(), console.text().comparing());
    if !console.progress(label, || runs.advance(MAX_EVENTS as usize)) {
        // Two runs that reach a size limit do not fit in memory together, so try each alone first.
        drop(runs);
        for (side, scenario) in scenarios.iter().enumerate() {
            scenario
                .run_until(until_ms, &mut reports[side.min(reports.len() - 1)], console)
                .ok()?;
        }
        runs = start();
        console.progress(label, || runs.advance(usize::MAX));
    }
    for side in Side::BOTH {
        // A variant shares the report of its file.
        let report = &mut reports[side.index().min(reports.len() - 1)];
        scenarios[side.index()].warn_about_rejections(runs.session(side), report, console);
        if let Some(issue) = Issue::event_limit(runs.session(side), until_ms) {
            report.error(issue.prefixed(&report.file), console);
            return None;
        }
    }
    let ends = Side::BOTH.map(|side| runs.world(side).event());
    let differences = console.progress(label, || runs.differences(ends));
    Some((scenarios, runs, differences))
}

fn write_titles(scenarios: &[Scenario; 2], variant: Option<Variant>, console: &mut Console) {
    let (locale, text) = (console.locale, CompareText(console.locale));
    let [first, second] = scenarios.each_ref().map(|scenario| &scenario.program);
    let releases = text.releases(first.model.version, second.model.version);
    // The `documents` model is not a release.
    let releases = releases.filter(|_| variant != Some(Variant::Documents));
    let titles = releases.unwrap_or_else(|| {
        [title(first, locale), variant.map_or_else(|| title(second, locale), |v| text.variant(v))]
    });
    (1..).zip(&titles).for_each(|(number, title)| console.out(&text.run(number, title)));
}

/// Writes the changed statements, the verdict of each run and the figures of both.
fn write_summaries(scenarios: &[Scenario; 2], runs: &Comparison, console: &mut Console) {
    let until_ms = scenarios[0].program.until_ms.max(scenarios[1].program.until_ms);
    let [first, second] = Side::BOTH.map(|side| {
        let Scenario { source, program } = &scenarios[side.index()];
        Reporter::new(source, program, runs.session(side), until_ms, console.locale)
    });
    let report = console.progress(console.text().comparing(), || first.comparison(&second));
    report.changes.iter().for_each(|change| console.out(change));
    console.out("");
    for (name, verdict) in report.columns.iter().zip(&report.verdicts) {
        console.out(&PageText(console.locale).labelled(name, verdict));
    }
    write_tables(&report, console);
    console.out("");
}

fn title(program: &Program, locale: Locale) -> String {
    match program.title.get(locale.pick(Lang::En, Lang::Zh)) {
        "" => CompareText(locale).own_text().to_owned(),
        title => title.to_owned(),
    }
}

fn write_differences(runs: &Comparison, found: &Differences, console: &mut Console) {
    let locale = console.locale;
    let (text, contrast) = (CompareText(locale), Contrast { compared: runs, locale });
    let Some(first) = runs.first() else { return console.out(text.never_part()) };
    let of_run = |side: Side, what: String| text.side(side.index() + 1, &what);
    console.out(&text.at(&lockstep_i18n::clock(first.at_ms)));
    for side in Side::BOTH {
        console.out(&format!("  {}", of_run(side, contrast.did(first, side))));
        if let Some(why) = contrast.why(first, side) {
            console.out(&format!("    {why}"));
        }
    }
    console.out("");
    if found.orders.is_empty() && found.rows.is_empty() && found.more == 0 {
        console.out(text.nothing_differs_at_end());
    } else {
        console.out(&PageText(locale).colon(text.what_differs_at_end()));
    }
    for row in &found.orders {
        console.out(&format!("  {}", text.order()));
        for side in Side::BOTH {
            console.out(&format!("    {}", of_run(side, contrast.order(side, row))));
        }
    }
    for row in &found.rows {
        console.out(&format!("  {}", contrast.message(row)));
        for side in Side::BOTH {
            console.out(&format!("    {}", of_run(side, contrast.standing(side, row))));
        }
    }
    if found.more > 0 {
        console.out(&format!("  {}", text.more(found.more)));
    }
    console.out(&format!("  {}", text.same(found.same)));
}
