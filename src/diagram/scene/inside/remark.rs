//! The wait or the latest event of a queue in a consumer, in one line.

use lockstep_sim::base::ids::{ClientId, MessageQueue, MsgId};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::nodes::consumer::classic::{Client, Task};
use lockstep_sim::protocol::fact::{Fact, FilterSide};
use lockstep_sim::protocol::pop::{ActKind, GrpcKind, PopFact};

use super::{quiet, waiting};
use crate::diagram::scene::{Source, Status, Tone};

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

/// Says what happened last to a queue in a consumer: a result, an acknowledgement or a [`notice`].
pub(super) fn latest(
    source: &Source<'_>,
    id: ClientId,
    queue: MessageQueue,
    [success, failure]: [&str; 2],
) -> Status {
    let text = source.inside_text();
    let grpc = source.world.clients[id.index()].grpc();
    let has_listener = grpc.is_none_or(|client| !matches!(client.kind, GrpcKind::Simple(_)));
    let mut has_later_call = false;

    let mut facts = source.recent();
    while let Some(record) = facts.next() {
        if let Some(notice) = notice(source, id, queue, record.fact) {
            return notice;
        }

        let (msg, outcome) = match record.fact {
            Fact::MessageAcknowledged { client, queue: own, msg, .. }
                if grpc.is_some() && (client, own) == (id, queue) =>
            {
                return quiet(text.acknowledged(&source.name(msg).label));
            }
            Fact::HandlingStarted { client, queue: own, .. } => {
                has_later_call |= (client, own) == (id, queue);
                continue;
            }
            Fact::HandlingEnded { client, queue: own, msg, outcome, .. }
                if has_listener && (client, own) == (id, queue) =>
            {
                (msg, outcome)
            }
            _ => continue,
        };

        // A batch has one result, and one fact for each of its messages.
        let mut of_event = facts.take_while(|other| other.event == record.event);
        let is_batch = of_event.any(|other| matches!(other.fact, Fact::HandlingEnded { .. }));
        let label = if is_batch { text.batch().into() } else { source.name(msg).label };

        let (tone, result) = match outcome {
            Outcome::Success => (Tone::Quiet, success),
            Outcome::Commit => (Tone::Quiet, "COMMIT"),
            Outcome::Later => (Tone::Waiting, failure),
            Outcome::Rollback => (Tone::Waiting, "ROLLBACK"),
            Outcome::Null => (Tone::Waiting, "null"),
            Outcome::Exception => (Tone::Waiting, "Exception"),
        };
        let long = if outcome == Outcome::Exception {
            text.threw(&label)
        } else {
            text.returned(&label, result)
        };
        if has_later_call {
            return Status::new(Tone::Quiet, [text.earlier(&long), text.earlier(result)]);
        }
        return Status::new(tone, [long, source.text().about(&label, result), result.to_owned()]);
    }
    Status::default()
}

/// Says why a consumer has lost a queue, if the broker rejected its offset.
pub(super) fn correction(source: &Source<'_>, id: ClientId, queue: MessageQueue) -> Option<Status> {
    let latest = source.recent().map(|record| record.fact).find(|fact| match *fact {
        Fact::OffsetCorrected { client, queue: own, .. }
        | Fact::QueueAdded { client, queue: own, .. } => (client, own) == (id, queue),
        _ => false,
    })?;
    if matches!(latest, Fact::QueueAdded { .. }) {
        return None;
    }
    notice(source, id, queue, latest)
}

/// Describes an answer of the broker or an act of the proxy that no token shows.
fn notice(source: &Source<'_>, id: ClientId, queue: MessageQueue, fact: Fact) -> Option<Status> {
    let text = source.inside_text();
    let label = |msg| source.name(msg).label;

    let (client, own, status) = match fact {
        Fact::QueueAdded { client, queue, offset } if source.cue.parts.offsets => {
            let words = match first_pull(source, client, queue).filter(|first| *first != offset) {
                Some(first) => text.first_pulled_at(first),
                None => text.started_at(offset),
            };
            (client, queue, quiet(words))
        }
        Fact::OffsetCorrected { client, queue, offset, corrected } => {
            (client, queue, waiting(text.offset_corrected(offset, corrected)))
        }
        Fact::MessagesFiltered { client, queue, count, by, .. } => {
            let words = match by {
                FilterSide::Broker => text.filtered_by_broker(count),
                FilterSide::Client => text.filtered_by_client(count),
            };
            (client, queue, waiting(words))
        }
        Fact::Pop(PopFact::Renewed { client, msg, times, .. }) if client == id => {
            (client, received_from(source, id, msg)?, waiting(text.renewed(&label(msg), times)))
        }
        Fact::Pop(PopFact::ActFailed {
            client, msg, act: ActKind::Ack, code: Some(code), ..
        }) if client == id => {
            let words = text.ack_rejected(&label(msg), code.named().0);
            (client, received_from(source, id, msg)?, Status::new(Tone::Alert, [words]))
        }
        _ => return None,
    };
    ((client, own) == (id, queue)).then_some(status)
}

/// Returns the queue from which a gRPC consumer last received a message.
fn received_from(source: &Source<'_>, id: ClientId, msg: MsgId) -> Option<MessageQueue> {
    source.recent().find_map(|record| match record.fact {
        Fact::Pop(PopFact::Received { client, queue, msg: own, .. })
            if (client, own) == (id, msg) =>
        {
            Some(queue)
        }
        _ => None,
    })
}

/// Returns the offset of a consumer's first pull since it took a queue.
fn first_pull(source: &Source<'_>, id: ClientId, own: MessageQueue) -> Option<u32> {
    let mut first = None;
    for record in source.recent() {
        match record.fact {
            Fact::QueueAdded { client, queue, .. } if (client, queue) == (id, own) => break,
            Fact::PullHeld { client, queue, offset }
            | Fact::MessagesPulled { client, queue, offset, .. }
            | Fact::MessagesFiltered { client, queue, offset, .. }
                if (client, queue) == (id, own) =>
            {
                first = Some(offset);
            }
            _ => {}
        }
    }
    first
}
