//! The consumer's side of one queue: its cache, its locks, its listener calls and its offset.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::nodes::consumer::classic::{Client, ProcessQueue, Task};
use lockstep_sim::nodes::consumer::grpc::{GrpcClient, LaneState};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::event::{ClientTimer, Event};
use lockstep_sim::protocol::fact::PullPause;
use lockstep_sim::protocol::pop::{GrpcKind, SimpleMode};
use lockstep_sim::protocol::pop_packet::Act;
use lockstep_view::itinerary::Station;
use lockstep_view::stage::{SlotState, StageView, TokenState};

use super::{quiet, remark, waiting, Excerpt, Timer, AWAY, BLOCKED, READY};
use crate::diagram::scene::consumers::MIN_COUNTDOWN_MS;
use crate::diagram::scene::{Chip, Consumer, Face, Lane, Source, Status, Tone};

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

/// What keeps the listener calls of a queue in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Gate {
    /// The local lock of an orderly listener.
    Lock {
        is_held: bool,
    },
    /// A concurrent listener takes no lock.
    NoLock,
    /// A gRPC push consumer: the messages of one receive in turn, those of each message group in
    /// turn, or all at once.
    ByReceive,
    ByMessageGroup,
    Unordered,
    /// A `SimpleConsumer` leaves it to the application.
    Application,
}

/// A message in a listener call, with the call's start and end.
type Call = (MsgId, Ms, Ms);

impl Cache {
    pub(super) fn of(
        source: &Source<'_>,
        views: &[StageView],
        consumer: &Consumer,
        process: &Process,
        lane: &Lane,
    ) -> Result<Self, Status> {
        let text = source.inside_text();
        let had_queue =
            process.classic().is_none_or(|client| client.queues.contains_key(&lane.queue));
        if consumer.has_ended && (had_queue || consumer.holds(lane)) {
            let client =
                process.classic().filter(|client| consumer.has_crashed && !client.broadcasts());
            let offset = client.and_then(|client| client.offsets.get(&lane.queue));
            let committed = lane.committed.unwrap_or(0) as i64;
            return Err(match offset {
                Some(offset) if source.cue.parts.offsets && *offset > committed => {
                    quiet(text.offset_lost(*offset))
                }
                _ => quiet(text.memory_lost()),
            });
        }

        match process {
            Process::Grpc(client) => Ok(of_grpc(source, views, client, lane.queue)),
            Process::Classic(client) => {
                // A call can outlive the cache of its queue.
                if client.queues.contains_key(&lane.queue)
                    || client.handling(lane.queue).next().is_some()
                {
                    let is_cut = consumer.unreachable.contains(&lane.queue.broker);
                    return Ok(of_classic(source, client, lane, is_cut));
                }
                if let Some(correction) = remark::correction(source, client.id, lane.queue) {
                    return Err(correction);
                }

                let task = consumer
                    .tasks
                    .iter()
                    .find(|task| !task.is_routine() && task.sources.contains(&lane.queue));
                Err(match task {
                    Some(task) => waiting(&task.title),
                    None => quiet(text.not_assigned(&lane.title, &consumer.name)),
                })
            }
        }
    }

    pub(crate) fn is_grpc(&self) -> bool {
        !matches!(self.gate, Gate::Lock { .. } | Gate::NoLock)
    }

    /// Whether the consume lock is held, which is the case during an orderly listener call.
    pub(crate) fn holds_consume_lock(&self) -> bool {
        matches!(self.gate, Gate::Lock { .. }) && !self.calls.range.is_empty()
    }
}

