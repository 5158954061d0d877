//! Tracks which consumer holds which POP delivery. A redelivery supersedes earlier deliveries.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;

/// A delivery.
struct Pop {
    offset: u32,
    at_ms: Ms,
    event: u32,
}

/// Deliveries of one queue to one consumer group.
#[derive(Default)]
struct Queue {
    pops: Vec<Pop>,
    /// Event number of the POP that gave a consumer an offset.
    held: BTreeMap<(ClientId, u32), u32>,
    /// Event at which a reset took effect; earlier deliveries do not count.
    reset_event: u32,
}

#[derive(Default)]
pub(super) struct Deliveries(BTreeMap<(GroupId, MessageQueue), Queue>);

impl Deliveries {
    /// Records a fact. `popped_ms` returns the POP time of a consumer's latest delivery of an
    /// offset.
    pub(super) fn observe(
        &mut self,
        (event, at_ms): (u32, Ms),
        fact: &Fact,
        group: impl Fn(ClientId) -> GroupId,
        popped_ms: impl Fn(ClientId, MessageQueue, u32) -> Ms,
    ) {
        match *fact {
            Fact::ResetConsumed { group, queue, .. } => {
                self.0.entry((group, queue)).or_default().reset_event = event;
            }
            Fact::Pop(PopFact::Popped { group, queue, offset, .. }) => {
                let pops = &mut self.0.entry((group, queue)).or_default().pops;
                pops.push(Pop { offset, at_ms, event });
            }
            Fact::Pop(PopFact::Received { client, queue, offset, .. }) => {
                let of = self.0.entry((group(client), queue)).or_default();
                let of_ms = popped_ms(client, queue, offset);
                let own = |pop: &&Pop| (pop.offset, pop.at_ms) == (offset, of_ms);
                let event = of.pops.iter().rev().find(own).map_or(0, |pop| pop.event);
                of.held.insert((client, offset), event);
            }
            _ => {}
        }
    }

    /// Whether the consumer's delivery was superseded by a later delivery of an offset that it
    /// blocks.
    pub(super) fn is_overtaken(
        &self,
        place: (GroupId, MessageQueue),
        held: (ClientId, u32),
        blocks: impl Fn(u32) -> bool,
    ) -> bool {
        let Some(of) = self.0.get(&place) else { return false };
        let held = of.held.get(&held).copied().unwrap_or(0);
        let mut later = of.pops.iter().rev().take_while(|pop| pop.event > held);
        held < of.reset_event || later.any(|pop| blocks(pop.offset))
    }
}
