use super::*;
use crate::state::storage::in_memory::{get, in_other_tab, set, set_full};

const LESSON: &str = "05-1-poison-message";
const OTHER_LESSON: &str = "05-2-max-reconsume";

fn answer(id: &str) {
    update_results(|results| results.answer(id, 1, true));
}

fn answered(id: &str) -> String {
    format!("lesson {id} started\nanswer 1 correct\n")
}

fn listed() -> Vec<String> {
    track_texts().into_iter().map(|(_, text)| text).collect()
}

#[test]
fn tracks_are_listed_in_order_of_creation_without_those_that_a_release_deleted() {
    let texts: Vec<String> = (0..12).map(|slot| format!("track {slot}")).collect();
    texts.iter().for_each(|text| drop(add_track(text)));
    set(Shared, "lockstep.track.0", "");
    assert_eq!(listed(), texts[1..]);
}

#[test]
fn tracks_that_two_tabs_create_in_the_same_slot_are_both_kept() {
    set_full(true);
    add_track("first");
    add_track("second");
    in_other_tab(|| add_track("theirs"));
    set_full(false);
    storage::retry();
    assert_eq!(in_other_tab(listed), ["theirs", "second", "first"]);
}

#[test]
fn a_track_that_another_tab_has_changed_is_neither_overwritten_nor_deleted() {
    let key = add_track("base");
    in_other_tab(|| change_track(&key, "base", "theirs"));
    change_track(&key, "base", "ours");
    delete(&key, "base");
    assert_eq!(listed(), ["theirs", "ours"]);
    delete(&key, "theirs");
    assert_eq!(listed(), ["ours"]);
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
    delete(RESULTS, "progress 9\n");
    answer(OTHER_LESSON);
    let both = format!("progress 1\n{}{}", answered(LESSON), answered(OTHER_LESSON));
    assert_eq!(in_other_tab(results).print(), both);
}
