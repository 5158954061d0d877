//! Editor support: code completion and syntax highlighting.

use std::collections::BTreeSet;

use crate::diagnostic::{DiagnosticKind, Expected};
use crate::syntax::ast::{Scenario, Statement};
use crate::syntax::display::{Keyword, display, subject_colon};
use crate::syntax::grammar::{GRAMMAR, PRESENTATION_SYNTAX};
use crate::syntax::lex::{is_blank, lex};
use crate::syntax::names::Declared;
use crate::syntax::parse::parse;
use crate::syntax::prose::{PROSE, first_word, lex_statement};
use crate::syntax::show::{is_show, show};
use crate::syntax::span::{SourceLine, Span, split};
use crate::syntax::statement::expected_at;
use crate::syntax::value::label_range;

/// A completion candidate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Completion {
    /// Text to insert.
    pub text: String,
    /// Description from the grammar tables, if there is one.
    pub meaning: Option<&'static str>,
    /// Span to replace: the partial word before the cursor.
    pub replaces: Span,
}

/// Returns the completions at a cursor position (1-based line and column, in characters), based on
/// the preceding text of that line. Free-form values such as times and labels are not suggested.
pub fn completions(text: &str, line: u32, column: u32) -> Vec<Completion> {
    let lines = split(text);
    let declared = Declared::collect(lines.iter().map(|(place, _)| *place));
    let Some((place, _)) = lines.iter().find(|(place, _)| place.line == line) else {
        return heads(line, text.len());
    };
    let chars = column.saturating_sub(1) as usize;
    let end = place.text.char_indices().nth(chars).map_or(place.text.len(), |(at, _)| at);
    let before = &place.text[..end];
    let start = before
        .rfind(|c| is_blank(c) || c == ',')
        .map_or(0, |at| at + before[at..].chars().next().map_or(1, char::len_utf8));
    let started = &before[start..];
    let replaces = place.span(start, end);
    let short = SourceLine { text: &before[..start], ..*place };
    let mut words: Vec<(String, Option<&'static str>)> = Vec::new();
    for expected in expected_after(short, &declared) {
        match expected {
            Expected::Word(word) => words.push((word.to_owned(), meaning(word))),
            Expected::Value(row) => {
                words.extend(row.words().into_iter().map(|word| (word.to_owned(), None)));
                if let Some(kind) = row.names() {
                    words.extend(
                        declared.of(kind).map(|name| (crate::syntax::lex::quote(name), None)),
                    );
                }
            }
            Expected::Comma | Expected::End => {}
        }
    }
    let mut seen = BTreeSet::new();
    words.retain(|(word, _)| word.starts_with(started) && seen.insert(word.clone()));
    words.into_iter().map(|(text, meaning)| Completion { text, meaning, replaces }).collect()
}

/// Returns the tokens accepted at the end of a partial line.
fn expected_after(start: SourceLine<'_>, declared: &Declared) -> Vec<Expected> {
    if start.text.trim_matches(is_blank).is_empty() {
        return crate::input::heads().map(Expected::Word).collect();
    }
    let keyword = Keyword::of(start.text);
    let is_in_text = |keyword: Keyword| {
        keyword != Keyword::Allow && (!keyword.has_subject() || subject_colon(start.text).is_some())
    };
    if keyword.is_some_and(is_in_text) {
        return Vec::new();
    }
    if keyword.is_none() && !is_show(start.text) {
        return expected_at(start, declared);
    }
    let expected = |text: &str| {
        let place = SourceLine { text, ..start };
        let problem =
            keyword.map_or_else(|| show(place).err(), |k| display(k, place, &[]).err())?;
        let is_at_end = problem.span.start >= start.base + start.text.trim_end().len();
        match problem.kind {
            DiagnosticKind::Expected { expected, .. } if is_at_end => Some(expected),
            _ => None,
        }
    };
    // A complete `show` line reports what else it accepts only after an invalid word.
    let found = expected(start.text).or_else(|| expected(&format!("{} ?", start.text)));
    let mut found = found.unwrap_or_default();
    found.retain(|one| !matches!(one, Expected::Word(":" | "...")));
    found
}

/// Returns the keywords that can start a line.
fn heads(line: u32, end: usize) -> Vec<Completion> {
    let replaces = Span { line, column: 1, width: 0, start: end, end };
    let mut seen = BTreeSet::new();
    crate::input::heads()
        .filter(|word| seen.insert(*word))
        .map(|word| Completion { text: word.to_owned(), meaning: meaning(word), replaces })
        .collect()
}

/// Returns the description of the first grammar form that starts with `word`.
fn meaning(word: &str) -> Option<&'static str> {
    let begins =
        |form: &str| form.split([' ', '(', '|', ')']).find(|w| !w.is_empty()) == Some(word);
    GRAMMAR
        .iter()
        .chain([&PRESENTATION_SYNTAX])
        .flat_map(|section| section.forms)
        .find(|form| begins(form.form))
        .map(|form| form.meaning)
}

