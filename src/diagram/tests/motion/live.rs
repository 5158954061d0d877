//! The frames of the playground, in which the user acts while passages play.

use std::rc::Rc;

use fastrand::Rng;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;

use super::frames::Frame;
use super::invariants::{short_lines, undrawn_in_line, Shot, Violation};
use super::Film;
use crate::diagram::layout::Viewport;
use crate::diagram::motion::{Cause, Drawing};
use crate::diagram::tests::{Player, PLAYGROUND_VIEWPORTS};
use crate::state::lesson::stops::Stop;
use crate::state::motion::{Interest, Kind, Moment, Playhead, Request, Upcoming};
use crate::state::playground::{Clients, Question, STARTER, STARTER_READY_MS};

const LAPTOP: Viewport = PLAYGROUND_VIEWPORTS[1];
const FRAME_MS: f64 = 40.0;
/// The motions that are played of a ready question.
pub(super) const QUESTION_MOTIONS: usize = 200;

/// A playground that is played frame by frame, and the faults of those frames.
pub(super) struct Live<'a> {
    film: Film<'a>,
    viewport: Viewport,
    now_ms: Ms,
    playhead: Option<Playhead>,
    drawing: Drawing,
    /// Each with the time that the clock showed.
    actions: Vec<(Ms, Command)>,
    /// The first decision of each motion that has been played.
    decisions: Vec<Kind>,
    motions: usize,
    faults: Vec<String>,
    /// `None` unless the invariants are checked.
    violations: Option<Vec<Violation>>,
}

impl<'a> Live<'a> {
    pub(super) fn new(player: &'a mut Player, now_ms: Ms, viewport: Viewport) -> Self {
        let cue = player.open_playground();
        let start = (Stop::Outcome, now_ms);
        let mut film = Film::new(player, start, start, Some(cue));
        Self {
            drawing: film.at_rest(start, viewport),
            film,
            viewport,
            now_ms,
            playhead: None,
            actions: Vec::new(),
            decisions: Vec::new(),
            motions: 0,
            faults: Vec::new(),
            violations: None,
        }
    }

    fn moment(&self) -> Moment {
        Moment::of(&self.film.player.session, self.now_ms)
    }

    fn act(&mut self, statement: &str) {
        let program = lockstep_scenario::load(&format!("{STARTER}at 1s {statement}\n")).unwrap();
        let (_, command) = program.journal().pop().unwrap();
        let from = self.moment();
        let last = self.frame(self.position_ms());

        self.actions.push((self.now_ms, command.clone()));
        self.now_ms = self.film.player.session.do_at(self.now_ms, command);
        self.film.cue = self.film.player.open_playground();
        self.look_ahead(from, Some(self.now_ms), &last);
    }

    fn skip_to(&mut self, to_ms: Ms) {
        let last = self.frame(self.position_ms());
        self.look_ahead(self.moment(), Some(to_ms), &last);
    }

    fn open_card(&mut self) {
        let last = self.frame(self.position_ms());
        if let Some(playhead) = &self.playhead {
            self.show(playhead.ending_at(self.moment()), &last);
        }
    }

    /// Plays some real time. The gaps between passages take one frame each.
    fn play(&mut self, real_ms: f64) {
        for _ in 0..(real_ms / FRAME_MS) as usize {
            let Some(mut playhead) = self.playhead.clone() else {
                let last = self.frame(0.0);
                self.look_ahead(self.moment(), None, &last);
                continue;
            };

            let first = playhead.index() + 1;
            playhead.advance(FRAME_MS);
            for motion in &playhead.passage.motions[first..playhead.index() + 1] {
                let last = self.frame(motion.start_ms);
                self.show(Playhead { position_ms: motion.start_ms, ..playhead.clone() }, &last);
            }

            self.now_ms = self.now_ms.max(playhead.now_ms());
            self.film.seek(self.now_ms);
            if playhead.share() < 1.0 {
                self.playhead = Some(playhead);
            } else {
                let last = self.frame(playhead.position_ms);
                self.rest_at(self.now_ms);
                let jumps = self.frame(0.0).jumps_from(&last);
                self.faults.extend(jumps);
            }
        }
    }

    /// Plays without actions, for at most a number of motions.
    fn play_on(&mut self, motions: usize) {
        while self.now_ms < 90_000 && self.motions < motions {
            self.play(FRAME_MS);
        }
    }

    pub(super) fn violations(mut self, motions: usize) -> Vec<Violation> {
        self.violations = Some(Vec::new());
        self.play_on(motions);
        self.violations.unwrap()
    }

    fn finish_passage(&mut self) {
        while self.playhead.is_some() {
            self.play(FRAME_MS);
        }
    }

    fn look_ahead(&mut self, from: Moment, to_ms: Option<Ms>, last: &Frame) {
        let session = &self.film.player.session;
        match Upcoming::of(session, from, to_ms, &Interest::live(None), &|| false) {
            Upcoming::Quiet(until_ms) | Upcoming::Busy(until_ms) => self.rest_at(until_ms),
            Upcoming::Passage(passage) => {
                self.show(Playhead::continuing(self.playhead.as_ref(), passage, self.now_ms), last);
            }
        }
    }

    fn rest_at(&mut self, now_ms: Ms) {
        self.now_ms = now_ms;
        self.playhead = None;
        self.drawing = self.film.at_rest((Stop::Outcome, now_ms), self.viewport);
    }

