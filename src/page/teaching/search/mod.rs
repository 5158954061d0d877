//! Ranked search over the lessons, challenges, ready questions and tracks, in both languages. The
//! index is built on the first query. Only the chunk may refer to this module's functions.

mod documents;
mod index;
mod terms;
#[cfg(test)]
mod tests;

use std::cmp::Reverse;
use std::ops::Range;
use std::rc::Rc;

use documents::Document;
use index::Index;
use lockstep_scenario::Text;
use terms::Occurrence;

use crate::i18n::Locale;
use crate::i18n::glossary::{Piece, Term, pieces};
use crate::lesson::catalogue::{LessonPosition, listed};
use crate::lesson::scenario::lang;
use crate::playground::{Challenge, Question};

/// The rest of a longer query is ignored.
pub(crate) const MAX_QUERY_CHARS: usize = 2_000;
const MAX_LESSONS: usize = 6;
const MAX_PLAYGROUND_RESULTS: usize = 2;
const MAX_DEFINITIONS: usize = 2;
/// A query with a smaller share of glossary terms describes a symptom, and asks for no definition.
const MIN_TERM_SHARE: f32 = 0.5;
/// A passage in the other language is quoted only if it matches much better.
const OTHER_LANGUAGE_WEIGHT: f32 = 0.4;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Target {
    Lesson(LessonPosition),
    Challenge(Rc<Challenge>),
    Question(Question),
    /// A built-in track, by its id and title.
    Track(&'static str, Text),
}

impl Target {
    pub(crate) fn lesson(&self) -> Option<LessonPosition> {
        match self {
            Self::Lesson(place) => Some(*place),
            Self::Challenge(_) | Self::Question(_) | Self::Track(..) => None,
        }
    }

    fn title(&self, locale: Locale) -> String {
        match self {
            Self::Lesson(place) => place.lesson.title(locale).to_owned(),
            Self::Challenge(challenge) => challenge.heading(locale),
            Self::Question(question) => question.title(locale).to_owned(),
            Self::Track(_, title) => title.get(lang(locale)).to_owned(),
        }
    }
}

/// A text with the byte ranges that match the query, in order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Excerpt {
    pub text: String,
    pub matches: Vec<Range<usize>>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Hit {
    pub target: Target,
    pub title: Excerpt,
    /// The best passage besides the title; empty if there is none.
    pub passage: Excerpt,
}

struct Search {
    documents: Vec<Document>,
    index: Index,
}

thread_local! {
    static SEARCH: Search = Search::new();
}

impl Search {
    fn new() -> Self {
        let documents = Document::all();
        let mut index = Index::new();
        for document in &documents {
            index.add(&document.passages);
        }
        Self { documents, index }
    }

    fn find(&self, query: &str, locale: Locale) -> Vec<Hit> {
        let query = normalized(query);

        // A number within a phrase is more often a release of RocketMQ.
        let number = query.trim().to_ascii_lowercase();
        let has_number = |document: &&Document| {
            document.target.lesson().is_some_and(|place| place.is_number(&number))
        };
        let mut found: Vec<&Document> = self.documents.iter().filter(has_number).collect();

        let terms = self.index.parse(&query);
        if found.is_empty() {
            found = self.best(&query, &terms);
        }
        found.into_iter().map(|document| self.hit(document, &terms, locale)).collect()
    }

    /// Returns the document with the query as its title, the best lessons, and then the best others.
    /// Those are so short that their scores cannot be compared with a lesson's.
    fn best(&self, query: &str, terms: &[Occurrence]) -> Vec<&Document> {
        let has_title = |document: &&Document| {
            Locale::ALL.iter().any(|locale| {
                normalized(&document.target.title(*locale)).eq_ignore_ascii_case(query.trim())
            })
        };
        let ranked = self.index.rank(terms).into_iter().map(|number| &self.documents[number]);
        let (lessons, others): (Vec<_>, Vec<_>) = ranked
            .filter(|document| !has_title(document))
            .partition(|document| document.target.lesson().is_some());

        let mut best: Vec<&Document> = self.documents.iter().filter(has_title).collect();
        best.extend(lessons.into_iter().take(MAX_LESSONS));
        let (tracks, others): (Vec<_>, Vec<_>) =
            others.into_iter().partition(|document| matches!(document.target, Target::Track(..)));
        best.extend(others.into_iter().take(MAX_PLAYGROUND_RESULTS));
        best.extend(tracks);
        best
    }

    fn hit(&self, document: &Document, query: &[Occurrence], locale: Locale) -> Hit {
        let titles = Locale::ALL.map(|locale| document.target.title(locale));
        let mut passage = Excerpt::default();
        let mut best_score = f32::MIN;
        for text in document.passages.iter().map(|passage| &passage.text) {
            let (mut score, matches) = self.index.matches(query, text);
            let is_chinese = text.chars().any(|c| !c.is_ascii() && c.is_alphabetic());
            if is_chinese != (locale == Locale::Zh) {
                score = if matches.is_empty() { f32::MIN } else { score * OTHER_LANGUAGE_WEIGHT };
            }
            if score > best_score && !titles.contains(text) {
                best_score = score;
                passage = Excerpt { text: text.clone(), matches };
            }
        }

        let text = document.target.title(locale);
        let (_, matches) = self.index.matches(query, &text);
        Hit { target: document.target.clone(), title: Excerpt { text, matches }, passage }
    }
}

fn normalized(query: &str) -> String {
    query.trim_start().chars().take(MAX_QUERY_CHARS).map(half_width).collect()
}

/// Replaces a full-width letter, digit or sign, which a Chinese input method may type.
fn half_width(character: char) -> char {
    match character {
        '！'..='～' => char::from(b'!' + (u32::from(character) - u32::from('！')) as u8),
        _ => character,
    }
}

/// Returns the best few results, or the lessons whose number or chapter is the whole query.
pub(crate) fn find(query: &str, locale: Locale) -> Vec<Hit> {
    SEARCH.with(|search| search.find(query, locale))
}

/// Returns the lessons among the results; all lessons for an empty query.
pub(crate) fn find_lessons(query: &str, locale: Locale) -> Vec<LessonPosition> {
    if query.trim().is_empty() {
        return listed().collect();
    }
    find(query, locale).iter().filter_map(|hit| hit.target.lesson()).collect()
}

/// Returns the glossary terms that a query is about.
pub(crate) fn find_terms(query: &str) -> Vec<&'static Term> {
    let query = normalized(query);
    let mut found: Vec<(&str, &Term)> = Vec::new();
    for piece in Locale::ALL.into_iter().flat_map(|locale| pieces(locale, &query)) {
        match piece {
            Piece::Term(word, term) if found.iter().all(|(_, known)| *known != term) => {
                found.push((word, term))
            }
            _ => {}
        }
    }
    found.sort_by_key(|(word, _)| Reverse(word.len()));
    found.truncate(MAX_DEFINITIONS);

    let covered: usize = found.iter().map(|(word, _)| word.len()).sum();
    let significant = SEARCH.with(|search| search.index.significant_bytes(&query));
    if (covered as f32) < MIN_TERM_SHARE * significant {
        return Vec::new();
    }
    found.into_iter().map(|(_, term)| term).collect()
}
