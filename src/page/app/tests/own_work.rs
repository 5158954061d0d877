//! Own lessons and scenarios keep their identity, and none replaces another.

use lockstep_sim::base::ids::ClientId;

use super::actions::{recent_texts, stored_titles};
use super::browser::Tab;
use super::{POISON, own_scenario};
use crate::app::playground::context as playground;
use crate::app::teaching::context::{self as teaching, LessonUse, Purpose};
use crate::i18n::Locale;
use crate::lesson::result_store;
use crate::playground::Control;
use crate::teaching::store;
use crate::teaching::track::{NoteTarget, Track};

fn send_and_crash(tab: &mut Tab, consumer: u16) {
    tab.send_message("A");
    tab.send_message("A");
    tab.control(Control::Crash(ClientId(consumer)));
}

fn make_lesson(title: &str) -> Tab {
    let mut tab = Tab::open("#playground");
    send_and_crash(&mut tab, 0);
    assert!(tab.finish(tab.draft(false), title, LessonUse::Present));
    tab
}

fn only_track() -> (String, Track) {
    let [only] = <[_; 1]>::try_from(store::tracks()).unwrap();
    only
}

fn study(track: Track) -> Tab {
    let mut tab = Tab::open("#course");
    tab.open_track(track, Purpose::Study(0));
    tab
}

#[test]
fn a_similar_or_equal_run_after_reset_is_another_lesson() {
    let mut tab = make_lesson("First");
    for (title, crashed) in [("Equal", 0), ("Similar", 1)] {
        tab.back();
        tab.send(playground::Request::Reset);
        send_and_crash(&mut tab, crashed);

        let draft = tab.draft(false);
        assert_eq!(draft.title.get(Locale::En), "");
        tab.finish(draft, title, LessonUse::Present);
    }
    assert_eq!(stored_titles(), [["First", "Equal", "Similar"]]);
}

#[test]
fn the_address_of_own_work_opens_it_with_its_notes_after_a_restart() {
    let mut tab = make_lesson("First");
    let source = tab.text();
    let reopened = Tab::open(&tab.location().fragment);
    assert_eq!(reopened.text(), source);

    let (_, track) = only_track();
    tab.open_track(track.clone(), Purpose::Present(0));
    let reopened = Tab::open(&tab.location().fragment);
    assert_eq!(reopened.app.teaching_context().course.unwrap().0.track, track);
}

#[test]
fn a_draft_follows_its_run_after_a_rehearsal_and_a_reload() {
    let mut tab = make_lesson("First");
    tab.back();
    tab.send_message("B");
    tab.reload();

    let draft = tab.draft(false);
    assert_eq!(draft.title.get(Locale::En), "First");
    tab.finish(draft, "Longer", LessonUse::Share);
    assert_eq!(stored_titles(), [["Longer"]]);
}

#[test]
fn an_edit_keeps_the_id_the_results_and_the_notes_of_a_lesson_in_all_tracks() {
    make_lesson("First");
    let (key, _) = only_track();
    let note =
        |track: &mut Track| track.items[0].set_note((NoteTarget::Step(2), 0), "Ask.", Locale::En);
    let track = store::update_track(&key, note).unwrap();
    store::add_track(&track.print());
    let participants_id = track.without_notes().items[0].content.result_id().unwrap();

    let mut tab = study(track);
    for title in ["Renamed", "Again"] {
        let mut draft = tab.draft(true);
        draft.steps.retain(|step| step.notes.is_empty() || title == "Again");
        tab.finish(draft, title, LessonUse::Share);
        assert_eq!(stored_titles(), [[title], [title]]);
    }

    let track = store::track(&key).unwrap();
    assert_eq!(track.items[0].notes_for(NoteTarget::Step(1)).count(), 1, "{}", track.print());
    for version in [&track, &track.without_notes()] {
        assert_eq!(version.items[0].content.result_id().as_ref(), Some(&participants_id));
    }
    assert!(result_store::results().of(&participants_id).is_some());
}

#[test]
fn edits_of_one_lesson_in_two_tabs_are_both_kept() {
    make_lesson("First");
    let (_, track) = only_track();
    let mut tabs = [study(track.clone()), study(track)];
    let drafts = tabs.each_ref().map(|tab| tab.draft(true));

    for ((tab, draft), title) in tabs.iter_mut().zip(drafts).zip(["Ours", "Theirs"]) {
        tab.finish(draft, title, LessonUse::Share);
    }
    assert_eq!(stored_titles(), [["Ours", "Theirs"]]);
}

#[test]
fn an_own_lesson_may_have_the_title_of_a_built_in_one() {
    let title = crate::base::storage::title_of(super::browser::lesson_text(POISON));
    let mut tab = make_lesson(title);
    tab.reload();
    assert_eq!(tab.lesson(), None);
    assert_eq!(tab.draft(true).title.get(Locale::En), title);
}

#[test]
fn the_edits_of_one_scenario_never_remove_another() {
    let mut tab = Tab::open(&format!("#s={POISON}&t=0"));
    let first = "topic a\nproducer p\nat 1s p sends A1\n";
    tab.run(first);
    for seed in 0..30 {
        tab.run(&format!("{}seed {seed}\n", own_scenario("Edited")));
    }

    let texts = recent_texts();
    assert!(texts.iter().any(|text| text == first));
    assert_eq!(texts.len(), 22);
}

#[test]
fn an_edit_of_the_presented_track_shows_at_once_and_after_a_reload() {
    let text = "track 2\nslide Welcome\nslide Old\nlesson C1\n";
    let key = store::add_track(text);
    let mut tab = Tab::open("#course");
    tab.open_track(Track::parse(text).unwrap(), Purpose::Present(1));
    let heading = |tab: &Tab| {
        let (course, index) = tab.app.teaching_context().course.unwrap();
        course.track.item_title(index, Locale::En)
    };

    store::change_track(&key, text, &text.replace("Old", "New"));
    tab.send(teaching::Request::Show(None));
    assert_eq!(heading(&tab), "New");

    store::update_track(&key, |track| drop(track.items.remove(0)));
    tab.reload();
    assert_eq!((heading(&tab), tab.slide().0), ("New".to_owned(), 1));
}
