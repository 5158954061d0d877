//! The trail and guided pacing, driven frame by frame as the page drives them.

use lockstep::state::guide::{reading_ms, Guide};
use lockstep::state::trail::{Pace, Trail};
use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::Program;
use lockstep_sim::session::Session;
use lockstep_view::itinerary::{waves_until_processed, Leg};

use crate::support::{program, texts};

const FRAME_MS: f64 = 16.0;

fn lesson(id: &str) -> Program {
    let (name, text) = texts("www/lessons").into_iter().find(|(n, _)| n.starts_with(id)).unwrap();
    program(&name, &text).unwrap()
}

/// A session with its trail, and the legs that were shown arriving.
struct Player {
    session: Session,
    trail: Trail,
    shown: Vec<Leg>,
    real_ms: f64,
}

impl Player {
    fn new(program: &Program) -> Self {
        let session = Session::new(program.seed, program.model.clone(), program.journal());
        Self { session, trail: Trail::default(), shown: Vec::new(), real_ms: 0.0 }
    }

    fn frame(&mut self, pace: Pace) {
        self.real_ms += FRAME_MS;
        self.trail.advance(&self.session, FRAME_MS);
        let session = &self.session;
        self.trail.follow(session, || Box::new(FactIndex::of(session.facts())), pace);
        if let Some(travel) = self.trail.travel() {
            assert_eq!(travel.before.event(), travel.wave.before_event);
            assert_eq!(travel.after.event(), travel.wave.after_event);
            if travel.progress >= 1.0 {
                self.shown.extend(&travel.wave.legs);
            }
        }
    }

    fn settle(&mut self, pace: Pace) {
        self.frame(pace);
        while self.trail.travel().is_some() {
            self.frame(pace);
        }
    }

    fn all_legs(&self) -> Vec<Leg> {
        let index = FactIndex::of(self.session.facts());
        let waves = waves_until_processed(&Run::of(&self.session, &index), 0, None);
        waves.into_iter().flat_map(|w| w.legs).collect()
    }

    /// Plays from `from_ms` to `end_ms` with guided pacing. Returns the idle times marked as skipped.
    fn guided(&mut self, from_ms: i64, end_ms: i64) -> Vec<i64> {
        let (mut guide, mut now_ms, mut skipped) = (Guide::default(), from_ms as f64, Vec::new());
        while now_ms < end_ms as f64 {
            now_ms = guide.advance(&[&self.session], now_ms, FRAME_MS, end_ms);
            skipped.extend(guide.skipping_ms());
            self.session.run_until(now_ms as i64);
            self.settle(guide.pace());
        }
        skipped.dedup();
        skipped
    }
}

#[test]
fn every_leg_is_shown_with_every_step_size() {
    for id in ["01-1", "05-1", "06-1", "07-3"] {
        let program = lesson(id);
        for events in [1, 7, 60] {
            let mut player = Player::new(&program);
            while player.session.next_event_at().is_some_and(|at_ms| at_ms <= program.until_ms) {
                player.session.seek_event(player.session.event() + events);
                player.settle(Pace::Step);
            }
            assert!(player.shown.len() > 20, "{id}");
            assert_eq!(player.shown, player.all_legs(), "{id}, {events} events a step");
        }
    }
}

#[test]
fn a_fixed_speed_shows_every_leg_of_a_light_load_and_flow_for_a_fast_one() {
    let program = lesson("01-1");
    for (speed, travels) in [(1.0, true), (20.0, false)] {
        let mut player = Player::new(&program);
        let mut has_flow = false;
        while player.real_ms * speed < program.until_ms as f64 {
            player.session.run_until((player.real_ms * speed) as i64);
            player.frame(Pace::Fixed(speed));
            has_flow |= !player.trail.flow().is_empty();
        }
        assert_eq!(has_flow, !travels);
        assert_eq!(player.shown, if travels { player.all_legs() } else { Vec::new() });
    }
}

#[test]
fn a_seek_ends_the_animation() {
    let mut player = Player::new(&lesson("01-1"));
    player.session.run_until(3_000);
    player.frame(Pace::Step);
    assert!(player.trail.travel().is_some());
    player.session.back();
    player.trail.sync(&player.session);
    assert!(player.trail.travel().is_none());
}

#[test]
fn guided_pacing_reaches_every_step_of_every_lesson_within_a_minute() {
    for (name, text) in texts("www/lessons") {
        let program = program(&name, &text).unwrap();
        let mut player = Player::new(&program);
        let mut from_ms = 0;
        for beat in &program.beats {
            let started_ms = player.real_ms;
            player.guided(from_ms, beat.at_ms);
            let took_ms = player.real_ms - started_ms;
            assert!(took_ms < 60_000.0, "{name}: {took_ms} ms to the step at {}", beat.at_ms);
            from_ms = beat.at_ms;
        }
    }
}

#[test]
fn guided_pacing_marks_idle_time_and_shows_every_leg() {
    let mut player = Player::new(&lesson("07-1"));
    player.guided(0, 300_000);
    assert_eq!(player.guided(300_000, 1_803_000).last(), Some(&1_503_000));
    assert_eq!(player.shown, player.all_legs());
}

#[test]
fn a_caption_holds_the_clock_for_its_reading_time() {
    assert_eq!(reading_ms("A1 goes to q0."), 1_800.0);
    assert_eq!(reading_ms("A1 进入 q0。"), 1_780.0);
    let player = Player::new(&lesson("01-1"));
    let mut guide = Guide::default();
    guide.read("A1 goes to q0.");
    let held = (0..).take_while(|_| guide.advance(&[&player.session], 0.0, 100.0, 1_000) == 0.0);
    assert_eq!(held.count(), 18);
}

#[test]
fn at_a_fixed_speed_the_stage_is_at_most_half_a_second_behind() {
    for id in ["01-1", "04-1", "05-1", "07-3"] {
        let program = lesson(id);
        let mut player = Player::new(&program);
        let mut waves = 0;
        while player.real_ms < program.until_ms.min(30_000) as f64 {
            let now_ms = player.real_ms as i64;
            player.session.run_until(now_ms);
            player.frame(Pace::Fixed(1.0));
            if let Some(travel) = player.trail.travel() {
                waves += 1;
                let lag_ms = now_ms - travel.wave.at_ms;
                assert!(lag_ms <= 500, "{id}: {lag_ms} ms behind at {now_ms}");
            }
        }
        assert!(waves > 0, "{id}");
    }
}

#[test]
fn under_a_sustained_load_a_wave_lasts_long_enough_to_be_seen() {
    let source = "topic t FIFO 12 queues\ngroup g reads t orderly, handles in 400ms\n\
        producer p selects by hash\nconsumer c in g\n\
        at 2s p sends 200 messages over 60 groups, 20 a second\n";
    let mut player = Player::new(&program("load", source).unwrap());
    let mut waves = std::collections::BTreeSet::new();
    while player.real_ms < 9_000.0 {
        player.session.run_until(player.real_ms as i64);
        player.frame(Pace::Fixed(1.0));
        if let Some(travel) = player.trail.travel().filter(|_| player.real_ms >= 6_000.0) {
            assert!(player.real_ms - travel.wave.at_ms as f64 <= 500.0);
            waves.insert(travel.wave.before_event);
        }
    }
    assert!((5..=12).contains(&waves.len()), "{} waves in 3 s", waves.len());
}
