//! Lines, version headers and errors of the track and progress file formats.

use lockstep_scenario::{nearest, Diagnostic};

use crate::i18n::diagnostics::sentence;
use crate::i18n::teaching_files::FileText;
use crate::i18n::Locale;
use crate::state::lesson::catalogue::LESSONS;

/// The version of both formats that this page reads and writes.
pub const VERSION: u32 = 1;

/// An error in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FormatError {
    /// Line, from 1.
    pub line: usize,
    pub kind: ErrorKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// The file does not begin with this keyword and a version.
    MissingHeader(&'static str),
    NewerVersion(u32),
    /// An unknown keyword, and the known ones.
    UnknownStatement(String, &'static [&'static str]),
    /// A malformed statement, and an example of a valid one.
    Malformed(&'static str),
    Repeated(&'static str),
    /// A statement that belongs to a lesson but does not follow one.
    OutsideLesson(&'static str),
    NothingToTranslate,
    UnknownLesson(String),
    /// Minutes that are not a whole number from 1 to this limit.
    Minutes(u32),
    /// A note for a step beyond this number of steps.
    NoSuchStep(usize),
    /// A note for a question or goal that the lesson does not have.
    NoSuchPart(&'static str),
    NoNotes(String),
    MisplacedSource,
    EmptyScenario,
    Scenario(Box<Diagnostic>),
}

impl FormatError {
    /// Describes the error with its position and a remedy.
    pub fn message(&self, locale: Locale) -> String {
        let text = FileText(locale);
        let what = match &self.kind {
            ErrorKind::MissingHeader(keyword) => {
                text.missing_header(&format!("{keyword} {VERSION}"))
            }
            ErrorKind::NewerVersion(version) => text.newer_version(*version),
            ErrorKind::UnknownStatement(word, known) => {
                text.unknown_statement(&shortened(word), &known.join(", "))
            }
            ErrorKind::Malformed(example) => text.malformed(example),
            ErrorKind::Repeated(keyword) => text.repeated(keyword),
            ErrorKind::OutsideLesson(keyword) => text.outside_lesson(keyword),
            ErrorKind::NothingToTranslate => text.nothing_to_translate().to_owned(),
            ErrorKind::UnknownLesson(id) => match nearest(id, LESSONS.iter().map(|l| l.id)) {
                Some(other) => text.misspelt_lesson(&shortened(id), other),
                None => text.unknown_lesson(&shortened(id)),
            },
            ErrorKind::Minutes(limit) => text.minutes(*limit),
            ErrorKind::NoSuchStep(steps) => text.no_such_step(*steps),
            ErrorKind::NoSuchPart(keyword) => text.no_such_part(keyword),
            ErrorKind::NoNotes(id) => text.no_notes(&shortened(id)),
            ErrorKind::MisplacedSource => text.misplaced_source().to_owned(),
            ErrorKind::EmptyScenario => text.empty_scenario().to_owned(),
            ErrorKind::Scenario(diagnostic) => sentence(locale, diagnostic),
        };
        text.at_line(self.line, &what)
    }
}

fn shortened(word: &str) -> String {
    const MAX_CHARS: usize = 60;
    match word.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &word[..end]),
        None => word.to_owned(),
    }
}

/// A line that is not blank.
#[derive(Clone, Copy, Debug)]
pub struct Line<'a> {
    /// Line number, from 1.
    pub number: usize,
    /// The text without its indentation.
    pub text: &'a str,
}

impl Line<'_> {
    pub fn error(self, kind: ErrorKind) -> FormatError {
        FormatError { line: self.number, kind }
    }

    pub fn is_comment(self) -> bool {
        self.text.starts_with('#')
    }
}

/// Splits a text at LF, CRLF and CR.
pub fn split_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().flat_map(|line| line.split('\r'))
}

/// Returns the lines that are not blank.
pub fn lines(text: &str) -> impl Iterator<Item = Line<'_>> {
    let is_blank = |c: char| c.is_whitespace() || matches!(c, '\u{feff}' | '\u{200b}' | '\u{1a}');
    split_lines(text)
        .enumerate()
        .map(move |(index, text)| Line {
            number: index + 1,
            text: text.trim_start_matches(is_blank),
        })
        .filter(|line| !line.text.is_empty())
}

/// Splits off the first word, in lower case, from the trimmed rest.
pub fn first_word(text: &str) -> (String, &str) {
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (word.to_lowercase(), rest.trim())
}

/// Splits a statement's arguments from a comment after them.
pub fn split_comment(text: &str) -> (&str, Option<&str>) {
    text.find('#').map_or((text, None), |at| (text[..at].trim_end(), Some(&text[at..])))
}

/// Parses a whole number, also in the full-width digits that Chinese input methods produce.
pub fn whole_number(word: &str) -> Option<u32> {
    let digit = |c: char| match c {
        '０'..='９' => Some(u32::from(c) - u32::from('０')),
        c => c.to_digit(10),
    };
    let value = word.chars().try_fold(0u32, |sum, c| sum.checked_mul(10)?.checked_add(digit(c)?));
    value.filter(|_| !word.is_empty())
}

/// Checks that the first statement of a text is `keyword` with a supported version, and returns
/// its line number.
pub fn header(text: &str, keyword: &'static str) -> Result<usize, FormatError> {
    let line = lines(text).find(|line| !line.is_comment()).unwrap_or(Line { number: 1, text: "" });
    let (word, rest) = first_word(line.text);
    match whole_number(split_comment(rest).0).filter(|_| word == keyword) {
        Some(VERSION) => Ok(line.number),
        Some(newer) if newer > VERSION => Err(line.error(ErrorKind::NewerVersion(newer))),
        _ => Err(line.error(ErrorKind::MissingHeader(keyword))),
    }
}
