//! Queue projection for groups that consume by POP: record states, the order block and the stall
//! cause, derived mainly from the broker's POP state.

use std::collections::BTreeMap;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms};
use lockstep_sim::model::Blocking;
use lockstep_sim::nodes::broker::Broker;
use lockstep_sim::nodes::broker::pop::{Block, Flight, OrderInfo, OrderRules};
use lockstep_sim::nodes::consumer::grpc::{GrpcClient, SequenceState};
use lockstep_sim::nodes::consumer::status::Status;

use super::project::Scene;
use super::queues::finished_state;
use super::{LockView, QueueView, SlotState, StallCause};

/// Context for computing the [`SlotState`] of a record under POP.
pub(super) struct PopStates<'a> {
    scene: &'a Scene<'a>,
    queue: MessageQueue,
    next: i64,
    group: GroupId,
    broker: &'a Broker,
    order: Option<&'a OrderInfo>,
    flights: Option<&'a BTreeMap<i64, Flight>>,
    /// Offsets that consumers hold, sorted.
    held: Vec<i64>,
    /// Unordered in-flight messages as (offset, delivery time, end of invisible time), sorted.
    open: Vec<(i64, Ms, Ms)>,
    /// Offset of the message that stalls the queue: it blocks others and is not in its first
    /// listener call.
    stalled_at: Option<i64>,
}

impl<'a> PopStates<'a> {
    /// Creates the context for a queue. Returns `None` if no group is selected.
    pub(crate) fn new(scene: &'a Scene<'a>, view: &QueueView) -> Option<Self> {
        let (group, queue) = (scene.group?, view.queue);
        let broker: &Broker = scene.world.brokers.get(queue.broker.index())?;
        let key = (group, queue);
        let discarded = reset_discards_order(scene, broker, group, queue);
        let mut held: Vec<i64> = clients(scene).flat_map(|client| offsets(client, queue)).collect();
        held.order();
        let mut states = Self {
            scene,
            queue,
            next: view.next,
            group,
            broker,
            order: broker.pop.order.get(key).filter(|_| !discarded),
            flights: broker.pop.flights.get(key).filter(|_| !discarded),
            held,
            open: open(broker, group, queue),
            stalled_at: None,
        };
        states.stalled_at = view.stands.as_ref().and_then(|_| states.block()).map(|b| b.offset);
        Some(states)
    }

    /// Returns the first unfinished offset. With unordered POP it can be below the consumer offset.
    pub(crate) fn first_open(&self) -> i64 {
        self.open.first().map_or(self.next, |open| open.0.min(self.next))
    }

    fn flight(&self, offset: i64) -> Option<&Flight> {
        self.flights?.get(&offset)
    }

    fn by_group(&self) -> bool {
        self.scene.world.shared.model.blocking == Blocking::MessageGroup
    }

    /// Returns the queue's order block.
    fn block(&self) -> Option<Block> {
        block(self.scene, self.broker, self.group, self.queue)
    }

    /// Returns the state of the record at `offset`.
    pub(crate) fn of(&self, offset: i64) -> SlotState {
        let now_ms = self.scene.world.now_ms();
        let hidden = |from_ms: Ms, until_ms: Ms, count: u32| {
            if self.held.binary_search(&offset).is_ok() {
                SlotState::Away
            } else if now_ms < until_ms {
                SlotState::Invisible { from_ms, until_ms }
            } else {
                SlotState::Retry(count + 1)
            }
        };
        if let Ok(index) = self.open.binary_search_by_key(&offset, |open| open.0) {
            let (_, from_ms, until_ms) = self.open[index];
            return hidden(from_ms, until_ms.max(now_ms + 1), 0);
        }
        if offset < self.next {
            return match self.held.binary_search(&offset) {
                // Acknowledged by another consumer or skipped by a reset; the handle may be stale.
                // An ordered queue that has delivered a later message must show this one finished.
                Ok(_) if self.order.is_none() => SlotState::Away,
                _ => finished_state(self.scene, self.queue, offset),
            };
        }
        if let Some(flight) = self.flight(offset) {
            return match flight.acked {
                true => finished_state(self.scene, self.queue, offset),
                false => hidden(flight.pop_ms, flight.visible_ms, flight.count),
            };
        }
        if let Some((order, index)) = self.in_order(offset) {
            return match order.is_acked(index) {
                true => finished_state(self.scene, self.queue, offset),
                false => hidden(order.pop_ms, order.visible_ms(offset), order.count(offset)),
            };
        }
        match self.held.binary_search(&offset) {
            Ok(_) => SlotState::Away,
            Err(_) if self.is_blocked(offset) => SlotState::Blocked,
            Err(_) => SlotState::Ready,
        }
    }

    fn in_order(&self, offset: i64) -> Option<(&OrderInfo, usize)> {
        let order = self.order?;
        Some((order, order.offsets().iter().position(|o| *o == offset)?))
    }

    fn is_blocked(&self, offset: i64) -> bool {
        let Some(head) = self.stalled_at.filter(|head| *head < offset) else { return false };
        let series = |offset| {
            let record = self.broker.store.at(self.queue, offset)?;
            self.scene.world.shared.message_group(record.msg)
        };
        !self.by_group() || series(head).is_some() && series(head) == series(offset)
    }
}

