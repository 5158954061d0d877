//! An inverted index that ranks documents with BM25 over weighted passages.

use std::collections::BTreeMap;
use std::ops::Range;

use lockstep_sim::base::compact_sort::CompactSort as _;

use super::terms::{Occurrence, Term, Tokenizer};

/// BM25's `k1`: how slowly the repetitions of a term stop counting.
const SATURATION: f32 = 4.0;
/// BM25's `b`: how much a long document is penalized.
const LENGTH_PENALTY: f32 = 0.5;
/// The pairs of a phrase overlap, so each counts less than a word.
const PAIR_WEIGHT: f32 = 0.6;
/// A document must match more than this share of the query's text, or reach the score. A log line
/// reaches the score although most of it is names and addresses.
const MIN_COVERAGE: f32 = 0.5;
const SUFFICIENT_SCORE: f32 = 2.5;
/// A document with less than this share of the best score is not listed.
const MIN_SHARE_OF_BEST: f32 = 0.4;
/// An unfinished word is completed from this length on.
const MIN_PREFIX_BYTES: usize = 3;

pub(super) struct Passage {
    pub text: String,
    /// The number of occurrences that each of its terms counts as.
    pub weight: f32,
}

pub(super) struct Index {
    tokenizer: Tokenizer,
    /// The weighted frequency of a term in each document that has it.
    postings: BTreeMap<Term, Vec<(usize, f32)>>,
    lengths: Vec<f32>,
}

impl Index {
    pub(super) fn new() -> Self {
        Self { tokenizer: Tokenizer::new(), postings: BTreeMap::new(), lengths: Vec::new() }
    }

    /// Adds a document. Documents are numbered from 0.
    pub(super) fn add(&mut self, passages: &[Passage]) {
        let document = self.lengths.len();
        let mut length = 0.0;
        for passage in passages {
            for (term, _) in self.tokenizer.terms(&passage.text) {
                let postings = self.postings.entry(term).or_default();
                match postings.last_mut() {
                    Some((last, frequency)) if *last == document => *frequency += passage.weight,
                    _ => postings.push((document, passage.weight)),
                }
                length += passage.weight;
            }
        }
        self.lengths.push(length);
    }

    /// Returns the terms of a query.
    pub(super) fn parse(&self, query: &str) -> Vec<Occurrence> {
        let mut terms = self.tokenizer.terms(query);
        for (term, range) in &mut terms {
            if self.postings.contains_key(term) {
                continue;
            }

            let word = query[range.clone()].to_ascii_lowercase();
            let name = Term::Name(word.clone());
            if self.postings.contains_key(&name) {
                *term = name;
            } else if range.end == query.len()
                && word.len() >= MIN_PREFIX_BYTES
                && let Some(completed) = self.complete(&word)
            {
                *term = completed.clone();
            }
        }
        terms
    }

    /// Returns the length of a query without its stop words and punctuation.
    pub(super) fn significant_bytes(&self, query: &str) -> f32 {
        covered_bytes(self.parse(query).into_iter().map(|(_, range)| range).collect())
    }

    /// Returns the most common term of which the user may have typed the start.
    fn complete(&self, typed: &str) -> Option<&Term> {
        let candidates = self.postings.iter().filter(|(term, _)| match term {
            Term::Word(stem) if stem.len() > MIN_PREFIX_BYTES + 2 && typed.starts_with(stem) => {
                true
            }
            Term::Word(known) | Term::Name(known) => known.starts_with(typed),
            Term::Pair(..) | Term::Concept(_) => false,
        });
        candidates.max_by_key(|(_, postings)| postings.len()).map(|(term, _)| term)
    }

    /// Returns the matching documents, best first.
    pub(super) fn rank(&self, query: &[Occurrence]) -> Vec<usize> {
        let count = self.lengths.len();
        let average_length = self.lengths.iter().sum::<f32>() / count as f32;

        let mut scores = vec![0.0; count];
        let mut matched = vec![Vec::new(); count];
        for (position, (term, range)) in query.iter().enumerate() {
            let is_repeated = query[..position].iter().any(|(earlier, _)| earlier == term);
            let weight = if is_repeated { 0.0 } else { self.weight(term) };
            for &(document, frequency) in self.postings.get(term).into_iter().flatten() {
                let length =
                    1.0 - LENGTH_PENALTY + LENGTH_PENALTY * self.lengths[document] / average_length;
                scores[document] += weight * frequency / (frequency + SATURATION * length);
                matched[document].push(range.clone());
            }
        }

        let query_bytes = covered_bytes(query.iter().map(|(_, range)| range.clone()).collect());
        let best = scores.iter().copied().fold(0.0, f32::max);
        let is_covered = |ranges| covered_bytes(ranges) > query_bytes * MIN_COVERAGE;
        if best < SUFFICIENT_SCORE && !matched.into_iter().any(is_covered) {
            return Vec::new();
        }

        let mut found: Vec<usize> =
            (0..count).filter(|document| scores[*document] >= best * MIN_SHARE_OF_BEST).collect();
        found.order_by(|a, b| scores[*b].total_cmp(&scores[*a]));
        found
    }

    /// Returns how well a text matches a query, and the ranges that match.
    pub(super) fn matches(&self, query: &[Occurrence], text: &str) -> (f32, Vec<Range<usize>>) {
        let mut found = self.tokenizer.terms(text);
        found.retain(|(term, _)| query.iter().any(|(wanted, _)| wanted == term));

        let (mut terms, ranges): (Vec<_>, Vec<_>) = found.into_iter().unzip();
        terms.order();
        terms.dedup();
        (terms.iter().map(|term| self.weight(term)).sum(), merged(ranges))
    }

    /// Returns the inverse document frequency of a term, reduced for a pair.
    fn weight(&self, term: &Term) -> f32 {
        let with_term = self.postings.get(term).map_or(0, Vec::len) as f32;
        let without_term = self.lengths.len() as f32 - with_term;
        let rarity = (1.0 + (without_term + 0.5) / (with_term + 0.5)).ln();
        if matches!(term, Term::Pair(..)) { rarity * PAIR_WEIGHT } else { rarity }
    }
}

/// Sorts ranges, and joins those that overlap or touch.
fn merged(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    ranges.order_by_key(|range| range.start);
    let mut merged: Vec<Range<usize>> = Vec::new();
    for range in ranges {
        match merged.last_mut() {
            Some(last) if range.start <= last.end => last.end = last.end.max(range.end),
            _ => merged.push(range),
        }
    }
    merged
}

fn covered_bytes(ranges: Vec<Range<usize>>) -> f32 {
    merged(ranges).iter().map(Range::len).sum::<usize>() as f32
}
