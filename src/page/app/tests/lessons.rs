//! A learner's place and answers.

use super::actions::link_to;
use super::browser::{Tab, lesson_text};
use super::{CRASH, POISON, RETRIES};
use crate::app::focus_view::context::Request;
use crate::app::msg::{Msg, QuizMsg};
use crate::lesson::progress::Progress;
use crate::lesson::resume::ResumePoint;
use crate::lesson::stops::Stop;

/// Answers the question of the poison message, and takes a hint.
fn answered() -> Tab {
    let mut tab = Tab::open(&format!("#s={POISON}&t=5000"));
    tab.send(Request::Answer(0, 1));
    tab.send(Request::Next);
    tab.send(Msg::Quiz(QuizMsg::MoreHints(0)));
    tab.rest();
    assert_eq!(kept(&tab), (5_800, Some(1), 1));
    tab
}

fn kept(tab: &Tab) -> (i64, Option<usize>, usize) {
    (tab.now(), tab.answer(), tab.app.play.answers().hints(0))
}

#[test]
fn a_reload_and_back_keep_the_time_the_answer_and_the_hints() {
    let mut tab = answered();
    tab.reload();
    assert_eq!(kept(&tab), (5_800, Some(1), 1));

    tab.choose(RETRIES);
    assert_eq!(kept(&tab), (0, None, 0));
    tab.back();
    assert_eq!(kept(&tab), (5_800, Some(1), 1));
}

#[test]
fn each_lesson_keeps_its_place() {
    let mut tab = answered();
    tab.choose(CRASH);
    tab.next();
    tab.next();
    let stop = tab.stop();
    assert_ne!(stop, Stop::Intro);

    let mut tab = Tab::open("#course");
    tab.choose(POISON);
    assert_eq!(kept(&tab), (5_800, Some(1), 1));
    tab.choose(CRASH);
    assert_eq!(tab.stop(), stop);
}

#[test]
fn another_tab_keeps_the_answer_unless_it_opens_the_question() {
    let address = answered().location().fragment.clone();
    assert_eq!(Tab::open(&address).answer(), Some(1));
    assert_eq!(ResumePoint::of(POISON).unwrap().answers.answer(0), Some(1));
    assert_eq!(Tab::open(&format!("#s={POISON}&t=5000")).answer(), None);
}

#[test]
fn a_scenario_with_the_title_of_a_lesson_leaves_the_place_in_the_course() {
    let mut tab = Tab::open(&format!("#s={CRASH}&b=2"));
    let title = lesson_text(POISON).lines().next().unwrap();
    let own = format!("{title}\ntopic t\nproducer p1\nat 1s p1 sends A1\n");

    tab.run(&own);
    assert_eq!(tab.lesson(), None);
    assert_eq!(Tab::open(&link_to(&own)).lesson(), None);
    assert_eq!(ResumePoint::suggested(&Progress::load()).unwrap().place.lesson.id, CRASH);
}

#[test]
fn a_double_click_stops_at_the_question_the_exercise_and_the_takeaway() {
    // Each click can be the first of a double click: at rest, or during the way to a stop.
    for is_moving in [false, true] {
        let mut tab = Tab::open(&format!("#s={CRASH}&t=0"));
        let mut rests = Vec::new();
        while tab.lesson() == Some(CRASH) {
            tab.send(Request::Next);
            if is_moving && tab.app.play.destination_ms().is_some() {
                tab.send(Request::Next);
            }
            tab.send(Request::NextAgain);
            if tab.app.play.destination_ms().is_none() {
                rests.push((tab.stop(), tab.app.focus_view().has_task));
            }
        }

        assert!(rests.contains(&(Stop::Question(0), false)), "{rests:?}");
        assert!(rests.iter().any(|(_, has_task)| *has_task), "{rests:?}");
        assert!(rests.contains(&(Stop::Takeaway, false)), "{rests:?}");
    }
}