/// Returns the gRPC consumers of the selected group.
fn clients<'a>(scene: &'a Scene<'_>) -> impl Iterator<Item = &'a GrpcClient> + 'a {
    let grpc = scene.world.clients.iter().filter_map(|process| process.grpc());
    grpc.filter(|client| Some(client.group) == scene.group)
}

/// Returns the offsets of a queue that a consumer holds.
fn offsets(client: &GrpcClient, queue: MessageQueue) -> impl Iterator<Item = i64> + '_ {
    let all = client.sequences.iter().flat_map(|sequence| &sequence.messages).chain(&client.held);
    all.map(|d| d.handle).filter(move |handle| handle.queue == queue).map(|handle| handle.offset)
}

/// Returns the unacknowledged offsets of a queue that were delivered by unordered POP.
fn open(broker: &Broker, group: GroupId, queue: MessageQueue) -> Vec<(i64, Ms, Ms)> {
    let of = broker.pop.checkpoints.iter();
    let of = of.filter(|(key, _)| (key.group, key.queue) == (group, queue));
    let mut open: Vec<(i64, Ms, Ms)> = of
        .flat_map(|(key, point)| {
            let span = (key.pop_ms, point.revive_ms(*key));
            point.open.iter().map(move |offset| (*offset, span.0, span.1))
        })
        .collect();
    open.order();
    open
}

/// Whether the next POP discards the ordered in-flight state because it applies a pending reset
/// first.
fn reset_discards_order(
    scene: &Scene<'_>,
    broker: &Broker,
    group: GroupId,
    queue: MessageQueue,
) -> bool {
    scene.world.shared.group(group).pop.orderly && broker.has_reset(group, queue)
}

/// Returns the block of an ordered queue: the lowest offset that is unacknowledged and invisible.
fn block(scene: &Scene<'_>, broker: &Broker, group: GroupId, queue: MessageQueue) -> Option<Block> {
    if reset_discards_order(scene, broker, group, queue) {
        return None;
    }
    let (key, now_ms) = ((group, queue), scene.world.now_ms());
    let model = &scene.world.shared.model;
    if model.blocking == Blocking::MessageGroup {
        let flights = broker.pop.flights.get(key)?;
        let hidden = |flight: &Flight| !flight.acked && now_ms < flight.visible_ms;
        let (offset, flight) = flights.iter().find(|(_, flight)| hidden(flight))?;
        return Some(Block { offset: *offset, until_ms: flight.visible_ms });
    }
    broker.pop.order.get(key)?.block(OrderRules::of(model.version), now_ms)
}

/// Returns the view of a queue's order block, or [`LockView::None`] for unordered POP.
pub(super) fn order_block(scene: &Scene<'_>, queue: MessageQueue) -> LockView {
    let Some(group) = scene.group.filter(|g| scene.world.shared.group(*g).pop.orderly) else {
        return LockView::None;
    };
    let broker = &scene.world.brokers[queue.broker.index()];
    let found = block(scene, broker, group, queue).and_then(|block| {
        let record = broker.store.at(queue, block.offset)?;
        let (order, key) = (&broker.pop.order, (group, queue));
        let flight = broker.pop.flights.get(key).and_then(|f| f.get(&block.offset));
        let from_ms = flight.map(|f| f.pop_ms).or_else(|| order.get(key).map(|o| o.pop_ms));
        Some(LockView::Block {
            name: scene.name(record.msg),
            from_ms: from_ms.unwrap_or(scene.world.now_ms()),
            until_ms: block.until_ms,
        })
    });
    found.unwrap_or(LockView::Open)
}

/// Returns the stall cause of a blocked queue, or `None` while the blocking message is in its first
/// attempt.
pub(super) fn stall_cause(scene: &Scene<'_>, view: &QueueView) -> Option<StallCause> {
    let LockView::Block { name, from_ms, until_ms } = &view.lock else { return None };
    let unacknowledged = || StallCause::Unacknowledged {
        name: name.clone(),
        from_ms: *from_ms,
        until_ms: *until_ms,
    };
    let holder = clients(scene).find_map(|client| {
        let of = |d: &lockstep_sim::protocol::pop_packet::Delivery| {
            d.handle.msg == name.msg && d.handle.queue == view.queue
        };
        let sequence = client.sequences.iter().find(|sequence| sequence.messages.iter().any(of));
        (sequence.is_some() || client.held.iter().any(of)).then_some((client, sequence))
    });
    let Some((client, Some(sequence))) = holder else { return Some(unacknowledged()) };
    if client.status == Status::Hanging {
        return Some(unacknowledged());
    }
    let head = sequence.messages.front().map(|d| d.handle.msg);
    match sequence.state {
        // The blocking message is queued after the one being processed.
        _ if head != Some(name.msg) => None,
        SequenceState::BackOff { until_ms } => {
            let from_ms = until_ms - super::holds::backoff_ms(client, sequence);
            Some(StallCause::BackOff { name: name.clone(), from_ms, until_ms })
        }
        _ if sequence.attempt > 1 => Some(StallCause::Retrying { name: name.clone() }),
        _ => None,
    }
}
