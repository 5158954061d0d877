//! Passages in a run without stops, in which the user can act at any moment.
//!
//! The clock runs in real time up to the next highlight, and a passage then plays that one and those
//! that follow closely. An action replaces the rest of a passage.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use lockstep_view::itinerary::Station;

use super::highlights::highlights;
use super::passage::{Hurry, MAX_HIGHLIGHTS};
use super::{Action, Interest, Line, Lookahead, Motion, Passage, Playhead, TRANSITION_MS};
use crate::lesson::stops::Stop;

/// The virtual time for which the next highlights are searched.
const HORIZON_MS: Ms = 4_000;
/// A longer gap between two highlights ends a passage.
const MAX_GAP_MS: Ms = 400;
/// The real time in which the picture completes its instant, after an interruption.
const CATCH_UP_MS: f64 = 500.0;

/// A time in a run, and the last event up to it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Moment {
    pub event: u32,
    pub at_ms: Ms,
}

impl Moment {
    pub(crate) fn of(session: &Session, at_ms: Ms) -> Self {
        Self { event: session.event(), at_ms }
    }
}

/// The next part of a run.
pub(crate) enum Upcoming {
    /// Nothing needs a motion up to this time.
    Quiet(Ms),
    /// Up to this time, too much happens for single motions.
    Busy(Ms),
    Passage(Passage),
}

impl Upcoming {
    /// Looks ahead from `from`, which the session has reached. With `to_ms`, a passage starts at once,
    /// and leads at least that far.
    pub(crate) fn of(
        session: &Session,
        from: Moment,
        to_ms: Option<Ms>,
        interest: &Interest,
        is_late: &dyn Fn() -> bool,
    ) -> Self {
        let busy = Self::Busy(from.at_ms + HORIZON_MS);
        let mut end_ms = to_ms.unwrap_or(from.at_ms);
        let horizon_ms = end_ms + HORIZON_MS;
        let Some(ahead) = Lookahead::since(session, from, horizon_ms, is_late) else { return busy };

        let mut all = highlights(&ahead, interest);
        all.retain(|one| !one.is_repetition());
        if all.len() > MAX_HIGHLIGHTS {
            return busy;
        }

        let quiet_ms = all.first().map_or(horizon_ms, |first| first.at_ms - 1);
        if to_ms.is_none() && quiet_ms > from.at_ms {
            return Self::Quiet(quiet_ms);
        }

        for highlight in &all {
            if highlight.at_ms <= end_ms + MAX_GAP_MS {
                end_ms = end_ms.max(highlight.at_ms);
            }
        }
        let Some(ahead) = Lookahead::since(session, from, end_ms, is_late) else { return busy };
        Self::Passage(Passage::plan(&ahead, Stop::Outcome, Stop::Outcome, interest))
    }
}

impl Playhead {
    /// Starts a passage. If it interrupts another, that one first hurries through the motions that
    /// lie before it, and a message that is sent at `now_ms` sets out meanwhile.
    pub(crate) fn continuing(last: Option<&Self>, mut next: Passage, now_ms: Ms) -> Self {
        let Some(last) = last else {
            // The parts of the picture stay the same, so the departure has nothing to show.
            return Self { position_ms: next.motions[0].end_ms(), passage: Rc::new(next) };
        };

        let mut motions = last.motions_until(next.from.1);
        let mut end_ms = motions.last().map_or(0.0, Motion::end_ms);
        let mut caught_up_ms = end_ms;
        let send = next.motions.iter().position(|motion| {
            motion.time.start == now_ms
                && motion.legs().iter().any(|leg| matches!(leg.from, Station::Producer(_)))
        });

        for (index, mut motion) in next.motions.into_iter().enumerate().skip(1) {
            motion.start_ms = end_ms;
            end_ms = motion.end_ms();
            if send == Some(index) {
                motion.head_start_ms = motion.start_ms - last.position_ms;
                caught_up_ms = end_ms;
            }
            motions.push(motion);
        }

        next.motions = motions;
        next.hurry = Some(Hurry::within(last.position_ms..caught_up_ms, CATCH_UP_MS));
        Self { passage: Rc::new(next), position_ms: last.position_ms }
    }

    /// Lets the picture come to rest at `now`, and drops the later motions.
    pub(crate) fn ending_at(&self, now: Moment) -> Self {
        let mut motions = self.motions_until(now.at_ms);
        let start_ms = motions.last().map_or(0.0, Motion::end_ms);
        motions.push(Motion {
            action: Action::Arrive,
            event: now.event,
            nodes: Vec::new(),
            line: Line::Stays,
            time: now.at_ms..now.at_ms,
            start_ms,
            duration_ms: TRANSITION_MS,
            head_start_ms: 0.0,
            part: 0.0..1.0,
        });

        let passage = Passage {
            from: self.passage.from,
            to: (Stop::Outcome, now.at_ms),
            motions,
            hurry: Some(Hurry::within(self.position_ms..start_ms + TRANSITION_MS, CATCH_UP_MS)),
        };
        Self { passage: Rc::new(passage), position_ms: self.position_ms }
    }

    /// Returns the motions up to a time, from the current one on.
    fn motions_until(&self, at_ms: Ms) -> Vec<Motion> {
        let [current, later @ ..] = &self.passage.motions[self.index()..] else {
            return Vec::new();
        };
        let time = if current.time.end > at_ms { at_ms..at_ms } else { current.time.clone() };
        let mut motions = vec![Motion { time, ..current.clone() }];

        let is_due =
            |motion: &&Motion| motion.time.end <= at_ms && !matches!(motion.action, Action::Arrive);
        motions.extend(later.iter().take_while(is_due).cloned());
        motions
    }
}
