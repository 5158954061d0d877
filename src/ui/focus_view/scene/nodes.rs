//! The nodes of a scene in words, for the keyboard and screen readers.

use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

use super::{Scene, ShelfKind, Status};
use crate::i18n::focus_view::SceneText;

/// A producer, proxy, broker or consumer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Node {
    pub id: ActionTarget,
    pub name: String,
    pub status: String,
}

impl Scene {
    /// Returns the nodes in the order in which a message passes them.
    pub(crate) fn nodes(&self, text: SceneText) -> Vec<Node> {
        let mut nodes = Vec::new();
        let mut add = |id, name: String, status: &Status| {
            let status = status.words.first().map(|words| words.text.clone()).unwrap_or_default();
            nodes.push(Node { id, name, status });
        };

        for producer in &self.producers {
            let id = ActionTarget::Subject(Subject::Producer(producer.id));
            add(id, format!("{} {}", text.producer(), producer.name), &producer.status);
        }
        for host in self.proxies.iter().chain(&self.brokers) {
            add(host.id, host.name.clone(), &host.status);
        }
        for slave in &self.slaves {
            if let ShelfKind::Slave(id) = slave.kind {
                add(ActionTarget::Broker(id), slave.titles[0].clone(), &slave.status);
            }
        }
        for consumer in &self.consumers {
            if let Some(id) = consumer.id {
                let id = ActionTarget::Subject(Subject::Client(id));
                add(id, format!("{} {}", text.consumer(), consumer.name), &consumer.status);
            }
        }
        nodes
    }
}
