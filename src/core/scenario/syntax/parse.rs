//! Parser entry point: preserves every line and reports every syntax error.

use super::allow::is_allow;
use super::annotation::{ANNOTATIONS, CODE, KEYWORDS, PRACTICE, after_keyword};
use super::ast::{LessonLine, Line, LineKind, Scenario, Statement};
use super::display::{Keyword, display, translation};
use super::lex::{content_end, is_blank};
use super::names::Declared;
use super::prose::{PROSE, content, first_word, is_prose, join, lex_statement, question};
use super::show::{is_show, show};
use super::span::{Eol, SourceLine, Span, Spanned, split};
use super::statement::{captures, statement};
use super::value::label_range;
use crate::diagnostic::{Diagnostic, DiagnosticKind};

/// The result of parsing scenario source.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Parsed {
    /// All lines. Those with errors are [`LineKind::Unreadable`].
    pub scenario: Scenario,
    /// Syntax errors, in source order.
    pub problems: Vec<Diagnostic>,
}

/// Maximum number of lines. A generated load of any size needs only one line, so longer input is
/// unlikely to be a scenario.
pub(crate) const LINES_MAX: usize = 20_000;

/// Maximum line length, in bytes.
pub(crate) const LINE_MAX: usize = 16_384;

/// Maximum number of messages in all label ranges together, which the syntax tree holds one by one.
const RANGE_LABELS_MAX: u32 = 1_000_000;

