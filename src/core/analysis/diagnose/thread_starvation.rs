//! Diagnoses a queue that starved because its consumer's threads kept processing other queues.
//! Source: `ConsumeMessageOrderlyService.ConsumeRequest.run`, which yields its thread after
//! `MAX_TIME_CONSUME_CONTINUOUSLY`.

use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::Fact;

use super::stall_causes::Cause;
use super::stall_intervals::Stall;
use super::{Diagnoser, Held};

impl Diagnoser<'_> {
    /// Attributes a stall to a classic consumer whose threads were all busy with other queues.
    pub(super) fn threads_taken(&self, stall: &Stall) -> Option<Cause> {
        let facts = &self.run.facts[..self.before(stall)];
        let owner = facts.iter().rev().find_map(|r| match r.fact {
            Fact::QueueAdded { client, queue, .. } if queue == stall.queue => {
                (self.group_of(client) == Some(stall.group)).then_some(client)
            }
            _ => None,
        })?;
        let client = self.run.world.clients.get(owner.index()).and_then(Process::classic)?;
        let (waited_ms, evidence) = self.busy(stall, owner, usize::from(client.threads));
        let by = Held::Threads { client: owner, threads: client.threads };
        Some(Cause { by, waited_ms, evidence: evidence.into_iter().collect() })
    }

    /// Returns the time during a stall for which all `threads` were busy, in ms, and the first call
    /// that overlapped it.
    fn busy(&self, stall: &Stall, client: ClientId, threads: usize) -> (Ms, Option<u32>) {
        let (mut running, mut since_ms, mut busy_ms) = (Vec::new(), 0, 0);
        let mut first = None;
        for (index, record) in self.run.facts[..self.before(stall)].iter().enumerate() {
            let full = running.len() >= threads;
            match record.fact {
                Fact::HandlingStarted { client: of, msg, .. } if of == client => {
                    running.push(msg);
                    first = first.filter(|_| record.at_ms > stall.from_ms).or(Some(index as u32));
                }
                Fact::HandlingEnded { client: of, msg, .. } if of == client => {
                    running.retain(|other| *other != msg);
                }
                _ => continue,
            }
            match (full, running.len() >= threads) {
                (false, true) => since_ms = record.at_ms,
                (true, false) => busy_ms += stall.within((since_ms, record.at_ms)).max(0),
                _ => {}
            }
        }
        if running.len() >= threads {
            busy_ms += stall.within((since_ms, stall.until_ms)).max(0);
        }
        (busy_ms, first)
    }
}
