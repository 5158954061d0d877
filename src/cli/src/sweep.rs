//! `lockstep sweep`: prints the figures of a run for several values of one setting.

use std::sync::atomic::{AtomicU32, Ordering::Relaxed};
use std::sync::mpsc;

use clap::{ArgMatches, Command};
use lockstep_analysis::sweep::{DEFAULT_SEEDS, Sweep, Trial};
use lockstep_api::Issue;
use lockstep_api::json::sweep::sweep_json;
use lockstep_i18n::cli::CliText;
use lockstep_i18n::sweep::{SweepReport, SweepText};
use lockstep_scenario::{Parameter, play};
use serde_json::json;
use unicode_width::UnicodeWidthStr;

use crate::commands::CommandResult;
use crate::console::Console;
use crate::input::Simulate;
use crate::report::{Report, write_json};
use crate::{Outcome, input, options, progress, threads};

const MAX_SEEDS: u32 = 100;

pub(crate) fn define(command: Command, text: CliText) -> Command {
    let own = SweepText(text.0);
    command.about(own.about()).after_help(own.details()).args([
        options::file(text),
        options::valued("vary", "SETTING=VALUES", own.option_vary()).required(true),
        options::valued("in", "GROUP", own.option_in()),
        options::valued("seeds", "N", own.option_seeds()),
        options::json(text),
    ])
}

/// Runs a file once for each value and seed.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let (text, locale) = (console.text(), console.locale);
    let vary = options::value(matches, "vary").unwrap_or_default();
    let parsed = vary
        .split_once('=')
        .and_then(|(name, values)| Some((Parameter::of_name(name.trim())?, values)));
    let (parameter, values) = parsed.ok_or_else(|| {
        let names: Vec<_> = Parameter::ALL.iter().map(|parameter| parameter.name()).collect();
        SweepText(locale).wrong_vary(vary, &names.join(", "))
    })?;
    let seeds = options::value(matches, "seeds").map_or(Ok(DEFAULT_SEEDS), |word| {
        let seeds = word.parse().ok().filter(|seeds| (1..=MAX_SEEDS).contains(seeds));
        seeds.ok_or_else(|| text.integer("--seeds", word, 1, MAX_SEEDS.into()))
    })?;
    let (input, is_json) = (options::input(matches, text)?, options::is_json(matches));
    let mut report = Report::new(&input);
    let sweep = input::open(&input, &mut report, console).and_then(|scenario| {
        let sweep =
            Sweep::new(&scenario.source, options::value(matches, "in"), parameter, values, seeds);
        let issue =
            |error| Issue::new("invalid-sweep", |text| SweepText(text.0).error(parameter, &error));
        let sweep = sweep.map_err(|error| report.error(issue(error), console)).ok()?;

        scenario.warn_about_rejections(&play(&scenario.program), &mut report, console);
        Some(sweep)
    });
    let outcome = sweep.map_or(Outcome::Unable, |sweep| {
        let label = SweepText(locale).running();
        let trials = progress::counted(label, sweep.trial_count(), |done| trials(&sweep, done));
        match is_json {
            true => report.result = sweep_json(&sweep, &trials),
            false => write_table(&SweepReport::of(&sweep, &trials, locale), console),
        }
        match trials.iter().any(|trial| trial.is_cut_short) {
            true => Outcome::Unable,
            false => Outcome::Good,
        }
    });
    if is_json {
        write_json(vec![report], json!({}), console);
    }
    Ok(outcome)
}

/// Makes all runs, on all cores, and calls `done` after each one.
fn trials(sweep: &Sweep, done: &(dyn Fn() + Sync)) -> Vec<Trial> {
    let (next, (sender, receiver)) = (AtomicU32::new(0), mpsc::channel());
    let run_next = || {
        let number = next.fetch_add(1, Relaxed);
        let trial = sweep.trial(number)?;
        let is_cut_short = trial.is_cut_short;
        // The receiver outlives the threads.
        let _ = sender.send((number, trial));
        done();
        Some(is_cut_short)
    };
    // A run that reaches a limit needs over a gigabyte, so the others then run one at a time.
    let cores = if run_next() == Some(true) { 1 } else { threads::available() };
    threads::on_threads(cores.min(sweep.trial_count() as usize), &|| while run_next().is_some() {});
    let mut trials: Vec<_> = receiver.try_iter().collect();
    trials.sort_by_key(|(number, _)| *number);
    trials.into_iter().map(|(_, trial)| trial).collect()
}

/// Writes a column for each value, as `lockstep compare` does for each run.
fn write_table(report: &SweepReport, console: &mut Console) {
    report.verdict.iter().for_each(|sentence| console.out(sentence));
    console.out("");
    let widest = |cells: &[String]| cells.iter().map(|cell| cell.width()).max().unwrap_or(0);
    for (index, label) in report.columns.iter().enumerate() {
        let mut line = format!("  {label}{}", " ".repeat(widest(&report.columns) - label.width()));
        for row in &report.rows {
            let cell = &row.cells[index];
            line.extend([" ".repeat(2 + widest(&row.cells) - cell.width()).as_str(), cell]);
        }
        console.out(&line);
    }
    console.out("");
    report.notes.iter().for_each(|note| console.out(note));
}
