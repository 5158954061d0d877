//! The order in which a question shows its answers.

use lockstep_scenario::Choice;

use super::catalogue::LessonPosition;
use super::scenario::{Scenario, lang};
use crate::i18n::Locale;

/// Returns a question's answers in the order in which they are shown, each with its index in the
/// source. Results store that index. The answers of a built-in lesson are rotated, so that the right
/// one has no usual position.
pub(crate) fn shown_choices(scenario: &Scenario, ask: usize) -> Vec<(usize, &Choice)> {
    let choices = scenario.program.asks.get(ask).into_iter().flat_map(|ask| &ask.choices);
    let mut shown: Vec<_> = choices.enumerate().collect();
    let right = shown.iter().position(|(_, choice)| choice.right);
    if let Some((place, right)) = LessonPosition::of_scenario(scenario).zip(right) {
        let (count, number) = (shown.len(), place.number);
        // Every third lesson skips a position, so that the sequence is not a plain cycle.
        let position = (3 * place.chapter_number + number + number / 3 + ask) % count;
        shown.rotate_left((right + count - position) % count);
    }
    shown
}

/// Returns why an answer is wrong or right, by the indices of the question and the answer.
pub(crate) fn reason(
    scenario: &Scenario,
    ask: usize,
    answer: usize,
    locale: Locale,
) -> Option<&str> {
    let line = scenario.program.asks.get(ask)?.line;
    Some(scenario.presentation().reason(line, answer)?.get(lang(locale)))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lesson_texts.rs"));

    /// Returns the position of the right answer, from 0, in each question with `count` answers.
    fn positions(prefix: &str, count: usize) -> Vec<usize> {
        let mut all = Vec::new();
        for (id, text) in LESSONS.iter().filter(|(id, _)| id.starts_with(prefix)) {
            let scenario = Scenario::read(id, text).unwrap();
            for (index, ask) in scenario.program.asks.iter().enumerate() {
                let shown = shown_choices(&scenario, index);
                assert_eq!(shown.len(), ask.choices.len());
                assert!(shown.iter().all(|(stored, choice)| ask.choices[*stored] == **choice));
                let right = shown.iter().position(|(_, choice)| choice.right);
                all.extend(right.filter(|_| shown.len() == count));
            }
        }
        all
    }

    #[test]
    fn the_right_answer_has_no_usual_position() {
        for (prefix, count) in [("core-", 2), ("core-", 3), ("", 3)] {
            let all = positions(prefix, count);
            for position in 0..count {
                let own = all.iter().filter(|other| **other == position).count();
                assert!(own > 0 && own * count <= all.len() * 3 / 2, "{prefix}: {all:?}");
            }
        }
    }

    #[test]
    fn a_users_own_question_keeps_its_order() {
        let source = "topic t FIFO 1 queue\nask 1s Which?  a | b * | c\n";
        let scenario = Scenario::read("", source).unwrap();
        assert!(shown_choices(&scenario, 0).into_iter().map(|(stored, _)| stored).eq(0..3));
    }

    #[test]
    fn a_reason_is_found_by_the_source_index_of_its_answer() {
        let source = "topic t 1 queue\nask 1s Now? Yes | No *\nreason 1: Too early.\nzh 太早了。\n";
        let scenario = Scenario::read("", source).expect("the source is valid");

        assert_eq!(reason(&scenario, 0, 0, Locale::Zh), Some("太早了。"));
        assert_eq!(reason(&scenario, 0, 1, Locale::En), None);
    }
}
