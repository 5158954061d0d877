//! The trail, which animates steps and runs at a fixed speed.

use std::collections::BTreeSet;

use lockstep_analysis::explain::Run;
use lockstep_view::itinerary::{Leg, Station, waves_through_caches};

use super::Tab;
use crate::player::Player;
use crate::player::{StepSize, StopAt};

/// The time by which the diagram may be behind the clock at a fixed speed.
const MAX_LAG_MS: i64 = 500;

impl Tab {
    fn at_speed(mut self, speed: f64) -> Self {
        self.player.set_stop(StopAt::Never);
        self.player.set_speed(speed);
        self
    }

    /// Plays one frame, and returns the legs whose tokens arrive in it.
    fn arrivals(&mut self) -> Vec<Leg> {
        self.frame();

        let run = self.player.data();
        let Some(travel) = run.trail().travel() else { return Vec::new() };
        assert_eq!(travel.before.event(), travel.wave.before_event);
        assert_eq!(travel.after.event(), travel.wave.after_event);

        if travel.progress >= 1.0 { travel.wave.legs.clone() } else { Vec::new() }
    }
}

fn all_legs(player: &Player) -> Vec<Leg> {
    let run = player.data();
    let waves = waves_through_caches(&Run::of(&run.session, &run.fact_index()), 0, None);
    waves.into_iter().flat_map(|wave| wave.legs).collect()
}

#[test]
fn every_leg_is_shown_with_every_step_size() {
    for id in ["01-1", "05-1", "06-1", "07-3"] {
        for size in [StepSize::Event, StepSize::Decision, StepSize::LessonStep] {
            let mut tab = Tab::lesson(id).at_speed(1.0);
            let until_ms = tab.player.until_ms();
            tab.frame();

            let mut shown = Vec::new();
            while tab.player.data().session.next_event_at().is_some_and(|at_ms| at_ms <= until_ms) {
                tab.player.forward(size);
                tab.player.animate_step();
                while tab.player.diagram_ms().is_some() {
                    shown.extend(tab.arrivals());
                }
            }

            assert!(shown.len() > 20, "{id}");

            // A step can end between a pull and its call, and the message then waits in the cache.
            let all = all_legs(&tab.player);
            shown.retain(|leg| all.contains(leg) || !matches!(leg.to, Station::Cache { .. }));
            assert_eq!(shown, all, "{id}, {size:?}");
        }
    }
}

#[test]
fn a_fixed_speed_shows_every_leg_of_a_light_load_and_flow_for_a_fast_one() {
    for (speed, travels) in [(1.0, true), (20.0, false)] {
        let mut tab = Tab::lesson("01-1").at_speed(speed);
        tab.player.play();

        let mut shown = Vec::new();
        let mut has_flow = false;
        while tab.player.is_playing() {
            shown.extend(tab.arrivals());
            has_flow |= !tab.player.data().trail().flow().is_empty();
        }

        assert_eq!(has_flow, !travels);
        assert_eq!(shown, if travels { all_legs(&tab.player) } else { Vec::new() });
    }
}

#[test]
fn a_step_back_ends_the_animation() {
    let mut player = Tab::lesson("01-1").player;
    player.seek_time(3_000);
    player.animate_step();
    assert!(player.diagram_ms().is_some());

    player.back(StepSize::Event);
    player.prepare_render(lockstep_view::compare::Side::First);
    assert_eq!(player.diagram_ms(), None);
}

#[test]
fn at_a_fixed_speed_the_diagram_is_at_most_half_a_second_behind() {
    for id in ["01-1", "04-1", "05-1", "07-3"] {
        let mut tab = Tab::lesson(id).at_speed(1.0);
        tab.player.play();

        let mut lags = Vec::new();
        while tab.player.is_playing() && tab.player.now() < 30_000 {
            tab.frame();
            lags.extend(tab.player.diagram_ms().map(|diagram_ms| tab.player.now() - diagram_ms));
        }

        let longest_ms = lags.into_iter().max().unwrap();
        assert!(longest_ms <= MAX_LAG_MS, "{id}: {longest_ms} ms behind");
    }
}

#[test]
fn under_a_sustained_load_a_wave_lasts_long_enough_to_be_seen() {
    let source = "topic t FIFO 12 queues\ngroup g reads t orderly, handles in 400ms\n\
        producer p selects by hash\nconsumer c in g\n\
        at 2s p sends 200 messages over 60 groups, 20 a second\n";
    let mut tab = Tab::open("", source);
    tab.player.set_traffic(true);
    tab.player.play();
    tab.watch(6_000.0);

    let mut waves = BTreeSet::new();
    while tab.real_ms < 9_000.0 {
        tab.frame();
        if let Some(travel) = tab.player.data().trail().travel() {
            assert!(tab.player.now() - travel.wave.at_ms <= MAX_LAG_MS);
            waves.insert(travel.wave.before_event);
        }
    }
    assert!((5..=12).contains(&waves.len()), "{} waves in 3 s", waves.len());
}
