//! A learner's results and their file format. `docs/teaching-files.md` describes the format.

use std::collections::{BTreeMap, BTreeSet};

use super::format::{
    ErrorKind, FormatError, VERSION, canonical, find_lesson, first_word, header, lines, read,
    shortened, split_comment, split_word, whole_number,
};
use crate::i18n::Locale;
use crate::i18n::tracks::ResultsText;
use crate::lesson::file_text::FileText;

const KEYWORDS: &[&str] = &["lesson", "answer", "solved"];
/// The version of progress files that has solved exercises and challenges.
const SOLVED_VERSION: u32 = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Status {
    Started,
    Completed,
}

/// The result of a question.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Outcome {
    Wrong,
    /// Answered both incorrectly and correctly.
    Retried,
    /// Correct at the first attempt.
    Correct,
}

const STATUSES: [(Status, &str); 2] =
    [(Status::Started, "started"), (Status::Completed, "completed")];
const OUTCOMES: [(Outcome, &str); 3] =
    [(Outcome::Wrong, "wrong"), (Outcome::Retried, "retried"), (Outcome::Correct, "correct")];

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LessonResult {
    pub status: Status,
    /// Outcomes by question number, from 1.
    pub answers: BTreeMap<u32, Outcome>,
}

/// Results by lesson id. Ids that this version does not know are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Results {
    lessons: BTreeMap<String, LessonResult>,
    /// The challenges that are solved, and the lessons whose exercise is.
    pub solved: BTreeSet<String>,
}

/// Totals over some lessons.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Summary {
    pub lessons: usize,
    pub completed: usize,
    pub answered: usize,
    /// Questions answered correctly at the first attempt.
    pub correct: usize,
}

impl Results {
    pub(crate) fn of(&self, id: &str) -> Option<&LessonResult> {
        self.lessons.get(id)
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &LessonResult)> {
        self.lessons.iter().map(|(id, result)| (id.as_str(), result))
    }

    /// Records a lesson's status. A completed lesson stays completed.
    pub(crate) fn reach(&mut self, id: &str, status: Status) -> &mut LessonResult {
        let new = LessonResult { status, answers: BTreeMap::new() };
        let result = self.lessons.entry(id.to_owned()).or_insert(new);
        result.status = result.status.max(status);
        result
    }

    /// Records an attempt at a question. Attempts after a correct one do not count.
    pub(crate) fn answer(&mut self, id: &str, question: u32, is_correct: bool) {
        let known = self.of(id).and_then(|result| result.answers.get(&question));
        if known.is_none_or(|known| *known == Outcome::Wrong) {
            self.combine(id, question, if is_correct { Outcome::Correct } else { Outcome::Wrong });
        }
    }

    fn combine(&mut self, id: &str, question: u32, outcome: Outcome) {
        let known = self.reach(id, Status::Started).answers.entry(question).or_insert(outcome);
        if *known != outcome {
            *known = Outcome::Retried;
        }
    }

    /// Adds other results to these. The order and repetition of merges make no difference.
    pub(crate) fn merge(&mut self, other: &Self) {
        self.solved.extend(other.solved.iter().cloned());
        for (id, result) in other.iter() {
            self.reach(id, result.status);
            for (question, outcome) in &result.answers {
                self.combine(id, *question, *outcome);
            }
        }
    }

    /// Gives a lesson the result of another, unless it has one.
    pub(crate) fn copy(&mut self, from: &str, to: &str) {
        if let Some(result) = self.of(from).cloned() {
            self.lessons.entry(to.to_owned()).or_insert(result);
        }
    }

    pub(crate) fn summary(&self, ids: &[String]) -> Summary {
        let mut summary = Summary { lessons: ids.len(), ..Summary::default() };
        for result in ids.iter().filter_map(|id| self.of(id)) {
            summary.completed += usize::from(result.status == Status::Completed);
            summary.answered += result.answers.len();
            summary.correct += result.answers.values().filter(|o| **o == Outcome::Correct).count();
        }
        summary
    }

    /// Returns the progress file.
    pub(crate) fn print(&self) -> String {
        let version = if self.solved.is_empty() { VERSION } else { SOLVED_VERSION };
        let mut text = format!("progress {version}\n");
        for (id, result) in self.iter() {
            text += &format!("lesson {id} {}\n", word_of(&STATUSES, result.status));
            for (question, outcome) in &result.answers {
                text += &format!("answer {question} {}\n", word_of(&OUTCOMES, *outcome));
            }
        }
        text.extend(self.solved.iter().map(|id| format!("solved {id}\n")));
        text
    }

    /// Parses a progress file.
    ///
    /// # Errors
    /// Returns the first error.
    pub(crate) fn parse(text: &str) -> Result<Self, FormatError> {
        read(text, Self::parse_lines)
    }

    /// Describes the import of these results, and names the lessons that fail `is_known`.
    pub(crate) fn import_report(&self, is_known: impl Fn(&str) -> bool, locale: Locale) -> String {
        const MAX_LISTED: usize = 20;
        let unknown: Vec<&str> = self.iter().map(|(id, _)| id).filter(|id| !is_known(id)).collect();
        let imported = ResultsText(locale).imported(self.lessons.len() - unknown.len());
        if unknown.is_empty() {
            return imported;
        }
        let listed = unknown.iter().take(MAX_LISTED).map(|id| format!("“{}”", shortened(id)));
        let more = (unknown.len() > MAX_LISTED).then(|| "…".to_owned());
        let ids = listed.chain(more).collect::<Vec<_>>().join(locale.pick(", ", "、"));
        FileText(locale).unmatched(&imported, unknown.len(), &ids)
    }

