//! The frames of the playground, in which the user acts while passages play.

use std::rc::Rc;

use fastrand::Rng;
use lockstep_sim::base::ids::{GroupId, Ms, ProducerId};
use lockstep_sim::protocol::command::Command;
use lockstep_view::actions::ActionTarget;
use lockstep_view::compare::Side;

use super::film::Film;
use super::frames::Frame;
use super::invariants::{Shot, Violation, short_lines, undrawn_in_line};
use super::{VIEWER, shop_command};
use crate::base::clock::LONGEST_FRAME_MS;
use crate::diagram::layout::{Anchor, Viewport};
use crate::diagram::motion::{Cause, Drawing};
use crate::diagram::tests::{Fixture, PLAYGROUND_VIEWPORTS, playground_cue, rules};
use crate::lesson::stops::Stop;
use crate::player::{Pacing, session};
use crate::playground::{Clients, Question, STARTER, STARTER_READY_MS};
use crate::run::motion::{Kind, Playhead, Request};
use crate::sample::share;

const LAPTOP: Viewport = PLAYGROUND_VIEWPORTS[1];
/// A real time that changes no picture, but that rounding does not lose.
const INSTANT_MS: f64 = 1e-6;
/// The motions that are played of a ready question.
pub(super) const QUESTION_MOTIONS: usize = 200;

/// A playground that is played frame by frame, and the faults of those frames.
pub(super) struct Live {
    film: Film,
    viewport: Viewport,
    real_ms: f64,
    drawing: Drawing,
    /// The position at which `drawing` was made.
    drawn: Option<Playhead>,
    /// Each with the time that the clock showed.
    actions: Vec<(Ms, Command)>,
    /// The first decision of each motion that has been played.
    decisions: Vec<Kind>,
    motions: usize,
    faults: Vec<String>,
    /// `None` unless the invariants are checked.
    violations: Option<Vec<Violation>>,
}

impl Live {
    pub(super) fn new(source: &str, now_ms: Ms, viewport: Viewport) -> Self {
        let mut film = Film::of(Fixture::new(source));
        let start = (Stop::Outcome, now_ms);
        film.cue = film.fixture.open_playground();
        film.follow(start);
        film.player.set_playground(true);

        let drawing = film.at_rest(start, viewport);
        film.player.play();
        Self {
            film,
            viewport,
            real_ms: 0.0,
            drawing,
            drawn: None,
            actions: Vec::new(),
            decisions: Vec::new(),
            motions: 0,
            faults: Vec::new(),
            violations: None,
        }
    }

    fn now_ms(&self) -> Ms {
        self.film.player.now()
    }

    fn playhead(&self) -> Option<&Playhead> {
        self.film.player.playhead()
    }

    fn act(&mut self, statement: &str) {
        let command = shop_command(statement);
        self.actions.push((self.now_ms(), command.clone()));
        self.draw_at_rest();

        let Film { player, fixture, cue, .. } = &mut self.film;
        player.act(Side::First, &[command]);
        player.animate_action(statement.contains("sends"));
        (fixture.outline, *cue) = playground_cue(&fixture.scenario, &player.data().session);
        self.respond();
    }

    fn skip_to(&mut self, to_ms: Ms) {
        self.draw_at_rest();
        self.film.player.skip_to(to_ms);
        self.respond();
    }

    fn open_and_close_card(&mut self) {
        self.film.player.pause_at_rest();
        self.film.player.resume();
        self.respond();
    }

    /// Draws the response to a request, and plays the frame in which the player's time restarts.
    fn respond(&mut self) {
        self.draw();
        self.frame(0.0);
    }

    fn play(&mut self, real_ms: f64) {
        let end_ms = self.real_ms + real_ms;
        while self.real_ms < end_ms {
            self.frame(self.next_frame_ms().min(end_ms - self.real_ms));
        }
    }

    /// Plays without actions, for at most a number of motions.
    fn play_on(&mut self, motions: usize) {
        while self.film.player.is_playing() && self.now_ms() < 90_000 && self.motions < motions {
            self.frame(self.next_frame_ms());
        }
    }

    pub(super) fn violations(mut self, motions: usize) -> Vec<Violation> {
        self.violations = Some(Vec::new());
        self.play_on(motions);
        self.violations.unwrap()
    }

    fn finish_passage(&mut self) {
        while self.playhead().is_some() {
            self.frame(self.next_frame_ms());
        }
    }

