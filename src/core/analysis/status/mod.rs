//! The status of messages, queues, locks, consumers and timers, read from the world and the facts.
//! [`crate::explain`] publishes it.

pub(crate) mod blocked_messages;
pub(crate) mod broadcasting;
pub(crate) mod calls;
pub(crate) mod causes;
pub(crate) mod classic;
pub(crate) mod clocks;
mod codes;
pub(crate) mod config_history;
pub(crate) mod detail;
pub(crate) mod disk;
pub(crate) mod entity_states;
pub(crate) mod faults;
pub(crate) mod finished;
pub(crate) mod grpc;
pub(crate) mod handover;
pub(crate) mod headline;
pub(crate) mod lost_requests;
pub(crate) mod message;
pub(crate) mod ownership;
pub(crate) mod parked_receives;
pub(crate) mod reason;
pub(crate) mod refinement;
pub(crate) mod replicas;
pub(crate) mod resets;
pub(crate) mod resolve;
pub(crate) mod rollback;
pub(crate) mod rule;
pub(crate) mod rule_selection;
pub(crate) mod secondary_reasons;
pub(crate) mod sending;
pub(crate) mod skipped;
pub(crate) mod start_offset;
pub(crate) mod states;
pub(crate) mod subject;
pub(crate) mod timers;
pub(crate) mod transactions;
pub(crate) mod values;

pub use blocked_messages::Collateral;
pub use broadcasting::own_lag;
pub use causes::CausalFact;
pub use detail::{DiscardReason, Doing, Longer, Refusing, SkippedBy};
use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId};
use lockstep_sim::model::Model;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::FactRecord;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
pub use message::{lies_at, lies_in, reason, waiting};
pub(crate) use ownership::first_unfinished;
pub use reason::{Bound, Reason};
pub use refinement::Refinement;
pub use replicas::FailoverObstacle;
pub use resolve::{Counted, ResolveError, resolve_later_subject, resolve_subject};
pub use rule::{Constant, Rule};
pub use secondary_reasons::SecondaryReason;
pub use states::{GroupState, LevelState, LockState, QueueState, WorkState};
pub use subject::{About, Headline};
pub use transactions::Undone;
pub use values::{Amount, Value, ValueName};

use crate::change::Counterfactual;
use crate::command_index::CommandKey;
use crate::index::FactIndex;

/// A read-only view of a run up to its current event, the input of all explanations.
#[derive(Clone, Copy)]
pub struct Run<'a> {
    /// Current simulation state.
    pub world: &'a World,
    /// All facts so far.
    pub facts: &'a [FactRecord],
    /// The command journal.
    pub journal: &'a [(Ms, Command)],
    /// The model constants at the start of the run.
    pub model: &'a Model,
    /// Index of the facts by entity. It may also cover facts after the current event.
    pub fact_index: &'a FactIndex,
}

impl<'a> Run<'a> {
    /// Creates a view of a session at its current event. `fact_index` must be up to date with the
    /// session's facts.
    pub fn of(session: &'a Session, fact_index: &'a FactIndex) -> Self {
        Self {
            world: session.world(),
            facts: session.facts(),
            journal: session.journal(),
            model: session.model(),
            fact_index,
        }
    }

    /// Returns the applied commands with a key, oldest first, each with the index of its fact.
    pub(crate) fn applied(
        &self,
        key: &CommandKey,
    ) -> impl DoubleEndedIterator<Item = (u32, &'a Command)> + use<'a> {
        let journal = self.journal;
        let all = self.fact_index.applied(journal, key, self.facts.len()).iter();
        all.filter_map(|(fact, index)| Some((*fact, &journal.get(*index as usize)?.1)))
    }

    /// Whether a consumer process belongs to a consumer group.
    pub(crate) fn is_member(&self, client: ClientId, group: GroupId) -> bool {
        self.world.clients.get(client.index()).is_some_and(|process| process.group() == group)
    }

    pub(crate) fn now_ms(&self) -> Ms {
        self.world.now_ms()
    }
}

/// The explanation of one subject's current state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The subject.
    pub about: About,
    /// Its state, summarized for one sentence.
    pub headline: Headline,
    /// The rule that determines the state.
    pub rule: Rule,
    /// The constants of that rule with their values in this run.
    pub constants: Vec<Constant>,
    /// Additional reasons that also apply.
    pub also: Vec<SecondaryReason>,
    /// Current values relevant to the rule.
    pub values: Vec<Value>,
    /// The causal chain, newest first. It ends in a command if one is responsible.
    pub causes: Vec<CausalFact>,
    /// Other messages blocked by the same cause.
    pub collateral: Collateral,
    /// Unverified candidate fixes; see [`verified_fixes`](crate::counterfactual::verified_fixes).
    pub counterfactuals: Vec<Counterfactual>,
}

impl Explanation {
    /// Returns the secondary reasons that introduce another rule, one per rule.
    pub fn other_rules(&self) -> impl Iterator<Item = &SecondaryReason> {
        let known = |place: usize, rule: Rule| {
            self.rule == rule || self.also[..place].iter().any(|other| other.rule == rule)
        };
        let also = self.also.iter().enumerate();
        also.filter(move |(place, also)| !known(*place, also.rule)).map(|(_, also)| also)
    }
}

/// The message that determines an explanation, with its consumer group.
pub(crate) type Core = Option<(MsgId, Option<GroupId>)>;
