//! The outcomes of a run: for each message group, the messages in the order in which the application
//! finished them. The Processed column shows them, and the summary and the diagnosis count them.
//! [`Processed::queue`] gives the lag and the stalls of each queue.
//!
//! A message is processed when a listener call succeeds or, for a `SimpleConsumer` without a loop,
//! when its ack is answered. A failed call adds no entry.
//!
//! A label stands for one business event in its topic, whichever producer sends it. If the application
//! sends it again, the first send to be processed counts as processed, and the others as repeats.
//!
//! # Agreement with the order verdict
//!
//! [`Row::is_order_broken`] is true only if the order verdict reports a violation, and always if it
//! reports one for the row's listener calls, other than between two sends of one label.
//!
//! - An entry is [`Mark::OutOfOrder`] only if it finished before an earlier message. The verdict
//!   also counts a call that starts while an earlier message is unfinished. If the two still finish
//!   in order, both entries are [`Mark::InOrder`] and only [`Row::first_violation`] is set.
//! - Order is the sending order, so a message that overtook another on the way to the
//!   broker is out of order when it is processed first, although the consumer kept the stored
//!   order. A row whose messages were stored wrongly but processed in order has no mark.
//! - An entry is marked from the event at which the verdict knows of the violation. That is after
//!   the entry appeared if the earlier message had not been stored or delivered by then.
//! - Messages without a message group have no order to break and are never out of order.

mod disorder;
mod feed;
mod live;
mod order_key;
mod queues;
mod reader;
mod readers;
mod row_log;
mod subscriptions;
mod tally;

use crate::base::compact_sort::CompactSort as _;
use crate::base::ids::{ClientId, GroupId, Ms, MsgId, SeriesId, TopicId};
use crate::monitor::invariants::Violation;
use crate::protocol::fact::FactRecord;
use crate::session::Session;
use crate::world::World;

pub use disorder::Disorder;
pub use feed::broadcast_consumer;
use feed::{Feed, Source};
pub use live::LiveOutcomes;
use queues::Dispatcher;
pub use queues::{BLOCKING_MS, LONG_STALL_MS, MIN_STALL_MS, Queues};
pub use queues::{QueueHistory, QueueStall, StallKind};
use reader::{Reader, ReaderId};
use row_log::RowLog;
pub use tally::Tally;

/// The outcomes of a run for all consumer groups, at every event that has been fed.
#[derive(Clone, Debug, Default)]
pub struct Processed {
    generation: u32,
    /// Number of facts read.
    seen: usize,
    state: Feed,
    dispatcher: Dispatcher,
}

/// The outcomes of one message group, or of one series of messages without a message group.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Name of the series. If several series share the message group, that of the first.
    pub series: String,
    /// Id of that series.
    pub series_id: SeriesId,
    /// The topic to which the messages were sent.
    pub topic: TopicId,
    /// In broadcasting mode, the consumer that the row belongs to: its first process.
    pub consumer: Option<ClientId>,
    /// Whether the messages have a message group, and therefore an order.
    pub has_message_group: bool,
    /// The latest entries, in order of completion.
    pub entries: Vec<Entry>,
    /// Number of entries before `entries`.
    pub earlier: usize,
    /// Messages that were processed, each counted once.
    pub processed: usize,
    /// Stored messages that have no entry yet.
    pub waiting: usize,
    /// Entries marked [`Mark::OutOfOrder`].
    pub out_of_order: usize,
    /// The messages that were overtaken or overlapped.
    pub disorder: Disorder,
    /// Entries marked [`Mark::Repeated`].
    pub repeated: usize,
    /// Entries marked [`Mark::Deduplicated`].
    pub deduplicated: usize,
    /// Entries marked [`Mark::DeadLettered`].
    pub dead_lettered: usize,
    /// Messages whose latest entry is [`Mark::Missing`]. One that is processed after all, following
    /// an offset reset for example, keeps that entry but no longer counts.
    pub missing: usize,
    /// Position of the first entry whose mark [is an anomaly](Mark::is_anomaly).
    pub first_anomaly: Option<usize>,
    /// The earlier and the later message of the first violation among the row's listener calls: the
    /// later one started before the earlier one had finished.
    pub first_violation: Option<(MsgId, MsgId)>,
}

impl Row {
    /// Whether a message finished, or started, before an earlier one had finished.
    pub fn is_order_broken(&self) -> bool {
        self.out_of_order > 0 || self.first_violation.is_some()
    }
}

/// One outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    /// The message.
    pub msg: MsgId,
    /// Position in its row, from 0.
    pub position: usize,
    /// Time of the outcome, in ms.
    pub at_ms: Ms,
    /// The consumer that processed it; `None` for a dead letter or a missing message.
    pub client: Option<ClientId>,
    /// The kind of outcome.
    pub mark: Mark,
    /// Whether the application finished the work, but its result was discarded or its ack rejected.
    pub is_discarded: bool,
    /// The other send of its label that it repeats, if this message has not been processed before.
    pub other_send: Option<MsgId>,
}

