//! The seven invariants that keep a frame from teaching the wrong thing. `docs/rendering.md` lists them.
//!
//! The expected owners and causes come from the run's facts, and the drawn ones from the shapes.

mod changes;
mod lines;
mod owners;
mod wires;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use fastrand::Rng;
use lockstep_sim::session::Session;

use super::film::Film;
use super::live::{Live, QUESTION_MOTIONS};
use super::scenes::all_scenes;
use crate::diagram::layout::Viewport;
use crate::diagram::motion::{Animation, Drawing, Sprite};
use crate::diagram::tests::generated::{END_MS, system};
use crate::diagram::tests::scheduler::delayed_sends;
use crate::diagram::tests::{
    Fixture, LAPTOP, LESSONS, PLAYGROUND_VIEWPORTS, VIEWPORTS, groups, rules,
};
use crate::lesson::stops::stops;
use crate::playground::{Clients, Question, STARTER_READY_MS};
use crate::run::motion::{Motion, Passage};
use crate::sample::{is_whole, sample};

/// A laptop and a phone.
const LESSON_SIZES: [Viewport; 2] = [LAPTOP, VIEWPORTS[2]];
const PLAYGROUND_SIZES: [Viewport; 2] = [PLAYGROUND_VIEWPORTS[1], PLAYGROUND_VIEWPORTS[3]];

const FRAMES_PER_MOTION: u32 = 16;
/// The motions that are played of a generated system.
const GENERATED_MOTIONS: usize = 40;

const TALKS: [&str; 3] = [
    include_str!("../../../../../www/tracks/20-minute-talk.track"),
    include_str!("../../../../../www/tracks/20-minutes.track"),
    include_str!("../../../../../www/tracks/how-it-works-inside.track"),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Invariant {
    OwnLock,
    SameGroup,
    ChangeOnArrival,
    ProcessedFirst,
    BadgeInNode,
    OnWire,
    ReadableLine,
}

pub(super) type Violation = (Invariant, String);
type Check = fn(&Shot<'_>) -> Vec<String>;

/// One motion with its drawing, and the drawing before it.
pub(super) struct Shot<'a> {
    /// At the end of the motion's millisecond.
    pub session: &'a Session,
    pub motion: &'a Motion,
    pub drawing: &'a Drawing,
    pub last: &'a Drawing,
}

impl Shot<'_> {
    pub(super) fn violations(&self) -> Vec<Violation> {
        let checks: [(Invariant, Check); 6] = [
            (Invariant::OwnLock, owners::foreign_locks),
            (Invariant::SameGroup, owners::changed_groups),
            (Invariant::ChangeOnArrival, changes::untimely_changes),
            (Invariant::ProcessedFirst, changes::untimely_entries),
            (Invariant::BadgeInNode, owners::misplaced_badges),
            (Invariant::OnWire, wires::stray_travellers),
        ];

        let mut found = Vec::new();
        for (invariant, check) in checks {
            let at_ms = self.motion.time.start;
            found
                .extend(check(self).iter().map(|fault| (invariant, format!("{fault} at {at_ms}"))));
        }
        found
    }

    /// Iterates over evenly spaced positions of the motion.
    fn positions(&self) -> impl Iterator<Item = f64> + '_ {
        let step_ms = self.motion.duration_ms / f64::from(FRAMES_PER_MOTION);
        (0..FRAMES_PER_MOTION)
            .map(move |frame| self.motion.start_ms + step_ms * (f64::from(frame) + 0.5))
    }

    fn sprite(&self, animation: &Animation, position_ms: f64) -> Sprite {
        animation.sprites(self.drawing.progress(animation.cause, position_ms).unwrap(), false).0
    }

    /// Iterates over the tokens and the pills.
    fn travellers(&self) -> impl Iterator<Item = &Animation> {
        self.drawing.animations.iter().filter(|animation| animation.travels())
    }
}

