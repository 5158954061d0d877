//! `lockstep explain`: explains the state of a message, queue, consumer or other subject.

use clap::{Arg, ArgAction, ArgMatches, Command};
use lockstep_analysis::explain::{Run, why};
use lockstep_analysis::index::FactIndex;
use lockstep_api::json::explanation::explanations_json;
use lockstep_i18n::cli::CliText;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::parse_time;
use lockstep_sim::base::ids::Ms;
use serde_json::json;

use crate::commands::CommandResult;
use crate::console::Console;
use crate::input::{self, Input, Simulate};
use crate::report::{Report, write_json};
use crate::{Outcome, options};

pub(crate) fn define(command: Command, text: CliText) -> Command {
    let subject = Arg::new("subject").value_name("SUBJECT").required(true);
    command.about(text.about_explain()).after_help(text.details_explain()).args([
        options::file(text),
        subject.action(ArgAction::Append).help(text.argument_subject()),
        options::valued("at", "TIME", text.option_at()).allow_negative_numbers(true),
        options::valued("in", "GROUP", text.option_in()),
        options::json(text),
    ])
}

/// The subject and time to explain.
struct Query<'a> {
    subject: Vec<&'a str>,
    /// Name of a consumer group.
    group: Option<&'a str>,
    /// `None` is the end of the run.
    at_ms: Option<Ms>,
}

/// Runs a file up to a given time and explains a subject.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let text = console.text();
    let subject = matches.get_many::<String>("subject").into_iter().flatten();
    let at = options::value(matches, "at");
    let query = Query {
        subject: subject.map(String::as_str).collect(),
        group: options::value(matches, "in"),
        at_ms: at.map(|word| parse_time(word).ok_or_else(|| text.time(word))).transpose()?,
    };
    let (input, json) = (options::input(matches, text)?, options::is_json(matches));
    let mut report = Report::new(&input);
    let outcome = explain(&input, &query, json, &mut report, console);
    if json {
        write_json(vec![report], json!({}), console);
    }
    Ok(outcome.unwrap_or(Outcome::Unable))
}

fn explain(
    input: &Input,
    query: &Query<'_>,
    json: bool,
    report: &mut Report,
    console: &mut Console,
) -> Option<Outcome> {
    let scenario = input::open(input, report, console)?;
    let at_ms = query.at_ms.unwrap_or(scenario.program.until_ms);
    let mut session = scenario.simulate(at_ms, report, console).ok()?;
    let label = console.text().analysing(&report.file);
    let index = console.progress(&label, || FactIndex::of(session.facts()));
    let resolve = || scenario.resolve(&mut session, &index, &query.subject, query.group);
    let subjects =
        console.progress(&label, resolve).map_err(|issue| report.error(issue, console)).ok()?;
    // Explain the state at the time of `--at`, not at the last event before it.
    let mut world = session.world().clone();
    world.wait_until(at_ms);
    let run = Run { world: &world, ..Run::of(&session, &index) };
    if json {
        let result = || explanations_json(subjects, at_ms, &run, &session, &scenario);
        report.result = console.progress(&label, result);
    } else {
        let explanations = subjects.into_iter().filter_map(|subject| why(&run, subject));
        let speaker = Speaker { world: &world, locale: console.locale };
        let quoted = |index| scenario.program.quote(&scenario.source, index);
        let until_ms = scenario.program.until_ms;
        let all =
            explanations.map(|one| speaker.explanation(&session, &run, &one, &quoted, until_ms));
        let all: Vec<Vec<String>> = console.progress(&label, || all.collect());
        all.join(&String::new()).iter().for_each(|line| console.out(line));
    }
    Some(Outcome::Good)
}
