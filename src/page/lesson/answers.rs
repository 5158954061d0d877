//! The user's answers and revealed hints in a lesson. They survive switching panel tabs, rerunning
//! the lesson's source and reloading the page.

use std::collections::BTreeMap;

/// Answers by question and revealed hint counts by goal. All indices are 0-based.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Answers {
    answers: BTreeMap<usize, usize>,
    /// The answers that a slide showed before anybody chose one.
    revealed: BTreeMap<usize, usize>,
    hints: BTreeMap<usize, usize>,
}

impl Answers {
    /// Returns the option chosen for a question.
    pub(crate) fn answer(&self, ask: usize) -> Option<usize> {
        self.answers.get(&ask).copied()
    }

    /// Returns the number of revealed hints for a goal.
    pub(crate) fn hints(&self, goal: usize) -> usize {
        self.hints.get(&goal).copied().unwrap_or(0)
    }

    /// Records an answer unless the question already has one.
    pub(crate) fn give(&mut self, ask: usize, option: usize) {
        self.answers.entry(ask).or_insert(option);
    }

    /// Shows the correct option of a question that has no answer. It still counts as skipped.
    pub(crate) fn reveal(&mut self, ask: usize, option: usize) {
        if self.answer(ask).is_none() {
            self.answers.insert(ask, option);
            self.revealed.insert(ask, option);
        }
    }

    /// Whether the user has chosen no option for a question.
    pub(crate) fn is_skipped(&self, ask: usize) -> bool {
        self.answer(ask).is_none() || self.revealed.contains_key(&ask)
    }

    /// Returns the first skipped question of a lesson that has `count` questions.
    pub(crate) fn first_skipped(&self, count: usize) -> Option<usize> {
        (0..count).find(|ask| self.is_skipped(*ask))
    }

    /// Clears the answer to a question.
    pub(crate) fn take_back(&mut self, ask: usize) {
        self.answers.remove(&ask);
        self.revealed.remove(&ask);
    }

    /// Reveals the next hint for a goal.
    pub(crate) fn open_hint(&mut self, goal: usize) {
        *self.hints.entry(goal).or_default() += 1;
    }

    /// Parses the output of [`Self::print`], skipping invalid entries.
    pub(crate) fn parse(text: &str) -> Self {
        let mut given = Self::default();
        for word in text.split_whitespace() {
            let Some((kind, (which, what))) = word
                .split_at_checked(1)
                .and_then(|(kind, pair)| Some((kind, pair.split_once('=')?)))
            else {
                continue;
            };
            let (Ok(which), Ok(what)) = (which.parse(), what.parse()) else { continue };
            match kind {
                "a" => drop(given.answers.insert(which, what)),
                "r" => drop(given.revealed.insert(which, what)),
                "h" => drop(given.hints.insert(which, what)),
                _ => {}
            }
        }
        given
    }

    /// Serializes the state. `a0=2 h0=1` means option 2 for question 0 and one hint for goal 0.
    /// `r0=2` marks that answer as revealed.
    pub(crate) fn print(&self) -> String {
        let words = |kind: char, of: &BTreeMap<usize, usize>| {
            of.iter().map(|(which, what)| format!("{kind}{which}={what} ")).collect::<String>()
        };
        let all =
            words('a', &self.answers) + &words('r', &self.revealed) + &words('h', &self.hints);
        all.trim_end().to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn answers_round_trip_and_invalid_entries_are_skipped() {
        let mut given = Answers::default();
        assert_eq!(Answers::parse(""), given);
        given.give(1, 0);
        given.give(0, 2);
        given.open_hint(0);
        given.open_hint(0);
        assert_eq!(given.print(), "a0=2 a1=0 h0=2");
        assert_eq!(Answers::parse(&given.print()), given);
        assert_eq!(Answers::parse("a0=2 a1=0 h0=2 x3=4 a=1 a5 \u{e4}1=2 h-1=2 a9=x"), given);
    }

    #[test]
    fn a_revealed_question_is_skipped_until_the_user_answers_it() {
        let mut given = Answers::default();
        given.give(0, 2);
        given.reveal(0, 1);
        given.reveal(1, 1);
        assert_eq!((given.answer(0), given.answer(1)), (Some(2), Some(1)));
        assert_eq!(Answers::parse(&given.print()).first_skipped(2), Some(1));

        given.take_back(1);
        given.give(1, 0);
        assert_eq!(given.first_skipped(2), None);
    }

    #[test]
    fn the_first_answer_counts_until_it_is_asked_again() {
        let mut given = Answers::default();
        given.give(0, 2);
        given.give(0, 1);
        assert_eq!((given.answer(0), given.answers.len()), (Some(2), 1));
        given.take_back(0);
        given.give(0, 1);
        assert_eq!((given.answer(0), given.answer(1), given.hints(0)), (Some(1), None, 0));
    }
}
