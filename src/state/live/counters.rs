//! The playground's counters.

use lockstep_analysis::processed::Mark;
use lockstep_analysis::summary::Summary;
use lockstep_sim::monitor::guarantee::Guarantee;

use super::{Observed, Present};

/// During playback, a longer run is measured again only when it has grown by a tenth.
const MAX_PROMPT_EVENTS: u32 = 20_000;

/// The totals of all consumer groups, in the units of the summary.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Counters {
    pub processed: usize,
    pub out_of_order: usize,
    pub duplicates: usize,
    pub dead_letters: usize,
    /// Stored messages without an outcome.
    pub waiting: usize,
}

impl Counters {
    /// Counts the entries of the Processed column. It marks the messages that overtake another,
    /// while the summary counts the overtaken ones; [`Counting`] corrects that.
    pub(super) fn of(run: &Observed<'_>) -> Self {
        let mut total = Self::default();
        for group in run.groups() {
            for row in run.processed.rows(&run.world, group, 0) {
                // `Row::missing` leaves out the messages that were processed after all.
                let from = row.first_anomaly.unwrap_or(row.earlier);
                let entries =
                    run.processed.window(&run.world, group, &row, from, usize::MAX - from);
                let missing = entries.iter().filter(|entry| entry.mark == Mark::Missing).count();
                total.processed +=
                    row.earlier - row.repeated - row.deduplicated - row.dead_lettered - missing;
                total.out_of_order += row.out_of_order;
                total.duplicates += row.repeated;
                total.dead_letters += row.dead_lettered;
                total.waiting += row.waiting;
            }
        }
        total
    }
}

/// The last number of overtaken messages, which takes a measurement of the whole run.
#[derive(Default)]
pub(super) struct Counting {
    /// The run's generation and event at that measurement.
    position: Option<(u32, u32)>,
    overtaken: usize,
}

impl Counting {
    /// Returns the present's `counters` with the summary's number of messages out of order.
    pub(super) fn corrected(&mut self, counters: Counters, present: &Present<'_>) -> Counters {
        let (run, session) = (&present.run, present.run.session);
        let is_in_order = counters.out_of_order == 0
            && session.violations().is_empty()
            && session.watch().breaches(Guarantee::OrderStored, None).next().is_none();
        if is_in_order {
            return counters;
        }
        let event = session.event();
        let is_current = self.position.is_some_and(|(generation, measured)| {
            let may_lag = present.is_playing && measured > MAX_PROMPT_EVENTS;
            let last = if may_lag { measured + measured / 10 } else { measured };
            generation == present.generation && (measured..=last).contains(&event)
        });
        if !is_current {
            self.overtaken =
                Summary::of(session, run.index, run.now_ms()).total().out_of_order as usize;
            self.position = Some((present.generation, event));
        }
        Counters { out_of_order: self.overtaken, ..counters }
    }
}
