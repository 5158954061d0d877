//! Sequences of messages that a gRPC consumer handles serially. A push consumer of an
//! ordered group uses one sequence per received batch or, with the FIFO accelerator or the `documents`
//! model, one per message group in the batch. In an unordered group each message is its own sequence.

use std::collections::VecDeque;
use std::rc::Rc;

use super::{Closing, GrpcClient, Pending};
use crate::base::ids::{Ms, SeriesId};
use crate::base::listener::Outcome;
use crate::model::Blocking;
use crate::protocol::fact::Fact;
use crate::protocol::pop::{ActKind, GrpcKind, PopFact};
use crate::protocol::pop_packet::{Act, Delivery, GrpcCode, Handle, PopPacket};
use crate::protocol::pop_timer::GrpcTimer;
use crate::runtime::shared::Shared;

/// State of a sequence's first message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SequenceState {
    /// Waiting for a thread.
    Ready,
    /// A listener call runs, or is about to begin.
    Calling,
    /// Waiting for its next attempt.
    BackOff {
        /// Time of the next attempt.
        until_ms: Ms,
    },
    /// A request to the proxy is pending.
    Acting {
        /// The requested action.
        act: Act,
    },
    /// The request failed and will be retried.
    ActAgain {
        /// The requested action.
        act: Act,
        /// Time of the retry.
        at_ms: Ms,
    },
}

/// A sequence of messages that are handled serially.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sequence {
    /// Number at its client.
    pub number: u32,
    /// The receive loop that its messages came from.
    pub receive: u32,
    /// Unfinished messages, the current one first.
    pub messages: VecDeque<Delivery>,
    /// Attempt of the first one, from 1.
    pub attempt: u32,
    /// State of the first one.
    pub state: SequenceState,
}

/// A listener call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct GrpcCall {
    /// Number at its client.
    pub number: u32,
    /// Its sequence.
    pub sequence: u32,
    /// The message.
    pub delivery: Delivery,
    /// Attempt.
    pub attempt: u32,
    /// False until the call has begun.
    pub running: bool,
    /// Start time.
    pub since_ms: Ms,
    /// End time.
    pub until_ms: Ms,
    /// The result that it will return.
    pub outcome: Outcome,
}

fn kind_of(act: Act) -> ActKind {
    match act {
        Act::Ack => ActKind::Ack,
        Act::Change(_) => ActKind::Change,
        Act::Dead => ActKind::DeadLetter,
    }
}

impl GrpcClient {
    /// Makes sequences of a received batch and starts them.
    pub(super) fn consume(&mut self, shared: &mut Shared, receive: u32, batch: &[Delivery]) {
        let fifo = self.fifo == Some(true);
        let by_group = self.accelerator || shared.model.blocking == Blocking::MessageGroup;
        let mut split: Vec<(Option<SeriesId>, VecDeque<Delivery>)> = Vec::new();
        for (index, delivery) in batch.iter().enumerate() {
            let group = shared.message_group(delivery.handle.msg);
            let found = match (self.is_push(), fifo, by_group) {
                (true, false, _) => index,
                (true, true, true) => {
                    split.iter().position(|(g, _)| *g == group).unwrap_or(split.len())
                }
                _ => 0,
            };
            if found >= split.len() {
                split.push((group, VecDeque::new()));
            }
            let last = split.len() - 1;
            split[found.min(last)].1.push_back(*delivery);
        }
        for (_, messages) in split {
            let number = self.next_number();
            let attempt = messages.front().map_or(1, Delivery::attempt);
            self.sequences.push(Sequence {
                number,
                receive,
                messages,
                attempt,
                state: SequenceState::Ready,
            });
            self.execute(shared, number);
        }
    }

    fn sequence(&mut self, number: u32) -> Option<&mut Sequence> {
        self.sequences.iter_mut().find(|sequence| sequence.number == number)
    }

    /// Takes a thread for the first message of a sequence, or queues the sequence.
    fn execute(&mut self, shared: &mut Shared, number: u32) {
        if matches!(self.closing, Some(Closing::Threads | Closing::Pause)) {
            return;
        }
        if let Some(sequence) = self.sequence(number) {
            sequence.state = SequenceState::Ready;
        }
        if self.busy >= self.threads || !self.pool_waiting.is_empty() {
            self.pool_waiting.push_back(number);
            return;
        }
        self.busy += 1;
        self.begin_call(shared, number);
    }

