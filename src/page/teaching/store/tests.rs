use super::*;
use crate::base::storage::in_memory::{get, in_other_tab, set, set_full};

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
    storage::remove_if_unchanged(storage::Area::Shared, &key, "base");
    assert_eq!(listed(), ["theirs", "ours"]);
    storage::remove_if_unchanged(storage::Area::Shared, &key, "theirs");
    assert_eq!(listed(), ["ours"]);
}
