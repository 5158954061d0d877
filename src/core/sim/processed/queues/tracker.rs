//! Translates facts into the progress of one reader in each of its queues.

use std::collections::BTreeMap;

use crate::base::ids::{BrokerId, ClientId, MessageQueue, Ms, MsgId};
use crate::base::listener::{ListenerKind, Outcome};
use crate::protocol::command::GroupSetting;
use crate::protocol::fact::{Fact, StopKind};
use crate::protocol::pop::{AckResult, PopFact};
use crate::runtime::names::Group;
use crate::world::World;

use super::state::{Call, Consumers, QueueState, Step};
use super::{BLOCKING_MS, LONG_STALL_MS};
use crate::processed::feed::{is_scripted, retry_group};

/// The position of a fact in its run.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// Its index.
    pub fact: u32,
    /// Its event.
    pub event: u32,
    /// Its time, in ms.
    pub at_ms: Ms,
}

/// The settings of a consumer group on which its stalls depend.
#[derive(Clone, Copy, Debug)]
pub(super) struct Settings {
    listener: ListenerKind,
    is_fifo: bool,
    handle_ms: (Ms, Ms),
}

impl Settings {
    pub(super) fn of(group: &Group) -> Self {
        Self { listener: group.listener, is_fifo: group.pop.orderly, handle_ms: group.handle_ms }
    }

    pub(super) fn change(&mut self, group: &Group, setting: &GroupSetting) {
        let mut group = group.clone();
        group.listener = self.listener;
        group.pop.orderly = self.is_fifo;
        group.handle_ms = self.handle_ms;

        group.set(setting);
        *self = Self::of(&group);
    }
}

/// The queues of one consumer group, or of one broadcasting consumer.
#[derive(Clone, Debug, Default)]
pub struct Queues {
    /// The progress in each queue.
    pub states: BTreeMap<MessageQueue, QueueState>,
    pub(super) totals: Vec<Step>,
    /// The messages without an outcome, each with its queue unless it is on its way to a retry queue.
    places: BTreeMap<MsgId, Option<MessageQueue>>,
    consumers: Consumers,
    /// The queues that the current fact has changed.
    changed: Vec<MessageQueue>,
}

impl Queues {
    /// Returns the time since which the reader has been expected to consume.
    pub fn active_since_ms(&self) -> Option<Ms> {
        let Consumers { since_ms, are_active, has_automatic, .. } = self.consumers;
        since_ms.filter(|_| are_active && has_automatic)
    }

    pub(super) fn state(&mut self, queue: MessageQueue) -> &mut QueueState {
        if self.changed.last() != Some(&queue) {
            self.changed.push(queue);
        }
        self.states.entry(queue).or_default()
    }

    fn all_states(&mut self) -> impl Iterator<Item = &mut QueueState> {
        self.changed.extend(self.states.keys());
        self.states.values_mut()
    }

    /// Adds a message to the lag.
    pub(crate) fn admit(&mut self, now: Moment, msg: MsgId, copy: Option<(MessageQueue, u32)>) {
        self.places.entry(msg).or_default();
        if let Some((queue, offset)) = copy {
            self.relocate(msg, Some(queue));
            self.state(queue).add(msg, offset, now.at_ms);
        }
    }

    /// Removes a message from the lag. One that was processed is unfinished until it is acknowledged.
    pub(crate) fn release(&mut self, now: Moment, msg: MsgId, is_processed: bool) {
        let Some(Some(queue)) = self.places.remove(&msg) else { return };
        let state = self.state(queue);
        state.lag -= 1;
        if !is_processed {
            state.finish(now, msg);
        }
    }

    fn relocate(&mut self, msg: MsgId, to: Option<MessageQueue>) {
        let Some(place) = self.places.get_mut(&msg) else { return };
        if let Some(queue) = std::mem::replace(place, to) {
            self.state(queue).lag -= 1;
        }
        if let Some(queue) = to {
            self.state(queue).lag += 1;
        }
    }

    /// Finishes a message that has left its queue for a retry queue or the dead-letter queue.
    fn set_aside(&mut self, now: Moment, msg: MsgId) {
        for (queue, state) in &mut self.states {
            if state.unfinished.contains_key(&msg) {
                state.end_call(now, msg);
                state.finish(now, msg);
                self.changed.push(*queue);
            }
        }
    }

