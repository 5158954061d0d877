//! One pass over the facts that finds the messages worth a closer look, so that the many which are
//! processed once and promptly cost little.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::{GrpcKind, PopFact, SimpleMode};

use super::backlog::LONG_WAIT_MS;
use super::idle_queues::Reader;
use super::{Call, LONG_STALL_MS, MIN_STALL_MS, Observer};
use crate::work;

/// The listener calls of one consumer process.
#[derive(Clone, Copy, Default)]
pub(crate) struct Work {
    /// The time for which its threads were in calls, in ms.
    pub busy_ms: Ms,
    /// The number of messages in those calls.
    pub messages: u32,
    /// The number of those whose call failed.
    pub failures: u32,
}

#[derive(Default)]
pub(crate) struct Scan {
    /// By message: the fact and queue of its first storing in its own topic.
    stored: Vec<Option<(u32, MessageQueue)>>,
    /// Messages that were delayed, sent in a transaction or not confirmed with `SEND_OK`.
    pub unusual_sends: BTreeSet<MsgId>,
    /// The messages that waited long in their producer, each with that time.
    pub held_sends: BTreeMap<MsgId, Ms>,
    /// Messages whose delivery to a consumer group was not one prompt, successful call.
    pub irregular: BTreeSet<(MsgId, GroupId)>,
    /// For each two-owner violation, the message and start fact of each consumer's call.
    pub overlaps: Vec<(Violation, [(MsgId, u32); 2])>,
    /// By consumer process.
    pub work: Vec<Work>,
    /// By consumer group and queue, without the calls that are long enough to be a stall.
    pub queue_work: BTreeMap<(GroupId, MessageQueue), Work>,
    /// By reader and message: the time in its calls up to the first success, and whether there was one.
    message_work: BTreeMap<Reader, Vec<(Ms, bool)>>,
    /// The calls in progress, each with the size of its batch.
    open: BTreeMap<(ClientId, MessageQueue), Vec<(Call, Ms)>>,
}

impl Scan {
    pub(super) fn of(observer: &Observer<'_>, violations: &[Violation]) -> Self {
        let (run, world) = (&observer.run, observer.run.world);
        let mut scan = Self {
            stored: vec![None; world.shared.messages.len()],
            work: vec![Work::default(); world.clients.len()],
            ..Self::default()
        };
        let is_manual = |(_, command): &(Ms, Command)| {
            matches!(command, Command::SetGroup { setting: GroupSetting::AutoCommit(false), .. })
        };
        let commits_manually = run.journal.iter().any(is_manual);
        let mut violations = violations.iter().peekable();
        for (index, record) in (0..).zip(run.facts) {
            work::step();
            if let Some(msg) = scan.observe(observer, index, record.fact, commits_manually) {
                scan.irregular.extend(observer.group_in(&record.fact).map(|group| (msg, group)));
            }
            // A violation is matched with the first state of its event that shows both calls.
            while let Some(violation) = violations.peek().filter(|v| v.event <= record.event) {
                let overlap = scan.overlap(violation);
                let is_order = matches!(violation.broken, ViolationKind::Order { .. });
                if overlap.is_none() && !is_order && violation.event == record.event {
                    break;
                }
                scan.overlaps.extend(overlap.map(|calls| (**violation, calls)));
                violations.next();
            }
        }
        for (call, batch) in std::mem::take(&mut scan.open).into_values().flatten() {
            scan.work[call.client.index()].busy_ms += observer.duration_ms(&call) / batch;
            scan.irregular.insert((call.msg, observer.group_of(call.client)));
        }
        scan
    }

    /// Returns the fact and queue of a message's first storing in its own topic.
    pub(crate) fn stored(&self, msg: MsgId) -> Option<(u32, MessageQueue)> {
        *self.stored.get(msg.index())?
    }

    /// Returns the time for which a reader worked on a message, up to its first success.
    pub(super) fn work_ms(&self, reader: Reader, msg: MsgId) -> Ms {
        self.message_work.get(&reader).map_or(0, |all| all[msg.index()].0)
    }

    fn add_work(&mut self, observer: &Observer<'_>, call: &Call, batch: Ms) {
        let group = observer.group_of(call.client);
        let reader = (group, observer.broadcast_consumer(call.client));
        let all =
            self.message_work.entry(reader).or_insert_with(|| vec![(0, false); self.stored.len()]);
        let (work_ms, has_succeeded) = &mut all[call.msg.index()];
        if *has_succeeded {
            return;
        }

        // A hang stretches a call without adding work.
        let took_ms = match observer.stop_of(call.client, call.start, call.end.unwrap_or(u32::MAX))
        {
            Some((_, StopKind::Hang)) => observer.work_ms(group, call.msg),
            _ => observer.duration_ms(call),
        };
        *work_ms += took_ms / batch;
        *has_succeeded = call.succeeded;
    }

