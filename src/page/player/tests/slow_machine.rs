//! A machine on which every time slice ends after its first unit of work.

use std::cell::Cell;

use super::Tab;
use crate::base::slice::FIRST_SLICE_MS;
use crate::player::Player;
use crate::player::StopAt;

const LESSON: &str = "05-1";

thread_local! {
    static REAL_MS: Cell<f64> = const { Cell::new(0.0) };
}

fn slow_time() -> f64 {
    REAL_MS.replace(REAL_MS.get() + FIRST_SLICE_MS)
}

fn slow_tab() -> Tab {
    let scenario = Tab::lesson(LESSON).player.scenario().clone();
    Tab::of(Player::new(scenario, slow_time))
}

fn hash_at(at_ms: i64) -> u64 {
    let mut player = Tab::lesson(LESSON).player;
    player.seek_time(at_ms);

    player.data().session.hash()
}

#[test]
fn a_seek_takes_many_frames_and_arrives_at_the_same_state() {
    let mut tab = slow_tab();
    tab.player.seek_time(10_000);
    assert!(tab.player.shown_ms() < 10_000.0);

    tab.watch_while(Player::is_seeking);
    assert_eq!(tab.player.shown_ms(), 10_000.0);
    assert_eq!(tab.player.data().session.hash(), hash_at(10_000));
}

#[test]
fn a_cancelled_seek_rests_at_the_end_of_the_millisecond_that_it_has_reached() {
    let mut tab = slow_tab();
    tab.player.seek_time(10_000);
    tab.watch_while(|player| player.shown_ms() < 1_000.0);

    tab.player.cancel_seek();
    tab.watch_while(Player::is_seeking);
    assert!((1_000..10_000).contains(&tab.player.now()));
    assert_eq!(tab.player.data().session.hash(), hash_at(tab.player.now()));
}

#[test]
fn the_clock_waits_for_the_events_that_do_not_fit_in_a_frame() {
    let mut tab = slow_tab();
    tab.player.set_stop(StopAt::Never);
    tab.player.set_speed(1_000.0);
    tab.player.play();

    tab.watch_while(|player| {
        let next_ms = player.data().session.next_event_at();
        assert!(next_ms.is_none_or(|next_ms| next_ms >= player.now()));
        player.is_playing() || player.is_seeking()
    });
    assert_eq!(tab.player.data().session.hash(), hash_at(tab.player.until_ms()));
}
