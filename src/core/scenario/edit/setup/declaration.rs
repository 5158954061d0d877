//! One statement split into its head and its options, so that a single value can be read or
//! replaced in place.

use std::ops::Range;

use winnow::stream::TokenSlice;

use crate::syntax::grammar::Grammar;
use crate::syntax::lex::{Token, TokenKind, lex};
use crate::syntax::matcher::{Matcher, Misses};
use crate::syntax::names::Declared;
use crate::syntax::span::SourceLine;

/// The place of a value in a statement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Place {
    /// The words between the statement's fixed beginning and its options.
    Head,
    /// The last word of a consumer group's head.
    Listener,
    /// The rest of a consumer group's head.
    Subscriptions,
    /// An option that starts with these words.
    After(&'static str),
    /// An option that ends with these words, whose plural may be singular.
    Before(&'static str),
    /// An option that is a single word.
    Flag,
}

impl Place {
    /// Writes the option that gives this place a value.
    pub(crate) fn option(self, value: &str) -> String {
        match self {
            Self::After(words) => format!("{words} {value}"),
            Self::Before(noun) if value == "1" => format!("1 {}", noun.trim_end_matches('s')),
            Self::Before(noun) => format!("{value} {noun}"),
            _ => value.to_owned(),
        }
    }
}

/// A statement in canonical spelling. All ranges are byte ranges of its line.
pub(super) struct Declaration<'a> {
    line: &'a str,
    head: Range<usize>,
    /// Start of the last word of the head.
    last_word: usize,
    options: Vec<Range<usize>>,
    /// End of the statement, before any comment.
    end: usize,
}

impl<'a> Declaration<'a> {
    pub(crate) fn of(line: &'a str) -> Option<Self> {
        let lexed = lex(line, false);
        let tokens = &lexed.tokens;
        let (fixed, sets) = shape(tokens)?;
        let (first, options) = (fixed..=tokens.len())
            .find_map(|first| Some((first, options(line, &tokens[first..], sets)?)))?;
        let last = tokens.get(first.checked_sub(1)?)?;
        let start = if first > fixed { tokens[fixed].start } else { last.end };
        let (head, end) = (start..last.end, tokens.last()?.end);
        Some(Self { line, head, last_word: last.start, options, end })
    }

    /// Returns the value at a place, if the statement gives one.
    pub(crate) fn get(&self, place: Place) -> Option<&'a str> {
        let value = match self.head_range(place) {
            Some(range) => self.line[range].trim(),
            None => self.options.iter().rev().find_map(|option| self.value(option, place))?,
        };
        Some(value).filter(|value| !value.is_empty())
    }

    /// Returns the line with `value` at a place.
    pub(crate) fn with(&self, place: Place, value: &str) -> String {
        if let Some(range) = self.head_range(place) {
            let gap = if range.is_empty() { " " } else { "" };
            return self.splice(range, &format!("{gap}{value}"));
        }
        let option = place.option(value);
        let given: Vec<_> =
            self.options.iter().filter(|o| self.value(o, place).is_some()).collect();
        match given[..] {
            [] => {
                let is_first = self.options.is_empty() && !matches!(place, Place::After(_));
                let is_bare = self.options.is_empty() && self.head.is_empty();
                let comma = if is_first || is_bare { "" } else { "," };
                self.splice(self.end..self.end, &format!("{comma} {option}"))
            }
            [only] => self.splice(only.clone(), &option),
            // Separate read and write queue counts become one.
            _ => {
                let line = self.without(place);
                Declaration::of(&line).map_or_else(|| line.clone(), |rest| rest.with(place, value))
            }
        }
    }

    /// Returns the line without the option at a place.
    pub(crate) fn without(&self, place: Place) -> String {
        let mut line = self.line.to_owned();
        for (index, option) in self.options.iter().enumerate().rev() {
            if self.value(option, place).is_some() {
                let from = index.checked_sub(1).map_or(self.head.end, |i| self.options[i].end);
                line.replace_range(from..option.end, "");
            }
        }
        line
    }

    fn head_range(&self, place: Place) -> Option<Range<usize>> {
        match place {
            Place::Head => Some(self.head.clone()),
            Place::Listener => Some(self.last_word..self.head.end),
            Place::Subscriptions => {
                let end = self.line[..self.last_word].trim_end().len();
                Some(self.head.start.min(end)..end)
            }
            _ => None,
        }
    }

    fn value(&self, option: &Range<usize>, place: Place) -> Option<&'a str> {
        let text = &self.line[option.clone()];
        match place {
            Place::After(words) => words.split(' ').try_fold(text, |rest, word| {
                let (first, rest) = rest.split_once(char::is_whitespace)?;
                (first == word).then(|| rest.trim_start())
            }),
            Place::Before(noun) => {
                let (number, last) =
                    (text.split_whitespace().next()?, text.split_whitespace().next_back()?);
                let is_it =
                    noun.rsplit(' ').next()?.trim_end_matches('s') == last.trim_end_matches('s');
                (is_it && number.parse::<u32>().is_ok()).then_some(number)
            }
            Place::Flag => (!text.contains(char::is_whitespace)).then_some(text),
            _ => None,
        }
    }

    fn splice(&self, range: Range<usize>, text: &str) -> String {
        format!("{}{text}{}", &self.line[..range.start], &self.line[range.end..])
    }
}