impl Film {
    /// `shown` is the picture of the stop before, if any, and becomes that of the destination.
    fn violations(
        &mut self,
        passage: &Rc<Passage>,
        viewport: Viewport,
        shown: &mut Option<Drawing>,
    ) -> Vec<Violation> {
        let mut found = lines::short_lines(self, passage);

        let mut last = shown.take().unwrap_or_else(|| self.at_rest(passage.from, viewport));
        for motion in &passage.motions {
            let drawing = self.drawing(motion.start_ms, viewport);
            let playhead = self.playhead(motion.start_ms);
            let session = &self.player.data().session;
            found.extend(Shot { session, motion, drawing: &drawing, last: &last }.violations());
            found.extend(lines::undrawn_in_line(self, &playhead, &drawing));
            last = drawing;
        }

        let at_rest = self.at_rest(passage.to, viewport);
        found.extend(lines::undrawn_in_caption(self, passage.to.0, &at_rest));
        *shown = Some(at_rest);
        found
    }
}

pub(super) use lines::{short_lines, undrawn_in_line};

/// The violations of some runs, each with its place.
#[derive(Default)]
struct Tally {
    passages: usize,
    runs: BTreeSet<String>,
    found: Vec<(String, Violation)>,
}

impl Tally {
    fn add(&mut self, place: &str, viewport: Viewport, mut found: Vec<Violation>) {
        found.dedup();
        self.passages += 1;
        self.runs.insert(run_of(place));
        let place = format!("{place} {}px", viewport.size.0);
        self.found.extend(found.into_iter().map(|violation| (place.clone(), violation)));
    }

    fn of_lessons(is_wanted: impl Fn(&str) -> bool) -> Self {
        let mut tally = Self::default();
        for (id, text) in LESSONS.iter().filter(|(id, _)| is_wanted(id)) {
            let mut film = Film::of(Fixture::with_id(id, text));
            let all = stops(&film.fixture.scenario.program, true);
            let passages =
                all.array_windows().filter(|[from, to]| from.1 < to.1 && !to.0.is_closing());

            for viewport in LESSON_SIZES {
                let mut shown = None;
                for &[from, to] in passages.clone() {
                    let passage = film.start(from, to);
                    let found = film.violations(&passage, viewport, &mut shown);
                    tally.add(&format!("{id} {:?}", to.0), viewport, found);
                }
            }
        }
        tally
    }

    /// Returns the number of passages that violate each invariant.
    fn counts(&self) -> BTreeMap<Invariant, usize> {
        let mut places: Vec<_> =
            self.found.iter().map(|(place, (invariant, _))| (*invariant, place)).collect();
        places.sort();
        places.dedup();

        let mut counts = BTreeMap::new();
        for (invariant, _) in places {
            *counts.entry(invariant).or_default() += 1;
        }
        counts
    }

    fn report(&self) -> String {
        let lines = self
            .found
            .iter()
            .map(|(place, (invariant, fault))| format!("{invariant:?} | {place} | {fault}\n"));
        format!("{}in {} passages: {:?}", String::from_iter(lines), self.passages, self.counts())
    }

    /// Compares the number of violations of each invariant in each run with a list of the known ones.
    #[track_caller]
    fn assert_only(&self, known: &str) {
        let lines = known.lines().filter(|line| !line.starts_with('#'));
        let entries = lines.filter_map(|line| line.split_once(": "));
        let is_checked = |entry: &&str| {
            is_whole() || entry.split_once('=').is_none_or(|(run, _)| self.runs.contains(run))
        };
        let known: BTreeSet<String> = entries
            .flat_map(|(invariant, runs)| {
                runs.split(' ').filter(is_checked).map(move |run| format!("{invariant} {run}"))
            })
            .collect();

        let mut counts = BTreeMap::<String, usize>::new();
        for (place, (invariant, _)) in &self.found {
            let run = run_of(place);
            *counts.entry(format!("{invariant:?} {run}")).or_default() += 1;
        }

        let found = counts.iter().map(|(run, count)| format!("{run}={count}"));
        assert_eq!(found.collect::<BTreeSet<_>>(), known, "{}", self.report());
    }

    #[track_caller]
    fn assert_none(&self, least_passages: usize) {
        assert!(self.passages >= least_passages, "{}", self.passages);
        assert!(self.found.is_empty(), "{}", self.report());
    }
}

/// A run is named by the first two parts of its id.
fn run_of(place: &str) -> String {
    place.split([' ', '-']).take(2).collect::<Vec<_>>().join("-")
}

