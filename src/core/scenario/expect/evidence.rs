//! The run data that conditions are evaluated against, and filtered queries over its facts.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::code::Code;
use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::monitor::invariants::Violation;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

use crate::syntax::condition::{Filter, QueueName};
use crate::syntax::events::{MessageEvent, Reason};
use crate::syntax::parse_values::send_status_code;
use crate::syntax::span::Name;

/// A read-only view of a run, for evaluating conditions.
#[derive(Clone, Copy)]
pub struct Evidence<'a> {
    /// All facts so far, in order.
    pub facts: &'a [FactRecord],
    /// Guarantee violations so far.
    pub violations: &'a [Violation],
    /// Simulation state, used to look up names and messages.
    pub world: &'a World,
    /// Current simulation time, in ms.
    pub now_ms: Ms,
    /// Whether the run has ended.
    pub ended: bool,
    pub(crate) session: &'a Session,
}

/// The attributes of an event that a filter can match.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct EventAttributes {
    pub queue: Option<MessageQueue>,
    pub client: Option<ClientId>,
    pub group: Option<GroupId>,
    pub offset: Option<u32>,
    pub attempt: Option<u32>,
    pub level: Option<u8>,
    pub reason: Option<Reason>,
    pub code: Option<i64>,
    pub until_ms: Option<Ms>,
}

impl<'a> Evidence<'a> {
    /// Creates a view of a session whose current time is `now_ms`.
    pub fn of(session: &'a Session, now_ms: Ms, ended: bool) -> Self {
        Self {
            facts: session.facts(),
            violations: session.violations(),
            world: session.world(),
            now_ms,
            ended,
            session,
        }
    }

    /// Whether all events at `at_ms` have been processed.
    pub(super) fn past(&self, at_ms: Ms) -> bool {
        self.ended || self.now_ms > at_ms
    }

    /// Returns the consumer group of a consumer process.
    pub(super) fn group_of(&self, client: ClientId) -> Option<GroupId> {
        self.world.clients.get(client.index()).map(|c| c.group())
    }

    /// Returns the fact index and message of every occurrence of `event` that matches the filter.
    pub(super) fn occurrences(&self, event: MessageEvent, filter: &Filter) -> Vec<(usize, MsgId)> {
        self.occurrences_among(0..self.facts.len(), event, filter)
    }

    /// Like [`Self::occurrences`], among facts that include all events of their messages.
    pub(super) fn occurrences_among(
        &self,
        indices: impl Iterator<Item = usize>,
        event: MessageEvent,
        filter: &Filter,
    ) -> Vec<(usize, MsgId)> {
        let filter = self.resolve(filter);
        let mut attempts: BTreeMap<(ClientId, MsgId), u32> = BTreeMap::new();
        let (mut found, mut processed) = (Vec::new(), BTreeSet::new());
        for index in indices {
            let record = &self.facts[index];
            if let Fact::HandlingStarted { client, msg, attempt, .. } = record.fact {
                attempts.insert((client, msg), attempt);
            }
            let Some((what, msg, mut of)) = self.message_event(&record.fact) else { continue };
            if what != event {
                continue;
            }
            if let Fact::SendCompleted { status, .. } = record.fact {
                of.code = status.map_or(Some(0), |status| send_status_code(status.code()));
            }
            if let (MessageEvent::Handled, Some(client), Some(group)) = (what, of.client, of.group)
            {
                let names = &self.world.shared.names;
                let reader = (group, names.broadcasts(client).then(|| names.identity(client)));
                // Only a group that becomes idempotent needs to be remembered.
                let message = self.world.shared.message(msg);
                let key = (reader, message.topic, message.series, message.number);
                let is_repeat = names.is_idempotent(group, Ms::MAX) && !processed.insert(key);
                if is_repeat && names.is_idempotent(group, record.at_ms) {
                    continue;
                }
            }
            if let (Some(client), None) = (of.client, of.attempt) {
                of.attempt = attempts.get(&(client, msg)).copied();
            }
            if let Fact::MessageStored { queue, .. } = record.fact {
                let own = self.world.shared.message(msg).topic == queue.topic;
                if !own && filter.queue.is_none() {
                    continue;
                }
            }
            if self.passes(&filter, &of) {
                found.push((index, msg));
            }
        }
        found
    }
}

/// A filter with names resolved to ids. A name that does not exist (yet) matches nothing.
pub(super) struct ResolvedFilter<'f> {
    pub queue: Option<Option<MessageQueue>>,
    group: Option<Option<GroupId>>,
    client: Option<&'f str>,
    offset: Option<u32>,
    attempt: Option<u32>,
    broker: Option<Option<BrokerId>>,
    level: Option<u8>,
    reason: Option<Reason>,
    code: Option<i64>,
    until_ms: Option<Ms>,
}

impl Evidence<'_> {
    pub(super) fn resolve<'f>(&self, filter: &'f Filter) -> ResolvedFilter<'f> {
        ResolvedFilter {
            queue: filter.queue.as_ref().map(|queue| self.queue_named(queue)),
            group: filter.group.as_ref().map(|group| self.group_named(group)),
            client: filter.client.as_ref().map(|name| name.value.as_str()),
            offset: filter.offset,
            attempt: filter.attempt,
            broker: filter.broker.as_ref().map(|b| self.world.shared.names.broker(&b.value)),
            level: filter.level,
            reason: filter.reason,
            code: filter.code,
            until_ms: filter.until_ms,
        }
    }

    pub(super) fn passes(&self, wanted: &ResolvedFilter<'_>, of: &EventAttributes) -> bool {
        fn is<T: PartialEq>(wanted: Option<T>, found: Option<T>) -> bool {
            wanted.is_none() || wanted == found
        }
        let client = |name: &str| of.client.is_some_and(|c| self.is_client(c, name));
        wanted.queue.is_none_or(|queue| queue.is_some() && queue == of.queue)
            && wanted.group.is_none_or(|group| group.is_some() && group == of.group)
            && wanted.client.is_none_or(client)
            && is(wanted.offset, of.offset)
            && is(wanted.attempt, of.attempt)
            && is(wanted.level, of.level)
            && is(wanted.reason, of.reason)
            && is(wanted.code, of.code)
            && is(wanted.until_ms, of.until_ms)
            && wanted.broker.is_none_or(|b| b.is_some() && b == of.queue.map(|q| q.broker))
    }

    /// Whether a consumer process has this name. A restart creates a new process with the same
    /// name.
    pub(super) fn is_client(&self, client: ClientId, name: &str) -> bool {
        self.world.shared.names.clients.get(client.index()).is_some_and(|n| n == name)
    }

    /// Resolves a queue name, defaulting to the first broker.
    pub(super) fn queue_named(&self, queue: &QueueName) -> Option<MessageQueue> {
        let names = &self.world.shared.names;
        let topic = names.topic(&queue.topic.as_ref()?.value)?;
        let broker = match &queue.broker {
            Some(broker) => names.broker(&broker.value)?,
            None => BrokerId(0),
        };
        Some(MessageQueue { topic, broker, id: queue.id.value })
    }

    /// Whether a node has this name.
    pub(super) fn is_party(&self, party: Party, name: &str) -> bool {
        self.world.shared.names.party_name(party) == name
    }

    pub(super) fn group_named(&self, group: &Name) -> Option<GroupId> {
        self.world.shared.names.group(&group.value)
    }
}
