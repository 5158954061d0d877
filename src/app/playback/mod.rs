//! Playback: the session, its clock and the conditions that pause it automatically.

mod auto_pause;
mod live;
mod navigation;
mod pacing;
mod passage;
mod questions;
mod seeking;

use auto_pause::{past, stops};
use lockstep_scenario::Lang;
use pacing::Pacing;
use seeking::PendingSeek;
pub(super) use seeking::SeekKind;
use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::{Runs, Side};

use super::actions::EditedSource;
use super::bookmarks::Bookmarks;
use crate::platform::real_time;
use crate::state::clock::Clock;
use crate::state::focus_view::Opened;
use crate::state::lesson::answers::Answers;
use crate::state::lesson::scenario::Scenario;
use crate::state::msg::StopAt;
use crate::state::playground::Replay;
use crate::state::run::RunOwner;
use crate::state::seek::{Seek, Target};
use crate::state::slice::{Slice, Status, EVENTS_PER_UNIT, SLICE_MS};

/// Playback state of the current run.
pub struct Playback {
    /// The session and its derived data.
    pub(crate) core: RunOwner,
    /// The playback clock.
    pub clock: Clock,
    /// The scenario being played.
    pub scenario: Rc<Scenario>,
    /// The auto-pause condition.
    pub stop: StopAt,
    /// The user's answers and revealed hints. Answered questions do not pause playback.
    pub given: Rc<Answers>,
    /// The user's bookmarks.
    pub bookmarks: Bookmarks,
    /// Run counter, incremented whenever a run is opened or closed.
    pub run: u32,
    /// The second run of a comparison, driven by the same clock.
    pub second: Option<SecondRun>,
    /// The source including manual actions, if there are any.
    pub written: Option<EditedSource>,
    /// Whether the run belongs to the playground, and so has no end.
    is_playground: bool,
    /// Whether the page is a slide or an embed, where a scenario only plays.
    pub(super) is_presented: bool,
    pub(super) is_in_workbench: bool,
    /// Whether the playground's traffic is on, so that the clock waits for nothing.
    pub(super) has_traffic: bool,
    gap: live::Gap,
    /// The run before the current one, until the playground takes it to compare the two.
    pub(super) replaced: Option<Replay>,
    /// The open node, whose inside a lesson's passage shows.
    pub(super) opened: Opened,
    passage: Option<passage::Playing>,
    pacing: Pacing,
    pending: Option<PendingSeek>,
}

/// The second run of a comparison.
pub struct SecondRun {
    /// The session and its derived data.
    pub(crate) core: RunOwner,
    /// The scenario being played.
    pub scenario: Rc<Scenario>,
    /// The source including manual actions, if there are any.
    pub written: Option<EditedSource>,
}

/// Returns a run's source, including manual actions.
fn text_of(scenario: &Scenario, written: Option<&EditedSource>) -> Rc<str> {
    Rc::clone(written.map_or(&scenario.text, |written| &written.text))
}

impl SecondRun {
    /// Returns the source, including manual actions.
    pub fn text(&self) -> Rc<str> {
        text_of(&self.scenario, self.written.as_ref())
    }
}

impl Playback {
    /// Creates a paused playback at the start of a scenario.
    pub fn new(scenario: Rc<Scenario>) -> Self {
        let core = RunOwner::new(session(&scenario));
        let (clock, stop) = (Clock::default(), StopAt::default());
        let mut bookmarks = Bookmarks::default();
        bookmarks.open(&scenario.id);
        let given = Rc::default();
        let (second, written) = (None, None);
        let pacing = Pacing::default();
        let mut play = Self {
            core,
            clock,
            scenario,
            stop,
            given,
            bookmarks,
            run: 1,
            second,
            written,
            is_playground: false,
            is_presented: false,
            is_in_workbench: false,
            has_traffic: false,
            gap: live::Gap::default(),
            replaced: None,
            opened: Opened::ByStep,
            passage: None,
            pacing,
            pending: None,
        };
        play.reset_pacing();
        play
    }

    /// Starts playing and runs the events at time 0 at once, instead of in the first animation
    /// frame.
    pub fn begin(&mut self) {
        self.clock.set_playing(true);
        self.runs(|runs| runs.seek_time(0));
    }

