//! Tracks each topic's queue counts over time. Omitted counts are filled in and queue ids are
//! validated after all commands have been sorted into execution order.

use std::collections::BTreeMap;

use lockstep_sim::protocol::command::Command;

use super::scope::DEFAULT_QUEUES;
use crate::diagnostic::{Diagnostic, DiagnosticKind};
use crate::program::Planned;
use crate::syntax::action::QueueCounts;
use crate::syntax::span::Span;

/// The part of a command that depends on the queue counts at its execution time.
pub(super) enum Deferred {
    Nothing,
    /// Omitted counts keep their current value.
    Counts(QueueCounts),
    /// The queue named at this span by an offset reset must exist or have existed.
    ResetOf(Span),
}

/// A command with its sort rank among commands at the same time.
pub(super) struct Entry {
    pub rank: u8,
    pub planned: Planned,
    pub open: Deferred,
}

/// Walks the sorted commands, fills in omitted queue counts and reports nonexistent queues.
pub(super) fn resolve_queue_counts(entries: &mut [Entry], problems: &mut Vec<Diagnostic>) {
    // Per topic: the current read and write queue counts, and the highest count so far.
    let mut known: BTreeMap<String, (u16, u16)> = BTreeMap::new();
    let mut most: BTreeMap<String, u16> = BTreeMap::new();
    for Entry { planned, open, .. } in entries {
        match (&mut planned.command, open) {
            (Command::CreateTopic { name, read_queues, write_queues, .. }, _) => {
                known.insert(name.clone(), (*read_queues, *write_queues));
                most.insert(name.clone(), (*read_queues).max(*write_queues));
            }
            (
                Command::UpdateTopic { name, read_queues, write_queues },
                Deferred::Counts(counts),
            ) => {
                let counts_of =
                    known.entry(name.clone()).or_insert((DEFAULT_QUEUES, DEFAULT_QUEUES));
                let (read, write) = *counts_of;
                *counts_of = (counts.read.unwrap_or(read), counts.write.unwrap_or(write));
                (*read_queues, *write_queues) = *counts_of;
                let most = most.entry(name.clone()).or_insert(DEFAULT_QUEUES);
                *most = (*most).max(*read_queues).max(*write_queues);
            }
            (Command::ResetOffset { topic, queue: Some(id), .. }, Deferred::ResetOf(span)) => {
                let Some(queues) = most.get(topic).copied() else { continue };
                if *id >= queues {
                    let problem =
                        DiagnosticKind::QueueNeverWas { topic: topic.clone(), id: *id, queues };
                    problems.push(Diagnostic::new(*span, problem));
                }
            }
            _ => {}
        }
    }
}
