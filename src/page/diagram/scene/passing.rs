//! States that end within their millisecond. A travelling token stretches that millisecond, so a word
//! such as "idle" or "stalled" would describe a wait that never takes place.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue};
use lockstep_sim::processed::StallKind;
use lockstep_view::itinerary::Station;
use lockstep_view::pool::Pool;

use super::Source;
use crate::run::activity::Transfer;

impl Source<'_> {
    /// Whether a consumer takes or finishes a message of a queue at the shown instant.
    pub(super) fn is_between_calls(&self, client: ClientId, queue: MessageQueue) -> bool {
        self.transfers().any(|one| one.client == client && one.queue == queue)
    }

    /// Returns a group's work that outlives its acknowledgement, even while that is on its way.
    pub(super) fn pools(&self, group: GroupId) -> Vec<Pool> {
        self.past.through(self.now_ms).pools(self.session.world(), group, self.now_ms)
    }

    /// Returns the way in which a queue is stalled, unless that ends at the shown instant.
    pub(super) fn stall(&self, group: Option<GroupId>, queue: MessageQueue) -> Option<StallKind> {
        let kind = self.processed.queue(self.world, group?, queue).stall(self.now_ms)?.kind;
        let is_member =
            |client: ClientId| self.after_travel().started(client).map(|own| own.group) == group;

        let has_ended = if kind == StallKind::Unserved {
            self.transfers().any(|one| one.queue == queue && is_member(one.client))
        } else {
            // The attempts of a failing message belong to its stall.
            self.blocks_queue()
                && self.legs.iter().any(|leg| {
                    leg.group == group
                        && matches!(leg.to, Station::Acked { queue: of, .. } if of == queue)
                })
        };
        (!has_ended).then_some(kind)
    }

    /// Returns the transfers in the rest of this instant.
    fn transfers(&self) -> impl Iterator<Item = Transfer> + '_ {
        let upcoming = self.past.upcoming_transfers(self.now_ms);
        let travelling = self.legs.iter().filter_map(|leg| match (leg.from, leg.to) {
            (Station::Consumer { client, queue, .. }, _)
            | (_, Station::Consumer { client, queue, .. }) => Some(Transfer { client, queue }),
            _ => None,
        });
        upcoming.chain(travelling)
    }
}
