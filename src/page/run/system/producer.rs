//! The state of a producer: its threads and its routes.

use std::collections::VecDeque;

use lockstep_sim::base::ids::{MessageQueue, Ms, MsgId, ProducerId, ProxyId, TopicId};
use lockstep_sim::nodes::producer::{Producer, selected_index};
use lockstep_sim::protocol::command::{Selector, SendMode};

use super::SystemState;

#[derive(Clone, Copy)]
pub(crate) struct ProducerState<'a> {
    pub id: ProducerId,
    pub is_grpc: bool,
    pub mode: SendMode,
    pub selector: Selector,
    pub thread_count: usize,
    system: SystemState<'a>,
    node: &'a Producer,
}

impl<'a> ProducerState<'a> {
    pub(super) fn new(system: SystemState<'a>, node: &'a Producer) -> Self {
        Self {
            id: node.id,
            is_grpc: node.is_grpc(&system.world.shared),
            mode: node.mode,
            selector: node.selector,
            thread_count: node.threads.len(),
            system,
            node,
        }
    }

    pub(crate) fn proxy(self) -> Option<ProxyId> {
        self.node.speaks_to(&self.system.world.shared)
    }

    /// Iterates over the cached list of queues of each topic that it has sent to.
    pub(crate) fn routes(self) -> impl Iterator<Item = (TopicId, &'a [MessageQueue])> {
        self.node.routes.iter().map(|info| (info.topic, &*info.queues))
    }

    /// Returns the time of its next poll of the name server, and their period.
    pub(crate) fn route_refresh(self) -> (Ms, Ms) {
        let grid = self.node.route_poll_grid(&self.system.world.shared);
        let next_ms = self.node.route_poll_ms.unwrap_or(grid.next_at(self.system.now_ms + 1));
        (next_ms, grid.period_ms)
    }

    /// Returns the position that its selector now gives a message, and the length of the list.
    pub(crate) fn selection(self, msg: MsgId) -> Option<(i64, usize)> {
        let shared = &self.system.world.shared;
        let message = shared.message(msg);
        let count = self.node.publish_info(message.topic)?.queues.len();
        let index =
            selected_index(self.selector, &shared.names.series[message.series.index()], count)?;
        (count > 0).then_some((index, count))
    }

    /// Returns the first message of each request of a thread that awaits its response.
    pub(crate) fn unanswered(self, thread: usize) -> Vec<MsgId> {
        let own = self.node.sending.iter().filter(|sending| usize::from(sending.thread) == thread);
        own.map(|sending| sending.msg).collect()
    }

    pub(crate) fn unsent(self, thread: usize) -> &'a VecDeque<MsgId> {
        &self.node.threads[thread].waiting
    }

    pub(crate) fn awaits_response(self, msg: MsgId) -> bool {
        self.node.sending.iter().any(|sending| self.node.is_in(sending, msg))
    }

    /// Returns the end of the local transaction that a thread is running.
    pub(crate) fn transaction_end_ms(self, thread: usize) -> Option<Ms> {
        let (_, end_ms) = self.node.local_transaction(&self.system.world.shared, thread as u8)?;
        Some(end_ms)
    }
}
