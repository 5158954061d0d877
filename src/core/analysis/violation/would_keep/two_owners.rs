//! Candidate fixes for two consumers of one group processing a queue at the same time.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::command::{Attempts, Command, GroupSetting, HandlerRule};
use lockstep_sim::protocol::fact::{Fact, RequestKind, StopKind};

use super::orderly_listener;
use crate::counterfactual::edit::{at_creation, longer_invisible, without_hangs};
use crate::counterfactual::Change;
use crate::guarantee::{can_await_termination, Missing};
use crate::status::faults::{self, Fault};
use crate::status::{config_history, Run};

/// Granularity of the suggested `awaitTerminationMillisWhenShutdown`, in ms.
const AWAIT_STEP_MS: Ms = 60_000;

/// Returns the missing setting and the change that keep `by` off a queue while `from` is still
/// processing it. Both depend on how the queue changed owners.
pub(super) fn apart(
    run: &Run<'_>,
    from: ClientId,
    by: ClientId,
) -> (Option<Missing>, Option<Change>) {
    let Some(process) = run.world.clients.get(from.index()) else { return (None, None) };
    let group = process.group();
    // Nothing separates a classic and a gRPC consumer, since the lock binds only the former.
    let other = run.world.clients.get(by.index());
    if other.is_some_and(|other| other.grpc().is_some() != process.grpc().is_some()) {
        return (None, None);
    }
    if process.grpc().is_some() {
        return (None, longer_invisible(run, from));
    }
    let Some(overlap) = overlap(run, from, by) else { return (None, None) };
    let hung = [from, by].into_iter().find(|c| was_hung(run, *c, overlap.begun));
    if let Some(hung) = hung {
        let name = &run.world.shared.names.clients[hung.index()];
        return (None, without_hangs(run, name));
    }
    if was_shut_down(run, from, overlap.begun) {
        if !can_await_termination(run.world.shared.model.version) {
            return (None, None);
        }
        let await_ms = overlap.await_ms(run, from);
        let waits = at_creation(run, group, GroupSetting::AwaitTerminationMs(await_ms));
        return (Some(Missing::AwaitTermination(group)), waits);
    }
    // No consumer stopped, so a rebalance moved the queue. With a concurrent listener, the old
    // owner does not wait for its calls and the new one needs no lock.
    let concurrent = run.world.shared.group(group).listener == ListenerKind::Concurrent;
    if concurrent && !overlap.is_long(run, from) {
        return (Some(Missing::OrderlyListener(group)), orderly_listener(run, group));
    }
    // An orderly listener is awaited for one rebalance; then its lock is released by force or
    // expires.
    let shorter = || overlap.is_long(run, from).then(|| shorter(run, overlap.msg));
    (None, connected(run, [from, by], overlap.begun).or_else(shorter))
}

/// Returns a change that removes the partitions and broker outages affecting either consumer within
/// one lock lease before a fact.
fn connected(run: &Run<'_>, both: [ClientId; 2], begun: u32) -> Option<Change> {
    let at_ms = run.facts.get(begun as usize)?.at_ms;
    let live_ms = config_history::model_at(run, begun as usize).rebalance_lock_max_live_time_ms;
    let way: Vec<Party> = both.iter().flat_map(|c| faults::consumer_path(run, *c)).collect();
    let all = faults::between(run, &way, RequestKind::Lock, (at_ms - live_ms, at_ms));
    let stops = |fault: &Fault| {
        let is_outage = |c| faults::stopped(run.world, c).is_some();
        fault.begin(run).is_some_and(|c| matches!(c, Command::Cut { .. }) || is_outage(c))
    };
    let commands: Vec<u32> = all.into_iter().filter(stops).flat_map(|f| f.commands).collect();
    (!commands.is_empty()).then_some(Change::Without(commands))
}

/// Two overlapping listener calls.
struct Overlap {
    /// The message that the first consumer was still processing.
    msg: MsgId,
    /// The fact that started the second call.
    begun: u32,
}

impl Overlap {
    /// Returns the shutdown wait, in ms, that lets the first consumer's call finish. Shutdown waits
    /// twice; see `ThreadUtils.shutdownGracefully`.
    fn await_ms(&self, run: &Run<'_>, from: ClientId) -> Ms {
        let at_ms = |fact: u32| run.facts[fact as usize].at_ms;
        let name = &run.world.shared.names.clients[from.index()];
        let stops = (0..).zip(run.journal).filter_map(|(index, (_, command))| match command {
            Command::StopConsumer { name: of, how: StopKind::Clean } if of == name => {
                run.ledger.command(index, self.begun as usize)
            }
            _ => None,
        });
        let stopped = stops.max();
        let list = run.ledger.message(self.msg, run.facts.len());
        let ended = list.into_iter().find(|fact| {
            *fact > self.begun && matches!(run.facts[*fact as usize].fact, Fact::HandlingEnded { client, .. } if client == from)
        });
        // A call that is still running has a scheduled end time.
        let calls = run.world.clients.get(from.index()).and_then(Process::classic);
        let calls = calls.map_or(&[][..], |client| &client.calls);
        let runs = calls.iter().find(|call| call.batch.iter().any(|m| m.msg == self.msg));
        let end_ms = ended.map(at_ms).or(runs.map(|call| call.until_ms));
        let left_ms = end_ms.zip(stopped).map_or(0, |(end_ms, stop)| end_ms - at_ms(stop));
        (left_ms / 2 / AWAIT_STEP_MS + 1) * AWAIT_STEP_MS
    }

