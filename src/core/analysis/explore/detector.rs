//! Detects violations of the selected goals, fact by fact.

use lockstep_sim::base::ids::{ClientId, GroupId, MsgId, TopicId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::monitor::invariants::{Checks, ViolationKind};
use lockstep_sim::monitor::tracker::GuaranteeMonitor;
use lockstep_sim::protocol::command::Label;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::world::World;

use super::run::Hit;
use super::Goal;

/// A broken guarantee, with the names that the scenario uses.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
#[allow(missing_docs, reason = "each variant's sentence names its fields")]
pub enum Violation {
    /// Consumer group `group` started `later` before `earlier` was finished.
    #[non_exhaustive]
    Order { group: String, earlier: Label, later: Label },
    /// Consumers `first` and `second` of `group` processed `queue` of `topic` at the same time.
    #[non_exhaustive]
    TwoOwners { group: String, topic: String, queue: u16, first: String, second: String },
    /// `message` was destroyed before consumer group `group` processed it.
    #[non_exhaustive]
    Lost { group: String, message: Label },
    /// Consumer group `group` processed `message` successfully for the second time.
    #[non_exhaustive]
    Duplicate { group: String, message: Label },
}

impl Violation {
    /// Returns the broken guarantee.
    pub fn goal(&self) -> Goal {
        match self {
            Self::Order { .. } => Goal::Order,
            Self::TwoOwners { .. } => Goal::OneOwner,
            Self::Lost { .. } => Goal::NoLoss,
            Self::Duplicate { .. } => Goal::NoDuplicates,
        }
    }
}

/// What a consumer group has done with a message.
#[derive(Clone, Copy, Default)]
struct Progress {
    /// A listener succeeded, or the message is a dead letter.
    finished: bool,
    /// A listener succeeded since the last offset reset.
    succeeded: bool,
}

/// What the brokers have done with a message.
#[derive(Clone, Copy, Default)]
struct Storage {
    /// Number of copies in the store.
    copies: u32,
    /// The producer reported the send as failed.
    failed: bool,
}

/// Runs only the monitors that the goals need.
pub(super) struct Detector<'a> {
    goals: &'a [Goal],
    checks: Option<Checks>,
    /// Number of the violations of `checks` that were already examined.
    examined: usize,
    monitor: Option<GuaranteeMonitor>,
    /// By consumer group and message.
    progress: Option<Vec<Vec<Progress>>>,
    /// By message.
    storage: Vec<Storage>,
    /// Failed messages that the broker discarded because the consumer group has no retry queue.
    discarded: Vec<(GroupId, MsgId)>,
}

fn entry<T: Default>(list: &mut Vec<T>, index: usize) -> &mut T {
    if list.len() <= index {
        list.resize_with(index + 1, T::default);
    }
    &mut list[index]
}

fn group_name(world: &World, group: GroupId) -> String {
    world.shared.group(group).name.clone()
}

impl<'a> Detector<'a> {
    pub fn new(goals: &'a [Goal]) -> Self {
        let has = |goal| goals.contains(&goal);
        Self {
            goals,
            checks: (has(Goal::Order) || has(Goal::OneOwner)).then(Checks::default),
            examined: 0,
            monitor: has(Goal::NoLoss).then(GuaranteeMonitor::default),
            progress: (has(Goal::NoLoss) || has(Goal::NoDuplicates)).then(Vec::new),
            storage: Vec::new(),
            discarded: Vec::new(),
        }
    }

    /// Returns the violation that this fact constitutes. Loss is decided by [`Self::loss`].
    pub fn observe(&mut self, world: &World, record: &FactRecord) -> Option<Hit> {
        if let Some(monitor) = &mut self.monitor {
            monitor.observe(world, record);
            match record.fact {
                Fact::SendFailed { msg, .. } => entry(&mut self.storage, msg.index()).failed = true,
                Fact::MessageStored { msg, .. } => {
                    entry(&mut self.storage, msg.index()).copies += 1
                }
                Fact::MessageLost { msg, .. } | Fact::MessageDeleted { msg, .. } => {
                    let storage = entry(&mut self.storage, msg.index());
                    storage.copies = storage.copies.saturating_sub(1);
                }
                Fact::SentNowhere { group, msg } => self.discarded.push((group, msg)),
                _ => {}
            }
        }
        let violation = self.invariant(world, record).or_else(|| self.duplicate(world, record))?;
        Some(Hit { at_ms: record.at_ms, violation })
    }