    /// Replaces the run with the start of another scenario.
    pub fn open(&mut self, scenario: Rc<Scenario>) {
        self.run += 1;
        if !scenario.goes_on() {
            self.given = Rc::default();
        }
        (self.second, self.written, self.pending) = (None, None, None);
        self.bookmarks.open(&scenario.id);
        self.clock.set_now(0.0);
        if scenario.changed.is_some() {
            self.leave_reading_mode();
        }
        let replaced = self.core.write().replace(session(&scenario));
        self.replaced = self.has_controls().then_some(replaced);
        self.scenario = scenario;
        self.reset_pacing();
    }

    /// Enters reading mode: no fast-forward, with a pause at each beat unless the user chose
    /// another auto-pause condition.
    pub fn read_along(&mut self) {
        self.clock.set_speed(1.0);
        if self.stop == StopAt::default() {
            self.stop = StopAt::Beat;
        }
    }

    /// Stops pausing at beats, which is not useful in edited runs and comparisons.
    fn leave_reading_mode(&mut self) {
        if self.stop == StopAt::Beat {
            self.stop = StopAt::default();
        }
    }

    /// Adds a second run and seeks it to the current time.
    pub fn put_beside(&mut self, scenario: Rc<Scenario>, session: Session) {
        self.run += 1;
        self.leave_passage();
        self.leave_reading_mode();
        let written = EditedSource::of(&scenario.text, &session);
        self.second = Some(SecondRun { core: RunOwner::new(session), scenario, written });
        if !self.redirect_seek() {
            self.start_seek(Seek::of_run(Side::Second, Target::Time(self.now())), SeekKind::Time);
        }
    }

    /// Regenerates a run's edited source from its injected commands.
    pub(super) fn update_edited_source(&mut self, side: Side) {
        let of = |scenario: &Scenario, core: &RunOwner| {
            let session = &core.read().session;
            let edited = EditedSource::of(&scenario.text, session)?;
            // A lesson keeps its end, where the user can choose to keep running.
            let is_lesson = scenario.lesson_id().is_some();
            Some(if is_lesson { edited } else { edited.with_recovery(session) })
        };
        match (side, &mut self.second) {
            (Side::Second, Some(second)) => second.written = of(&second.scenario, &second.core),
            _ => self.written = of(&self.scenario, &self.core),
        }
        if self.written.is_some() {
            self.leave_reading_mode();
        }
    }

    /// Returns the current source, including manual actions.
    pub fn text(&self) -> Rc<str> {
        text_of(&self.scenario, self.written.as_ref())
    }

    /// Returns the run on `side`, or the first run if there is no second.
    pub(crate) fn core_of(&self, side: Side) -> &RunOwner {
        match (side, &self.second) {
            (Side::Second, Some(second)) => &second.core,
            _ => &self.core,
        }
    }

    /// Removes the second run.
    pub fn take_away(&mut self) {
        self.run += 1;
        self.leave_passage();
        self.second = None;
        // The clock may be at an event of the removed run, or past the end of this one.
        let now = self.now().min(self.until_ms());
        self.clock.set_now(now as f64);
        self.redirect_seek();
    }

    /// Returns the end time in ms; in a comparison, the later of the two.
    pub fn until_ms(&self) -> Ms {
        let end = |scenario: &Scenario, written: &Option<EditedSource>| {
            scenario.program.until_ms.max(written.as_ref().map_or(0, |written| written.until_ms))
        };
        let second =
            self.second.as_ref().map_or(0, |second| end(&second.scenario, &second.written));
        end(&self.scenario, &self.written).max(second)
    }

    /// Returns the number and time of the last event if a run has hit the event limit.
    pub fn cut_short(&self) -> Option<(u32, Ms)> {
        let cut = |core: &RunOwner| {
            let core = core.read();
            let session = &core.session;
            let is_cut = session.is_cut_short(self.now());
            is_cut.then(|| (session.event(), session.world().now_ms()))
        };
        cut(&self.core).or_else(|| self.second.as_ref().and_then(|second| cut(&second.core)))
    }