    fn parse_lines(text: &str) -> Result<Self, FormatError> {
        let header_line = header(text, "progress", SOLVED_VERSION)?;
        let (mut results, mut lesson) = (Self::default(), None);
        for line in lines(text).filter(|line| line.number > header_line && !line.is_comment()) {
            let (keyword, rest) = first_word(line.text);
            let (name, word) = split_word(split_comment(rest).0);
            let malformed = |example| line.error(ErrorKind::Malformed(example));
            match keyword.as_str() {
                "lesson" => {
                    // Ids are stored in a list of `id=status` words.
                    let status = value_of(&STATUSES, word).filter(|_| !name.contains('='));
                    let id = id_of(name);
                    results.reach(&id, status.ok_or(malformed("lesson ID started|completed"))?);
                    lesson = Some(id);
                }
                "solved" if name.is_empty() || !word.is_empty() => {
                    return Err(malformed("solved ID"));
                }
                "solved" => drop(results.solved.insert(id_of(name))),
                "answer" => {
                    let id =
                        lesson.as_ref().ok_or(line.error(ErrorKind::OutsideLesson("answer")))?;
                    let answer =
                        whole_number(name).filter(|n| *n > 0).zip(value_of(&OUTCOMES, word));
                    let (question, outcome) =
                        answer.ok_or(malformed("answer 1 correct|retried|wrong"))?;
                    results.combine(id, question, outcome);
                }
                _ => return Err(line.error(ErrorKind::UnknownStatement(keyword, KEYWORDS))),
            }
        }
        Ok(results)
    }
}

fn id_of(name: &str) -> String {
    find_lesson(name).map_or_else(|| name.to_lowercase(), |found| found.lesson.id.to_owned())
}

fn word_of<T: PartialEq + Copy>(table: &[(T, &'static str)], value: T) -> &'static str {
    table.iter().find(|(known, _)| *known == value).map_or("", |(_, word)| word)
}

fn value_of<T: Copy>(table: &[(T, &str)], word: &str) -> Option<T> {
    let word = canonical(word);
    table.iter().find(|(_, known)| *known == word).map(|(value, _)| *value)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

    use super::*;

    const FILE: &str =
        "progress 1\nlesson a completed\nanswer 1 correct\nanswer 2 wrong\nlesson b started\n";

    #[test]
    fn the_first_attempt_decides_whether_an_answer_counts_as_correct() {
        let mut results = Results::default();
        for (question, is_correct) in [(1, true), (1, false), (2, false), (2, true), (3, false)] {
            results.answer("a", question, is_correct);
        }
        let expected = "answer 1 correct\nanswer 2 retried\nanswer 3 wrong\n";
        assert!(results.print().ends_with(expected), "{}", results.print());
        let summary = results.summary(&["a".into(), "b".into()]);
        assert_eq!(summary, Summary { lessons: 2, completed: 0, answered: 3, correct: 1 });
    }

    #[test]
    fn an_import_keeps_the_results_of_both_sides() {
        let other = "progress 1\nlesson a started\nanswer 2 correct\nlesson c completed\n";
        let (one, other) = (Results::parse(FILE).unwrap(), Results::parse(other).unwrap());
        let merged = |mut base: Results, added: &Results| {
            base.merge(added);
            base
        };
        let both = merged(one.clone(), &other);
        assert_eq!(both.print(), FILE.replace("wrong", "retried") + "lesson c completed\n");
        assert_eq!(merged(other.clone(), &one), both);
        assert_eq!(merged(both.clone(), &other), both);
    }

    #[test]
    fn a_file_survives_other_line_ends_and_case() {
        let respelt = format!("\u{feff}# Mine\r\n{}", FILE.to_uppercase().replace('\n', " \r\n"));
        assert_eq!(Results::parse(&respelt).unwrap().print(), FILE);
    }

    #[test]
    fn a_lesson_has_the_same_spellings_as_in_a_track() {
        let file = "progress 1\nlesson 05-1-poison-message completed\nanswer 1 correct\n";
        for name in ["5.1", "５。１", "05-1-poison-message.scn"] {
            let pasted = format!("```\n{}```", file.replace("05-1-poison-message", name));
            assert_eq!(Results::parse(&pasted).unwrap().print(), file, "{name}");
        }
    }

    #[test]
    fn a_core_lesson_can_be_named_by_its_number() {
        let results = Results::parse("progress 1\nlesson C7 completed\n").unwrap();
        assert!(results.of("core-07-consumer-crash").is_some());
    }

    #[test]
    fn an_import_names_the_lessons_that_it_cannot_match() {
        let report = |file: &str| {
            Results::parse(file).unwrap().import_report(|id| find_lesson(id).is_some(), Locale::En)
        };
        let file = "progress 1\nlesson 5.1 completed\n";
        assert_eq!(report(file), "Imported the results of 1 lesson.");
        let misspelt = report(&format!("{file}lesson 05-1-poison-mesage started\n"));
        let expected = "Imported the results of 1 lesson. 1 lesson is not in the lesson list or in \
                        your tracks: “05-1-poison-mesage”.";
        assert!(misspelt.starts_with(expected), "{misspelt}");
    }

    #[test]
    fn errors_give_the_line_and_a_remedy() {
        for (from, to, expected) in [
            ("progress 1", "track 1", "Line 1: The file must begin with “progress 1”"),
            ("progress 1", "progress 3", "Line 1: This file uses format 3"),
            ("lesson a completed\n", "", "Line 2: “answer” belongs to a lesson"),
            ("2 wrong", "2 maybe", "Line 4: Write this line as “answer 1 correct|retried|wrong”"),
            ("b started", "b", "Line 5: Write this line as “lesson ID started|completed”"),
        ] {
            let message = Results::parse(&FILE.replace(from, to)).unwrap_err().message(Locale::En);
            assert!(message.starts_with(expected), "{message}");
        }
    }
}
