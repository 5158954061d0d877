//! The part of a diagnosis that concerns one wait or one message.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use super::fixes::{Verifier, first_remedy};
use super::grouping::{self, Bucket};
use super::report::test_causes;
use super::rules::{Attribution, message_of, obstacle_facts};
use super::{Cause, Finding, Remedy, Symptom, SymptomKind};
use crate::measure::{Call, Detail, Measurement, Observer, Occurrence, is_obstacle};
use crate::status::{
    Explanation, GroupState, Headline, QueueState, Reason, Run, WorkState, config_history,
    entity_states, message,
};
use crate::summary::Summary;

/// The ratio to a listener's usual time from which a call is slow.
const SLOW_CALL_RATIO: Ms = 2;
/// The duration below which no call is slow.
const MIN_SLOW_CALL_MS: Ms = 2_000;

/// The message behind an explanation.
struct Subject {
    msg: MsgId,
    group: Option<GroupId>,
    /// The queue in which it is still unfinished.
    queue: Option<MessageQueue>,
}

impl Subject {
    fn of(run: &Run<'_>, explanation: &Explanation) -> Option<Self> {
        let msg = match explanation.headline {
            Headline::Lock { queue, group, .. } => first_in_queue(run, queue, group)?.0,
            Headline::Consumer { state, .. } | Headline::Thread { state, .. } => match state {
                WorkState::Handles { msg, .. } | WorkState::Waits { msg, .. } => msg,
                _ => return None,
            },
            Headline::MessageGroup {
                state: GroupState::Moves { msg, .. } | GroupState::Waits { msg, .. },
                ..
            } => msg,
            ref headline => message_of(headline)?,
        };
        let group = explanation.headline.group(run);

        let unfinished = group.filter(|_| !message::reason(run, msg, group).is_over());
        let queue = unfinished.and_then(|group| message::lies_in(run, msg, group));
        Some(Self { msg, group, queue })
    }

    /// Whether the message has a symptom, or waits because of it.
    fn is_affected_by(&self, observer: &Observer<'_>, one: &Occurrence) -> bool {
        if one.group.is_some() && one.group != self.group {
            return false;
        }

        match one.detail {
            Detail::Overtaken { by, .. } => [one.msg, by].contains(&self.msg),
            Detail::Backlog(_) if one.is_ongoing && self.queue.is_some() => {
                one.evidence.iter().any(|index| {
                    matches!(observer.fact(*index), Fact::MessageStored { queue, .. } if Some(queue) == self.queue)
                })
            }
            _ if one.kind == SymptomKind::Stalled => {
                let is_behind = self.queue.is_some() && one.queue() == self.queue;
                one.is_ongoing && (one.msg == self.msg || is_behind)
            }
            _ => one.msg == self.msg,
        }
    }
}

/// Returns the first unfinished message of a queue, with its status.
fn first_in_queue(run: &Run<'_>, queue: MessageQueue, group: GroupId) -> Option<(MsgId, Reason)> {
    match entity_states::queue(run, queue, group) {
        QueueState::Moves { msg, reason } | QueueState::Waits { msg, reason } => {
            Some((msg, reason))
        }
        QueueState::Empty => None,
    }
}

/// Returns the worst finding of the message behind an explanation, as a [`Diagnosis`](super::Diagnosis)
/// up to the explained time has it, with its remedies. `run` is the state of `session` at that time.
///
/// A wait that is too short to be a finding so far gets the first remedy of its cause, without a replay.
pub fn finding_for(session: &Session, run: &Run<'_>, explanation: &Explanation) -> Option<Finding> {
    let subject = Subject::of(run, explanation)?;
    let now_ms = run.world.now_ms();
    let measurement = Measurement::of(session, run.fact_index, now_ms);
    let observer = &measurement.observer;
    let is_own = |bucket: &Bucket<'_>| {
        bucket.occurrences.iter().any(|one| subject.is_affected_by(observer, one))
    };

    let buckets = grouping::by_cause(&measurement);
    if !buckets.iter().any(is_own) {
        return early_finding(observer, &subject);
    }

    let (buckets, mut findings) = test_causes(&measurement, buckets);
    let index = buckets.iter().position(is_own)?;
    let summary = Summary::measured(&measurement);
    let mut finding = findings.swap_remove(index);
    Verifier::new(&measurement, &buckets, index + 1, &summary, now_ms)
        .complete(&mut finding, &buckets[index]);
    Some(finding)
}

