//! The queues and consumers of a scene, each from the state that it shows during a motion.

use lockstep_sim::base::ids::Party;
use lockstep_view::diagram::DiagramView;

use super::inside::Inside;
use super::{Consumer, QueueRow, Scene, Source, broker, consumers};
use crate::run::activity::Unstored;
use crate::run::motion::Node;

pub(super) struct NodeStates<'a> {
    source: &'a Source<'a>,
    views: &'a [DiagramView],
    others: Vec<Other<'a>>,
}

/// Another state than that of the scene, and the nodes that show it.
struct Other<'a> {
    nodes: &'a [Node],
    source: Source<'a>,
    views: Vec<DiagramView>,
}

impl<'a> NodeStates<'a> {
    pub(super) fn of(source: &'a Source<'a>, views: &'a [DiagramView]) -> Self {
        let mut others = Vec::new();
        for (nodes, world) in source.nodes {
            let source = Source { world, past: source.past.at(world.event()), ..*source };
            others.push(Other { nodes, views: source.views(), source });
        }
        Self { source, views, others }
    }

    pub(super) fn queues(&self, unstored: &[Unstored]) -> Vec<QueueRow> {
        let mut queues = broker::queues(self.source, self.views, unstored);
        let has_queue =
            |other: &&Other<'_>| other.nodes.iter().any(|node| matches!(node, Node::Queue(_)));

        for other in self.others.iter().filter(has_queue) {
            let mut own = broker::queues(&other.source, &other.views, unstored);
            own.retain(|queue| other.nodes.contains(&Node::Queue(queue.queue)));
            replace(&mut queues, own, |one, other| one.queue == other.queue);
        }
        queues
    }

    pub(super) fn consumers(&self, queues: &[QueueRow]) -> Vec<Consumer> {
        let mut all = consumers::consumers(self.source, self.views, queues);
        let has_consumer =
            |other: &&Other<'_>| other.nodes.iter().any(|node| matches!(node, Node::Consumer(_)));

        for other in self.others.iter().filter(has_consumer) {
            let mut own = consumers::consumers(&other.source, &other.views, queues);
            own.retain(|consumer| {
                consumer.ids.iter().any(|id| other.nodes.contains(&Node::Consumer(*id)))
            });
            replace(&mut all, own, |one, other| one.ids == other.ids);
        }
        all
    }

    pub(super) fn inside(&self, scene: &Scene) -> Option<Inside> {
        let is_open = |other: &&Other<'_>| match self.source.cue.open_node(other.source.world) {
            Some(Party::Client(id)) => other.nodes.contains(&Node::Consumer(id)),
            _ => false,
        };
        match self.others.iter().find(is_open) {
            Some(other) => Inside::of(&other.source, &other.views, scene),
            None => Inside::of(self.source, self.views, scene),
        }
    }
}

fn replace<T>(all: &mut [T], replacements: Vec<T>, is_same: fn(&T, &T) -> bool) {
    for replacement in replacements {
        if let Some(own) = all.iter_mut().find(|own| is_same(own, &replacement)) {
            *own = replacement;
        }
    }
}
