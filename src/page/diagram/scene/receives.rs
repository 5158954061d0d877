//! The receive calls of a gRPC consumer, for the steps that are about them.

use lockstep_sim::base::ids::{ClientId, Ms};
use lockstep_sim::protocol::pop::GrpcKind;
use lockstep_view::diagram::ConsumerView;

use super::{Sign, Source, Status, Task, Tone};
use crate::i18n::span;

/// A shorter wait for a message is no pause.
const MIN_PAUSE_MS: Ms = 1_000;

/// Adds the consumer's receive call and its last pause. They replace a task that is merely idle.
pub(super) fn add_tasks(source: &Source<'_>, consumer: &ConsumerView, tasks: &mut Vec<Task>) {
    let parts = source.cue.parts;
    let call = parts.receives.then(|| call(source, consumer)).flatten();
    let pause = parts.pauses.then(|| pause(source, consumer)).flatten();
    for task in call.into_iter().chain(pause) {
        let is_idle = |task: &&mut Task| matches!(task.sign, Sign::Vacant) && task.title.is_empty();
        match tasks.iter_mut().find(is_idle) {
            Some(idle) => *idle = Task { sources: std::mem::take(&mut idle.sources), ..task },
            None => tasks.push(task),
        }
    }
}

/// Returns the most tasks that any step adds to the calls of a consumer. A `SimpleConsumer` receives only
/// while it has no call.
pub(super) fn reserved_tasks(source: &Source<'_>, id: ClientId) -> usize {
    let Some(kind) = source.furthest().started(id).and_then(|one| one.grpc_kind()) else {
        return 0;
    };

    let reserved = source.cue.reserved;
    usize::from(reserved.receives && kind == GrpcKind::Push) + usize::from(reserved.pauses)
}

/// Returns the receive call that is pending, or that has returned no messages.
fn call(source: &Source<'_>, consumer: &ConsumerView) -> Option<Task> {
    let (text, (pending, _)) = (source.text(), consumer.polls);
    let last = source.past.was_receive_empty(consumer.id);
    let (title, sign, note) = if pending > 0 {
        let title = if last == Some(false) { text.next_receive() } else { text.receive_call() };
        (title, Sign::Waiting, text.nothing_yet())
    } else if last? {
        (text.receive_call(), Sign::Vacant, text.no_messages())
    } else {
        return None;
    };
    let (title, note) = (title.to_owned(), Status::new(Tone::Waiting, [note]));
    Some(Task { title, note, sign, ..Task::default() })
}

/// Returns the idle time that the consumer's running call has ended.
fn pause(source: &Source<'_>, consumer: &ConsumerView) -> Option<Task> {
    let (msg, idle_ms) = source.past.pause_before_call(consumer.id)?;
    if idle_ms < MIN_PAUSE_MS {
        return None;
    }

    Some(Task {
        title: source.text().idle_before(&source.name(msg).label),
        note: Status::new(Tone::Waiting, [span(idle_ms)]),
        sign: Sign::Waiting,
        ..Task::default()
    })
}
