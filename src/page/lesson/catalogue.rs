//! The lesson catalogue: the core course and the library, with their order and numbering. `cargo
//! xtask lessons` generates the metadata from the lesson files.

use std::sync::OnceLock;

use lockstep_sim::base::ids::Ms;

use crate::i18n::Locale;
use crate::i18n::picker::Chapter;
use crate::lesson::course_text::CourseText;
use crate::lesson::released;
use crate::lesson::scenario::Scenario;

/// Metadata from the header of a lesson file.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Lesson {
    /// File name without the extension.
    pub id: &'static str,
    /// Title, English and Chinese.
    pub title: (&'static str, &'static str),
    /// Summary, English and Chinese.
    pub about: (&'static str, &'static str),
    /// The user question that the lesson answers; empty for a repaired version.
    pub question: (&'static str, &'static str),
    /// Duration of the run, in virtual ms.
    pub until_ms: Ms,
    /// Number of lesson steps.
    pub steps: usize,
    /// Estimated time to complete, in minutes.
    pub minutes: usize,
}

impl Lesson {
    /// Returns the localized title.
    pub(crate) fn title(&self, locale: Locale) -> &'static str {
        locale.pick(self.title.0, self.title.1)
    }

    /// Returns the localized question.
    pub(crate) fn question(&self, locale: Locale) -> &'static str {
        locale.pick(self.question.0, self.question.1)
    }

    /// Whether this is the repaired version of the lesson with the same number.
    pub(crate) fn is_repaired(&self) -> bool {
        self.id.ends_with("-repaired")
    }

    /// Returns the localized summary.
    pub(crate) fn about(&self, locale: Locale) -> &'static str {
        locale.pick(self.about.0, self.about.1)
    }
}

/// All lessons, sorted by their ids. An id begins with the numbers of its chapter and of the
/// lesson in it: `05-1-poison-message`. A repaired version has the number of its lesson. The ids of
/// the core course have `core` in place of a chapter: `core-07-consumer-crash`.
pub(crate) const LESSONS: &[Lesson] = include!("generated/lessons.in");

/// The lessons that positions refer to. In a split page they lack their summaries, which only the
/// search reads, so that those stay out of the first download.
pub(crate) static INDEX: [Lesson; LESSONS.len()] = {
    let mut lessons = [LESSONS[0]; LESSONS.len()];
    let mut at = 0;
    while at < lessons.len() {
        lessons[at] = LESSONS[at];
        if cfg!(feature = "split") {
            lessons[at].about = ("", "");
        }
        at += 1;
    }
    lessons
};

/// The chapter number of the core course, which is no chapter of the library.
const CORE: usize = 0;

/// Id of the lesson with which a new user starts.
pub(crate) const FIRST_CORE_LESSON: &str = "core-01-why-order-matters";

/// A lesson's position in the catalogue.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct LessonPosition {
    /// Its chapter; [`Chapter::More`] in the core course and after chapter 10.
    pub chapter: Chapter,
    /// Number of the chapter; 0 in the core course.
    pub chapter_number: usize,
    /// Lesson number within the chapter, taken from the id.
    pub number: usize,
    /// 1-based position within the chapter.
    pub nth: usize,
    /// Number of lessons in the chapter.
    pub count: usize,
    /// The lesson.
    pub lesson: &'static Lesson,
}

impl LessonPosition {
    /// Looks up a lesson by id; `None` for a custom scenario.
    pub(crate) fn of(id: &str) -> Option<Self> {
        let at = INDEX.iter().position(|lesson| lesson.id == id)?;
        positions().get(at).copied()
    }

    /// Looks up the lesson that a scenario is, or is an edit of.
    pub(crate) fn of_scenario(scenario: &Scenario) -> Option<Self> {
        scenario.lesson_id().and_then(Self::of)
    }

    /// Formats the lesson number: `5.1` in the library, `C7` in the core course.
    pub(crate) fn number_text(&self) -> String {
        match self.is_core() {
            true => format!("C{}", self.number),
            false => format!("{}.{}", self.chapter_number, self.number),
        }
    }

    /// Puts the lesson's number before a title, in the words of the lesson's own page.
    pub(crate) fn numbered(&self, title: &str, locale: Locale) -> String {
        match (self.is_core(), locale) {
            (true, Locale::En) => format!("Lesson {}: {title}", self.number),
            (true, Locale::Zh) => format!("第 {} 课：{title}", self.number),
            (false, _) => format!("{} {title}", self.number_text()),
        }
    }

    pub(crate) fn is_core(&self) -> bool {
        self.chapter_number == CORE
    }

    /// Returns the name of the lesson's chapter, or of the core course.
    pub(crate) fn section_name(&self, locale: Locale) -> &'static str {
        match self.is_core() {
            true => CourseText(locale).core_course(),
            false => Chapter::of(self.chapter_number).name(locale),
        }
    }
}

/// Parses the chapter and lesson numbers of an id; a missing number, as in `core-07`, is 0.
fn numbers(id: &str) -> (usize, usize) {
    let mut parts = id.split('-').map(|part| part.parse().unwrap_or(0));
    (parts.next().unwrap_or(0), parts.next().unwrap_or(0))
}

