//! The [`Player`]: the sessions, their clock and the passage that is playing.
//!
//! It decides all pacing, and needs no browser. The app passes it requests and animation frames.

mod actions;
mod animation;
mod auto_pause;
pub(crate) mod bookmarks;
mod commentary;
mod comparison;
mod edited_source;
mod effect;
mod exercise;
mod frame;
mod live;
mod navigation;
mod pacing;
mod passage;
mod playground;
mod questions;
mod scenes;
mod screen;
mod seeking;
mod stepping;
#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;
mod versions;

use std::cell::Ref;
use std::ops::Range;
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use lockstep_view::compare::{Runs, Side};

use crate::base::clock::Clock;
use crate::base::history::History;
use crate::base::slice::Slice;
use crate::lesson::answers::Answers;
use crate::lesson::scenario::Scenario;
use crate::lesson::scenes::{SceneId, Tour};
use crate::playground::Replay;
use crate::run::data::{RunData, RunHandle, RunOwner};
pub(crate) use stepping::{StepSize, StopAt};

use bookmarks::Bookmarks;
pub(crate) use commentary::Viewpoint;
pub(crate) use comparison::SecondRun;
pub(crate) use edited_source::EditedSource;
pub(crate) use effect::Effect;
pub(crate) use exercise::Exercise;
pub(crate) use frame::Viewer;
use pacing::{Pacing, Timing};
pub(crate) use playground::Controller;
pub(crate) use playground::Redraw;
use screen::Screen;
use seeking::PendingSeek;
pub(crate) use seeking::SeekKind;

/// Returns the real time in ms. The player reads it only to end a time slice.
pub(crate) type RealTime = fn() -> f64;

/// Plays a run, or the two runs of a comparison.
pub(crate) struct Player {
    /// The session and its derived data.
    core: RunOwner,
    /// The playback clock.
    clock: Clock,
    /// The scenario being played.
    scenario: Rc<Scenario>,
    /// The auto-pause condition.
    stop: StopAt,
    /// The user's answers and revealed hints. Answered questions do not pause playback.
    given: Rc<Answers>,
    /// The user's bookmarks.
    bookmarks: Bookmarks,
    /// Run counter, incremented whenever a run is opened or closed.
    run: u32,
    /// The second run of a comparison, driven by the same clock.
    second: Option<SecondRun>,
    /// The source including manual actions, if there are any.
    written: Option<EditedSource>,
    /// The run before the current one, until the playground takes it to compare the two.
    replaced: Option<Replay>,
    /// The versions of the source that Undo and Redo return to.
    history: History,
    /// The effects that the app has yet to apply.
    effects: Vec<Effect>,
    screen: Screen,
    /// The pacing of a run without the playground's controls.
    chosen_pacing: Pacing,
    timing: Timing,
    gap: live::Gap,
    passage: Option<passage::Playing>,
    pending: Option<PendingSeek>,
    /// A ready question up to its answer, or a counterexample up to its harm. Playback pauses at its
    /// end, and repeats it. It applies while the source is this one.
    excerpt: Option<(Rc<str>, Range<Ms>)>,
    tour: Tour,
    /// The real time for which the tour has rested on the open scene.
    tour_rest_ms: f64,
    real_time: RealTime,
}

impl Player {
    /// Creates a paused player at the start of a scenario.
    pub(crate) fn new(scenario: Rc<Scenario>, real_time: RealTime) -> Self {
        let mut bookmarks = Bookmarks::default();
        bookmarks.open(&scenario.id);

        let mut player = Self {
            core: RunOwner::new(session(&scenario)),
            clock: Clock::default(),
            scenario,
            stop: StopAt::default(),
            given: Rc::default(),
            bookmarks,
            run: 1,
            second: None,
            written: None,
            replaced: None,
            history: History::default(),
            effects: Vec::new(),
            screen: Screen::default(),
            chosen_pacing: Pacing::Fixed,
            timing: Timing::default(),
            gap: live::Gap::default(),
            passage: None,
            pending: None,
            excerpt: None,
            tour: Tour::Off,
            tour_rest_ms: 0.0,
            real_time,
        };
        player.reset_pacing();
        player
    }

