//! The offset that only a consumer knows, because it has not committed that yet.

use lockstep_sim::base::ids::GroupId;

use super::{QueueRow, Source, Status, Tone};
use crate::run::system::ConsumerState;

/// Returns a consumer's offset in its most relevant queue that shows only the broker's view.
pub(super) fn local_offset(
    source: &Source<'_>,
    consumer: ConsumerState<'_>,
    queues: &[QueueRow],
) -> Option<Status> {
    if consumer.has_ended() || !commits_offsets(consumer) {
        return None;
    }

    let own = queues.iter().filter(|queue| queue.is_used() && consumer.has_queue(queue.queue));
    let has_several = own.clone().count() > 1;
    let (queue, offset) = own
        .filter_map(|queue| Some((queue, private_offset(source, consumer, queue)?)))
        .min_by_key(|(queue, _)| queue.rank)?;

    let mut local = source.diagram_text().local_offset(offset);
    if has_several {
        local = source.text().about(&queue.title, &local);
    }
    Some(Status::new(Tone::Waiting, [local, source.text().offset(&offset.to_string())]))
}

/// Returns a consumer's local offset, if the broker does not have it and the step shows that.
fn private_offset(
    source: &Source<'_>,
    consumer: ConsumerState<'_>,
    queue: &QueueRow,
) -> Option<i64> {
    queue.brokers_view?;
    let local = consumer.local_offset(queue.queue)?;
    let differs = queue.reader(consumer.group)?.committed.unwrap_or(0) != local as usize;
    (consumer.is_partitioned_from(queue.queue.broker) || differs && source.cue.parts.offsets)
        .then_some(local)
}

/// Whether a lesson keeps a line free for the local offsets of a group's consumers.
pub(super) fn is_reserved(source: &Source<'_>, group: GroupId) -> bool {
    let (cue, outline) = (source.cue, source.outline);
    let shows_commits = outline.has_offset_loss || cue.reserved.charted_offsets;
    let is_needed = outline.has_partition || cue.reserved.offsets && shows_commits;
    cue.is_lesson && is_needed && source.furthest().members(group).any(commits_offsets)
}

/// Whether a consumer has a local copy of the broker's offset. In broadcasting mode, its status has the
/// only one.
fn commits_offsets(consumer: ConsumerState<'_>) -> bool {
    consumer.is_classic() && !consumer.broadcasts()
}
