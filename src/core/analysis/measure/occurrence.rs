//! The types of measured symptoms.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::monitor::invariants::Violation;
use lockstep_sim::processed::Disorder;
use lockstep_sim::protocol::fact::SendFailure;

use super::{Call, Lag, Stall};
use crate::status::Reason;

/// A kind of symptom.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum SymptomKind {
    /// A later message of the same message group was stored or processed first.
    Reordered,
    /// A message was processed successfully more than once.
    Duplicated,
    /// A message that a broker accepted is gone before it was processed successfully.
    Lost,
    /// A message was skipped, cannot be read, or was dead-lettered without a delivery.
    NeverDelivered,
    /// A queue made no progress, or its consumer offset was held back.
    Stalled,
    /// A delayed message became available before its delivery time.
    Early,
    /// A delayed message was not available at its delivery time.
    Late,
    /// A send failed and the message was never stored.
    Refused,
    /// Messages arrive faster than they are processed.
    GrowingLag,
    /// A message was delivered and then moved to the dead-letter queue.
    DeadLettered,
    /// Two consumers of a group processed one queue at the same time.
    TwoOwners,
    /// A message was delivered again, whatever the result of the calls.
    Redelivered,
    /// An unfinished message has failed repeatedly.
    Failing,
}

impl SymptomKind {
    /// All kinds, worst first.
    pub const ALL: &'static [Self] = &[
        Self::Lost,
        Self::NeverDelivered,
        Self::Reordered,
        Self::Refused,
        Self::DeadLettered,
        Self::Stalled,
        Self::Failing,
        Self::GrowingLag,
        Self::Duplicated,
        Self::TwoOwners,
        Self::Early,
        Self::Late,
        Self::Redelivered,
    ];

    /// Returns the stable name used in JSON.
    pub fn code(self) -> &'static str {
        match self {
            Self::Reordered => "reordered",
            Self::Duplicated => "duplicated",
            Self::Lost => "lost",
            Self::NeverDelivered => "never-delivered",
            Self::Stalled => "stalled",
            Self::Early => "early",
            Self::Late => "late",
            Self::Refused => "refused",
            Self::GrowingLag => "growing-lag",
            Self::DeadLettered => "dead-lettered",
            Self::TwoOwners => "two-owners",
            Self::Redelivered => "redelivered",
            Self::Failing => "failing",
        }
    }

    /// Returns the definition of the symptom in English.
    pub fn meaning(self) -> &'static str {
        match self {
            Self::Reordered => {
                "A later message of a message group is stored first, or its processing starts before an earlier one has finished."
            }
            Self::Duplicated => {
                "A consumer group, or one broadcasting consumer, processes a message successfully again, or a second send of its label to the same topic. A retry after a failed or interrupted call does not count, nor does a repeat that an idempotent listener ignores; a replay after an offset reset does."
            }
            Self::Lost => {
                "A broker accepted a message, but it was destroyed, or skipped after a delivery, before the consumer group processed it."
            }
            Self::NeverDelivered => {
                "A subscribed message was skipped, cannot be read, or was dead-lettered without a delivery."
            }
            Self::Stalled => {
                "A queue with waiting messages was idle for 30 s (10 s with a known cause, or at the end). Or one message held up later ones for 60 s, for 30 s in a slow call or repeated failures, or through five failures. Time before the first consumer starts, or after all have shut down gracefully, does not count."
            }
            Self::Early => {
                "A delayed message became available before its delivery time, allowing for `timerPrecisionMs`."
            }
            Self::Late => {
                "A delayed message became available more than 5 s after its delivery time, allowing for `timerPrecisionMs`."
            }
            Self::Refused => "A send failed and the message was never stored.",
            Self::GrowingLag => {
                "The traffic exceeded the capacity for 20 s, the lag grew to 20 messages, and one of them waited 10 s. A queue that was stalled for most of the waiting does not count."
            }
            Self::DeadLettered => {
                "A message was delivered and then moved to the dead-letter queue."
            }
            Self::TwoOwners => "Two consumers of a group processed one queue at the same time.",
            Self::Redelivered => {
                "A message was delivered again for a reason other than an ordinary retry, and nothing worse came of it."
            }
            Self::Failing => {
                "A message is unfinished at the end of the run after three or more failed calls, and does not count as a stall."
            }
        }
    }

    /// Returns the position in [`Self::ALL`].
    pub(crate) fn rank(self) -> usize {
        Self::ALL.iter().take_while(|kind| **kind != self).count()
    }

    fn has_duration(self) -> bool {
        matches!(self, Self::Stalled | Self::Early | Self::Late | Self::GrowingLag | Self::Failing)
    }
}

