//! Source locations and line splitting.

/// A location in scenario source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Default)]
pub struct Span {
    /// Line, from 1.
    pub line: u32,
    /// Column in characters, from 1.
    pub column: u32,
    /// Width in characters; 0 for a position between two characters.
    pub width: u32,
    /// Start byte offset from the beginning of the source.
    pub start: usize,
    /// End byte offset, exclusive.
    pub end: usize,
}

impl Span {
    /// Returns the span from the start of `self` to the end of `other`. Both must be on one line.
    pub(crate) fn to(self, other: Span) -> Span {
        Span {
            width: (other.column + other.width).saturating_sub(self.column),
            end: other.end,
            ..self
        }
    }
}

/// A value with its source location.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Spanned<T> {
    /// The value.
    pub value: T,
    /// Its source location.
    pub span: Span,
}

/// A name with its source location.
pub type Name = Spanned<String>;

/// A line ending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Eol {
    /// End of input.
    None,
    /// `\n`
    Lf,
    /// `\r\n`
    CrLf,
}

impl Eol {
    /// Returns the characters of the line ending.
    pub(crate) fn text(self) -> &'static str {
        match self {
            Eol::None => "",
            Eol::Lf => "\n",
            Eol::CrLf => "\r\n",
        }
    }
}

/// One source line with its position, used to create spans within it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SourceLine<'a> {
    /// Text of the line, without its line ending.
    pub text: &'a str,
    /// Line number, from 1.
    pub line: u32,
    /// Byte offset of the line within the source.
    pub base: usize,
}

impl SourceLine<'_> {
    /// Returns the span of bytes `start..end` of this line. Both must be character boundaries.
    pub(crate) fn span(&self, start: usize, end: usize) -> Span {
        let chars = |range: &str| u32::try_from(range.chars().count()).unwrap_or(u32::MAX);
        Span {
            line: self.line,
            column: chars(&self.text[..start]).saturating_add(1),
            width: chars(&self.text[start..end]),
            start: self.base + start,
            end: self.base + end,
        }
    }
}

/// Splits source into lines. A trailing line ending does not add an empty line.
pub(crate) fn split(text: &str) -> Vec<(SourceLine<'_>, Eol)> {
    let mut lines = Vec::new();
    let mut base = 0;
    let mut number = 1;
    while base < text.len() {
        let rest = &text[base..];
        let (body, eol, used) = match rest.find('\n') {
            None => (rest, Eol::None, rest.len()),
            Some(at) => match rest[..at].strip_suffix('\r') {
                Some(body) => (body, Eol::CrLf, at + 1),
                None => (&rest[..at], Eol::Lf, at + 1),
            },
        };
        lines.push((SourceLine { text: body, line: number, base }, eol));
        base += used;
        number += 1;
    }
    lines
}
