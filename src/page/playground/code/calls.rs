//! The calls that the application's code is making.

use std::collections::BTreeSet;

use lockstep_i18n::code::Call;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, MsgId};
use lockstep_sim::nodes::consumer::grpc::SequenceState;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::command::SendMode;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StopKind};
use lockstep_sim::protocol::pop::GrpcKind;
use lockstep_sim::protocol::pop_packet::Act;
use lockstep_sim::world::World;

use super::Clients;
use crate::base::message::is_failure;

/// The number of latest facts in which a failed call is looked for.
const RECENT_FACTS: usize = 2_000;

/// A message in a running call, or one whose last call has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Marker {
    pub msg: MsgId,
    pub call: Call,
    /// The consumer that makes the call.
    pub client: Option<ClientId>,
}

/// `facts` may go on beyond the event of `world`.
pub(crate) fn calls(world: &World, facts: &[FactRecord], clients: Clients) -> Vec<Marker> {
    let is_shown = |id: ClientId| {
        let group = world.clients.get(id.index()).map(Process::group);
        group == clients.group && clients.member.is_none_or(|member| member == id)
    };

    let mut markers = Vec::new();
    let mut mark = |msg, call, client| markers.push(Marker { msg, call, client });

    // An asynchronous send returns at once.
    let producer = clients.producer.map(|id| &world.producers[id.index()]);
    for producer in producer.iter().filter(|producer| producer.mode == SendMode::Sync) {
        producer.sending.iter().for_each(|sending| mark(sending.msg, Call::Send, None));
    }

    // A call goes on after a graceful shutdown that did not wait for it.
    let has_died =
        |one: &Process| matches!(one.status(), Status::Ended(StopKind::Crash | StopKind::Silent));
    for process in world.clients.iter().filter(|one| is_shown(one.id()) && !has_died(one)) {
        let mut mark = |msg, call| mark(msg, call, Some(process.id()));
        match process {
            Process::Classic(client) => {
                let running = client.calls.iter().filter(|call| call.running);
                running.flat_map(|call| &call.batch).for_each(|one| mark(one.msg, Call::Process));
            }
            Process::Grpc(client) => {
                let running = client.calls.iter().filter(|call| call.running);
                running.for_each(|call| mark(call.delivery.handle.msg, Call::Process));

                // A push consumer acknowledges outside the application's code.
                let acking = client.sequences.iter().filter(|sequence| {
                    client.kind != GrpcKind::Push
                        && matches!(sequence.state, SequenceState::Acting { act: Act::Ack })
                });
                acking
                    .filter_map(|sequence| sequence.messages.front())
                    .for_each(|one| mark(one.handle.msg, Call::Ack));
            }
        }
    }

    let past = &facts[..facts.partition_point(|record| record.event <= world.event())];
    let mut settled = BTreeSet::new();
    for record in past.iter().rev().take(RECENT_FACTS) {
        match record.fact {
            Fact::HandlingEnded { client, msg, outcome, .. } if is_shown(client) => {
                let is_last_call = settled.insert(msg);
                if is_last_call && is_failure(outcome) {
                    mark(msg, Call::Failure, Some(client));
                }
            }
            Fact::HandlingStarted { client, msg, .. }
                if Some(world.clients[client.index()].group()) == clients.group =>
            {
                settled.insert(msg);
            }
            Fact::DeadLettered { msg, .. }
            | Fact::SentNowhere { msg, .. }
            | Fact::BroadcastDropped { msg, .. }
            | Fact::MessageScheduled { msg, dead_for: Some(_), .. } => {
                settled.insert(msg);
            }
            _ => {}
        }
    }

    markers.order_by_key(|marker| marker.msg);
    markers
}
