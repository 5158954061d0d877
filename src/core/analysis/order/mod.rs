//! The order verdict of each consumer group: whether its order is guaranteed, or kept by luck.
//!
//! `conditions` tests RocketMQ's conditions on each two consecutive messages of a message group.
//! Only where one fails, `search` replays ordinary variations of the run until a message overtakes
//! an earlier one. An unrestricted search would accuse correct designs, because a scenario cannot
//! say that one send waits for another.
//!
//! A variation is *ordinary* if it causes no timeout, dead letter or loss. A guarantee covers those
//! variations, but not expired leases or a change of the queue count.

mod conditions;
mod flaw;
mod pairs;
mod scope;
mod search;
mod timing;
mod variation;

use std::collections::BTreeSet;

use lockstep_scenario::Condition;
use lockstep_sim::base::ids::{GroupId, SeriesId};
use lockstep_sim::processed::Processed;
use lockstep_sim::session::Session;

use conditions::Conditions;
pub use flaw::{Flaw, FlawKind, Link, Unchecked};
use scope::Scope;
use search::Search;
pub use variation::{Counterexample, Slowdown, Variation};

/// The verdict on the order of one consumer group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderVerdict {
    /// A message overtook or overlapped an earlier one in this run.
    Broken,
    /// All conditions hold, so no ordinary variation can break the order.
    Guaranteed,
    /// This run kept the order, but an ordinary variation of it does not.
    OnlyThisTime,
    /// A condition fails, and no counterexample was found.
    NotGuaranteed,
    /// Some or all of the messages have no order that Lockstep checks.
    NotChecked,
}

impl OrderVerdict {
    /// Returns the stable name, as used in JSON.
    pub fn code(self) -> &'static str {
        match self {
            Self::Broken => "broken",
            Self::Guaranteed => "guaranteed",
            Self::OnlyThisTime => "only-this-time",
            Self::NotGuaranteed => "not-guaranteed",
            Self::NotChecked => "not-checked",
        }
    }
}

/// The verdict of a consumer group, with its reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GroupOrder {
    /// The name of the consumer group.
    pub group: String,
    /// The verdict.
    pub verdict: OrderVerdict,
    /// The conditions that fail, starting with that of the counterexample.
    pub flaws: Vec<Flaw>,
    /// The reason why some messages were not checked.
    pub unchecked: Option<Unchecked>,
    /// Present if the verdict is [`OrderVerdict::OnlyThisTime`].
    pub counterexample: Option<Counterexample>,
}

impl GroupOrder {
    /// Returns the verdict of each consumer group at a session's current event. `source` is the
    /// session's scenario.
    pub fn all(session: &Session, source: &str) -> Vec<Self> {
        OrderCheck::new(session, &Processed::of(session), source).finish()
    }

    /// Whether the order rests on luck. A delay, a commit or a resize can be timed on purpose, so it
    /// counts only with a counterexample.
    pub fn is_lucky(&self) -> bool {
        let is_design_fault = |flaw: &Flaw| {
            let is_timed = matches!(flaw.kind, FlawKind::Delay | FlawKind::Transactions);
            flaw.kind.link().is_some() && !is_timed
        };
        self.counterexample.is_some() || self.flaws.iter().any(is_design_fault)
    }
}

/// The links on which the order of a consumer group has no guarantee.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WeakLinks {
    /// The conditions that fail. Until a message group has two messages, these are the settings
    /// that would let them overtake each other.
    pub flaws: Vec<Flaw>,
    /// The message groups that were checked, and that meet all conditions.
    sound: BTreeSet<SeriesId>,
}

impl WeakLinks {
    /// Tests the conditions at a session's current event, without any replay.
    pub fn of(session: &Session, group: GroupId) -> Self {
        let Conditions { mut flaws, is_sound, .. } = Conditions::of(session, group, &Scope::Run);
        flaws.retain(|flaw| flaw.kind.link().is_some());

        let sound = is_sound.into_iter().filter(|(_, is_sound)| *is_sound);
        Self { flaws, sound: sound.map(|(key, _)| key).collect() }
    }

