//! The symptoms that the course page offers, and the lessons about each.

use lockstep_sim::base::compact_sort::CompactSort as _;

use super::catalogue::{LessonPosition, listed};
use crate::i18n::Locale;
use crate::lesson::course_text::CourseText;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Symptom {
    OutOfOrder,
    Stuck,
    Duplicates,
    Missing,
    Lag,
}

impl Symptom {
    pub(crate) const ALL: [Self; 5] =
        [Self::OutOfOrder, Self::Stuck, Self::Duplicates, Self::Missing, Self::Lag];

    pub(crate) fn name(self, locale: Locale) -> &'static str {
        let text = CourseText(locale);
        match self {
            Self::OutOfOrder => text.out_of_order(),
            Self::Stuck => text.stuck(),
            Self::Duplicates => text.duplicates(),
            Self::Missing => text.missing(),
            Self::Lag => text.lag(),
        }
    }

    fn keywords(self) -> &'static [&'static str] {
        match self {
            Self::OutOfOrder => &["out of order"],
            Self::Stuck => &["stuck", "blocked", "unconsumed queue"],
            Self::Duplicates => &["duplicate"],
            Self::Missing => &["message loss"],
            Self::Lag => &["lag", "backlog"],
        }
    }

    /// Returns the lessons that have one of its keywords: those of the core course, and then those
    /// that list the keyword earliest.
    pub(crate) fn lessons(self) -> Vec<LessonPosition> {
        let rank = |place: LessonPosition| {
            let index = place.keywords().position(|keyword| self.keywords().contains(&keyword))?;
            Some((if place.is_core() { 0 } else { index + 1 }, place))
        };
        let mut found: Vec<_> = listed().filter_map(rank).collect();
        found.order_by_key(|(rank, _)| *rank);
        found.into_iter().map(|(_, place)| place).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_symptom_lists_its_lessons_and_no_others() {
        for (symptom, included, excluded) in [
            (Symptom::OutOfOrder, "3.1", "3.2"),
            (Symptom::Stuck, "5.1", "5.6"),
            (Symptom::Duplicates, "4.5", "4.2"),
            (Symptom::Missing, "3.7", "5.1"),
            (Symptom::Lag, "9.1", "7.1"),
        ] {
            let has = |number: &str| symptom.lessons().iter().any(|p| p.number_text() == number);
            assert!(has(included) && !has(excluded), "{symptom:?}");
        }
    }
}
