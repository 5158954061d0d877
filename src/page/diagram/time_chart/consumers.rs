//! The row of a consumer's listener calls.

use lockstep_sim::base::ids::{ClientId, MessageQueue, Ms};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::model::Blocking;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, FactRecord, StopKind};
use lockstep_sim::protocol::pop::{ActKind, PopFact};
use lockstep_view::pool::pools;

use super::{BarKind, ChartRow, ChartSource};
use crate::run::system::is_scripted;

/// Returns the listener calls, waits, starts and stops of all processes with a consumer's name.
pub(super) fn calls(
    source: &ChartSource<'_>,
    id: ClientId,
    only_queue: Option<MessageQueue>,
) -> ChartRow {
    let text = source.text();
    let name = &source.furthest().shared.names.clients[id.index()];
    let is_own = |client: ClientId| source.run.world.shared.names.clients[client.index()] == *name;
    let is_shown = |client, queue| is_own(client) && only_queue.is_none_or(|only| only == queue);

    // A script has no listener, so its work lasts from the receive call to the acknowledgement.
    let grpc = source.furthest().clients[id.index()].grpc();
    let is_scripted = is_scripted(source.furthest(), id);

    let mut row = ChartRow::new(source.display_name(name));
    let mut refusals = Vec::new();
    let group_id = source.furthest().clients[id.index()].group();
    let group = source.furthest().shared.group(group_id);
    let has_batches = group.batch_max > 1;
    let mut last_start = None;
    let label = |msg| source.run.world.shared.label(msg).to_string();

    for &FactRecord { at_ms, event, fact, .. } in source.facts() {
        match fact {
            Fact::Pop(PopFact::Received { client, queue, msg, .. })
                if is_scripted && is_shown(client, queue) =>
            {
                row.end(at_ms, Some(msg));
                source.start_work(&mut row, at_ms, msg);
            }
            Fact::Pop(PopFact::ReceivedNothing { client, .. }) if is_scripted && is_own(client) => {
                row.mark(at_ms, BarKind::Plain, text.no_messages());
            }
            Fact::HandlingStarted { client, queue, msg, .. }
                if !is_scripted && is_shown(client, queue) =>
            {
                let is_same_call =
                    has_batches && last_start.replace((event, queue)) == Some((event, queue));
                match row.bars.last_mut().filter(|_| is_same_call) {
                    Some(call) => call.labels[0] += &format!(" {}", label(msg)),
                    None => _ = source.start_work(&mut row, at_ms, msg),
                }
            }
            Fact::HandlingEnded { client, msg, outcome, .. } if is_own(client) => {
                let Some(bar) = row.end(at_ms, Some(msg)) else { continue };
                if matches!(outcome, Outcome::Success | Outcome::Commit) {
                    bar.add_duration();
                    if outcome == Outcome::Success && !group.auto_commit {
                        bar.add_detail(text.not_committed());
                    }
                } else {
                    match source.failing_message(group_id, msg, bar.from_ms) {
                        Some(msg) => {
                            let short = text.fails_at(&label(msg));
                            bar.fail(&short);
                            bar.labels.insert(1, short);
                        }
                        None => bar.fail(text.failed()),
                    }
                    match outcome {
                        Outcome::Null => bar.add_detail("null"),
                        Outcome::Exception => bar.add_detail("Exception"),
                        Outcome::Later
                            if group.listener == ListenerKind::Orderly && grpc.is_none() =>
                        {
                            bar.add_detail("SUSPEND")
                        }
                        _ => {}
                    }
                }
            }
            Fact::MessageAcknowledged { client, queue, msg, .. }
                if is_scripted && is_shown(client, queue) =>
            {
                row.mark(at_ms, BarKind::Plain, text.acks(&label(msg)));
            }
            Fact::ResultDiscarded { client, queue, msg, .. } if is_shown(client, queue) => {
                row.mark(at_ms, BarKind::Alert, text.result_discarded(&label(msg)));
            }
            Fact::Pop(PopFact::ActFailed { client, act: ActKind::Ack, code: Some(_), .. })
                if is_own(client) =>
            {
                row.mark(at_ms, BarKind::Alert, text.ack_rejected());
            }
            Fact::QueueSuspended { client, queue, until_ms, .. }
            | Fact::Pop(PopFact::AttemptFailed { client, queue, next_ms: until_ms, .. })
                if is_shown(client, queue) =>
            {
                let bar = row.start(at_ms, BarKind::Waiting, text.pause());
                bar.until_ms = until_ms;
                let has_other_queues =
                    source.furthest().shared.names.read_queues(queue.topic).len() > 1;
                if grpc.is_none()
                    && has_other_queues
                    && source.run.world.shared.model.blocking == Blocking::Queue
                {
                    bar.labels.insert(0, text.queue_pause(queue.id));
                }
                if until_ms <= source.now_ms {
                    bar.add_duration();
                }
            }
            Fact::QueueDropped { client, queue, .. } if is_shown(client, queue) => {
                row.end_named(at_ms, text.pause())
            }
            Fact::ResetReceived { client, until_ms, .. } if is_own(client) => {
                row.end_named(at_ms, text.pause());
                row.start(at_ms, BarKind::Waiting, text.awaits_reset()).until_ms = until_ms;
            }
            Fact::CommandApplied { index } => add_command(source, &mut row, id, index),
            Fact::LockRefused { client, queue, .. }
                if is_own(client) && only_queue == Some(queue) =>
            {
                refusals.push(at_ms);
            }
            Fact::LockGranted { client, queue, .. } if is_shown(client, queue) => {
                add_refusals(source, &mut row, &std::mem::take(&mut refusals));
            }
            Fact::ConsumerStarted { client } if is_own(client) && at_ms > 0 => {
                row.mark(at_ms, BarKind::Plain, text.starts());
            }
            Fact::ConsumerStopped { client, how, .. } if is_own(client) => match how {
                StopKind::Clean => row.end_named(at_ms, text.shuts_down()),
                StopKind::Hang => row.mark(at_ms, BarKind::Alert, text.hangs()),
                StopKind::Crash | StopKind::Silent => {
                    let running = row.bars.iter_mut().filter(|bar| bar.until_ms > at_ms);
                    for call in running.filter(|bar| bar.msg.is_some()) {
                        call.add_detail(text.unfinished());
                    }
                    row.end_all(at_ms);
                    row.mark(at_ms, BarKind::Alert, text.crashes());
                }
            },
            _ => {}
        }
    }

    add_refusals(source, &mut row, &refusals);
    add_pool(source, &mut row, id);
    row
}

