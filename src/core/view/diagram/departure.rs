//! Removes the tokens that are travelling from their stations.

use super::{DiagramView, SlotState, TokenLocation};
use crate::itinerary::{Leg, Station};

impl DiagramView {
    /// Returns the diagram without the resting tokens that these legs carry away. A leg of another
    /// consumer group takes nothing: the shown group still has its own delivery of the message.
    #[must_use]
    pub fn without_departures(mut self, legs: &[Leg]) -> Self {
        let shown = self.group.as_ref().map(|group| group.index);
        for leg in legs.iter().filter(|leg| leg.group.is_none_or(|g| Some(g.index()) == shown)) {
            let queues = &self.queues;
            let leaves = |at: TokenLocation| match (leg.from, at) {
                (Station::Routing(_), TokenLocation::Wire { .. })
                | (Station::Half(_), TokenLocation::Half { .. })
                | (Station::Delay(_), TokenLocation::Shelf { .. }) => true,
                (
                    Station::Queue { queue, offset },
                    TokenLocation::Slot { queue: row, offset: own },
                ) => queues[row].queue == queue && own == offset,
                (
                    Station::Consumer { client, .. },
                    TokenLocation::Row { client: own, .. }
                    | TokenLocation::Hold { client: own, .. },
                ) => own == client,
                _ => false,
            };
            let found = self.tokens.iter().position(|t| t.name.msg == leg.msg && leaves(t.place));
            let Some(token) = found.map(|index| self.tokens.remove(index)) else { continue };
            if let TokenLocation::Slot { queue: row, offset } = token.place {
                let slots = self.queues[row].slots.iter_mut();
                slots.filter(|slot| slot.offset == offset).for_each(|s| s.state = SlotState::Away);
            }
        }
        self
    }
}
