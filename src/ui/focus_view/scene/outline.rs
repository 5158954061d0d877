//! The outline of a run: everything that it will need room for, found by running a copy ahead.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId, TopicId};
use lockstep_sim::protocol::fact::{Fact, GrantKind, StoredKind};
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

/// Most events that the copy runs ahead, and most past facts that are read. Whatever a longer run
/// uses later is drawn when it appears.
const MAX_EVENTS: usize = 12_000;
const MAX_FACTS: usize = 40_000;

/// The parts and sizes of a whole run.
pub(crate) struct Outline {
    /// The furthest state reached. Its ids are valid in every earlier state that has them.
    pub world: World,
    /// Delay levels that hold a message at some time, in ascending order.
    pub levels: Vec<u8>,
    pub has_half_messages: bool,
    pub has_dead_letters: bool,
    /// Whether a lock is refused or taken over.
    pub has_lock_conflict: bool,
    /// Whether an offset is reset or corrected.
    pub has_offset_jump: bool,
    /// Whether a producer sends delayed or transactional messages.
    pub sends_delayed: bool,
    /// The queues that a producer writes to without a delay.
    written: Vec<MessageQueue>,
    /// By message: the event in which it is first sent.
    sent: Vec<u32>,
    /// By series: the number of messages.
    series_sizes: Vec<usize>,
    /// Listener calls in order of their start, each with the thread that it is drawn on.
    calls: Vec<(Ms, ClientId, MsgId, usize)>,
    /// By consumer.
    consumers: Vec<Usage>,
}

#[derive(Clone, Default)]
struct Usage {
    /// The message on each thread. The simulation does not number threads, so a call takes the
    /// first free one.
    threads: Vec<Option<MsgId>>,
    /// The queues that it consumes or tries to lock.
    queues: Vec<MessageQueue>,
}

impl Outline {
    /// Outlines a session from its start to `until_ms`.
    pub(crate) fn of(session: &Session, until_ms: Ms) -> Self {
        let mut outline = Self {
            world: session.world().clone(),
            levels: Vec::new(),
            has_half_messages: false,
            has_dead_letters: false,
            has_lock_conflict: false,
            has_offset_jump: false,
            sends_delayed: false,
            written: Vec::new(),
            sent: Vec::new(),
            series_sizes: Vec::new(),
            calls: Vec::new(),
            consumers: Vec::new(),
        };
        for record in session.facts().iter().take(MAX_FACTS) {
            outline.read(record.fact, record.at_ms, record.event);
        }
        for _ in 0..MAX_EVENTS {
            let world = &mut outline.world;
            if world.next_event_at().is_none_or(|ms| ms > until_ms)
                || !world.step(session.journal())
            {
                break;
            }
            let (at_ms, event) = (world.now_ms(), world.event());
            for fact in world.facts().to_vec() {
                outline.read(fact, at_ms, event);
            }
        }
        let shared = &outline.world.shared;
        outline.series_sizes = vec![0; shared.names.series.len()];
        for index in 0..shared.messages.len() as u32 {
            let message = shared.message(MsgId(index));
            outline.series_sizes[shared.names.order_of(message.series).index()] += 1;
            outline.sends_delayed |=
                message.delay_level > 0 || message.timer_delay_ms > 0 || message.transaction;
        }
        outline
    }

    fn read(&mut self, fact: Fact, at_ms: Ms, event: u32) {
        match fact {
            Fact::SendStarted { msg, .. } => {
                let sent = entry(&mut self.sent, msg.index(), u32::MAX);
                *sent = event.min(*sent);
            }
            Fact::MessageScheduled { level, .. } => {
                if let Err(index) = self.levels.binary_search(&level) {
                    self.levels.insert(index, level);
                }
            }
            Fact::MessageStored { queue, kind: StoredKind::Sent, .. }
                if !self.written.contains(&queue) =>
            {
                self.written.push(queue);
            }
            Fact::TransactionPrepared { .. } => self.has_half_messages = true,
            Fact::DeadLettered { .. } => self.has_dead_letters = true,
            Fact::OffsetReset { .. } | Fact::OffsetCorrected { .. } => self.has_offset_jump = true,
            Fact::LockRefused { client, queue, .. }
            | Fact::LockGranted { client, queue, how: GrantKind::Expired { .. }, .. } => {
                let topic = &self.world.shared.names.topics[queue.topic.index()];
                self.has_lock_conflict |= topic.usage == TopicUse::User;
                self.note_queue(client, queue);
            }
            Fact::QueueAdded { client, queue, .. } => self.note_queue(client, queue),
            Fact::HandlingStarted { client, msg, .. } => {
                let threads = &mut self.usage(client).threads;
                let thread = threads.iter().position(Option::is_none).unwrap_or(threads.len());
                *entry(threads, thread, None) = Some(msg);
                self.calls.push((at_ms, client, msg, thread));
            }
            Fact::HandlingEnded { client, msg, .. } => {
                let mut threads = self.usage(client).threads.iter_mut();
                threads.find(|thread| **thread == Some(msg)).map(Option::take);
            }
            _ => {}
        }
    }

