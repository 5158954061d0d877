//! The consumer's side of one queue: its cache, its locks, its listener calls and its offset.

use lockstep_sim::base::ids::{ClientId, MessageQueue, MsgId};
use lockstep_sim::protocol::fact::PullPause;
use lockstep_sim::protocol::pop::{GrpcKind, SimpleMode};
use lockstep_sim::protocol::pop_packet::Act;
use lockstep_view::diagram::DiagramView;
use lockstep_view::itinerary::Station;

use super::{Excerpt, Timer, quiet, remark, waiting};
use crate::base::message::MessageState;
use crate::diagram::scene::consumers::MIN_COUNTDOWN_MS;
use crate::diagram::scene::{Chip, Consumer, QueueRow, Source, Status, Tone};
use crate::run::system::{Call, ConsumerState, Gate, Hindrance, Liveness, Step};

const MAX_NAMED_ATTEMPTS: usize = 2;

#[derive(Clone, Debug)]
pub(crate) struct Cache {
    /// The messages in memory, in order. Those in a listener call are still among them.
    pub messages: Excerpt<Chip>,
    pub status: Status,
    pub gate: Gate,
    /// A scripted application has no listener: it has its messages until it acknowledges them.
    pub is_scripted: bool,
    /// The messages that listeners are processing.
    pub calls: Excerpt<Chip>,
    pub call_status: Status,
    /// A handover or an expired lease, or else the latest result.
    pub remark: Status,
    /// The offset in memory, and its periodic commit. A gRPC consumer has neither.
    pub local_offset: Option<i64>,
    pub commit: Option<Timer>,
    /// The label and the invisible time of the followed or first message of a gRPC consumer.
    pub invisible: Option<(String, Timer)>,
}

impl Cache {
    pub(super) fn of(
        source: &Source<'_>,
        views: &[DiagramView],
        consumer: &Consumer,
        process: ConsumerState<'_>,
        row: &QueueRow,
    ) -> Result<Self, Status> {
        let queue = row.queue;
        let calls = process.calls(queue);
        if consumer.has_ended
            && calls.is_empty()
            && (process.has_queue(queue) || consumer.holds(row))
        {
            return Err(lost_memory(source, process, row));
        }

        if !process.has_queue(queue) && calls.is_empty() {
            return Err(absence(source, consumer, process.id, row));
        }

        let is_cut = consumer.unreachable.contains(&queue.broker);
        let messages = if process.is_classic() {
            cached(source, process, row, &calls)
        } else {
            received(source, process, queue)
        };
        let count = messages.range.end as usize;
        let status = if process.is_classic() {
            pull_status(source, process, queue, count, is_cut)
        } else {
            receive_status(source, process, queue, count)
        };

        Ok(Self {
            messages,
            status,
            gate: process.gate(queue),
            is_scripted: process.grpc_kind() == Some(GrpcKind::Simple(SimpleMode::Scripted)),
            calls: call_tokens(source, process.id, &calls, process.liveness != Liveness::Hung),
            call_status: call_status(source, process, queue, &calls, count),
            remark: remark::of(source, process, queue, is_cut),
            local_offset: process.local_offset(queue),
            commit: next_commit(source, process),
            invisible: invisible_time(source, views, process.id, queue),
        })
    }

    pub(crate) fn is_grpc(&self) -> bool {
        !matches!(self.gate, Gate::Lock { .. } | Gate::NoLock)
    }

    /// Whether the consume lock is held, which is the case during an orderly listener call.
    pub(crate) fn holds_consume_lock(&self) -> bool {
        matches!(self.gate, Gate::Lock { .. }) && !self.calls.range.is_empty()
    }
}

fn lost_memory(source: &Source<'_>, process: ConsumerState<'_>, queue: &QueueRow) -> Status {
    let text = source.inside_text();
    let has_lost_offset = process.liveness == Liveness::Crashed && !process.broadcasts();
    let committed = queue.committed.unwrap_or(0) as i64;

    match process.local_offset(queue.queue) {
        Some(offset) if has_lost_offset && source.cue.parts.offsets && offset > committed => {
            quiet(text.offset_lost(offset))
        }
        _ => quiet(text.memory_lost()),
    }
}

