//! The state of a consumer process. Its side of each queue is in `process_queue`.

use lockstep_sim::base::ids::{
    BrokerId, ClientId, GroupId, MessageQueue, Ms, MsgId, Party, ProxyId,
};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::classic::Client;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::event::{ClientTimer, Event};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::pop::{GrpcKind, SimpleMode};
use lockstep_sim::world::World;

use super::SystemState;

#[derive(Clone, Copy)]
pub(crate) struct ConsumerState<'a> {
    pub id: ClientId,
    pub group: GroupId,
    pub liveness: Liveness,
    pub(super) system: SystemState<'a>,
    pub(super) node: &'a Process,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Liveness {
    Running,
    Hung,
    Stopping,
    Stopped,
    Crashed,
}

#[derive(Clone, Debug)]
pub(crate) struct ThreadPool {
    /// The name of the client's consume service.
    pub class: &'static str,
    pub threads: u16,
    pub busy: u16,
    /// The number of tasks that wait for a thread.
    pub waiting: usize,
}

impl<'a> ConsumerState<'a> {
    pub(super) fn new(system: SystemState<'a>, node: &'a Process) -> Self {
        let liveness = match node.status() {
            Status::Running => Liveness::Running,
            Status::Hanging => Liveness::Hung,
            Status::Stopping { .. } => Liveness::Stopping,
            Status::Ended(StopKind::Clean) => Liveness::Stopped,
            Status::Ended(_) => Liveness::Crashed,
        };
        Self { id: node.id(), group: node.group(), liveness, system, node }
    }

    pub(crate) fn is_running(self) -> bool {
        matches!(self.liveness, Liveness::Running | Liveness::Stopping)
    }

    pub(crate) fn has_ended(self) -> bool {
        matches!(self.liveness, Liveness::Stopped | Liveness::Crashed)
    }

    /// Whether it has crashed without a restart, is hung or is partitioned.
    pub(crate) fn has_fault(self) -> bool {
        let names = &self.system.world.shared.names;
        match self.liveness {
            Liveness::Stopping | Liveness::Stopped => false,
            Liveness::Crashed => names.client(&names.clients[self.id.index()]) == Some(self.id),
            Liveness::Hung => true,
            Liveness::Running => self.system.partitioned_from(Party::Client(self.id)).is_some(),
        }
    }

    /// Whether an earlier process had its name.
    pub(crate) fn is_restarted(self) -> bool {
        let names = &self.system.world.shared.names.clients;
        names[..self.id.index()].contains(&names[self.id.index()])
    }

    /// Whether a partition separates it from a broker that is running.
    pub(crate) fn is_partitioned_from(self, broker: BrokerId) -> bool {
        self.system.broker(broker).is_up && self.system.is_separated(Party::Client(self.id), broker)
    }

    pub(crate) fn is_classic(self) -> bool {
        self.node.classic().is_some()
    }

    pub(crate) fn grpc_kind(self) -> Option<GrpcKind> {
        Some(self.node.grpc()?.kind)
    }

    pub(crate) fn proxy(self) -> Option<ProxyId> {
        Some(self.node.grpc()?.proxy)
    }

    pub(crate) fn broadcasts(self) -> bool {
        self.node.classic().is_some_and(Client::broadcasts)
    }

    pub(crate) fn locks_queues(self) -> bool {
        self.node.classic().is_some_and(Client::locks_queues)
    }

    /// Returns the tags of its first subscription that has a filter.
    pub(crate) fn tags(self) -> Option<&'a [u16]> {
        let mut subscriptions = self.node.classic()?.subscriptions.iter();
        Some(&subscriptions.find(|own| !own.tags.is_empty())?.tags)
    }

    /// Returns the number of messages in the caches of a classic consumer.
    pub(crate) fn cached_count(self) -> usize {
        let client = self.node.classic().filter(|_| !self.has_ended());
        client.map_or(0, |client| client.queues.values().map(|cache| cache.count()).sum())
    }

    pub(crate) fn is_receiving(self) -> bool {
        self.node.grpc().is_some_and(|client| client.receives() > 0)
    }

    /// Iterates over the messages that a gRPC consumer has, each with its queue and delivery attempt.
    pub(crate) fn deliveries(self) -> impl Iterator<Item = (MsgId, MessageQueue, u32)> + 'a {
        let client = self.node.grpc().into_iter();
        let all = client.flat_map(|own| {
            own.sequences.iter().flat_map(|sequence| &sequence.messages).chain(&own.held)
        });
        all.map(|delivery| (delivery.handle.msg, delivery.handle.queue, delivery.attempt()))
    }

    pub(crate) fn next_rebalance_ms(self) -> Option<Ms> {
        self.node.classic()?.round.due_ms.filter(|_| self.is_running())
    }

    pub(crate) fn next_commit_ms(self) -> Option<Ms> {
        let mut agenda = self.system.world.shared.agenda.unsorted();
        let (at_ms, _) = agenda.find(|(_, event)| matches!(event, Event::Client(id, ClientTimer::PushOffsets) if *id == self.id))?;
        self.is_running().then_some(at_ms)
    }

    /// Returns the offset of a broadcasting consumer with one queue.
    pub(crate) fn broadcast_offset(self) -> Option<i64> {
        let client = self.node.classic().filter(|own| own.broadcasts() && own.queues.len() == 1)?;
        let has_fixed_id = self.system.world.shared.names.fixed_client_id(self.id).is_some();

        match client.offsets.values().next() {
            Some(offset @ 0..) => Some(*offset),
            // After a restart, its client ID explains why it has none.
            _ if self.is_restarted() && has_fixed_id => None,
            _ => {
                let cache = client.queues.values().next()?;
                Some(cache.waiting().next().map_or(cache.next_offset, |first| first.offset))
            }
        }
    }

    /// Returns the offset that a broadcasting consumer with one queue has saved on its host.
    pub(crate) fn saved_offset(self) -> Option<i64> {
        let client =
            self.node.classic().filter(|own| own.broadcasts() && own.offsets.len() == 1)?;
        client.saved_offset(*client.offsets.keys().next()?)
    }

    pub(crate) fn pool(self) -> Option<ThreadPool> {
        let class = match self.node {
            _ if self.has_ended() => return None,
            Process::Classic(own) if own.listener == ListenerKind::Orderly => {
                "ConsumeMessageOrderlyService"
            }
            Process::Classic(_) => "ConsumeMessageConcurrentlyService",
            // A `SimpleConsumer` runs on the application's threads.
            Process::Grpc(own) if matches!(own.kind, GrpcKind::Simple(_)) => return None,
            Process::Grpc(own) if own.fifo == Some(true) => "FifoConsumeService",
            Process::Grpc(_) => "StandardConsumeService",
        };
        let (threads, busy, waiting) = match self.node {
            Process::Classic(own) => (own.threads, own.busy, own.pool_waiting.len()),
            Process::Grpc(own) => (own.threads, own.busy, own.pool_waiting.len()),
        };
        Some(ThreadPool { class, threads, busy, waiting })
    }
}

/// Whether the scenario issues each receive and acknowledgement of a consumer.
pub(crate) fn is_scripted(world: &World, id: ClientId) -> bool {
    let client = world.clients.get(id.index()).and_then(Process::grpc);
    client.is_some_and(|client| client.kind == GrpcKind::Simple(SimpleMode::Scripted))
}