    /// Brings the logs up to date after a fact.
    pub(crate) fn settle(&mut self, now: Moment, stopped_brokers: &[BrokerId]) {
        Step::record(&mut self.totals, now, self.places.len() as u32, false);
        for queue in self.changed.drain(..) {
            if let Some(state) = self.states.get_mut(&queue) {
                state.settle(now, &self.consumers, stopped_brokers.contains(&queue.broker));
            }
        }
    }

    /// Reads a fact that concerns the reader. `group` has the settings of that time.
    pub(super) fn observe(&mut self, world: &World, group: Settings, now: Moment, fact: Fact) {
        match fact {
            // The late ack of a scripted consumer takes nothing from the message's present holder.
            Fact::HandlingStarted { client, queue, msg, .. }
            | Fact::MessageAcknowledged { client, queue, msg, .. }
                if is_scripted(world, client)
                    && self
                        .states
                        .get(&queue)
                        .is_some_and(|state| state.is_taken_over(client, msg)) => {}
            Fact::HandlingStarted { client, queue, offset, msg, .. } => {
                let limit_ms = (group.handle_ms.1 + 1).clamp(LONG_STALL_MS, BLOCKING_MS);
                let slow_ms = is_ordered(world, group, client).then_some(now.at_ms + limit_ms);

                let state = self.state(queue);
                state.begin_call(now, Call { client, msg, slow_ms });
                if retry_group(world, queue).is_none() {
                    state.add(msg, offset, now.at_ms);
                }
            }
            Fact::HandlingEnded { client, queue, msg, outcome, .. } => {
                let state = self.state(queue);
                // A successor's call for the same message goes on.
                if state.is_taken_over(client, msg) {
                    return;
                }

                state.end_call(now, msg);
                if matches!(outcome, Outcome::Success | Outcome::Commit) {
                    return;
                }
                if is_grpc(world, client) && !group.is_fifo {
                    // The retry comes from the retry topic.
                    state.finish(now, msg);
                } else {
                    state.fail(now, msg);
                }
            }
            Fact::MessageAcknowledged { queue, msg, .. } => {
                let state = self.state(queue);
                state.end_call(now, msg);
                state.finish(now, msg);
            }
            Fact::QueueSuspended { queue, until_ms, .. } => self.state(queue).advance(until_ms),
            Fact::MessageScheduled { msg, .. } | Fact::SentBack { msg, .. } => {
                self.set_aside(now, msg);
                self.relocate(msg, None);
            }
            Fact::DeadLettered { msg, .. }
            | Fact::SentNowhere { msg, .. }
            | Fact::BroadcastDropped { msg, .. } => self.set_aside(now, msg),
            Fact::MessageStored { msg, queue, .. } if retry_group(world, queue).is_some() => {
                self.set_aside(now, msg);
                self.relocate(msg, Some(queue));
            }
            Fact::MessageLost { msg, queue, .. } => self.state(queue).interrupt(now, msg),
            Fact::MessageDeleted { msg, queue, .. } => self.state(queue).pass_wait_on(now, msg),
            Fact::OffsetReset { queue, .. } => {
                let state = self.state(queue);
                if let Some(&first) = state.unfinished.keys().next() {
                    state.interrupt(now, first);
                }
                state.advance(now.at_ms);
            }
            Fact::OffsetCommitted { queue, offset, .. } => self.pass(now, queue, offset),
            Fact::QueueAdded { client, queue, .. } => {
                let state = self.state(queue);
                state.owners.push(client);
                state.has_had_owner = true;
            }
            Fact::QueueDropped { client, queue, .. } | Fact::QueueRemoved { client, queue, .. } => {
                self.state(queue).owners.retain(|owner| *owner != client)
            }
            Fact::BrokerStopped { .. } | Fact::BrokerStarted { .. } => {
                self.changed.extend(self.states.keys())
            }
            Fact::ConsumerStarted { client } => self.on_started(world, now, client),
            Fact::ConsumerStopped { client, how } => self.on_stopped(now, client, how),
            Fact::ConsumerResumed { client } => self.on_resumed(now, client),
            Fact::Pop(fact) => self.observe_pop(world, group, now, fact),
            _ => {}
        }
    }