/// The messages that show one kind of symptom in one consumer group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observation {
    /// The kind of symptom.
    pub kind: SymptomKind,
    /// The consumer group; `None` before the message is readable.
    pub group: Option<GroupId>,
    /// The affected consumer, if the group is in broadcasting mode.
    pub consumer: Option<ClientId>,
    /// The affected messages, in creation order. For a stall, the message at the head of the queue.
    pub messages: Vec<MsgId>,
    /// The count in the unit of the summary: repeated calls for duplicates, stalls, overlaps of two
    /// owners, and otherwise messages.
    pub total: u32,
    /// The message that the fields below describe: the worst case if the symptom has a duration,
    /// otherwise the first.
    pub example: MsgId,
    /// The time at which the symptom began.
    pub at_ms: Ms,
    /// The length of a stall or wait, or the distance from the delivery time.
    pub duration_ms: Option<Ms>,
    /// Whether the message is still waiting.
    pub is_ongoing: bool,
    /// The stalled queue, or the one with two owners.
    pub queue: Option<MessageQueue>,
    /// The message that came first although it should have come later.
    pub overtaken_by: Option<MsgId>,
    /// For reordering, its share of the summary's counts.
    pub disorder: Disorder,
}

impl Observation {
    /// Summarizes occurrences by kind and consumer group.
    pub(crate) fn summarize<'a>(
        occurrences: impl IntoIterator<Item = &'a Occurrence>,
    ) -> Vec<Self> {
        let mut kinds: BTreeMap<_, (&Occurrence, Vec<MsgId>, Disorder)> = BTreeMap::new();
        for one in occurrences.into_iter().filter(|one| one.is_listed()) {
            let key = (one.kind, one.group, one.consumer);
            let (example, messages, disorder) =
                kinds.entry(key).or_insert((one, vec![], Disorder::default()));
            if one.duration_ms() > example.duration_ms() {
                *example = one;
            }
            messages.push(one.msg);
            if let Detail::Overtaken { share, .. } = one.detail {
                *disorder = *disorder + share;
            }
        }
        let summary = |(example, mut messages, disorder): (&Occurrence, Vec<MsgId>, Disorder)| {
            let (kind, occurrences) = (example.kind, messages.len());
            messages.order();
            messages.dedup();
            let counts_each = matches!(
                kind,
                SymptomKind::Duplicated | SymptomKind::Stalled | SymptomKind::TwoOwners
            );
            Self {
                kind,
                group: example.group,
                consumer: example.consumer,
                total: if counts_each { occurrences } else { messages.len() } as u32,
                messages,
                example: example.msg,
                at_ms: example.from_ms,
                duration_ms: example.duration_ms(),
                is_ongoing: example.is_ongoing,
                queue: example.queue(),
                disorder,
                overtaken_by: match example.detail {
                    Detail::Overtaken { by, .. } => Some(by),
                    _ => None,
                },
            }
        };
        kinds.into_values().map(summary).collect()
    }
}

/// One symptom of one message.
#[derive(Clone, Debug)]
pub(crate) struct Occurrence {
    pub kind: SymptomKind,
    pub group: Option<GroupId>,
    /// The affected consumer, if the group is in broadcasting mode.
    pub consumer: Option<ClientId>,
    pub msg: MsgId,
    /// The interval in which the symptom arose.
    pub from_ms: Ms,
    pub until_ms: Ms,
    pub is_ongoing: bool,
    /// Whether healthy runs have such occurrences too, like a retry or a short stall. The diagnosis
    /// reports them only if it recognises a problem behind them.
    pub is_minor: bool,
    /// The facts that show the symptom.
    pub evidence: Vec<u32>,
    pub detail: Detail,
}

