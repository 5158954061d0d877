//! The progress that only a consumer knows: its local offset, and its cache during a partition.

use lockstep_sim::base::ids::GroupId;
use lockstep_view::stage::Named;

use super::inside::InsideText;
use super::{Lane, Source, Status, Tone};
use crate::state::system::ConsumerState;

/// Most messages of a cache that are named.
const MAX_CACHED: usize = 4;

#[derive(Clone, Debug)]
pub(crate) struct Progress {
    pub offset: Status,
    /// The offset and the size of the cache on one line.
    pub summary: Status,
    /// The next messages of the cache, and the number of all that wait in it.
    pub cached: Vec<Named>,
    pub waiting: usize,
}

/// Returns a consumer's progress in its most relevant queue that shows only the broker's view.
pub(super) fn progress(
    source: &Source<'_>,
    consumer: ConsumerState<'_>,
    lanes: &[Lane],
) -> Option<Progress> {
    if consumer.has_ended() || !commits_offsets(consumer) {
        return None;
    }

    let own = lanes.iter().filter(|lane| lane.is_used() && consumer.has_queue(lane.queue));
    let has_several = own.clone().count() > 1;
    let (lane, offset) = own
        .filter_map(|lane| Some((lane, private_offset(source, consumer, lane)?)))
        .min_by_key(|(lane, _)| lane.rank)?;

    let mut cached = Vec::new();
    if consumer.is_partitioned_from(lane.queue.broker) {
        let calls = consumer.calls(lane.queue);
        cached = consumer.cached(lane.queue);
        cached.retain(|one| calls.iter().all(|call| call.msg != one.msg));
    }

    let mut local = source.diagram_text().local_offset(offset);
    if has_several {
        local = source.text().about(&lane.title, &local);
    }
    let forms = [local, source.text().offset(&offset.to_string())];

    let count = (!cached.is_empty()).then(|| InsideText(source.locale).cached(cached.len()));
    let counted = count
        .iter()
        .flat_map(|count| forms.iter().map(|form| source.stage_text().joined(form, count)));
    Some(Progress {
        summary: Status::new(Tone::Waiting, counted.chain(forms.clone())),
        offset: Status::new(Tone::Waiting, forms),
        cached: cached.iter().take(MAX_CACHED).map(|one| source.name(one.msg)).collect(),
        waiting: cached.len(),
    })
}

/// Returns a consumer's local offset, if the broker does not have it and the step shows that.
fn private_offset(source: &Source<'_>, consumer: ConsumerState<'_>, lane: &Lane) -> Option<i64> {
    lane.brokers_view?;
    let local = consumer.local_offset(lane.queue)?;
    let differs = lane.reader(consumer.group)?.committed.unwrap_or(0) != local as usize;
    (consumer.is_partitioned_from(lane.queue.broker) || differs && source.cue.parts.offsets)
        .then_some(local)
}

/// Returns the number of lines that a lesson keeps free for the progress of a group's consumers.
pub(super) fn reserved_lines(source: &Source<'_>, group: GroupId) -> usize {
    if !source.cue.is_lesson || !source.furthest().members(group).any(commits_offsets) {
        0
    } else if source.outline.has_partition {
        2
    } else {
        usize::from(source.cue.reserved.offsets)
    }
}

/// Whether a consumer has a local copy of the broker's offset. In broadcasting mode, its status has the
/// only one.
fn commits_offsets(consumer: ConsumerState<'_>) -> bool {
    consumer.is_classic() && !consumer.broadcasts()
}
