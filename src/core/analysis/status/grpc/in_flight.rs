//! Queries on the broker's POP state: in-flight messages and the queues that they block.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::model::Blocking;
use lockstep_sim::nodes::broker::Broker;
use lockstep_sim::nodes::broker::pop::order_info::OrderRules;
use lockstep_sim::nodes::consumer::grpc::GrpcClient;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::world::World;

use super::awaits_reset;
use crate::status::{Longer, Run, finished, ownership};

/// Returns the condition that affects when an invisible message is delivered again.
pub(super) fn longer(
    run: &Run<'_>,
    (group, queue): (GroupId, MessageQueue),
    offset: i64,
    (holder, until_ms): (Option<ClientId>, Ms),
) -> Longer {
    let world = run.world;
    let handed_out = delivered(run, (group, queue), offset);
    let copy = (queue, offset);
    if handed_out.is_some_and(|msg| finished::is_acknowledged_before_crash(run, msg, group, copy)) {
        return Longer::Forgotten { broker: queue.broker };
    }
    if holder.is_none() {
        let standing = hung_receiver(run, (group, queue), offset);
        let repeats = || asker(world, (group, queue), offset);
        return match standing {
            Some(client) => Longer::Standing { client },
            None => repeats().map_or(Longer::Unheard, |client| Longer::Repeatable { client }),
        };
    }
    let renewed = world.proxies.iter().filter(|proxy| proxy.up).any(|proxy| {
        proxy.tracked.iter().any(|(key, tracked)| {
            (key.group, key.queue, key.offset) == (group, queue, offset)
                && tracked.handle.visible_ms() >= until_ms
        })
    });
    match renewed && world.shared.model.proxy_renews() {
        true => Longer::Renewed,
        false => Longer::No,
    }
}

/// Returns the message popped from a queue offset. It blocks the queue even if retention has
/// deleted it since.
pub(super) fn delivered(
    run: &Run<'_>,
    (group, queue): (GroupId, MessageQueue),
    offset: i64,
) -> Option<MsgId> {
    let broker = run.world.brokers.get(queue.broker.index())?;
    let stored = broker.store.at(queue, offset).map(|record| record.msg);
    stored.or_else(|| {
        run.facts.iter().rev().find_map(|record| match record.fact {
            Fact::Pop(PopFact::Popped { group: of, queue: q, offset: at, msg, .. })
                if (of, q, i64::from(at)) == (group, queue, offset) =>
            {
                Some(msg)
            }
            _ => None,
        })
    })
}

/// Returns the hung consumer that the latest POP of a record was delivered to.
fn hung_receiver(run: &Run<'_>, key: (GroupId, MessageQueue), offset: i64) -> Option<ClientId> {
    let msg = delivered(run, key, offset)?;
    let is_it = |fact: &Fact| matches!(*fact, Fact::Pop(PopFact::Popped { group, queue, offset: of, .. }) if (group, queue) == key && i64::from(of) == offset);
    let mut newest = run.fact_index.newest_of(msg, run.facts.len());
    let popped_ms = newest.find_map(|index| {
        let record = run.facts.get(index as usize)?;
        is_it(&record.fact).then_some(record.at_ms)
    })?;
    let members = ownership::processes(run.world, key.0).filter_map(Process::grpc);
    let mut hanging = members.filter(|client| client.status == Status::Hanging);
    let has = |client: &&GrpcClient| {
        let mut all = client.received_standing().map(|delivery| delivery.handle);
        all.any(|h| (h.queue, h.offset, h.pop_ms) == (key.1, offset, popped_ms))
    };
    hanging.find(has).map(|client| client.id)
}

