//! A run at one instant, with the data that is derived from its facts.

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::processed::Processed;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::command::Label;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StoredKind};
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

/// Most facts that one search reads.
const MAX_FACTS: usize = 20_000;

pub(crate) struct Observed<'a> {
    pub session: &'a Session,
    pub index: &'a FactIndex,
    pub processed: &'a Processed,
    /// The session's state, at the time of the clock instead of that of the last event.
    pub world: World,
}

impl<'a> Observed<'a> {
    pub(crate) fn new(
        session: &'a Session,
        index: &'a FactIndex,
        processed: &'a Processed,
        now_ms: Ms,
    ) -> Self {
        let mut world = session.world().clone();
        world.wait_until(now_ms);
        Self { session, index, processed, world }
    }

    pub(super) fn now_ms(&self) -> Ms {
        self.world.now_ms()
    }

    pub(super) fn run(&self) -> Run<'_> {
        Run { world: &self.world, ..Run::of(self.session, self.index) }
    }

    pub(super) fn groups(&self) -> impl Iterator<Item = GroupId> {
        (0..self.world.shared.names.groups.len() as u16).map(GroupId)
    }

    /// Returns a message's label. Unlike its id, that is the same in a run with other actions.
    pub(super) fn label(&self, msg: MsgId) -> Label {
        self.world.shared.label(msg)
    }

    pub(super) fn client_name(&self, client: ClientId) -> &str {
        &self.world.shared.names.clients[client.index()]
    }

    pub(super) fn is_user_queue(&self, queue: MessageQueue) -> bool {
        self.world.shared.names.topics[queue.topic.index()].usage == TopicUse::User
    }

    /// Returns the newest messages, oldest first.
    pub(super) fn newest_messages(&self, count: usize) -> impl Iterator<Item = MsgId> {
        let end = self.world.shared.messages.len();
        (end.saturating_sub(count)..end).map(|index| MsgId(index as u32))
    }

    /// Returns the first facts from a time on.
    pub(super) fn facts_since(&self, since_ms: Ms) -> &'a [FactRecord] {
        let facts = self.session.facts();
        let later = &facts[facts.partition_point(|record| record.at_ms < since_ms)..];
        &later[..later.len().min(MAX_FACTS)]
    }

    /// Iterates over the latest facts, newest first.
    pub(super) fn recent_facts(&self) -> impl Iterator<Item = &'a FactRecord> {
        self.session.facts().iter().rev().take(MAX_FACTS)
    }

    /// Returns the queue of its topic in which a recent message was stored.
    pub(super) fn queue_of(&self, wanted: MsgId) -> Option<MessageQueue> {
        self.recent_facts().find_map(|record| match record.fact {
            Fact::MessageStored { kind: StoredKind::Retry | StoredKind::DeadLetter, .. } => None,
            Fact::MessageStored { msg, queue, .. } if msg == wanted => Some(queue),
            _ => None,
        })
    }
}
