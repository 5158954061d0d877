//! The state machine that turns signals into visits.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::{Decision, Fact};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::runtime::names::{SCHEDULE_TOPIC, TopicUse, WHEEL_TOPIC};

use super::signals::{Scope, Signal};
use super::{State, Visit};

/// Returns the visits of a message, oldest first.
pub(super) fn visits(scope: Scope<'_>) -> Vec<Visit> {
    let mut machine = Machine {
        scope,
        visits: Vec::new(),
        place: None,
        holder: None,
        visible_ms: None,
        blockers: 0,
        is_sent_back: false,
    };
    let home = scope.home();
    for (index, signal) in scope.signals() {
        machine.expire(scope.run.facts[index as usize].at_ms);
        if let Some(state) = machine.read(index, signal, machine.place == home) {
            machine.enter(state, index);
        }
    }
    machine.expire(scope.run.world.now_ms());
    let undelivered = home.filter(|_| machine.is_waiting() && machine.holder.is_none());
    let filter = undelivered.and_then(|(queue, offset)| scope.filtered_by(queue, offset));
    let entered = machine.visits.last().and_then(|visit| visit.event);
    if let Some(index) = filter.filter(|i| Some(scope.run.facts[*i as usize].event) >= entered) {
        machine.enter(State::Skipped, index);
    }
    machine.visits
}

struct Machine<'a> {
    scope: Scope<'a>,
    visits: Vec<Visit>,
    /// Queue and offset of the copy that the group reads.
    place: Option<(MessageQueue, u32)>,
    /// The consumer of the latest delivery.
    holder: Option<ClientId>,
    /// End of the invisible time of a POP delivery.
    visible_ms: Option<Ms>,
    /// Number of earlier messages that block the queue.
    blockers: u32,
    /// Whether the latest delivery ended with a send-back to the broker.
    is_sent_back: bool,
}