/// Returns the positions of all lessons, in the order of [`LESSONS`]. They are cached, because
/// views read them on every render.
fn positions() -> &'static [LessonPosition] {
    static POSITIONS: OnceLock<Vec<LessonPosition>> = OnceLock::new();
    POSITIONS.get_or_init(|| {
        let known: Vec<_> = INDEX.iter().map(|l| (l, numbers(l.id), l.is_repaired())).collect();
        let place = |&(lesson, (chapter_number, number), _): &(&'static Lesson, _, _)| {
            let same =
                || known.iter().filter(|(_, n, repaired)| !repaired && n.0 == chapter_number);
            // A repaired version shares the position of its lesson.
            let nth = same().position(|(_, n, _)| n.1 == number).unwrap_or(0) + 1;
            let chapter = Chapter::of(chapter_number);
            LessonPosition { chapter, chapter_number, number, nth, count: same().count(), lesson }
        };
        known.iter().map(place).collect()
    })
}

/// Returns the lessons of the library in order, except repaired versions, which their lessons link
/// to.
pub(crate) fn all() -> impl Iterator<Item = LessonPosition> {
    positions().iter().filter(|place| !place.is_core() && !place.lesson.is_repaired()).copied()
}

/// Returns the lessons of the core course in order.
pub(crate) fn core_course() -> impl Iterator<Item = LessonPosition> {
    positions().iter().filter(|place| place.is_core()).copied()
}

/// Returns the lessons of the core course, and then those of the library.
pub(crate) fn listed() -> impl Iterator<Item = LessonPosition> {
    core_course().chain(all())
}

/// Returns the id of the lesson that has the given English title, or had it in a release.
pub(crate) fn titled(title: &str) -> Option<&'static str> {
    let current = || INDEX.iter().find(|lesson| lesson.title.0 == title).map(|lesson| lesson.id);
    released::titled(title).or_else(current)
}

/// Returns the lesson that follows a lesson or its repaired version; `None` after the last of the
/// core course and after the last of the library.
pub(crate) fn next_of(id: &str) -> Option<LessonPosition> {
    let here = numbers(id);
    let next = listed().skip_while(|place| (place.chapter_number, place.number) != here).nth(1);
    next.filter(|next| next.is_core() == (here.0 == CORE))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_is_numbered_once() {
        let mut numbers: Vec<String> = listed().map(|place| place.number_text()).collect();
        let count = LESSONS.iter().filter(|lesson| !lesson.is_repaired()).count();
        assert_eq!(numbers.len(), count);
        numbers.sort();
        numbers.dedup();
        assert_eq!(numbers.len(), count, "two lessons have the same number");
    }

    #[test]
    fn a_title_is_the_title_of_one_lesson() {
        for lesson in LESSONS {
            assert_eq!(titled(lesson.title.0), Some(lesson.id));
        }
        assert_eq!(titled(""), None);
    }

    #[test]
    fn the_core_course_is_a_sequence_apart_from_the_library() {
        let first = LessonPosition::of(FIRST_CORE_LESSON);
        let sequence = std::iter::successors(first, |place| next_of(place.lesson.id));
        let numbers: Vec<String> = sequence.map(|place| place.number_text()).collect();
        assert_eq!(numbers, (1..=12).map(|number| format!("C{number}")).collect::<Vec<_>>());
        assert!(
            all().all(|place| place.section_name(Locale::En) != Chapter::More.name(Locale::En))
        );
    }

    #[test]
    fn the_core_course_takes_about_45_minutes() {
        let minutes: usize = core_course().map(|place| place.lesson.minutes).sum();
        assert!((40..=50).contains(&minutes), "{minutes} minutes");
    }

    #[test]
    fn every_core_lesson_has_a_subtitle() {
        for place in core_course() {
            assert!(CourseText(Locale::En).subtitle(place.lesson.id).is_some(), "{place:?}");
        }
    }

    #[test]
    fn every_lesson_has_both_languages() {
        for lesson in LESSONS {
            assert!(!lesson.title.0.is_empty(), "{}", lesson.id);
            assert_ne!(lesson.title.0, lesson.title.1, "{} has no Chinese title", lesson.id);
        }
    }

    #[test]
    fn a_repaired_version_has_a_position_in_its_chapter() {
        for lesson in LESSONS.iter().filter(|lesson| lesson.is_repaired()) {
            let place = LessonPosition::of(lesson.id)
                .unwrap_or_else(|| panic!("{} has no place", lesson.id));
            assert!(place.nth >= 1 && place.nth <= place.count, "{}", lesson.id);
        }
    }

    #[test]
    fn the_next_lesson_of_a_repaired_version_is_that_of_its_lesson() {
        let next = |id: &str| next_of(id).map(|place| place.lesson.id);
        assert_eq!(next("05-5-neighbour-pays-repaired"), next("05-5-neighbour-pays"));
        assert!(next("05-5-neighbour-pays").is_some());
        assert_eq!(all().last().and_then(|last| next_of(last.lesson.id)), None);
    }

    #[test]
    fn a_lesson_takes_three_to_six_minutes() {
        for place in listed() {
            let minutes = place.lesson.minutes;
            assert!((3..=6).contains(&minutes), "{}: {minutes} minutes", place.lesson.id);
        }
    }
}
