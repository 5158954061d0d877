//! A seek that can be interrupted after every event. It reaches the same position as the
//! corresponding method of [`Runs`].

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;
use lockstep_view::compare::{Runs, Side};

use crate::base::slice::{EVENTS_PER_UNIT, Status, percent};

/// Maximum number of events that a search for a fact runs.
const MAX_SEARCH_EVENTS: usize = 1_000_000;

/// The position that one run has to reach.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Target {
    /// The last event at or before this time.
    Time(Ms),
    /// This event, or the last one if the run ends earlier.
    Event(u32),
}

impl Target {
    /// Returns the last recorded event that is not past the target.
    fn recorded_event(self, run: &Session) -> u32 {
        let (mut low, mut high) = (0, run.recorded_events());
        match self {
            Self::Event(event) => event.min(high),
            Self::Time(at_ms) => {
                while low < high {
                    let middle = high - (high - low) / 2;
                    match run.event_at(middle).is_some_and(|event_ms| event_ms <= at_ms) {
                        true => low = middle,
                        false => high = middle - 1,
                    }
                }
                low
            }
        }
    }

    /// Returns the time of the next event, unless that event is past the target.
    fn next_ms(self, run: &Session) -> Option<Ms> {
        run.next_event_at().filter(|next_ms| match self {
            Self::Time(at_ms) => *next_ms <= at_ms,
            Self::Event(event) => run.event() < event,
        })
    }

    /// Returns the run's position and the target, in the target's unit.
    fn measure(self, run: &Session) -> (i64, i64) {
        match self {
            Self::Time(at_ms) => (run.world().now_ms(), at_ms),
            Self::Event(event) => (run.event().into(), event.into()),
        }
    }
}

/// Moves a run to the snapshot from which `event` is replayed, unless its present is closer.
fn restore_snapshot(run: &mut Session, event: u32) {
    let snapshot = run.snapshot_event(event);
    if !(snapshot..=event).contains(&run.event()) {
        run.seek_event(snapshot);
    }
}

/// The unfinished part of a seek in one run.
#[derive(Clone, Copy, Debug)]
struct Leg {
    target: Target,
    /// The position at which stepping began; `None` until the snapshot is restored.
    from: Option<i64>,
}

/// A condition that ends a seek before its target.
#[derive(Clone, Copy, Debug)]
struct Search {
    wanted: fn(&Fact) -> bool,
    events_left: usize,
}

/// A seek in one run or in both. The default has nothing to do.
#[derive(Clone, Debug, Default)]
pub(crate) struct Seek {
    legs: [Option<Leg>; 2],
    /// The run to whose position the other one moves afterwards.
    leader: Option<Side>,
    search: Option<Search>,
}

impl Seek {
    /// Moves both runs to a time, like [`Runs::seek_time`].
    pub(crate) fn to_time(at_ms: Ms) -> Self {
        let leg = Leg { target: Target::Time(at_ms), from: None };
        Self { legs: [Some(leg); 2], ..Self::default() }
    }

    /// Moves one run to an event and the other to the same point, like [`Runs::seek_event`].
    pub(crate) fn to_event(side: Side, event: u32) -> Self {
        Self { leader: Some(side), ..Self::of_run(side, Target::Event(event)) }
    }

    /// Moves one run and leaves the other where it is.
    pub(crate) fn of_run(side: Side, target: Target) -> Self {
        let mut seek = Self::default();
        seek.legs[side.index()] = Some(Leg { target, from: None });
        seek
    }

    /// Runs forward from the present until an event records a wanted fact, at most to `end_ms`.
    pub(crate) fn to_fact(runs: &Runs<'_>, wanted: fn(&Fact) -> bool, end_ms: Ms) -> Self {
        let leg = Leg { target: Target::Time(end_ms), from: Some(runs.now_ms()) };
        let search = Search { wanted, events_left: MAX_SEARCH_EVENTS };
        Self { legs: [Some(leg); 2], leader: None, search: Some(search) }
    }

