//! Lossless, line-based syntax tree of a scenario.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::Blocking;

use super::action::Action;
use super::condition::Condition;
use super::display::{Display, Keyword};
use super::show::Show;
use super::span::{Eol, Name, SourceLine, Spanned};

/// A parsed scenario. Every character of the source is preserved.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Scenario {
    /// The lines.
    pub lines: Vec<Line>,
}

/// One line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// Line number, from 1.
    pub number: u32,
    /// Text of the line, without its line ending.
    pub text: String,
    /// Line ending.
    pub eol: Eol,
    /// Parse result.
    pub kind: LineKind,
}

/// The parse result of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LineKind {
    /// Whitespace only.
    Blank,
    /// A comment or a Markdown code fence.
    Comment,
    /// A line that describes the lesson, and does not affect the run.
    Lesson(Box<LessonLine>),
    /// Continuation of a prose statement that starts on an earlier line.
    Continuation,
    /// A statement.
    Statement(Box<Statement>),
    /// A line that failed to parse.
    Unreadable,
}

/// A line that describes the lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "a line keeps it in a `Box`")]
pub enum LessonLine {
    /// `show`
    Show(Show),
    /// A display line, such as `callout` or `allow`.
    Display(Keyword, Display),
    /// `zh` below a display line, with one text for each of its own.
    DisplayChinese(Vec<String>),
    /// `practice`
    Practice(String),
    /// `zh` below `practice`.
    PracticeChinese(String),
    /// `code`. Its indentation depends on the other `code` lines.
    Code,
    /// `keywords`
    Keywords(String),
}

/// A statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    /// `title`
    Title(String),
    /// `about`
    About(String),
    /// `zh`: Chinese translation of the preceding text.
    Chinese(Spanned<String>),
    /// `note`: presenter note for the preceding step, quiz question or goal.
    Note(String),
    /// `seed`
    Seed(u64),
    /// `model`
    Model(String),
    /// `blocking`
    Blocking(Blocking),
    /// `set`: overrides a model constant from the start of the run.
    Set(Name, Spanned<i64>),
    /// `run until`
    RunUntil(Ms),
    /// A declaration (at time 0 by default) or a timed action.
    Do(Ms, Box<Action>),
    /// `expect`
    Expect(Spanned<Condition>),
    /// `beat`: a lesson step.
    LessonStep(Ms, String),
    /// `ask`: a quiz question.
    Ask(Ms, Question),
    /// `goal`
    Goal(String, Condition),
    /// `hint`: a hint for the preceding goal.
    Hint(String),
    /// `question`: the question that the lesson answers, as users phrase it.
    Question(String),
    /// `source`: a public discussion of that question.
    Source(String),
    /// `watch`: what to watch during the run.
    Watch(String),
    /// `twist`: a follow-up experiment that changes one setting.
    Twist(String),
    /// `repaired`: the lesson that shows the fixed scenario.
    Repaired(String),
    /// `see`: a reference for the behaviour.
    See(String),
}

/// A question with its answers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The question, with its question mark.
    pub question: String,
    /// The answers, each with whether it is correct.
    pub answers: Vec<(String, bool)>,
}

impl Line {
    /// Returns the content of a line that describes the lesson.
    pub(crate) fn lesson(&self) -> Option<&LessonLine> {
        let LineKind::Lesson(content) = &self.kind else { return None };
        Some(content)
    }
}

impl Scenario {
    /// Returns the original source, byte for byte.
    pub fn print(&self) -> String {
        let mut text = String::new();
        for line in &self.lines {
            text.push_str(&line.text);
            text.push_str(line.eol.text());
        }
        text
    }

    /// Iterates over the lines with their positions in the source.
    pub(crate) fn source_lines(&self) -> impl Iterator<Item = SourceLine<'_>> {
        self.lines.iter().scan(0, |base, line| {
            let place = SourceLine { text: &line.text, line: line.number, base: *base };
            *base += line.text.len() + line.eol.text().len();
            Some(place)
        })
    }

    /// Iterates over the statements with their lines.
    pub fn statements(&self) -> impl Iterator<Item = (&Line, &Statement)> {
        self.lines.iter().filter_map(|line| match &line.kind {
            LineKind::Statement(statement) => Some((line, &**statement)),
            _ => None,
        })
    }
}