/// The kind of an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// Processed for the first time, without overtaking an earlier message.
    InOrder,
    /// Processed before an earlier message of its message group.
    OutOfOrder {
        /// The earlier message.
        before: MsgId,
    },
    /// Processed again, or after another send of its label.
    Repeated,
    /// Delivered again to an idempotent listener, which ignored it.
    Deduplicated,
    /// Moved to the dead-letter queue.
    DeadLettered,
    /// Not processed: skipped by a reset, a start offset or another consumer's tag filter, deleted
    /// or lost from the store, or dropped after a failure.
    Missing,
}

impl Mark {
    /// Whether the outcome differs from processing each message once and in order.
    pub fn is_anomaly(self) -> bool {
        !matches!(self, Self::InOrder | Self::Deduplicated)
    }
}

impl Processed {
    /// Reads the new facts up to the session's current event. Starts over if the session's
    /// generation has changed. Another session needs another `Processed`.
    pub fn feed(&mut self, session: &Session) {
        self.feed_up_to(session, usize::MAX);
    }

    /// Like [`Self::feed`], but reads no more than the first `count` facts of the run.
    pub fn feed_up_to(&mut self, session: &Session, count: usize) {
        if session.generation() != self.generation {
            *self = Self { generation: session.generation(), ..Self::default() };
        }
        let source = Source {
            world: session.world(),
            journal: session.journal(),
            facts: Some(session.facts()),
            violations: session.recorded_violations(),
        };
        self.read(source, count);
    }

    /// Reads the new facts of a run without its session. Order is not tracked, and the subscriptions
    /// and settings in `world` apply to all of these facts.
    pub fn feed_facts(&mut self, world: &World, facts: &[FactRecord]) {
        let Some(first) = facts.get(self.seen) else { return };
        self.state.adopt_subscriptions(world, first.event);
        self.read(Source { world, journal: &[], facts: Some(facts), violations: &[] }, facts.len());
    }

    fn read(&mut self, source: Source<'_>, count: usize) {
        let facts = source.facts.unwrap_or_default();
        for record in facts.get(self.seen..count.min(facts.len())).unwrap_or_default() {
            self.state.observe(source, record);
            self.dispatcher.observe(&mut self.state, source, self.seen as u32, record);
            self.seen += 1;
        }
    }

    /// Reads a session up to its current event.
    pub fn of(session: &Session) -> Self {
        let mut processed = Self::default();
        processed.feed(session);
        processed
    }

    /// Returns the violations of the sending order in the facts read, by event. A consumer group has
    /// one if, and only if, its rows count any [`Disorder`].
    pub fn order_violations(&self) -> Vec<Violation> {
        let readers = self.state.readers.iter();
        let mut all: Vec<_> = readers.flat_map(|reader| &reader.violations).copied().collect();
        all.order_by_key(|violation| violation.event);
        all
    }

    /// Whether another send of a message's label was stored before it.
    pub fn is_resend(&self, msg: MsgId) -> bool {
        self.state.known(msg).is_some_and(|known| known.original != msg)
    }

    /// Iterates over the queues of each consumer group and each broadcasting consumer.
    pub fn queues(&self) -> impl Iterator<Item = (ReaderId, &Queues)> {
        self.state.readers.iter().map(|reader| (reader.id, &reader.queues))
    }

    /// Returns the rows of a consumer group in the state `world`, by series, topic and consumer.
    /// A row exists from the event in which its first message is stored.
    pub fn rows(&self, world: &World, group: GroupId, most_entries: usize) -> Vec<Row> {
        let logs = self.logs(world, group).into_iter();
        logs.filter_map(|(consumer, log)| log.row(world, consumer, most_entries)).collect()
    }

    /// Returns at most `count` entries of a row, from position `from` on.
    pub fn window(
        &self,
        world: &World,
        group: GroupId,
        row: &Row,
        from: usize,
        count: usize,
    ) -> Vec<Entry> {
        let log = self.reader(group, row).and_then(|reader| reader.log((row.series_id, row.topic)));
        log.map(|log| log.window(world.event(), from, count)).unwrap_or_default()
    }

    /// Returns the position of a message's latest entry in a row.
    pub fn position(&self, world: &World, group: GroupId, row: &Row, msg: MsgId) -> Option<usize> {
        self.reader(group, row)?.position((row.series_id, row.topic), msg, world.event())
    }

    fn reader(&self, group: GroupId, row: &Row) -> Option<&Reader> {
        self.state.readers.get((group, row.consumer))
    }

    /// Returns the readers of a consumer group that have rows.
    fn shown_readers(&self, world: &World, group: GroupId) -> Vec<&Reader> {
        let own = || self.state.readers.of_group(group).iter();
        let has_started = |reader: &&Reader| reader.started.is_some_and(|at| at <= world.event());
        // Until a consumer starts, the rows of the group as a whole hold its backlog.
        let is_idle = !own().any(|reader| has_started(&reader));
        own().filter(|reader| has_started(reader) || is_idle && reader.id.1.is_none()).collect()
    }

    /// Returns the logs of a consumer group in row order, each with its broadcasting consumer.
    fn logs(&self, world: &World, group: GroupId) -> Vec<(Option<ClientId>, &RowLog)> {
        let mut logs = Vec::new();
        for reader in self.shown_readers(world, group) {
            logs.extend(reader.logs().map(|log| (reader.id.1, log)));
        }
        logs.order_by_key(|(consumer, log)| (log.stream, *consumer));
        logs
    }
}
