//! The properties of consumers: how they are deployed and how listeners behave.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::compact_sort::CompactSort as _;
use crate::base::ids::{ClientId, GroupId, MessageQueue, Ms};
use crate::base::work;
use crate::protocol::property::{ListenerOptions, Property, Strategy};
use crate::rules::allocate::{averagely, by_circle};
use crate::runtime::names::Names;

/// The properties that a process had when it started.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Started {
    id: Option<String>,
    strategy: Strategy,
    broadcasting: bool,
    /// The first process of its consumer group with the same client ID, if that is another one.
    same_as: Option<ClientId>,
}

/// The properties that differ from the defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Deployment {
    ids: BTreeMap<String, String>,
    strategies: BTreeMap<String, Strategy>,
    broadcasting: BTreeSet<String>,
    idempotent_since: BTreeMap<String, Ms>,
    fails_on_interrupt: BTreeSet<String>,
    listeners: BTreeMap<String, ListenerOptions>,
    started: BTreeMap<ClientId, Started>,
    first_with_id: BTreeMap<(GroupId, String), ClientId>,
}

impl Names {
    pub(crate) fn set_property(&mut self, property: Property, now_ms: Ms) {
        let all = &mut self.deployment;
        match property {
            Property::ClientId { consumer, id } => drop(all.ids.insert(consumer, id)),
            Property::Strategy { consumer, strategy } => {
                all.strategies.insert(consumer, strategy);
            }
            Property::MessageModel { group, broadcasting: true } => {
                all.broadcasting.insert(group);
            }
            Property::MessageModel { group, .. } => {
                all.broadcasting.remove(&group);
            }
            Property::Idempotent { group } => {
                all.idempotent_since.entry(group).or_insert(now_ms);
            }
            Property::OnInterrupt { group, fails: true } => {
                all.fails_on_interrupt.insert(group);
            }
            Property::OnInterrupt { group, fails: false } => {
                all.fails_on_interrupt.remove(&group);
            }
            Property::FailureRate { group, share } => {
                all.listeners.entry(group).or_default().failure_rate = share;
            }
            Property::MaxAttempts { group, attempts } => {
                all.listeners.entry(group).or_default().max_attempts = attempts.max(1);
            }
            Property::NextDelayLevel { group, level } => {
                all.listeners.entry(group).or_default().next_delay_level = level;
            }
            Property::BrokerSetting { kind, value } => self.set_broker_setting(kind, value, now_ms),
        }
    }

    /// Returns the current options of a group's listeners.
    pub fn listener_options(&self, group: GroupId) -> ListenerOptions {
        let options = self.deployment.listeners.get(&self.groups[group.index()].name);
        options.copied().unwrap_or_default()
    }

    /// Whether a group's listener calls fail when their thread is interrupted.
    pub(crate) fn fails_on_interrupt(&self, group: GroupId) -> bool {
        self.deployment.fails_on_interrupt.contains(&self.groups[group.index()].name)
    }

    /// Fixes the properties of a process that starts now.
    ///
    /// A clustering consumer has a unique client ID by default. A broadcasting consumer keeps
    /// `instanceName` DEFAULT, so it has the same ID after a restart. Source:
    /// `DefaultMQPushConsumerImpl.start`, `ClientConfig.changeInstanceNameToPID`.
    pub(crate) fn start_process(&mut self, client: ClientId, group: GroupId) {
        let (name, all) = (&self.clients[client.index()], &mut self.deployment);
        let broadcasting = all.broadcasting.contains(&self.groups[group.index()].name);
        let id = all.ids.get(name).or(broadcasting.then_some(name)).cloned();
        let first = id.clone().map(|id| *all.first_with_id.entry((group, id)).or_insert(client));
        let strategy = all.strategies.get(name).copied().unwrap_or_default();
        let same_as = first.filter(|first| *first != client);
        let started = Started { id, strategy, broadcasting, same_as };
        if started != Started::default() {
            all.started.insert(client, started);
        }
    }

    /// Returns the client ID of a process if it is fixed; None if it is unique to the process.
    pub fn fixed_client_id(&self, client: ClientId) -> Option<&str> {
        self.deployment.started.get(&client)?.id.as_deref()
    }

    /// Returns the first process of the consumer group that had this process's client ID. The
    /// broker cannot tell processes with the same identity apart.
    pub fn identity(&self, client: ClientId) -> ClientId {
        self.deployment.started.get(&client).and_then(|s| s.same_as).unwrap_or(client)
    }

    /// Returns the allocation strategy of a process.
    pub fn strategy(&self, client: ClientId) -> Strategy {
        self.deployment.started.get(&client).map(|s| s.strategy).unwrap_or_default()
    }

    /// Whether a process consumes in broadcasting mode.
    pub fn broadcasts(&self, client: ClientId) -> bool {
        self.deployment.started.get(&client).is_some_and(|s| s.broadcasting)
    }

    /// Whether the classic consumers of a group that start now consume in broadcasting mode.
    pub fn group_broadcasts(&self, group: GroupId) -> bool {
        self.deployment.broadcasting.contains(&self.groups[group.index()].name)
    }

    /// Whether a listener call of this group that ends at `at_ms` has no effect if the group has
    /// already processed its message.
    pub fn is_idempotent(&self, group: GroupId, at_ms: Ms) -> bool {
        let since = self.deployment.idempotent_since.get(&self.groups[group.index()].name);
        since.is_some_and(|since_ms| *since_ms <= at_ms)
    }

    /// Sorts the members of a group by client ID, as every client does.
    pub fn sort_members(&self, members: &mut [ClientId]) {
        members.order_by_key(|c| {
            work::step();
            let id = self.fixed_client_id(*c).unwrap_or(&self.clients[c.index()]);
            (id, self.identity(*c), *c)
        });
    }

    /// Returns the queues that a process allocates to itself from the sorted member list. It looks
    /// for the first entry with its client ID. Source: `RebalanceImpl.rebalanceByTopic`.
    pub fn share_of(
        &self,
        client: ClientId,
        members: &[ClientId],
        queues: &[MessageQueue],
    ) -> Vec<MessageQueue> {
        if self.broadcasts(client) {
            return queues.to_vec();
        }
        let own = self.identity(client);
        let index = members.iter().position(|m| self.identity(*m) == own).unwrap_or(members.len());
        match self.strategy(client) {
            Strategy::Average => averagely(queues, members.len(), index).to_vec(),
            Strategy::Circle => by_circle(queues, members.len(), index),
        }
    }

    /// Whether every process has a unique client ID, the default strategy and clustering mode.
    pub fn has_default_deployment(&self) -> bool {
        self.deployment.started.is_empty()
    }
}