    /// Reads a fact, and returns its message if the fact shows an irregular delivery.
    fn observe(
        &mut self,
        observer: &Observer<'_>,
        index: u32,
        fact: Fact,
        commits_manually: bool,
    ) -> Option<MsgId> {
        match fact {
            Fact::MessageBuilt { msg, .. } => {
                let message = observer.run.world.shared.message(msg);
                if message.transaction || message.delay_level > 0 || message.timer_delay_ms > 0 {
                    self.unusual_sends.insert(msg);
                }
            }
            Fact::SendStarted { msg, .. } => {
                let waited_ms =
                    observer.at_ms(index) - observer.run.world.shared.message(msg).built_ms;
                if waited_ms >= LONG_WAIT_MS {
                    self.held_sends.insert(msg, waited_ms);
                }
            }
            Fact::SendFailed { msg, .. } | Fact::SendCompleted { msg, status: Some(_), .. } => {
                self.unusual_sends.insert(msg);
            }
            Fact::MessageStored { msg, queue, .. }
                if observer.run.world.shared.message(msg).topic == queue.topic =>
            {
                self.stored[msg.index()].get_or_insert((index, queue));
            }
            Fact::HandlingStarted { client, queue, offset, msg, .. } => {
                let (start, end, succeeded) = (index, None, false);
                let call = Call { client, msg, queue, offset, start, end, succeeded };
                let batch = observer.batch(&call).len() as Ms;
                self.open.entry((client, queue)).or_default().push((call, batch));
                self.work[client.index()].messages += 1;
            }
            Fact::HandlingEnded { client, queue, offset, msg, outcome } => {
                let open = self.open.get_mut(&(client, queue))?;
                let (call, batch) = open.remove(open.iter().position(|(c, _)| c.offset == offset)?);
                let took_ms = observer.at_ms(index) - observer.at_ms(call.start);
                self.work[client.index()].busy_ms += took_ms / batch;
                let succeeded = matches!(outcome, Outcome::Success | Outcome::Commit);
                self.work[client.index()].failures += u32::from(!succeeded);
                self.add_work(observer, &Call { end: Some(index), succeeded, ..call }, batch);
                if took_ms < MIN_STALL_MS {
                    let work =
                        self.queue_work.entry((observer.group_of(client), queue)).or_default();
                    work.busy_ms += took_ms / batch;
                    work.messages += 1;
                }
                let is_regular = outcome == Outcome::Success && took_ms < LONG_STALL_MS;
                return (!is_regular || commits_manually).then_some(msg);
            }
            Fact::ConsumerStopped { client, how: StopKind::Crash | StopKind::Silent } => {
                let own = self.open.iter_mut().filter(|((of, _), _)| *of == client);
                for (call, batch) in own.flat_map(|(_, calls)| std::mem::take(calls)) {
                    self.work[client.index()].busy_ms +=
                        (observer.at_ms(index) - observer.at_ms(call.start)) / batch;
                    self.irregular.insert((call.msg, observer.group_of(client)));
                }
            }
            Fact::Pop(PopFact::Received { client, msg, .. }) if observer.is_scripted(client) => {
                return Some(msg);
            }
            Fact::ResultDiscarded { msg, .. }
            | Fact::Pop(
                PopFact::Popped { msg, attempt: 2.., .. }
                | PopFact::HandleExpired { msg, .. }
                | PopFact::ActFailed { msg, .. },
            ) => return Some(msg),
            _ => {}
        }
        None
    }

    fn overlap(&self, violation: &Violation) -> Option<[(MsgId, u32); 2]> {
        let ViolationKind::TwoOwners { queue, first, second } = violation.broken else {
            return None;
        };
        let calls =
            [self.open.get(&(first, queue))?.first()?, self.open.get(&(second, queue))?.last()?];
        Some(calls.map(|(call, _)| (call.msg, call.start)))
    }
}

impl Observer<'_> {
    /// Returns the messages of the listener call that includes this one.
    pub(crate) fn batch(&self, call: &Call) -> Vec<MsgId> {
        let facts = self.run.facts;
        let size = usize::from(self.run.world.shared.group(self.group_of(call.client)).batch_max);
        let is_classic = self.process(call.client).classic().is_some();
        let start = call.start as usize;
        let of_call = |index: usize| match facts.get(index)?.fact {
            Fact::HandlingStarted { client, queue, msg, .. }
                if (client, queue, facts[index].event)
                    == (call.client, call.queue, facts[start].event) =>
            {
                Some(msg)
            }
            _ => None,
        };
        // An orderly consumer has one call per queue. A concurrent one may start several at once.
        let is_orderly = self.run.world.shared.group(self.group_of(call.client)).listener
            == ListenerKind::Orderly;
        if !is_classic || !is_orderly && size == 1 {
            return vec![call.msg];
        }
        let before = (0..start).rev().map_while(of_call).count();
        let size = if is_orderly { usize::MAX } else { size };
        (start - before % size..).map_while(of_call).take(size).collect()
    }
}

/// Returns the number of listener calls that a process can run at once.
pub(crate) fn thread_count(process: &Process) -> Ms {
    Ms::from(match process {
        Process::Classic(client) => client.threads,
        Process::Grpc(client) => match client.kind {
            GrpcKind::Push => client.threads,
            GrpcKind::Simple(SimpleMode::Loops { loops, .. }) => loops,
            GrpcKind::Simple(SimpleMode::Scripted) => 0,
        },
    })
}
