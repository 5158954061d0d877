//! [`Guide`], which paces a clock for other programs. The page plays passages instead.
//!
//! The clock waits while tokens travel and while a new caption is read, and it fast-forwards idle
//! time. The stretch up to the next step is planned as a whole, so a step with many repetitions
//! plays faster than one with a single message.

use std::collections::VecDeque;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use lockstep_view::itinerary::is_movement;
use lockstep_view::log::is_decision;

use crate::state::guide::reading_ms;
use crate::state::trail::{Pace, MIN_WAVE_MS, WAVE_MS};

/// Longest real time spent between two instants at which something happens, in ms.
const GAP_MS: f64 = 1_200.0;
/// Idle time from this length on is marked as skipped.
const MARKED_GAP_MS: Ms = 3_000;
/// Shortest real time for which that marker is shown.
const MIN_MARKER_MS: f64 = 600.0;
/// Target real time from one step of a lesson to the next.
const STRETCH_MS: f64 = 14_000.0;
/// A stretch that takes longer than this even when hurried is shown as flow.
const MAX_STRETCH_MS: f64 = 30_000.0;
/// Most events that planning looks ahead. A longer stretch is shown as flow.
const MAX_LOOKAHEAD_EVENTS: usize = 10_000;
/// Events between two checks of the planning time. A stretch with fewer is always planned, so the
/// pacing of a short lesson does not depend on the machine.
const TIMED_EVENTS: usize = 128;

/// The schedule of one stretch.
#[derive(Debug)]
struct Plan {
    /// The last instant reached.
    from_ms: Ms,
    /// Instants ahead at which something happens; the last one ends the stretch.
    instants: VecDeque<Ms>,
    /// Share of its unhurried real time that everything gets; None when shown as flow.
    scale: Option<f64>,
}

impl Plan {
    fn new(sessions: &[&Session], (from_ms, end_ms): (Ms, Ms), is_late: &dyn Fn() -> bool) -> Self {
        let flow = Self { from_ms, instants: [end_ms].into(), scale: None };
        let (mut instants, mut movements) = (std::collections::BTreeSet::from([end_ms]), 0);
        for session in sessions {
            // A copy runs ahead, so that the session records nothing that the viewer has not seen.
            let mut world = session.world().clone();
            let mut events = 0;
            while world.next_event_at().is_some_and(|at_ms| at_ms <= end_ms) {
                events += 1;
                let is_too_long =
                    events > MAX_LOOKAHEAD_EVENTS || (events % TIMED_EVENTS == 0 && is_late());
                if is_too_long || !world.step(session.journal()) {
                    return flow;
                }
                let moves = world.facts().iter().any(is_movement);
                movements += usize::from(moves);
                if (moves || world.facts().iter().any(is_decision)) && world.now_ms() > from_ms {
                    instants.insert(world.now_ms());
                }
            }
        }
        let starts = std::iter::once(&from_ms).chain(&instants);
        let gaps = starts.zip(&instants).map(|(from, to)| ((to - from) as f64).min(GAP_MS));
        let unhurried_ms = gaps.sum::<f64>() + WAVE_MS * movements as f64;
        let scale = (STRETCH_MS / unhurried_ms).clamp(MIN_WAVE_MS / WAVE_MS, 1.0);
        if unhurried_ms * scale > MAX_STRETCH_MS {
            return flow;
        }
        Self { from_ms, instants: instants.into_iter().collect(), scale: Some(scale) }
    }

    /// Returns the length of the current gap, if it is long enough to be marked.
    fn skipped_ms(&self) -> Option<Ms> {
        let gap_ms = self.instants.front()? - self.from_ms;
        (self.scale.is_some() && gap_ms >= MARKED_GAP_MS).then_some(gap_ms)
    }

    /// Returns the virtual milliseconds per real millisecond in the current gap.
    fn speed(&self, to_ms: Ms) -> f64 {
        let gap_ms = (to_ms - self.from_ms) as f64;
        let least_ms = if self.skipped_ms().is_some() { MIN_MARKER_MS } else { 0.0 };
        let real_ms = match self.scale {
            Some(scale) => (gap_ms.min(GAP_MS) * scale).max(least_ms),
            None => gap_ms.min(STRETCH_MS),
        };
        gap_ms.max(1.0) / real_ms.max(f64::EPSILON)
    }
}

/// The state of guided pacing.
#[derive(Debug, Default)]
pub struct Guide {
    plan: Option<Plan>,
    /// Real time left for reading the caption.
    reading_ms: f64,
    /// Length of the idle time that is being skipped.
    skipping_ms: Option<Ms>,
}

impl Guide {
    /// Holds the clock for as long as a caption takes to read.
    pub fn read(&mut self, caption: &str) {
        self.reading_ms = reading_ms(caption);
    }

    /// Holds the clock for one frame, while tokens travel. The caption is read meanwhile.
    pub fn hold(&mut self, passed_ms: f64) {
        self.reading_ms -= passed_ms;
        self.skipping_ms = None;
    }

    /// Returns the virtual time that the clock reaches from `now_ms` in `passed_ms` of real time. It
    /// never passes an instant at which something happens. `end_ms` ends the current stretch.
    pub fn advance(
        &mut self,
        sessions: &[&Session],
        now_ms: f64,
        passed_ms: f64,
        end_ms: Ms,
    ) -> f64 {
        self.advance_within(sessions, now_ms, passed_ms, end_ms, &|| false)
    }

    /// Like [`Self::advance`]. If `is_late` reports that planning takes too long, the stretch is
    /// shown as flow.
    pub fn advance_within(
        &mut self,
        sessions: &[&Session],
        now_ms: f64,
        passed_ms: f64,
        end_ms: Ms,
        is_late: &dyn Fn() -> bool,
    ) -> f64 {
        if self.reading_ms > 0.0 {
            self.hold(passed_ms);
            return now_ms;
        }
        self.plan
            .take_if(|plan| plan.instants.back() != Some(&end_ms) || plan.from_ms as f64 > now_ms);
        let plan =
            self.plan.get_or_insert_with(|| Plan::new(sessions, (now_ms as Ms, end_ms), is_late));
        let Some(&to_ms) = plan.instants.front() else { return now_ms };
        self.skipping_ms = plan.skipped_ms();
        let reached = now_ms + passed_ms * plan.speed(to_ms);
        if reached < to_ms as f64 {
            return reached;
        }
        plan.from_ms = to_ms;
        plan.instants.pop_front();
        self.skipping_ms = None;
        to_ms as f64
    }

    /// Returns the pace at which the trail follows in the current stretch.
    pub fn pace(&self) -> Pace {
        let scale = self.plan.as_ref().map_or(Some(1.0), |plan| plan.scale);
        scale.map_or(Pace::Flow, |scale| Pace::Guided(WAVE_MS * scale))
    }

    /// Returns the length of the idle time that is being skipped, in virtual ms.
    pub fn skipping_ms(&self) -> Option<Ms> {
        self.skipping_ms
    }
}
