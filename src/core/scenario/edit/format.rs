//! Source formatter: aligns columns.

use crate::input::normalize;
use crate::syntax::annotation::{CODE, after_keyword, code_line, code_margin};
use crate::syntax::ast::{LessonLine, Line, LineKind, Scenario, Statement};
use crate::syntax::display::Keyword;
use crate::syntax::display::subject_colon;
use crate::syntax::lex::{Lexed, TokenKind, is_blank, lex};
use crate::syntax::parse::parse;
use crate::syntax::prose::{
    PROSE, QUESTION_END, first_word, lex_statement, question, when_start, width,
};

/// Minimum width of the first column: the length of the longest keywords.
const HEAD_MIN: usize = 8;
/// Heads wider than this do not widen the first column.
const HEAD_MAX: usize = 14;
/// Maximum column for aligned trailing comments; longer lines do not affect the alignment.
const COMMENT_MAX: usize = 60;
/// Minimum number of spaces before a trailing comment.
const COMMENT_GAP: usize = 2;
/// Maximum number of formatting passes.
const MAX_PASSES: usize = 9;

/// Formats scenario source in its [canonical spelling](normalize). Other words, comments and line
/// endings are preserved; an unparsable line loses its indentation. Formatting is idempotent.
pub fn format(text: &str) -> String {
    let mut text = text.to_owned();
    // Removing the indentation of an unparsable line can change how it is read.
    for _ in 0..MAX_PASSES {
        let again = parse(&normalize(&text)).scenario.format();
        if again == text {
            break;
        }
        text = again;
    }
    text
}

/// A line split into its formatted columns.
#[derive(Default)]
struct FormattedLine {
    /// The keyword and its time, if any; `None` for lines without columns.
    head: Option<String>,
    /// Minimum number of spaces after the head: two after a time, otherwise one.
    gap: usize,
    content: String,
    comment: String,
}

impl Scenario {
    /// Returns the source with its columns aligned; see [`format()`].
    pub fn format(&self) -> String {
        let (mut above, margin) = (None, code_margin(self));
        let mut formatted = Vec::new();
        for line in &self.lines {
            formatted.push(format_line(line, above, margin));
            if let LineKind::Statement(statement) = &line.kind {
                above = Some(&**statement);
            }
        }
        let heads = formatted.iter().filter_map(|l| Some(width(l.head.as_deref()?) + l.gap - 1));
        let head_width = heads.filter(|w| *w <= HEAD_MAX).fold(HEAD_MIN, usize::max);
        let bodies: Vec<String> = formatted.iter().map(|l| l.body(head_width)).collect();
        let commented = formatted
            .iter()
            .zip(&bodies)
            .filter(|(l, body)| !l.comment.is_empty() && !body.is_empty());
        let column = commented
            .map(|(_, body)| width(body) + COMMENT_GAP)
            .filter(|column| *column <= COMMENT_MAX)
            .fold(0, usize::max);
        let mut text = String::new();
        for ((line, formatted), body) in self.lines.iter().zip(&formatted).zip(&bodies) {
            text.push_str(body);
            if !formatted.comment.is_empty() {
                if !body.is_empty() {
                    let gap = column.saturating_sub(width(body)).max(COMMENT_GAP);
                    text.extend(std::iter::repeat_n(' ', gap));
                }
                text.push_str(&formatted.comment);
            }
            text.push_str(line.eol.text());
        }
        text
    }
}

impl FormattedLine {
    fn body(&self, head_width: usize) -> String {
        let Some(head) = &self.head else { return self.content.clone() };
        if self.content.is_empty() {
            return head.clone();
        }
        let gap = (head_width + 1).saturating_sub(width(head)).max(self.gap);
        let mut body = head.clone();
        body.extend(std::iter::repeat_n(' ', gap));
        body.push_str(&self.content);
        body
    }
}

