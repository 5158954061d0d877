//! A consumer's side of one queue: its cache, its locks, its listener calls and its offsets.

use lockstep_sim::base::ids::{BrokerId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::classic::{Client, ProcessQueue, Task};
use lockstep_sim::nodes::consumer::grpc::{GrpcClient, SequenceState};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::command::FromWhere;
use lockstep_sim::protocol::fact::PullPause;
use lockstep_sim::protocol::pop::GrpcKind;
use lockstep_sim::protocol::pop_packet::Act;

use super::{ConsumerState, Liveness};
use crate::base::message::MessageState;

/// The mechanism that keeps the listener calls of a queue in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gate {
    /// The local lock of an orderly listener.
    Lock {
        is_held: bool,
    },
    /// A concurrent listener takes no lock.
    NoLock,
    /// A gRPC push consumer: the messages of one receive in turn, those of each message group in
    /// turn, or all at once.
    ByReceive,
    ByMessageGroup,
    Unordered,
    /// A `SimpleConsumer` leaves it to the application.
    Application,
}

/// A message in a listener call.
#[derive(Clone, Copy)]
pub(crate) struct Call {
    pub msg: MsgId,
    pub from_ms: Ms,
    pub until_ms: Ms,
    pub batch_size: usize,
    pub reconsume_times: u32,
}

/// A message in the cache of a classic consumer.
pub(crate) struct Cached {
    pub msg: MsgId,
    pub offset: i64,
    /// Without `autoCommit`, a processed message stays in the cache.
    pub is_processed: bool,
}

/// The step of a queue's consume task between two listener calls.
pub(crate) enum Step {
    Idle,
    Dropped,
    StartingCall,
    BackOff {
        until_ms: Ms,
    },
    SendingBack,
    NeedsLock,
    NeedsThread,
    /// Only some message groups are suspended.
    PartlySuspended,
    Requesting(Act),
    /// A message of another queue came first in the same receive call.
    Behind(MsgId),
}

/// A circumstance that holds up a queue in a classic consumer.
pub(crate) enum Hindrance {
    /// The consumer pauses before it applies an offset reset.
    Reset {
        until_ms: Ms,
    },
    /// The broker ignores commits until a pull takes the reset offset.
    CommitIgnored,
    Removed,
    Dropped,
    /// The queue is dropped, but a running call keeps its lock.
    Handover {
        retry_ms: Option<Ms>,
    },
    Relock {
        at_ms: Ms,
        has_expired: bool,
    },
    LeaseExpired,
}

/// The next renewal of a queue lock.
pub(crate) enum Renewal {
    Never,
    Unreachable,
    /// A consume task asks for an expired lock before the periodic renewal does.
    Due,
    At(Ms),
}

