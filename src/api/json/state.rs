//! The state of a run as JSON: its position, queues, consumers and violations.

use lockstep_sim::base::ids::{GroupId, MessageQueue, Ms, TopicId};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;
use serde_json::{Map, Value, json};

use super::{Fields, violation_json};

/// Serializes the state at `now_ms`, which is at or after the session's current event.
pub(crate) fn state_json(session: &Session, now_ms: Ms, until_ms: Ms) -> Value {
    let world = session.world();
    let violations = session.violations().iter().map(|one| violation_json(one, world));
    json!({
        "at_ms": now_ms,
        "until_ms": until_ms,
        "event": session.event(),
        "queues": queues(world).map(|queue| queue_json(world, queue, now_ms)).collect::<Value>(),
        "consumers": world.clients.iter().map(|one| consumer_json(world, one)).collect::<Value>(),
        "violations": violations.collect::<Value>(),
    })
}

/// Returns the readable queues of the topics that the scenario declares.
fn queues(world: &World) -> impl Iterator<Item = MessageQueue> + '_ {
    let names = &world.shared.names;
    let declared = (0..).zip(names.topics.iter()).filter(|(_, one)| one.usage == TopicUse::User);
    declared.flat_map(|(id, _)| names.read_queues(TopicId(id)))
}

fn queue_json(world: &World, queue: MessageQueue, now_ms: Ms) -> Value {
    let (names, broker) = (&world.shared.names, &world.brokers[queue.broker.index()]);
    let (min, max) = broker.store.range(queue);
    let broker = world.serving(queue).unwrap_or(broker);
    let lease_ms = world.shared.model.rebalance_lock_max_live_time_ms;
    let subscribers = (0..)
        .map(GroupId)
        .zip(names.groups.iter())
        .filter(|(_, group)| group.subscriptions.iter().any(|one| one.topic == queue.topic));
    let groups = subscribers.map(|(id, group)| {
        let lock =
            broker.locks.get(id, queue).filter(|lock| now_ms - lock.last_update_ms <= lease_ms);
        json!({
            "group": group.name,
            "offset": broker.offsets.get(&(id, queue)),
            "locked_by": lock.map(|lock| &names.clients[lock.owner.index()]),
        })
    });
    let mut fields = Fields { world, map: Map::new() };
    fields.queue(queue).set("min_offset", min).set("max_offset", max);
    fields.set("groups", groups.collect::<Value>());
    Value::Object(fields.map)
}

fn consumer_json(world: &World, process: &Process) -> Value {
    let status = match process.status() {
        Status::Running => "running",
        Status::Stopping { .. } => "stopping",
        Status::Hanging => "hung",
        Status::Ended(_) => "stopped",
    };
    let mut fields = Fields { world, map: Map::new() };
    fields.client(process.id()).set("status", status);
    if let Some(lag) = lockstep_analysis::explain::own_lag(world, process.id()) {
        fields.set("lag", lag);
    }
    Value::Object(fields.map)
}
