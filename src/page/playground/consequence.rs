//! The outcomes that the sentence can state. `problems` finds those of one run, `comparison` those
//! that the last change made, and `blame` the actions that a problem needs.

pub(super) mod blame;
pub(super) mod comparison;
pub(super) mod problems;
pub(super) mod replay;
mod waits;

use lockstep_analysis::diagnose::{Harm, SymptomKind};
use lockstep_analysis::explain::Reason;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, ProducerId};
use lockstep_sim::monitor::invariants::ViolationKind;
use lockstep_sim::processed::{Entry, Mark};
use lockstep_sim::protocol::command::Refusal;
use lockstep_sim::protocol::fact::SendFailure;

use super::Observed;

/// The number of newest messages whose states are read.
pub(super) const MAX_MESSAGES: usize = 48;

#[derive(Clone, Debug, PartialEq)]
pub(super) enum Consequence {
    Refused(Refusal),
    /// An entry of the Processed column that is not in order.
    Anomaly(Entry),
    /// A listener call started before that of an earlier message had ended.
    Overlap {
        earlier: MsgId,
        later: MsgId,
        at_ms: Ms,
    },
    /// Two consumers processed one queue at the same time.
    TwoOwners {
        queue: MessageQueue,
        first: ClientId,
        second: ClientId,
        at_ms: Ms,
    },
    /// A send failed, and no broker has its message.
    SendFailed {
        msg: MsgId,
        failure: SendFailure,
        at_ms: Ms,
    },
    /// A consumer has no queue, in a group with more consumers than queues.
    Idle {
        client: ClientId,
        consumers: usize,
        queues: usize,
    },
    /// An unfinished message has failed. If it blocks its queue, `behind` wait for it.
    Failing {
        msg: MsgId,
        failures: usize,
        blocked: Option<MessageQueue>,
        behind: Vec<MsgId>,
    },
    /// A message went to another queue than the previous one of its series.
    Rerouted {
        msg: MsgId,
        queue: MessageQueue,
        previous: MsgId,
        previous_queue: MessageQueue,
    },
    /// Messages wait for the same kind of reason, of which this is the first one's.
    Stalled {
        messages: Vec<MsgId>,
        reason: Reason,
    },
    /// A consumer got a lock whose lease had expired.
    TakenOver {
        queue: MessageQueue,
        from: ClientId,
        to: ClientId,
    },
    /// A consumer was refused a lock that a dead process still holds.
    LockHeld {
        queue: MessageQueue,
        owner: ClientId,
        waiting: ClientId,
        until_ms: Ms,
    },
    /// A message was processed in order. In the baseline it has this mark.
    Avoided {
        msg: MsgId,
        mark: Mark,
    },
    /// A delayed message has reached its queue.
    Released {
        msg: MsgId,
        queue: MessageQueue,
        at_ms: Ms,
    },
    /// Retention has deleted messages that the baseline still stores.
    Deleted {
        messages: Vec<MsgId>,
    },
    OtherConsumer {
        msg: MsgId,
        client: ClientId,
        instead_of: String,
    },
    /// A message is on its ordinary way.
    InProgress {
        msg: MsgId,
        reason: Reason,
    },
    /// A message that the baseline has not processed.
    Processed {
        msg: MsgId,
        client: ClientId,
    },
    Shifted {
        msg: MsgId,
        later_ms: Ms,
    },
    RouteUpdated {
        producer: ProducerId,
        queues: u16,
        at_ms: Ms,
    },
    Assigned {
        client: ClientId,
        queue: MessageQueue,
    },
    /// The queue count has changed, and no client has acted on that yet.
    RoutePending,
    Totals {
        processed: usize,
        waiting: usize,
    },
    Unchanged,
}

impl Consequence {
    /// Returns its message if that waits in a delay level or has its outcome. A phone shows those last.
    pub(super) fn distant_message(&self) -> Option<MsgId> {
        match self {
            Self::Anomaly(entry) => Some(entry.msg),
            Self::InProgress { msg, reason: Reason::Scheduled { .. } } => Some(*msg),
            Self::Stalled { messages, reason: Reason::Scheduled { .. } } => {
                messages.first().copied()
            }
            _ => None,
        }
    }