fn of_classic(source: &Source<'_>, client: &Client, lane: &Lane, is_cut: bool) -> Cache {
    let text = source.inside_text();
    let queue = lane.queue;
    let cache = client.process_queue(queue);
    let task = cache.map_or(Task::Idle, |cache| cache.task);
    let is_orderly = client.listener == ListenerKind::Orderly;

    let mut calls: Vec<Call> = Vec::new();
    let running = client.calls.iter().filter(|call| call.queue == queue && call.running);
    for call in running.clone() {
        calls.extend(call.batch.iter().map(|cached| (cached.msg, call.since_ms, call.until_ms)));
    }

    let cached: Vec<_> =
        cache.iter().flat_map(|cache| cache.taken().iter().chain(cache.waiting())).collect();
    let ids: Vec<MsgId> = cached.iter().map(|cached| cached.msg).collect();
    let starting =
        client.calls.iter().filter(|call| call.queue == queue).map(|call| call.batch.len());
    let taken = cache.map_or(0, |cache| cache.taken().len()).saturating_sub(starting.sum());
    let auto_commit = source.world.shared.group(client.group).auto_commit;
    let messages = tokens(source, &ids, |index| {
        let msg = ids[index];
        let is_taken = calls.iter().any(|call| call.0 == msg)
            || source.is_leaving(msg, |from| matches!(from, Station::Queue { .. }));
        match source.stored_face(lane, cached[index].offset, msg) {
            _ if is_taken => AWAY,
            // Without autoCommit, a processed message stays among the taken ones.
            _ if index < taken && !auto_commit => Face::Slot(SlotState::Done),
            face @ Face::Token(_) => face,
            _ => READY,
        }
    });

    let call_status = match task {
        _ if !client.is_running() => waiting(text.frozen()),
        _ if calls.len() > 1 && running.count() == 1 => quiet(source.text().batch(calls.len())),
        _ if !calls.is_empty() => {
            attempt(source, client, &calls).unwrap_or_else(|| progress(source, &calls))
        }
        _ if cache.is_none_or(|cache| cache.dropped) => quiet(text.idle()),
        Task::Suspended { until_ms } => source.countdown(Tone::Waiting, text.retry_in(), until_ms),
        Task::SendingBack => waiting(text.sending_back()),
        Task::Relock { .. } if source.is_between_calls(client.id, queue) => Status::default(),
        Task::Relock { .. } => waiting(text.needs_lock()),
        _ if client.busy >= client.threads && client.works_on(queue) => {
            waiting(source.stage_text().no_free_thread())
        }
        _ if cache.is_some_and(|cache| !cache.held.is_empty()) => waiting(text.suspended()),
        _ if source.is_between_calls(client.id, queue) => Status::default(),
        _ => quiet(text.idle()),
    };

    // The task of a dropped queue keeps its last state, although its thread has left.
    let is_held = client.calls.iter().any(|call| call.queue == queue) || task == Task::SendingBack;
    Cache {
        status: reset_target(source, client, queue)
            .unwrap_or_else(|| pull_status(source, cache, is_cut)),
        messages,
        gate: if is_orderly { Gate::Lock { is_held } } else { Gate::NoLock },
        is_scripted: false,
        calls: call_tokens(source, client.id, &calls, client.is_running()),
        call_status,
        remark: remark::of_classic(source, client, queue, is_cut),
        local_offset: client.offsets.get(&queue).copied().filter(|offset| *offset >= 0),
        commit: next_commit(source, client),
        invisible: None,
    }
}

/// Names the offset that the broker has sent, while a reset pauses the consumer.
fn reset_target(source: &Source<'_>, client: &Client, queue: MessageQueue) -> Option<Status> {
    client.reset_until_ms(source.now_ms, queue)?;
    let offset = source.past.reset_offset(client.group, queue)?;
    Some(waiting(source.inside_text().resumes_at(offset)))
}

