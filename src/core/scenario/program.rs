//! The compiled form of a scenario: simulation input and lesson content.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::model::Model;
use lockstep_sim::protocol::command::Command;

use crate::focus::Focus;
use crate::presentation::Presentation;
use crate::syntax::annotation::Annotations;
use crate::syntax::condition::Condition;
use crate::syntax::span::Span;

/// A user interface language.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub enum Lang {
    /// English.
    #[default]
    En,
    /// Chinese.
    Zh,
}

/// A text with its optional translation.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Text {
    /// English.
    pub en: String,
    /// Chinese, if there is one.
    pub zh: Option<String>,
}

impl Text {
    /// Returns the text in `lang`, falling back to English.
    pub fn get(&self, lang: Lang) -> &str {
        match (lang, &self.zh) {
            (Lang::Zh, Some(zh)) => zh,
            _ => &self.en,
        }
    }

    /// Splits the text after its last question mark into question and answer. The answer is empty
    /// if there is no question mark.
    pub fn answered(&self, lang: Lang) -> (&str, &str) {
        let text = self.get(lang);
        let end =
            text.rfind(['?', '？']).and_then(|at| Some(at + text[at..].chars().next()?.len_utf8()));
        let (question, answer) = text.split_at(end.unwrap_or(text.len()));
        (question, answer.trim_start())
    }
}

/// A scheduled command with its source line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Planned {
    /// Execution time, in ms.
    pub at_ms: Ms,
    /// The command.
    pub command: Command,
    /// Line, from 1.
    pub line: u32,
}

/// A lesson step, shown at a given simulation time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonStep {
    /// Line, from 1.
    pub line: u32,
    /// Simulation time, in ms.
    pub at_ms: Ms,
    /// Narration.
    pub text: Text,
    /// Presenter notes.
    pub notes: Vec<Text>,
}

impl LessonStep {
    /// Maximum heading length in characters, so that it fits on one line of the step list.
    pub const HEADING_MAX: usize = 60;

    /// Returns the first sentence without its full stop, which names the step in lists.
    pub fn heading(&self, lang: Lang) -> &str {
        let text = self.text.get(lang);
        sentence_end(text).map_or(text, |(end, _)| &text[..end])
    }

    /// Returns the heading's length in characters if it exceeds [`Self::HEADING_MAX`].
    pub fn too_long(&self, lang: Lang) -> Option<usize> {
        Some(self.heading(lang).chars().count()).filter(|count| *count > Self::HEADING_MAX)
    }

    /// Returns the text after the first sentence.
    pub fn rest(&self, lang: Lang) -> &str {
        let text = self.text.get(lang);
        sentence_end(text).map_or("", |(_, next)| text[next..].trim_start())
    }
}

fn ends_with_abbreviation(text: &str) -> bool {
    let word = text.rsplit([' ', '(']).next().unwrap_or_default();
    ["vs", "e.g", "i.e", "cf", "approx"].iter().any(|known| word.eq_ignore_ascii_case(known))
}

/// Returns the byte range of the first sentence's full stop, ignoring dots inside numbers and
/// names.
fn sentence_end(text: &str) -> Option<(usize, usize)> {
    let mut chars = text.char_indices().peekable();
    while let Some((at, c)) = chars.next() {
        let last = chars.peek().is_none_or(|(_, next)| next.is_whitespace());
        if c == '。' || (c == '.' && last && !ends_with_abbreviation(&text[..at])) {
            return Some((at, at + c.len_utf8()));
        }
    }
    None
}

/// A multiple-choice quiz question that asks the user to predict what happens next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ask {
    /// Line, from 1.
    pub line: u32,
    /// Simulation time, in ms.
    pub at_ms: Ms,
    /// The question.
    pub question: Text,
    /// The answers.
    pub choices: Vec<Choice>,
    /// Presenter notes.
    pub notes: Vec<Text>,
}

/// One answer to a quiz question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The answer.
    pub text: Text,
    /// Whether the answer is correct.
    pub right: bool,
}

/// An exercise for the user, with its success condition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// Line, from 1.
    pub line: u32,
    /// Description of the goal.
    pub text: Text,
    /// Success condition.
    pub when: Condition,
    /// Hints, from least to most revealing.
    pub hints: Vec<Text>,
    /// Presenter notes.
    pub notes: Vec<Text>,
}

/// Lesson metadata: the motivating question, its sources and follow-up material.
#[derive(Clone, Debug, PartialEq, Eq, Default)]
pub struct Framing {
    /// The question that the lesson answers, as users phrase it; may be empty.
    pub question: Text,
    /// URLs or titles of public discussions of the question.
    pub sources: Vec<String>,
    /// Advice on what to watch during the run; may be empty.
    pub watch: Text,
    /// Follow-up experiments: one setting to change in each, and the effect to look for.
    pub twists: Vec<Text>,
    /// File name, without extension, of the lesson that shows the fixed scenario.
    pub repaired: Option<String>,
    /// References for the behaviour: URLs or locations in RocketMQ's source.
    pub see: Vec<String>,
}

/// A condition that must hold at the end of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Expectation {
    /// Line, from 1.
    pub line: u32,
    /// Location of the condition.
    pub span: Span,
    /// Source text of the condition.
    pub text: String,
    /// The condition, its names resolved.
    pub condition: Condition,
}

/// A compiled scenario: simulation input and lesson content.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Program {
    /// Random seed.
    pub seed: u64,
    /// The RocketMQ model, with the scenario's constant overrides applied.
    pub model: Model,
    /// Commands in execution order; indices match the session journal.
    pub commands: Vec<Planned>,
    /// End time of the run, in ms. Without `run until`, [`load`](crate::load) moves it to the time at
    /// which the outcome is known.
    pub until_ms: Ms,
    /// Whether the scenario has a `run until`.
    pub has_stated_end: bool,
    /// Title.
    pub title: Text,
    /// Short description.
    pub about: Text,
    /// Lesson metadata.
    pub framing: Framing,
    /// Lesson steps, sorted by time.
    pub steps: Vec<LessonStep>,
    /// Quiz questions, sorted by time.
    pub asks: Vec<Ask>,
    /// Goals.
    pub goals: Vec<Goal>,
    /// Expectations.
    pub expectations: Vec<Expectation>,
    /// The focus that steps and questions declare with `show` lines, in source order.
    pub focuses: Vec<Focus>,
    /// The advice, the code and the search terms of the lesson.
    pub annotations: Annotations,
    /// The words and parts that the scenario declares for its diagram.
    pub presentation: Presentation,
}

impl Program {
    /// Returns the commands as a session journal.
    pub fn journal(&self) -> Vec<(Ms, Command)> {
        self.commands.iter().map(|planned| (planned.at_ms, planned.command.clone())).collect()
    }

    /// Returns the source line of a journal command; `None` if it does not come from the source.
    pub fn line_of(&self, index: u32) -> Option<u32> {
        self.commands.get(index as usize).map(|planned| planned.line)
    }
}