fn format_line(line: &Line, above: Option<&Statement>, code_margin: usize) -> FormattedLine {
    let text = line.text.trim_matches(is_blank);
    match &line.kind {
        LineKind::Blank => FormattedLine::default(),
        LineKind::Lesson(content)
            if matches!(
                **content,
                LessonLine::Show(_) | LessonLine::Display(Keyword::Allow, _)
            ) =>
        {
            let lexed = lex(&line.text, false);
            let (content, comment) = (sentence(&lexed, 1), comment(line, &lexed));
            FormattedLine { head: Some(first_word(text).to_owned()), gap: 1, content, comment }
        }
        LineKind::Lesson(content) if **content == LessonLine::Code => {
            let content = code_line(text, code_margin);
            FormattedLine { head: Some(CODE.to_owned()), gap: 1, content, comment: String::new() }
        }
        LineKind::Lesson(_) => {
            let lexed = lex(&line.text, true);
            let content = after_keyword(&line.text[..lexed.content_end]).trim_matches(is_blank);
            let (head, comment) = (Some(first_word(text).to_owned()), comment(line, &lexed));
            let content = with_subject(&line.text[..lexed.content_end]).unwrap_or(content.into());
            FormattedLine { head, gap: 1, content, comment }
        }
        LineKind::Comment => FormattedLine { comment: text.to_owned(), ..FormattedLine::default() },
        LineKind::Unreadable => {
            FormattedLine { content: text.to_owned(), ..FormattedLine::default() }
        }
        LineKind::Continuation => {
            let lexed = lex(&line.text, true);
            let content = line.text[..lexed.content_end].trim_matches(is_blank).to_owned();
            FormattedLine {
                head: Some(String::new()),
                gap: 1,
                content,
                comment: comment(line, &lexed),
            }
        }
        LineKind::Statement(statement) => format_statement(line, statement, above),
    }
}

fn comment(line: &Line, lexed: &Lexed<'_>) -> String {
    lexed.comment.map_or(String::new(), |at| line.text[at..].trim_end_matches(is_blank).to_owned())
}

fn format_statement(
    line: &Line,
    statement: &Statement,
    above: Option<&Statement>,
) -> FormattedLine {
    let lexed = lex_statement(&line.text);
    let keyword = first_word(&line.text);
    let timed = matches!(keyword, "at" | "beat" | "ask");
    let in_head = if timed { 2 } else { 1 };
    let head = match (keyword, lexed.tokens.get(1)) {
        ("ask", Some(time)) => format!("ask  {}", time.raw),
        (_, Some(time)) if timed => format!("{keyword} {}", time.raw),
        _ => keyword.to_owned(),
    };
    let start = lexed.tokens.get(in_head).map_or(lexed.content_end, |t| t.start);
    let prose = line.text.get(start..lexed.content_end).unwrap_or_default().trim_matches(is_blank);
    let content = match statement {
        _ if !PROSE.contains(&keyword) => sentence(&lexed, in_head),
        Statement::Ask(..) => format_question(prose),
        Statement::Chinese(_) if matches!(above, Some(Statement::Ask(..))) => {
            format_question(prose)
        }
        Statement::Goal(..) => format_goal(prose),
        _ => prose.to_owned(),
    };
    let gap = if timed { 2 } else { 1 };
    FormattedLine { head: Some(head), gap, content, comment: comment(line, &lexed) }
}

/// Joins tokens with single spaces, with no space before a comma.
fn sentence(lexed: &Lexed<'_>, from: usize) -> String {
    let mut text = String::new();
    for token in lexed.tokens.iter().skip(from) {
        if !text.is_empty() && token.kind != TokenKind::Comma {
            text.push(' ');
        }
        text.push_str(token.raw);
    }
    text
}

/// Formats the content of a display line that has a subject: `A1 B1: created`.
fn with_subject(line: &str) -> Option<String> {
    Keyword::of(line).filter(|keyword| keyword.has_subject())?;
    let colon = subject_colon(line)?;
    let subject = sentence(&lex(&line[..colon.start], true), 1);
    let formatted = format!("{subject}: {}", line[colon.end..].trim_matches(is_blank));
    // A space before `#` would turn the rest of the line into a comment.
    lex(&formatted, true).comment.is_none().then(|| formatted.trim_end().to_owned())
}

fn format_question(prose: &str) -> String {
    let Some(asked) = question(prose).filter(|_| !prose.contains(QUESTION_END)) else {
        return prose.to_owned();
    };
    let answers: Vec<String> = asked
        .answers
        .iter()
        .map(|(answer, right)| if *right { format!("{answer} *") } else { answer.clone() })
        .collect();
    let formatted = format!("{}  {}", asked.question, answers.join(" | "));
    // A space before `#` would turn the rest of the line into a comment.
    match lex(&formatted, true).comment {
        Some(_) => prose.to_owned(),
        None => formatted,
    }
}

/// Formats a goal as its text, two spaces and its condition. The first line of a multi-line goal
/// has no condition and is left unchanged.
fn format_goal(prose: &str) -> String {
    let Some(when) = when_start(prose) else { return prose.to_owned() };
    let condition = sentence(&lex(&prose[when..], false), 0);
    format!("{}  {condition}", prose[..when].trim_end_matches(is_blank))
}
