//! Distinguishes a scenario with errors from a file of another kind.

use super::{InputError, Normalized};
use crate::syntax::ast::LineKind;
use crate::syntax::lex::is_blank;
use crate::syntax::parse::{Parsed, parse};

/// Checks that a text is meant to be a scenario, so that a configuration file or a log gets one
/// message instead of an error for every line.
///
/// # Errors
/// Returns [`InputError::NotAScenario`] if several lines are invalid and either most lines do not
/// start like a statement or hardly any line is valid.
pub fn recognize(text: &str) -> Result<(), InputError> {
    let Parsed { scenario, problems } = parse(&Normalized::of(text).text);
    let counts = |kind: &LineKind| matches!(kind, LineKind::Statement(_) | LineKind::Unreadable);
    let lines = scenario.lines.iter().filter(|line| counts(&line.kind)).count();
    let foreign = problems.iter().filter(|problem| {
        let line = scenario.lines.get(problem.span.line as usize - 1).map_or("", |l| &l.text);
        let indent = line.chars().take_while(|c| is_blank(*c)).count();
        problem.fix.is_none() && problem.span.column as usize == indent + 1
    });
    let mostly_foreign = foreign.count() * 2 > lines;
    let hardly_valid = problems.len() >= 8 && problems.len() * 5 > lines * 4;
    match &problems[..] {
        [first, _, ..] if mostly_foreign || hardly_valid => {
            Err(InputError::NotAScenario { line: first.span.line })
        }
        _ => Ok(()),
    }
}
