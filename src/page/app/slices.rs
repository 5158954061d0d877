//! Work that continues across animation frames: a pending seek, the look-ahead of a comparison and
//! the divergence search of an edited lesson. One of them gets a time slice per frame, in that
//! order.

use super::App;
use super::effect::{Effect, Input};
use crate::app::msg::Msg;
use crate::app::msg::{PlaybackMsg, QuizMsg, RunMsg};
use crate::base::progress::{Progress, Task};
use crate::base::slice::{FIRST_SLICE_MS, SLICE_MS, Slice, Status};
use crate::lesson::divergence::DivergenceSearch;
use crate::player::SeekKind;
use crate::player::StepSize;

/// Maximum number of messages that wait for a seek. A held key sends steps faster than a heavy run
/// completes them.
const MAX_WAITING: usize = 8;

/// Real time for which a search runs before its progress is shown, in ms. The page is usable
/// meanwhile, so a short search needs no indicator.
const QUIET_SEARCH_MS: f64 = 500.0;

/// Minimum real time between two updates of the percentage, in ms. Each one renders the root
/// component, which would otherwise cost as much as the slices.
const PROGRESS_MS: f64 = 200.0;

/// State of the work that runs in slices.
#[derive(Default)]
pub(super) struct Slices {
    /// Messages that need the position at which the pending seek arrives.
    waiting: Vec<Msg>,
    /// Whether the last animation frame began with a pending seek. The one in which that arrives
    /// renders the whole page, and has no time for a report.
    pub(super) was_seeking: bool,
    divergence: Option<DivergenceSearch>,
    /// Real time at which the current search began.
    search_began_ms: Option<f64>,
    /// The progress that is rendered.
    shown: Option<Progress>,
    /// Real time at which `shown` last changed.
    shown_at_ms: f64,
}

impl App {
    /// Decides what a message does to a pending seek. Returns the message unless it has to wait.
    pub(super) fn admit(&mut self, msg: Msg) -> Option<Msg> {
        let Some(kind) = self.play.seek_kind() else { return Some(msg) };

        // These start from the present, so the seek has to stop first. Steps add up.
        let is_relative = matches!(
            msg,
            Msg::Playback(PlaybackMsg::StepForward(StepSize::Event | StepSize::Decision))
                | Msg::Playback(PlaybackMsg::StepBack(StepSize::Event | StepSize::Decision))
                | Msg::Playback(PlaybackMsg::NextDue)
        ) || matches!(
            msg.run(),
            Some(RunMsg::Do(_) | RunMsg::Undo | RunMsg::ShowActions(Some(_)))
        );
        if is_relative {
            if matches!(kind, SeekKind::Time | SeekKind::Event) {
                self.cancel_seek();
            }
            return (!self.wait_for_seek(&msg)).then_some(msg);
        }

        // These name a destination of their own.
        let is_jump = matches!(
            msg,
            Msg::Playback(PlaybackMsg::SeekStep(_))
                | Msg::Quiz(QuizMsg::AskAgain(_))
                | Msg::Quiz(QuizMsg::SeeWhy(_))
        ) || matches!(msg.run(), Some(RunMsg::Explain(_) | RunMsg::SeekEvent(_)));
        if is_jump || msg.walks() {
            self.slices.waiting.clear();
        }
        Some(msg)
    }

    /// If a seek is pending, sends `msg` on its arrival and returns true.
    pub(super) fn wait_for_seek(&mut self, msg: &Msg) -> bool {
        let waits = self.play.is_seeking();
        if waits && self.slices.waiting.len() < MAX_WAITING {
            self.slices.waiting.push(msg.clone());
        }
        waits
    }

    /// Drops the work for the previous scenario and starts that of the one just opened.
    pub(super) fn restart_slices(&mut self) {
        self.slices.waiting.clear();
        self.slices.divergence = self.play.scenario().divergence_search();
        if let Some(code) = self.chunk.code {
            (code.compare)(self, FIRST_SLICE_MS);
        }
    }