fn pull_status(source: &Source<'_>, cache: Option<&ProcessQueue>, is_cut: bool) -> Status {
    let text = source.inside_text();
    let count = text.cached(cache.map_or(0, ProcessQueue::count));

    let (reason, short) = match cache.and_then(|cache| cache.pause) {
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
    let with_count = |words| source.stage_text().joined(&count, words);
    Status::new(Tone::Waiting, [with_count(reason), with_count(short), short.to_owned()])
}

fn next_commit(source: &Source<'_>, client: &Client) -> Option<Timer> {
    let shared = &source.world.shared;
    let is_commit = |event: &Event| matches!(event, Event::Client(id, ClientTimer::PushOffsets) if *id == client.id);
    let (at_ms, _) = shared.agenda.unsorted().find(|(_, event)| is_commit(event))?;

    let text = source.inside_text();
    let words = if client.broadcasts() { text.save_in() } else { text.commit_in() };
    let mut timer = source.timer(words, at_ms, shared.model.persist_consumer_offset_interval_ms);
    if source.cue.parts.pulls && source.cue.is_lesson && !client.broadcasts() {
        let mut long = source.countdown(Tone::Quiet, text.commit_with_pull(), at_ms);
        timer.left.words.insert(0, long.words.remove(0));
    }
    client.is_running().then_some(timer)
}

fn of_grpc(
    source: &Source<'_>,
    views: &[StageView],
    client: &GrpcClient,
    queue: MessageQueue,
) -> Cache {
    let text = source.inside_text();
    let stage = source.stage_text();

    let running =
        client.calls.iter().filter(|call| call.running && call.delivery.handle.queue == queue);
    let calls: Vec<Call> =
        running.map(|call| (call.delivery.handle.msg, call.since_ms, call.until_ms)).collect();

    let mut received = Vec::new();
    let mut first_state = None;
    let mut head = None;
    for lane in &client.lanes {
        let own =
            lane.messages.iter().enumerate().filter(|(_, delivery)| delivery.handle.queue == queue);
        for (index, delivery) in own {
            let face = match (index, lane.state) {
                (0, LaneState::Calling) => AWAY,
                (0, LaneState::BackOff { .. }) => {
                    Face::Token(TokenState::Retry(lane.attempt.saturating_sub(1)))
                }
                (_, LaneState::BackOff { .. }) => BLOCKED,
                _ => Face::Token(TokenState::Held),
            };
            received.push((delivery.handle.msg, face));
            head.get_or_insert(lane.messages[0].handle.msg);
            if index == 0 {
                first_state.get_or_insert(lane.state);
            }
        }
    }
    let held = client.held.iter().filter(|delivery| delivery.handle.queue == queue);
    received.extend(held.map(|delivery| (delivery.handle.msg, Face::Token(TokenState::Held))));
    let ids: Vec<MsgId> = received.iter().map(|(msg, _)| *msg).collect();

    let call_status = match first_state {
        _ if !client.is_running() => waiting(text.frozen()),
        _ if !calls.is_empty() => progress(source, &calls),
        Some(LaneState::BackOff { until_ms }) => {
            source.countdown(Tone::Waiting, text.retry_in(), until_ms)
        }
        Some(LaneState::Ready) => waiting(stage.no_free_thread()),
        Some(LaneState::Acting { act } | LaneState::ActAgain { act, .. }) => waiting(match act {
            Act::Ack => stage.acking(),
            Act::Change(_) => stage.changing(),
            Act::Dead => stage.giving_up(),
        }),
        _ if ids.is_empty() && !source.is_between_calls(client.id, queue) => quiet(text.idle()),
        // One receive call can return messages of several queues.
        None => {
            head.map(|msg| waiting(text.received_with(&source.name(msg).label))).unwrap_or_default()
        }
        _ => Status::default(),
    };

    let gate = match client.kind {
        GrpcKind::Simple(_) => Gate::Application,
        _ if client.fifo != Some(true) => Gate::Unordered,
        _ if client.accelerator => Gate::ByMessageGroup,
        _ => Gate::ByReceive,
    };
    let mut status = if ids.is_empty() && client.receives() > 0 {
        quiet(text.receiving())
    } else {
        Status::new(Tone::Quiet, [text.unacknowledged(ids.len()), ids.len().to_string()])
    };

    if let Some(attempts) = attempts(source, client, queue) {
        status.words.splice(
            ..0,
            [stage.joined(&text.unacknowledged(ids.len()), &attempts), attempts].map(Into::into),
        );
    }

    Cache {
        messages: tokens(source, &ids, |index| received[index].1),
        status,
        gate,
        is_scripted: client.kind == GrpcKind::Simple(SimpleMode::Scripted),
        calls: call_tokens(source, client.id, &calls, client.is_running()),
        call_status,
        remark: remark::latest(source, client.id, queue, ["SUCCESS", "FAILURE"]),
        local_offset: None,
        commit: None,
        invisible: invisible_time(source, views, client.id, queue),
    }
}

/// Lists the delivery attempts of the first messages that the broker has delivered again.
fn attempts(source: &Source<'_>, client: &GrpcClient, queue: MessageQueue) -> Option<String> {
    let all = client.lanes.iter().flat_map(|lane| &lane.messages).chain(&client.held);
    let repeated = all.filter(|delivery| delivery.handle.queue == queue && delivery.attempt() > 1);
    let named = repeated.take(MAX_NAMED_ATTEMPTS).map(|delivery| {
        source.text().about(
            &source.name(delivery.handle.msg).label,
            &source.text().attempt(delivery.attempt()),
        )
    });
    named.reduce(|all, next| source.stage_text().joined(&all, &next))
}

/// The stage knows the proxy's renewals, which the consumer's own receipt handle does not reflect.
fn invisible_time(
    source: &Source<'_>,
    views: &[StageView],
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

    let group = source.world.clients[id.index()].group();
    let since_ms = source.past.invisible_since(group, held.name.msg, held.from_ms);
    let mut timer =
        source.timer(source.inside_text().invisible_for(), held.until_ms, held.until_ms - since_ms);
    if held.until_ms <= source.now_ms {
        timer.left = waiting(source.text().lock_expired());
    }
    Some((held.name.label.to_string(), timer))
}

/// Returns the first messages of a list, and those that the cue follows.
fn tokens(source: &Source<'_>, ids: &[MsgId], face: impl Fn(usize) -> Face) -> Excerpt<Chip> {
    let followed = source.cue.followed().filter_map(|msg| ids.iter().position(|id| *id == msg));
    let points: Vec<i64> = followed.chain([0]).map(|index| index as i64).collect();
    Excerpt::around(0..ids.len() as i64, &points, |at| {
        Some(source.token(ids[at as usize], face(at as usize)))
    })
}

fn call_tokens(
    source: &Source<'_>,
    id: ClientId,
    calls: &[Call],
    is_running: bool,
) -> Excerpt<Chip> {
    let ids: Vec<MsgId> = calls.iter().map(|call| call.0).collect();
    tokens(source, &ids, |index| {
        let (msg, from_ms, until_ms) = calls[index];
        if source.is_leaving(
            msg,
            |from| matches!(from, Station::Consumer { client, .. } if client == id),
        ) {
            AWAY
        } else if is_running {
            Face::Token(TokenState::InFlight { from_ms, until_ms, again: false })
        } else {
            Face::Token(TokenState::Held)
        }
    })
}

fn progress(source: &Source<'_>, calls: &[Call]) -> Status {
    match calls {
        [(_, from_ms, until_ms)] if until_ms - from_ms < MIN_COUNTDOWN_MS => {
            quiet(source.stage_text().handling())
        }
        [(_, _, until_ms)] => source.time_left(Tone::Quiet, *until_ms),
        _ => quiet(source.inside_text().calls(calls.len())),
    }
}

/// Names the attempt of a single call, in a lesson in which its message has failed before.
fn attempt(source: &Source<'_>, client: &Client, calls: &[Call]) -> Option<Status> {
    let (&[(msg, ..)], true) = (calls, source.cue.is_lesson) else { return None };
    let has_failed = source.past.has_suspended(client.id, msg);

    let called =
        client.calls.iter().flat_map(|call| &call.batch).find(|called| called.msg == msg)?;
    has_failed.then(|| waiting(source.inside_text().attempt(called.reconsume_times + 1)))
}
