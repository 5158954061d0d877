//! The progress of one reader with each message, and the rows that result from it.

use std::collections::{BTreeMap, VecDeque};

use crate::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use crate::monitor::invariants::{Violation, ViolationKind};
use crate::protocol::event::Subscribed;
use crate::protocol::fact::FactRecord;

use super::Mark;
use super::disorder::{Disorder, Order};
use super::feed::Stored;
use super::order_key::{OrderKey, Stream};
use super::queues::{Moment, Queues};
use super::row_log::{Logged, RowLog};

/// A consumer group or, in broadcasting mode, one of its consumers.
pub(super) type ReaderId = (GroupId, Option<ClientId>);

/// A stored message and its place in the intended order.
#[derive(Clone, Copy, Debug)]
pub(super) struct Known {
    pub stream: Stream,
    pub key: OrderKey,
    pub has_message_group: bool,
    /// The first stored message with its label, which is usually the message itself.
    pub original: MsgId,
}

/// A reader's progress with a message that it subscribes to or has received.
#[derive(Clone, Copy, Debug)]
pub(super) struct Progress {
    known: Known,
    row: u32,
    /// Position of its latest entry.
    latest: Option<u32>,
    is_waiting: bool,
    is_processed: bool,
    /// The send of its label that was processed first, if that is another one. The message then has
    /// no order to keep.
    other_send: Option<MsgId>,
    order: Order,
    /// It was dead-lettered and has not been delivered since.
    is_dead: bool,
    /// It was delivered, so it may be processed after the committed offset has passed it.
    pub is_delivered: bool,
    /// It returns through a retry topic, whatever happens to the original.
    pub is_retried: bool,
    /// The consumer that is processing it, or the gRPC consumer that has received it.
    pub holder: Option<ClientId>,
    /// No copy is left in the store.
    pub is_gone: bool,
}

impl Progress {
    /// Whether the message, or another send of its label, has been processed.
    fn is_repeat(&self) -> bool {
        self.is_processed || self.other_send.is_some()
    }
}

/// The reason why a reader's position in a queue has moved.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Moved {
    Committed,
    /// A start offset, a reset or a correction.
    Positioned,
}

#[derive(Clone, Debug)]
pub(super) struct Reader {
    pub id: ReaderId,
    /// The event in which its first consumer started.
    pub started: Option<u32>,
    pub subscriptions: Vec<Subscribed>,
    /// The number of duplicates that followed a later message of their message group.
    pub stale_duplicates: u32,
    /// The violations of the sending order. There is one once a message is overtaken or overlapped.
    pub violations: Vec<Violation>,
    pub queues: Queues,
    /// The messages that have started or stopped waiting, until `queues` has them.
    pub lag_changes: Vec<MsgId>,
    rows: Vec<RowLog>,
    row_of: BTreeMap<Stream, u32>,
    /// By message id.
    progress: Vec<Option<Progress>>,
    /// The later sends of each label that has any, by its first.
    resends: BTreeMap<MsgId, Vec<MsgId>>,
    /// The offsets that the reader has not passed yet, sorted by queue and then by offset.
    ahead: Vec<(MessageQueue, VecDeque<(u32, MsgId)>)>,
}

impl Reader {
    pub(crate) fn new(id: ReaderId) -> Self {
        Self {
            id,
            started: None,
            subscriptions: Vec::new(),
            stale_duplicates: 0,
            violations: Vec::new(),
            queues: Queues::default(),
            lag_changes: Vec::new(),
            rows: Vec::new(),
            row_of: BTreeMap::new(),
            progress: Vec::new(),
            resends: BTreeMap::new(),
            ahead: Vec::new(),
        }
    }

    pub(crate) fn logs(&self) -> impl Iterator<Item = &RowLog> {
        self.rows.iter()
    }

    pub(crate) fn log(&self, stream: Stream) -> Option<&RowLog> {
        self.rows.get(*self.row_of.get(&stream)? as usize)
    }

    /// Returns the position of a message's latest entry up to `event`.
    pub(crate) fn position(&self, stream: Stream, msg: MsgId, event: u32) -> Option<usize> {
        let progress = self.get(msg).filter(|progress| progress.known.stream == stream)?;
        let entries = &self.rows[progress.row as usize].entries;
        let mut own = std::iter::successors(progress.latest, |at| entries[*at as usize].previous);
        own.find(|at| entries[*at as usize].event <= event).map(|at| at as usize)
    }

