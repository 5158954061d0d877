//! Line lexer: words, quoted strings, commas and the start of a comment.

use winnow::combinator::{alt, delimited, repeat};
use winnow::error::EmptyError;
use winnow::prelude::*;
use winnow::token::{any, one_of};

/// Whether `c` is whitespace or the byte order mark that some editors add.
pub(crate) fn is_blank(c: char) -> bool {
    c.is_whitespace() || c == '\u{feff}'
}

/// Whether a word consists of ASCII digits.
pub(crate) fn is_integer(word: &str) -> bool {
    word.bytes().all(|b| b.is_ascii_digit())
}

pub(crate) fn starts_with_digit(word: &str) -> bool {
    word.starts_with(|c: char| c.is_ascii_digit())
}

/// The kind of a token.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum TokenKind {
    /// Characters without white space, comma or quote.
    Word,
    /// `"..."` with the escapes `\"` and `\\`; holds the unescaped content.
    Quoted(String),
    /// `,`
    Comma,
    /// A quote that is never closed.
    Unclosed,
}

/// A token of one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Token<'a> {
    /// Source text of the token.
    pub raw: &'a str,
    /// Token kind.
    pub kind: TokenKind,
    /// Start byte offset within the line.
    pub start: usize,
    /// End byte offset within the line, exclusive.
    pub end: usize,
}

impl Token<'_> {
    /// Returns the token as a name: the word itself or the unescaped content of a quoted string.
    pub(crate) fn text(&self) -> Option<&str> {
        match &self.kind {
            TokenKind::Word => Some(self.raw),
            TokenKind::Quoted(inner) => Some(inner),
            TokenKind::Comma | TokenKind::Unclosed => None,
        }
    }
}

/// A tokenized line.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lexed<'a> {
    /// The tokens before the comment.
    pub tokens: Vec<Token<'a>>,
    /// Byte offset of the `#` that starts the comment.
    pub comment: Option<usize>,
    /// End byte offset of the content, excluding the comment and trailing whitespace.
    pub content_end: usize,
}

/// Tokenizes a line. In prose, `#` starts a comment only if whitespace follows it, so that a text
/// can contain `#7`.
pub(crate) fn lex(line: &str, prose: bool) -> Lexed<'_> {
    let comment = comment_start(line, prose);
    let content = &line[..comment.unwrap_or(line.len())];

    let mut tokens = Vec::new();
    let mut rest = content.trim_start_matches(is_blank);
    while !rest.is_empty() {
        let (kind, length) = token(rest);
        let start = content.len() - rest.len();
        tokens.push(Token { raw: &rest[..length], kind, start, end: start + length });
        rest = rest[length..].trim_start_matches(is_blank);
    }
    Lexed { tokens, comment, content_end: content.trim_end_matches(is_blank).len() }
}

/// Returns the [end of a line's content](Lexed::content_end) without tokenizing it.
pub(crate) fn content_end(line: &str, prose: bool) -> usize {
    line[..comment_start(line, prose).unwrap_or(line.len())].trim_end_matches(is_blank).len()
}

/// Returns the byte offset of the `#` that starts a comment: at the start of the line or after
/// whitespace, and outside quotes.
pub(crate) fn comment_start(line: &str, prose: bool) -> Option<usize> {
    // Most lines have no comment, and this search is much faster than the scan.
    if !line.contains('#') {
        return None;
    }

    let mut free = true;
    let mut quoted = false;
    let mut first = true;
    let mut chars = line.char_indices().peekable();
    while let Some((at, c)) = chars.next() {
        let follows = chars.peek().is_none_or(|(_, next)| is_blank(*next));
        match c {
            '\\' if quoted => {
                chars.next();
            }
            '"' if !prose => quoted = !quoted,
            '#' if !quoted && free && (first || !prose || follows) => return Some(at),
            _ => {}
        }
        free = is_blank(c);
        first &= free;
    }
    None
}

/// Returns the kind and the length of the token that starts a text.
fn token(text: &str) -> (TokenKind, usize) {
    match text.as_bytes().first() {
        Some(b',') => (TokenKind::Comma, 1),
        Some(b'"') => match quoted.parse_peek(text) {
            Ok((rest, kind)) => (kind, text.len() - rest.len()),
            Err(EmptyError) => (TokenKind::Unclosed, text.len()),
        },
        _ => (TokenKind::Word, text.find(ends_word).unwrap_or(text.len())),
    }
}

pub(crate) fn ends_word(c: char) -> bool {
    is_blank(c) || c == ',' || c == '"'
}

fn quoted(input: &mut &str) -> Result<TokenKind, EmptyError> {
    let escaped = ('\\', one_of(['"', '\\'])).map(|(_, c)| c);
    let plain = any.verify(|c: &char| *c != '"' && *c != '\\');
    delimited('"', repeat(0.., alt((escaped, plain))), '"').map(TokenKind::Quoted).parse_next(input)
}

/// Returns a name as scenario source, quoted if it would not parse back as a single word.
pub fn quote(name: &str) -> String {
    let plain = !name.is_empty()
        && !name.starts_with('#')
        && crate::input::is_canonical(name)
        && !name.contains(|c: char| ends_word(c) || c.is_control());
    if plain {
        return name.to_owned();
    }
    format!("\"{}\"", name.replace('\\', "\\\\").replace('"', "\\\""))
}

/// Returns the comment at the end of a statement that is not prose, with its `#`.
pub fn trailing_comment(line: &str) -> Option<&str> {
    comment_start(line, false).map(|at| &line[at..])
}
