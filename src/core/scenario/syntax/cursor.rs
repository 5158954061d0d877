//! Token reader for the lines that have their own parser instead of a form in the grammar tables.

use super::lex::{Token, TokenKind};
use super::nearest::nearest;
use super::slot::slot;
use super::span::{SourceLine, Spanned};
use crate::diagnostic::{Diagnostic, DiagnosticKind, Expected};

/// The tokens of a line after its keyword, without commas.
pub(super) struct Cursor<'a> {
    place: SourceLine<'a>,
    /// Remaining tokens, last first.
    rest: Vec<Token<'a>>,
    /// Byte offset at which a missing token is reported.
    end: usize,
}

impl<'a> Cursor<'a> {
    pub(crate) fn new(
        place: SourceLine<'a>,
        tokens: Vec<Token<'a>>,
        end: usize,
    ) -> Result<Self, Box<Diagnostic>> {
        if let Some(token) = tokens.iter().find(|token| token.kind == TokenKind::Unclosed) {
            return Err(super::syntax_error::invalid_string(place, token));
        }
        let rest = tokens.into_iter().skip(1).rev().filter(|token| token.kind != TokenKind::Comma);
        Ok(Self { place, rest: rest.collect(), end })
    }

    /// Returns the next token without consuming it.
    pub(crate) fn peek(&self) -> Option<&Token<'a>> {
        self.rest.last()
    }

    /// Consumes the next token if it is quoted, and returns its content.
    pub(crate) fn quoted(&mut self) -> Option<String> {
        let token = self.rest.pop_if(|token| matches!(token.kind, TokenKind::Quoted(_)))?;
        token.text().map(str::to_owned)
    }

    /// Parses one of `words`. The error also lists `other`.
    pub(crate) fn keyword(
        &mut self,
        words: &[&'static str],
        other: Option<Expected>,
    ) -> Result<Spanned<&'static str>, Box<Diagnostic>> {
        let found = self.peek().map(|token| token.raw);
        self.read(|token| words.iter().copied().find(|word| *word == token.raw)).ok_or_else(|| {
            let near = found.and_then(|found| nearest(found, words.iter().copied()));
            let expected = words.iter().copied().map(Expected::Word).chain(other).collect();
            Box::new(self.unexpected(expected).with_fix(near.map(str::to_owned)))
        })
    }

    /// Parses a value of one of the given slot kinds.
    pub(crate) fn value<T>(
        &mut self,
        kinds: &[&str],
        read: impl Fn(&str) -> Option<T>,
    ) -> Result<Spanned<T>, Box<Diagnostic>> {
        self.read(|token| read(token.text()?)).ok_or_else(|| {
            self.unexpected(match kinds {
                // The `queue` slot also accepts a topic name, which these lines do not.
                ["queue"] => ["q0", "q1", "..."].map(Expected::Word).into(),
                _ => kinds.iter().filter_map(|kind| slot(kind)).map(Expected::Value).collect(),
            })
        })
    }

    /// Consumes the next token if `read` accepts it.
    pub(crate) fn read<T>(&mut self, read: impl Fn(&Token<'a>) -> Option<T>) -> Option<Spanned<T>> {
        let value = read(self.peek()?)?;
        let token = self.rest.pop()?;
        Some(Spanned { value, span: self.place.span(token.start, token.end) })
    }

    /// Returns the error for the next token, or for the end of the line.
    pub(crate) fn unexpected(&self, expected: Vec<Expected>) -> Box<Diagnostic> {
        let token = self.peek();
        let (start, end) = token.map_or((self.end, self.end), |token| (token.start, token.end));
        let found = token.map(|token| token.raw.to_owned());
        let kind = DiagnosticKind::Expected { expected, found, subject: None };
        Diagnostic::boxed(self.place.span(start, end), kind)
    }
}
