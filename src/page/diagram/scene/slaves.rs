//! The slaves of a scene, each with its copy of its master's messages.

use lockstep_sim::base::ids::{BrokerId, MessageQueue, Party, RecordId};

use super::{IN_USE, QueueRow, Shelf, ShelfKind, Source, Status, Strip, Tone};
use crate::base::message::{Commits, MessageState};
use crate::i18n::sentence::Speaker;

/// Most messages of a slave that are projected beyond those of its queue.
const MAX_CHIPS: usize = 16;
/// Most free places that push the copied messages out of view.
const MAX_LACKING: usize = 2;

/// Returns each slave with its copy: in a lesson of its master's most relevant queue, and otherwise of the
/// commit log.
pub(crate) fn slaves(source: &Source<'_>, queues: &[QueueRow]) -> Vec<Shelf> {
    let names = &source.world.shared.names;
    let slaves = names.masters().flat_map(|master| names.slaves_of(master));
    let with_queue = |id: BrokerId| {
        let own = queues.iter().filter(|queue| queue.queue.broker == names.master_of(id));
        Some(slave(
            source,
            id,
            own.min_by_key(|queue| queue.rank)?,
            queues.len() > 1 && source.cue.is_lesson,
        ))
    };
    slaves.filter_map(with_queue).collect()
}

/// Returns the same offsets as a queue shows, unless the slave has none of them or more.
fn copy_of_queue(
    source: &Source<'_>,
    id: BrokerId,
    queue: &QueueRow,
    committed: Option<i64>,
) -> Strip {
    let broker = source.system().broker(id);
    let (min, max) = broker.range(queue.queue);
    let shown = queue.strip.chips.len().max(queue.strip.final_len.min(MAX_CHIPS)) as i64;
    let first = (queue.strip.first as i64).min(max - shown).max(min);

    let chip = |offset: i64| {
        let commits = Commits::of(committed.map(|own| offset < own).into_iter());
        let name = source.name(broker.message_at(queue.queue, offset)?);
        Some(source.chip(&name, MessageState::Stored(commits)))
    };
    Strip {
        chips: (first..max.min(first + shown)).filter_map(chip).collect(),
        first: first as usize,
        deleted: min as usize,
        len: max as usize,
        final_len: queue.strip.final_len.max(max as usize).max(1),
        anchor: queue.strip.anchor.min(max as usize),
        arriving: 0,
    }
}

/// Returns the end of a slave's commit log, with a free place for each record that it lacks.
fn copy_of_log(source: &Source<'_>, id: BrokerId, master: BrokerId) -> Strip {
    let broker = source.system().broker(id);
    let records = broker.log_range();
    let first = records.end.saturating_sub(MAX_CHIPS as u32).max(records.start);
    let len = records.end as usize;
    let lacking = (source.system().broker(master).log_range().end as usize).saturating_sub(len);

    let chip = |number| {
        let name = source.name(broker.record(RecordId(number))?.msg);
        Some(source.chip(&name, MessageState::Stored(Commits::default())))
    };
    Strip {
        chips: (first..records.end).map_while(chip).collect(),
        first: first as usize,
        deleted: records.start as usize,
        len,
        final_len: (len + lacking).max(1),
        anchor: len,
        arriving: lacking.min(MAX_LACKING),
    }
}

fn slave(source: &Source<'_>, id: BrokerId, row: &QueueRow, names_queue: bool) -> Shelf {
    let (world, diagram, queue) = (source.world, source.label_text(), row.queue);
    let broker = source.system().broker(id);
    let offset = row.group.and_then(|group| broker.committed(group, queue));
    let offset = offset.filter(|_| source.cue.parts.offsets);
    let strip = if source.cue.is_lesson {
        copy_of_queue(source, id, row, offset)
    } else {
        copy_of_log(source, id, queue.broker)
    };

    let speaker = Speaker { world, locale: source.locale };
    let name = source.display_name(&world.shared.names.brokers[id.index()]);
    let title = source.text().slave(&name);
    let with_queue = names_queue.then(|| diagram.joined(&title, &speaker.queue(queue)));
    let is_cut =
        broker.is_up && world.shared.net.is_cut(Party::Broker(id), Party::Broker(queue.broker));
    let state = if is_cut {
        diagram.joined(diagram.cut_off(), &speaker.slave_state(id))
    } else {
        speaker.slave_state(id)
    };
    let offset = offset.map(|offset| source.text().offset(&offset.to_string()));
    let words = offset.into_iter().flat_map(|offset| [diagram.joined(&offset, &state), offset]);
    let is_troubled = !broker.is_up || is_cut || world.has_diverged(id);
    let tone = if is_troubled { Tone::Alert } else { Tone::Quiet };
    Shelf {
        kind: ShelfKind::Slave(id),
        titles: with_queue.into_iter().chain([title, name]).collect(),
        status: Status::new(tone, words.chain([state.clone()])),
        is_of_other_group: false,
        is_hidden: false,
        master: Some(queue.broker),
        wait: None,
        sender: None,
        due_ms: Vec::new(),
        destinations: Vec::new(),
        strip,
        // It is not dimmed while it stands in for its master.
        rank: if source.system().broker(queue.broker).is_up {
            IN_USE
        } else {
            row.rank.min(IN_USE)
        },
    }
}

/// Returns the note of a queue whose master is down, if a consumer gets its messages from a slave.
pub(crate) fn read_elsewhere(source: &Source<'_>, queue: MessageQueue) -> Option<String> {
    let slave = source.system().consumers().find_map(|consumer| consumer.stand_in(queue))?;
    Some(source.text().read_from(&source.node_name(Party::Broker(slave))))
}

/// Returns the note of a queue whose committed offset, and so its lag, comes from a slave.
pub(super) fn offsets_elsewhere(source: &Source<'_>, queue: MessageQueue) -> Option<String> {
    let serving = source.system().serving(queue).id;
    let name = source.node_name(Party::Broker(serving));
    (serving != queue.broker && !source.cue.is_lesson)
        .then(|| source.diagram_text().offsets_of(&name))
}