/// Returns the consumer that can get a record again by repeating its receive with the same attempt
/// id.
fn asker(world: &World, key: (GroupId, MessageQueue), offset: i64) -> Option<ClientId> {
    let model = &world.shared.model;
    let orderly = world.shared.group(key.0).pop.orderly;
    let broker = world.brokers.get(key.1.broker.index()).filter(|_| orderly)?;
    let attempt = match model.blocking {
        Blocking::Queue if OrderRules::of(model.version) != OrderRules::Attempts => None,
        Blocking::Queue => {
            let info = broker.pop.order.get(key).filter(|info| info.offsets().contains(&offset));
            info.and_then(|info| info.attempt)
        }
        Blocking::MessageGroup => broker.pop.flights.get(key)?.get(&offset)?.attempt,
    }?;
    // A consumer that has stopped or uses a new attempt id will not repeat it.
    let repeats = |client: &&GrpcClient| {
        client.loops.iter().any(|one| !one.dropped && one.attempt == attempt)
    };
    let mut members = ownership::processes(world, key.0).filter_map(Process::grpc);
    members.find(repeats).map(|client| client.id)
}

/// Returns the end of the invisible time of a popped, unacknowledged record. For unordered POP, a
/// past time means that the revive service has not copied it yet.
pub(super) fn in_flight(
    broker: &Broker,
    world: &World,
    group: GroupId,
    queue: MessageQueue,
    offset: i64,
) -> Option<Ms> {
    let key = (group, queue);
    let now_ms = world.now_ms();
    if let Some(flight) = broker.pop.flights.get(key).and_then(|flights| flights.get(&offset)) {
        return (!flight.acked && flight.visible_ms > now_ms).then_some(flight.visible_ms);
    }
    if let Some(info) = broker.pop.order.get(key) {
        let place = info.offsets().iter().position(|o| *o == offset);
        let open = place.is_some_and(|place| !info.is_acked(place));
        if open && info.visible_ms(offset) > now_ms {
            return Some(info.visible_ms(offset));
        }
    }
    let mut points = broker.pop.checkpoints.iter();
    let point = points
        .find(|(k, point)| k.group == group && k.queue == queue && point.open.contains(&offset));
    point.map(|(key, point)| point.revive_ms(*key))
}

/// Returns the in-flight offset that blocks a record, and the end of its invisible time.
pub(super) fn block(
    broker: &Broker,
    world: &World,
    (group, queue): (GroupId, MessageQueue),
    (offset, msg): (i64, MsgId),
) -> Option<(i64, Ms)> {
    if !world.shared.group(group).pop.orderly {
        return None;
    }
    let key = (group, queue);
    let now_ms = world.now_ms();
    if world.shared.model.blocking == Blocking::MessageGroup {
        let series = world.shared.message_group(msg)?;
        let flights = broker.pop.flights.get(key)?;
        let mut ahead = flights.range(..offset);
        return ahead
            .find(|(_, f)| f.series == Some(series) && !f.acked && f.visible_ms > now_ms)
            .map(|(o, f)| (*o, f.visible_ms));
    }
    let info = broker.pop.order.get(key)?;
    let open = info.offsets().iter().enumerate().filter(|(place, _)| !info.is_acked(*place));
    let hidden = open.map(|(_, o)| *o).find(|o| info.visible_ms(*o) > now_ms);
    hidden.filter(|o| *o != offset).map(|o| (o, info.visible_ms(o)))
}

/// Returns the message that blocks an ordered queue according to the broker, regardless of what its
/// consumer is doing, and the end of its invisible time. Under `Blocking::MessageGroup` it blocks
/// only its own message group.
pub(crate) fn blocked(run: &Run<'_>, group: GroupId, queue: MessageQueue) -> Option<(MsgId, Ms)> {
    let world = run.world;
    let broker = world.brokers.get(queue.broker.index())?;
    let orderly = world.shared.group(group).pop.orderly;
    if !orderly || broker.pending_resets.contains_key(&(group, queue)) {
        return None;
    }
    let (key, now_ms) = ((group, queue), world.now_ms());
    let (offset, until_ms) = match world.shared.model.blocking {
        Blocking::Queue => {
            let rules = OrderRules::of(world.shared.model.version);
            let block = broker.pop.order.get(key)?.block(rules, now_ms)?;
            (block.offset, block.until_ms)
        }
        Blocking::MessageGroup => {
            let mut flights = broker.pop.flights.get(key)?.iter();
            let (offset, flight) =
                flights.find(|(_, f)| f.series.is_some() && !f.acked && f.visible_ms > now_ms)?;
            (*offset, flight.visible_ms)
        }
    };
    Some((delivered(run, key, offset)?, until_ms))
}

