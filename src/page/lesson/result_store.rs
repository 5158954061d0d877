//! A learner's results in local storage, in their file format. A value that this version cannot read
//! is never overwritten.

use super::progress::{Mark, Progress};
use super::solved::SolvedExercises;
use crate::base::storage;
use crate::base::storage::Area::Shared;
use crate::base::storage::{File, Kind};
use crate::lesson::format::FormatError;
use crate::lesson::results::{Results, Status};

/// Key of the results. While its value is unreadable, they are stored with `+` appended.
const RESULTS: &str = "lockstep.results";

const RESULT: Kind = Kind {
    area: Shared,
    merge: |ours, theirs| {
        let mut results = Results::parse(ours).ok()?;
        results.merge(&Results::parse(theirs).ok()?);
        Some(results.print())
    },
    export: |_, _| progress_file(results().print()),
};

/// Returns the results, including the lessons' completion marks and what is solved.
pub(crate) fn results() -> Results {
    let mut results = stored_results();
    for (id, mark) in Progress::load().iter() {
        results.reach(id, if mark == Mark::Done { Status::Completed } else { Status::Started });
    }
    results.solved.extend(SolvedExercises::load().ids().map(str::to_owned));
    results
}

fn stored_results() -> Results {
    let mut all = Results::default();
    for (_, text) in storage::entries(Shared, RESULTS) {
        all.merge(&Results::parse(&text).unwrap_or_default());
    }
    all
}

/// Returns the key, text and error of each value with results that does not parse.
pub(crate) fn unreadable_results() -> Vec<(String, String, FormatError)> {
    let with_error =
        |(key, text): (String, String)| Results::parse(&text).err().map(|error| (key, text, error));
    storage::entries(Shared, RESULTS).into_iter().filter_map(with_error).collect()
}

/// Returns the download of a progress file.
pub(crate) fn progress_file(text: String) -> File {
    File { title: "lockstep-progress".to_owned(), extension: "txt", text }
}

/// Changes the results. Returns whether browser storage accepted the change.
pub(crate) fn update_results(change: impl FnOnce(&mut Results)) -> bool {
    let mut results = stored_results();
    change(&mut results);
    let mut key = RESULTS.to_owned();
    while storage::read(Shared, &key).is_some_and(|text| Results::parse(&text).is_err()) {
        key.push('+');
    }
    storage::write(&RESULT, &key, &results.print())
}

/// Carries the result of a lesson over to its new id.
pub(crate) fn copy_results(from: &str, to: &str) {
    if from != to && stored_results().of(from).is_some() {
        update_results(|results| results.copy(from, to));
    }
}

/// Merges imported results into the others. Returns whether browser storage accepted them.
pub(crate) fn import_results(imported: &Results) -> bool {
    imported.solved.iter().for_each(|id| SolvedExercises::remember(id));
    let is_saved = update_results(|results| {
        results.merge(imported);
        results.solved.clear();
    });
    for (id, result) in imported.iter() {
        let is_done = result.status == Status::Completed;
        Progress::remember(id, if is_done { Mark::Done } else { Mark::Begun });
    }
    is_saved
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use crate::base::storage::in_memory::{get, in_other_tab, set, set_full};

    const LESSON: &str = "05-1-poison-message";
    const OTHER_LESSON: &str = "05-2-max-reconsume";

    fn answered(id: &str) -> String {
        format!("lesson {id} started\nanswer 1 correct\n")
    }

    fn answer(id: &str) {
        update_results(|results| results.answer(id, 1, true));
    }

    #[test]
    fn unsaved_results_are_exported_and_later_merged_with_those_of_another_tab() {
        set_full(true);
        Progress::remember(LESSON, Mark::Begun);
        assert_eq!(storage::unsaved_files(), []);
        answer(LESSON);
        let file = progress_file(format!("progress 1\n{}", answered(LESSON)));
        assert_eq!(storage::unsaved_files(), [file]);
        in_other_tab(|| {
            answer(OTHER_LESSON);
            Progress::remember(OTHER_LESSON, Mark::Done);
        });
        set_full(false);
        storage::retry();
        let completed = answered(OTHER_LESSON).replace("started", "completed");
        assert_eq!(
            in_other_tab(results).print(),
            format!("progress 1\n{}{completed}", answered(LESSON))
        );
    }

    #[test]
    fn solved_exercises_and_challenges_travel_in_a_progress_file() {
        let file = format!("progress 2\n{}solved {LESSON}\nsolved challenge-3\n", answered(LESSON));
        assert!(import_results(&Results::parse(&file).unwrap()));
        assert!(SolvedExercises::load().contains("challenge-3"));
        assert_eq!(results().print(), file);
    }

    #[test]
    fn starting_another_lesson_keeps_the_warning_about_a_completed_one() {
        set_full(true);
        Progress::remember(LESSON, Mark::Done);
        Progress::remember(OTHER_LESSON, Mark::Begun);
        assert_eq!(storage::unsaved_files(), [progress_file(results().print())]);
    }

    #[test]
    fn answers_are_stored_beside_unreadable_results() {
        set(Shared, RESULTS, "progress 9\n");
        answer(LESSON);
        assert_eq!(get(Shared, RESULTS).as_deref(), Some("progress 9\n"));
        assert_eq!(unreadable_results().len(), 1);
        storage::remove_if_unchanged(Shared, RESULTS, "progress 9\n");
        answer(OTHER_LESSON);
        let both = format!("progress 1\n{}{}", answered(LESSON), answered(OTHER_LESSON));
        assert_eq!(in_other_tab(results).print(), both);
    }
}