    /// Returns the length of the longest frame that passes over no motion.
    fn next_frame_ms(&self) -> f64 {
        let Some(playhead) = self.playhead() else { return LONGEST_FRAME_MS };
        let left_ms = playhead.motion().unwrap().end_ms() - playhead.position_ms;

        // A passage hurries after an interruption.
        let rate = playhead.position_after(1.0) - playhead.position_ms;
        (left_ms / rate + INSTANT_MS).min(LONGEST_FRAME_MS)
    }

    fn frame(&mut self, passed_ms: f64) {
        // Drawing every frame between two passages would only take time.
        let player = &self.film.player;
        let may_start_passage = player.now() + passed_ms.ceil() as Ms >= player.gap.until_ms;
        if may_start_passage && player.pacing() == Pacing::Live {
            self.draw_at_rest();
        }

        self.real_ms += passed_ms;
        self.film.player.frame(self.real_ms, VIEWER);
        self.draw();
    }

    fn draw_at_rest(&mut self) {
        if self.playhead().is_none() {
            self.drawing = self.next_drawing();
        }
    }

    /// Returns the next drawing, without the signs and tokens that no passage has planned.
    fn next_drawing(&self) -> Drawing {
        let mut next = self.film.draw(&self.film.cue, self.viewport, Some(&self.drawing));
        let mut animations = std::mem::take(&mut next.animations);
        animations.retain(|animation| next.progress(animation.cause, 0.0).is_some());
        next.animations = animations;
        next
    }

    /// Draws a motion that has begun, or the rest after a passage, and compares that with the frame
    /// before.
    fn draw(&mut self) {
        let playhead = self.playhead().cloned();
        let position_ms = match (&playhead, &self.drawn) {
            (None, None) => return,
            (Some(new), Some(old)) if is_same_motion(new, old) => return,
            (Some(new), _) => new.position_ms,
            (None, Some(old)) => old.passage.duration_ms() + INSTANT_MS,
        };

        let next = self.next_drawing();
        let earlier = std::mem::replace(&mut self.drawing, next);
        let mut found =
            Frame::of(&self.drawing, position_ms).jumps_from(&Frame::of(&earlier, position_ms));

        if let Some(playhead) = &playhead {
            let motion = playhead.motion().unwrap();
            found.extend(self.film.untruths(&playhead.passage, motion, &self.drawing));
            found = found.iter().map(|fault| format!("{fault} in {:?}", motion.action)).collect();

            self.check_invariants(playhead, &earlier);
            self.decisions.extend(motion.decisions().first().map(|decision| decision.kind));
            self.motions += 1;
        }
        self.faults.extend(found);
        self.drawn = playhead;
    }

    fn check_invariants(&mut self, playhead: &Playhead, last: &Drawing) {
        let Some(found) = &mut self.violations else { return };
        let session = &self.film.player.data().session;
        let motion = playhead.motion().unwrap();

        found.extend(Shot { session, motion, drawing: &self.drawing, last }.violations());
        found.extend(undrawn_in_line(&self.film, playhead, &self.drawing));
        if self.drawn.is_none() {
            found.extend(short_lines(&self.film, &playhead.passage));
        }
    }

    /// Returns the faults, after checking that the same actions give the same run without passages.
    fn finish(self) -> Vec<String> {
        let mut plain = session(&self.film.fixture.scenario);
        for (at_ms, command) in &self.actions {
            plain.seek_time(*at_ms);
            plain.do_at(*at_ms, command.clone());
        }
        plain.seek_time(self.now_ms());

        assert_eq!(self.film.player.data().session.hash(), plain.hash());
        self.faults
    }

    fn travellers(&self) -> Vec<String> {
        let run = self.film.player.data();
        let shared = &run.session.world().shared;
        let causes = self.drawing.animations.iter().map(|animation| animation.cause);
        let mut labels: Vec<String> = causes
            .filter_map(|cause| match cause {
                Cause::Leg(leg) => Some(shared.label(leg.msg).to_string()),
                _ => None,
            })
            .collect();
        labels.dedup();
        labels
    }
}

fn is_same_motion(one: &Playhead, other: &Playhead) -> bool {
    Rc::ptr_eq(&one.passage, &other.passage) && one.index() == other.index()
}

#[test]
fn quick_sends_set_out_at_once_and_leave_no_backlog() {
    let mut live = Live::new(STARTER, STARTER_READY_MS, LAPTOP);
    for number in 1..=20 {
        live.act(&format!("p1 sends A{number}"));
        assert!(live.travellers().contains(&format!("A{number}")));
        live.play(120.0);
    }

    assert!(live.playhead().unwrap().is_catching_up());
    live.play(400.0);
    assert!(!live.playhead().unwrap().is_catching_up());
    live.play(800.0);
    assert_eq!(live.travellers(), ["A20"]);
    assert_eq!(live.now_ms(), STARTER_READY_MS + 19);
    assert_eq!(live.finish(), [""; 0]);
}

