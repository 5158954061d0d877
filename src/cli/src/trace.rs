//! `lockstep trace`: prints the facts of a run as text or JSON.

use std::io::Write;

use lockstep_i18n::cli::CliText;
use lockstep_i18n::sentence::Speaker;
use lockstep_i18n::{clock, expectations, Locale};
use lockstep_scenario::play;
use lockstep_sim::monitor::invariants::Violation;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::world::World;
use lockstep_view::client_log;
use lockstep_view::client_log::ClientLine;

use crate::console::Console;
use crate::{json, Outcome, WriteResult};

/// Output options of a trace.
#[derive(Clone, Copy)]
pub(crate) struct TraceOptions {
    /// One JSON object for each fact.
    json: bool,
    /// Whether to include the simulated client log lines.
    client_log: bool,
}

impl TraceOptions {
    /// Reads the options from command-line flags.
    pub(crate) fn of(flags: &[&str]) -> Self {
        Self { json: flags.contains(&"--json"), client_log: flags.contains(&"--client-log") }
    }
}

/// Runs a file and writes one line for each fact.
pub(crate) fn trace(file: &str, options: TraceOptions, console: &mut Console<'_>) -> WriteResult {
    let TraceOptions { json, client_log } = options;
    let Some((text, program)) = console.open(file)? else { return Ok(Outcome::Unable) };
    let (texts, locale) = (console.text(), console.locale);
    let session = play(&program);
    let is_cut = console.cut_short(file, &session, program.until_ms)?;
    let out = &mut *console.out;
    let world = session.world();
    let mut violations = session.violations().iter().peekable();
    let mut event = 0;
    for record in session.facts() {
        while let Some(violation) = violations.next_if(|v| v.event < record.event) {
            violated(violation, world, (json, locale), out)?;
        }
        if json {
            let mut line = json::json(record, &session, &program);
            let written = client_log.then(|| client_log::line(world, record)).flatten();
            if let (Some(written), Some(fields)) = (written, line.as_object_mut()) {
                fields.insert("client_log".to_owned(), logged(&written, world).into());
            }
            writeln!(out, "{line}")?;
            continue;
        }
        let number = if event == record.event { String::new() } else { record.event.to_string() };
        event = record.event;
        let description = match record.fact {
            Fact::CommandApplied { index } => {
                program.line_of(index).map(|line| statement(&text, line, texts))
            }
            Fact::CommandRefused { index } => {
                let line = program.line_of(index);
                let speaker = Speaker { world, locale };
                let why = world.refusal(index).map(|refusal| speaker.refusal(refusal));
                let why = why.unwrap_or_default();
                line.map(|line| texts.refused_line(&statement(&text, line, texts), &why))
            }
            _ => None,
        };
        let description =
            description.unwrap_or_else(|| Speaker { world, locale }.fact(&record.fact, None));
        writeln!(out, "{} {number:>7}  {description}", clock(record.at_ms))?;
        if let Some(written) = client_log.then(|| client_log::line(world, record)).flatten() {
            writeln!(out, "                   | {}", logged(&written, world))?;
        }
    }
    for violation in violations {
        violated(violation, world, (json, locale), out)?;
    }
    Ok(if is_cut { Outcome::Unable } else { Outcome::Good })
}

/// Formats a client log line, prefixed with the client's name.
fn logged(line: &ClientLine, world: &World) -> String {
    let client = &world.shared.names.clients[line.client.index()];
    format!("{client}: {} {} - {}", line.level.name(), line.class, line.text)
}

/// Formats a scenario line with its number.
fn statement(text: &str, line: u32, texts: CliText) -> String {
    let source = text.lines().nth(line as usize - 1).unwrap_or_default();
    texts.line(line, &source.split_whitespace().collect::<Vec<_>>().join(" "))
}

fn violated(
    violation: &Violation,
    world: &World,
    (json, locale): (bool, Locale),
    out: &mut dyn Write,
) -> WriteResult<()> {
    if json {
        return writeln!(out, "{}", json::violation_json(violation, world));
    }
    let what = expectations::broken(&Speaker { world, locale }, violation);
    writeln!(out, "{}          {}", clock(violation.at_ms), CliText(locale).broken(&what))
}
