//! The flag that labels the consumer offset of a queue.

use super::{Lane, Source, Status, Tone, Words};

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
pub(super) fn flag(source: &Source<'_>, lane: &Lane, is_limited: bool) -> Option<Flag> {
    let [reader] = &lane.readers[..] else { return None };
    let is_wanted = source.cue.is_lesson && source.cue.parts.offsets;
    if !is_wanted || !lane.has_offset || lane.strip.len == 0 {
        return None;
    }

    let text = source.diagram_text();
    let (offset, name) = match lane.brokers_view {
        Some(_) => (reader.committed?, text.committed_flag(reader.committed?)),
        None => (lane.next, text.flag(lane.next)),
    };
    let has_other_news = is_limited || lane.status.tone == Tone::Alert;
    Some(Flag {
        offset,
        names: vec![name.into(), text.short_flag(offset).into()],
        note: text.continues_here(&reader.name).into(),
        status: if has_other_news { lane.status.clone() } else { status(source, lane, offset) },
    })
}

fn status(source: &Source<'_>, lane: &Lane, offset: usize) -> Status {
    let text = source.text();
    let mut words = Vec::new();
    if let Some(pull) = lane.pull {
        words = vec![text.next_pull(pull as i64), text.next_pull_briefly(pull as i64)];
    } else if offset == lane.next {
        words.push(text.lag(lane.strip.len.saturating_sub(offset) as i64));
    }

    if lane.status.tone == Tone::Waiting && lane.is_stalled {
        let stalled = text.stalled_briefly();
        let joined = words.first().map(|first| source.stage_text().joined(first, stalled));
        words.insert(0, joined.unwrap_or_else(|| stalled.to_owned()));
    }
    Status::new(Tone::Waiting, words)
}
