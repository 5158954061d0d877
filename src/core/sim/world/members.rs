//! Queries on the live classic consumers of a group.

use std::collections::BTreeMap;

use super::World;
use crate::base::ids::{ClientId, GroupId};
use crate::nodes::consumer::status::Status;

impl World {
    /// Returns the classic consumers of a group that have not ended, in start order.
    pub fn live_members(&self, group: GroupId) -> impl Iterator<Item = ClientId> + '_ {
        let classic = self.clients.iter().filter_map(|process| process.classic());
        classic
            .filter(move |c| c.group == group && !matches!(c.status, Status::Ended(_)))
            .map(|c| c.id)
    }

    /// Returns two live consumers of a group that have the same client ID.
    pub fn same_client_id(&self, group: GroupId) -> Option<(ClientId, ClientId)> {
        let mut seen = BTreeMap::new();
        self.live_members(group)
            .find_map(|c| Some((seen.insert(self.shared.names.identity(c), c)?, c)))
    }

    /// Returns two live consumers of a group that use different allocation strategies.
    pub fn mixed_strategies(&self, group: GroupId) -> Option<(ClientId, ClientId)> {
        let (names, mut members) = (&self.shared.names, self.live_members(group));
        let first = members.next()?;
        Some((first, members.find(|c| names.strategy(*c) != names.strategy(first))?))
    }
}