    fn invariant(&mut self, world: &World, record: &FactRecord) -> Option<Violation> {
        let checks = self.checks.as_mut()?;
        checks.observe(world, record);
        let new = &checks.violations()[self.examined..];
        self.examined += new.len();
        let shared = &world.shared;
        let name = |client: ClientId| shared.names.clients[client.index()].clone();
        new.iter().find_map(|found| match found.broken {
            ViolationKind::Order { earlier, later, .. } => {
                self.goals.contains(&Goal::Order).then(|| Violation::Order {
                    group: group_name(world, found.group),
                    earlier: shared.label(earlier),
                    later: shared.label(later),
                })
            }
            ViolationKind::TwoOwners { queue, first, second } => {
                self.goals.contains(&Goal::OneOwner).then(|| Violation::TwoOwners {
                    group: group_name(world, found.group),
                    topic: shared.names.topics[queue.topic.index()].name.clone(),
                    queue: queue.id,
                    first: name(first),
                    second: name(second),
                })
            }
        })
    }

    /// Updates the progress of messages, and reports a second success.
    fn duplicate(&mut self, world: &World, record: &FactRecord) -> Option<Violation> {
        let progress = self.progress.as_mut()?;
        let group_of = |client: ClientId| world.clients[client.index()].group();
        let mut reset = |group: GroupId, topic: TopicId| {
            for (msg, state) in (0..).map(MsgId).zip(entry(progress, group.index())) {
                state.succeeded &= world.shared.message(msg).topic != topic;
            }
        };
        match record.fact {
            Fact::OffsetReset { group, queue, .. } | Fact::ResetConsumed { group, queue, .. } => {
                reset(group, queue.topic);
            }
            Fact::ResetReceived { client, topic, .. } => reset(group_of(client), topic),
            Fact::DeadLettered { group, msg, .. } => {
                entry(entry(progress, group.index()), msg.index()).finished = true;
            }
            Fact::HandlingEnded {
                client,
                msg,
                outcome: Outcome::Success | Outcome::Commit,
                ..
            } => {
                let group = group_of(client);
                let state = entry(entry(progress, group.index()), msg.index());
                let before = std::mem::replace(state, Progress { finished: true, succeeded: true });
                if before.succeeded && self.goals.contains(&Goal::NoDuplicates) {
                    let (group, message) = (group_name(world, group), world.shared.label(msg));
                    return Some(Violation::Duplicate { group, message });
                }
            }
            _ => {}
        }
        None
    }

    /// Returns the first loss of a finished run. It cannot be decided earlier, because the producer
    /// may send a destroyed message again.
    pub fn loss(&self, world: &World) -> Option<Hit> {
        let view = self.monitor.as_ref()?.until(world.event());
        let progress = self.progress.as_ref()?;
        let is_lost = |group: GroupId, msg: MsgId| {
            let state = progress.get(group.index()).and_then(|states| states.get(msg.index()));
            let storage = self.storage.get(msg.index()).copied().unwrap_or_default();
            let is_gone = storage.copies == 0 || self.discarded.contains(&(group, msg));
            is_gone && !storage.failed && !state.is_some_and(|state| state.finished)
        };
        let groups = (0..).map(GroupId).take(world.shared.names.groups.len());
        let losses = groups.filter_map(|group| {
            let mut breaches = view.breaches(Guarantee::NothingLost, Some(group));
            Some((group, breaches.find(|breach| is_lost(group, breach.msg))?))
        });
        let (group, breach) = losses.min_by_key(|(_, breach)| breach.event)?;
        let (group, message) = (group_name(world, group), world.shared.label(breach.msg));
        Some(Hit { at_ms: breach.at_ms, violation: Violation::Lost { group, message } })
    }
}
