//! Presentations and participants' lists through reloads, detours and Back.

use lockstep_scenario::{SetupItem, SetupKey};

use super::browser::Tab;
use super::{SECRET, own_scenario};
use crate::app::address::encode;
use crate::app::focus_view::context as focus_view;
use crate::app::teaching::context::{Dialog, Purpose, Request};
use crate::i18n::Locale;
use crate::playground::Control;
use crate::sample::sample;
use crate::teaching::track::{Content, Item, Track};

const TRACK: &str = "90-minute-hands-on";
const STEP: usize = 4;
const FIX: usize = 10;
const CHALLENGE: usize = 21;
const LAST: usize = 121;

fn at_slide(number: usize) -> Tab {
    Tab::open(&format!("#track={TRACK}&slide={number}"))
}

fn notes(tab: &Tab) -> Vec<String> {
    let position = tab.app.teaching_context().position.unwrap();
    position.notes().into_iter().map(|note| note.en.clone()).collect()
}

fn assert_address(tab: &Tab, number: usize, suffix: &str) {
    assert_eq!(tab.location().fragment, format!("#track={TRACK}&slide={number}{suffix}"));
    assert_eq!(tab.slide().0, number);
}

fn open_challenge(tab: &mut Tab) {
    let (course, index) = tab.app.teaching_context().course.unwrap();
    let challenge = course.track.items[index].challenge().unwrap().clone();
    tab.send(Request::OpenTrackChallenge(challenge, 1));
}

#[test]
fn every_slide_survives_a_reload_with_its_notes() {
    let reloaded = Vec::from_iter(sample(1..CHALLENGE).chain(CHALLENGE..CHALLENGE + 2));
    let mut tab = at_slide(1);
    while tab.slide().0 < CHALLENGE + 2 {
        let before = (tab.slide(), notes(&tab), tab.location().clone(), tab.shown());
        if reloaded.contains(&tab.slide().0) {
            tab.reload();
            assert_eq!((tab.slide(), notes(&tab), tab.location().clone(), tab.shown()), before);
        }

        tab.next_slide();
        assert_ne!(*tab.location(), before.2);
    }
}

#[test]
fn a_fix_waits_for_the_next_press() {
    let mut tab = at_slide(FIX - 1);
    for (number, suffix) in [(FIX, ""), (FIX, "&fixed"), (FIX + 1, "")] {
        tab.next_slide();
        assert_address(&tab, number, suffix);
    }
}

#[test]
fn a_detour_survives_a_reload_with_the_notes_and_the_way_back() {
    for (number, suffix) in [(STEP, ""), (FIX, "&fixed"), (CHALLENGE, "")] {
        let mut tab = Tab::open(&format!("#track={TRACK}&slide={number}{suffix}"));
        let before = notes(&tab);
        if number == CHALLENGE {
            open_challenge(&mut tab);
        } else {
            tab.send(focus_view::Request::WhatIf);
        }
        let group = tab.app.play.data().session.world().shared.names.groups[0].name.clone();
        let listener = if number == FIX { "concurrent" } else { "orderly" };
        tab.control(Control::Set(SetupItem::Group(group), SetupKey::Listener, listener.into()));
        let changed = tab.text();

        tab.reload();
        assert_eq!((tab.text(), notes(&tab)), (changed, before), "{number}");
        tab.next_slide();
        assert_address(&tab, number, suffix);
        tab.next_slide();
        assert_address(&tab, number + 1, "");
    }
}

#[test]
fn a_lesson_outside_the_track_survives_a_reload_and_the_track_continues_after_it() {
    const OTHER: &str = "07-2-ticket-45m";
    let mut tab = at_slide(CHALLENGE - 1);
    tab.click(&format!("#s={OTHER}&b=1"));
    tab.rest();
    tab.reload();
    assert_eq!((tab.lesson(), &*tab.slide().1), (Some(OTHER), "step-1"));

    for _ in 0..20 {
        if tab.lesson() == Some(OTHER) && tab.slide().1 != "challenge" {
            tab.next_slide();
        }
    }
    assert_address(&tab, CHALLENGE, "");
}

#[test]
fn back_and_forward_lead_out_of_and_into_a_challenge() {
    let mut tab = at_slide(CHALLENGE);
    open_challenge(&mut tab);
    tab.back();
    assert_address(&tab, CHALLENGE, "");
    tab.forward();
    assert!(tab.app.play.is_playground());
    tab.send(focus_view::Request::LeavePlayground);
    assert_address(&tab, CHALLENGE, "");

    assert_address(&at_slide(999), LAST, "");
}

#[test]
fn the_address_of_an_own_track_has_no_notes_but_a_reload_has() {
    let mut track =
        Track::parse(&format!("track 2\n# {SECRET}\nslide Hello\nnote {SECRET}\n")).unwrap();
    track.add_own(Item::new(Content::own(&own_scenario("Mine")).unwrap()));
    let mut tab = Tab::open("#course");
    tab.open_track(track, Purpose::Present(0));

    let mut kinds = Vec::new();
    for _ in 0..3 {
        tab.reload();
        assert!(!tab.location().fragment.contains(SECRET), "{}", tab.location().fragment);
        kinds.extend((notes(&tab) == [SECRET]).then(|| tab.slide().1));
        tab.next_slide();
    }
    assert_eq!(kinds, ["text", "step-1"]);
}

#[test]
fn a_list_closes_on_back_and_leads_through_its_challenges() {
    let track = Track::parse("track 3\ntitle 团队日\nlesson C1\nchallenge 3\nlesson C2\n").unwrap();
    let link = format!("#track={}", encode(track.delivery(Locale::En).value()));
    let list = |tab: &Tab| match tab.app.teaching_context().dialog {
        Some(Dialog::List(Some(Ok(track)))) => Some(track),
        _ => None,
    };

    // The title is optional, and may be cut anywhere.
    for cut in 0..27 {
        assert_eq!(list(&Tab::open(&link[..link.len() - cut])).unwrap().items, track.items);
    }

    let mut tab = Tab::open("#course");
    tab.click(&link);
    tab.back();
    assert_eq!(list(&tab), None);
    tab.forward();
    tab.open_track(list(&tab).unwrap(), Purpose::Study(0));
    tab.send(focus_view::Request::GoTo(crate::lesson::stops::Stop::Takeaway));
    tab.send(focus_view::Request::Next);
    assert_eq!(tab.text(), track.items[1].challenge().unwrap().source.as_ref().into());
}

#[test]
fn closing_a_handout_returns_to_the_teachers_view() {
    let track = Track::built_in("workshop").unwrap();
    let mut tab = Tab::open("#course");
    tab.open_track(track.clone(), Purpose::Handout);
    tab.send(Request::CloseHandout);
    assert_eq!(tab.app.teaching_context().dialog, Some(Dialog::Track(track)));
}

#[test]
fn a_hosted_list_may_be_in_gbk_or_utf_16() {
    let text = "track 2\ntitle 顺序消息\nlesson C1\n";
    let title = b"\xcb\xb3\xd0\xf2\xcf\xfb\xcf\xa2";
    let gbk = [&b"track 2\ntitle "[..], title, b"\nlesson C1\n"].concat();
    let utf_16 =
        Vec::from_iter(format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes));

    for bytes in [gbk, utf_16] {
        let mut tab = Tab::open("#track=team.track");
        tab.send(Request::Listed("team.track".into(), Some(bytes.into())));

        let Some(Dialog::List(Some(Ok(track)))) = tab.app.teaching_context().dialog else {
            panic!("the list is not shown");
        };
        assert_eq!(track.title(Locale::En), "顺序消息");
    }
}
