//! The searchable text of the lessons.

use super::catalogue::{INDEX, LessonPosition};

/// The keywords of each of [`INDEX`], one per line.
const KEYWORDS: &[&str] = include!("generated/keywords.in");
/// This is a separate table because the first download does not need it.
const SEARCH_TEXT: &[[&str; 3]] = include!("generated/search_text.in");

impl LessonPosition {
    pub(crate) fn summary(&self, locale: crate::i18n::Locale) -> &'static str {
        self.index().map_or("", |index| super::catalogue::LESSONS[index].about(locale))
    }

    pub(crate) fn keywords(&self) -> impl Iterator<Item = &'static str> {
        self.index().map_or("", |index| KEYWORDS[index]).lines()
    }

    /// Returns the names in its code and references, and its advice in English and in Chinese.
    pub(crate) fn search_text(&self) -> [&'static str; 3] {
        self.index().map_or([""; 3], |index| SEARCH_TEXT[index])
    }

    fn index(&self) -> Option<usize> {
        INDEX.iter().position(|other| other.id == self.lesson.id)
    }

    /// Whether a word is the lesson's number or its chapter prefix.
    pub(crate) fn is_number(&self, word: &str) -> bool {
        if self.is_core() {
            return word.strip_prefix('c').is_some_and(|number| number.parse() == Ok(self.number));
        }
        let mut parts = word.splitn(2, ['.', '-', '．', '。']);
        let chapter = parts.next().and_then(|part| part.parse().ok());
        chapter == Some(self.chapter_number)
            && parts.next().is_none_or(|part| part.is_empty() || part.parse() == Ok(self.number))
    }
}
