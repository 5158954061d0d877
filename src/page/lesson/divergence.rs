//! The search for the time at which an edited lesson diverges from its original.

use lockstep_scenario::Program;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use lockstep_view::compare::{Comparison, Side};

use crate::base::slice::{EVENTS_PER_UNIT, Status, percent};

/// Event limit of the search. Every lesson has fewer events.
const MAX_EVENTS: usize = 120_000;

/// A search in progress.
pub(crate) struct DivergenceSearch {
    compared: Comparison,
    until_ms: Ms,
    events: usize,
}

impl DivergenceSearch {
    /// Prepares the search. Returns `None` if the lesson's source is invalid.
    pub(crate) fn new(lesson: &str, edited: &Program) -> Option<Self> {
        let lesson = lockstep_scenario::load(lesson).ok()?;
        let run = |of: &Program| Session::new(of.seed, of.model.clone(), of.journal());
        // Compare up to the later end, because the edit may take effect after the earlier one.
        let until_ms = lesson.until_ms.max(edited.until_ms);
        let compared = Comparison::new([&run(&lesson), &run(edited)], until_ms);
        Some(Self { compared, until_ms, events: 0 })
    }

    /// Does one unit of work.
    pub(crate) fn advance(&mut self) -> Status {
        self.events += EVENTS_PER_UNIT;
        Status::done_if(self.compared.advance(EVENTS_PER_UNIT) || self.events >= MAX_EVENTS)
    }

    /// Returns the progress towards the end of the runs or the event limit, whichever is nearer.
    pub(crate) fn percent(&self) -> u8 {
        let by_events = percent(0, self.events as i64, MAX_EVENTS as i64);
        by_events.max(comparison_percent(&self.compared, self.until_ms))
    }

    /// Returns the time of the divergence in ms, or `None` if the runs agree. An unfinished search
    /// returns 0, which treats all lesson text as outdated.
    pub(crate) fn divergence_ms(&self) -> Option<Ms> {
        match self.compared.done() {
            true => self.compared.first().map(|first| first.at_ms),
            false => Some(0),
        }
    }
}

/// Returns the progress of a comparison that plays up to `until_ms`.
pub(crate) fn comparison_percent(compared: &Comparison, until_ms: Ms) -> u8 {
    let [first, second] = Side::BOTH.map(|side| compared.world(side).now_ms());
    percent(0, first.max(second), until_ms)
}