impl<'a> ConsumerState<'a> {
    fn cache(self, queue: MessageQueue) -> Option<&'a ProcessQueue> {
        self.node.classic()?.process_queue(queue)
    }

    fn has_lease_expired(self, cache: &ProcessQueue) -> bool {
        cache.lease_end_ms(&self.system.world.shared.model) < self.system.now_ms
    }

    /// Whether it has a cache for a queue, even a dropped one. A gRPC consumer receives from any queue.
    pub(crate) fn has_queue(self, queue: MessageQueue) -> bool {
        !self.is_classic() || self.cache(queue).is_some()
    }

    /// Returns the offset of its next pull, unless it has dropped the queue.
    pub(crate) fn pull_offset(self, queue: MessageQueue) -> Option<i64> {
        Some(self.cache(queue).filter(|cache| !cache.dropped)?.next_offset)
    }

    pub(crate) fn pull_pause(self, queue: MessageQueue) -> Option<PullPause> {
        self.cache(queue)?.pause
    }

    /// Whether it has yet to confirm its start offset in a queue that is new to its group.
    pub(crate) fn awaits_first_pull(self, queue: MessageQueue) -> bool {
        self.locks_queues()
            && self.system.broker(queue.broker).committed(self.group, queue).is_none()
            && self.cache(queue).is_some_and(|cache| !cache.offset_confirmed)
    }

    /// Returns the replica that answers its pulls while the master of a queue is down.
    pub(crate) fn stand_in(self, queue: MessageQueue) -> Option<BrokerId> {
        let world = self.system.world;
        let cache = self.cache(queue).filter(|_| self.is_running())?;
        if self.locks_queues() && (!cache.locked || self.has_lease_expired(cache)) {
            return None;
        }

        let asked = &world.brokers[self.node.classic()?.pulls_from(queue.broker).index()];
        (asked.up && asked.replica_config(&world.shared).slave_serves_pulls).then_some(asked.id)
    }

    pub(crate) fn local_offset(self, queue: MessageQueue) -> Option<i64> {
        self.node.classic()?.offsets.get(&queue).copied().filter(|offset| *offset >= 0)
    }

    /// Returns the offset at which a successor would start in one of its queues, if it is known.
    pub(crate) fn restart_offset(self, queue: MessageQueue) -> Option<i64> {
        let world = self.system.world;
        let client = self.node.classic().filter(|_| self.has_queue(queue))?;
        let saved = if client.broadcasts() {
            client.saved_offset(queue)
        } else {
            let broker = world.serving(queue).filter(|broker| broker.up)?;
            broker.query_offset(&world.shared, self.group, queue)
        };

        let starts_at_first = world.shared.group(self.group).from_where == FromWhere::First;
        saved.or(starts_at_first.then_some(0))
    }

    /// Returns the end of its own lease, while it takes the queue to be locked.
    pub(crate) fn lease_end_ms(self, queue: MessageQueue) -> Option<Ms> {
        let cache = self.cache(queue).filter(|cache| self.locks_queues() && cache.locked)?;
        Some(cache.lease_end_ms(&self.system.world.shared.model))
    }

    pub(crate) fn renewal(self, queue: MessageQueue) -> Option<Renewal> {
        let client = self.node.classic().filter(|_| !self.has_ended())?;
        let cache = self.cache(queue)?;
        let is_given_up = cache.dropped && self.system.world.shared.model.renew_dropped == 0;
        let is_separated = |broker| self.system.is_separated(Party::Client(self.id), broker);

        Some(if self.liveness != Liveness::Running || is_given_up {
            Renewal::Never
        } else if client.locks_at(queue.broker).is_none_or(is_separated) {
            Renewal::Unreachable
        } else if self.has_lease_expired(cache) {
            Renewal::Due
        } else {
            Renewal::At(client.renew_at_ms.max(self.system.now_ms))
        })
    }

    pub(crate) fn hindrance(self, queue: MessageQueue) -> Option<Hindrance> {
        let client = self.node.classic()?;
        let now_ms = self.system.now_ms;
        if let Some(until_ms) = client.reset_until_ms(now_ms, queue) {
            return Some(Hindrance::Reset { until_ms });
        }
        if self.system.world.serving(queue)?.has_reset(self.group, queue) {
            return Some(Hindrance::CommitIgnored);
        }

        let Some(cache) = self.cache(queue).filter(|_| !self.has_ended()) else {
            return Some(Hindrance::Removed);
        };
        if cache.dropped && client.locks_queues() && client.handling(queue).next().is_some() {
            let retry_ms = self.next_rebalance_ms().filter(|_| !client.round.running);
            return Some(Hindrance::Handover { retry_ms });
        }
        if cache.dropped {
            return Some(Hindrance::Dropped);
        }

        let has_expired = self.lease_end_ms(queue)? < now_ms;
        match cache.task {
            Task::Relock { at_ms } if at_ms > now_ms && self.is_running() => {
                Some(Hindrance::Relock { at_ms, has_expired })
            }
            _ => has_expired.then_some(Hindrance::LeaseExpired),
        }
    }

    pub(crate) fn gate(self, queue: MessageQueue) -> Gate {
        match self.node {
            Process::Classic(own) if own.listener == ListenerKind::Orderly => {
                // The task of a dropped queue keeps its last state, although its thread has left.
                let sends_back =
                    self.cache(queue).is_some_and(|cache| cache.task == Task::SendingBack);
                Gate::Lock {
                    is_held: sends_back || own.calls.iter().any(|call| call.queue == queue),
                }
            }
            Process::Classic(_) => Gate::NoLock,
            Process::Grpc(own) if matches!(own.kind, GrpcKind::Simple(_)) => Gate::Application,
            Process::Grpc(own) if own.fifo != Some(true) => Gate::Unordered,
            Process::Grpc(own) if own.accelerator => Gate::ByMessageGroup,
            Process::Grpc(_) => Gate::ByReceive,
        }
    }

    /// Returns the messages of a queue that its listener is processing. They can outlive the cache
    /// and a graceful stop.
    pub(crate) fn calls(self, queue: MessageQueue) -> Vec<Call> {
        let mut calls = Vec::new();
        match self.node {
            _ if self.liveness == Liveness::Crashed => {}
            Process::Classic(own) => {
                for call in own.calls.iter().filter(|call| call.running && call.queue == queue) {
                    calls.extend(call.batch.iter().map(|cached| Call {
                        msg: cached.msg,
                        from_ms: call.since_ms,
                        until_ms: call.until_ms,
                        batch_size: call.batch.len(),
                        reconsume_times: cached.reconsume_times,
                    }));
                }
            }
            Process::Grpc(own) => {
                let running = own.calls.iter().filter(|call| call.running);
                for call in running.filter(|call| call.delivery.handle.queue == queue) {
                    calls.push(Call {
                        msg: call.delivery.handle.msg,
                        from_ms: call.since_ms,
                        until_ms: call.until_ms,
                        batch_size: 1,
                        reconsume_times: call.delivery.attempt().saturating_sub(1),
                    });
                }
            }
        }
        calls
    }

    pub(crate) fn step(self, queue: MessageQueue) -> Step {
        match self.node {
            Process::Classic(client) => classic_step(client, queue),
            Process::Grpc(client) => grpc_step(client, queue),
        }
    }

    /// Returns the cache of a classic consumer, in order.
    pub(crate) fn cached(self, queue: MessageQueue) -> Vec<Cached> {
        let Some((client, cache)) = self.node.classic().zip(self.cache(queue)) else {
            return Vec::new();
        };
        let called =
            client.calls.iter().filter(|call| call.queue == queue).map(|call| call.batch.len());
        let finished = cache.taken().len().saturating_sub(called.sum());
        let auto_commit = self.system.world.shared.group(self.group).auto_commit;

        let all = cache.taken().iter().chain(cache.waiting()).enumerate();
        all.map(|(index, own)| Cached {
            msg: own.msg,
            offset: own.offset,
            is_processed: index < finished && !auto_commit,
        })
        .collect()
    }

    /// Iterates over the offsets and the messages in its cache that wait for a listener call, in order.
    pub(crate) fn waiting(self, queue: MessageQueue) -> impl Iterator<Item = (i64, MsgId)> + 'a {
        let cache = self.cache(queue).filter(|cache| !cache.dropped && !self.has_ended());
        let running: Vec<MsgId> = self.calls(queue).iter().map(|call| call.msg).collect();

        // A concurrent listener's messages are all taken at once, and then wait for a thread. An orderly
        // listener takes a message just before its call begins.
        let client = self.node.classic();
        let is_concurrent = client.is_some_and(|own| own.listener == ListenerKind::Concurrent);
        let beginning = client.into_iter().flat_map(|own| &own.calls).filter(|call| !call.running);
        let beginning: Vec<MsgId> =
            beginning.flat_map(|call| &call.batch).map(|own| own.msg).collect();

        let taken = cache.map_or(&[][..], ProcessQueue::taken);
        let queued = taken.iter().filter(move |own| {
            !running.contains(&own.msg) && (is_concurrent || beginning.contains(&own.msg))
        });

        let all = queued.chain(cache.into_iter().flat_map(ProcessQueue::waiting));
        all.map(|own| (own.offset, own.msg))
    }

    /// Returns the messages that a gRPC consumer has of a queue, in order and with their states.
    pub(crate) fn received(self, queue: MessageQueue) -> Vec<(MsgId, MessageState)> {
        let Some(client) = self.node.grpc() else { return Vec::new() };

        let mut received = Vec::new();
        for sequence in &client.sequences {
            let all = sequence.messages.iter().enumerate();
            for (index, delivery) in all.filter(|(_, delivery)| delivery.handle.queue == queue) {
                let state = match (index, sequence.state) {
                    (0, SequenceState::Calling) => MessageState::HandedOn,
                    (0, SequenceState::BackOff { .. }) => {
                        MessageState::WaitingForRetry(sequence.attempt.saturating_sub(1))
                    }
                    (_, SequenceState::BackOff { .. }) => MessageState::Blocked,
                    _ => MessageState::Held,
                };
                received.push((delivery.handle.msg, state));
            }
        }

        let held = client.held.iter().filter(|delivery| delivery.handle.queue == queue);
        received.extend(held.map(|delivery| (delivery.handle.msg, MessageState::Held)));
        received
    }
}

