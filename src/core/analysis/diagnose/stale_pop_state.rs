//! Diagnoses stale ordered-POP state after a broker crash: messages acknowledged since the last
//! save block their queue again. Source: `ConsumerOrderInfoManager.load`; the state is saved every
//! ten seconds.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::protocol::fact::{BrokerStop, Fact};
use lockstep_sim::protocol::pop::PopFact;

use super::stall_causes::Cause;
use super::stall_intervals::Stall;
use super::{Diagnoser, Held};

impl Diagnoser<'_> {
    /// Attributes a stall to a broker crash that lost an acknowledgement made after the last save.
    pub(super) fn forgotten(&self, stall: &Stall) -> Option<Cause> {
        let facts = &self.run.facts[..self.before(stall)];
        let broker = stall.queue.broker;
        let up = facts
            .iter()
            .rposition(|r| matches!(r.fact, Fact::BrokerStarted { broker: of } if of == broker))?;
        let crashed = facts[..up].iter().rposition(|r| {
            matches!(r.fact, Fact::BrokerStopped { broker: of, how } if of == broker && how != BrokerStop::Clean)
        })?;
        let saved = facts[..crashed]
            .iter()
            .rposition(|r| matches!(r.fact, Fact::Pop(PopFact::OrderInfoSaved)))?;
        let mut out: BTreeMap<MsgId, Ms> = BTreeMap::new();
        let mut lost = None;
        for (index, record) in facts[..crashed].iter().enumerate() {
            match record.fact {
                Fact::Pop(PopFact::Popped { group, queue, msg, until_ms, .. })
                    if (group, queue) == (stall.group, stall.queue) && index < saved =>
                {
                    out.insert(msg, until_ms);
                }
                Fact::Pop(PopFact::Acked { group, queue, msg, .. })
                    if (group, queue) == (stall.group, stall.queue) =>
                {
                    let until_ms = out.remove(&msg).filter(|_| index > saved);
                    lost = lost.max(until_ms.map(|until_ms| (until_ms, index as u32)));
                }
                _ => {}
            }
        }
        let (until_ms, acknowledged) = lost?;
        let waited_ms = stall.within((facts[up].at_ms, until_ms));
        let evidence = vec![acknowledged, crashed as u32];
        Some(Cause { by: Held::Forgotten { broker }, waited_ms, evidence })
    }
}
