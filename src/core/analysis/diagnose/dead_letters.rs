//! Diagnoses messages that are dead-lettered later than the retry limit implies, or more than once.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::{ActKind, PopFact};

use super::retry_limits::Dead;
use super::{Above, Diagnoser, Problem, Symptom};

/// Number of failed requests that counts as a pattern.
const MIN_REPEATS: u32 = 3;

impl Diagnoser<'_> {
    /// Returns why a message exceeded its retry limit or waited after exhausting it: the
    /// dead-letter request failed, or each new queue owner restarted the attempt count.
    pub(super) fn above_limit(&self, dead: &Dead, attempts: u32) -> Option<Above> {
        let limit = self.limit_of(dead.group, dead.fact)?;
        let list = self.run.ledger.newest_of(dead.msg, dead.fact as usize);
        let (mut failed, mut counts) = (0, 0);
        for fact in list {
            match self.run.facts[fact as usize].fact {
                Fact::SendBackFailed { client, .. }
                | Fact::Pop(PopFact::ActFailed { client, act: ActKind::DeadLetter, .. })
                    if self.group_of(client) == Some(dead.group) =>
                {
                    failed += 1;
                }
                Fact::HandlingStarted { client, attempt: 1, .. }
                    if self.group_of(client) == Some(dead.group) =>
                {
                    counts += 1;
                }
                _ => {}
            }
        }
        match (failed, counts) {
            (MIN_REPEATS.., _) => Some(Above::NotTaken { times: failed, limit }),
            (_, 2..) if attempts > limit => Some(Above::CountedAnew { times: counts, limit }),
            _ => None,
        }
    }

    /// Reports messages that appear more than once in a consumer group's dead-letter queue.
    pub(super) fn dead_twice(&mut self) {
        let mut dead: BTreeMap<(GroupId, MsgId), u32> = BTreeMap::new();
        let mut twice: BTreeMap<GroupId, (BTreeSet<MsgId>, [u32; 2])> = BTreeMap::new();
        for (index, record) in (0..).zip(self.run.facts) {
            let Fact::DeadLettered { group, msg, .. } = record.fact else { continue };
            match dead.get(&(group, msg)) {
                Some(first) => {
                    let (messages, _) =
                        twice.entry(group).or_insert((BTreeSet::new(), [*first, index]));
                    messages.insert(msg);
                }
                None => drop(dead.insert((group, msg), index)),
            }
        }
        for (group, (all, evidence)) in twice {
            let Some(msg) = all.first().copied() else { continue };
            let problem = Problem::DeadTwice { group, msg, messages: all.len() as u32 };
            self.find(Symptom::DeliveredAgain, problem, evidence.to_vec(), None, Vec::new());
        }
    }
}