/// The measurements from which the cause of an occurrence is determined.
#[derive(Clone, Debug)]
pub(crate) enum Detail {
    /// Another message came first: in the store, or in a listener if there is a `violation`.
    /// `share` is the part of the run's disorder that this occurrence stands for.
    Overtaken { by: MsgId, violation: Option<Violation>, share: Disorder },
    /// Two successful listener calls for the message, or for two sends of its label, in start order.
    /// `is_first` if none precedes them.
    Repeated { first: Call, second: Call, is_first: bool },
    /// Two consumers' simultaneous calls in one queue; the first is for the message.
    Overlap { first: Call, second: Call },
    /// The final status of a message that was not processed.
    Unprocessed(Reason),
    /// A broadcasting consumer did not process the message.
    Missed,
    /// The message was dead-lettered after a delivery.
    Dead,
    /// A broadcasting consumer is stuck at a message that another has processed.
    Behind { queue: MessageQueue },
    /// No message of the queue was being processed.
    Idle(Stall),
    /// The message stayed unfinished through one or more listener calls, while `held` waited.
    Blocking { longest: Call, failures: u32, is_ordered: bool, held: MsgId },
    /// The status that has kept the message waiting.
    Waiting(Reason),
    /// The message was delivered this many times, and something other than a success followed.
    Attempts { deliveries: u32 },
    /// The message is unfinished after this many failed calls.
    Failing { failures: u32 },
    /// The delay level that the message waited in (0 for the timer wheel), if it waited at all.
    Delay { level: Option<u8> },
    /// The error that the producer reported.
    Refused(SendFailure),
    /// The message is part of a growing backlog.
    Backlog(Rc<Lag>),
}

impl Occurrence {
    /// Creates an occurrence in the message and consumer group of a history.
    pub(super) fn new(
        kind: SymptomKind,
        history: &super::History,
        (from_ms, until_ms): (Ms, Ms),
        evidence: impl IntoIterator<Item = u32>,
        detail: Detail,
    ) -> Self {
        let evidence = evidence.into_iter().collect();
        let (msg, group) = (history.msg, history.group);
        let (consumer, is_ongoing, is_minor) = (None, false, false);
        Self {
            kind,
            group,
            consumer,
            msg,
            from_ms,
            until_ms,
            is_ongoing,
            is_minor,
            evidence,
            detail,
        }
    }

    pub(crate) fn duration_ms(&self) -> Option<Ms> {
        self.kind.has_duration().then_some(self.until_ms - self.from_ms)
    }

    pub(crate) fn queue(&self) -> Option<MessageQueue> {
        match self.detail {
            Detail::Idle(stall) => Some(stall.queue),
            Detail::Behind { queue } => Some(queue),
            Detail::Blocking { longest: call, .. } | Detail::Overlap { first: call, .. } => {
                Some(call.queue)
            }
            _ => None,
        }
    }

    /// Returns the stall of an idle queue, or of a queue whose first message stayed unfinished.
    pub(crate) fn stall(&self) -> Option<Stall> {
        match self.detail {
            Detail::Idle(stall) => Some(stall),
            Detail::Blocking { longest, .. } => Some(Stall {
                group: self.group?,
                consumer: None,
                queue: longest.queue,
                msg: self.msg,
                from_ms: self.from_ms,
                until_ms: self.until_ms,
                end: None,
            }),
            _ => None,
        }
    }

    /// Whether this is the stall of a queue.
    pub(crate) fn is_stall(&self) -> bool {
        self.kind == SymptomKind::Stalled && self.is_listed()
    }

    /// Whether the occurrence is an instance of its kind. The others are only leads to a problem.
    pub(crate) fn is_listed(&self) -> bool {
        match self.detail {
            Detail::Waiting(_) | Detail::Attempts { deliveries: ..2 } => false,
            Detail::Overtaken { .. } => !self.is_minor,
            _ => true,
        }
    }
}