/// Syntax highlighting category.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// The keyword that starts a statement.
    Keyword,
    /// The time after that keyword.
    Time,
    /// A message label or label range; holds the series name.
    Label(String),
    /// A comment.
    Comment,
}

/// A highlighted span of the source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Location in the source.
    pub span: Span,
    /// Highlighting category.
    pub kind: MarkKind,
}

/// Returns the keywords, times, labels (also in prose) and comments to highlight, in source order.
pub fn marks(text: &str) -> Vec<Mark> {
    let scenario = parse(text).scenario;
    let known = series(&scenario);
    let keywords: BTreeSet<&str> = crate::input::heads().collect();
    let mut marks = Vec::new();
    let mut in_prose = false;
    for ((place, _), line) in split(text).into_iter().zip(&scenario.lines) {
        let continues = line.kind == crate::syntax::ast::LineKind::Continuation;
        in_prose = if continues { in_prose } else { PROSE.contains(&first_word(place.text)) };
        let lexed = if continues { lex(place.text, true) } else { lex_statement(place.text) };
        let mut content = 0;
        let head = lexed.tokens.first().filter(|t| !continues && keywords.contains(t.raw));
        if let Some(token) = head {
            marks.push(Mark { span: place.span(token.start, token.end), kind: MarkKind::Keyword });
            content = token.end;
            let timed = matches!(token.raw, "at" | "beat" | "ask");
            if let Some(time) = lexed.tokens.get(1).filter(|_| timed) {
                marks.push(Mark { span: place.span(time.start, time.end), kind: MarkKind::Time });
                content = time.end;
            }
        }
        labels(place, content..lexed.content_end, &known, &mut marks);
        if let Some(at) = lexed.comment {
            let end = place.text.trim_end_matches(is_blank).len();
            marks.push(Mark { span: place.span(at, end), kind: MarkKind::Comment });
        }
    }
    marks
}

/// Returns the series of all messages that the scenario sends.
fn series(scenario: &Scenario) -> BTreeSet<String> {
    let sent = scenario.statements().filter_map(|(_, statement)| match statement {
        Statement::Do(_, action) => Some(action.sent()),
        _ => None,
    });
    sent.flatten().map(|label| label.value.series.clone()).collect()
}

/// Marks the labels of known series in a line, ignoring surrounding punctuation.
fn labels(
    place: SourceLine<'_>,
    range: std::ops::Range<usize>,
    known: &BTreeSet<String>,
    marks: &mut Vec<Mark>,
) {
    let Some(content) = place.text.get(range.clone()) else { return };
    let inside = |c: char| c.is_alphanumeric() || c == '.' || c == '-';
    let mut at = 0;
    for word in content.split(|c: char| !inside(c)) {
        let start = at;
        at += word.len();
        at += content[at..].chars().next().map_or(0, char::len_utf8);
        // Chinese text has no spaces, so a label can sit directly between ideographs.
        let mut piece = 0;
        for latin in word.split(|c: char| !c.is_ascii()) {
            let from = start + piece;
            piece += latin.len();
            piece += word[piece..].chars().next().map_or(0, char::len_utf8);
            let bare = latin.trim_matches(['.', '-']);
            let Some((label, _)) =
                label_range(bare).filter(|(label, _)| known.contains(&label.series))
            else {
                continue;
            };
            let lead = latin.len() - latin.trim_start_matches(['.', '-']).len();
            let begin = range.start + from + lead;
            let span = place.span(begin, begin + bare.len());
            marks.push(Mark { span, kind: MarkKind::Label(label.series) });
        }
    }
}