/// Adds the unfinished work on messages that a consumer has already acknowledged.
fn add_pool(source: &ChartSource<'_>, row: &mut ChartRow, id: ClientId) {
    let group = source.furthest().clients[id.index()].group();
    let pools = pools(source.facts(), source.run.world, group, source.now_ms);

    for task in pools.iter().filter(|pool| pool.client == id).flat_map(|pool| &pool.tasks) {
        row.bars.retain(|call| call.msg != Some(task.name.msg));
        let bar = source.start_work(row, task.from_ms, task.name.msg);
        bar.until_ms = task.stopped_ms.unwrap_or(task.until_ms);
        bar.add_detail(source.text().in_pool());
    }
}

/// Starts a consumer's shutdown, or starts or ends its partition. Only the journal records those.
fn add_command(source: &ChartSource<'_>, row: &mut ChartRow, id: ClientId, index: u32) {
    let text = source.text();
    let shared = &source.furthest().shared;
    let own = &shared.names.clients[id.index()];
    let wait_ms = shared.group(source.furthest().clients[id.index()].group()).await_termination_ms;
    let (at_ms, command) = &source.run.journal[index as usize];

    match command {
        Command::StopConsumer { name, how: StopKind::Clean } if name == own => {
            let bar = row.start(*at_ms, BarKind::Plain, text.shuts_down());
            if wait_ms > 0 {
                bar.add_detail(&text.waits_up_to(wait_ms));
            }
        }
        Command::Cut { a, b } if a == own || b == own => {
            row.start(*at_ms, BarKind::Alert, text.partitioned());
        }
        Command::Heal { a, b } if a == own || b == own => row.end_named(*at_ms, text.partitioned()),
        _ => {}
    }
}

/// Adds one bar for a series of refused lock requests.
fn add_refusals(source: &ChartSource<'_>, row: &mut ChartRow, times: &[Ms]) {
    if let (Some(first_ms), Some(last_ms)) = (times.first(), times.last()) {
        let label = format!("{} ×{}", source.text().lock_refused(), times.len());
        row.start(*first_ms, BarKind::Waiting, label).until_ms = *last_ms;
    }
}
