//! The wait or the latest event of a queue in a consumer, in one line.

use lockstep_sim::base::ids::{ClientId, MessageQueue};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::nodes::consumer::classic::{Client, Task};
use lockstep_sim::protocol::fact::FilterSide;
use lockstep_sim::protocol::pop::GrpcKind;

use super::{quiet, waiting};
use crate::diagram::scene::{Source, Status, Tone};
use crate::state::activity::QueueEvent;

/// Says what holds up a queue in a Remoting consumer, or else what happened to it last.
pub(super) fn of_classic(
    source: &Source<'_>,
    client: &Client,
    queue: MessageQueue,
    is_cut: bool,
) -> Status {
    let text = source.inside_text();
    if let Some(until_ms) = client.reset_until_ms(source.now_ms, queue) {
        return source.countdown(Tone::Waiting, text.reset_applies_in(), until_ms);
    }

    if source.world.serving(queue).is_some_and(|broker| broker.has_reset(client.group, queue)) {
        return waiting(text.commit_ignored());
    }

    let Some(cache) = client.process_queue(queue) else { return waiting(text.dropped()) };
    if cache.dropped {
        return correction(source, client.id, queue)
            .unwrap_or_else(|| handover(source, client, queue));
    }

    let master = &source.world.brokers[queue.broker.index()];
    let is_new = !master.offsets.contains_key(&(client.group, queue));
    if source.cue.parts.pulls && is_new && client.locks_queues() && !cache.offset_confirmed {
        return waiting(text.first_pull_pending());
    }

    if client.locks_queues() && cache.locked {
        let lease_ms = source.world.shared.model.client_lock_max_live_time_ms;
        let has_expired = cache.is_lock_expired(source.now_ms, lease_ms);
        match cache.task {
            Task::Relock { at_ms } if at_ms > source.now_ms && client.is_running() => {
                let words = if has_expired { text.relock_in() } else { text.resumes_in() };
                return source.countdown(Tone::Waiting, words, at_ms);
            }
            _ if has_expired => return waiting(text.lease_expired()),
            _ if is_cut && source.cue.parts.locks => {
                return source.countdown(
                    Tone::Waiting,
                    text.own_lease(),
                    cache.last_lock_ms + lease_ms,
                );
            }
            _ => {}
        }
    }

    let results = if client.listener == ListenerKind::Orderly {
        ["SUCCESS", "SUSPEND_CURRENT_QUEUE_A_MOMENT"]
    } else {
        ["CONSUME_SUCCESS", "RECONSUME_LATER"]
    };
    latest(source, client.id, queue, results)
}

/// Says why a consumer still has a queue that it has dropped.
fn handover(source: &Source<'_>, client: &Client, queue: MessageQueue) -> Status {
    let text = source.inside_text();
    if !client.locks_queues() || client.handling(queue).next().is_none() {
        return waiting(text.dropped());
    }

    let mut status = waiting(text.handover_waits());
    if let Some(due_ms) =
        client.round.due_ms.filter(|_| !client.round.running && client.is_running())
    {
        let mut timed = source.countdown(Tone::Waiting, text.handover_retry_in(), due_ms);
        status.words.insert(0, timed.words.remove(0));
    }
    status
}

/// Says what happened last to a queue in a consumer. `results` names a listener's success and failure.
pub(super) fn latest(
    source: &Source<'_>,
    id: ClientId,
    queue: MessageQueue,
    results: [&str; 2],
) -> Status {
    let text = source.inside_text();
    let label = |msg| source.name(msg).label;
    let grpc = source.world.clients[id.index()].grpc();
    let has_listener = grpc.is_none_or(|client| !matches!(client.kind, GrpcKind::Simple(_)));
    let mut has_later_call = false;

    for event in source.past.queue_events(id, queue) {
        return match event {
            QueueEvent::CallStarted => {
                has_later_call = true;
                continue;
            }
            QueueEvent::CallEnded { msg, outcome, is_batch } if has_listener => {
                let subject = if is_batch { text.batch().into() } else { label(msg) };
                call_result(source, &subject, outcome, results, has_later_call)
            }
            QueueEvent::Acknowledged { msg } if grpc.is_some() => {
                quiet(text.acknowledged(&label(msg)))
            }
            QueueEvent::Added { offset, first_pull } if source.cue.parts.offsets => {
                match first_pull {
                    Some(first) if first != offset => quiet(text.first_pulled_at(first)),
                    _ => quiet(text.started_at(offset)),
                }
            }
            QueueEvent::OffsetCorrected { offset, corrected } => {
                waiting(text.offset_corrected(offset, corrected))
            }
            QueueEvent::Filtered { count, by } => match by {
                FilterSide::Broker => waiting(text.filtered_by_broker(count)),
                FilterSide::Client => waiting(text.filtered_by_client(count)),
            },
            QueueEvent::Renewed { msg, times } => waiting(text.renewed(&label(msg), times)),
            QueueEvent::AckRejected { msg, code } => {
                Status::new(Tone::Alert, [text.ack_rejected(&label(msg), code.named().0)])
            }
            _ => continue,
        };
    }
    Status::default()
}

fn call_result(
    source: &Source<'_>,
    subject: &str,
    outcome: Outcome,
    [success, failure]: [&str; 2],
    has_later_call: bool,
) -> Status {
    let text = source.inside_text();
    let (tone, result) = match outcome {
        Outcome::Success => (Tone::Quiet, success),
        Outcome::Commit => (Tone::Quiet, "COMMIT"),
        Outcome::Later => (Tone::Waiting, failure),
        Outcome::Rollback => (Tone::Waiting, "ROLLBACK"),
        Outcome::Null => (Tone::Waiting, "null"),
        Outcome::Exception => (Tone::Waiting, "Exception"),
    };
    let long = if outcome == Outcome::Exception {
        text.threw(subject)
    } else {
        text.returned(subject, result)
    };

    if has_later_call {
        return Status::new(Tone::Quiet, [text.earlier(&long), text.earlier(result)]);
    }
    Status::new(tone, [long, source.text().about(subject, result), result.to_owned()])
}

/// Says why a consumer has lost a queue, if the broker rejected its offset.
pub(super) fn correction(source: &Source<'_>, id: ClientId, queue: MessageQueue) -> Option<Status> {
    let (offset, corrected) = source.past.offset_correction(id, queue)?;
    Some(waiting(source.inside_text().offset_corrected(offset, corrected)))
}