    /// Draws a motion, and compares its first frame with the one before.
    fn show(&mut self, playhead: Playhead, last: &Frame) {
        self.now_ms = self.now_ms.max(playhead.now_ms());
        self.film.seek(self.now_ms);
        self.film.passage = Rc::clone(&playhead.passage);

        let motion = playhead.motion().unwrap();
        let world = self.film.player.session.world_at(motion.event, None);
        let source = self.film.source(&world, self.now_ms, &self.film.cue);
        let next = Drawing::continuing(&source, self.viewport, &playhead, &self.drawing);
        let earlier = std::mem::replace(&mut self.drawing, next);

        if let Some(found) = &mut self.violations {
            let player = &*self.film.player;
            let shot =
                Shot { session: &player.session, motion, drawing: &self.drawing, last: &earlier };
            found.extend(shot.violations());
            found.extend(undrawn_in_line(player, &playhead, &self.drawing));
            if self.playhead.is_none() {
                found.extend(short_lines(player, &playhead.passage));
            }
        }

        let mut found = self.frame(playhead.position_ms).jumps_from(last);
        found.extend(self.film.untruths(motion, &self.drawing));
        self.faults.extend(found.iter().map(|fault| format!("{fault} in {:?}", motion.action)));

        self.decisions.extend(motion.decisions().first().map(|decision| decision.kind));
        self.motions += 1;
        self.playhead = Some(playhead);
    }

    fn position_ms(&self) -> f64 {
        self.playhead.as_ref().map_or(0.0, |playhead| playhead.position_ms)
    }

    fn frame(&self, position_ms: f64) -> Frame {
        Frame::of(&self.drawing, position_ms)
    }

    /// Returns the faults, after checking that the same actions give the same run without passages.
    fn finish(self) -> Vec<String> {
        let mut plain = Player::new(&self.film.player.scenario.text).session;
        for (at_ms, command) in self.actions {
            plain.seek_time(at_ms);
            plain.do_at(at_ms, command);
        }
        plain.seek_time(self.now_ms);

        assert_eq!(self.film.player.session.hash(), plain.hash());
        self.faults
    }

    fn travellers(&self) -> Vec<String> {
        let shared = &self.film.player.session.world().shared;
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

#[test]
fn quick_sends_set_out_at_once_and_leave_no_backlog() {
    let mut player = Player::new(STARTER);
    let mut live = Live::new(&mut player, STARTER_READY_MS, LAPTOP);
    for number in 1..=20 {
        live.act(&format!("p1 sends A{number}"));
        assert!(live.travellers().contains(&format!("A{number}")));
        live.play(120.0);
    }

    assert!(live.playhead.as_ref().unwrap().is_catching_up());
    live.play(400.0);
    assert!(!live.playhead.as_ref().unwrap().is_catching_up());
    live.play(800.0);
    assert_eq!(live.travellers(), ["A20"]);
    assert_eq!(live.now_ms, STARTER_READY_MS + 19);
    assert_eq!(live.finish(), [""; 0]);
}

#[test]
fn skipping_the_wait_for_a_lock_shows_its_expiry_and_then_its_grant() {
    let mut player = Player::new(STARTER);
    let mut live = Live::new(&mut player, STARTER_READY_MS, LAPTOP);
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
    let mut player = Player::new(STARTER);
    let mut live = Live::new(&mut player, STARTER_READY_MS, LAPTOP);
    live.act("c1 crashes");
    live.finish_passage();

    while live.playhead.is_none() {
        live.play(FRAME_MS);
    }
    assert_eq!(live.now_ms, 61_001);
}

#[test]
fn the_ready_questions_are_continuous_and_true_with_both_clients() {
    let mut found = Vec::new();
    let mut motions = 0;
    for (index, question) in Question::all().iter().enumerate() {
        for clients in [Clients::Remoting, Clients::Grpc] {
            let (source, start_ms) = question.scenario(clients).unwrap();
            let mut player = Player::new(&source);
            let viewport = PLAYGROUND_VIEWPORTS[index % PLAYGROUND_VIEWPORTS.len()];
            let mut live = Live::new(&mut player, start_ms, viewport);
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
fn actions_in_mid_passage_are_continuous_and_true() {
    let mut found = Vec::new();
    let mut interruptions = 0;
    for seed in 0..100 {
        let mut rng = Rng::with_seed(seed);
        let mut player = Player::new(STARTER);
        let mut live =
            Live::new(&mut player, STARTER_READY_MS, rng.choice(PLAYGROUND_VIEWPORTS).unwrap());
        for number in 1..=10 {
            interruptions += usize::from(live.playhead.is_some());
            let label = format!("{}{number}", rng.char('A'..='C'));
            match rng.u8(..12) {
                0 => live.act("c1 crashes"),
                1 => live.act("c3 joins billing"),
                2 => live.act("orders 4 queues"),
                3 => live.act(&format!("p1 sends {label} delay level 1")),
                4 => live.skip_to(live.now_ms + rng.i64(3_000..70_000)),
                5 => live.open_card(),
                _ => live.act(&format!("p1 sends {label}")),
            }
            live.play(rng.f64() * 2_500.0);
        }

        live.finish_passage();
        found.extend(live.finish().iter().map(|fault| format!("seed {seed}: {fault}")));
    }
    assert!(interruptions > 500, "{interruptions}");
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}
