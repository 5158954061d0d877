//! Tracking of the consumers that hold a message in flight. There can be two at once: when two
//! consumers of a queue overlap, or when a result is late and the message is redelivered.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::protocol::fact::StopKind;
use lockstep_sim::protocol::participants::participants;

use super::strand::{Item, ItemKind, Key};
use super::{Comparison, Side};

/// The consumers that hold a message, in order of receipt.
#[derive(Debug, Default)]
pub(super) struct Holders(Vec<Holder>);

#[derive(Debug)]
struct Holder {
    client: ClientId,
    /// Shared id of the consumer's name.
    name: u32,
    since_ms: Ms,
    attempt: u32,
}

impl Holders {
    /// Applies an item; `client` is the consumer that it concerns.
    pub(crate) fn follow(&mut self, item: &Item, client: Option<ClientId>) {
        let Some(client) = client else { return };
        let had = self.0.iter().position(|holder| holder.client == client);
        let since_ms = item.at_ms;
        let (name, attempt, begun) = match item.what {
            ItemKind::Begun { client: name, attempt } => (name, attempt, true),
            ItemKind::Received { client: name, attempt } => (name, attempt.into(), false),
            _ => return self.0.retain(|holder| holder.client != client),
        };
        let holder = Holder { client, name, since_ms, attempt };
        match had.and_then(|place| self.0.get_mut(place)).filter(|_| begun) {
            // Starting a call on a held message does not change the order of receipt.
            Some(old) => *old = holder,
            None => {
                self.0.retain(|holder| holder.client != client);
                self.0.push(holder);
            }
        }
    }

    /// Returns the shared name ids of the holders, sorted.
    pub(crate) fn names(&self) -> Vec<u32> {
        let mut names: Vec<u32> = self.0.iter().map(|holder| holder.name).collect();
        names.order();
        names
    }

    /// Returns the latest holder and the time it took the message, in ms.
    pub(crate) fn last(&self) -> Option<(ClientId, Ms)> {
        self.0.last().map(|holder| (holder.client, holder.since_ms))
    }

    /// Returns the attempt number of the latest holder. It need not be the highest, because an
    /// offset reset restarts the count.
    pub(crate) fn attempt(&self) -> Option<u32> {
        self.0.last().map(|holder| holder.attempt)
    }

    /// Returns a holder other than `client`.
    pub(crate) fn besides(&self, client: ClientId) -> Option<ClientId> {
        self.0.iter().map(|holder| holder.client).rfind(|other| *other != client)
    }
}

impl Comparison {
    /// Returns the holders of a message after an event; `items` are its consumer group's items for
    /// it.
    pub(super) fn holders(&self, side: Side, items: &[Item], event: u32) -> Holders {
        let mut holders = Holders::default();
        for item in items {
            holders.follow(item, self.actor(side, item));
        }
        // A terminated consumer holds nothing.
        holders
            .0
            .retain(|holder| self.stopped(side, holder.name, holder.since_ms, event).is_none());
        holders
    }

    /// Returns the consumer that an item concerns.
    pub(super) fn actor(&self, side: Side, item: &Item) -> Option<ClientId> {
        self.record(side, item.fact).and_then(|fact| participants(&fact.fact).client)
    }

    /// Returns the time, in ms, at which a process terminated between `from_ms` and `event`. A hung
    /// process does not count; it keeps its messages.
    pub(super) fn stopped(&self, side: Side, name: u32, from_ms: Ms, event: u32) -> Option<Ms> {
        let strand = self.strands.get(&Key::Party(name));
        let items = strand.map_or(&[][..], |strand| strand.until(side, event));
        let ended = |item: &&Item| match item.what {
            ItemKind::Stopped(how) => how != StopKind::Hang && item.at_ms >= from_ms,
            _ => false,
        };
        items.iter().find(ended).map(|item| item.at_ms)
    }
}