impl Machine<'_> {
    fn is_in(&self, states: &[State]) -> bool {
        self.visits.last().is_some_and(|visit| states.contains(&visit.state))
    }

    fn is_waiting(&self) -> bool {
        self.is_in(&[State::Ready, State::Blocked])
    }

    /// Returns `to` if the current state is one of `from`.
    fn only_from(&self, from: &[State], to: State) -> Option<State> {
        self.is_in(from).then_some(to)
    }

    fn enter(&mut self, state: State, index: u32) {
        let record = self.scope.run.facts[index as usize];
        let state = if state == State::Ready && self.blockers > 0 { State::Blocked } else { state };
        // Every delivery is a visit of its own.
        if state != State::InFlight && self.is_in(&[state]) {
            return;
        }
        // A failure that finishes the message immediately is not followed by a retry.
        let is_instant_retry =
            |visit: &Visit| visit.state == State::WaitingForRetry && visit.from_ms == record.at_ms;
        if state.is_final() && self.visits.last().is_some_and(is_instant_retry) {
            self.visits.pop();
        }
        self.visits.push(Visit { state, from_ms: record.at_ms, event: Some(record.event) });
    }

    /// Ends a POP delivery whose invisible time has run out by `now_ms`.
    fn expire(&mut self, now_ms: Ms) {
        let Some(visible_ms) = self.visible_ms.take_if(|ms| *ms <= now_ms) else { return };
        if let Some(last) = self.visits.last().filter(|last| last.state == State::InFlight) {
            let from_ms = visible_ms.max(last.from_ms);
            self.visits.push(Visit { state: State::WaitingForRetry, from_ms, event: None });
        }
    }

    /// Returns the state that a signal leads to. `is_home` is false once the group reads a copy in
    /// its retry topic.
    fn read(&mut self, index: u32, signal: Signal, is_home: bool) -> Option<State> {
        match signal {
            Signal::Own => {
                let fact = *self.scope.fact(index);
                self.on_storage(fact).or_else(|| self.on_delivery(fact))
            }
            Signal::Block => {
                self.blockers += 1;
                self.is_waiting().then_some(State::Ready)
            }
            Signal::Unblock => {
                self.blockers -= 1;
                self.is_waiting().then_some(State::Ready)
            }
            Signal::Position { .. } if !is_home => None,
            Signal::Position { is_past: true } => self.is_waiting().then_some(State::Skipped),
            Signal::Position { is_past: false } => {
                self.only_from(&[State::Acknowledged, State::Skipped], State::Ready)
            }
            Signal::Died(client) => self.returned_by(client, State::Ready),
        }
    }

    /// Reads a fact about sending or storing the message.
    fn on_storage(&mut self, fact: Fact) -> Option<State> {
        match fact {
            Fact::MessageBuilt { .. } => Some(State::Initialized),
            Fact::SendFailed { .. } => self.only_from(&[State::Initialized], State::Discarded),
            // A send that timed out may still arrive.
            Fact::TransactionPrepared { .. } | Fact::MessageScheduled { .. } => {
                self.place.is_none().then_some(State::Scheduled)
            }
            Fact::TransactionEnded { decision: Decision::Rollback, .. }
            | Fact::TransactionGivenUp { .. }
            | Fact::WheelGaveUp { .. } => self.only_from(&[State::Scheduled], State::Discarded),
            Fact::MessageStored { queue, offset, .. } => {
                let is_read =
                    match self.scope.run.world.shared.names.topics[queue.topic.index()].usage {
                        TopicUse::User => self.place.is_none() || self.is_in(&[State::Discarded]),
                        TopicUse::Retry(group) | TopicUse::PopRetry(group, _) => {
                            Some(group) == self.scope.group
                        }
                        _ => false,
                    };
                is_read.then(|| {
                    self.place = Some((queue, offset));
                    State::Ready
                })
            }
            Fact::MessageDeleted { queue, offset, .. } => {
                self.is_current_copy(queue, offset).then_some(State::Deleted)
            }
            Fact::MessageLost { queue, offset, .. } => {
                self.is_current_copy(queue, offset).then_some(State::Discarded)
            }
            Fact::SentNowhere { .. } | Fact::BroadcastDropped { .. } => Some(State::Discarded),
            Fact::DeadLettered { queue, offset, .. } => {
                self.place = Some((queue, offset));
                Some(State::DeadLetter)
            }
            _ => None,
        }
    }

    fn is_current_copy(&self, queue: MessageQueue, offset: u32) -> bool {
        match self.place {
            Some(place) => place == (queue, offset),
            None => [SCHEDULE_TOPIC, WHEEL_TOPIC].contains(&queue.topic),
        }
    }

    /// Reads a fact about a delivery to the group.
    fn on_delivery(&mut self, fact: Fact) -> Option<State> {
        match fact {
            Fact::HandlingStarted { client, .. } if self.scope.is_classic(client) => {
                (self.holder, self.is_sent_back) = (Some(client), false);
                Some(State::InFlight)
            }
            // A FIFO push consumer retries locally, while the message stays invisible.
            Fact::HandlingStarted { .. } if self.visible_ms.is_some() => {
                self.only_from(&[State::WaitingForRetry], State::InFlight)
            }
            Fact::Pop(PopFact::Popped { until_ms, .. }) => {
                self.visible_ms = Some(until_ms);
                Some(State::InFlight)
            }
            Fact::Pop(PopFact::Received { client, .. }) => {
                self.holder = Some(client);
                None
            }
            Fact::Pop(
                PopFact::InvisibleChanged { until_ms, .. } | PopFact::Renewed { until_ms, .. },
            ) => {
                self.visible_ms = Some(until_ms);
                None
            }
            Fact::Pop(PopFact::FilteredOnReceive { .. }) => Some(State::Skipped),
            Fact::HandlingEnded { outcome: Outcome::Success, .. } => None,
            Fact::HandlingEnded { client, .. }
            | Fact::QueueSuspended { client, .. }
            | Fact::ConsumeTimedOut { client, .. } => {
                self.returned_by(client, State::WaitingForRetry)
            }
            Fact::ResultDiscarded { client, .. } if self.scope.is_classic(client) => {
                self.returned_by(client, State::Ready)
            }
            Fact::MessageScheduled { .. } if self.is_in(&[State::WaitingForRetry]) => {
                self.is_sent_back = true;
                None
            }
            // Consumers also acknowledge a message that they have sent back or dead-lettered.
            Fact::MessageAcknowledged { .. }
                if !self.is_sent_back && !self.is_in(&[State::DeadLetter]) =>
            {
                Some(State::Acknowledged)
            }
            _ => None,
        }
    }

    /// Returns `to` if the message is in flight at this consumer.
    fn returned_by(&self, client: ClientId, to: State) -> Option<State> {
        self.only_from(&[State::InFlight], to).filter(|_| self.holder == Some(client))
    }
}
