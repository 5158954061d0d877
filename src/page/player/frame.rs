//! One animation frame of playback: the clock advances, and the events that are due run.

use lockstep_scenario::Lang;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use lockstep_sim::world::subject::Subject;

use super::Player;
use super::auto_pause::{past, stops};
use crate::base::slice::{EVENTS_PER_UNIT, SLICE_MS, Status};
use crate::player::StopAt;

/// The user's choices that can hold or pause playback.
#[derive(Clone, Copy)]
pub(crate) struct Viewer {
    /// The language in which captions are read.
    pub lang: Lang,
    /// The selection in each run.
    pub selection: [Option<Subject>; 2],
}

/// The effects of an animation frame.
#[derive(Clone, Copy, Default)]
pub(crate) struct Changes {
    pub has_run_events: bool,
    /// Whether the diagram has to be rendered at once.
    pub has_new_picture: bool,
    /// Whether the tour of the scenes has gone on, or has ended.
    pub has_new_scene: bool,
}

/// The reason why no more events run in a frame.
enum Halt {
    /// The sessions have reached the clock.
    CaughtUp,
    /// The time slice is spent, and the next event is at this time.
    OutOfTime(Option<Ms>),
    /// A run has reached its event limit at this time.
    EventLimit(Ms),
    /// An event at this time has met the auto-pause condition.
    AutoPause(Ms),
}

impl Player {
    /// Plays one animation frame. No seek may be pending.
    pub(crate) fn frame(&mut self, real_ms: f64, viewer: Viewer) -> Changes {
        let has_new_scene = self.advance_tour(real_ms);
        let before = self.passage_position();
        // Questions do not pause a comparison.
        let is_alone = self.second.is_none();

        let has_run_events = self.tick(real_ms, viewer.lang, viewer.selection, || is_alone);
        let has_new_picture = !self.is_seeking() && self.animate_frame(real_ms);
        if let Some(before) = before {
            self.pause_passage(&before, viewer.selection[0]);
        }
        Changes { has_run_events, has_new_picture, has_new_scene }
    }

    /// Advances playback by one animation frame and returns whether any event ran. `asks` reports
    /// whether questions pause playback.
    pub(crate) fn tick(
        &mut self,
        real_ms: f64,
        lang: Lang,
        selection: [Option<Subject>; 2],
        asks: impl Fn() -> bool,
    ) -> bool {
        let next_step = self.step().map_or(0, |step| step + 1);
        let question_ms = self.next_question().filter(|_| asks());
        let excerpt_ms = self.excerpt_end_ms();
        let before_ms = self.now();
        let target_ms = self.advance_clock(real_ms, lang);

        // A planned passage moves the session itself.
        if !self.clock.playing() || self.motion().is_some() {
            return false;
        }

        let stop = self.auto_pause();
        let stop_ms = match stop {
            StopAt::LessonStep => self.steps().nth(next_step),
            StopAt::Bookmark => self.bookmarks.after(before_ms),
            StopAt::FirstViolation | StopAt::Selected | StopAt::Never => None,
        };
        let question_ms = question_ms.filter(|_| stop != StopAt::Never);
        let pauses =
            [stop_ms, question_ms, excerpt_ms, self.destination_ms()].into_iter().flatten();
        let end_ms = pauses.fold(self.until_ms(), Ms::min);

        let (halt, has_run_events) = self.run_events(end_ms.min(target_ms as Ms), stop, selection);
        self.feed(usize::MAX);
        self.hold_clock(&halt, end_ms);
        has_run_events
    }

    /// Runs the events up to a time, for at most one time slice. Also returns whether any ran.
    fn run_events(
        &self,
        until_ms: Ms,
        stop: StopAt,
        selection: [Option<Subject>; 2],
    ) -> (Halt, bool) {
        let slice = self.slice(SLICE_MS);
        let mut halt = Halt::CaughtUp;
        let mut has_run_events = false;

        self.runs(|runs| {
            let status = slice.run(|| {
                for _ in 0..EVENTS_PER_UNIT {
                    let Some((side, at_ms)) = runs.next(until_ms) else { return Status::Done };
                    let past = runs.run(side).map_or((0, 0), past);
                    if runs.step(until_ms).is_none() {
                        halt = Halt::EventLimit(at_ms);
                        return Status::Done;
                    }

                    has_run_events = true;
                    let is_met = |run: &Session| stops(run, past, stop, selection[side.index()]);
                    if runs.run(side).is_some_and(is_met) {
                        halt = Halt::AutoPause(at_ms);
                        return Status::Done;
                    }
                }
                Status::Pending
            });
            if status == Status::Pending {
                halt = Halt::OutOfTime(runs.next(until_ms).map(|(_, at_ms)| at_ms));
            }
        });
        (halt, has_run_events)
    }

    /// Keeps the clock at the time that the sessions have reached, and pauses at `end_ms`.
    fn hold_clock(&mut self, halt: &Halt, end_ms: Ms) {
        match *halt {
            Halt::CaughtUp | Halt::OutOfTime(None) => {}
            Halt::OutOfTime(Some(at_ms)) | Halt::EventLimit(at_ms) => self.set_now(at_ms),
            Halt::AutoPause(at_ms) => {
                self.set_now(at_ms);
                self.pause();
            }
        }

        if self.now() >= end_ms {
            self.set_now(end_ms);
            self.pause();
            if matches!(halt, Halt::OutOfTime(_)) {
                // Playback pauses after the last event of this millisecond.
                self.seek_time(end_ms);
            }
        }
    }

    /// Returns the number and time of the last event if a run has hit the event limit.
    pub(crate) fn cut_short(&self) -> Option<(u32, Ms)> {
        self.owners().find_map(|run| {
            let session = &run.read().session;
            let is_cut = session.is_cut_short(self.now());
            is_cut.then(|| (session.event(), session.world().now_ms()))
        })
    }

    /// Pauses at the last event if a run has hit the event limit, and returns the number of events.
    pub(crate) fn pause_at_event_limit(&mut self) -> Option<u32> {
        let (events, at_ms) = self.cut_short()?;
        self.pause();
        self.set_now(at_ms);
        Some(events)
    }
}
