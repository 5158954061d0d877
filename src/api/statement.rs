//! Adding a timed statement to a scenario. Positions in errors refer to the statement.

use lockstep_i18n::sentence::Speaker;
use lockstep_i18n::{Locale, diagnostics};
use lockstep_scenario::spelling::is_line_break;
use lockstep_scenario::{
    Diagnostic, MARGIN_MS, Program, Span, extend_run, load, normalize, parse, write_time,
};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::world::World;

use crate::{Issue, Scenario};

/// A scenario with a statement on its last line.
pub(crate) struct Added {
    pub scenario: Scenario,
    /// The statement's line, from 1.
    pub line: u32,
}

/// Appends `at TIME statement` to a scenario. A run that ends by then is extended.
pub(crate) fn append(scenario: &Scenario, statement: &str, at_ms: Ms) -> Result<Added, Vec<Issue>> {
    let statement = statement.trim_end();
    if statement.contains(is_line_break) {
        let text = "The statement must be a single line. Apply one statement at a time.";
        return Err(vec![Issue::new("invalid-argument", |_| text.to_owned())]);
    }
    let has_ended = at_ms >= scenario.program.until_ms;
    // If the run cannot be extended, the compiler reports a statement after its end.
    let extended = has_ended.then(|| extend_run(&scenario.source, at_ms + MARGIN_MS).ok());
    let mut source = extended.flatten().unwrap_or_else(|| scenario.source.clone());
    // The last line of an indented template literal holds only blanks.
    source.truncate(source.trim_end().len());
    source.push('\n');

    let tree = parse(&normalize(&source)).scenario;
    let line = tree.lines.len() as u32 + 1;
    // A line that is indented more than the statement above it could continue that statement.
    let last = tree.statements().last().map_or("", |(line, _)| &line.text);
    let indent = &last[..last.len() - last.trim_start().len()];
    let prefix = format!("{indent}at {} ", write_time(at_ms));
    let source = format!("{source}{prefix}{statement}\n");
    match load(&source) {
        Ok(program) => Ok(Added { scenario: Scenario { source, program }, line }),
        Err(errors) => {
            let prefix_width = prefix.chars().count() as u32;
            Err(errors.iter().map(|error| locate(error, line, prefix_width)).collect())
        }
    }
}

/// Converts an error in the extended source. An error that the statement causes on another line
/// names that line in its message.
fn locate(error: &Diagnostic, line: u32, prefix_width: u32) -> Issue {
    let issue = Issue::new(error.code(), |text| diagnostics::sentence(text.0, error));
    let span = error.span;
    if span.line != line {
        return issue.prefixed(&format!("Line {} of the scenario", span.line));
    }
    match span.column > prefix_width {
        true => issue.at_span(Span { line: 1, column: span.column - prefix_width, ..span }),
        false => issue.at_line(1),
    }
}

/// Returns an error if the simulated system has rejected a command of `line`.
pub(crate) fn rejection(program: &Program, world: &World, line: u32) -> Option<Issue> {
    let mut commands = (0..).zip(&program.commands).filter(|(_, planned)| planned.line == line);
    let refusal = commands.find_map(|(index, _)| world.refusal(index))?;
    let reason = |locale: Locale| Speaker { world, locale }.refusal(refusal);
    Some(Issue::new("statement-rejected", |text| reason(text.0)).at_line(1))
}
