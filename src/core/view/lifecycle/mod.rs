//! The lifecycle of a message for one consumer group: the states that it has passed, derived from
//! the facts up to the present.

mod machine;
mod signals;
#[cfg(test)]
mod tests;

use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::{GroupId, Ms, MsgId};

/// A state of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// Built, but not stored yet.
    Initialized,
    /// Stored, but not consumable yet: a delayed message or a half message.
    Scheduled,
    /// Deliverable.
    Ready,
    /// Behind a message that has suspended or blocked the queue.
    Blocked,
    /// Delivered to a consumer.
    InFlight,
    /// Failed or timed out, and not delivered again yet.
    WaitingForRetry,
    /// Consumed.
    Acknowledged,
    /// In the dead-letter queue of the group.
    DeadLetter,
    /// Passed by the group without a delivery: filtered out, or below the offset it reads from.
    Skipped,
    /// Not sent, rolled back, or lost by the broker.
    Discarded,
    /// Removed by retention.
    Deleted,
}

impl State {
    /// Whether a message normally stays in this state.
    pub fn is_final(self) -> bool {
        matches!(
            self,
            Self::Acknowledged | Self::DeadLetter | Self::Skipped | Self::Discarded | Self::Deleted
        )
    }
}

/// One stay in a state. It lasts until the next visit starts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Visit {
    /// The state.
    pub state: State,
    /// Virtual time of the entry.
    pub from_ms: Ms,
    /// The event of the entry; None if an invisible time ran out between events.
    pub event: Option<u32>,
}

/// The path of a message through its states.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Lifecycle {
    /// The consumer group; None if no group subscribes to the message's topic.
    pub group: Option<GroupId>,
    /// The visits, oldest first. The last is the current state.
    pub visits: Vec<Visit>,
    /// The present, at which the last visit is cut off.
    pub now_ms: Ms,
}

impl Lifecycle {
    /// Derives the lifecycle of a message for `group`, or, if that group does not subscribe to its
    /// topic, for the first that does.
    pub fn of(run: &Run<'_>, msg: MsgId, group: Option<GroupId>) -> Self {
        let shared = &run.world.shared;
        let topic = shared.message(msg).topic;
        let subscribes =
            |group: &GroupId| shared.group(*group).subscriptions.iter().any(|s| s.topic == topic);
        let all = (0..shared.names.groups.len() as u16).map(GroupId);
        let group = group.into_iter().chain(all).find(subscribes);
        let visits = machine::visits(signals::Scope { run, msg, group });
        Self { group, visits, now_ms: run.world.now_ms() }
    }

    /// Returns the visits to a state, oldest first.
    pub fn visits_to(&self, state: State) -> impl DoubleEndedIterator<Item = &Visit> {
        self.visits.iter().filter(move |visit| visit.state == state)
    }

    /// Returns the total time spent in a state.
    pub fn time_in(&self, state: State) -> Ms {
        let ends = self.visits.iter().skip(1).map(|next| next.from_ms).chain([self.now_ms]);
        let own = self.visits.iter().zip(ends).filter(|(visit, _)| visit.state == state);
        own.map(|(visit, end_ms)| end_ms - visit.from_ms).sum()
    }

    /// Returns the distinct transitions between different states, in order of first use.
    pub fn transitions(&self) -> Vec<(State, State)> {
        let mut distinct = Vec::new();
        for pair in self.visits.windows(2) {
            let transition = (pair[0].state, pair[1].state);
            if transition.0 != transition.1 && !distinct.contains(&transition) {
                distinct.push(transition);
            }
        }
        distinct
    }
}
