//! Builds the diagnostic for a line that matches no form: the position, the expected tokens and a
//! suggested fix.

use lockstep_sim::base::compact_sort::CompactSort as _;

use super::lex::{Token, TokenKind};
use super::matcher::Matcher;
use super::nearest::nearest;
use super::not_modelled::{NotModelled, asks_for_feature, is_setting};
use super::slot::{NameKind, Reader};
use super::span::SourceLine;
use super::{constant, value};
use crate::diagnostic::{Diagnostic, DiagnosticKind, Expected};

/// Detects an action with the verb before its subject or a duration: `stop c1`. Otherwise the verb would be
/// parsed as an undeclared name and the error would point at the real subject.
fn verb_first(reading: &Matcher<'_>, tokens: &[Token<'_>]) -> Option<Diagnostic> {
    let Matcher { declared, grammar, misses, place, .. } = reading;
    let [at, _, verb, name, ..] = tokens else { return None };
    let begins = || grammar.timed.iter().any(|form| form.first_word() == Some(verb.raw));
    if at.raw != "at"
        || verb.kind != TokenKind::Word
        || misses.position != 3
        || declared.kind(verb.raw).is_some()
        || declared.is_label(verb.raw)
        || begins()
    {
        return None;
    }
    let named = declared.kind(name.text()?);
    if named.is_none() && !declared.is_label(name.raw) && value::time(name.raw).is_none() {
        return None;
    }
    let kind = DiagnosticKind::VerbFirst { verb: verb.raw.to_owned() };
    let does = ["s", "es"].map(|ending| format!("{}{ending}", verb.raw));
    let is_meant = |e: &Expected| words_of(e).iter().any(|word| does.iter().any(|d| d == word));
    let mut verbs = misses.expected.iter().filter(|e| is_meant(e)).flat_map(words_of);
    let sentence =
        verbs.next().filter(|_| named.is_some()).map(|word| format!("{} {word}", name.raw));
    let span = match sentence {
        Some(_) => place.span(verb.start, name.end),
        None => place.span(verb.start, verb.end),
    };
    Some(Diagnostic::new(span, kind).with_fix(sentence))
}

/// Finds a feature that is not modelled: a phrase for it at the failure, or its name from there on.
fn not_modelled(reading: &Matcher<'_>, tokens: &[Token<'_>]) -> Option<Diagnostic> {
    let position = reading.misses.position;
    let rest = tokens.get(position..)?;
    let kind_of = |word: &Token<'_>| reading.declared.kind(word.raw);
    let joined = |words: &[Token<'_>]| {
        let has_name = words.iter().any(|word| kind_of(word).is_some());
        (!has_name).then(|| String::from_iter(words.iter().map(|word| word.raw)))
    };
    let has_word = |wanted: &str| {
        tokens.iter().any(|word| {
            word.raw == wanted || wanted == "broker" && kind_of(word) == Some(NameKind::Broker)
        })
    };

    // The word before the failure may start a phrase, or be a verb that was taken for the subject.
    let near = &tokens[position.saturating_sub(1)..tokens.len().min(position + 2)];
    let follows_subject = position == 3 && tokens[0].raw == "at";
    let single = near.windows(1).skip(usize::from(position > 0 && !follows_subject));
    let phrase = near
        .windows(2)
        .chain(single)
        .find(|words| joined(words).is_some_and(|words| asks_for_feature(&words, has_word)));
    let name = rest
        .windows(2)
        .chain(rest.windows(1))
        .find(|words| joined(words).is_some_and(|words| NotModelled::named(&words).is_some()));

    // A name that starts no later is the more exact of the two.
    let words = name.into_iter().chain(phrase).min_by_key(|words| words[0].start)?;
    let (start, end) = (words.first()?.start, words.last()?.end);
    let found = Some(reading.place.text[start..end].to_owned());
    // No token would make the line mean what was asked for.
    let kind = DiagnosticKind::Expected { expected: Vec::new(), found, subject: None };
    Some(Diagnostic::new(reading.place.span(start, end), kind))
}

