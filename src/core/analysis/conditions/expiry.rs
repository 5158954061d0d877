//! Finds the invisible times that expire while a consumer still holds the message.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StopKind};
use lockstep_sim::protocol::pop::{GrpcKind, PopFact};
use lockstep_sim::world::World;

/// The unfinished deliveries of one consumer group.
#[derive(Default)]
pub(crate) struct Expiries {
    deliveries: BTreeMap<MsgId, Delivery>,
}

struct Delivery {
    visible_ms: Ms,
    /// The push consumer that has received it.
    holder: Option<ClientId>,
}

impl Expiries {
    /// Reads a fact. Returns the message whose expiry it shows.
    ///
    /// The proxy refuses a late ack, unless the message has returned to the same push consumer and so
    /// has a new handle. A redelivery therefore counts too.
    pub(crate) fn read(
        &mut self,
        world: &World,
        group: GroupId,
        record: &FactRecord,
    ) -> Option<MsgId> {
        let is_member = |client: ClientId| world.clients[client.index()].group() == group;

        match record.fact {
            Fact::Pop(PopFact::HandleExpired { client, msg, .. }) if is_member(client) => {
                return Some(msg);
            }
            Fact::Pop(PopFact::Popped { group: of, msg, until_ms, .. }) if of == group => {
                let delivery = Delivery { visible_ms: until_ms, holder: None };
                let last = self.deliveries.insert(msg, delivery)?;
                return (last.holder.is_some() && last.visible_ms <= record.at_ms).then_some(msg);
            }

            Fact::Pop(PopFact::Received { client, msg, .. }) if is_member(client) => {
                let is_push = world.clients[client.index()].grpc()?.kind == GrpcKind::Push;
                self.deliveries.get_mut(&msg)?.holder = is_push.then_some(client);
            }
            Fact::HandlingEnded { client, msg, outcome: Outcome::Success, .. }
                if is_member(client) =>
            {
                self.deliveries.remove(&msg);
            }
            Fact::ConsumerStopped { client, how } if how != StopKind::Hang => {
                self.deliveries.retain(|_, delivery| delivery.holder != Some(client));
            }
            _ => {}
        }
        None
    }
}
