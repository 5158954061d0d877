use super::Area::Shared;
use super::in_memory::{get, in_other_tab, set_full};
use super::*;

const DOCUMENT: Kind =
    Kind { area: Shared, merge: |_, _| None, export: |_, text| File::titled(text, "txt") };
const LIST: Kind = Kind { merge: |ours, theirs| Some(format!("{theirs} {ours}")), ..DOCUMENT };

fn unsaved_texts() -> Vec<String> {
    unsaved_files().into_iter().map(|file| file.text).collect()
}

#[test]
fn a_rejected_value_is_readable_and_exportable_until_a_later_change_saves_it() {
    write(&DOCUMENT, "a", "old");
    set_full(true);
    assert!(!write(&DOCUMENT, "a", "new") && !write(&DOCUMENT, "ab", "other"));
    assert_eq!((read(Shared, "a"), get(Shared, "a")), (Some("new".into()), Some("old".into())));
    assert_eq!(keys(Shared, "a"), ["a", "ab"]);
    assert_eq!(unsaved_texts(), ["new", "other"]);
    set_full(false);
    remove(Shared, "unrelated");
    assert_eq!((get(Shared, "a"), get(Shared, "ab")), (Some("new".into()), Some("other".into())));
    assert!(unsaved_files().is_empty());
}

#[test]
fn a_quiet_value_is_kept_without_a_warning() {
    set_full(true);
    write_quietly(&DOCUMENT, "a", "seen");
    assert_eq!(read(Shared, "a").as_deref(), Some("seen"));
    assert!(unsaved_files().is_empty());
}

#[test]
fn a_stale_change_is_merged_or_stored_beside_the_newer_value() {
    for (kind, key) in [(&DOCUMENT, "document"), (&LIST, "list")] {
        write(kind, key, "base");
        in_other_tab(|| write(kind, key, "theirs"));
        replace(kind, key, "base", "ours");
    }
    let stored = ["document", "document+", "list", "list+"].map(|key| get(Shared, key));
    assert_eq!(
        stored,
        [Some("theirs".into()), Some("ours".into()), Some("theirs ours".into()), None]
    );
}

#[test]
fn an_unsaved_value_never_overwrites_what_another_tab_stored_meanwhile() {
    set_full(true);
    write(&DOCUMENT, "a", "ours");
    write(&DOCUMENT, "a+", "our second");
    in_other_tab(|| write(&DOCUMENT, "a", "theirs"));
    write(&DOCUMENT, "a", "ours, edited");
    set_full(false);
    retry();
    let stored = ["a", "a+", "a++"].map(|key| get(Shared, key).unwrap_or_default());
    assert_eq!(stored, ["theirs", "our second", "ours, edited"]);
}

#[test]
fn removing_an_unsaved_value_spares_that_of_another_tab() {
    set_full(true);
    write(&DOCUMENT, "a", "ours");
    in_other_tab(|| write(&DOCUMENT, "a", "theirs"));
    remove(Shared, "a");
    assert_eq!(read(Shared, "a").as_deref(), Some("theirs"));
}
