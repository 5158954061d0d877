//! Errors and warnings about an input, as text with a source excerpt and as JSON.

use lockstep_analysis::limits::limit_report;
use lockstep_i18n::cli::CliText;
use lockstep_i18n::limits::LimitsText;
use lockstep_i18n::{diagnostics, input, Locale};
use lockstep_scenario::{Diagnostic, InputError, Span, Warning};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use serde_json::{json, Value};
use unicode_width::UnicodeWidthStr;

use crate::escape;

/// An error or a warning.
pub(crate) struct Issue {
    /// Stable identifier; `docs/cli.md` lists them.
    code: &'static str,
    position: Position,
    english: String,
    chinese: String,
}

enum Position {
    File,
    Line(u32),
    Span(Span),
}

impl Issue {
    /// Creates an issue about a whole file. `message` is called for each language, because JSON
    /// output is always in English.
    pub(crate) fn new(code: &'static str, message: impl Fn(CliText) -> String) -> Self {
        let (english, chinese) = (message(CliText(Locale::En)), message(CliText(Locale::Zh)));
        Self { code, position: Position::File, english, chinese }
    }

    /// Sets the position to a whole line, from 1.
    pub(crate) fn at_line(self, line: u32) -> Self {
        Self { position: Position::Line(line), ..self }
    }

    /// Sets the position to a span of the source.
    pub(crate) fn at_span(self, span: Span) -> Self {
        Self { position: Position::Span(span), ..self }
    }

    /// Converts an error in scenario source.
    pub(crate) fn from_diagnostic(diagnostic: &Diagnostic) -> Self {
        Self::new(diagnostic.code(), |text| diagnostics::sentence(text.0, diagnostic))
            .at_span(diagnostic.span)
    }

    /// Converts a warning about scenario source.
    pub(crate) fn from_warning(warning: &Warning) -> Self {
        Self::new(warning.code(), |text| input::warning(text.0, warning)).at_span(warning.span)
    }

    /// Converts the reason why a file cannot be read as a scenario.
    pub(crate) fn from_input_error(file: &str, error: InputError) -> Self {
        let is_text = matches!(error, InputError::NotAScenario { .. });
        let code = if is_text { error.code() } else { "encoding" };
        Self::new(code, |text| text.cannot_read(file, &input::error(text.0, error)))
    }

    /// Returns an error if a run reached one of its limits before `until_ms`.
    pub(crate) fn event_limit(file: &str, session: &Session, until_ms: Ms) -> Option<Self> {
        let limit = session.is_cut_short(until_ms).then(|| limit_report(session))??;
        let message = |text: CliText| LimitsText(text.0).report(&limit, session.world());
        Some(Self::new("event-limit", |text| format!("{file}: {}", message(text))))
    }

    /// Returns the message without its position.
    pub(crate) fn message(&self, locale: Locale) -> &str {
        locale.pick(&self.english, &self.chinese)
    }

    /// Returns the prefix of the message, such as `a.scn:3:15: `. It is empty for a whole file,
    /// whose name is part of the message.
    pub(crate) fn location(&self, file: &str) -> String {
        match self.position {
            Position::File => String::new(),
            Position::Line(line) => format!("{file}:{line}: "),
            Position::Span(span) => format!("{file}:{}:{}: ", span.line, span.column),
        }
    }

    /// Returns the source line of a span and a line of carets that underlines it.
    pub(crate) fn excerpt(&self, source: &str) -> Option<[String; 2]> {
        let Position::Span(span) = self.position else { return None };
        let line = source.split('\n').nth((span.line as usize).checked_sub(1)?)?;
        let line = line.strip_suffix('\r').unwrap_or(line);
        let mut chars = line.chars();
        let before: String =
            chars.by_ref().take((span.column as usize).saturating_sub(1)).collect();
        let marked: String = chars.take(span.width as usize).collect();
        let width = |text: &str| escape::line(text).width();
        let padding: Vec<String> = before.split('\t').map(|part| " ".repeat(width(part))).collect();
        let (padding, carets) = (padding.join("\t"), "^".repeat(width(&marked).max(1)));
        let number = span.line.to_string();
        let gutter = " ".repeat(number.len());
        Some([format!(" {number} | {line}"), format!(" {gutter} | {padding}{carets}")])
    }

    pub(crate) fn to_json(&self) -> Value {
        let (line, span) = match self.position {
            Position::File => (None, None),
            Position::Line(line) => (Some(line), None),
            Position::Span(span) => (Some(span.line), Some(span)),
        };
        json!({
            "code": self.code,
            "line": line,
            "column": span.map(|span| span.column),
            "width": span.map(|span| span.width),
            "text": self.english,
        })
    }
}