/// Parses canonical scenario source; see [`normalize`](crate::normalize). Parsing continues after an
/// error, so all errors are reported together.
pub fn parse(text: &str) -> Parsed {
    let lines = split(text);
    if let Some(problem) = too_large(&lines) {
        let unread =
            |(place, eol): &(SourceLine<'_>, Eol)| line(*place, *eol, LineKind::Unreadable);
        let scenario = Scenario { lines: lines.iter().map(unread).collect() };
        return Parsed { scenario, problems: vec![problem] };
    }
    let declared = Declared::collect(lines.iter().map(|(place, _)| *place));
    let mut reader = Reader { declared, lines: Vec::new(), problems: Vec::new(), text_above: None };
    let mut index = 0;
    while index < lines.len() {
        let block = block(&lines, index, first_word(lines[index].0.text));
        reader.block(&lines[index..index + block]);
        index += block;
    }
    Parsed { scenario: Scenario { lines: reader.lines }, problems: reader.problems }
}

/// Returns a diagnostic if the input exceeds the size limits that keep parsing interactive.
pub(crate) fn too_large(lines: &[(SourceLine<'_>, Eol)]) -> Option<Diagnostic> {
    if let Some((first, _)) = lines.get(LINES_MAX) {
        let kind = DiagnosticKind::TooManyLines { lines: lines.len(), most: LINES_MAX };
        return Some(Diagnostic::new(first.span(0, 0), kind));
    }
    if let Some((long, _)) = lines.iter().find(|(place, _)| place.text.len() > LINE_MAX) {
        let kind = DiagnosticKind::LineTooLong { bytes: long.text.len(), most: LINE_MAX };
        return Some(Diagnostic::new(long.span(0, 0), kind));
    }
    let mut labels = 0;
    for (place, _) in lines.iter().filter(|(place, _)| place.text.contains("..")) {
        for token in lex_statement(place.text).tokens {
            let range = token.text().filter(|word| word.contains("..")).and_then(label_range);
            labels += range.map_or(0, |(first, last)| last - first.number + 1);
            if labels > RANGE_LABELS_MAX {
                let most = i64::from(RANGE_LABELS_MAX);
                let kind = DiagnosticKind::OutOfRange { name: "labels", least: 0, most };
                return Some(Diagnostic::new(place.span(token.start, token.end), kind));
            }
        }
    }
    None
}

fn line(place: SourceLine<'_>, eol: Eol, kind: LineKind) -> Line {
    Line { number: place.line, text: place.text.to_owned(), eol, kind }
}

/// Reports the first control character outside the comment. Tabs count as whitespace.
fn control_character(place: SourceLine<'_>) -> Option<Box<Diagnostic>> {
    let content = &place.text[..content_end(place.text, is_prose(place.text))];
    // Skip surrounding whitespace, which includes stray carriage returns.
    let begin = content.len() - content.trim_start_matches(is_blank).len();
    let mut chars = content.char_indices().skip_while(|(at, _)| *at < begin);
    let (at, c) = chars.find(|(_, c)| c.is_control() && *c != '\t')?;
    let span = place.span(at, at + c.len_utf8());
    Some(Diagnostic::boxed(span, DiagnosticKind::ControlCharacter { code: u32::from(c) }))
}

/// Returns the number of lines in the statement at `index`, whose keyword is `head`. Prose continues
/// on following lines that are indented further.
pub(crate) fn block(lines: &[(SourceLine<'_>, Eol)], index: usize, head: &str) -> usize {
    let text = lines[index].0.text;
    if !PROSE.contains(&head) {
        return 1;
    }
    let own = indent(text);
    let continues = |line: &str| {
        !is_empty(line) && !line.trim_start_matches(is_blank).starts_with('#') && indent(line) > own
    };
    1 + lines[index + 1..].iter().take_while(|(place, _)| continues(place.text)).count()
}

/// Whether a line opens or closes a Markdown code block.
pub fn is_fence(line: &str) -> bool {
    let line = line.trim_matches(is_blank);
    let is_info = |info: &str| info.trim_start().chars().all(char::is_alphanumeric);
    ["```", "~~~"].iter().any(|fence| line.starts_with(fence))
        && is_info(line.trim_start_matches(['`', '~']))
}

fn indent(line: &str) -> usize {
    line.chars().take_while(|c| is_blank(*c)).count()
}

fn is_empty(line: &str) -> bool {
    line.trim_matches(is_blank).is_empty()
}

fn display_line(
    keyword: Keyword,
    place: SourceLine<'_>,
    rest: &[SourceLine<'_>],
) -> Result<LessonLine, Box<Diagnostic>> {
    Ok(LessonLine::Display(keyword, display(keyword, place, rest)?))
}

/// The target of a translation: plain text, or a quiz question with this many answers.
#[derive(Clone, Copy)]
enum TextAbove {
    Plain,
    /// A `practice` line, whose translation is not a statement either.
    Practice,
    /// A display line; the same applies.
    Display(Keyword),
    Question(usize),
}

struct Reader {
    declared: Declared,
    lines: Vec<Line>,
    problems: Vec<Diagnostic>,
    /// The text that a following `zh` line would translate.
    text_above: Option<TextAbove>,
}

impl Reader {
    fn block(&mut self, block: &[(SourceLine<'_>, Eol)]) {
        let Some(((place, _), rest)) = block.split_first() else { return };
        let kind = if is_empty(place.text) {
            LineKind::Blank
        } else if content_end(place.text, false) == 0 || is_fence(place.text) {
            LineKind::Comment
        } else if self.is_annotation(first_word(place.text)) {
            self.annotation(*place, rest)
        } else if let Some(kind) = self.display(*place, rest) {
            kind
        } else {
            self.statement(*place, rest)
        };
        for (index, (place, eol)) in block.iter().enumerate() {
            let kind = if index == 0 { kind.clone() } else { LineKind::Continuation };
            self.lines.push(line(*place, *eol, kind));
        }
    }

    fn is_annotation(&self, head: &str) -> bool {
        let translates = head == "zh" && matches!(self.text_above, Some(TextAbove::Practice));
        translates || ANNOTATIONS.contains(&head)
    }

    fn annotation(&mut self, place: SourceLine<'_>, rest: &[(SourceLine<'_>, Eol)]) -> LineKind {
        let head = first_word(place.text);
        self.text_above = (head == PRACTICE).then_some(TextAbove::Practice);

        let first = content(after_keyword(place.text)).to_owned();
        let text = rest.iter().fold(first, |text, (line, _)| join(text, content(line.text)));
        let line = match head {
            CODE => LessonLine::Code,
            PRACTICE => LessonLine::Practice(text),
            KEYWORDS => LessonLine::Keywords(text),
            _ => LessonLine::PracticeChinese(text),
        };
        self.lesson(place, rest, Ok(line))
    }

    /// Returns the kind of a lesson line, and reports its error if it has one.
    fn lesson(
        &mut self,
        place: SourceLine<'_>,
        rest: &[(SourceLine<'_>, Eol)],
        parsed: Result<LessonLine, Box<Diagnostic>>,
    ) -> LineKind {
        let mut lines = std::iter::once(place).chain(rest.iter().map(|(line, _)| *line));
        match lines.find_map(control_character).map_or(parsed, Err) {
            Ok(line) => LineKind::Lesson(Box::new(line)),
            Err(problem) => {
                self.problems.push(*problem);
                LineKind::Unreadable
            }
        }
    }

    /// Parses a display line or its translation. Returns `None` for any other line.
    fn display(
        &mut self,
        place: SourceLine<'_>,
        rest: &[(SourceLine<'_>, Eol)],
    ) -> Option<LineKind> {
        let lines: Vec<SourceLine<'_>> = rest.iter().map(|(place, _)| *place).collect();
        let keyword = Keyword::of(place.text).filter(|keyword| *keyword != Keyword::Allow);
        let parsed = match (keyword, self.text_above) {
            (Some(keyword), _) => display_line(keyword, place, &lines),
            (None, Some(TextAbove::Display(above))) if first_word(place.text) == "zh" => {
                translation(above, place, &lines).map(LessonLine::DisplayChinese)
            }
            _ => return None,
        };
        self.text_above = keyword.map(TextAbove::Display);
        Some(self.lesson(place, rest, parsed))
    }

    fn statement(&mut self, place: SourceLine<'_>, rest: &[(SourceLine<'_>, Eol)]) -> LineKind {
        // A valid statement takes precedence, because `show` and `allow` are not reserved as names.
        let has_keyword = is_show(place.text) || is_allow(place.text);
        if has_keyword && captures(place, &self.declared).is_none() {
            let parsed = match is_show(place.text) {
                true => show(place).map(LessonLine::Show),
                false => display_line(Keyword::Allow, place, &[]),
            };
            return self.lesson(place, &[], parsed);
        }

        let rest: Vec<SourceLine<'_>> = rest.iter().map(|(place, _)| *place).collect();
        let read = match std::iter::once(&place).chain(&rest).find_map(|p| control_character(*p)) {
            Some(problem) => Err(problem),
            None => statement(place, &rest, &self.declared),
        };
        match read.and_then(|s| self.complete(s, place)) {
            Ok(statement) => {
                self.text_above = match &*statement {
                    Statement::Title(_)
                    | Statement::About(_)
                    | Statement::Note(_)
                    | Statement::Question(_)
                    | Statement::Watch(_)
                    | Statement::LessonStep(..)
                    | Statement::Goal(..)
                    | Statement::Hint(_)
                    | Statement::Twist(_) => Some(TextAbove::Plain),
                    Statement::Ask(_, question) => {
                        Some(TextAbove::Question(question.answers.len()))
                    }
                    _ => None,
                };
                LineKind::Statement(statement)
            }
            Err(problem) => {
                self.text_above =
                    PROSE.contains(&first_word(place.text)).then_some(TextAbove::Plain);
                self.problems.push(*problem);
                LineKind::Unreadable
            }
        }
    }

    /// Validates a translation against the preceding text.
    fn complete(
        &self,
        statement: Box<Statement>,
        place: SourceLine<'_>,
    ) -> Result<Box<Statement>, Box<Diagnostic>> {
        if let Statement::Chinese(text) = &*statement {
            self.translation(text, place.span(0, place.text.len()))?;
        }
        Ok(statement)
    }

    fn translation(&self, text: &Spanned<String>, line: Span) -> Result<(), Box<Diagnostic>> {
        match self.text_above {
            None => Err(Diagnostic::boxed(
                Span { width: 2, ..line },
                DiagnosticKind::NothingAbove { word: "zh" },
            )),
            Some(TextAbove::Plain | TextAbove::Practice | TextAbove::Display(_)) => Ok(()),
            Some(TextAbove::Question(expected)) => {
                let question = question(&text.value)
                    .ok_or_else(|| Diagnostic::boxed(text.span, DiagnosticKind::BadQuestion))?;
                let found = question.answers.len();
                if found == expected {
                    return Ok(());
                }
                Err(Diagnostic::boxed(text.span, DiagnosticKind::AnswerCount { expected, found }))
            }
        }
    }
}
