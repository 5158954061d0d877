//! The long periods in which nothing happens that is worth watching. The timeline leaves them out.

use std::ops::Range;

use lockstep_sim::base::ids::Ms;

use super::skip::is_change;
use super::{Mark, Present};

const MIN_IDLE_MS: Ms = 60_000;
/// The time that the timeline keeps on each side of a break.
const MARGIN_MS: Ms = 3_000;

#[derive(Clone, Default)]
struct Periods {
    found: Vec<Range<Ms>>,
    last_change_ms: Ms,
}

impl Periods {
    fn note_change(&mut self, at_ms: Ms) {
        if at_ms - self.last_change_ms > MIN_IDLE_MS {
            self.found.push(self.last_change_ms + MARGIN_MS..at_ms - MARGIN_MS);
        }
        self.last_change_ms = self.last_change_ms.max(at_ms);
    }
}

/// Reads each fact of a run once, including those after the present, so that going back moves no break.
#[derive(Default)]
pub(super) struct IdleWatch {
    generation: u32,
    read: usize,
    periods: Periods,
    furthest_ms: Ms,
}

impl IdleWatch {
    /// Returns the idle periods, and the latest time that the run has reached or has a mark at.
    pub(super) fn periods(
        &mut self,
        present: &Present<'_>,
        marks: &[Mark],
    ) -> (Vec<Range<Ms>>, Ms) {
        let run = &present.run;
        let facts = run.session.recorded_facts();
        if self.generation != present.generation || self.read > facts.len() {
            *self = Self { generation: present.generation, ..Self::default() };
        }

        for record in facts[self.read..].iter().filter(|one| is_change(&run.world, &one.fact)) {
            self.periods.note_change(record.at_ms);
        }
        self.read = facts.len();
        self.furthest_ms = self.furthest_ms.max(run.now_ms());

        let mut periods = self.periods.clone();
        marks.iter().for_each(|mark| periods.note_change(mark.at_ms));
        periods.note_change(self.furthest_ms);
        (periods.found, periods.last_change_ms)
    }
}