/// Says why a consumer has no cache for a queue.
fn absence(source: &Source<'_>, consumer: &Consumer, id: ClientId, queue: &QueueRow) -> Status {
    if let Some(correction) = remark::correction(source, id, queue.queue) {
        return correction;
    }

    match consumer
        .tasks
        .iter()
        .find(|task| !task.is_routine() && task.sources.contains(&queue.queue))
    {
        Some(task) => waiting(&task.title),
        None => quiet(source.inside_text().not_assigned(&queue.title, &consumer.name)),
    }
}

fn cached(
    source: &Source<'_>,
    process: ConsumerState<'_>,
    queue: &QueueRow,
    calls: &[Call],
) -> Excerpt<Chip> {
    let cached = process.cached(queue.queue);
    let ids: Vec<MsgId> = cached.iter().map(|cached| cached.msg).collect();

    tokens(source, &ids, |index| {
        let msg = ids[index];
        let is_taken = calls.iter().any(|call| call.msg == msg)
            || source.is_leaving(msg, |from| matches!(from, Station::Queue { .. }));
        match source.stored_state(queue, cached[index].offset, msg) {
            _ if is_taken => MessageState::HandedOn,
            _ if cached[index].is_processed => MessageState::Acknowledged,
            state @ (MessageState::Blocked | MessageState::WaitingForRetry(_)) => state,
            _ => MessageState::Held,
        }
    })
}

fn received(source: &Source<'_>, process: ConsumerState<'_>, queue: MessageQueue) -> Excerpt<Chip> {
    let (ids, states): (Vec<_>, Vec<_>) = process.received(queue).into_iter().unzip();
    tokens(source, &ids, |index| states[index])
}

/// `count` is the number of the queue's messages in the consumer.
fn call_status(
    source: &Source<'_>,
    process: ConsumerState<'_>,
    queue: MessageQueue,
    calls: &[Call],
    count: usize,
) -> Status {
    let text = source.inside_text();
    let diagram = source.label_text();
    if process.liveness == Liveness::Hung {
        return waiting(diagram.hanging());
    }
    if !calls.is_empty() {
        return progress(source, process.id, calls);
    }

    match process.step(queue) {
        Step::Idle | Step::NeedsLock if source.is_between_calls(process.id, queue) => {
            Status::default()
        }
        // A scripted application has the messages.
        Step::Idle if !process.is_classic() && count > 0 => Status::default(),
        Step::Idle | Step::Dropped => quiet(text.idle()),
        Step::StartingCall => Status::default(),
        Step::BackOff { until_ms } => source.countdown(Tone::Waiting, text.retry_in(), until_ms),
        Step::SendingBack => waiting(text.sending_back()),
        Step::NeedsLock => waiting(text.needs_lock()),
        Step::NeedsThread => waiting(diagram.no_free_thread()),
        Step::PartlySuspended => waiting(text.suspended()),
        Step::Requesting(Act::Ack) => waiting(diagram.acking()),
        Step::Requesting(Act::Change(_)) => waiting(diagram.changing()),
        Step::Requesting(Act::Dead) => waiting(diagram.giving_up()),
        Step::Behind(msg) => waiting(text.received_with(&source.name(msg).label)),
    }
}

fn pull_status(
    source: &Source<'_>,
    process: ConsumerState<'_>,
    queue: MessageQueue,
    count: usize,
    is_cut: bool,
) -> Status {
    let text = source.inside_text();
    if let Some(Hindrance::Reset { .. }) = process.hindrance(queue)
        && let Some(offset) = source.past.reset_offset(process.group, queue)
    {
        return waiting(text.resumes_at(offset));
    }

    let count = text.cached(count);
    let (reason, short) = match process.pull_pause(queue) {
        None => return quiet(count),
        Some(PullPause::CachedCount | PullPause::CachedSize) => {
            (text.over_limit(), text.pull_paused())
        }
        Some(PullPause::Span) => (text.span_too_wide(), text.pull_paused()),
        Some(PullPause::Failed) if is_cut && source.world.shared.names.has_slaves() => {
            (text.master_unreachable(), text.pull_failed())
        }
        Some(PullPause::Failed) => (text.pull_failed(), text.pull_failed()),
        Some(_) => (text.pull_paused(), text.pull_paused()),
    };
    let with_count = |words| source.label_text().joined(&count, words);
    Status::new(Tone::Waiting, [with_count(reason), with_count(short), short.to_owned()])
}