    /// Runs the slice of an animation frame. Returns whether the whole page has to be rendered.
    pub(super) fn run_slice(&mut self) -> bool {
        let has_changed = if self.play.is_seeking() {
            self.play.continue_seek();
            // Components look up a frame's ids in the present world, which must not be earlier.
            !self.play.is_seeking() || self.is_frame_ahead()
        } else {
            self.chunk.code.is_some_and(|code| (code.compare)(self, SLICE_MS))
        };
        if !self.play.is_seeking() {
            let waiting = self.slices.waiting.drain(..);
            self.effects.extend(waiting.map(|msg| Effect::Send(Input::View(msg))));
        }
        has_changed
    }

    /// Updates the indicator and requests a frame if work remains. Returns whether the indicator
    /// has changed.
    pub(super) fn update_progress(&mut self) -> bool {
        let seek = self.play.seek_percent().map(|percent| Progress { task: Task::Seek, percent });
        let compared = self.comparison.as_ref().and_then(|c| c.look_ahead_percent(&self.play));
        let search = compared.or_else(|| self.slices.divergence.as_ref().map(|d| d.percent()));
        let search = search.filter(|_| self.chunk.code.is_some());
        if seek.is_some() || search.is_some() {
            self.request_frame();
        }
        let (slices, now_ms) = (&mut self.slices, (self.host.real_time)());
        slices.search_began_ms = search.map(|_| slices.search_began_ms.unwrap_or(now_ms));
        let is_long = slices.search_began_ms.is_some_and(|began| now_ms - began >= QUIET_SEARCH_MS);
        let search = search.filter(|_| is_long);
        let progress = seek.or(search.map(|percent| Progress { task: Task::Compare, percent }));
        let is_same_task = slices.shown.map(|shown| shown.task) == progress.map(|new| new.task);
        let is_recent = now_ms - slices.shown_at_ms < PROGRESS_MS;
        if slices.shown == progress || (is_same_task && is_recent) {
            return false;
        }
        (slices.shown, slices.shown_at_ms) = (progress, now_ms);
        true
    }

    pub(crate) fn progress(&self) -> Option<Progress> {
        self.slices.shown
    }

    /// Cancels the work that the indicator shows.
    pub(super) fn cancel_task(&mut self) {
        match self.slices.shown.map(|shown| shown.task) {
            None => {}
            Some(Task::Seek) => self.cancel_seek(),
            Some(_) if self.comparison.as_ref().is_some_and(|c| c.looks()) => self.end_compare(),
            Some(_) => self.slices.divergence = None,
        }
    }

    fn cancel_seek(&mut self) {
        self.slices.waiting.clear();
        self.play.cancel_seek();
    }

    /// Runs a slice of the comparison's look-ahead, or else of the divergence search. Returns
    /// whether that has finished in this slice.
    pub(super) fn compare_in_slice(&mut self, budget_ms: f64) -> bool {
        if let Some(comparison) = &mut self.comparison {
            let has_finished = comparison.look_ahead(&self.play, self.host.real_time);
            if has_finished || comparison.looks() {
                if has_finished {
                    self.seek_to_divergence();
                }
                return has_finished;
            }
        }
        let slice = Slice::new(self.host.real_time, budget_ms);
        let search = &mut self.slices.divergence;
        let finished = search.take_if(|search| slice.run(|| search.advance()) == Status::Done);
        if let Some(search) = &finished {
            self.play.scenario().set_divergence_ms(search.divergence_ms());
        }
        finished.is_some()
    }

    /// Whether the rendered frame shows a later event than a session is at.
    fn is_frame_ahead(&self) -> bool {
        let second = self.frame.pair.as_ref().map(|pair| &pair.second);
        let mut frames = std::iter::once(&self.frame).chain(second);
        frames.any(|frame| frame.event > frame.core.read().session.event())
    }
}
