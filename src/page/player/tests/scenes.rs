//! The scenes of the first screen, and their tour.

use std::rc::Rc;

use lockstep_scenario::{Evidence, State, achieved, check, missing_translations, parse, play};

use super::{FRAME_MS, Tab, player};
use crate::diagram::layout::Picture;
use crate::diagram::tests::{Fixture, LAPTOP, assert_texts, texts};
use crate::i18n::Locale;
use crate::lesson::catalogue::LessonPosition;
use crate::lesson::scenes::{Phase, SCENES, SceneId, Tour};
use crate::lesson::stops::Stop;
use crate::player::Player;

const OUTCOME_WITHIN_MS: f64 = 5_000.0;

pub(super) fn all_scenes() -> impl Iterator<Item = SceneId> {
    (0..SCENES.len())
        .flat_map(|index| [false, true].map(|is_switched| SceneId { index, is_switched }))
}

fn open(scene: SceneId) -> Tab {
    Tab::of(player(Rc::new(scene.scenario())))
}

fn tour() -> Tab {
    let mut tab = open(SceneId::default());
    tab.player.enter_scene();
    tab.player.start_tour();
    tab
}

fn state(player: &Player) -> (usize, Phase) {
    let welcome = player.welcome().unwrap();
    (welcome.scene.index, welcome.phase)
}

#[test]
fn each_scene_meets_its_expectations_and_reaches_its_goal_only_when_switched() {
    for scene in all_scenes() {
        let scenario = scene.scenario();
        let program = &scenario.program;
        let session = play(program);
        let evidence = Evidence::of(&session, program.until_ms, true);

        assert_eq!(achieved(&program.goals[0], &evidence), scene.is_switched, "{scene:?}");

        let verdicts = check(program, &evidence);
        let all_hold = verdicts.iter().all(|verdict| verdict.finding.state == State::Holds);
        assert_eq!(all_hold, !scene.is_switched, "{scene:?}");
    }
}

#[test]
fn each_scene_is_translated_and_has_its_name_and_its_lesson() {
    for (index, file) in SCENES.iter().enumerate() {
        let scenario = SceneId::new(index).scenario();
        let title = &scenario.program.title;

        assert_eq!(missing_translations(&parse(file.source).scenario), []);
        assert_eq!((&*title.en, title.zh.as_deref().unwrap()), file.name);
        assert!(LessonPosition::of(file.lesson).is_some_and(|place| place.is_core()));
    }
}

#[test]
fn each_scene_moves_at_once_and_reaches_its_outcome_in_its_time() {
    for scene in all_scenes() {
        let mut tab = open(scene);
        tab.player.play_scene();

        let real_ms = tab.watch_while(|player| state(player).1 == Phase::Started);
        let most_ms = scene.file().real_ms + 3.0 * FRAME_MS;
        assert!((2_000.0..most_ms).contains(&real_ms), "{scene:?} {real_ms}");
        assert_eq!(state(&tab.player), (scene.index, Phase::Ended));
        assert!(!tab.player.is_playing());
    }

    let mut tab = tour();
    let is_still = |player: &Player| player.motion().is_none_or(|now| now.legs().is_empty());
    assert!(tab.watch_while(is_still) <= 2.0 * FRAME_MS);
}

#[test]
fn the_order_is_broken_at_the_outcome_of_the_first_scene() {
    let mut tab = tour();
    tab.watch(OUTCOME_WITHIN_MS);

    assert_eq!(state(&tab.player), (0, Phase::Ended));
    let run = tab.player.data();
    let rows = run.processed.rows(run.session.world(), lockstep_sim::base::ids::GroupId(0), 0);
    assert!(rows[0].is_order_broken());
}

#[test]
fn the_tour_shows_all_outcomes_within_a_minute_and_then_stays() {
    let mut tab = tour();
    for index in 0..SCENES.len() {
        tab.watch_while(|player| state(player) != (index, Phase::Ended));
    }
    assert!(tab.real_ms < 60_000.0);

    tab.watch(20_000.0);
    assert_eq!(state(&tab.player), (SCENES.len() - 1, Phase::Ended));
    assert_eq!(tab.player.welcome().unwrap().tour, Tour::Over);
    assert!(!tab.player.is_animating());
}

#[test]
fn locks_and_delays_end_on_their_answers() {
    let outcome = |index| {
        let mut fixture = Fixture::of(SceneId::new(index).scenario());
        let at_ms = fixture.scenario.program.steps[1].at_ms;
        let (scene, cue) = fixture.scene((Stop::Step(1), at_ms), Locale::En);
        texts(&Picture::of(&scene, &cue, LAPTOP, Locale::En))
    };

    assert_texts(&outcome(2), &["held by c2", "Serves q0"], &["lock refused"]);
    assert_texts(&outcome(4), &["timeout before paid", "Level 3 · 10s", "3m"], &["SCHEDULE", "4m"]);
}

#[test]
fn a_held_tour_finishes_its_scene_and_goes_on_once_released() {
    let mut tab = tour();
    tab.player.hold_tour(true);
    tab.watch(20_000.0);
    assert_eq!(state(&tab.player), (0, Phase::Ended));

    tab.player.hold_tour(false);
    assert!(tab.watch_while(|player| state(player).0 == 0) < 5_000.0);
}

#[test]
fn an_input_lets_the_scene_finish_and_no_other_follow() {
    let mut tab = tour();
    tab.watch(1_000.0);
    tab.player.end_tour();

    tab.watch(20_000.0);
    assert_eq!(state(&tab.player), (0, Phase::Ended));
}

#[test]
fn a_scene_with_a_button_waits_for_it() {
    let index = SCENES.iter().position(|file| file.has_button).unwrap();
    let mut tab = open(SceneId::new(index));
    tab.player.enter_scene();

    tab.watch(20_000.0);
    assert_eq!(state(&tab.player), (index, Phase::Waiting));
}

#[test]
fn a_paused_tour_goes_on_where_it_was() {
    let mut tab = tour();
    tab.watch(1_000.0);
    tab.player.toggle_tour();
    let position_ms = |tab: &Tab| tab.player.playhead().unwrap().position_ms;
    let paused_ms = position_ms(&tab);

    tab.watch(20_000.0);
    assert_eq!(position_ms(&tab), paused_ms);

    tab.player.toggle_tour();
    assert!(tab.watch_while(|player| state(player).0 == 0) < 8_000.0);
}