fn next_commit(source: &Source<'_>, process: ConsumerState<'_>) -> Option<Timer> {
    let shared = &source.world.shared;
    let at_ms = process.next_commit_ms()?;

    let text = source.inside_text();
    let words = if process.broadcasts() { text.save_in() } else { text.commit_in() };
    let mut timer = source.timer(words, at_ms, shared.model.persist_consumer_offset_interval_ms);
    if source.cue.parts.pulls && source.cue.is_lesson && !process.broadcasts() {
        let mut long = source.countdown(Tone::Quiet, text.commit_with_pull(), at_ms);
        timer.left.words.insert(0, long.words.remove(0));
    }
    Some(timer)
}

/// Counts the unacknowledged messages, and names the first that the broker has delivered again.
fn receive_status(
    source: &Source<'_>,
    process: ConsumerState<'_>,
    queue: MessageQueue,
    count: usize,
) -> Status {
    let text = source.inside_text();
    let diagram = source.label_text();
    if count == 0 && process.is_receiving() {
        return quiet(text.receiving());
    }

    let repeated = process.deliveries().filter(|(_, own, attempt)| *own == queue && *attempt > 1);
    let named = repeated.take(MAX_NAMED_ATTEMPTS).map(|(msg, _, attempt)| {
        source.text().about(&source.name(msg).label, &source.text().attempt(attempt))
    });

    let mut words = Vec::new();
    if let Some(attempts) = named.reduce(|all, next| diagram.joined(&all, &next)) {
        words = vec![diagram.joined(&text.unacknowledged(count), &attempts), attempts];
    }
    words.extend([text.unacknowledged(count), count.to_string()]);
    Status::new(Tone::Quiet, words)
}

/// The diagram knows the proxy's renewals, which the consumer's own receipt handle does not reflect.
fn invisible_time(
    source: &Source<'_>,
    views: &[DiagramView],
    id: ClientId,
    queue: MessageQueue,
) -> Option<(String, Timer)> {
    let consumer =
        views.iter().flat_map(|view| &view.consumers).find(|consumer| consumer.id == id)?;
    let mut own =
        consumer.holds.iter().flat_map(|hold| &hold.messages).filter(|held| held.queue == queue);
    let followed =
        source.cue.followed().find_map(|msg| own.clone().find(|held| held.name.msg == msg));
    let held = followed.or(own.next())?;

    let group = source.system().consumer(id).group;
    let since_ms = source.past.invisible_since(group, held.name.msg, held.from_ms);
    let mut timer =
        source.timer(source.inside_text().invisible_for(), held.until_ms, held.until_ms - since_ms);
    if held.until_ms <= source.now_ms {
        timer.left = waiting(source.text().lock_expired());
    }
    Some((held.name.label.to_string(), timer))
}

/// Returns the first messages of a list, and those that the cue follows.
fn tokens(
    source: &Source<'_>,
    ids: &[MsgId],
    state: impl Fn(usize) -> MessageState,
) -> Excerpt<Chip> {
    let followed = source.cue.followed().filter_map(|msg| ids.iter().position(|id| *id == msg));
    let points: Vec<i64> = followed.chain([0]).map(|index| index as i64).collect();
    Excerpt::around(0..ids.len() as i64, &points, |at| {
        Some(source.token(ids[at as usize], state(at as usize)))
    })
}

fn call_tokens(
    source: &Source<'_>,
    id: ClientId,
    calls: &[Call],
    is_running: bool,
) -> Excerpt<Chip> {
    let ids: Vec<MsgId> = calls.iter().map(|call| call.msg).collect();
    tokens(source, &ids, |index| {
        let Call { msg, from_ms, until_ms, .. } = calls[index];
        if source.is_leaving(
            msg,
            |from| matches!(from, Station::Consumer { client, .. } if client == id),
        ) {
            MessageState::HandedOn
        } else if is_running {
            MessageState::Processing { from_ms, until_ms, again: false }
        } else {
            MessageState::Held
        }
    })
}

fn progress(source: &Source<'_>, id: ClientId, calls: &[Call]) -> Status {
    let text = source.inside_text();
    match calls {
        [call] if source.past.has_suspended(id, call.msg) => {
            waiting(text.attempt(call.reconsume_times + 1))
        }
        [call] if call.until_ms - call.from_ms < MIN_COUNTDOWN_MS => {
            quiet(source.label_text().handling())
        }
        [call] => source.time_left(Tone::Quiet, call.until_ms),
        [first, ..] if first.batch_size == calls.len() => quiet(source.text().batch(calls.len())),
        _ => quiet(text.calls(calls.len())),
    }
}
