//! The conditions of "Stop at", and the questions at which a lesson waits.

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::world::subject::Subject;

use super::Tab;
use crate::player::StopAt;

/// A concurrent consumer finishes A2 before A1.
const DISORDER: &str = "topic t 1 queue\ngroup g reads t concurrent, handles in 100ms\n\
    producer p1 selects by hash\nconsumer c1 in g\nat 0s A1 takes 2s\nat 3s p1 sends A1 A2\nrun until 20s\n";

/// Opens [`DISORDER`] in the workbench: once in passages, and once at a fixed speed.
fn workbenches(stop: StopAt) -> [Tab; 2] {
    [1.0, 5.0].map(|speed| {
        let mut tab = Tab::open("", DISORDER);
        tab.player.set_workbench(true);
        tab.player.set_playground_speed(speed);
        tab.player.set_stop(stop);
        tab
    })
}

#[test]
fn the_workbench_pauses_at_the_event_of_the_first_violation() {
    for mut tab in workbenches(StopAt::FirstViolation) {
        tab.play_until_paused();

        let session = &tab.player.data().session;
        assert_eq!(session.event(), session.violations()[0].event);
    }
}

#[test]
fn the_workbench_pauses_at_a_bookmark() {
    for mut tab in workbenches(StopAt::Bookmark) {
        tab.player.jump_to(4_200);
        tab.player.toggle_bookmark();
        tab.player.jump_to(0);

        tab.play_until_paused();
        assert_eq!(tab.player.now(), 4_200);
    }
}

#[test]
fn the_workbench_pauses_at_the_next_event_of_the_selection() {
    for mut tab in workbenches(StopAt::Selected) {
        tab.player.jump_to(4_000);
        tab.viewer.selection[0] = Some(Subject::Message(MsgId(0)));

        tab.play_until_paused();
        assert_eq!(tab.player.now(), 5_000);
    }
}

#[test]
fn outside_the_workbench_the_playground_pauses_only_at_its_end() {
    let mut tab = Tab::open("", DISORDER);
    tab.play_until_paused();

    assert!(!tab.player.data().session.violations().is_empty());
    assert_eq!(tab.player.now(), 20_000);
}

#[test]
fn a_lesson_waits_at_a_question_until_it_is_answered() {
    for speed in [crate::run::guide::GUIDED, 5.0] {
        let mut tab = Tab::lesson("core-07");
        let asked_ms = tab.player.scenario().program.asks[0].at_ms;
        tab.player.set_speed(speed);

        tab.play_until_paused();
        assert_eq!(tab.player.now(), asked_ms);
        assert_eq!(tab.player.asked(), Some(0));

        tab.player.answers_mut().give(0, 0);
        assert_eq!(tab.player.asked(), None);
        tab.play_until_paused();
        assert!(tab.player.now() > asked_ms);
    }
}

#[test]
fn an_embed_plays_past_questions() {
    let mut tab = Tab::lesson("core-07");
    tab.player.embed();

    tab.play_until_paused();
    assert_eq!(tab.player.now(), tab.player.until_ms());
}
