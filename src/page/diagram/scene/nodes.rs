//! The nodes of a scene in words, for the keyboard and screen readers.

use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

use super::{Chip, Route, Row, Scene, ShelfKind, Status, Tone};
use crate::base::message::MessageState;
use crate::diagram::label_text::LabelText;
use crate::diagram::processed_text::ProcessedText;
use crate::i18n::focus_view::SceneText;

/// A producer, route, proxy, broker or consumer.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Node {
    pub id: ActionTarget,
    pub name: String,
    pub status: String,
}

impl Scene {
    /// Returns the key, the arithmetic and the queue of a route.
    pub(super) fn steps(&self, route: &Route) -> Vec<String> {
        let queue = self.queues.iter().find(|queue| Some(queue.queue) == route.queue);
        let mut steps = vec![route.key.clone()];
        steps.extend(route.arithmetic.clone());
        steps.extend(queue.map(|queue| queue.title.clone()));
        steps
    }

    /// Returns the nodes in the order in which a message passes them.
    pub(crate) fn nodes(&self, text: SceneText) -> Vec<Node> {
        let mut nodes = Vec::new();
        let mut add = |id, name: String, status: &Status| {
            let status =
                status.words.first().map(|words| words.text.to_string()).unwrap_or_default();
            nodes.push(Node { id, name, status });
        };

        for producer in &self.producers {
            let id = ActionTarget::Subject(Subject::Producer(producer.id));
            add(id, format!("{} {}", text.producer(), producer.name), &producer.status);
        }
        for route in &self.routes {
            if let Some(id) = route.message_group {
                let mut steps = self.steps(route);
                if route.key.is_empty() {
                    steps[0] = LabelText(text.0).no_group().into();
                }
                let path = Status::new(Tone::Quiet, [steps.join(" → ")]);
                add(ActionTarget::Subject(Subject::MessageGroup(id)), route.series.clone(), &path);
            }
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

impl Row {
    /// Returns its messages in the order of their completion, and its verdict.
    pub(crate) fn in_words(&self, text: ProcessedText) -> String {
        let earlier = (self.strip.first > 0).then(|| text.earlier(self.strip.first));
        let chips = self.strip.chips.iter().map(|chip| chip_in_words(chip, text));
        let mut entries: Vec<String> = earlier.into_iter().chain(chips).collect();
        if self.strip.first + self.strip.chips.len() < self.strip.len {
            entries.push("…".to_owned());
        }
        if entries.is_empty() {
            entries.push(text.nothing().to_owned());
        }

        let mut parts = vec![entries.join(text.0.pick(", ", "、"))];
        parts.extend(self.status.words.first().map(|words| words.text.clone()));
        if self.waiting > 0 {
            parts.push(text.waiting(self.waiting));
        }

        let name = if self.title.is_empty() { &self.series } else { &self.title };
        text.row(name, &parts.join(text.0.pick("; ", "；")))
    }
}

fn chip_in_words(chip: &Chip, text: ProcessedText) -> String {
    let name = match &chip.event {
        Some(event) => format!("{} {event}", chip.name.label),
        None => chip.name.label.to_string(),
    };
    let remark = match chip.state {
        MessageState::Acknowledged => return name,
        MessageState::DeadLetter => text.dead_lettered(),
        MessageState::Skipped => text.missing(),
        state => state.words(text.0)[0],
    };
    text.entry(&name, remark)
}
