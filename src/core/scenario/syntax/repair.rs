//! Fixes for a line whose numbers or punctuation are wrong. A fix keeps the digits that were
//! written, and is suggested only if the line parses with it.

use std::ops::Range;

use super::lex::{Token, TokenKind, is_integer, starts_with_digit};
use super::matcher::Matcher;
use super::slot::{Reader, slot};
use crate::diagnostic::{Diagnostic, DiagnosticKind, Expected};
use crate::input::characters::trim_punctuation;

/// The tokens to replace, the replacement, and the slot that the error names instead of the tokens
/// expected at the failure.
type Candidate = (Range<usize>, String, Option<&'static str>);

/// Returns the error with the first fix near the failure that `parses` accepts.
pub(super) fn repair(
    reading: &Matcher<'_>,
    tokens: &[Token<'_>],
    parses: &dyn Fn(&str) -> bool,
) -> Option<Diagnostic> {
    let Matcher { place, misses, .. } = reading;
    let near = misses.position.saturating_sub(3)..(misses.position + 2).min(tokens.len());
    let candidates =
        near.flat_map(|index| [decimal_comma(tokens, index), punctuation(tokens, index)]);
    candidates.chain([missing_unit(reading, tokens)]).flatten().find_map(|(range, new, kind)| {
        let (start, end) = (tokens[range.start].start, tokens[range.end - 1].end);
        parses(&[&place.text[..start], &new, &place.text[end..]].concat()).then(|| {
            let expected = match kind.and_then(slot) {
                Some(row) => vec![Expected::Value(row)],
                None => misses.expected.clone(),
            };
            let found = Some(place.text[start..end].to_owned());
            let kind = DiagnosticKind::Expected { expected, found, subject: None };
            Diagnostic::new(place.span(start, end), kind).with_fix(Some(new))
        })
    })
}

/// Suggests `1.5m` for `1,5m`.
fn decimal_comma(tokens: &[Token<'_>], index: usize) -> Option<Candidate> {
    let [whole, comma, decimals] = tokens.get(index..index + 3)? else { return None };
    let is_one_word = comma.kind == TokenKind::Comma && decimals.start == whole.end + 1;
    let has_unit = !is_integer(decimals.raw);
    (is_one_word && is_integer(whole.raw) && starts_with_digit(decimals.raw)).then(|| {
        let kind = if decimals.raw.ends_with('%') {
            "share"
        } else if has_unit {
            "duration"
        } else {
            "decimal"
        };
        (index..index + 3, format!("{}.{}", whole.raw, decimals.raw), Some(kind))
    })
}

/// Suggests `minutes` for `minutes.`.
fn punctuation(tokens: &[Token<'_>], index: usize) -> Option<Candidate> {
    let token = tokens.get(index).filter(|token| token.kind == TokenKind::Word)?;
    let word = trim_punctuation(token.raw);
    (!word.is_empty() && word != token.raw).then(|| (index..index + 1, word.to_owned(), None))
}

/// Suggests `5s` for `5` and `400ms` for `400`, unless more digits follow.
fn missing_unit(reading: &Matcher<'_>, tokens: &[Token<'_>]) -> Option<Candidate> {
    let index = reading.misses.position;
    let number = tokens.get(index).map(|token| token.raw).filter(|word| is_integer(word))?;
    let needs_time = reading.misses.expected.iter().any(|expected| {
        matches!(expected, Expected::Value(row) if matches!(row.reader, Reader::Time | Reader::TimeRange))
    });
    let next = tokens[index + 1..].iter().find(|token| token.kind != TokenKind::Comma);
    let unit = if number.len() > 2 { "ms" } else { "s" };
    (needs_time && !next.is_some_and(|next| starts_with_digit(next.raw)))
        .then(|| (index..index + 1, format!("{number}{unit}"), None))
}