    /// Whether one of the flaws may affect a message group.
    pub fn affects(&self, key: SeriesId) -> bool {
        !self.flaws.is_empty() && !self.sound.contains(&key)
    }
}

/// A check of the order whose replays can be interrupted.
pub struct OrderCheck {
    groups: Vec<GroupOrder>,
    /// The unfinished searches, each with the index of its verdict.
    searches: Vec<(usize, Search)>,
    /// The events that all further replays may simulate.
    events_left: u32,
    replays: usize,
}

/// The replays of a check may simulate this multiple of the run's events, or at least the minimum.
const REPLAYED_RUNS: u32 = 3;
const MIN_REPLAYED_EVENTS: u32 = 200_000;

impl OrderCheck {
    /// Tests the conditions at a session's current event. `processed` must be up to date with the
    /// session, and `source` is its scenario.
    pub fn new(session: &Session, processed: &Processed, source: &str) -> Self {
        let is_broken = |group| {
            let rows = processed.rows(session.world(), group, 0);
            rows.iter().any(|row| !row.disorder.is_empty())
        };
        Self::within(session, source, &Scope::Run, is_broken)
    }

    /// Checks only the messages whose order a goal asks for, in a run that has reached the goal.
    /// There are no verdicts if it asks for no order.
    pub fn for_goal(session: &Session, source: &str, goal: &Condition) -> Self {
        Self::within(session, source, &Scope::of_goal(goal), |_| false)
    }

    fn within(
        session: &Session,
        source: &str,
        scope: &Scope,
        is_broken: impl Fn(GroupId) -> bool,
    ) -> Self {
        let mut check = Self {
            groups: Vec::new(),
            searches: Vec::new(),
            events_left: session.event().saturating_mul(REPLAYED_RUNS).max(MIN_REPLAYED_EVENTS),
            replays: 0,
        };

        for (index, declared) in session.world().shared.names.groups.iter().enumerate() {
            let group = GroupId(index as u16);
            if !scope.has_group(&declared.name) {
                continue;
            }

            let conditions = Conditions::of(session, group, scope);
            let mut verdict =
                if is_broken(group) { OrderVerdict::Broken } else { conditions.verdict() };
            if verdict == OrderVerdict::NotGuaranteed {
                let search = Search::new(session, source, group, &conditions.suspects);
                if search.is_broken {
                    verdict = OrderVerdict::Broken;
                } else {
                    check.searches.push((check.groups.len(), search));
                }
            }

            let has_pair = conditions.has_pair();
            let Conditions { flaws, unchecked, .. } = conditions;
            check.groups.push(GroupOrder {
                group: declared.name.clone(),
                verdict,
                flaws: if has_pair { flaws } else { Vec::new() },
                unchecked,
                counterexample: None,
            });
        }

        check.searches.reverse();
        check
    }

    /// Replays variations until the verdicts are final or `is_late`. Returns whether they are final.
    pub fn advance(&mut self, is_late: &dyn Fn() -> bool) -> bool {
        while let Some((index, search)) = self.searches.last_mut() {
            if !search.step(&mut self.events_left) {
                if is_late() {
                    return false;
                }
                continue;
            }

            self.replays += search.replays;
            if let Some(found) = search.found.take() {
                let order = &mut self.groups[*index];
                order.verdict = OrderVerdict::OnlyThisTime;
                order.flaws.retain(|flaw| *flaw != found.flaw);
                order.flaws.insert(0, found.flaw.clone());
                order.counterexample = Some(found);
            }
            self.searches.pop();
        }
        true
    }

    /// Returns the verdicts so far. An unfinished search counts as having found nothing.
    pub fn groups(&self) -> &[GroupOrder] {
        &self.groups
    }

    /// Returns the number of replays that the finished searches have made.
    pub fn replays(&self) -> usize {
        self.replays
    }

    /// Completes the check.
    pub fn finish(mut self) -> Vec<GroupOrder> {
        self.advance(&|| false);
        self.groups
    }
}
