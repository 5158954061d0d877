//! The lessons whose runs match recordings of real RocketMQ clusters.

use crate::i18n::Locale;
use crate::lesson::recorded_text::RecordedText;

/// One line for each lesson and release: the lesson's id, the release, the number of matching runs
/// and the number of recorded runs. `tests/real_broker/lesson_index.rs` writes and checks it.
const INDEX: &str = include_str!("recorded.txt");

/// Returns a sentence that names the releases that a lesson matches; `None` if there are none.
pub(crate) fn summary(id: &str, locale: Locale) -> Option<String> {
    summary_from(INDEX, id, locale)
}

fn summary_from(index: &str, id: &str, locale: Locale) -> Option<String> {
    let texts = RecordedText(locale);
    let release = |line: &str| match line.split(' ').collect::<Vec<_>>()[..] {
        [lesson, release, matching, runs] if lesson == id => {
            Some(texts.release(release, matching, runs))
        }
        _ => None,
    };
    let releases: Vec<String> = index.lines().filter_map(release).collect();
    (!releases.is_empty()).then(|| texts.matches(&releases.join(texts.separator())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_summary_names_the_releases_of_one_lesson() {
        let index = "a 5.3.3 3 3\na 5.5.0 2 3\na-repaired 4.9.7 3 3\n";
        assert_eq!(
            summary_from(index, "a", Locale::En).as_deref(),
            Some("Matches recordings of real RocketMQ: 5.3.3 (3 of 3 runs), 5.5.0 (2 of 3 runs).")
        );
        assert_eq!(summary_from(index, "b", Locale::En), None);
    }

    #[test]
    fn the_first_lesson_is_in_the_index() {
        let summary = summary("01-1-orders-on-four-queues", Locale::Zh);
        assert!(summary.is_some_and(|text| text.contains("5.3.3（")));
    }
}