    /// Whether the first consumer's call outlasts the rebalance interval for which an orderly
    /// listener is awaited.
    fn is_long(&self, run: &Run<'_>, from: ClientId) -> bool {
        let of = |i: u32| run.facts.get(i as usize);
        let ends = |f: &Fact| matches!(f, Fact::HandlingEnded { client, .. } if *client == from);
        let began = |f: &Fact| matches!(f, Fact::HandlingStarted { client, .. } if *client == from);
        let list = run.ledger.message(self.msg, run.facts.len());
        let ended =
            list.iter().find(|i| **i > self.begun && of(**i).is_some_and(|r| ends(&r.fact)));
        let start =
            list.iter().rev().find(|i| **i < self.begun && of(**i).is_some_and(|r| began(&r.fact)));
        let at = |i: Option<&u32>| i.and_then(|i| of(*i)).map(|r| r.at_ms);
        let round_ms =
            config_history::model_at(run, self.begun as usize).rebalance_wait_interval_ms;
        let until_ms = at(ended).unwrap_or(Ms::MAX);
        until_ms.saturating_sub(at(start).unwrap_or(0)) >= round_ms
    }
}

/// Returns the first time that `by` started a message of a queue that `from` was processing.
fn overlap(run: &Run<'_>, from: ClientId, by: ClientId) -> Option<Overlap> {
    let mut open: Vec<(MessageQueue, MsgId)> = Vec::new();
    let [mut own, mut others] =
        [from, by].map(|client| run.ledger.calls_of(client, run.facts.len()).iter().peekable());
    while let Some(&next) = others.peek() {
        let index = *own.next_if(|fact| *fact < next).or_else(|| others.next())?;
        match run.facts[index as usize].fact {
            Fact::HandlingStarted { client, queue, msg, .. } if client == from => {
                open.push((queue, msg));
            }
            Fact::HandlingEnded { client, queue, msg, .. } if client == from => {
                open.retain(|call| *call != (queue, msg));
            }
            Fact::HandlingStarted { client, queue, .. } if client == by => {
                if let Some((_, msg)) = open.iter().find(|(of, _)| *of == queue) {
                    return Some(Overlap { msg: *msg, begun: index });
                }
            }
            // A consumer that resumes from a hang continues its interrupted calls.
            Fact::ConsumerResumed { client } if client == by => {
                if let Some((_, msg)) = open.first() {
                    return Some(Overlap { msg: *msg, begun: index });
                }
            }
            _ => {}
        }
    }
    None
}

/// Whether a process was shut down before a fact.
fn was_shut_down(run: &Run<'_>, client: ClientId, before: u32) -> bool {
    let mut facts = run.ledger.newest_of_client(client, before as usize);
    facts.any(|i| {
        matches!(run.facts[i as usize].fact, Fact::ConsumerStopped { how: StopKind::Clean, .. })
    })
}

/// Whether a process was hung at a fact or within one lock lease before it.
fn was_hung(run: &Run<'_>, client: ClientId, at: u32) -> bool {
    let live_ms = config_history::model_at(run, at as usize).rebalance_lock_max_live_time_ms;
    let from_ms = run.facts[at as usize].at_ms - live_ms;
    let mut records =
        run.ledger.newest_of_client(client, at as usize).map(|i| run.facts[i as usize]);
    let last = records.find_map(|record| match record.fact {
        Fact::ConsumerStopped { how: StopKind::Hang, .. } => Some(true),
        Fact::ConsumerResumed { .. } => Some(record.at_ms >= from_ms),
        _ => None,
    });
    last.unwrap_or_default()
}

/// Returns a change that makes the listener take no time for a message.
fn shorter(run: &Run<'_>, msg: MsgId) -> Change {
    let shared = &run.world.shared;
    let rule = HandlerRule {
        group: None,
        client: None,
        label: Some(shared.label(msg)),
        attempts: Attempts::All,
        outcome: None,
        handle_ms: Some(0),
    };
    Change::From { at_ms: shared.message(msg).built_ms, commands: vec![Command::Handle(rule)] }
}
