//! Parser of `show` lines. They do not affect the program, so the syntax tree holds them as
//! [`LineKind::Comment`](super::ast::LineKind::Comment).

use super::lex::{lex, Token, TokenKind};
use super::nearest::nearest;
use super::prose::first_word;
use super::slot::slot;
use super::span::{SourceLine, Spanned};
use super::value::{label, queue_id};
use crate::diagnostic::{Diagnostic, DiagnosticKind, Expected};
use crate::focus::{Focus, StepView};

/// The keyword.
pub(crate) const SHOW: &str = "show";

const SUBJECTS: [&str; 5] = ["message", "queue", "consumer", "group", "topic"];
/// The subjects that Why and Inspect can describe.
const SELECTABLE: [&str; 3] = ["message", "queue", "consumer"];

pub(crate) static VIEWS: [StepView; 7] = [
    StepView::Why,
    StepView::Inspect,
    StepView::Log(String::new()),
    StepView::ClientLog(String::new()),
    StepView::Charts,
    StepView::OrderStrips,
    StepView::Routing,
];

/// Whether a line starts with the keyword.
pub(crate) fn is_show(line: &str) -> bool {
    first_word(line) == SHOW
}

/// Parses a line that starts with the keyword.
pub(crate) fn show(place: SourceLine<'_>) -> Result<Focus, Box<Diagnostic>> {
    let lexed = lex(place.text, false);
    if let Some(token) = lexed.tokens.iter().find(|token| token.kind == TokenKind::Unclosed) {
        let span = place.span(token.start, token.end);
        return Err(Diagnostic::boxed(span, DiagnosticKind::UnclosedQuote));
    }
    let mut rest: Vec<Token<'_>> = lexed.tokens.into_iter().skip(1).collect();
    rest.retain(|token| token.kind != TokenKind::Comma);
    rest.reverse();
    let mut parser = Parser { place, rest, end: lexed.content_end };
    let mut focus = Focus::default();
    let mut seen = Vec::new();
    while seen.is_empty() || !parser.rest.is_empty() {
        seen.push(parser.part(&mut focus, &seen)?);
    }
    let needs_subject = focus.view.as_ref().is_some_and(|view| view.value.needs_subject());
    if needs_subject && !SELECTABLE.iter().any(|word| seen.contains(word)) {
        return Err(parser.unexpected(None, SELECTABLE.map(Expected::Word).into()));
    }
    Ok(focus)
}

struct Parser<'a> {
    place: SourceLine<'a>,
    /// Remaining tokens, last first.
    rest: Vec<Token<'a>>,
    /// End byte offset of the line's content.
    end: usize,
}

impl Parser<'_> {
    /// Parses one subject or view into `focus` and returns its keyword.
    fn part(&mut self, focus: &mut Focus, seen: &[&str]) -> Result<&'static str, Box<Diagnostic>> {
        let views = VIEWS.iter().map(StepView::word).filter(|_| focus.view.is_none());
        let words: Vec<&'static str> =
            SUBJECTS.into_iter().filter(|word| !seen.contains(word)).chain(views).collect();
        let token = self.rest.pop();
        let known = |token: &Token<'_>| {
            let word = *words.iter().find(|word| **word == token.raw)?;
            Some((word, self.place.span(token.start, token.end)))
        };
        let Some((word, span)) = token.as_ref().and_then(known) else {
            let near = token.as_ref().and_then(|token| nearest(token.raw, words.iter().copied()));
            let end = (!seen.is_empty()).then_some(Expected::End);
            let expected = words.iter().copied().map(Expected::Word).chain(end).collect();
            let problem = *self.unexpected(token.as_ref(), expected);
            return Err(Box::new(problem.with_fix(near.map(str::to_owned))));
        };
        let name = |text: &str| Some(text.to_owned());
        match word {
            "message" => focus.message = Some(self.value("label", label)?),
            "queue" => focus.queue = Some(self.value("queue", queue_id)?),
            "consumer" => focus.consumer = Some(self.value("consumer", name)?),
            "group" => focus.group = Some(self.value("group", name)?),
            "topic" => focus.topic = Some(self.value("topic", name)?),
            _ => focus.view = self.view(word).map(|value| Spanned { value, span }),
        }
        Ok(word)
    }

    /// Returns the view with this keyword. A log takes the quoted filter text that follows.
    fn view(&mut self, word: &str) -> Option<StepView> {
        let mut view = VIEWS.iter().find(|view| view.word() == word)?.clone();
        if let StepView::Log(filter) | StepView::ClientLog(filter) = &mut view {
            if let Some(TokenKind::Quoted(text)) = self.rest.last().map(|token| &token.kind) {
                filter.clone_from(text);
                self.rest.pop();
            }
        }
        Some(view)
    }

    /// Parses the next token as a value of the given slot kind.
    fn value<T>(
        &mut self,
        kind: &str,
        read: impl Fn(&str) -> Option<T>,
    ) -> Result<Spanned<T>, Box<Diagnostic>> {
        let token = self.rest.pop();
        let value = token.as_ref().and_then(|token| {
            let span = self.place.span(token.start, token.end);
            Some(Spanned { value: read(token.text()?)?, span })
        });
        value.ok_or_else(|| {
            let expected = match kind {
                // The `queue` slot also accepts a topic name, which is a separate part here.
                "queue" => ["q0", "q1", "..."].map(Expected::Word).into(),
                _ => slot(kind).map(Expected::Value).into_iter().collect(),
            };
            self.unexpected(token.as_ref(), expected)
        })
    }

    fn unexpected(&self, token: Option<&Token<'_>>, expected: Vec<Expected>) -> Box<Diagnostic> {
        let (start, end) = token.map_or((self.end, self.end), |token| (token.start, token.end));
        let found = token.map(|token| token.raw.to_owned());
        let kind = DiagnosticKind::Expected { expected, found, subject: None };
        Diagnostic::boxed(self.place.span(start, end), kind)
    }
}