fn classic_step(client: &Client, queue: MessageQueue) -> Step {
    let Some(cache) = client.process_queue(queue).filter(|cache| !cache.dropped) else {
        return Step::Dropped;
    };
    match cache.task {
        Task::Suspended { until_ms } => Step::BackOff { until_ms },
        Task::SendingBack => Step::SendingBack,
        Task::Relock { .. } => Step::NeedsLock,
        _ if client.busy >= client.threads && client.works_on(queue) => Step::NeedsThread,
        _ if !cache.held.is_empty() => Step::PartlySuspended,
        _ => Step::Idle,
    }
}

fn grpc_step(client: &GrpcClient, queue: MessageQueue) -> Step {
    let mut sequences = client
        .sequences
        .iter()
        .filter(|sequence| sequence.messages.iter().any(|own| own.handle.queue == queue));
    let Some(leading) =
        sequences.clone().find(|sequence| sequence.messages[0].handle.queue == queue)
    else {
        return sequences
            .next()
            .map_or(Step::Idle, |sequence| Step::Behind(sequence.messages[0].handle.msg));
    };

    match leading.state {
        SequenceState::Ready => Step::NeedsThread,
        SequenceState::Calling => Step::StartingCall,
        SequenceState::BackOff { until_ms } => Step::BackOff { until_ms },
        SequenceState::Acting { act } | SequenceState::ActAgain { act, .. } => {
            Step::Requesting(act)
        }
    }
}