    /// Iterates over the messages without an entry, each with whether it has been delivered.
    pub(crate) fn waiting(&self) -> impl Iterator<Item = (MsgId, bool)> + '_ {
        let waiting = self.progress.iter().flatten().filter(|progress| progress.is_waiting);
        waiting.map(|progress| (progress.known.key.msg, progress.is_delivered))
    }

    /// Iterates over the messages that were overtaken or overlapped.
    pub(crate) fn disorder(&self) -> impl Iterator<Item = (MsgId, Disorder)> + '_ {
        let affected = self.progress.iter().flatten().filter(|of| of.order != Order::Preserved);
        affected.map(|of| (of.known.key.msg, of.order.count()))
    }

    /// Returns the number of waiting messages that are gone from the store.
    pub(crate) fn cache_only(&self) -> u32 {
        self.progress.iter().flatten().filter(|of| of.is_waiting && of.is_gone).count() as u32
    }

    fn get(&self, msg: MsgId) -> Option<&Progress> {
        self.progress.get(msg.index())?.as_ref()
    }

    fn is_processed(&self, msg: MsgId) -> bool {
        self.get(msg).is_some_and(|progress| progress.is_processed)
    }

    /// Iterates over the sends of the label that was first stored as `original`.
    fn sends(&self, original: MsgId) -> impl Iterator<Item = MsgId> + '_ {
        let resends = self.resends.get(&original).into_iter().flatten();
        [original].into_iter().chain(resends.copied())
    }

    fn have_same_label(&self, first: MsgId, second: MsgId) -> bool {
        let original = |msg| self.get(msg).map(|progress| progress.known.original);
        original(first) == original(second)
    }

    pub(crate) fn progress(&mut self, msg: MsgId) -> Option<&mut Progress> {
        self.progress.get_mut(msg.index())?.as_mut()
    }

    fn with_row(&mut self, msg: MsgId) -> Option<(&mut Progress, &mut RowLog)> {
        let progress = self.progress.get_mut(msg.index())?.as_mut()?;
        let row = &mut self.rows[progress.row as usize];
        Some((progress, row))
    }

    /// Counts a message as waiting unless it already has an entry. Returns true if it was added.
    pub(crate) fn admit(&mut self, event: u32, known: Known) -> bool {
        let index = known.key.msg.index();
        if self.progress.len() <= index {
            self.progress.resize(index + 1, None);
        }
        let mut other_send = None;
        if self.progress[index].is_none() {
            other_send = self.sends(known.original).find(|send| self.is_processed(*send));
            if known.original != known.key.msg {
                self.resends.entry(known.original).or_default().push(known.key.msg);
            }
        }

        let progress = self.progress[index].get_or_insert_with(|| {
            let row = *self.row_of.entry(known.stream).or_insert_with(|| {
                self.rows.push(RowLog::new(known.stream));
                self.rows.len() as u32 - 1
            });
            Progress {
                known,
                row,
                latest: None,
                is_waiting: false,
                is_processed: false,
                other_send,
                order: Order::Preserved,
                is_dead: false,
                is_delivered: false,
                is_retried: false,
                holder: None,
                is_gone: false,
            }
        });
        let is_new = !progress.is_waiting && progress.latest.is_none();
        if is_new {
            progress.is_waiting = true;
            let row = &mut self.rows[progress.row as usize];
            if progress.other_send.is_none() {
                row.waiting.insert(known.key);
            }
            row.totals(event).waiting += 1;
            self.lag_changes.push(known.key.msg);
        }
        is_new
    }

    /// Stops counting a message as waiting.
    pub(crate) fn release(&mut self, event: u32, msg: MsgId) {
        let Some((progress, row)) = self.with_row(msg) else { return };
        if std::mem::take(&mut progress.is_waiting) {
            row.waiting.remove(progress.known.key);
            row.started.remove(progress.known.key);
            row.totals(event).waiting -= 1;
            self.lag_changes.push(msg);
        }
    }

    pub(super) fn apply_lag_changes(&mut self, now: Moment, stored: &[Option<Stored>]) {
        for msg in self.lag_changes.drain(..) {
            let Some(progress) = self.progress[msg.index()] else { continue };
            if !progress.is_waiting {
                self.queues.release(now, msg, progress.is_processed);
                continue;
            }

            let message = stored.get(msg.index()).and_then(Option::as_ref);
            let mut copies = message.into_iter().flat_map(|message| &message.copies);
            let is_read = |topic| self.subscriptions.iter().any(|one| one.topic == topic);
            self.queues.admit(now, msg, copies.find(|(queue, _)| is_read(queue.topic)).copied());
        }
    }

    /// Records the location of a copy of an admitted message.
    pub(crate) fn expect(&mut self, queue: MessageQueue, offset: u32, msg: MsgId) {
        let index = self.ahead.binary_search_by_key(&queue, |(of, _)| *of).unwrap_or_else(|at| {
            self.ahead.insert(at, (queue, VecDeque::new()));
            at
        });
        let ahead = &mut self.ahead[index].1;
        ahead.insert(ahead.partition_point(|(of, _)| *of <= offset), (offset, msg));
    }

    /// Marks the waiting messages before `offset` as missing, unless they can still be processed.
    pub(crate) fn pass(
        &mut self,
        record: &FactRecord,
        queue: MessageQueue,
        offset: u32,
        moved: Moved,
    ) {
        let Ok(index) = self.ahead.binary_search_by_key(&queue, |(of, _)| *of) else { return };
        let mut undecided = Vec::new();
        while let Some(copy) = self.ahead[index].1.pop_front_if(|(of, _)| *of < offset) {
            let Some(progress) = self.get(copy.1).filter(|of| of.is_waiting && !of.is_retried)
            else {
                continue;
            };
            match progress.holder.is_some() || progress.is_delivered && moved == Moved::Committed {
                true => undecided.push(copy),
                false => self.miss(record, copy.1),
            }
        }
        undecided.into_iter().rev().for_each(|copy| self.ahead[index].1.push_front(copy));
    }

    /// Records the start of a listener call.
    pub(crate) fn start(&mut self, client: ClientId, msg: MsgId) {
        let Some((progress, row)) = self.with_row(msg) else { return };
        (progress.holder, progress.is_delivered, progress.is_dead) = (Some(client), true, false);
        if progress.is_waiting && progress.other_send.is_none() {
            row.started.insert(progress.known.key);
        }
    }

    /// Records an order violation that the start of a call for `msg` revealed.
    pub(crate) fn violate(
        &mut self,
        record: &FactRecord,
        msg: MsgId,
        (earlier, later): (MsgId, MsgId),
    ) {
        let event = record.event;
        if self.have_same_label(earlier, later) {
            return;
        }
        let Some((_, row)) = self.with_row(msg) else { return };
        row.first_violation.get_or_insert((event, (earlier, later)));
        self.add_violation(record, earlier, later);

        if msg == earlier {
            self.mark_overtakers(record, msg);
        } else {
            self.downgrade_before(event, msg, Order::Overlapped, false);
        }

        // No call for a skipped message is left to overlap.
        let is_skipped = self.get(earlier).is_some_and(|progress| {
            let latest =
                progress.latest.map(|at| &self.rows[progress.row as usize].entries[at as usize]);
            progress.holder.is_none() && latest.is_some_and(|entry| entry.mark == Mark::Missing)
        });
        self.downgrade(
            event,
            earlier,
            if is_skipped { Order::Overtaken } else { Order::Overlapped },
        );
    }

    fn add_violation(&mut self, record: &FactRecord, earlier: MsgId, later: MsgId) {
        let Some(progress) = self.get(later) else { return };
        let broken = ViolationKind::Order { series: progress.known.stream.0, earlier, later };
        self.violations.push(Violation::of(record, self.id.0, broken));
    }

    /// Sets the order of a message. Returns false if it is already as bad.
    fn downgrade(&mut self, event: u32, msg: MsgId, order: Order) -> bool {
        let Some((progress, row)) = self.with_row(msg) else { return false };
        if progress.order >= order {
            return false;
        }

        let total = &mut row.totals(event).disorder;
        total.overlapped -= progress.order.count().overlapped;
        *total = *total + order.count();
        progress.order = order;
        true
    }

    /// Downgrades the unfinished messages before `msg`, back to one that is already as bad.
    fn downgrade_before(
        &mut self,
        event: u32,
        mut msg: MsgId,
        order: Order,
        includes_undelivered: bool,
    ) {
        while let Some((progress, row)) = self.with_row(msg) {
            let unfinished = if includes_undelivered { &row.waiting } else { &row.started };
            let Some(earlier) = unfinished.last_before(progress.known.key) else { break };
            if !self.downgrade(event, earlier.msg, order) {
                break;
            }
            msg = earlier.msg;
        }
    }

    /// Marks the entries that should have followed a message which has not been processed.
    pub(crate) fn mark_overtakers(&mut self, record: &FactRecord, msg: MsgId) {
        let Some((progress, row)) = self.with_row(msg) else { return };
        if !progress.known.has_message_group || progress.is_repeat() {
            return;
        }

        let mut overtakers = row.mark_overtakers(record.event, progress.known.key);
        let Some(highest) = row.highest.filter(|highest| *highest > progress.known.key) else {
            return;
        };
        if self.downgrade(record.event, msg, Order::Overtaken) && overtakers.is_empty() {
            overtakers.push(highest.msg);
        }
        for later in overtakers {
            self.add_violation(record, msg, later);
        }
    }

    /// Records that the application has processed a message. If the stored order `is_broken`, the
    /// order verdict already fails, so an earlier message counts even before it is delivered.
    /// `repeat` is the mark of a message that was processed before.
    pub(crate) fn complete(
        &mut self,
        record: &FactRecord,
        client: ClientId,
        msg: MsgId,
        is_broken: bool,
        repeat: Mark,
    ) {
        self.settle_other_sends(msg);
        if self.get(msg).is_some_and(|progress| progress.is_waiting) {
            self.mark_overtakers(record, msg);
        }

        let Some((progress, row)) = self.with_row(msg) else { return };
        let unfinished = if is_broken { &row.waiting } else { &row.started };
        let Known { key, has_message_group, .. } = progress.known;
        let mark = match unfinished.first_before(key).filter(|_| has_message_group) {
            _ if progress.is_repeat() => repeat,
            Some(before) => Mark::OutOfOrder { before },
            None => Mark::InOrder,
        };
        let highest = row.highest.map_or(key, |highest| highest.max(key));
        row.highest = Some(highest);
        if mark == Mark::Repeated && has_message_group && !self.have_same_label(highest.msg, msg) {
            self.stale_duplicates += 1;
        }

        if let Mark::OutOfOrder { before } = mark {
            self.add_violation(record, before, msg);
            self.downgrade_before(record.event, msg, Order::Overtaken, is_broken);
        }
        self.add_entry(record, Some(client), msg, mark);
    }

    /// Makes the other sends of a label repeats, if `msg` is the first of them to be processed.
    fn settle_other_sends(&mut self, msg: MsgId) {
        let Some(first) = self.get(msg).filter(|progress| !progress.is_repeat()) else { return };
        let others: Vec<MsgId> =
            self.sends(first.known.original).filter(|send| *send != msg).collect();

        for other in others {
            let Some((progress, row)) = self.with_row(other) else { continue };
            progress.other_send = Some(msg);
            row.waiting.remove(progress.known.key);
            row.started.remove(progress.known.key);
        }
    }

    /// Whether a message is still waiting after a listener call that has ended.
    pub(super) fn has_failed(&self, msg: MsgId) -> bool {
        self.get(msg).is_some_and(|of| of.is_waiting && of.is_delivered && of.holder.is_none())
    }

    pub(crate) fn dead_letter(&mut self, record: &FactRecord, msg: MsgId) {
        if self.progress(msg).is_some_and(|of| !std::mem::replace(&mut of.is_dead, true)) {
            self.add_entry(record, None, msg, Mark::DeadLettered);
        }
    }

    /// Marks a message as missing if it is waiting.
    pub(crate) fn miss(&mut self, record: &FactRecord, msg: MsgId) {
        if self.get(msg).is_some_and(|progress| progress.is_waiting) {
            self.add_entry(record, None, msg, Mark::Missing);
        }
    }

    fn add_entry(&mut self, record: &FactRecord, client: Option<ClientId>, msg: MsgId, mark: Mark) {
        let FactRecord { event, at_ms, .. } = *record;
        self.release(event, msg);
        let Some((progress, row)) = self.with_row(msg) else { return };
        let (key, previous) = (progress.known.key, progress.latest);
        if previous.is_some_and(|at| row.entries[at as usize].mark == Mark::Missing) {
            row.totals(event).missing -= 1;
        }
        let (marked, discarded) = (event, 0..0);
        // Only the message's first success repeats the other send.
        let other_send = progress.other_send.filter(|_| client.is_some() && !progress.is_processed);
        progress.is_processed |= client.is_some();
        let entry =
            Logged { key, event, at_ms, client, mark, marked, discarded, previous, other_send };
        progress.latest = Some(row.push(entry));
    }

    /// Returns the latest entry that a consumer has made for a message.
    pub(crate) fn entry_by(&mut self, client: ClientId, msg: MsgId) -> Option<&mut Logged> {
        let (progress, row) = self.with_row(msg)?;
        let entries = &mut row.entries;
        let mut own = std::iter::successors(progress.latest, |at| entries[*at as usize].previous);
        // A consumer's result is rarely decided after several other consumers have had theirs.
        let position = own.by_ref().take(8).find(|at| entries[*at as usize].client == Some(client));
        entries.get_mut(position? as usize)
    }
}