/// Returns the number of tokens in a statement's fixed beginning, and the option sets it takes.
fn shape(tokens: &[Token<'_>]) -> Option<(usize, &'static [&'static str])> {
    let skipped = if tokens.first()?.raw == "at" { 2 } else { 0 };
    let words: Vec<&str> = tokens.iter().skip(skipped).map(|token| token.raw).collect();
    // The first word is the subject, even if a consumer group is named like a verb.
    let is_rate = |index: usize| words.get(index + 1).is_some_and(|next| next.ends_with('%'));
    let verb = (1..words.len())
        .find(|index| matches!(words[*index], "fails" | "throws") && !is_rate(*index));
    let (fixed, sets): (usize, &[&str]) = match (&words[..], verb) {
        (["topic", ..], _) => (2, &["queue-counts"]),
        (["group", ..], _) => (3, &["group"]),
        (["producer", ..], _) => (2, &["producer", "sdk"]),
        (["consumer", ..], _) => (4, &["consumer"]),
        (["series" | "run", ..], _) => (2, &[]),
        (["model" | "seed" | "blocking" | "delay-levels" | "latency", ..], _) => (1, &[]),
        (["rolling-restart", "of", ..], _) => (3, &["restart"]),
        ([_, "joins", ..], _) => (3, &["consumer"]),
        ([_, "sends", ..], _) => (2, &["load"]),
        (_, Some(verb)) => (verb + 1, &["rule"]),
        _ => (1, &["group", "queue-counts"]),
    };
    Some((skipped + fixed, sets))
}

/// Splits `tokens` into options of the given sets. Returns `None` if anything else is among them.
fn options(line: &str, tokens: &[Token<'_>], sets: &[&str]) -> Option<Vec<Range<usize>>> {
    let (grammar, declared) = (Grammar::get(), Declared::collect(std::iter::empty()));
    let mut matcher = Matcher {
        grammar,
        declared: &declared,
        place: SourceLine { text: line, line: 1, base: 0 },
        content_end: tokens.last().map_or(0, |token| token.end),
        count: tokens.len(),
        misses: Misses::default(),
    };
    let (mut found, mut next) = (Vec::new(), 0);
    while let Some(token) = tokens.get(next) {
        next += usize::from(token.kind == TokenKind::Comma);
        let start = tokens.get(next)?.start;
        let mut input = TokenSlice::new(&tokens[next..]);
        let forms = sets.iter().flat_map(|set| grammar.options(set));
        matcher.best(forms, &mut input, |_| true).ok()?;
        next = matcher.position(&input);
        found.push(start..tokens.get(next.checked_sub(1)?)?.end);
    }
    Some(found)
}