/// Returns the lowest unacknowledged message that keeps the consumer offset below an acknowledged
/// one, and whether the release commits a receive only as a whole.
pub(crate) fn open_before(
    run: &Run<'_>,
    group: GroupId,
    queue: MessageQueue,
    offset: i64,
) -> Option<(MsgId, bool)> {
    let broker = run.world.brokers.get(queue.broker.index())?;
    if awaits_reset(broker, run.world, group, queue).is_some() {
        return None;
    }
    let info = broker.pop.order.get((group, queue))?;
    let place = info.offsets().iter().position(|o| *o == offset)?;
    // 5.0.0 advances the consumer offset only when a whole receive is acknowledged.
    let whole = OrderRules::of(run.world.shared.model.version) == OrderRules::WholeBatch;
    let many = if whole { info.offsets().len() } else { place };
    let open = (0..many).find(|p| !info.is_acked(*p)).filter(|_| info.is_acked(place))?;
    delivered(run, (group, queue), info.offsets()[open]).map(|msg| (msg, whole))
}

/// Whether the broker will redeliver an acknowledged record: the acknowledgement was for a delivery
/// superseded by a reset and another POP, or a pending reset rewinds past it. Source:
/// `ConsumerOrderInfoManager.commitAndNext`, `PopMessageProcessor.getPopOffset`.
pub(crate) fn comes_again(
    world: &World,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
) -> bool {
    let Some(broker) = world.brokers.get(queue.broker.index()) else { return false };
    let key = (group, queue);
    if broker.pending_resets.get(&key).is_some_and(|target| *target <= offset) {
        return true;
    }
    if let Some(flight) = broker.pop.flights.get(key).and_then(|flights| flights.get(&offset)) {
        return !flight.acked;
    }
    let info = broker.pop.order.get(key);
    let place = info.and_then(|info| info.offsets().iter().position(|o| *o == offset));
    if let Some((info, place)) = info.zip(place) {
        // A record below the consumer offset is not read again, whatever the order info says.
        let passed = broker.offsets.get(&key).is_some_and(|recorded| *recorded > offset);
        return !info.is_acked(place) && !passed;
    }
    let mut points = broker.pop.checkpoints.iter();
    points.any(|(k, p)| k.group == group && k.queue == queue && p.open.contains(&offset))
}

/// Whether the broker's ordered-POP state marks a record as acknowledged.
pub(crate) fn is_acked(
    world: &World,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
) -> bool {
    let Some(broker) = world.brokers.get(queue.broker.index()) else { return false };
    let key = (group, queue);
    if let Some(flight) = broker.pop.flights.get(key).and_then(|flights| flights.get(&offset)) {
        return flight.acked;
    }
    let info = broker.pop.order.get(key);
    let place = info.and_then(|info| info.offsets().iter().position(|o| *o == offset));
    info.zip(place).is_some_and(|(info, place)| info.is_acked(place))
}

/// Whether a record below the consumer offset is still unacknowledged in a POP checkpoint.
pub(crate) fn is_open(run: &Run<'_>, group: GroupId, queue: MessageQueue, offset: i64) -> bool {
    let broker = &run.world.brokers[queue.broker.index()];
    let mut points = broker.pop.checkpoints.iter();
    points.any(|(k, p)| k.group == group && k.queue == queue && p.open.contains(&offset))
}

/// Returns the lowest unacknowledged offset delivered by unordered POP.
pub(crate) fn lowest_open(world: &World, group: GroupId, queue: MessageQueue) -> Option<i64> {
    let points = world.brokers.get(queue.broker.index())?.pop.checkpoints.iter();
    let own = points.filter(|(k, _)| k.group == group && k.queue == queue);
    own.flat_map(|(_, point)| point.open.iter().copied()).min()
}
