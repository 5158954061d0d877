//! Lines, version headers and errors of the track and progress file formats. Lines and words have
//! the same alternative spellings as in a scenario.

use lockstep_scenario::spelling::{is_fence, is_invisible, is_line_break, normalize_value};
use lockstep_scenario::{Diagnostic, nearest};

use crate::i18n::Locale;
use crate::i18n::diagnostics::sentence;
use crate::lesson::catalogue;
use crate::lesson::catalogue::{INDEX, LessonPosition};
use crate::lesson::file_text::FileText;

/// The version of progress files, and the first version of track files.
pub(crate) const VERSION: u32 = 1;

/// The characters that start a comment.
pub(crate) const COMMENT: [char; 2] = ['#', '＃'];

/// An error in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FormatError {
    /// Line, from 1.
    pub line: usize,
    pub kind: ErrorKind,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ErrorKind {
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
    /// A statement that belongs to a text slide but does not follow one.
    OutsideSlide(&'static str),
    NothingToTranslate,
    UnknownLesson(String),
    /// Holds the number of built-in challenges.
    UnknownChallenge(usize),
    /// Minutes that are not a whole number from 1 to this limit.
    Minutes(u32),
    /// A note for a step beyond this number of steps.
    NoSuchStep(usize),
    /// A note for a question or goal that the lesson does not have.
    NoSuchPart(&'static str),
    /// An `ending` with a fix or takeaway that the lesson does not have.
    NoFix,
    NoTakeaway,
    NoNotes(String),
    MisplacedSource,
    EmptyScenario,
    Scenario(Box<Diagnostic>),
}

impl FormatError {
    /// Describes the error with its position and a remedy.
    pub(crate) fn message(&self, locale: Locale) -> String {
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
            ErrorKind::OutsideSlide(keyword) => text.outside_slide(keyword),
            ErrorKind::NoFix => text.no_fix().to_owned(),
            ErrorKind::NoTakeaway => text.no_takeaway().to_owned(),
            ErrorKind::NothingToTranslate => text.nothing_to_translate().to_owned(),
            ErrorKind::UnknownLesson(id) => match nearest(id, INDEX.iter().map(|l| l.id)) {
                Some(other) => text.misspelt_lesson(&shortened(id), other),
                None => text.unknown_lesson(&shortened(id)),
            },
            ErrorKind::UnknownChallenge(count) => text.unknown_challenge(*count),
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

/// Cuts a word that is too long to quote in a message.
pub(crate) fn shortened(word: &str) -> String {
    const MAX_CHARS: usize = 60;
    match word.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &word[..end]),
        None => word.to_owned(),
    }
}

/// A line that is not blank.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Line<'a> {
    /// Line number, from 1.
    pub number: usize,
    /// The text without its indentation.
    pub text: &'a str,
}

impl Line<'_> {
    pub(crate) fn error(self, kind: ErrorKind) -> FormatError {
        FormatError { line: self.number, kind }
    }

    pub(crate) fn is_comment(self) -> bool {
        self.text.starts_with(COMMENT)
    }
}

/// Splits a text at LF, CRLF and CR.
pub(crate) fn split_lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().flat_map(|line| line.split('\r'))
}

fn is_blank(c: char) -> bool {
    c.is_whitespace() || is_invisible(c) || matches!(c, '\u{feff}' | '\u{1a}')
}

/// Parses a file in which every Unicode line break ends a line. As in a scenario, those other than
/// CR and LF are spaces if the file is valid only that way.
pub(crate) fn read<T>(
    text: &str,
    parse: fn(&str) -> Result<T, FormatError>,
) -> Result<T, FormatError> {
    let is_source = |line: &str| line.trim_start_matches(is_blank).starts_with('|');
    let parse_with = |soft_break: &str, splits_source: bool| {
        let line = |line: &str| {
            let has_more_source = line.split(is_line_break).nth(1).is_some_and(is_source);
            // Results are stored under a hash of a scenario's source, so a line of it is not changed.
            match is_source(line) {
                true if has_more_source && splits_source => line.replace(is_line_break, "\n"),
                true => line.to_owned(),
                false => line.replace(is_line_break, soft_break),
            }
        };
        parse(&split_lines(text).map(line).collect::<Vec<_>>().join("\n"))
    };
    // How a source is read must not depend on the other lines, which printing rewrites.
    parse_with("\n", true).or_else(|error| {
        parse_with(" ", true).or_else(|_| parse_with(" ", false)).map_err(|_| error)
    })
}

/// Returns the lines that are neither blank nor a Markdown code fence.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = Line<'_>> {
    split_lines(text)
        .enumerate()
        .map(|(index, text)| Line { number: index + 1, text: text.trim_start_matches(is_blank) })
        .filter(|line| !line.text.is_empty() && !is_fence(line.text))
}

/// Splits off the first word from the trimmed rest.
pub(crate) fn split_word(text: &str) -> (&str, &str) {
    let (word, rest) = text.split_once(char::is_whitespace).unwrap_or((text, ""));
    (word, rest.trim())
}

/// Returns a keyword, name, number or duration in its canonical spelling and in lower case.
pub(crate) fn canonical(value: &str) -> String {
    normalize_value(value).to_lowercase()
}

/// Splits off the [`canonical`] first word from the trimmed rest.
pub(crate) fn first_word(text: &str) -> (String, &str) {
    let (word, rest) = split_word(text);
    (canonical(word), rest)
}

/// Splits a statement's arguments from a comment after them.
pub(crate) fn split_comment(text: &str) -> (&str, Option<&str>) {
    text.find(COMMENT).map_or((text, None), |at| (text[..at].trim_end(), Some(&text[at..])))
}

/// Parses a whole number in any spelling.
pub(crate) fn whole_number(word: &str) -> Option<u32> {
    Some(canonical(word)).filter(|digits| !digits.starts_with('+'))?.parse().ok()
}

/// Looks up a built-in lesson by its id, its file name or its number.
pub(crate) fn find_lesson(name: &str) -> Option<LessonPosition> {
    let id = canonical(name);
    LessonPosition::of(id.trim_end_matches(".scn"))
        .or_else(|| catalogue::listed().find(|place| place.number_text().eq_ignore_ascii_case(&id)))
}

/// Checks that the first statement of a text is `keyword` with a version up to `newest`, and
/// returns its line number.
pub(crate) fn header(text: &str, keyword: &'static str, newest: u32) -> Result<usize, FormatError> {
    let line = lines(text).find(|line| !line.is_comment()).unwrap_or(Line { number: 1, text: "" });
    let (word, rest) = first_word(line.text);
    match whole_number(split_comment(rest).0).filter(|_| word == keyword) {
        Some(version) if (VERSION..=newest).contains(&version) => Ok(line.number),
        Some(newer) if newer > newest => Err(line.error(ErrorKind::NewerVersion(newer))),
        _ => Err(line.error(ErrorKind::MissingHeader(keyword))),
    }
}