    fn usage(&mut self, client: ClientId) -> &mut Usage {
        entry(&mut self.consumers, client.index(), Usage::default())
    }

    fn note_queue(&mut self, client: ClientId, queue: MessageQueue) {
        let queues = &mut self.usage(client).queues;
        if !queues.contains(&queue) {
            queues.push(queue);
        }
    }

    /// Returns the number of messages that a queue receives.
    pub(crate) fn depth(&self, queue: MessageQueue) -> usize {
        let broker = self.world.brokers.get(queue.broker.index());
        broker.map_or(0, |broker| broker.store.range(queue).1 as usize)
    }

    /// Returns the number of messages in the message group of the series with this index.
    pub(crate) fn series_size(&self, series: usize) -> usize {
        self.series_sizes.get(series).copied().unwrap_or(0)
    }

    /// Returns the most messages in one message group.
    pub(crate) fn longest_series(&self) -> usize {
        self.series_sizes.iter().copied().max().unwrap_or(0)
    }

    /// Whether a queue receives messages, but none directly from a producer.
    pub(crate) fn is_only_delayed(&self, queue: MessageQueue) -> bool {
        self.depth(queue) > 0 && !self.written.contains(&queue)
    }

    /// Returns the number of queues of the user's topics, and of retry queues in use.
    pub(crate) fn queue_total(&self) -> usize {
        let names = &self.world.shared.names;
        let queues =
            (0..names.topics.len() as u16).map(TopicId).flat_map(|topic| names.read_queues(topic));
        let is_drawn = |queue: &MessageQueue| match names.topics[queue.topic.index()].usage {
            TopicUse::User => true,
            TopicUse::Retry(_) | TopicUse::PopRetry(..) => self.depth(*queue) > 0,
            _ => false,
        };
        queues.filter(is_drawn).count()
    }

    /// Whether a message has been sent by `event`.
    pub(crate) fn is_sent(&self, msg: MsgId, event: u32) -> bool {
        self.sent.get(msg.index()).is_some_and(|sent| *sent <= event)
    }

    /// Returns the thread of the call that a consumer started for a message at `at_ms`.
    pub(crate) fn thread(&self, client: ClientId, msg: MsgId, at_ms: Ms) -> Option<usize> {
        let later = &self.calls[self.calls.partition_point(|call| call.0 < at_ms)..];
        let mut same_time = later.iter().take_while(|call| call.0 == at_ms);
        same_time.find(|call| (call.1, call.2) == (client, msg)).map(|call| call.3)
    }

    /// Returns the most messages that a consumer processes at once.
    pub(crate) fn peak_calls(&self, client: ClientId) -> usize {
        self.consumers.get(client.index()).map_or(0, |usage| usage.threads.len())
    }

    /// Returns the number of queues with messages that a consumer consumes or tries to lock.
    pub(crate) fn queue_count(&self, client: ClientId) -> usize {
        let queues = self.consumers.get(client.index()).into_iter().flat_map(|usage| &usage.queues);
        queues.filter(|queue| self.depth(**queue) > 0).count()
    }
}

/// Returns an element, extending the list with `filler` if it is too short.
fn entry<T: Clone>(list: &mut Vec<T>, index: usize, filler: T) -> &mut T {
    if list.len() <= index {
        list.resize(index + 1, filler);
    }
    &mut list[index]
}
