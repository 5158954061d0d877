//! Timeline model: the history of each queue, built incrementally from facts and read through a
//! window. Every span records the facts that opened and closed it, so any earlier state can be
//! shown from a fact count without rebuilding.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId, SeriesId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{FactRecord, StopKind};

mod activity;
mod gaps;
mod ingest;
mod merge;
mod regroup;
mod spans;
mod window;

pub use gaps::{GapCause, GapView};
pub use merge::{BarView, Bit, Shade};
pub(crate) use spans::Spans;
pub use spans::{Life, OPEN_MS, Span};
pub use window::{BandView, PauseView, RowView, Window};

/// Maximum number of stacked bars in a row; further ones share the last position.
pub(crate) const MAX_LEVELS: u8 = 4;

/// The entity that a row shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowKey {
    /// A queue: its owners, suspensions and calls.
    Queue(MessageQueue),
    /// A message group: the calls and suspensions of its messages, in any queue.
    MessageGroup(SeriesId),
    /// A consumer: its calls and suspensions in all its queues.
    Consumer(ClientId),
}

/// One listener call for one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The message.
    pub msg: MsgId,
    /// The consumer that ran the call.
    pub client: ClientId,
    /// Offset of the record.
    pub offset: u32,
    /// Attempt, from 1.
    pub attempt: u32,
    /// The listener's result; `None` while it runs or if it never returned.
    pub outcome: Option<Outcome>,
    /// Stacking position among concurrent calls, from 0.
    pub level: u8,
}

/// A suspension of a queue after an ordered message failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pause {
    /// The message that failed.
    pub msg: MsgId,
    /// The consumer that suspended the queue.
    pub client: ClientId,
    /// Failures of the message so far.
    pub failures: u32,
    /// Time of the retry.
    pub until_ms: Ms,
}

/// A pending timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timer {
    /// Due time.
    pub due_ms: Ms,
    /// Action on expiry.
    pub what: TimerKind,
}

/// Action of a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerKind {
    /// A suspended queue resumes by retrying its failed message.
    Again {
        /// Queue.
        queue: MessageQueue,
        /// Message.
        msg: MsgId,
        /// Consumer.
        client: ClientId,
    },
    /// A client requests a lock again.
    Relock {
        /// Queue.
        queue: MessageQueue,
        /// Requesting client.
        client: ClientId,
    },
    /// A delayed message is due (`level` from 1; 0 = the timer wheel).
    Due {
        /// Message.
        msg: MsgId,
        /// Level.
        level: u8,
    },
}

/// A notable event, marked below the rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// Time.
    pub at_ms: Ms,
    /// Index of the fact.
    pub fact: u32,
    /// Type of event.
    pub what: MarkKind,
}

/// Type of a marked event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    /// A consumer process started during the run.
    Started(ClientId),
    /// A consumer process terminated or hung.
    Stopped(ClientId, StopKind),
    /// A hung consumer process resumed.
    Resumed(ClientId),
    /// A broker went down.
    BrokerDown,
    /// A broker came up.
    BrokerUp,
    /// A command of the journal took effect during the run.
    Command(u32),
    /// A message became a dead letter.
    DeadLetter(MsgId),
}

#[derive(Clone, Debug, Default)]
struct Row {
    bars: Spans<Bar>,
    owners: Spans<ClientId>,
    pauses: Spans<Pause>,
    /// Lock renewals as (time, fact index, client).
    renewals: Vec<(Ms, u32, ClientId)>,
    refusals: Vec<gaps::Refusal>,
    flights: gaps::Flights,
    open_bars: Vec<usize>,
    open_owners: Vec<usize>,
    open_pauses: Vec<usize>,
}

/// Timeline data of a run.
#[derive(Clone, Debug, Default)]
pub struct Timeline {
    generation: u32,
    seen: usize,
    last_ms: Ms,
    rows: BTreeMap<MessageQueue, Row>,
    /// Lifetimes of the consumer processes.
    processes: Spans<ClientId>,
    open_processes: BTreeMap<ClientId, usize>,
    /// Number of listener calls started in each `activity::BUCKET_MS`.
    begun: Vec<u32>,
    timers: Spans<Timer>,
    open_retries: BTreeMap<(MessageQueue, ClientId), usize>,
    open_relocks: BTreeMap<(MessageQueue, ClientId), usize>,
    open_due: BTreeMap<MsgId, usize>,
    marks: Vec<Mark>,
}

impl Timeline {
    /// Creates an empty timeline.
    pub fn new() -> Self {
        Self::default()
    }

    /// Reads new facts. The caller increments `generation` whenever recorded facts are replaced,
    /// which rebuilds the timeline.
    pub fn update(&mut self, facts: &[FactRecord], generation: u32) {
        if generation != self.generation {
            *self = Self { generation, ..Self::default() };
        }
        for (index, record) in facts.iter().enumerate().skip(self.seen) {
            self.read(index as u32, record);
        }
        self.seen = self.seen.max(facts.len());
    }

    /// Returns the queues with any activity, in RocketMQ's order.
    pub fn queues(&self) -> impl Iterator<Item = MessageQueue> + '_ {
        self.rows.keys().copied()
    }

    /// Returns the time of the latest fact read.
    pub fn last_ms(&self) -> Ms {
        self.last_ms
    }

    /// Returns the marks in `from_ms..=to_ms` among the first `facts` facts.
    pub fn marks(&self, from_ms: Ms, to_ms: Ms, facts: u32) -> &[Mark] {
        let start = self.marks.partition_point(|m| m.at_ms < from_ms);
        let end = self.marks.partition_point(|m| m.at_ms <= to_ms && m.fact < facts);
        &self.marks[start.min(end)..end]
    }

    /// Returns at most `limit` timers that are pending at `now_ms` and due after it, soonest first.
    pub fn timers(&self, now_ms: Ms, facts: u32, limit: usize) -> Vec<Timer> {
        let mut soonest: Vec<Timer> = Vec::new();
        for span in self.timers.touching(now_ms, now_ms) {
            let timer = span.what;
            let is_set = span.life.begun(facts) && span.life.end_ms(facts) == OPEN_MS;
            if !is_set || timer.due_ms <= now_ms {
                continue;
            }
            // Timers are mostly set in due order, so this rarely shifts elements.
            let place = soonest.partition_point(|other| other.due_ms <= timer.due_ms);
            if place < limit {
                soonest.truncate(limit - 1);
                soonest.insert(place, timer);
            }
        }
        soonest
    }
}

#[cfg(test)]
mod tests;
