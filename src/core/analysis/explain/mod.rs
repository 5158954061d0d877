//! Why anything is as it is, and what would move what does not move.
//!
//! An explanation is typed data: the interface puts it into words and composes nothing. It is made
//! from the world at one instant and from the facts up to that instant; it changes neither, so the
//! same run gives the same explanations everywhere.
//!
//! - [`why`] explains a thing: its state as a [`Headline`], the [`Rule`] behind it, the values now,
//!   the facts that led there (a chain back to a command), who else waits, and what would move it.
//! - [`why_not`] explains why something wanted has not happened.
//! - [`attempt`] tries a [`Counterfactual`] in a branch; [`offers`] keeps those that do what they say.

pub(crate) mod blocked_messages;
pub(crate) mod calls;
pub(crate) mod causes;
pub(crate) mod classic;
pub(crate) mod clocks;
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
pub(crate) mod reason;
pub(crate) mod resets;
pub(crate) mod resolve;
pub(crate) mod rollback;
pub(crate) mod rule;
pub(crate) mod rule_selection;
pub(crate) mod secondary_reasons;
pub(crate) mod sending;
pub(crate) mod skipped;
pub(crate) mod states;
pub(crate) mod subject;
pub(crate) mod timers;
pub(crate) mod transactions;
pub(crate) mod values;

pub use blocked_messages::{Collateral, MAX_BEHIND};
pub use causes::Cause;
pub use detail::{DiscardReason, Doing, Longer, Refusing, SkippedBy};
use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::model::Model;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::FactRecord;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
pub use message::{lies_at, lies_in, reason, waiting};
pub(crate) use ownership::first_unfinished;
pub use reason::{Bound, Reason};
pub use resolve::{resolve_later_subject, resolve_subject, Counted, ResolveError};
pub use rule::{Constant, Rule};
pub use secondary_reasons::SecondaryReason;
pub use states::{GroupState, LevelState, LockState, Part, QueueState, TimerState, WorkState};
pub use subject::{About, Headline, Wanted, WhyNot};
pub use transactions::Undone;
pub use values::{Amount, Value, ValueName};

use crate::counterfactual::Counterfactual;
use crate::index::FactIndex;

/// What explanations are made from: a run up to its present.
#[derive(Clone, Copy)]
pub struct Run<'a> {
    /// The system now.
    pub world: &'a World,
    /// What happened so far.
    pub facts: &'a [FactRecord],
    /// The commands.
    pub journal: &'a [(Ms, Command)],
    /// RocketMQ's constants as they were when it began.
    pub model: &'a Model,
    /// The facts by what they are about. It may know more facts than have happened by now.
    pub ledger: &'a FactIndex,
}

impl<'a> Run<'a> {
    /// A session up to its present. The ledger must have read the session's facts.
    pub fn of(session: &'a Session, ledger: &'a FactIndex) -> Self {
        Self {
            world: session.world(),
            facts: session.facts(),
            journal: session.journal(),
            model: session.model(),
            ledger,
        }
    }

    pub(crate) fn now_ms(&self) -> Ms {
        self.world.now_ms()
    }
}

/// An explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// What is explained.
    pub about: About,
    /// Its state, one sentence.
    pub headline: Headline,
    /// The rule that decides it.
    pub rule: Rule,
    /// The constants of that rule with their values in this run.
    pub constants: Vec<Constant>,
    /// What else decides about it, beside that state.
    pub also: Vec<SecondaryReason>,
    /// What the rule looks at, now.
    pub values: Vec<Value>,
    /// What led here, the newest first; the last one is a command where one stands behind it.
    pub causes: Vec<Cause>,
    /// Who else waits because of it.
    pub collateral: Collateral,
    /// What might move it, not yet tried; see [`offers`].
    pub counterfactuals: Vec<Counterfactual>,
}

impl Explanation {
    /// What else decides about it, by rules of its own, each rule once.
    pub fn other_rules(&self) -> impl Iterator<Item = &SecondaryReason> {
        let known = |place: usize, rule: Rule| {
            self.rule == rule || self.also[..place].iter().any(|other| other.rule == rule)
        };
        let also = self.also.iter().enumerate();
        also.filter(move |(place, also)| !known(*place, also.rule)).map(|(_, also)| also)
    }
}

/// Explains a thing. None when the run has no such thing.
pub fn why(run: &Run<'_>, about: About) -> Option<Explanation> {
    let (headline, core) = subject::state(run, about)?;
    let rule = headline.rule(run);
    let also = secondary_reasons::of(run, &headline, core);
    Some(Explanation {
        about,
        headline,
        rule,
        constants: rule.constants(run, core.and_then(|(_, group)| group), headline.client()),
        values: values::of(run, about, core),
        causes: causes::of(run, about, &headline, core, &also),
        collateral: blocked_messages::of(run, about, core),
        counterfactuals: crate::counterfactual::of(run, &headline, core, &also),
        also,
    })
}

/// Explains why something wanted is not so. The explanation is that of what stands in its way.
pub fn why_not(run: &Run<'_>, about: About, wanted: Wanted) -> Option<WhyNot> {
    subject::why_not(run, about, wanted)
}

/// The message that an explanation comes down to, and its consumer group.
pub(crate) type Core = Option<(MsgId, Option<GroupId>)>;
