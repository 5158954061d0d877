//! Consume threads and listener calls of a consumer process.

use super::Client;
use crate::base::ids::{MessageQueue, Ms};
use crate::base::listener::Outcome;
use crate::nodes::consumer::status::Status;
use crate::protocol::event::{Cached, ClientTimer};
use crate::protocol::fact::Fact;
use crate::runtime::shared::Shared;

/// A task that waits for a thread.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum PoolTask {
    /// The consume task of a queue (orderly).
    Orderly(MessageQueue, u32),
    /// A batch (concurrent).
    Concurrent(MessageQueue, u32, Vec<Cached>),
}

/// A listener call.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Call {
    /// Number at its client.
    pub number: u32,
    /// The queue.
    pub queue: MessageQueue,
    /// Number of the queue's entry.
    pub serial: u32,
    /// The messages, in order.
    pub batch: Vec<Cached>,
    /// False until the call has begun.
    pub running: bool,
    /// Start time.
    pub since_ms: Ms,
    /// Start time adjusted for later changes of the client's clock; used for the consume time-out.
    pub seen_ms: Ms,
    /// End time.
    pub until_ms: Ms,
    /// The result that it will return.
    pub outcome: Outcome,
}

impl Client {
    /// Takes a thread for a task, or queues the task.
    pub(super) fn execute(&mut self, shared: &mut Shared, task: PoolTask) {
        if self.busy >= self.threads || !self.pool_waiting.is_empty() {
            self.pool_waiting.push_back(task);
            return;
        }
        self.busy += 1;
        self.run_task(shared, task);
    }

    fn run_task(&mut self, shared: &mut Shared, task: PoolTask) {
        match task {
            PoolTask::Orderly(queue, serial) => self.run_orderly(shared, queue, serial),
            PoolTask::Concurrent(queue, serial, batch) => {
                self.begin_call(shared, queue, serial, batch);
            }
        }
    }

    /// Releases a thread to the next waiting task.
    pub(super) fn release_thread(&mut self, shared: &mut Shared) {
        self.busy = self.busy.saturating_sub(1);
        if self.busy < self.threads
            && let Some(task) = self.pool_waiting.pop_front()
        {
            self.busy += 1;
            self.run_task(shared, task);
        }
        self.after_task(shared);
    }

    /// Prepares a listener call, which starts in a separate event with the same timestamp.
    pub(super) fn begin_call(
        &mut self,
        shared: &mut Shared,
        queue: MessageQueue,
        serial: u32,
        batch: Vec<Cached>,
    ) {
        self.call_numbers += 1;
        let number = self.call_numbers;
        let now_ms = shared.now_ms;
        self.calls.push(Call {
            number,
            queue,
            serial,
            batch,
            running: false,
            since_ms: now_ms,
            seen_ms: now_ms,
            until_ms: now_ms,
            outcome: Outcome::Success,
        });
        shared.after(0, self.timer(ClientTimer::ListenerStart { call: number }));
    }

    pub(super) fn on_listener_start(&mut self, shared: &mut Shared, number: u32) {
        let Some(index) = self.calls.iter().position(|c| c.number == number) else { return };
        let (queue, serial) = (self.calls[index].queue, self.calls[index].serial);
        let alive = self.entry(queue, serial).is_some_and(|e| !e.dropped);
        let failures = self.retries.begin_attempt(number);
        if failures == 0 && (!alive || self.status == Status::Hanging) {
            self.calls.remove(index);
            self.release_thread(shared);
            return self.wake_mutex(shared, queue);
        }
        let max_attempts = u32::from(shared.names.listener_options(self.group).max_attempts);
        let attempt_of = |message: &Cached| {
            message.reconsume_times.saturating_mul(max_attempts).saturating_add(failures + 1)
        };
        // An orderly message that returns from the retry topic may repeat its attempt number.
        let is_copy = self.orderly() && queue.topic == shared.group(self.group).retry_topic;
        let call = &mut self.calls[index];
        let mut handle_ms = 0;
        let mut outcome = Outcome::Success;
        for message in &call.batch {
            let attempt = attempt_of(message);
            let (one, ms) = shared.listener_result(self.group, self.id, message.msg, attempt);
            handle_ms += ms;
            if outcome == Outcome::Success {
                outcome = one;
            }
            shared.facts.push(Fact::HandlingStarted {
                client: self.id,
                queue,
                offset: message.offset as u32,
                msg: message.msg,
                attempt,
            });
        }
        if let Some(first) = call.batch.first() {
            let copy = if is_copy { first.offset + 1 } else { 0 };
            let key = (self.group, first.msg, attempt_of(first), copy);
            outcome = shared.with_random_failure(outcome, key);
        }
        if !std::mem::replace(&mut call.running, true) {
            (call.since_ms, call.seen_ms) = (shared.now_ms, shared.now_ms);
        }
        call.until_ms = shared.now_ms + handle_ms;
        call.outcome = outcome;
        shared.after(handle_ms, self.timer(ClientTimer::ListenerEnd { call: number }));
    }

    pub(super) fn on_listener_end(&mut self, shared: &mut Shared, number: u32) {
        let Some(index) = self.calls.iter().position(|c| c.number == number) else { return };
        self.end_attempt(shared, index);
        if !self.retry_in_listener(shared, index) {
            self.return_from_call(shared, index);
        }
    }

    /// Makes every running call throw now. The timers of these calls then find nothing.
    pub(super) fn fail_running_calls(&mut self, shared: &mut Shared) {
        while let Some(index) = self.calls.iter().position(|call| call.running) {
            let call = &mut self.calls[index];
            (call.outcome, call.until_ms) = (Outcome::Exception, shared.now_ms);
            let was_backing_off = self.retries.cancel(call.number);
            if !was_backing_off {
                self.end_attempt(shared, index);
            }
            self.return_from_call(shared, index);
        }
    }

    fn end_attempt(&self, shared: &mut Shared, index: usize) {
        let call = &self.calls[index];
        for message in &call.batch {
            shared.facts.push(Fact::HandlingEnded {
                client: self.id,
                queue: call.queue,
                offset: message.offset as u32,
                msg: message.msg,
                outcome: call.outcome,
            });
        }
    }

    fn return_from_call(&mut self, shared: &mut Shared, index: usize) {
        let call = self.calls.remove(index);
        let queue = call.queue;
        self.wake_release(shared, queue, call.serial);
        if matches!(self.status, Status::Ended(_)) {
            self.discard(shared, &call);
        } else if self.orderly() {
            self.after_orderly(shared, call);
            self.wake_mutex(shared, queue);
        } else {
            self.after_concurrent(shared, call);
        }
    }

    /// Records that a call's result was discarded.
    pub(super) fn discard(&mut self, shared: &mut Shared, call: &Call) {
        for message in &call.batch {
            shared.facts.push(Fact::ResultDiscarded {
                client: self.id,
                queue: call.queue,
                offset: message.offset as u32,
                msg: message.msg,
            });
        }
    }
}