    fn release_thread(&mut self, shared: &mut Shared) {
        self.busy = self.busy.saturating_sub(1);
        if self.busy < self.threads
            && let Some(number) = self.pool_waiting.pop_front()
        {
            self.busy += 1;
            self.begin_call(shared, number);
        }
    }

    fn begin_call(&mut self, shared: &mut Shared, sequence_number: u32) {
        let number = self.next_number();
        let now_ms = shared.now_ms;
        let Some(sequence) = self.sequence(sequence_number) else {
            return self.release_thread(shared);
        };
        let Some(delivery) = sequence.messages.front().copied() else {
            return self.release_thread(shared);
        };
        sequence.state = SequenceState::Calling;
        let attempt = sequence.attempt;
        self.calls.push(GrpcCall {
            number,
            sequence: sequence_number,
            delivery,
            attempt,
            running: false,
            since_ms: now_ms,
            until_ms: now_ms,
            outcome: Outcome::Success,
        });
        shared.after(0, self.timer(GrpcTimer::ListenerStart(number)));
    }

    pub(super) fn on_listener_start(&mut self, shared: &mut Shared, number: u32) {
        let (group, client) = (self.group, self.id);
        let Some(call) = self.calls.iter_mut().find(|c| c.number == number) else { return };
        let Handle { queue, offset, msg, .. } = call.delivery.handle;
        let attempt = call.attempt;
        let (outcome, handle_ms) = shared.listener_result(group, client, msg, attempt);
        let outcome = shared.with_random_failure(outcome, (group, msg, attempt, 0));
        call.running = true;
        call.since_ms = shared.now_ms;
        call.until_ms = shared.now_ms + handle_ms;
        call.outcome = outcome;
        let offset = offset as u32;
        shared.fact(Fact::HandlingStarted { client, queue, offset, msg, attempt });
        shared.after(handle_ms, self.timer(GrpcTimer::ListenerEnd(number)));
    }

    pub(super) fn on_listener_end(&mut self, shared: &mut Shared, number: u32) {
        let Some(index) = self.calls.iter().position(|c| c.number == number) else { return };
        let call = self.calls.remove(index);
        let Handle { queue, offset, msg, .. } = call.delivery.handle;
        let (client, offset, outcome) = (self.id, offset as u32, call.outcome);
        shared.fact(Fact::HandlingEnded { client, queue, offset, msg, outcome });
        if !self.is_running() {
            return shared.fact(Fact::ResultDiscarded { client, queue, offset, msg });
        }
        self.release_thread(shared);
        match self.kind {
            GrpcKind::Push => self.after_push_call(shared, &call),
            GrpcKind::Simple(_) => self.after_simple_call(shared, &call),
        }
        self.after_calls(shared);
    }

    /// A listener of a push consumer returned (`eraseFifoMessage`, `eraseMessage`).
    fn after_push_call(&mut self, shared: &mut Shared, call: &GrpcCall) {
        if matches!(call.outcome, Outcome::Success | Outcome::Commit) {
            return self.act(shared, call.sequence, Act::Ack);
        }
        let Some(settings) = self.settings.clone() else { return };
        let wait_ms = settings.backoff.policy().next_attempt_delay_ms(call.attempt);
        let next_ms = shared.now_ms + wait_ms;
        let Handle { queue, msg, .. } = call.delivery.handle;
        let (client, attempt) = (self.id, call.attempt.min(u32::from(u16::MAX)) as u16);
        if self.fifo != Some(true) {
            shared.fact(Fact::Pop(PopFact::AttemptFailed { client, queue, msg, attempt, next_ms }));
            return self.act(shared, call.sequence, Act::Change(wait_ms));
        }
        if call.attempt >= settings.max_attempts {
            shared.fact(Fact::Pop(PopFact::ForwardedToDeadLetter { client, msg, attempt }));
            return self.act(shared, call.sequence, Act::Dead);
        }
        shared.fact(Fact::Pop(PopFact::AttemptFailed { client, queue, msg, attempt, next_ms }));
        if let Some(sequence) = self.sequence(call.sequence) {
            sequence.attempt += 1;
            sequence.state = SequenceState::BackOff { until_ms: next_ms };
            shared.at(next_ms, self.timer(GrpcTimer::Sequence(call.sequence)));
        }
    }

