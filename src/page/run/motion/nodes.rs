//! The state that each queue and consumer shows within one millisecond.
//!
//! Several motions divide a millisecond, and so a node could change before its cause has reached it. One
//! rule prevents that: a node that takes part in a highlight keeps its state until the token, the request
//! or the answer reaches it, and then shows everything up to its next highlight.

use lockstep_sim::base::ids::{ClientId, MessageQueue};
use lockstep_view::itinerary::Station;

use super::Kind;
use super::highlights::{Content, Highlight};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Node {
    Queue(MessageQueue),
    Consumer(ClientId),
}

impl Node {
    fn of(station: Station) -> Option<Self> {
        match station {
            Station::Queue { queue, .. }
            | Station::Acked { queue, .. }
            | Station::CommittedOffset { queue } => Some(Self::Queue(queue)),
            Station::Consumer { client, .. }
            | Station::Cache { client, .. }
            | Station::LocalOffset { client, .. } => Some(Self::Consumer(client)),
            _ => None,
        }
    }
}

impl Highlight {
    /// Returns the nodes that it changes.
    pub(super) fn nodes(&self) -> Vec<Node> {
        let mut nodes = Vec::new();
        for leg in self.legs() {
            nodes.extend([leg.from, leg.to].into_iter().filter_map(Node::of));
        }

        let is_request = self.is_request();
        for decision in self.decisions() {
            if is_request || decision.kind.is_by_broker() {
                nodes.extend(decision.queue.map(Node::Queue));
            }
            if is_request || !decision.kind.is_by_broker() {
                nodes.extend(decision.client.map(Node::Consumer));
            }
        }
        nodes
    }

    /// Returns the last event that its nodes may show before it begins.
    fn last_prior_event(&self) -> u32 {
        match &self.content {
            Content::Decisions(all) => self.before.max(all[0].event.saturating_sub(1)),
            _ => self.before,
        }
    }

    pub(super) fn is_request(&self) -> bool {
        self.decisions().first().is_some_and(|decision| matches!(decision.kind, Kind::Request(_)))
    }

    fn takes_token_from(&self, node: Node) -> bool {
        self.legs().iter().any(|leg| Node::of(leg.from) == Some(node))
    }
}

/// Returns the last event that a node may show while tokens have yet to leave it. In a later state,
/// they would be gone.
fn last_before_departure(node: Node, pending: &[Highlight]) -> u32 {
    let departures = pending.iter().filter(|one| one.takes_token_from(node));
    departures.map(|one| one.before).min().unwrap_or(u32::MAX)
}

/// The events of the nodes that take part in the highlights of the current millisecond.
#[derive(Default)]
pub(super) struct NodeEvents(Vec<(Node, u32)>);

impl NodeEvents {
    /// Starts the first of a millisecond's remaining highlights, while the picture shows `event`.
    pub(super) fn begin(&mut self, remaining: &[Highlight], event: u32) {
        for node in remaining.iter().flat_map(Highlight::nodes) {
            if self.0.iter().all(|(other, _)| *other != node) {
                self.0.push((node, event));
            }
        }

        let current = &remaining[0];
        for node in current.nodes() {
            // A consumer that sends a request shows the state in which it has decided on that.
            let is_sender = current.is_request() && matches!(node, Node::Consumer(_));
            let event = if is_sender { current.last_prior_event() } else { current.before };
            self.raise(node, event.min(last_before_departure(node, remaining)).max(current.before));
        }
    }

    /// Lets the first of the remaining highlights reach a node. The millisecond ends with `last_event`.
    pub(super) fn reach(&mut self, node: Node, remaining: &[Highlight], last_event: u32) {
        let later = remaining[1..].iter().filter(|one| one.nodes().contains(&node));
        let next = later.map(Highlight::last_prior_event).min().unwrap_or(last_event);
        let departure = last_before_departure(node, &remaining[1..]);
        self.raise(node, next.max(remaining[0].after).min(departure));
    }

    fn raise(&mut self, node: Node, event: u32) {
        for (_, own) in self.0.iter_mut().filter(|(other, _)| *other == node) {
            *own = event.max(*own);
        }
    }

    /// Lets all nodes follow the picture again, without taking any of them back.
    pub(super) fn release(&mut self, event: u32) {
        self.0.retain(|(_, own)| *own > event);
    }

    /// Returns the nodes that show another event than the rest of the picture.
    pub(super) fn differing(&self, event: u32) -> Vec<(Node, u32)> {
        self.0.iter().copied().filter(|(_, own)| *own != event).collect()
    }
}
