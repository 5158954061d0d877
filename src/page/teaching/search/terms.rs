//! Splits English, Chinese and program text into search terms.

use std::collections::BTreeMap;
use std::ops::Range;

use rust_stemmers::{Algorithm, Stemmer};

const SYNONYMS: &str = include_str!("synonyms.txt");

/// Words that say nothing about the subject. Some are the package names of a stack trace.
const STOP_WORDS: &str = "a about am an and any apache are as at be been bug but by can com could \
    did do does for from get got has have help how i if impl in is issue it its java lang me mq my \
    of on or org our please problem question rocketmq s should so t than that the their then there \
    these they this to use using was we were what when where which why will with would you your";
/// The same for Chinese: no pair has one of these characters.
const STOP_CHARACTERS: &str = "的了吗呢啊吧是么什怎请问我你这那如何和与及或把被会很太在";

/// The number of digits of an error code. Other numbers are times, offsets and addresses.
const ERROR_CODE_DIGITS: usize = 5;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Term {
    /// The stem of a word.
    Word(String),
    /// A name in camel case or with underscores, in lower case. Its parts are words too.
    Name(String),
    /// Two adjacent Chinese characters.
    Pair(char, char),
    /// Any phrase of this line of the synonyms.
    Concept(usize),
}

/// A term and its byte range in the text.
pub(super) type Occurrence = (Term, Range<usize>);

/// A stemmed word or one Chinese character.
struct Unit {
    text: String,
    range: Range<usize>,
}

struct Phrase {
    units: Vec<String>,
    concept: usize,
}

pub(super) struct Tokenizer {
    stemmer: Stemmer,
    stop_words: Vec<String>,
    /// By their first unit.
    phrases: BTreeMap<String, Vec<Phrase>>,
}

impl Tokenizer {
    pub(super) fn new() -> Self {
        let stemmer = Stemmer::create(Algorithm::English);
        let stop_words = STOP_WORDS.split(' ').map(|word| stemmer.stem(word).into()).collect();
        let mut tokenizer = Self { stemmer, stop_words, phrases: BTreeMap::new() };

        for (concept, line) in SYNONYMS.lines().filter(|line| !line.starts_with('#')).enumerate() {
            for phrase in line.split(',') {
                let units: Vec<String> =
                    tokenizer.units(phrase).into_iter().map(|unit| unit.text).collect();
                if let Some(first) = units.first().cloned() {
                    tokenizer.phrases.entry(first).or_default().push(Phrase { units, concept });
                }
            }
        }
        tokenizer
    }

    pub(super) fn terms(&self, text: &str) -> Vec<Occurrence> {
        let mut terms = Vec::new();
        for range in words(text) {
            let name = text[range.clone()].to_ascii_lowercase();
            if parts(text, range.clone()).len() > 1 {
                terms.push((Term::Name(name), range));
            }
        }

        let units = self.units(text);
        for start in 0..units.len() {
            terms.extend(self.plain_term(&units[start..]));
            terms.extend(self.concepts(&units[start..]));
        }
        terms
    }

    fn units(&self, text: &str) -> Vec<Unit> {
        let mut units = Vec::new();
        for range in words(text).into_iter().flat_map(|word| parts(text, word)) {
            let mut unit = text[range.clone()].to_ascii_lowercase();
            // The stem of "customer" is "custom".
            if unit.starts_with("customer") {
                unit = "customer".to_owned();
            } else if unit.is_ascii() {
                unit = self.stemmer.stem(&unit).into();
            }
            units.push(Unit { text: unit, range });
        }
        units
    }

    /// Returns the word or the pair with which `units` start.
    fn plain_term(&self, units: &[Unit]) -> Option<Occurrence> {
        let first = units.first()?;
        if first.text.is_ascii() {
            let is_number = first.text.starts_with(|c: char| c.is_ascii_digit());
            let is_ignored = first.text.len() == 1
                || is_number && first.text.len() != ERROR_CODE_DIGITS
                || self.stop_words.contains(&first.text);
            return (!is_ignored).then(|| (Term::Word(first.text.clone()), first.range.clone()));
        }

        let second = units.get(1).filter(|next| next.range.start == first.range.end)?;
        let character = |unit: &Unit| {
            unit.text.chars().next().filter(|c| !c.is_ascii() && !STOP_CHARACTERS.contains(*c))
        };
        Some((
            Term::Pair(character(first)?, character(second)?),
            first.range.start..second.range.end,
        ))
    }

    /// Returns the concepts of the phrases with which `units` start.
    fn concepts(&self, units: &[Unit]) -> Vec<Occurrence> {
        let mut found = Vec::new();
        for phrase in self.phrases.get(&units[0].text).into_iter().flatten() {
            let length = phrase.units.len();
            if units.iter().take(length).map(|unit| &unit.text).eq(&phrase.units) {
                found.push((
                    Term::Concept(phrase.concept),
                    units[0].range.start..units[length - 1].range.end,
                ));
            }
        }
        found.dedup_by_key(|(term, _)| term.clone());
        found
    }
}

/// Returns the ranges of the ASCII words, and of each letter of other scripts.
fn words(text: &str) -> Vec<Range<usize>> {
    let mut words: Vec<Range<usize>> = Vec::new();
    let mut is_in_word = false;
    for (start, character) in text.char_indices() {
        let end = start + character.len_utf8();
        let is_word_part = character.is_ascii_alphanumeric() || character == '_';
        match words.last_mut() {
            Some(word) if is_in_word && is_word_part => word.end = end,
            _ if is_word_part || character.is_alphabetic() => words.push(start..end),
            _ => {}
        }
        is_in_word = is_word_part;
    }

    // The product's name is often joined to a version, and is no name of a class.
    words.retain(|word| {
        !text[word.clone()].trim_end_matches(char::is_numeric).eq_ignore_ascii_case("rocketmq")
    });
    words
}

/// Splits a name such as `DefaultMQProducer` or `SYNC_FLUSH` into its words.
fn parts(text: &str, word: Range<usize>) -> Vec<Range<usize>> {
    let bytes = &text.as_bytes()[..word.end];
    let mut parts = Vec::new();
    let mut start = word.start;
    for index in word.clone() {
        let is_before_lower_case = bytes.get(index + 1).is_some_and(u8::is_ascii_lowercase);
        if bytes[index] == b'_' {
            parts.push(start..index);
            start = index + 1;
        } else if index > start
            && bytes[index].is_ascii_uppercase()
            && (bytes[index - 1].is_ascii_lowercase() || is_before_lower_case)
        {
            parts.push(start..index);
            start = index;
        }
    }

    parts.push(start..word.end);
    parts.retain(|part| !part.is_empty());
    parts
}
