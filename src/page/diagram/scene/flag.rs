//! The flag that labels the consumer offset of a queue.

use super::{QueueRow, Source, Status, Tone, Words};

#[derive(Clone, Debug)]
pub(crate) struct Flag {
    pub offset: usize,
    /// Its names, longest first, and what it means.
    pub names: Vec<Words>,
    pub note: Words,
    /// The status of its queue where the flag is drawn, which does not repeat the offset.
    pub status: Status,
}

/// Returns the flag of a queue with one consumer group, if a step is about that group's offset.
/// `is_limited` says whether the queue's status has a note on its permissions.
pub(super) fn flag(source: &Source<'_>, queue: &QueueRow, is_limited: bool) -> Option<Flag> {
    let [reader] = &queue.readers[..] else { return None };
    let is_wanted = source.cue.is_lesson && source.cue.parts.offsets;
    if !is_wanted || !queue.has_offset || queue.strip.len == 0 {
        return None;
    }

    let text = source.diagram_text();
    let (offset, name) = match queue.brokers_view {
        Some(_) => (reader.committed?, text.committed_flag(reader.committed?)),
        None => (queue.next, text.flag(queue.next)),
    };
    let has_other_news = is_limited || queue.status.tone == Tone::Alert;
    Some(Flag {
        offset,
        names: vec![name.into(), text.short_flag(offset).into()],
        note: text.continues_here(&reader.name).into(),
        status: if has_other_news { queue.status.clone() } else { status(source, queue, offset) },
    })
}

fn status(source: &Source<'_>, queue: &QueueRow, offset: usize) -> Status {
    let text = source.text();
    let mut words = Vec::new();
    if let Some(pull) = queue.pull {
        words = vec![text.next_pull(pull as i64), text.next_pull_briefly(pull as i64)];
    } else if offset == queue.next {
        words.push(text.lag(queue.strip.len.saturating_sub(offset) as i64));
    }

    if queue.status.tone == Tone::Waiting && queue.is_stalled {
        let stalled = text.stalled_briefly();
        let joined = words.first().map(|first| source.label_text().joined(first, stalled));
        words.insert(0, joined.unwrap_or_else(|| stalled.to_owned()));
    }
    Status::new(Tone::Waiting, words)
}