    /// Returns its importance; lower is more important.
    pub(super) fn rank(&self) -> u8 {
        match self {
            Self::Refused(_) => 0,
            Self::Anomaly(entry) => match entry.mark {
                Mark::Missing => 1,
                Mark::OutOfOrder { .. } => 2,
                Mark::DeadLettered => 4,
                Mark::Repeated => 5,
                _ => 10,
            },
            Self::SendFailed { .. } => 3,
            Self::Overlap { .. } => 6,
            Self::TwoOwners { .. } => 7,
            Self::Failing { .. } => 8,
            // A new queue has no owner at first, which matters less than the move to it.
            Self::Stalled { reason: Reason::Rebalancing { .. }, .. } => 11,
            Self::Stalled { .. } => 9,
            Self::Rerouted { .. } => 10,
            Self::TakenOver { .. } => 12,
            Self::LockHeld { .. } => 13,
            Self::Avoided { .. } => 14,
            Self::Idle { .. } | Self::Deleted { .. } => 15,
            Self::Totals { .. } => 16,
            Self::Released { .. } => 17,
            Self::OtherConsumer { .. } => 18,
            Self::Processed { .. } => 19,
            Self::Shifted { .. } => 20,
            Self::InProgress { .. } => 21,
            Self::RouteUpdated { .. } => 22,
            Self::Assigned { .. } => 23,
            Self::RoutePending | Self::Unchanged => 24,
        }
    }

    /// Whether it is harm that has happened, as opposed to a wait or a risk.
    pub(super) fn is_harm(&self) -> bool {
        match self {
            Self::Anomaly(entry) => entry.mark.is_anomaly(),
            Self::SendFailed { .. } | Self::Overlap { .. } | Self::TwoOwners { .. } => true,
            _ => false,
        }
    }

    /// Whether it is harm, a wait or a risk, for which an action can be blamed.
    pub(super) fn is_problem(&self) -> bool {
        self.is_harm()
            || matches!(
                self,
                Self::Anomaly(_)
                    | Self::Failing { .. }
                    | Self::Stalled { .. }
                    | Self::Rerouted { .. }
            )
    }

    /// Returns the time at which it happened, if it is an outcome and not a present state.
    pub(super) fn at_ms(&self) -> Option<Ms> {
        match *self {
            Self::Anomaly(Entry { at_ms, .. })
            | Self::SendFailed { at_ms, .. }
            | Self::Overlap { at_ms, .. }
            | Self::TwoOwners { at_ms, .. }
            | Self::Released { at_ms, .. }
            | Self::RouteUpdated { at_ms, .. } => Some(at_ms),
            _ => None,
        }
    }
}

/// A consequence, and the consumer group that it concerns.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Claim {
    pub consequence: Consequence,
    pub group: Option<GroupId>,
}

impl Claim {
    pub(super) fn of_run(consequence: Consequence) -> Self {
        Self { consequence, group: None }
    }

    /// Returns it as a symptom of the diagnosis, if it is harm.
    pub(super) fn harm(&self, run: &Observed<'_>) -> Option<Harm> {
        use SymptomKind as Kind;

        let (kinds, msg): (&[Kind], _) = match self.consequence {
            Consequence::Anomaly(Entry { msg, mark, .. }) => match mark {
                Mark::OutOfOrder { before } => (&[Kind::Reordered], self.passed(run, before, msg)),
                Mark::Repeated => (&[Kind::Duplicated], msg),
                Mark::DeadLettered => (&[Kind::DeadLettered, Kind::NeverDelivered], msg),
                Mark::Missing => (&[Kind::Lost, Kind::NeverDelivered], msg),
                _ => return None,
            },
            Consequence::Overlap { earlier, .. } => (&[Kind::Reordered], earlier),
            Consequence::SendFailed { msg, .. } => (&[Kind::Refused], msg),
            Consequence::TwoOwners { queue, first, at_ms, .. } => {
                (&[Kind::TwoOwners], run.last_started(first, queue, at_ms)?)
            }
            _ => return None,
        };
        Some(Harm::new(kinds, msg, self.group))
    }

    /// Returns the message with which the diagnosis counts that `later` has passed `earlier`. A
    /// violation names only the oldest message that a call passes.
    fn passed(&self, run: &Observed<'_>, earlier: MsgId, later: MsgId) -> MsgId {
        let mut oldest = earlier;
        for violation in run.session.violations() {
            let ViolationKind::Order { earlier: named, later: by, .. } = violation.broken else {
                continue;
            };
            if Some(violation.group) != self.group {
                continue;
            }

            if named == earlier {
                return earlier;
            }
            if by == later {
                oldest = named;
            }
        }
        oldest
    }

    fn of_group(consequence: Consequence, group: GroupId) -> Self {
        Self { consequence, group: Some(group) }
    }
}
