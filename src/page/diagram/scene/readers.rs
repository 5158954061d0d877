//! The consumer groups that are drawn on a queue, and the broker's own view of that queue.
//!
//! A queue normally shows the states that its one consumer group gives to its messages. It shows only
//! what the broker knows if it has several groups, if the step shows both the committed and the local
//! offset, or if a partition separates the consumer from the broker.

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{GroupId, MessageQueue, Party};
use lockstep_view::diagram::{DiagramView, QueueView};

use super::{Chip, Lock, Source, Status, Strip, Tone, Words, group_of, locks};
use crate::base::message::{Commits, MessageState};

/// Positions that the broker's view has on each side of its anchor.
const CONTEXT: usize = 24;

/// A consumer group's position in a queue.
#[derive(Clone, Debug)]
pub(crate) struct Reader {
    pub group: GroupId,
    pub name: String,
    /// The offset that the broker has stored for it.
    pub committed: Option<usize>,
    pub lock: Option<Lock>,
    pub is_stalled: bool,
    /// Its name with what the step shows of it, longest first, for a queue that has several.
    pub label: Vec<Words>,
}

/// A queue in the projection of one consumer group.
pub(super) type Reading<'a> = (&'a DiagramView, &'a QueueView);

/// Returns the projections of a queue that can be drawn. An open node has those of one group.
pub(super) fn readings<'a>(
    source: &Source<'_>,
    views: &'a [DiagramView],
    queue: MessageQueue,
) -> Vec<Reading<'a>> {
    let own =
        |view: &'a DiagramView| Some((view, view.queues.iter().find(|row| row.queue == queue)?));
    let most = if source.shows_one_group() { 1 } else { views.len() };
    views.iter().filter_map(own).take(most).collect()
}

/// Keeps the groups that have joined, or else the first.
pub(super) fn retain_joined(source: &Source<'_>, readings: &mut Vec<Reading<'_>>) {
    let has_joined = |(view, _): &Reading<'_>| {
        group_of(view).is_some_and(|group| source.system().members(group).next().is_some())
    };

    if readings.iter().any(has_joined) {
        readings.retain(has_joined);
    } else {
        readings.truncate(1);
    }
}

/// Returns the readers in the order of their groups.
pub(super) fn readers(source: &Source<'_>, readings: &[Reading<'_>]) -> Vec<Reader> {
    let mut all: Vec<Reader> =
        readings.iter().filter_map(|reading| reader(source, *reading)).collect();
    all.order_by_key(|reader| reader.group);

    if all.len() > 1 {
        for Reader { name, lock, .. } in &mut all {
            if let Some(lock) = lock {
                let owned =
                    lock.names.last().map(|owner| source.label_text().joined(name, &owner.text));
                lock.names.splice(..0, owned.clone().map(Words::from));
                lock.note = Status::new(Tone::Quiet, owned.into_iter().chain([name.clone()]));
            }
        }
    }
    all
}

fn reader(source: &Source<'_>, (view, queue): Reading<'_>) -> Option<Reader> {
    let group = group_of(view)?;
    let name = source.display_name(&view.group.as_ref()?.name);
    let committed = source.system().serving(queue.queue).committed(group, queue.queue);
    let shows_lock = source.cue.parts.locks || !source.cue.is_lesson;
    let is_stalled = source.stall(Some(group), queue.queue).is_some();

    let diagram = source.label_text();
    let mut words = vec![name.clone()];
    if source.cue.parts.offsets && !source.world.shared.names.group_broadcasts(group) {
        let forms = source.diagram_text().committed_forms(committed);
        words = forms.iter().map(|offset| diagram.joined(&name, offset)).collect();
    }
    if is_stalled {
        words.insert(0, diagram.joined(&words[0], source.text().stalled_briefly()));
    }

    Some(Reader {
        group,
        name,
        committed: committed.map(|offset| offset.max(0) as usize),
        lock: shows_lock.then(|| locks::lock(source, view, queue)).flatten(),
        is_stalled,
        label: words.into_iter().map(Words::from).collect(),
    })
}

/// Returns the offset below which all readers have committed, if the queue shows the broker's view.
pub(super) fn brokers_view(
    source: &Source<'_>,
    readers: &[Reader],
    queue: MessageQueue,
) -> Option<usize> {
    let is_needed = match readers {
        [] => false,
        [only] => hides_consumers_state(source, only.group, queue),
        _ => true,
    };
    let committed = readers.iter().map(|reader| reader.committed.unwrap_or(0));
    committed.min().filter(|_| is_needed)
}

/// Whether the states of a group's messages are drawn in its consumer. Those of POP are the broker's.
fn hides_consumers_state(source: &Source<'_>, group: GroupId, queue: MessageQueue) -> bool {
    let system = source.system();
    let is_open = matches!(source.cue.open_node(source.world), Some(Party::Client(_)));
    let shows_both = source.cue.parts.offsets && source.cue.shows_commits(source.outline);

    system.members(group).any(|member| member.is_classic())
        && (is_open
            || shows_both
            || system.owners(group, queue).any(|owner| owner.is_partitioned_from(queue.broker)))
}

/// Replaces the chips of a strip with those that the broker has around its anchor.
pub(super) fn show_stored(
    source: &Source<'_>,
    queue: MessageQueue,
    readers: &[Reader],
    strip: &mut Strip,
) {
    let broker = source.system().serving(queue);
    let first = strip.anchor.min(strip.len).saturating_sub(CONTEXT).max(strip.deleted);

    let chip = |offset: usize| {
        let name = source.name(broker.message_at(queue, offset as i64)?);
        let chip = source.chip(&name, stored_state(offset, readers));
        Some(Chip { is_offline: source.is_offline(queue.broker), ..chip })
    };
    strip.chips = (first..strip.len).take(2 * CONTEXT).map_while(chip).collect();
    strip.first = first;
}

/// Returns the state of a message in the broker's view.
pub(super) fn stored_state(offset: usize, readers: &[Reader]) -> MessageState {
    let has_committed = |reader: &Reader| reader.committed.is_some_and(|own| offset < own);
    MessageState::Stored(Commits::of(readers.iter().map(has_committed)))
}
