//! The search of lessons by substring. The page ranks its results with `state::search` instead.

use lockstep_sim::base::compact_sort::CompactSort as _;

use crate::i18n::Locale;
use crate::state::lesson::catalogue::{all, LessonPosition};

/// How well a lesson matches a query, best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Match {
    Number,
    /// The query is a keyword; the earlier in the lesson's list, the better.
    Keyword(usize),
    TitleOrKeywords,
    Text,
}

impl LessonPosition {
    /// Whether every search word matches the lesson's text in either language, its keywords, its
    /// code, or a prefix of its number (`5.1`, `05-1`, `5-1`, `5.`, the chapter number `5`, or `C7`).
    pub fn is_found(&self, locale: Locale, words: &str) -> bool {
        self.matches(locale, words).is_some()
    }

    fn matches(&self, locale: Locale, query: &str) -> Option<Match> {
        let lesson = self.lesson;
        let keywords = self.keywords().collect::<Vec<_>>().join("\n").to_lowercase();
        let [code, ..] = self.search_text();
        let headline = [lesson.title.0, lesson.title.1, &keywords].join(" ").to_lowercase();
        let (question, about) = (lesson.question, lesson.about);
        let chapter = self.section_name(locale);
        let text = [question.0, question.1, about.0, about.1, lesson.id, chapter, code, &headline];
        let text = text.join(" ").to_lowercase();
        let query = query.to_lowercase();
        let words = || query.split_whitespace();
        if !words().all(|word| self.is_number(word) || text.contains(word)) {
            return None;
        }
        let keyword = keywords.lines().position(|keyword| keyword.split_whitespace().eq(words()));
        Some(match keyword {
            _ if words().any(|word| self.is_number(word)) => Match::Number,
            Some(position) => Match::Keyword(position),
            None if words().all(|word| headline.contains(word)) => Match::TitleOrKeywords,
            None => Match::Text,
        })
    }
}

/// Searches the library. Matches by number come first, then those by keyword and title.
pub fn find(locale: Locale, words: &str) -> Vec<LessonPosition> {
    let lessons: Vec<_> = all().collect();
    let mut found: Vec<_> =
        lessons.iter().filter_map(|place| Some((place.matches(locale, words)?, *place))).collect();
    found.order_by_key(|(quality, _)| *quality);
    match found.is_empty() {
        true => find_partly(&lessons, locale, words),
        false => found.into_iter().map(|(_, place)| place).collect(),
    }
}

/// Finds the lessons that match at least half of the words, those with the most first.
fn find_partly(lessons: &[LessonPosition], locale: Locale, words: &str) -> Vec<LessonPosition> {
    // Shorter words, such as "my" and "up", occur inside many others.
    let words: Vec<&str> = words.split_whitespace().filter(|word| word.len() > 2).collect();
    let missed =
        |place: &LessonPosition| words.iter().filter(|w| !place.is_found(locale, w)).count();
    let mut found: Vec<_> = lessons.iter().map(|place| (missed(place), *place)).collect();
    found.retain(|(missed, _)| !words.is_empty() && missed * 2 <= words.len());
    found.order_by_key(|(missed, _)| *missed);
    found.into_iter().map(|(_, place)| place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::lesson::catalogue::core_course;

    fn found(words: &str) -> Vec<String> {
        find(Locale::En, words).iter().map(LessonPosition::number_text).collect()
    }

    #[test]
    fn a_lesson_is_found_by_its_number() {
        for place in all() {
            let (chapter, number) = (place.chapter_number, place.number);
            for words in [place.number_text(), format!("{chapter:02}-{number}")] {
                assert_eq!(found(&words).first(), Some(&place.number_text()), "{words}");
            }
        }
        let fifth = |number: &&String| number.starts_with("5.");
        assert!(found("5.").iter().take_while(fifth).count() > 4);
        assert!(found("5.99").is_empty());
    }

    #[test]
    fn the_core_course_is_not_part_of_the_library() {
        for place in core_course() {
            assert!(!find(Locale::En, place.lesson.title.0).contains(&place));
        }
    }

    #[test]
    fn a_phrase_finds_the_lessons_that_match_most_of_it() {
        assert!(found("wrong order after scaling").iter().take(3).any(|number| number == "9.3"));
        assert!(found("messages piling up").iter().take(3).any(|number| number == "1.3"));
        assert!(found("zebra giraffe order").is_empty());
    }

    #[test]
    fn an_empty_query_lists_the_lessons_in_order() {
        assert_eq!(found(" "), all().map(|place| place.number_text()).collect::<Vec<_>>());
    }

    #[test]
    fn common_terms_find_their_lesson_among_the_first_three() {
        let missed = [
            ("DLQ", "5.2"),
            ("stuck", "5.1"),
            ("duplicate", "4.5"),
            ("idempotent", "4.5"),
            ("commit log", "1.2"),
            ("MessageListenerOrderly", "3.2"),
            ("Kafka", "1.1"),
            ("乱序", "3.4"),
            ("重复消费", "4.5"),
            ("堆积", "1.3"),
        ]
        .into_iter()
        .filter(|(term, lesson)| !found(term).iter().take(3).any(|number| number == lesson))
        .map(|(term, lesson)| {
            format!("{term}: {lesson} is not among the first three of {:?}", found(term))
        });
        assert_eq!(missed.collect::<Vec<_>>(), Vec::<String>::new());
    }
}
