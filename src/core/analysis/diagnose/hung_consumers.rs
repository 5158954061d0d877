//! Diagnoses hung consumers that keep messages waiting.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::fact::{Fact, FactRecord, StopKind};
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::session::Session;

use super::{Diagnoser, Problem, Symptom};
use crate::explain::{config_history, message};
use crate::violation::without_hangs;

/// Minimum wait worth reporting.
pub(super) const WAIT_MS: Ms = 10_000;

/// A message, the fact that ended its wait (`None` if it is still waiting), and the wait in ms.
type Waited = (MsgId, Option<u32>, Ms);

impl Diagnoser<'_> {
    pub(super) fn diagnose_hangs(&mut self) {
        for index in 0..self.run.facts.len() {
            let Fact::ConsumerStopped { client, how: StopKind::Hang } = self.run.facts[index].fact
            else {
                continue;
            };
            let known = |f: &super::Finding| matches!(f.problem, Problem::Hung { client: of, .. } if of == client);
            if self.findings.iter().any(known) {
                continue;
            }
            let Some(group) = self.group_of(client) else { continue };
            let held = self.held(client, index);
            let waits = self.messages().filter_map(|msg| self.waited(msg, group, &held, index));
            let waits: Vec<Waited> = waits.filter(|waited| waited.2 >= WAIT_MS).collect();
            if waits.is_empty() {
                continue;
            }
            let name = &self.run.world.shared.names.clients[client.index()];
            let repair = without_hangs(&self.run, name);
            let free = repair.as_ref().map(|change| self.with(change));
            let delays = waits.into_iter().map(|waited| self.delayed(waited, group, index, &free));
            let Some((msg, ended, waited_ms)) = delays.max_by_key(|w| w.2) else { continue };
            let reported = |f: &super::Finding| matches!(f.problem, Problem::Stands { group: of, .. } if of == group);
            if waited_ms < WAIT_MS || ended.is_none() && self.findings.iter().any(reported) {
                continue;
            }
            let repair = repair.into_iter().collect();
            let problem = Problem::Hung { client, msg, waited_ms };
            let evidence = std::iter::once(index as u32).chain(ended).collect();
            self.find(Symptom::StandsStill, problem, evidence, None, repair);
        }
    }

    /// Reduces a wait to the part caused by the hang, by comparing with the run without the hang
    /// (`free`). The message may also have been waiting for something else.
    fn delayed(
        &self,
        (msg, ended, waited_ms): Waited,
        group: GroupId,
        hung: usize,
        free: &Option<Session>,
    ) -> Waited {
        let Some(free) = free else { return (msg, ended, waited_ms) };
        let until_ms = ended.map_or(self.until_ms, |i| self.run.facts[i as usize].at_ms);
        let hung_ms = self.run.facts[hung].at_ms;
        // Compare the end of the call if one was running, and otherwise its start.
        let called = self.in_call(msg, group, hung).is_some();
        let names = &self.run.world.shared;
        let (label, of) = (names.label(msg), &names.group(group).name);
        let world = free.world();
        let of_group = |client: ClientId| {
            let process = world.clients.get(client.index());
            process.is_some_and(|p| world.shared.group(p.group()).name == *of)
        };
        let is_it = |record: &&FactRecord| match record.fact {
            Fact::HandlingStarted { client, msg, .. } => {
                world.shared.label(msg) == label && of_group(client) && !called
            }
            Fact::HandlingEnded { client, msg, .. } => {
                world.shared.label(msg) == label && of_group(client) && called
            }
            _ => false,
        };
        let mut behind = free.facts().iter().filter(|record| !called || record.at_ms >= hung_ms);
        let free_ms = behind.find(is_it).map_or(until_ms, |record| record.at_ms);
        (msg, ended, waited_ms.min((until_ms - free_ms).max(0)))
    }

    /// Returns the queues that a consumer owns or holds a message from, as of fact `until`.
    fn held(&self, client: ClientId, until: usize) -> Vec<MessageQueue> {
        let mut held: Vec<MessageQueue> = Vec::new();
        let mut open: Vec<(MessageQueue, MsgId)> = Vec::new();
        for record in &self.run.facts[..until] {
            match record.fact {
                Fact::QueueAdded { client: of, queue, .. } if of == client => held.push(queue),
                Fact::QueueDropped { client: of, queue, .. }
                | Fact::QueueRemoved { client: of, queue, .. }
                    if of == client =>
                {
                    held.retain(|q| *q != queue);
                }
                Fact::Pop(PopFact::Received { client: of, queue, msg, .. }) if of == client => {
                    open.push((queue, msg));
                }
                Fact::MessageAcknowledged { client: of, msg, .. } if of == client => {
                    open.retain(|(_, m)| *m != msg);
                }
                _ => {}
            }
        }
        held.extend(open.into_iter().map(|(queue, _)| queue));
        held.extend(self.handed_to(client, until));
        held
    }

    /// Returns the queues of the messages sent to a hung gRPC consumer, which it receives on
    /// resuming.
    fn handed_to(&self, client: ClientId, hung: usize) -> Vec<MessageQueue> {
        let behind = &self.run.facts[hung..];
        let is_it = |r: &&FactRecord| matches!(r.fact, Fact::ConsumerResumed { client: of } if of == client);
        let Some(resumed) = behind.iter().find(is_it) else { return Vec::new() };
        let then = behind.iter().filter(|r| r.at_ms == resumed.at_ms);
        let taken = then.filter_map(|r| match r.fact {
            Fact::Pop(PopFact::Received { client: of, queue, .. }) if of == client => Some(queue),
            _ => None,
        });
        taken.collect()
    }

    /// Returns the wait of a message whose call was running when the consumer hung. The wait ends
    /// when the call ends or another consumer starts the message.
    fn waited_in_call(&self, msg: MsgId, group: GroupId, hung: usize) -> Option<Waited> {
        let facts = self.run.facts;
        let next = self.in_call(msg, group, hung)?;
        if next.is_none() && message::reason(&self.run, msg, Some(group)).is_over() {
            return None;
        }
        let until_ms = next.map_or(self.until_ms, |i| facts[i as usize].at_ms);
        Some((msg, next, until_ms - facts[hung].at_ms))
    }

    /// If a message's call was running when the consumer hung, returns the next fact, if any, that
    /// ends the call or starts another.
    fn in_call(&self, msg: MsgId, group: GroupId, hung: usize) -> Option<Option<u32>> {
        let facts = self.run.facts;
        let Fact::ConsumerStopped { client, .. } = facts[hung].fact else { return None };
        let list = self.run.ledger.message(msg, facts.len());
        let touch = |i: &&u32| match facts[**i as usize].fact {
            Fact::HandlingStarted { client: by, .. } | Fact::HandlingEnded { client: by, .. } => {
                self.group_of(by) == Some(group)
            }
            _ => false,
        };
        let last = list.iter().rev().filter(|i| (**i as usize) < hung).find(touch)?;
        let in_call = matches!(facts[*last as usize].fact, Fact::HandlingStarted { client: by, .. } if by == client);
        in_call.then(|| list.iter().filter(|i| (**i as usize) > hung).find(touch).copied())
    }

    /// Returns how long a message waited for a consumer that hung at fact `hung`. Returns `None`
    /// for messages that were already finished or are in other queues.
    fn waited(
        &self,
        msg: MsgId,
        group: GroupId,
        held: &[MessageQueue],
        hung: usize,
    ) -> Option<Waited> {
        let (stored, queue) = self.first_store(msg)?;
        // A message that the subscription filters out is not waiting.
        let at = (queue, msg);
        if !held.contains(&queue)
            || !config_history::group_wants_at(&self.run, group, at, stored as usize + 1)
        {
            return None;
        }
        let facts = self.run.facts;
        let resumed = facts[hung..].iter().position(|r| match (r.fact, facts[hung].fact) {
            (
                Fact::ConsumerResumed { client } | Fact::ConsumerStarted { client },
                Fact::ConsumerStopped { client: of, .. },
            ) => client == of,
            _ => false,
        });
        let resumed = resumed.map_or(facts.len(), |after| hung + after);
        if stored as usize > resumed {
            return None;
        }
        let list = self.run.ledger.message(msg, facts.len());
        let began = list.iter().copied().find(|i| {
            matches!(facts[*i as usize].fact, Fact::HandlingStarted { client, .. }
                if self.group_of(client) == Some(group))
        });
        if began.is_some_and(|i| (i as usize) < hung) {
            return self.waited_in_call(msg, group, hung);
        }
        if began.is_none() && message::reason(&self.run, msg, Some(group)).is_over() {
            return None;
        }
        let from_ms = facts[stored as usize].at_ms.max(facts[hung].at_ms);
        let until_ms = began.map_or(self.until_ms, |i| facts[i as usize].at_ms);
        Some((msg, began, until_ms - from_ms))
    }
}
