//! The messages that 4.x consumers have pulled, but not yet started.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, Party};
use lockstep_view::diagram::{DiagramView, QueueView, SlotState};
use lockstep_view::itinerary::Station;

use super::{Chip, Source, Task};
use crate::base::message::MessageState;
use crate::run::system::ConsumerState;

/// Most messages of a cache that are projected.
const MAX_CHIPS: usize = 6;

/// The messages of one queue that wait in a consumer.
#[derive(Clone, Debug)]
pub(crate) struct Cache {
    pub queue: MessageQueue,
    /// The first of them. One that is on its way to the listener is handed on, and keeps its place.
    pub chips: Vec<Chip>,
    pub len: usize,
}

impl Source<'_> {
    /// Whether a consumer has a row for its cache. An open one shows more than that.
    pub(super) fn shows_cache(&self, id: ClientId) -> bool {
        self.cue.parts.cache && self.cue.open_node(self.world) != Some(Party::Client(id))
    }
}

/// Returns the caches of a consumer that have messages, without those that its tasks show.
pub(super) fn caches(
    source: &Source<'_>,
    consumer: ConsumerState<'_>,
    views: &[&DiagramView],
    tasks: &[Task],
) -> Vec<Cache> {
    if !consumer.is_classic() || !source.shows_cache(consumer.id) {
        return Vec::new();
    }

    let is_in_task = |msg| tasks.iter().filter_map(Task::chip).any(|chip| chip.name.msg == msg);
    let is_leaving = |msg| {
        source.is_leaving(
            msg,
            |from| matches!(from, Station::Consumer { client, .. } if client == consumer.id),
        )
    };
    let cache = |queue: &QueueView| {
        let is_waiting = |(_, msg): &(i64, MsgId)| !is_in_task(*msg) && !is_leaving(*msg);
        let mut waiting = consumer.waiting(queue.queue).filter(is_waiting);
        let first = waiting.by_ref().take(MAX_CHIPS);
        let chips: Vec<Chip> = first.map(|one| chip(source, consumer.id, queue, one)).collect();
        Cache { queue: queue.queue, len: chips.len() + waiting.count(), chips }
    };
    views.iter().flat_map(|view| &view.queues).map(cache).filter(|cache| cache.len > 0).collect()
}

fn chip(source: &Source<'_>, id: ClientId, queue: &QueueView, (offset, msg): (i64, MsgId)) -> Chip {
    let is_starting = source.legs.iter().any(|leg| {
        leg.msg == msg && matches!(leg.to, Station::Consumer { client, .. } if client == id)
    });
    let slot = queue.slots.iter().find(|slot| slot.offset == offset);

    let state = match slot.map(|slot| slot.state) {
        _ if is_starting => MessageState::HandedOn,
        Some(state @ (SlotState::Blocked | SlotState::Retry(_))) => state.into(),
        _ => MessageState::Held,
    };
    Chip { event: None, ..source.chip(&source.name(msg), state) }
}

/// Returns the offsets of a queue, up to `last`, that wait in a cache of a consumer group.
pub(super) fn cached_offsets(
    source: &Source<'_>,
    group: GroupId,
    queue: MessageQueue,
    last: i64,
) -> Vec<i64> {
    let members = source.system().members(group).filter(|_| source.cue.parts.cache);
    let own = |member: ConsumerState<'_>| {
        let offsets = member.waiting(queue).map(|(offset, _)| offset);
        Vec::from_iter(offsets.take_while(|offset| *offset <= last))
    };
    members.flat_map(own).collect()
}