/// Recognizes a RocketMQ or Spring setting at the failure. `near` is a similar keyword.
fn setting(
    reading: &Matcher<'_>,
    tokens: &[Token<'_>],
    near: Option<String>,
) -> Option<Diagnostic> {
    let Matcher { declared, misses, place, .. } = reading;
    let expects = |kind: &str| {
        misses.expected.iter().any(|e| matches!(e, Expected::Value(row) if row.kind == kind))
    };
    let token = tokens.get(misses.position).filter(|token| !declared.is_name(token.raw))?;
    let name = token.raw.split(['=', ':']).next()?;
    let next = tokens.get(misses.position + 1).filter(|next| next.kind != TokenKind::Comma);
    let has_value = name != token.raw || (next.is_some() && !expects("labels"));
    let takes_options = misses.position == 0
        || tokens[misses.position - 1].kind == TokenKind::Comma
        || misses.expected.contains(&Expected::End)
        || subject(reading, tokens).is_some();
    let is_option = has_value && takes_options && near.is_none() && tokens[0].raw != "expect";
    (is_setting(name) && (is_option || expects("constant"))).then(|| {
        let found = Some(name.to_owned());
        let kind = DiagnosticKind::Expected { expected: Vec::new(), found, subject: None };
        Diagnostic::new(place.span(token.start, token.start + name.len()), kind).with_fix(near)
    })
}

/// Builds the diagnostic for the furthest match failure.
pub(crate) fn problem(reading: &Matcher<'_>, tokens: &[Token<'_>]) -> Diagnostic {
    if let Some(problem) = not_modelled(reading, tokens).or_else(|| verb_first(reading, tokens)) {
        return problem;
    }
    let misses = &reading.misses;
    let place = reading.place;
    let end = reading.content_end;
    let token = tokens.get(misses.position);
    let span = token.map_or(place.span(end, end), |t| place.span(t.start, t.end));
    let found = token.map(|t| t.raw.to_owned());
    let before = misses.position.checked_sub(1).and_then(|index| tokens.get(index));
    let choices = before.filter(|_| tokens.iter().any(|token| token.raw == "set"));
    let mut expected = match choices.and_then(|setting| constant::choices(setting.raw)) {
        Some(words) => {
            words.iter().filter(|word| !word.is_empty()).map(|word| Expected::Word(word)).collect()
        }
        None => misses.expected.clone(),
    };

    // The first word of an action without its time is a subject, and no misspelt `at`.
    let is_subject = |word| reading.declared.is_name(word) || value::label(word).is_some();
    let word = found.as_deref().filter(|word| misses.position > 0 || !is_subject(word));
    let replacement = word.and_then(|word| suggest(word, &expected));
    if let Some(problem) = setting(reading, tokens, replacement.clone()) {
        return problem;
    }
    if let Some(word) = &replacement {
        expected.order_by_key(|e| !words_of(e).contains(&word.as_str()));
    }
    let subject = subject(reading, tokens);
    Diagnostic::new(span, DiagnosticKind::Expected { expected, found, subject })
        .with_fix(replacement)
}

/// Returns the subject of a timed action, if the error comes after it.
fn subject(reading: &Matcher<'_>, tokens: &[Token<'_>]) -> Option<(NameKind, String)> {
    let index = if tokens.first()?.raw == "at" { 2 } else { return None };
    let name = tokens.get(index)?.text()?;
    let kind = reading.declared.kind(name)?;
    (reading.misses.position > index).then(|| (kind, name.to_owned()))
}

/// Suggests a replacement for an unexpected word.
fn suggest(word: &str, expected: &[Expected]) -> Option<String> {
    let digits = |word: &str| word.replace(|c: char| !c.is_ascii_digit(), "");
    // A release with other digits is another release, not another spelling.
    let keeps_number = |other: &&str| digits(other).is_empty() || digits(other) == digits(word);
    let words = expected.iter().flat_map(words_of).filter(keeps_number);
    if let Some(near) = nearest(word, words) {
        return Some(near.to_owned());
    }
    let wants = |kinds: fn(&Reader) -> bool| {
        expected.iter().any(|e| matches!(e, Expected::Value(row) if kinds(&row.reader)))
    };
    if wants(|reader| matches!(reader, Reader::Labels | Reader::Label)) {
        if let Some(labels) = value::joined(word) {
            return Some(labels);
        }
        let series = word.trim_end_matches(|c: char| c.is_ascii_digit());
        if let (Ok(number), true) = (word[series.len()..].parse::<u32>(), value::is_series(series))
        {
            return Some(format!("{series}{number}")).filter(|label| label != word);
        }
    }
    None
}

/// Returns the keywords that satisfy an expected token.
pub(crate) fn words_of(expected: &Expected) -> Vec<&'static str> {
    match expected {
        Expected::Word(word) => vec![word],
        Expected::Value(row) => row.words(),
        Expected::Comma | Expected::End => Vec::new(),
    }
}

/// Returns the error of a string that does not end. If an unknown escape interrupts it, the error is
/// at that escape, and its fix doubles the backslash.
pub(super) fn invalid_string(place: SourceLine<'_>, token: &Token<'_>) -> Box<Diagnostic> {
    let mut characters = place.text[token.start..token.end].char_indices();
    while let Some((offset, character)) = characters.next() {
        if character != '\\' {
            continue;
        }

        if let Some((_, escaped)) = characters.next().filter(|(_, c)| !matches!(c, '"' | '\\')) {
            let start = token.start + offset;
            let span = place.span(start, start + 1 + escaped.len_utf8());
            let error = Diagnostic::new(span, DiagnosticKind::UnclosedQuote);
            return Box::new(error.with_fix(Some(format!("\\\\{escaped}"))));
        }
    }
    Diagnostic::boxed(place.span(token.start, token.end), DiagnosticKind::UnclosedQuote)
}