    /// Sends an action on a sequence's first message to the proxy.
    pub(super) fn act(&mut self, shared: &mut Shared, number: u32, act: Act) {
        let Some(sequence) = self.sequence(number) else { return };
        let Some(delivery) = sequence.messages.front().copied() else { return };
        sequence.state = SequenceState::Acting { act };
        let (group, handle) = (self.group, delivery.handle);
        let limit_ms = shared.model.grpc_request_timeout_ms;
        self.send_request(shared, limit_ms, Pending::Sequence { number }, |rpc| PopPacket::Act {
            rpc,
            group,
            handle: Some(Rc::new(handle)),
            act,
        });
    }

    pub(super) fn on_sequence_acted(
        &mut self,
        shared: &mut Shared,
        number: u32,
        result: Result<Rc<Handle>, GrpcCode>,
    ) {
        let push = self.is_push();
        let Some(sequence) = self.sequence(number) else { return };
        let SequenceState::Acting { act } = sequence.state else { return };
        let Some(delivery) = sequence.messages.front().copied() else { return };
        let (client, msg) = (self.id, delivery.handle.msg);
        match result {
            Ok(_) => {
                let Handle { queue, offset, .. } = delivery.handle;
                if act == Act::Ack {
                    let offset = offset as u32;
                    shared.fact(Fact::MessageAcknowledged { client, queue, offset, msg });
                }
            }
            Err(code) => {
                let lost = code == GrpcCode::InvalidReceiptHandle && act != Act::Dead;
                let again_ms = shared.now_ms + shared.model.grpc_ack_backoff_ms;
                let next_ms = (push && !lost).then_some(again_ms);
                let (kind, code) = (kind_of(act), Some(code));
                shared.fact(Fact::Pop(PopFact::ActFailed {
                    client,
                    msg,
                    act: kind,
                    code,
                    next_ms,
                }));
                if let Some(at_ms) = next_ms {
                    if let Some(sequence) = self.sequence(number) {
                        sequence.state = SequenceState::ActAgain { act, at_ms };
                    }
                    return shared.at(at_ms, self.timer(GrpcTimer::Sequence(number)));
                }
            }
        }
        self.next_of_sequence(shared, number);
    }

    /// Finishes a sequence's first message, then starts the next one or ends the sequence.
    pub(super) fn next_of_sequence(&mut self, shared: &mut Shared, number: u32) {
        let Some(index) = self.sequences.iter().position(|sequence| sequence.number == number)
        else {
            return;
        };
        let sequence = &mut self.sequences[index];
        let done = sequence.messages.pop_front();
        let receive = sequence.receive;
        let next = sequence.messages.front().copied();
        if let Some(next) = next {
            sequence.attempt = next.attempt();
        } else {
            self.sequences.remove(index);
        }
        if let Some(done) = done {
            self.evict(receive, &done);
        }
        match next {
            Some(_) => self.execute(shared, number),
            None if !self.is_push() => self.simple_turn(shared, receive),
            None => {}
        }
    }

    /// Removes the messages after a sequence's first that match `left`, without acknowledging them.
    pub(super) fn drop_following(&mut self, number: u32, left: impl Fn(&Delivery) -> bool) {
        if let Some(sequence) = self.sequence(number) {
            let first = sequence.messages.pop_front();
            sequence.messages.retain(|d| !left(d));
            sequence.messages.extend(first);
            sequence.messages.rotate_right(1.min(sequence.messages.len()));
        }
    }

    pub(super) fn on_sequence_timer(&mut self, shared: &mut Shared, number: u32) {
        let now_ms = shared.now_ms;
        match self.sequence(number).map(|sequence| sequence.state) {
            Some(SequenceState::BackOff { until_ms }) if until_ms <= now_ms => {
                self.execute(shared, number);
            }
            Some(SequenceState::ActAgain { act, at_ms }) if at_ms <= now_ms => {
                if act == Act::Dead {
                    let sequence = self.sequence(number);
                    let head =
                        sequence.and_then(|l| Some((l.messages.front()?.handle.msg, l.attempt)));
                    if let Some((msg, attempt)) = head {
                        let (client, attempt) = (self.id, attempt.min(u32::from(u16::MAX)) as u16);
                        shared.fact(Fact::Pop(PopFact::ForwardedToDeadLetter {
                            client,
                            msg,
                            attempt,
                        }));
                    }
                }
                self.act(shared, number, act);
            }
            _ => {}
        }
    }
}