fn is_in_talk(id: &str) -> bool {
    let mut lines = TALKS.iter().flat_map(|track| track.lines());
    lines.any(|line| line.split_whitespace().eq(["lesson", id]))
}

#[test]
fn the_invariants_hold_in_the_core_course() {
    Tally::of_lessons(|id| id.starts_with("core")).assert_none(100);
}

#[test]
fn the_invariants_hold_in_the_scenes_of_the_first_screen() {
    let mut tally = Tally::default();
    for scene in all_scenes() {
        let mut film = Film::of(Fixture::of(scene.scenario()));
        film.player.set_presented(false);
        film.player.play_scene();
        let Passage { from, to, .. } = *film.player.playhead().unwrap().passage;

        for viewport in LESSON_SIZES {
            let passage = film.start(from, to);
            let mut found = film.violations(&passage, viewport, &mut None);

            // A scene shows no lines.
            found.retain(|(invariant, _)| *invariant != Invariant::ReadableLine);
            tally.add(&format!("{scene:?}"), viewport, found);
        }
    }
    tally.assert_none(20);
}

#[test]
fn the_invariants_hold_in_the_talks() {
    Tally::of_lessons(|id| is_in_talk(id) && !id.starts_with("core")).assert_none(50);
}

#[test]
fn the_invariants_hold_in_the_ready_questions() {
    let mut tally = Tally::default();
    for question in Question::all() {
        for clients in [Clients::Remoting, Clients::Grpc] {
            let (source, start_ms) = question.scenario(clients).unwrap();
            for viewport in PLAYGROUND_SIZES {
                let found = Live::new(&source, start_ms, viewport).violations(QUESTION_MOTIONS);
                tally.add(&format!("{} {clients:?}", question.fragment()), viewport, found);
            }
        }
    }
    tally.assert_none(100);
}

#[test]
fn the_invariants_hold_with_up_to_three_delay_levels() {
    let mut tally = Tally::default();
    for seed in 0..12 {
        let live = Live::new(&delayed_sends(seed), STARTER_READY_MS, PLAYGROUND_SIZES[0]);
        tally.add(&format!("seed-{seed}"), PLAYGROUND_SIZES[0], live.violations(GENERATED_MOTIONS));
    }
    tally.assert_none(12);
}

#[test]
fn the_invariants_hold_with_up_to_three_consumer_groups() {
    let mut tally = Tally::default();
    for (index, source) in groups::shops().iter().enumerate() {
        for viewport in PLAYGROUND_SIZES {
            let found = Live::new(source, STARTER_READY_MS, viewport).violations(QUESTION_MOTIONS);
            tally.add(&format!("shop-{index}"), viewport, found);
        }
    }
    tally.assert_none(4);
}

#[test]
fn the_invariants_hold_with_rules() {
    let mut tally = Tally::default();
    for (index, source) in rules::shops().iter().enumerate() {
        for viewport in PLAYGROUND_SIZES {
            let found = Live::new(source, STARTER_READY_MS, viewport).violations(QUESTION_MOTIONS);
            tally.add(&format!("shop-{index}"), viewport, found);
        }
    }

    // Two messages are caused at once, and the wire of one passes the route on which the other rests.
    tally.assert_only("OnWire: shop-1=1");
}

#[test]
fn the_library_has_no_new_violations() {
    let ids = LESSONS.iter().map(|(id, _)| *id);
    let library =
        Vec::from_iter(sample(ids.filter(|id| !is_in_talk(id) && !id.starts_with("core"))));
    Tally::of_lessons(|id| library.contains(&id)).assert_only(include_str!("library.txt"));
}

#[test]
fn generated_systems_have_no_new_violations() {
    let mut tally = Tally::default();
    for seed in sample(0..100) {
        let mut rng = Rng::with_seed(seed);
        let source = system(&mut rng);
        let viewport = PLAYGROUND_SIZES[seed as usize % PLAYGROUND_SIZES.len()];
        let live = Live::new(&source, rng.i64(0..END_MS / 3), viewport);
        tally.add(&format!("seed-{seed}"), viewport, live.violations(GENERATED_MOTIONS));
    }
    tally.assert_only(include_str!("generated.txt"));
}
