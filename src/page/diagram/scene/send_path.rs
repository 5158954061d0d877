//! The path of one send, which rows highlight in place of a route for every message group.

use lockstep_sim::base::ids::{MessageQueue, Ms, MsgId, ProducerId, TopicId};

use super::{QueueRow, Route, Source, Words};

/// The time for which the path of a send stays highlighted.
const HIGHLIGHT_MS: Ms = 2_000;

#[derive(Clone, Debug)]
pub(crate) struct SendPath {
    pub producer: ProducerId,
    pub queue: MessageQueue,
    /// The message with its key, hash and queue, longest form first.
    pub words: Vec<Words>,
}

impl SendPath {
    pub(super) fn of(source: &Source<'_>, routes: &[Route], queues: &[QueueRow]) -> Option<Self> {
        let (msg, queue) = match source.cue.selected_message() {
            Some(msg) => (msg, queues.iter().find(|row| row.strip.position(msg).is_some())?.queue),
            None => latest_send(source, queues.first()?.queue.topic)?,
        };
        let row = queues.iter().find(|row| row.queue == queue)?;
        let shared = &source.world.shared;
        let message = shared.message(msg);
        if message.topic != queue.topic {
            return None;
        }

        // A route has the present queue count, which an earlier send may not have used.
        let series = &shared.names.series[message.series.index()];
        let is_current =
            source.cue.selected_message().is_none() || !source.outline.has_route_change;
        let route = routes.iter().find(|route| {
            is_current
                && route.series == series.name
                && route.producers.iter().all(|producer| *producer == message.producer)
                && route.queue.is_none_or(|routed| routed == queue)
        });

        let mut steps = Vec::new();
        steps.extend(series.key.as_ref().map(|key| source.diagram_text().key(key)));
        steps.extend(route.and_then(|route| route.arithmetic.clone()));
        steps.push(row.title.clone());

        let label = shared.label(msg).to_string();
        let form = |first: usize| source.text().about(&label, &steps[first..].join(" → ")).into();
        Some(Self {
            producer: message.producer,
            queue,
            words: (0..steps.len()).map(form).collect(),
        })
    }
}

fn latest_send(source: &Source<'_>, topic: TopicId) -> Option<(MsgId, MessageQueue)> {
    if source.cue.is_lesson {
        return None;
    }

    let (at_ms, msg, queue) = source.past.latest_send(topic)?;
    (source.now_ms - at_ms < HIGHLIGHT_MS).then_some((msg, queue))
}