    fn observe_pop(&mut self, world: &World, group: Settings, now: Moment, fact: PopFact) {
        match fact {
            PopFact::Popped { queue, msg, .. } if group.is_fifo => {
                let has_automatic = self.consumers.has_automatic;
                if let Some(message) = self.state(queue).unfinished.get_mut(&msg) {
                    // Nothing waits for a scripted consumer before it asks.
                    if !has_automatic && message.popped_ms.is_none() {
                        message.since_ms = now.at_ms;
                    }
                    message.popped_ms = Some(now.at_ms);
                    message.receiver = None;
                }
            }
            PopFact::Received { client, queue, msg, .. } => {
                let state = self.state(queue);
                if let Some(message) = state.unfinished.get_mut(&msg).filter(|_| group.is_fifo) {
                    message.receiver = Some(client);
                }
                if is_scripted(world, client) {
                    state.begin_call(now, Call { client, msg, slow_ms: None });
                }
            }
            PopFact::AttemptFailed { queue, next_ms, .. } => self.state(queue).advance(next_ms),
            // The response may never reach the consumer.
            PopFact::Acked { queue, msg, result: AckResult::Noted | AckResult::Below, .. } => {
                self.state(queue).finish(now, msg)
            }
            _ => {}
        }
    }

    /// Finishes the processed messages that the consumer offset has passed without their acks.
    fn pass(&mut self, now: Moment, queue: MessageQueue, offset: u32) {
        let Some(state) = self.states.get_mut(&queue) else { return };
        while let Some((&msg, first)) = state.unfinished.first_key_value() {
            if first.offset >= offset || self.places.contains_key(&msg) {
                break;
            }
            state.finish(now, msg);
        }
        self.changed.push(queue);
    }

    fn set_active(&mut self, now: Moment, are_active: bool) {
        if self.consumers.are_active != are_active {
            self.all_states().for_each(|state| state.end_idle(now, None));
            self.consumers.are_active = are_active;
            self.consumers.since_ms = Some(now.at_ms);
        }
    }

    fn on_started(&mut self, world: &World, now: Moment, client: ClientId) {
        self.consumers.working.push(client);
        self.consumers.has_grpc |= is_grpc(world, client);
        self.consumers.has_automatic |= !is_scripted(world, client);
        self.changed.extend(self.states.keys());
        self.set_active(now, true);
    }

    fn on_stopped(&mut self, now: Moment, client: ClientId, how: StopKind) {
        let Consumers { working, hung, .. } = &mut self.consumers;
        working.retain(|other| *other != client);
        hung.retain(|other| *other != client);
        if how == StopKind::Hang {
            hung.push(client);
        }
        if how == StopKind::Clean && working.is_empty() && hung.is_empty() {
            self.set_active(now, false);
        }

        for state in self.all_states() {
            while let Some(&call) = state.running.iter().find(|call| call.client == client) {
                state.end_call(now, call.msg);
                if how == StopKind::Hang {
                    // Its consumer is the obstacle, however long the call seems to take.
                    state.suspended.push(Call { slow_ms: None, ..call });
                }
            }
        }
    }

    fn on_resumed(&mut self, now: Moment, client: ClientId) {
        self.consumers.hung.retain(|other| *other != client);
        self.consumers.working.push(client);

        for state in self.all_states() {
            let own: Vec<_> =
                state.suspended.extract_if(.., |call| call.client == client).collect();
            for call in own {
                let is_taken_over = state.running.iter().any(|other| other.msg == call.msg);
                if state.unfinished.contains_key(&call.msg) && !is_taken_over {
                    state.begin_call(now, call);
                }
            }
        }
    }
}

fn is_grpc(world: &World, client: ClientId) -> bool {
    world.clients[client.index()].grpc().is_some()
}

fn is_ordered(world: &World, group: Settings, client: ClientId) -> bool {
    if is_grpc(world, client) { group.is_fifo } else { group.listener == ListenerKind::Orderly }
}
