//! Errors and warnings as the command line shows them: with a file name and a source excerpt.

use lockstep_api::{Issue, Position};
use lockstep_i18n::input;
use lockstep_scenario::InputError;
use unicode_width::UnicodeWidthStr;

use crate::escape;

/// Converts the reason why a file cannot be read as a scenario.
pub(crate) fn input_error(file: &str, error: InputError) -> Issue {
    let is_text = matches!(error, InputError::NotAScenario { .. });
    let code = if is_text { error.code() } else { "encoding" };
    Issue::new(code, |text| text.cannot_read(file, &input::error(text.0, error)))
}

/// Returns the prefix of the message, such as `a.scn:3:15: `. It is empty for a whole file,
/// whose name is part of the message.
pub(crate) fn location(issue: &Issue, file: &str) -> String {
    match issue.position() {
        Position::File => String::new(),
        Position::Line(line) => format!("{file}:{line}: "),
        Position::Span(span) => format!("{file}:{}:{}: ", span.line, span.column),
    }
}

/// Returns the source line of a span and a line of carets that underlines it.
pub(crate) fn excerpt(issue: &Issue, source: &str) -> Option<[String; 2]> {
    let Position::Span(span) = issue.position() else { return None };
    let line = source.split('\n').nth((span.line as usize).checked_sub(1)?)?;
    let line = line.strip_suffix('\r').unwrap_or(line);
    let mut chars = line.chars();
    let before: String = chars.by_ref().take((span.column as usize).saturating_sub(1)).collect();
    let marked: String = chars.take(span.width as usize).collect();
    let width = |text: &str| escape::line(text).width();
    let padding: Vec<String> = before.split('\t').map(|part| " ".repeat(width(part))).collect();
    let (padding, carets) = (padding.join("\t"), "^".repeat(width(&marked).max(1)));
    let number = span.line.to_string();
    let gutter = " ".repeat(number.len());
    Some([format!(" {number} | {line}"), format!(" {gutter} | {padding}{carets}")])
}
