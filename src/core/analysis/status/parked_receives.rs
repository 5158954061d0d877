//! Detects a `SimpleConsumer` whose receive is parked where it cannot see a waiting message.
//!
//! Each `receive()` goes to the next topic and the broker of the next queue, and is held there for
//! the await duration. Source: clients java `SimpleConsumerImpl.receive0`.

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, Ms, MsgId, Party, TopicId};
use lockstep_sim::nodes::consumer::grpc::GrpcClient;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::pop::GrpcKind;
use lockstep_sim::world::World;

use super::{Reason, Run, message, ownership};

/// A receive that a broker is holding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ParkedReceive {
    pub(crate) client: ClientId,
    pub(crate) broker: BrokerId,
    pub(crate) topic: TopicId,
    /// The end of its await duration.
    pub(crate) until_ms: Ms,
}

/// Returns the first receive to expire, if a message is available but every open receive of the
/// group's `SimpleConsumer`s is parked on another broker or, on its own broker, for another topic.
pub(crate) fn parked_elsewhere(run: &Run<'_>, msg: MsgId, group: GroupId) -> Option<ParkedReceive> {
    let world = run.world;
    if !matches!(message::reason(run, msg, Some(group)), Reason::NotFetchedYet { .. }) {
        return None;
    }
    let wanted = (message::lies_in(run, msg, group)?.broker, world.shared.message(msg).topic);
    let mut all = Vec::new();
    for client in ownership::processes(world, group).filter_map(Process::grpc) {
        if client.kind == GrpcKind::Push {
            return None;
        }
        for token in client.open_receives(None) {
            // A receive in transit may be the one that gets the message.
            all.push(parked(world, client, token).filter(|one| (one.broker, one.topic) != wanted)?);
        }
    }
    all.into_iter().min_by_key(|one| one.until_ms)
}

fn parked(world: &World, client: &GrpcClient, token: u32) -> Option<ParkedReceive> {
    let relay =
        world.proxies.get(client.proxy.index())?.relay_for(Party::Client(client.id), token)?;
    world.brokers.iter().find_map(|broker| {
        let mut polls = broker.pop.polls.iter();
        let poll = polls.find(|r| (r.from, r.rpc.token) == (Party::Proxy(client.proxy), relay))?;
        let until_ms = poll.born_ms + poll.poll_ms;
        Some(ParkedReceive { client: client.id, broker: broker.id, topic: poll.topic, until_ms })
    })
}
