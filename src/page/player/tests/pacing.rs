//! The choice of the pacing, and what the clock waits for in each.

use lockstep_view::compare::Side;

use super::{FRAME_MS, Tab, shop_command};
use crate::diagram::tests::LESSONS;
use crate::lesson::stops::Stop;
use crate::player::StopAt;
use crate::player::{Pacing, Player, session};
use crate::playground::{STARTER, STARTER_READY_MS};
use crate::run::guide::{GUIDED, reading_ms};

const LESSON: &str = "01-1";

fn is_at_rest(player: &Player) -> bool {
    player.playhead().is_none()
}

#[test]
fn a_lesson_is_guided_and_a_scenario_without_steps_is_live() {
    assert_eq!(Tab::lesson(LESSON).player.pacing(), Pacing::Guided);

    let mut plain = Tab::open("", STARTER).player;
    plain.end_animation();
    assert_eq!(plain.pacing(), Pacing::Live);

    plain.set_presented(true);
    assert_eq!(plain.pacing(), Pacing::Fixed);
}

#[test]
fn a_lesson_that_continues_in_the_playground_is_live() {
    let mut player = Tab::lesson(LESSON).player;
    player.set_playground(true);
    assert_eq!(player.pacing(), Pacing::Live);

    player.set_playground(false);
    assert_eq!(player.pacing(), Pacing::Guided);
}

#[test]
fn the_tab_remembers_the_pacing_of_lessons_but_not_the_speed_of_the_playground() {
    Tab::shop().player.set_playground_speed(5.0);
    assert_eq!(Tab::lesson(LESSON).player.pacing(), Pacing::Guided);

    Tab::lesson(LESSON).player.set_speed(2.0);
    assert_eq!(Tab::lesson("07-1").player.pacing(), Pacing::Fixed);

    Tab::lesson(LESSON).player.set_speed(GUIDED);
    assert_eq!(Tab::lesson("07-1").player.pacing(), Pacing::Guided);
    assert_eq!(Tab::shop().player.pacing(), Pacing::Live);
}

#[test]
fn at_a_fixed_speed_the_clock_follows_real_time() {
    let mut tab = Tab::lesson(LESSON);
    tab.player.set_stop(StopAt::Never);
    tab.player.set_speed(2.0);
    tab.player.play();
    tab.frame();

    tab.watch(100.0 * FRAME_MS);
    assert_eq!(tab.player.now(), 3_200);
}

#[test]
fn guided_pacing_waits_at_each_step_while_its_caption_is_read() {
    let mut tab = Tab::lesson(LESSON);
    tab.player.set_stop(StopAt::Never);
    tab.player.play();
    tab.watch_while(is_at_rest);

    let steps = tab.player.scenario().program.steps.clone();
    for step in steps.iter().filter(|step| step.at_ms > 0).take(3) {
        tab.watch_while(|player| !is_at_rest(player));
        assert_eq!(tab.player.now(), step.at_ms);

        let waited_ms = tab.watch_while(is_at_rest);
        let late_ms = waited_ms - reading_ms(&step.text.en);
        assert!((0.0..=2.0 * FRAME_MS).contains(&late_ms), "{late_ms} at {}", step.at_ms);
    }
}

#[test]
fn play_after_a_pause_does_not_wait_for_the_caption() {
    let mut tab = Tab::lesson(LESSON);
    tab.player.read_along();
    tab.play_until_paused();
    assert!(tab.player.step().is_some());

    tab.player.play();
    assert_eq!(tab.watch_while(is_at_rest), FRAME_MS);
}

#[test]
fn next_reaches_every_step_of_every_lesson_within_a_quarter_of_a_minute() {
    for (id, text) in LESSONS {
        let mut tab = Tab::open(id, text);
        tab.player.set_stop(StopAt::Never);

        for step in tab.player.scenario().program.steps.clone() {
            if step.at_ms > tab.player.now() {
                tab.player.play_stretch(false);
            }
            let took_ms = tab.watch_while(Player::is_playing);

            assert_eq!(tab.player.now(), step.at_ms, "{id}");
            assert!(took_ms < 15_000.0, "{id}: {took_ms} ms to the step at {}", step.at_ms);
        }
    }
}

#[test]
fn a_caption_stays_until_the_passage_to_the_next_has_ended() {
    let mut tab = Tab::lesson(LESSON);
    let [from_ms, to_ms] = [0, 1].map(|step| tab.player.scenario().program.steps[step].at_ms);
    tab.player.jump_to(from_ms);
    tab.player.play_to(Stop::Step(0), (Stop::Step(1), to_ms));

    tab.watch_while(|player| player.caption_ms() == from_ms);
    assert!(is_at_rest(&tab.player));
    assert_eq!(tab.player.caption_ms(), to_ms);
}

/// Sends a message in the playground, and returns the virtual time that passes in the next 480 ms.
fn time_after_send(mut tab: Tab) -> i64 {
    tab.player.act(Side::First, &[shop_command("p1 sends A1")]);
    tab.player.animate_action(true);
    let sent_ms = tab.player.now();

    tab.frame();
    tab.watch(480.0);
    tab.player.now() - sent_ms
}

#[test]
fn the_playground_holds_its_clock_while_a_message_travels() {
    assert_eq!(time_after_send(Tab::shop()), 0);
}

#[test]
fn under_traffic_or_at_another_speed_the_playground_waits_for_nothing() {
    let mut busy = Tab::shop();
    busy.player.set_traffic(true);
    assert_eq!(time_after_send(busy), 480);

    let mut fast = Tab::shop();
    fast.player.set_playground_speed(2.0);
    assert_eq!(time_after_send(fast), 960);
}

#[test]
fn between_passages_the_playground_runs_in_real_time() {
    let mut tab = Tab::shop();
    tab.player.play();
    tab.frame();

    tab.watch(1_600.0);
    assert_eq!(tab.player.now(), STARTER_READY_MS + 1_600);
}

#[test]
fn a_card_lets_the_picture_come_to_rest_while_the_clock_stands() {
    let mut tab = Tab::shop();
    tab.player.act(Side::First, &[shop_command("p1 sends A1")]);
    tab.watch(100.0);
    let now_ms = tab.player.now();

    tab.player.pause_at_rest();
    let took_ms = tab.watch_while(|player| !is_at_rest(player));
    assert!((100.0..600.0).contains(&took_ms), "{took_ms}");
    assert_eq!(tab.player.now(), now_ms);
}

#[test]
fn both_runs_of_a_comparison_follow_one_clock() {
    let mut tab = Tab::shop();
    let scenario = tab.player.scenario().clone();
    tab.player.put_beside(scenario.clone(), session(&scenario));
    assert_eq!(tab.player.pacing(), Pacing::Fixed);

    tab.player.play();
    tab.watch(30_000.0);
    let [first, second] = Side::BOTH.map(|side| tab.player.handle(side).read().session.hash());
    assert_eq!(first, second);
    assert!(tab.player.data().session.world().now_ms() > 20_000);
}