    /// Replaces the run with the start of another scenario.
    pub(crate) fn open(&mut self, scenario: Rc<Scenario>) {
        self.run += 1;
        self.second = None;
        self.written = None;
        self.pending = None;
        self.excerpt = None;
        if self.tour != Tour::Over || !scenario.scene.is_some_and(SceneId::is_last) {
            self.tour = Tour::Off;
        }
        self.bookmarks.open(&scenario.id);
        self.clock.set_now(0.0);

        if !scenario.goes_on() {
            self.given = Rc::default();
        }
        if scenario.changed.is_some() {
            self.leave_reading_mode();
        }

        let replaced = self.core.write().replace(session(&scenario));
        self.replaced = self.has_controls().then_some(replaced);
        self.scenario = scenario;
        self.reset_pacing();
    }

    /// Takes the run that the current one has replaced, if that had the playground's controls.
    pub(crate) fn take_replaced(&mut self) -> Option<Replay> {
        self.replaced.take()
    }

    pub(crate) fn scenario(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// Returns the current source, including manual actions.
    pub(crate) fn text(&self) -> Rc<str> {
        edited_source::text_of(&self.scenario, self.written.as_ref())
    }

    /// Returns a number that changes whenever a run is opened or closed.
    pub(crate) fn run_number(&self) -> u32 {
        self.run
    }

    /// Borrows the first run.
    pub(crate) fn data(&self) -> Ref<'_, RunData> {
        self.core.read()
    }

    /// Returns the run on `side`, or the first run if there is no second.
    pub(crate) fn handle(&self, side: Side) -> &RunHandle {
        self.owner(side)
    }

    /// Borrows the first run, with derived data that covers all of its facts.
    pub(crate) fn complete_data(&self) -> Ref<'_, RunData> {
        self.core.write().feed(usize::MAX);
        self.data()
    }

    pub(crate) fn bookmarks(&self) -> &Bookmarks {
        &self.bookmarks
    }

    pub(crate) fn bookmarks_mut(&mut self) -> &mut Bookmarks {
        &mut self.bookmarks
    }

    /// Adds or removes the bookmark at the current time.
    pub(crate) fn toggle_bookmark(&mut self) {
        self.bookmarks.toggle(self.now());
    }

    /// Loads the bookmarks of a custom source, or else those of the lesson that it is an edit of.
    pub(crate) fn open_linked_bookmarks(&mut self, source: &str) {
        self.bookmarks.open_linked(source, self.scenario.lesson_id());
    }

    /// Returns the current virtual time, in ms.
    pub(crate) fn now(&self) -> Ms {
        self.clock.now_ms() as Ms
    }

    /// Returns the end time in ms; in a comparison, the later of the two.
    pub(crate) fn until_ms(&self) -> Ms {
        let first_ms = edited_source::end_of(&self.scenario, self.written.as_ref());
        first_ms.max(self.second.as_ref().map_or(0, SecondRun::until_ms))
    }

    /// Returns the index of the current step.
    pub(crate) fn step(&self) -> Option<usize> {
        self.scenario.step_at(self.now())
    }

    fn steps(&self) -> impl Iterator<Item = Ms> + '_ {
        self.scenario.program.steps.iter().map(|step| step.at_ms)
    }

    fn owner(&self, side: Side) -> &RunOwner {
        match (side, &self.second) {
            (Side::Second, Some(second)) => &second.core,
            _ => &self.core,
        }
    }

    fn owners(&self) -> impl Iterator<Item = &RunOwner> {
        std::iter::once(&self.core).chain(self.second.as_ref().map(|second| &second.core))
    }

    /// Calls `work` with mutable access to the session, or to both in a comparison.
    fn runs<T>(&self, work: impl FnOnce(&mut Runs<'_>) -> T) -> T {
        let mut first = self.core.write();
        let mut second = self.second.as_ref().map(|second| second.core.write());
        let second = second.as_mut().map(|core| &mut core.session);
        work(&mut Runs { first: &mut first.session, second })
    }

    /// Starts a budget of real time.
    fn slice(&self, budget_ms: f64) -> Slice<RealTime> {
        Slice::new(self.real_time, budget_ms)
    }
}

/// Creates a session at the start of a scenario.
pub(crate) fn session(scenario: &Scenario) -> Session {
    let program = &scenario.program;
    Session::new(program.seed, program.model.clone(), program.journal())
}
