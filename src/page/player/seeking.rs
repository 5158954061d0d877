//! Seeks in time slices. While one is pending, the sessions are on their way and playback waits.

use lockstep_sim::base::ids::Ms;

use super::Player;
use crate::base::slice::{FIRST_SLICE_MS, SLICE_MS, Status};
use crate::run::seek::Seek;
use crate::run::trail::Pace;

/// Facts that one unit of work adds to the timeline, the history and the fact index.
const FACTS_PER_UNIT: usize = 512;

/// How a seek relates to the playback clock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SeekKind {
    /// The clock already shows the destination.
    Time,
    /// The clock follows on arrival.
    Event,
    /// Like [`Self::Event`], and relative to the position before.
    Step,
    /// Like [`Self::Time`], to the time at which a cancelled seek comes to rest.
    Rest,
    /// Like [`Self::Time`], as part of a manual action or its undo, which later ones wait for.
    Action,
}

/// A seek that did not finish in its first slice.
pub(super) struct PendingSeek {
    seek: Seek,
    kind: SeekKind,
    /// The first run's event when the seek started.
    from_event: u32,
    /// Whether the seek is a step forward, whose movements are queued slice by slice.
    is_animated: bool,
}

impl Player {
    /// Runs the first slice of a seek, which replaces a pending one.
    pub(super) fn start_seek(&mut self, seek: Seek, kind: SeekKind) {
        self.leave_passage();
        let from_event = self.core.read().session.event();
        self.pending = Some(PendingSeek { seek, kind, from_event, is_animated: false });
        self.run_seek(FIRST_SLICE_MS);
    }

    /// Animates the pending seek if it is a step forward. Returns false if it is another seek.
    pub(super) fn animate_pending_seek(&mut self) -> bool {
        let event = self.core.read().session.event();
        self.pending.as_mut().is_none_or(|pending| {
            let is_step = matches!(pending.kind, SeekKind::Time | SeekKind::Step);
            pending.is_animated = is_step && event >= pending.from_event;
            pending.is_animated
        })
    }

    /// Points a pending seek at the clock's time, after a second run has been added or removed.
    /// Returns false if none is pending.
    pub(super) fn redirect_seek(&mut self) -> bool {
        let (seek, kind) = (Seek::to_time(self.now()), SeekKind::Time);
        self.pending =
            self.pending.take().map(|old| PendingSeek { seek, kind, is_animated: false, ..old });
        self.is_seeking()
    }

    /// Runs the next slice of the pending seek, if any.
    pub(crate) fn continue_seek(&mut self) {
        let is_light = self.owners().all(|run| run.read().trail().flow().is_empty());
        let is_animated = self.pending.as_mut().is_some_and(|pending| {
            // A step that has become too heavy for single tokens stays so.
            pending.is_animated &= is_light;
            pending.is_animated
        });
        self.run_seek(SLICE_MS);
        for run in self.owners() {
            if is_animated {
                run.write().follow(Pace::Step);
            } else if self.is_seeking() {
                run.write().end_animation();
            }
        }
    }

    fn run_seek(&mut self, budget_ms: f64) {
        let Some(mut pending) = self.pending.take() else { return };
        let status = self.slice(budget_ms).run(|| {
            // Facts are read first, because the history looks up their consumers in the present.
            if !self.is_fed() && self.feed(FACTS_PER_UNIT) == Status::Pending {
                return Status::Pending;
            }
            match self.runs(|runs| pending.seek.advance(runs)) {
                Status::Done => self.feed(FACTS_PER_UNIT),
                Status::Pending => Status::Pending,
            }
        });
        if status == Status::Pending {
            // The time spent seeking does not count as playback.
            self.clock.set_playing(self.clock.playing());
            self.pending = Some(pending);
        } else if matches!(pending.kind, SeekKind::Event | SeekKind::Step) {
            let now_ms = self.runs(|runs| runs.now_ms());
            self.set_now(now_ms);
        }
    }

    /// Adds at most `limit` new facts of each run to its derived data.
    pub(super) fn feed(&self, limit: usize) -> Status {
        self.owners().for_each(|run| run.write().feed(limit));
        Status::done_if(self.is_fed())
    }

    fn is_fed(&self) -> bool {
        self.owners().all(|run| run.read().is_fed())
    }

    /// Rebuilds the derived data in slices if a run's facts have been replaced.
    pub(crate) fn catch_up(&mut self) {
        if !self.is_seeking() && !self.is_fed() {
            self.start_seek(Seek::default(), SeekKind::Action);
        }
    }

    /// Pauses and stops the pending seek at the time that it has reached. Completing that
    /// millisecond can take further slices; cancelling again stops a single run at once.
    pub(crate) fn cancel_seek(&mut self) {
        // Once the sessions have arrived, only derived data is missing, which the page needs.
        let Some(pending) = self.pending.as_ref().filter(|p| !p.seek.is_done()) else { return };
        let at_ms = self.runs(|runs| pending.seek.resting_ms(runs));
        let is_repeated = pending.kind == SeekKind::Rest && self.second.is_none();
        let seek = if is_repeated { Seek::default() } else { Seek::to_time(at_ms) };
        self.pause();
        self.set_now(at_ms);
        self.start_seek(seek, SeekKind::Rest);
    }

    /// Whether a seek is pending.
    pub(crate) fn is_seeking(&self) -> bool {
        self.pending.is_some()
    }

    /// Returns the kind of the pending seek.
    pub(crate) fn seek_kind(&self) -> Option<SeekKind> {
        self.pending.as_ref().map(|pending| pending.kind)
    }

    /// Returns the progress of the pending seek.
    pub(crate) fn seek_percent(&self) -> Option<u8> {
        let seek = &self.pending.as_ref()?.seek;
        match self.owners().map(|run| run.read().fed_percent()).min() {
            Some(fed) if seek.is_done() => Some(fed),
            _ => Some(self.runs(|runs| seek.percent(runs))),
        }
    }

    /// Returns the time that the page shows, in ms: the clock's, or that of a seek on its way.
    pub(crate) fn shown_ms(&self) -> f64 {
        if self.is_seeking() { self.reached_ms() as f64 } else { self.clock.now_ms() }
    }

    fn reached_ms(&self) -> Ms {
        self.owners().map(|run| run.read().session.world().now_ms()).max().unwrap_or(0)
    }
}
