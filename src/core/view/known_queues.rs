//! The cached route from which the queue of a producer's next message is selected.

use std::rc::Rc;

use lockstep_sim::base::ids::{MessageQueue, ProxyId, TopicId};
use lockstep_sim::nodes::producer::Producer;
use lockstep_sim::world::World;

/// Returns the writable queues in selector order. A classic client has them from its last name
/// server poll; for gRPC the proxy selects from its own route cache.
pub(crate) fn known_queues(
    world: &World,
    producer: &Producer,
    topic: TopicId,
) -> Rc<[MessageQueue]> {
    let shared = &world.shared;
    let proxy = producer.speaks_to(shared).filter(|_| producer.is_grpc(shared));
    let known = match proxy {
        Some(ProxyId(proxy)) => {
            world.proxies.get(usize::from(proxy)).and_then(|proxy| proxy.known_write(shared, topic))
        }
        None => producer.publish_info(topic).map(|info| Rc::clone(&info.queues)),
    };
    let now = || shared.name_server.route(&shared.names, topic).write_list(topic).into();
    let known = known.unwrap_or_else(now);
    match known.is_empty() {
        // Until a broker has registered, show the queues that the scenario declares.
        true => declared(world, topic),
        false => known,
    }
}

/// Returns the declared write queues of all brokers, in route order.
fn declared(world: &World, topic: TopicId) -> Rc<[MessageQueue]> {
    let names = &world.shared.names;
    let count = names.topics[topic.index()].write_queues;
    let of = |broker| (0..count).map(move |id| MessageQueue { topic, broker, id });
    names.brokers_by_name().into_iter().flat_map(of).collect()
}
