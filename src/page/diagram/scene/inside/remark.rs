//! The wait or the latest event of a queue in a consumer, in one line.

use lockstep_sim::base::ids::{ClientId, MessageQueue};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::FilterSide;

use super::{quiet, waiting};
use crate::diagram::scene::{Source, Status, Tone};
use crate::run::activity::QueueEvent;
use crate::run::system::{ConsumerState, Gate, Hindrance};

/// Says what holds up a queue in a consumer, or else what happened to it last.
pub(super) fn of(
    source: &Source<'_>,
    process: ConsumerState<'_>,
    queue: MessageQueue,
    is_cut: bool,
) -> Status {
    let text = source.inside_text();
    let countdown = |words, until_ms| source.countdown(Tone::Waiting, words, until_ms);

    match process.hindrance(queue) {
        Some(Hindrance::Reset { until_ms }) => countdown(text.reset_applies_in(), until_ms),
        Some(Hindrance::CommitIgnored) => waiting(text.commit_ignored()),
        Some(Hindrance::Removed) => waiting(text.dropped()),
        Some(Hindrance::Dropped) => {
            correction(source, process.id, queue).unwrap_or_else(|| waiting(text.dropped()))
        }
        Some(Hindrance::Handover { retry_ms }) => {
            let mut status = waiting(text.handover_waits());
            if let Some(retry_ms) = retry_ms {
                status
                    .words
                    .insert(0, countdown(text.handover_retry_in(), retry_ms).words.remove(0));
            }
            correction(source, process.id, queue).unwrap_or(status)
        }
        _ if source.cue.parts.pulls && process.awaits_first_pull(queue) => {
            waiting(text.first_pull_pending())
        }
        Some(Hindrance::Relock { at_ms, has_expired: true }) => countdown(text.relock_in(), at_ms),
        Some(Hindrance::Relock { at_ms, .. }) => countdown(text.resumes_in(), at_ms),
        Some(Hindrance::LeaseExpired) => waiting(text.lease_expired()),
        None => match process.lease_end_ms(queue) {
            Some(end_ms) if is_cut && source.cue.parts.locks => countdown(text.own_lease(), end_ms),
            _ => latest(source, process, queue),
        },
    }
}

/// Says what happened last to a queue in a consumer.
fn latest(source: &Source<'_>, process: ConsumerState<'_>, queue: MessageQueue) -> Status {
    let text = source.inside_text();
    let label = |msg| source.name(msg).label;
    let gate = process.gate(queue);
    let results = match gate {
        Gate::Lock { .. } => ["SUCCESS", "SUSPEND_CURRENT_QUEUE_A_MOMENT"],
        Gate::NoLock => ["CONSUME_SUCCESS", "RECONSUME_LATER"],
        _ => ["SUCCESS", "FAILURE"],
    };
    let mut has_later_call = false;

    for event in source.past.queue_events(process.id, queue) {
        return match event {
            QueueEvent::CallStarted => {
                has_later_call = true;
                continue;
            }
            QueueEvent::CallEnded { msg, outcome, is_batch } if gate != Gate::Application => {
                let subject = if is_batch { text.batch().into() } else { label(msg) };
                call_result(source, &subject, outcome, results, has_later_call)
            }
            QueueEvent::Acknowledged { msg } if !process.is_classic() => {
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