    /// Whether the runs are at their targets.
    pub(crate) fn is_done(&self) -> bool {
        self.legs.iter().all(Option::is_none) && self.leader.is_none()
    }

    /// Does one unit of work: at most [`EVENTS_PER_UNIT`] events and one snapshot per run.
    pub(crate) fn advance(&mut self, runs: &mut Runs<'_>) -> Status {
        let mut events = 0;
        while !self.is_done() {
            self.update_legs(runs);
            match self.next(runs) {
                Some(_) if events == EVENTS_PER_UNIT => return Status::Pending,
                Some((side, _)) => {
                    self.step(runs, side);
                    events += 1;
                }
                None => self.align(runs),
            }
        }
        Status::Done
    }

    /// Starts new legs from their snapshots and removes those that have arrived.
    fn update_legs(&mut self, runs: &mut Runs<'_>) {
        for side in Side::BOTH {
            let slot = &mut self.legs[side.index()];
            *slot = slot.zip(run_mut(runs, side)).and_then(|(mut leg, run)| {
                if leg.from.is_none() {
                    restore_snapshot(run, leg.target.recorded_event(run));
                    leg.from = Some(leg.target.measure(run).0);
                }
                leg.target.next_ms(run).map(|_| leg)
            });
        }
    }

    /// Returns the run whose event is next, and that event's time. The first run wins a tie.
    fn next(&self, runs: &Runs<'_>) -> Option<(Side, Ms)> {
        let next =
            |side: Side| Some((side, self.legs[side.index()]?.target.next_ms(runs.run(side)?)?));
        Side::BOTH.into_iter().filter_map(next).min_by_key(|(_, at_ms)| *at_ms)
    }

    fn step(&mut self, runs: &mut Runs<'_>, side: Side) {
        let Some(run) = run_mut(runs, side) else { return };
        let has_stepped = run.step();
        if let Some(search) = &mut self.search {
            search.events_left -= 1;
            let is_found = run.world().facts().iter().any(search.wanted);
            if is_found || !has_stepped || search.events_left == 0 {
                *self = Self::default();
            }
        } else if !has_stepped {
            // The run has reached its event limit.
            self.legs[side.index()] = None;
        }
    }

    /// Sends the other run to the leader's position in the merged sequence of events.
    fn align(&mut self, runs: &Runs<'_>) {
        let Some(side) = self.leader.take() else { return };
        let Some(run) = runs.run(side) else { return };
        let target = match side {
            _ if run.event() == 0 => Target::Event(0),
            Side::First => Target::Time(run.world().now_ms() - 1),
            Side::Second => Target::Time(run.world().now_ms()),
        };
        *self = Self::of_run(side.other(), target);
    }

    /// Returns the time at which a cancelled seek comes to rest: the nearest one that both runs
    /// reach by finishing their current millisecond or by going back. A link to this time shows the
    /// same position.
    pub(crate) fn resting_ms(&self, runs: &Runs<'_>) -> Ms {
        let next = self.next(runs).and_then(|(side, next_ms)| Some((runs.run(side)?, next_ms)));
        next.map_or(runs.now_ms(), |(run, next_ms)| run.world().now_ms().max(next_ms - 1))
    }

    /// Returns the progress of the run that is furthest from its target.
    pub(crate) fn percent(&self, runs: &Runs<'_>) -> u8 {
        let of = |side: Side| {
            let leg = self.legs[side.index()]?;
            let (at, to) = leg.target.measure(runs.run(side)?);
            Some(leg.from.map_or(0, |from| percent(from, at, to)))
        };
        Side::BOTH.into_iter().filter_map(of).min().unwrap_or(99)
    }
}

fn run_mut<'a>(runs: &'a mut Runs<'_>, side: Side) -> Option<&'a mut Session> {
    match side {
        Side::First => Some(&mut *runs.first),
        Side::Second => runs.second.as_deref_mut(),
    }
}

#[cfg(test)]
mod tests;
