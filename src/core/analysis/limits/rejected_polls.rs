//! Long polls above `popPollingSize`. A gRPC push consumer of an ordered group keeps one long poll
//! per queue. The broker rejects those that it cannot park, and the consumer repeats them at once.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{BrokerId, GroupId, TopicId};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::{GrpcKind, PopFact, SimpleMode};
use lockstep_sim::protocol::pop_packet::GrpcCode;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

/// A consumer group that keeps more long polls at a broker than the broker parks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RejectedPolls {
    /// The consumer group.
    pub group: GroupId,
    /// The topic.
    pub topic: TopicId,
    /// Number of long polls that the group keeps for the topic at one broker.
    pub polls: u32,
    /// The value of `popPollingSize`.
    pub polling_size: i64,
}

/// Returns the consumer groups whose long polls were rejected above `popPollingSize`, up to the
/// current event.
pub fn rejected_polls(session: &Session) -> Vec<RejectedPolls> {
    let world = session.world();
    let mut events: BTreeMap<GroupId, [u32; 2]> = BTreeMap::new();
    for record in session.facts() {
        if let Fact::Pop(PopFact::ReceivedNothing { client, code: GrpcCode::TooManyRequests }) =
            record.fact
        {
            let group = world.clients[client.index()].group();
            events.entry(group).or_insert([record.event; 2])[1] = record.event;
        }
    }
    // A scripted fault can return the same code, so the state at the first or last rejection must
    // confirm the cause.
    let confirmed = events.into_iter().filter_map(|(group, events)| {
        let at = |event| in_world(&session.world_at(event, None), Some(group));
        in_world(world, Some(group)).or_else(|| events.into_iter().find_map(at))
    });
    confirmed.collect()
}

/// Returns the largest set of long polls that exceeds `popPollingSize`, of one group or of any.
pub(super) fn in_world(world: &World, only: Option<GroupId>) -> Option<RejectedPolls> {
    let mut polls: BTreeMap<(GroupId, TopicId, BrokerId), u32> = BTreeMap::new();
    let clients = world.clients.iter().filter_map(Process::grpc);
    for client in clients.filter(|client| only.is_none_or(|group| group == client.group)) {
        for one in client.loops.iter().filter(|one| !one.dropped) {
            *polls.entry((client.group, one.from.topic, one.from.broker)).or_default() += 1;
        }
        // A simple consumer takes the topics and brokers in turn.
        if client.loops.is_empty() {
            let subscriptions = client.reads(&world.shared);
            let topics = &subscriptions[..subscriptions.len().saturating_sub(1)];
            let targets = topics.len() * world.shared.names.master_count();
            let Some(first) = topics.first().filter(|_| client.is_running()) else { continue };
            *polls.entry((client.group, first.topic, BrokerId(0))).or_default() +=
                (simple_loops(client.kind) / targets) as u32;
        }
    }
    let polling_size = world.shared.model.pop_polling_size;
    let ((group, topic, _), polls) = polls.into_iter().max_by_key(|(_, polls)| *polls)?;
    // The broker rejects a request when more than `popPollingSize` are parked already.
    (i64::from(polls) > polling_size + 1).then_some(RejectedPolls {
        group,
        topic,
        polls,
        polling_size,
    })
}

/// Returns the number of receives that a simple consumer keeps open.
fn simple_loops(kind: GrpcKind) -> usize {
    match kind {
        GrpcKind::Simple(SimpleMode::Loops { loops, .. }) => usize::from(loops),
        _ => 0,
    }
}
