//! Comparison of two runs on a shared clock: their first divergence and the outcome of each
//! message.
//!
//! The facts about one entity form a *strand*. The entities are a message being sent and stored, a
//! message in a consumer group, the order in which a consumer group starts the messages of a
//! message group, and a process. Two runs agree in a strand while it has the same items in the same
//! order, each less than `TOLERANCE_MS` apart. Entities are matched by name, not by id. Order
//! strands ignore time, so a reordering within a few milliseconds is detected. The first divergence
//! is the earliest time at which one run does something that the other does differently, later or
//! never.
//!
//! Locks, pulls, offsets and rebalances are ignored: they differ constantly and matter only where
//! they affect a message.

mod differences;
mod divergence;
mod holders;
mod ingest;
mod names;
mod shared_clock;
mod strand;
mod transitions;

use std::collections::{BTreeMap, BTreeSet};

pub use differences::{Difference, Differences, OrderRow, Standing, State};
pub use divergence::{Did, Divergence, How};
use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId, ProducerId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use lockstep_sim::world::subject::Subject;
use names::Names;
pub use shared_clock::Runs;
use strand::{Key, Strand};

/// Times closer than this count as equal, because the page shows tenths of a second.
pub(crate) const TOLERANCE_MS: Ms = 100;

/// One of the two runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum Side {
    /// The original run.
    #[default]
    First,
    /// The run that it is compared with.
    Second,
}

impl Side {
    /// Both sides, in order.
    pub const BOTH: [Self; 2] = [Self::First, Self::Second];

    /// Returns 0 for the first run and 1 for the second.
    pub fn index(self) -> usize {
        self as usize
    }

    /// Returns the other side.
    pub fn other(self) -> Self {
        match self {
            Self::First => Self::Second,
            Self::Second => Self::First,
        }
    }
}

/// Comparison of two runs, each played to its end. It uses its own sessions, so the displayed runs
/// keep their positions.
pub struct Comparison {
    runs: [Session; 2],
    until_ms: Ms,
    seen: [usize; 2],
    names: Names,
    strands: BTreeMap<Key, Strand>,
    first: Option<Divergence>,
    /// Diverging strands sorted by time; filled once both runs have ended.
    diverged: Vec<(Ms, Key)>,
    done: bool,
}

impl Comparison {
    /// Creates a comparison of two runs up to `until_ms`. Their journals are replayed from the
    /// start, regardless of the sessions' positions.
    pub fn new(runs: [&Session; 2], until_ms: Ms) -> Self {
        let replay = |run: &Session| {
            let (journal, injected) = (run.journal().to_vec(), run.injected().to_vec());
            Session::replay(run.seed(), run.model().clone(), journal, injected)
        };
        Self {
            runs: runs.map(replay),
            until_ms,
            seen: [0, 0],
            names: Names::default(),
            strands: BTreeMap::new(),
            first: None,
            diverged: Vec::new(),
            done: false,
        }
    }

    /// Plays and compares at most `budget` events in total. Returns `true` when finished.
    pub fn advance(&mut self, budget: usize) -> bool {
        if self.done {
            return true;
        }
        let mut left = budget;
        let [first, second] = &mut self.runs;
        let mut runs = Runs { first, second: Some(second) };
        while left > 0 && runs.step(self.until_ms).is_some() {
            left -= 1;
        }
        self.done = left > 0;
        self.read();
        if self.done {
            self.finish();
        }
        self.done
    }

    /// Whether both runs have been played to the end.
    pub fn done(&self) -> bool {
        self.done
    }

    /// Returns the first divergence once both runs have been played; `None` if they do not diverge.
    pub fn first(&self) -> Option<&Divergence> {
        self.first.as_ref()
    }

    /// Returns the comparison's own session of a run.
    pub fn session(&self, side: Side) -> &Session {
        &self.runs[side.index()]
    }

    /// Returns the final world of a run, for resolving the names in its facts.
    pub fn world(&self, side: Side) -> &World {
        self.runs[side.index()].world()
    }

    /// Returns the queues of a run that store diverging messages, once both runs have been played.
    pub fn queues(&self, side: Side) -> BTreeSet<MessageQueue> {
        let diverged = self.diverged.iter().flat_map(|(_, key)| match *key {
            Key::Message(msg) | Key::Work { msg, .. } => self.stored_in(side, msg),
            Key::Party(_) | Key::Order { .. } => Vec::new(),
        });
        diverged.collect()
    }

    /// Returns the command that a fact applied or rejected; `None` for any other fact.
    pub fn command(&self, side: Side, fact: &Fact) -> Option<&Command> {
        match *fact {
            Fact::CommandApplied { index } | Fact::CommandRefused { index } => {
                let entry = self.runs[side.index()].journal().get(index as usize);
                entry.map(|(_, command)| command)
            }
            _ => None,
        }
    }

    fn record(&self, side: Side, fact: u32) -> Option<FactRecord> {
        self.runs[side.index()].recorded_facts().get(fact as usize).copied()
    }

    /// Returns the entity with the same name in the other run.
    pub fn counterpart(&self, side: Side, subject: Subject) -> Option<Subject> {
        let (mine, other) = (self.world(side), self.world(side.other()));
        let (names, others) = (&mine.shared.names, &other.shared.names);
        let queue = |MessageQueue { topic, broker, id }: MessageQueue| {
            let topic = others.topic(&names.topics.get(topic.index())?.name)?;
            let broker = others.broker(names.brokers.get(broker.index())?)?;
            Some(MessageQueue { topic, broker, id })
        };
        Some(match subject {
            Subject::Message(msg) => Subject::Message(self.names.counterpart(side, msg)?),
            Subject::Queue(of) => Subject::Queue(queue(of)?),
            Subject::Lock(of) => Subject::Lock(queue(of)?),
            Subject::Client(ClientId(id)) => {
                Subject::Client(others.client(names.clients.get(usize::from(id))?)?)
            }
            Subject::Producer(ProducerId(id)) => {
                Subject::Producer(others.producer(names.producers.get(usize::from(id))?)?)
            }
            Subject::MessageGroup(series) => {
                Subject::MessageGroup(others.series(&names.series.get(series.index())?.name)?)
            }
            Subject::Level(level) => Subject::Level(level),
        })
    }

    fn msg_of(&self, side: Side, msg: u32) -> Option<MsgId> {
        self.names.msg(side, msg)
    }
}

#[cfg(test)]
mod tests;