    /// Calls `work` with mutable access to the session, or to both in a comparison.
    pub(super) fn runs<T>(&self, work: impl FnOnce(&mut Runs<'_>) -> T) -> T {
        let mut first = self.core.write();
        let mut second = self.second.as_ref().map(|second| second.core.write());
        let second = second.as_mut().map(|core| &mut core.session);
        work(&mut Runs { first: &mut first.session, second })
    }

    /// Returns the index of the current beat.
    pub fn beat(&self) -> Option<usize> {
        self.scenario.beat_at(self.now())
    }

    /// Advances playback by one animation frame and returns whether any event ran. `asks` reports
    /// whether questions pause playback.
    pub fn tick(
        &mut self,
        real_ms: f64,
        lang: Lang,
        selection: [Option<Subject>; 2],
        asks: impl Fn() -> bool,
    ) -> bool {
        let next_beat = self.beat().map_or(0, |beat| beat + 1);
        let (question_ms, before_ms) = (self.next_question(), self.now());
        let mut target = self.advance_clock(real_ms, lang);
        // A planned passage moves the session itself.
        if !self.clock.playing() || self.playhead().is_some_and(|at| at.motion().is_some()) {
            return false;
        }
        let mut end = self.destination_ms().unwrap_or(Ms::MAX).min(self.until_ms()) as f64;
        let stop = self.auto_pause();
        let stop_ms = match stop {
            StopAt::Beat => self.beats().nth(next_beat),
            StopAt::Bookmark => self.bookmarks.after(before_ms),
            StopAt::FirstViolation | StopAt::Selected | StopAt::Never => None,
        };
        if let Some(at) = stop_ms.map(|at| at as f64).filter(|at| *at <= target) {
            end = at.min(end);
        }
        // Pause at the next unanswered question.
        let stops_here = |at: &f64| stop != StopAt::Never && *at <= target && asks();
        if let Some(at) = question_ms.filter(stops_here) {
            end = at.min(end);
        }
        target = target.min(end);
        let (mut reached, mut playing) = (None, true);
        let mut ran = false;
        let status = self.runs(|runs| {
            let status = Slice::new(real_time::now_ms, SLICE_MS).run(|| {
                for _ in 0..EVENTS_PER_UNIT {
                    let Some((side, at)) = runs.next(target as Ms) else { return Status::Done };
                    let past = runs.run(side).map_or((0, 0), past);
                    if runs.step(target as Ms).is_none() {
                        // The run has reached its event limit.
                        reached = Some(at);
                        return Status::Done;
                    }
                    ran = true;
                    let ends = |run: &Session| stops(run, past, stop, selection[side.index()]);
                    if runs.run(side).is_some_and(ends) {
                        (reached, playing) = (Some(at), false);
                        return Status::Done;
                    }
                }
                Status::Pending
            });
            if status == Status::Pending {
                // Hold the clock at the time reached and continue in the next frame.
                reached = runs.next(target as Ms).map(|(_, at)| at);
            }
            status
        });
        self.feed(usize::MAX);
        if let Some(at) = reached {
            self.clock.set_now(at as f64);
        }
        if !playing {
            self.clock.set_playing(false);
        }
        if self.clock.now_ms() >= end {
            self.clock.set_now(end);
            self.clock.set_playing(false);
            if status == Status::Pending {
                // Playback pauses after the last event of this millisecond.
                self.seek_time(end as Ms);
            }
        }
        ran
    }

    /// Starts playback, rewinding first if the run is at its end.
    pub fn play(&mut self) {
        if !self.clock.playing() && self.now() >= self.until_ms() && self.passage.is_none() {
            self.seek_time(0);
        }
        self.restart_frame_time();
        self.clock.set_playing(true);
    }

    /// Plays or pauses.
    pub fn toggle(&mut self) {
        match self.clock.playing() {
            true => self.clock.set_playing(false),
            false => self.play(),
        }
    }

    /// Returns the current virtual time, in ms.
    pub fn now(&self) -> Ms {
        self.clock.now_ms() as Ms
    }

    fn beats(&self) -> impl Iterator<Item = Ms> + '_ {
        self.scenario.program.beats.iter().map(|beat| beat.at_ms)
    }

    /// Copies the clock's time into the run data that components read.
    pub fn tell_now(&self) {
        let now_ms = self.shown_ms() as Ms;
        self.core.read().now_ms.set(now_ms);
        if let Some(second) = &self.second {
            second.core.read().now_ms.set(now_ms);
        }
    }
}

/// Creates a session at the start of a scenario.
pub fn session(scenario: &Scenario) -> Session {
    let program = &scenario.program;
    Session::new(program.seed, program.model.clone(), program.journal())
}
