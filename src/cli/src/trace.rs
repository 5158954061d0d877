//! `lockstep trace`: prints the facts of a run as text or JSON.

use clap::{ArgMatches, Command};
use lockstep_api::{Scenario, json};
use lockstep_i18n::cli::CliText;
use lockstep_i18n::sentence::Speaker;
use lockstep_i18n::sequence::SequenceText;
use lockstep_i18n::{clock, expectations};
use lockstep_sim::monitor::invariants::Violation;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use lockstep_view::client_log::{self, ClientLine};

use crate::commands::CommandResult;
use crate::console::Console;
use crate::input::{self, Simulate};
use crate::report::Report;
use crate::{Outcome, options, sequence};

pub(crate) fn define(command: Command, text: CliText) -> Command {
    command.about(text.about_trace()).after_help(text.details_trace()).args([
        options::file(text),
        options::flag("client-log", text.option_client_log()),
        options::flag("mermaid", SequenceText(text.0).option_mermaid()),
        options::valued("of", "SUBJECT", SequenceText(text.0).option_of()),
        options::valued("in", "GROUP", SequenceText(text.0).option_in()),
        options::json(text),
    ])
}

/// Runs a file and writes one line for each fact.
pub(crate) fn run(matches: &ArgMatches, console: &mut Console) -> CommandResult {
    let input = options::input(matches, console.text())?;
    let (json, client_log) = (options::is_json(matches), matches.get_flag("client-log"));
    let subject = (options::value(matches, "of"), options::value(matches, "in"));
    let (is_mermaid, text) = (matches.get_flag("mermaid"), SequenceText(console.locale));
    match is_mermaid {
        true if json || client_log => return Err(text.mermaid_alone().to_owned()),
        false if subject != (None, None) => return Err(text.needs_mermaid().to_owned()),
        _ => {}
    }
    let report = &mut Report::new(&input);
    let Some(scenario) = input::open(&input, report, console) else { return Ok(Outcome::Unable) };
    let (mut session, outcome) = match scenario.simulate(scenario.program.until_ms, report, console)
    {
        Ok(session) => (session, Outcome::Good),
        Err(incomplete) => (*incomplete, Outcome::Unable),
    };
    if !is_mermaid {
        write_facts(&scenario, &session, json, client_log, console);
    } else if let Err(issue) = sequence::write(&scenario, &mut session, subject, console) {
        report.error(issue, console);
        return Ok(Outcome::Unable);
    }
    Ok(outcome)
}

fn write_facts(
    scenario: &Scenario,
    session: &Session,
    json: bool,
    client_log: bool,
    console: &mut Console,
) {
    let world = session.world();
    let mut violations = session.violations().iter().peekable();
    let mut event = 0;
    for record in session.facts() {
        if console.is_closed() {
            return;
        }
        while let Some(violation) = violations.next_if(|v| v.event < record.event) {
            write_violation(violation, world, json, console);
        }
        let log = client_log.then(|| client_log::line(world, record)).flatten();
        let log = log.map(|line| log_line(&line, world));
        if json {
            let mut line = json::json(record, session, &scenario.program);
            if let Some(log) = log {
                line["client_log"] = log.into();
            }
            console.json(&line);
            continue;
        }
        let number = if event == record.event { String::new() } else { record.event.to_string() };
        event = record.event;
        let description = describe(record, scenario, world, console.text());
        console.out(&format!("{} {number:>7}  {description}", clock(record.at_ms)));
        if let Some(log) = log {
            console.out(&format!("                   | {log}"));
        }
    }
    for violation in violations {
        write_violation(violation, world, json, console);
    }
}

/// Describes a fact. A command is shown as its source line.
fn describe(record: &FactRecord, scenario: &Scenario, world: &World, text: CliText) -> String {
    let speaker = Speaker { world, locale: text.0 };
    let statement = |index| {
        let line = scenario.program.line_of(index)?;
        let words: Vec<&str> = scenario.line(line).split_whitespace().collect();
        Some(text.line(line, &words.join(" ")))
    };
    let command = match record.fact {
        Fact::CommandApplied { index } => statement(index),
        Fact::CommandRefused { index } => statement(index).map(|statement| {
            let why = world.refusal(index).map(|refusal| speaker.refusal(refusal));
            text.refused_line(&statement, &why.unwrap_or_default())
        }),
        _ => None,
    };
    command.unwrap_or_else(|| speaker.record(record, None))
}

/// Formats a client log line, prefixed with the client's name.
fn log_line(line: &ClientLine, world: &World) -> String {
    let client = &world.shared.names.clients[line.client.index()];
    format!("{client}: {} {} - {}", line.level.name(), line.class, line.text)
}

fn write_violation(violation: &Violation, world: &World, json: bool, console: &mut Console) {
    if json {
        return console.json(&json::violation_json(violation, world));
    }
    let text = console.text();
    let what = expectations::broken(&Speaker { world, locale: text.0 }, violation);
    console.out(&format!("{}          {}", clock(violation.at_ms), text.broken(&what)));
}