/// Returns the remedy for a listener call that is far slower than usual and holds its queue at `at_ms`,
/// whether or not it is a finding. Its change has not been replayed.
pub fn slow_call_remedy(run: &Run<'_>, at_ms: Ms) -> Option<Remedy> {
    let observer = Observer::new(*run, at_ms.max(run.now_ms()));
    let (client, _) = slow_calls(&observer, at_ms).into_iter().next()?;
    let bucket = bucket_of(&observer, Attribution::of(Cause::CallBlocksQueue { client }, []));
    first_remedy(&observer, &bucket, observer.group_of(client)).filter(|one| one.change.is_some())
}

fn early_finding(observer: &Observer<'_>, subject: &Subject) -> Option<Finding> {
    let group = subject.group?;
    let bucket = bucket_of(observer, cause_of_wait(observer, group, subject.queue?)?);
    let remedy = first_remedy(observer, &bucket, group)?;

    let mut finding = Finding::new(&bucket);
    finding.remedies.push(Remedy { change: None, ..remedy });
    Some(finding)
}

/// Returns what holds up a queue: a slow call, an obstacle or a failing message.
fn cause_of_wait(
    observer: &Observer<'_>,
    group: GroupId,
    queue: MessageQueue,
) -> Option<Attribution> {
    let run = &observer.run;
    let mut calls = slow_calls(observer, observer.until_ms).into_iter();
    if let Some((client, _)) =
        calls.find(|(client, of)| observer.group_of(*client) == group && *of == queue)
    {
        return Some(Attribution::of(Cause::CallBlocksQueue { client }, []));
    }

    let (msg, reason) = first_in_queue(run, queue, group)?;
    let history = observer.history(msg, Some(group));
    if is_obstacle(observer, &reason) {
        let (stored, ..) = history.first_copy()?;
        let waited_ms = observer.until_ms - observer.at_ms(stored);
        let problem = Cause::Stands { msg, group, reason, waited_ms };
        let evidence = obstacle_facts(run, msg, group);
        return Some(Attribution::in_category(Symptom::StandsStill, problem, evidence));
    }

    let is_retried = history.calls.iter().any(Call::has_failed)
        && config_history::is_ordered_at(run, group, run.facts.len());
    is_retried.then(|| Attribution::of(Cause::RetriesBlockQueue { group }, []))
}

fn bucket_of<'a>(observer: &Observer<'_>, cause: Attribution) -> Bucket<'a> {
    Bucket {
        key: cause.key(observer.run.world),
        examples: vec![cause],
        subjects: vec![None],
        occurrences: Vec::new(),
    }
}

/// Returns the consumer and the queue of each slow call of an ordered group that runs at `at_ms`.
fn slow_calls(observer: &Observer<'_>, at_ms: Ms) -> Vec<(ClientId, MessageQueue)> {
    let until = observer.first_at(at_ms + 1);
    let mut running = Vec::new();
    for (_, fact) in observer.facts(0, until) {
        match fact {
            Fact::HandlingStarted { client, queue, msg, .. } => running.push((client, queue, msg)),
            Fact::HandlingEnded { client, queue, msg, .. } => {
                running.retain(|call| *call != (client, queue, msg));
            }
            Fact::ConsumerStopped { client, .. } => running.retain(|call| call.0 != client),
            _ => {}
        }
    }

    running.retain(|(client, _, msg)| {
        let group = observer.group_of(*client);
        let usual_ms = observer.run.world.shared.group(group).handle_ms.1;
        let least_ms = usual_ms.saturating_mul(SLOW_CALL_RATIO).max(MIN_SLOW_CALL_MS);
        observer.work_ms(group, *msg) >= least_ms
            && config_history::is_ordered_at(&observer.run, group, until as usize)
    });
    running.into_iter().map(|(client, queue, _)| (client, queue)).collect()
}
