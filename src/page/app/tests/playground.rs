//! The playground loses no work, and every way out of it has a way back.

use super::actions::link_to;
use super::browser::Tab;
use super::own_scenario;
use crate::app::focus_view::context::Request;
use crate::app::msg::{Msg, SettingMsg};
use crate::app::playground::context as playground;
use crate::app::screen::View;
use crate::app::setup::context as setup;
use crate::i18n::Locale;
use crate::lesson::stops::Stop;
use crate::playground::{Asked, Clients, Concern, Control, Question, fix};
use crate::teaching::clip::Caption;

fn sends(tab: &Tab) -> usize {
    tab.text().matches(" sends ").count()
}

fn with_two_sends(link: &str) -> Tab {
    let mut tab = Tab::open(link);
    tab.send_message("A");
    tab.send_message("A");
    tab
}

#[test]
fn undo_survives_a_reload_and_the_way_back_from_setup() {
    let mut tab = with_two_sends("#playground");
    tab.reload();
    tab.undo();
    assert_eq!(sends(&tab), 1);

    tab.send(setup::Request::ShowSetup);
    assert_eq!(tab.view(), View::Workbench);
    tab.back();
    assert_eq!(tab.view(), View::Diagram);
    tab.undo();
    assert_eq!(sends(&tab), 0);
}

#[test]
fn undo_and_reset_survive_a_reload_in_an_own_scenario() {
    let source = own_scenario("Mine").replace("beat 2s Mine begins.\nnote SECRET\n", "");
    let mut tab = with_two_sends(&format!("{}&t=5000", link_to(&source)));
    tab.reload();
    tab.undo();
    assert_eq!(sends(&tab), 2);

    tab.reload();
    tab.send(playground::Request::Reset);
    assert_eq!(*tab.text(), source);
}

#[test]
fn another_tab_continues_the_last_run_as_the_same_document() {
    let first = with_two_sends("#playground");
    let mut other = Tab::open("#playground");
    other.send(playground::Request::ContinueLastRun);
    assert_eq!(other.text(), first.text());
    assert_eq!(other.app.state.document.id, first.app.state.document.id);
}

#[test]
fn the_way_back_to_a_lesson_survives_a_reload_back_and_a_closed_tab() {
    const LESSON: &str = "core-02-message-groups";
    let leave = |tab: &mut Tab| {
        tab.send(Request::LeavePlayground);
        assert_eq!((tab.lesson(), tab.stop()), (Some(LESSON), Stop::Step(1)));
        assert!(!tab.app.play.is_playground());
    };

    let mut tab = Tab::open(&format!("#s={LESSON}&b=2"));
    tab.send(Request::WhatIf);
    tab.send_message("A");
    let link = tab.location().fragment.clone();
    tab.reload();
    leave(&mut tab);
    tab.back();
    assert!(tab.app.play.history().can_undo());
    leave(&mut tab);

    let mut other = Tab::open("#playground");
    other.send(playground::Request::ContinueLastRun);
    leave(&mut other);
    leave(&mut Tab::open(&link));
}

#[test]
fn a_ready_question_has_its_answer_after_a_switch_of_the_clients_and_in_its_clip() {
    for id in ["concurrent-listener", "poison-message", "consumer-crash"] {
        let mut tab = Tab::open("#playground");
        tab.send(playground::Request::Ask(Question::with_id(id).unwrap()));
        tab.control(Control::Clients(Clients::Grpc));
        tab.control(Control::Clients(Clients::Remoting));

        let asked = Asked::of(&tab.text()).expect(id);
        let end = (Stop::Outcome, asked.period.end);
        let caption = Caption::of(tab.app.play.scenario(), end, Locale::En).unwrap();
        assert_eq!(caption.heading, asked.answer(Locale::En).lead.replace('`', ""));
    }
}

#[test]
fn a_tried_fix_follows_the_language() {
    let mut tab = Tab::open("#what-if=concurrent-listener");
    let source = tab.text();
    let found = |locale| fix::find(&source, Concern::Disorder, 20_000, locale).unwrap().remove(0);
    tab.control(Control::Fix(found(Locale::En).into()));

    tab.reload();
    tab.send(Msg::Setting(SettingMsg::SetLocale(Locale::Zh)));
    let report = tab.app.playground_context().unwrap().report;
    assert_eq!(report.fix.as_deref(), Some(&found(Locale::Zh)));
}