#[test]
fn skipping_the_wait_for_a_lock_shows_its_expiry_and_then_its_grant() {
    let mut live = Live::new(STARTER, STARTER_READY_MS, LAPTOP);
    live.act("c1 crashes");
    live.finish_passage();
    live.skip_to(62_000);
    assert!(live.drawing.motion.as_ref().unwrap().is_fast_forward());
    live.finish_passage();

    live.decisions.dedup();
    let [refused, granted] = [Request::LockRefused, Request::Lock].map(Kind::Request);
    assert_eq!(live.decisions, [refused, Kind::LeaseExpired, granted]);
}

#[test]
fn renewals_and_repeated_refusals_do_not_hold_the_clock() {
    let mut live = Live::new(STARTER, STARTER_READY_MS, LAPTOP);
    live.act("c1 crashes");
    live.finish_passage();

    while live.playhead().is_none() {
        live.play(LONGEST_FRAME_MS);
    }
    assert_eq!(live.now_ms(), 61_001);
}

#[test]
fn the_ready_questions_are_continuous_and_true_with_both_clients() {
    let mut found = Vec::new();
    let mut motions = 0;
    for (index, question) in Question::all().iter().enumerate() {
        for clients in [Clients::Remoting, Clients::Grpc] {
            let (source, start_ms) = question.scenario(clients).unwrap();
            let viewport = PLAYGROUND_VIEWPORTS[index % PLAYGROUND_VIEWPORTS.len()];
            let mut live = Live::new(&source, start_ms, viewport);
            live.play_on(QUESTION_MOTIONS);

            motions += live.motions;
            let name = question.fragment();
            found.extend(live.finish().iter().map(|fault| format!("{name} {clients:?}: {fault}")));
        }
    }
    assert!(motions > 1_000, "{motions}");
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}

#[test]
fn a_caused_message_travels_back_to_its_producer_before_it_is_sent() {
    let mut live = Live::new(&rules::shops()[0], STARTER_READY_MS, LAPTOP);
    while !live.decisions.contains(&Kind::Caused) {
        assert!(live.motions < QUESTION_MOTIONS);
        live.frame(live.next_frame_ms());
    }

    let picture = &live.drawing.picture;
    let token = live.drawing.animations.iter().find(|animation| animation.travels()).unwrap();
    let [start, end] = [0.0, 1.0].map(|progress| token.sprites(progress, false).0.at);
    let place = |anchor| picture.at(&anchor).unwrap().grown(1.0);
    assert!(place(Anchor::Zone(ActionTarget::Group(GroupId(0)))).contains(start));
    assert!(place(Anchor::Producer(ProducerId(1))).contains(end));
    assert!(live.drawing.scene.sending.is_empty());

    live.play_on(QUESTION_MOTIONS);
    assert_eq!(live.finish(), [""; 0]);
}

#[test]
fn actions_in_mid_passage_are_continuous_and_true() {
    check_random_actions(0..15);
}

#[test]
fn actions_with_the_remaining_seeds_are_continuous_and_true() {
    check_random_actions(15..15 + share(85));
}

fn check_random_actions(seeds: std::ops::Range<u64>) {
    let mut found = Vec::new();
    let mut interruptions = 0;
    for seed in seeds.clone() {
        let mut rng = Rng::with_seed(seed);
        let mut live =
            Live::new(STARTER, STARTER_READY_MS, rng.choice(PLAYGROUND_VIEWPORTS).unwrap());
        for number in 1..=10 {
            interruptions += usize::from(live.playhead().is_some());
            let label = format!("{}{number}", rng.char('A'..='C'));
            match rng.u8(..12) {
                0 => live.act("c1 crashes"),
                1 => live.act("c3 joins billing"),
                2 => live.act("orders 4 queues"),
                3 => live.act(&format!("p1 sends {label} delay level 1")),
                4 => live.skip_to(live.now_ms() + rng.i64(3_000..70_000)),
                5 => live.open_and_close_card(),
                _ => live.act(&format!("p1 sends {label}")),
            }
            live.play(rng.f64() * 2_500.0);
        }

        live.finish_passage();
        found.extend(live.finish().iter().map(|fault| format!("seed {seed}: {fault}")));
    }
    assert!(interruptions > 5 * seeds.count(), "{interruptions}");
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}
