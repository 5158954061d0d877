//! Parsing of free-text statements: continuation lines, quiz questions and goals.

use lockstep_sim::base::ids::Ms;

use super::ast::{Question, Statement};
use super::lex::{Lexed, content_end, ends_word, is_blank, lex};
use super::span::Span;
use crate::diagnostic::{Diagnostic, DiagnosticKind};

/// Keywords of the statements that take free text.
pub(crate) const PROSE: &[&str] = &[
    "title",
    "about",
    "zh",
    "note",
    "question",
    "source",
    "watch",
    "beat",
    "ask",
    "goal",
    "hint",
    "twist",
    "see",
    "practice",
    "keywords",
    "event",
    "label",
    "callout",
    "reason",
    "control",
    "option",
    "solved",
    "variation",
];

/// Ends a question that has no final question mark, or whose texts have escapes.
pub(crate) const QUESTION_END: &str = "||";

/// Returns the first word of a line.
pub(crate) fn first_word(line: &str) -> &str {
    let trimmed = line.trim_start_matches(is_blank);
    trimmed.split(ends_word).next().unwrap_or_default()
}

/// Whether a line's keyword is in [`PROSE`].
pub(crate) fn is_prose(line: &str) -> bool {
    PROSE.contains(&first_word(line))
}

/// Tokenizes a line, using the prose rules if it [is prose](is_prose).
pub(crate) fn lex_statement(line: &str) -> Lexed<'_> {
    lex(line, is_prose(line))
}

/// Returns the text of a continuation line, without indentation and comment.
pub(crate) fn content(line: &str) -> &str {
    line[..content_end(line, true)].trim_matches(is_blank)
}

/// Joins two pieces of prose with a space, except between Chinese characters.
pub(crate) fn join(mut text: String, more: &str) -> String {
    let wide = |c: Option<char>| {
        c.is_some_and(|c| {
            ('\u{2e80}'..='\u{9fff}').contains(&c) || ('\u{ff00}'..='\u{ffef}').contains(&c)
        })
    };
    if !(text.is_empty() || wide(text.chars().next_back()) && wide(more.chars().next())) {
        text.push(' ');
    }
    text.push_str(more);
    text
}

/// Returns the display width in columns, counting wide characters as two.
pub(crate) fn width(text: &str) -> usize {
    let wide = |c: char| {
        matches!(c, '\u{1100}'..='\u{115f}' | '\u{2e80}'..='\u{a4cf}' | '\u{ac00}'..='\u{d7a3}' | '\u{f900}'..='\u{faff}'
            | '\u{fe30}'..='\u{fe6f}' | '\u{ff00}'..='\u{ff60}' | '\u{ffe0}'..='\u{ffe6}' | '\u{1f300}'..='\u{1faff}')
    };
    text.chars().map(|c| if wide(c) { 2 } else { 1 }).sum()
}

/// Builds an `ask` statement, which requires at least one correct answer.
pub(crate) fn ask(at_ms: Ms, text: &str, span: Span) -> Result<Box<Statement>, Box<Diagnostic>> {
    match question(text) {
        Some(question) if question.answers.iter().any(|(_, right)| *right) => {
            Ok(Box::new(Statement::Ask(at_ms, question)))
        }
        _ => Err(Diagnostic::boxed(span, DiagnosticKind::BadQuestion)),
    }
}

/// Splits a quiz question into the text up to the last question mark before the first `|`, and the
/// answers.
pub(crate) fn question(text: &str) -> Option<Question> {
    if text.contains(QUESTION_END) {
        return escaped_question(text);
    }

    let bar = text.find('|')?;
    let mark = text[..bar].rfind(['?', '？'])?;
    let after = mark + text[mark..].chars().next()?.len_utf8();
    let answers: Vec<(String, bool)> = text[after..]
        .split('|')
        .map(|answer| {
            let answer = answer.trim();
            match answer.strip_suffix('*') {
                Some(right) => (right.trim_end().to_owned(), true),
                None => (answer.to_owned(), false),
            }
        })
        .collect();
    let question = text[..after].trim().to_owned();
    let complete = answers.iter().all(|(answer, _)| !answer.is_empty()) && answers.len() >= 2;
    (complete && question.chars().count() > 1).then_some(Question { question, answers })
}

/// Reads `question || answer | answer *`, in which a backslash makes the next character literal.
fn escaped_question(text: &str) -> Option<Question> {
    let mut parts = vec![(String::new(), false)];
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        let is_last = matches!(characters.as_str().trim_start().chars().next(), None | Some('|'));
        let (part, is_marked) = parts.last_mut()?;
        match character {
            '\\' => part.push(characters.next()?),
            '*' if is_last => *is_marked = true,
            '|' => parts.push((String::new(), false)),
            _ => part.push(character),
        }
    }

    for (part, _) in &mut parts {
        *part = part.trim().to_owned();
    }
    let [(question, false), (between_bars, false), answers @ ..] = &parts[..] else { return None };
    let has_answers = answers.len() >= 2 && answers.iter().all(|(answer, _)| !answer.is_empty());
    (has_answers && !question.is_empty() && between_bars.is_empty())
        .then(|| Question { question: question.clone(), answers: answers.to_vec() })
}

/// Returns the byte offset of the `when` that starts a goal's condition: the last one surrounded by
/// whitespace.
pub(crate) fn when_start(text: &str) -> Option<usize> {
    let mut end = text.len();
    while let Some(at) = text[..end].rfind("when") {
        let before = text[..at].ends_with(is_blank);
        let after = text[at + 4..].starts_with(is_blank);
        if before && after {
            return Some(at);
        }
        end = at;
    }
    None
}
