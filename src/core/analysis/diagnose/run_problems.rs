//! Problems that no symptom of a message shows: rejected statements, ineffective resets, rejected
//! long polls, early acks, producers that fall behind, unconfirmed sends and transactions that were decided both ways.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::protocol::command::Refusal;
use lockstep_sim::protocol::fact::SendFailure;
use lockstep_sim::protocol::fact::{Decision, Fact, ResetHow};
use lockstep_sim::protocol::pop::PopFact;

use super::rules::Attribution;
use super::{Cause, RootFactor, Symptom};
use crate::limits::rejected_polls;
use crate::measure::{History, MIN_STALL_MS, Measurement, Observer, mismatched_transactions};
use crate::status::config_history;
use crate::status::resets::{self, ResetOutcome};

/// Maximum number of facts cited per kind of rejection.
const SHOWN: usize = 3;
/// The number of consecutive sends, each with a longer wait than the last, that shows a backlog.
const MIN_LATE_SENDS: u32 = 20;

pub(super) fn find(measurement: &Measurement<'_>) -> Vec<Attribution> {
    let observer = &measurement.observer;
    let polls = rejected_polls(measurement.session).into_iter();
    let mut found: Vec<Attribution> =
        polls.map(|polls| Attribution::of(Cause::RejectedPolls(polls), [])).collect();
    found.extend(rejected_statements(observer));
    found.extend(producer_backlogs(measurement));
    found.extend(
        observer.incidents(0, u32::MAX).filter_map(|(index, _)| lost_reset(observer, index)),
    );
    for (msg, group) in &measurement.scan.irregular {
        let history = observer.history(*msg, Some(*group));
        found.extend(
            early_ack(observer, &history)
                .into_iter()
                .chain(retry_after_reset(observer, &history))
                .chain(retry_to_other_listener(observer, &history)),
        );
    }
    for one in mismatched_transactions(measurement) {
        let cause = Cause::TransactionMismatch { msg: one.msg, local: one.local };
        found.push(Attribution::of(cause, one.evidence));
    }
    let listed = measurement.occurrences.iter().filter(|one| !one.is_minor);
    let with_symptoms: BTreeSet<_> = listed.map(|one| one.msg).collect();
    let mut unconfirmed = Vec::new();
    for msg in measurement.scan.unusual_sends.iter().copied() {
        let history = observer.history(msg, None);
        if !with_symptoms.contains(&msg) {
            unconfirmed.extend(unconfirmed_send(observer, &history));
        }
        let rollback = history.find(|fact| {
            matches!(fact, Fact::TransactionEnded { decision: Decision::Rollback, .. })
        });
        let evidence =
            rollback.zip(history.first_copy()).filter(|(rollback, (stored, ..))| rollback < stored);
        found.extend(evidence.map(|(rollback, (stored, ..))| {
            Attribution::of(Cause::CommittedAfterRollback { msg }, [rollback, stored])
        }));
    }
    drop_resent(observer, &mut unconfirmed);
    found.extend(unconfirmed);
    found
}

/// Removes the failures that the application has dealt with by sending the message again.
fn drop_resent(observer: &Observer<'_>, unconfirmed: &mut Vec<Attribution>) {
    if unconfirmed.is_empty() {
        return;
    }

    let all = (0..observer.run.world.shared.messages.len() as u32).map(MsgId);
    let last_sends: BTreeMap<_, MsgId> = all.map(|msg| (observer.identity(msg), msg)).collect();
    unconfirmed.retain(|one| match one.cause {
        Cause::StoredDespiteFailure { msg, .. } => last_sends[&observer.identity(msg)] == msg,
        _ => true,
    });
}

/// A steady load outruns a producer: its sends succeed, but each has waited longer than the last.
fn producer_backlogs(measurement: &Measurement<'_>) -> Vec<Attribution> {
    #[derive(Clone, Default)]
    struct Trend {
        built_ms: Ms,
        waited_ms: Ms,
        rises: u32,
        found: Option<(u32, Ms)>,
    }

    let observer = &measurement.observer;
    let world = observer.run.world;
    let mut trends = vec![Trend::default(); world.producers.len()];

    for (index, fact) in observer.facts(0, u32::MAX) {
        match fact {
            Fact::SendStarted { producer, msg, attempt: 1, .. } => {
                let trend = &mut trends[producer.index()];
                let built_ms = world.shared.message(msg).built_ms;
                let waited_ms = observer.at_ms(index) - built_ms;

                let is_rising = built_ms > trend.built_ms && waited_ms > trend.waited_ms;
                *trend = Trend {
                    built_ms,
                    waited_ms,
                    rises: if is_rising { trend.rises + 1 } else { 0 },
                    ..*trend
                };
                if trend.rises >= MIN_LATE_SENDS && waited_ms >= MIN_STALL_MS {
                    trend.found = Some((index, waited_ms));
                }
            }
            Fact::SendFailed { producer, .. } => trends[producer.index()].rises = 0,
            _ => {}
        }
    }

    let backlogs = world.producers.iter().zip(trends).filter_map(|(producer, trend)| {
        let (index, waited_ms) = trend.found?;
        Some(
            Attribution::of(Cause::ProducerBacklog { producer: producer.id, waited_ms }, [index])
                .ranked(waited_ms),
        )
    });
    backlogs.collect()
}

/// A broker stored the message, but the producer got an error or a status other than `SEND_OK`.
fn unconfirmed_send(observer: &Observer<'_>, history: &History) -> Option<Attribution> {
    let msg = history.msg;
    let is_result =
        |fact: &Fact| matches!(fact, Fact::SendFailed { .. } | Fact::SendCompleted { .. });
    let (stored, result) = (history.accepted()?, history.all(is_result).next_back()?);
    let cause = match observer.fact(result) {
        Fact::SendCompleted { status, .. } => Cause::NotReplicated { msg, status: status? },
        Fact::SendFailed { reason: SendFailure::TimedOut { awaited_slaves: true }, .. } => {
            let sent = history.all(|fact| matches!(fact, Fact::SendStarted { .. })).next()?;
            let timeout_ms = observer.at_ms(result) - observer.at_ms(sent);
            let wait_ms = observer.run.world.shared.model.slave_timeout_ms;
            let factor =
                (timeout_ms <= wait_ms).then_some(RootFactor::SendTimeout { timeout_ms, wait_ms });
            let cause = Cause::TimedOutAtSyncMaster { msg };
            return Some(Attribution::of(cause, [stored, result]).because_of(factor));
        }
        _ => Cause::StoredDespiteFailure { msg, at_ms: observer.at_ms(result) },
    };
    Some(Attribution::of(cause, [stored, result]))
}

/// Returns one problem for each reason for which statements were rejected.
fn rejected_statements(observer: &Observer<'_>) -> Vec<Attribution> {
    let world = observer.run.world;
    let mut kinds: Vec<(&Refusal, u32, Vec<u32>)> = Vec::new();
    for (fact, record) in
        observer.facts(0, u32::MAX).take_while(|_| !world.shared.refusals.is_empty())
    {
        let Fact::CommandRefused { index } = record else { continue };
        let Some(refusal) = world.refusal(index) else { continue };
        match kinds.iter_mut().find(|known| known.0 == refusal) {
            Some(known) => known.2.push(fact),
            None => kinds.push((refusal, index, vec![fact])),
        }
    }
    let problem = |(_, index, facts): (_, u32, Vec<u32>)| {
        let problem = Cause::CommandsRefused { index, commands: facts.len() as u32 };
        Attribution::in_category(Symptom::CommandRefused, problem, facts.into_iter().take(SHOWN))
    };
    kinds.into_iter().map(problem).collect()
}

/// A client-side (legacy) reset was lost with the consumer that had to commit the offset, and no
/// later reset of the queue took effect.
fn lost_reset(observer: &Observer<'_>, reset: u32) -> Option<Attribution> {
    let run = &observer.run;
    let Fact::OffsetReset { group, queue, how: ResetHow::Clients, .. } = observer.fact(reset)
    else {
        return None;
    };
    let ResetOutcome::Lost { client, by } = resets::reset_outcome(run, reset) else { return None };
    let is_repeated = observer.incidents(reset + 1, u32::MAX).any(|(index, fact)| {
        matches!(fact, Fact::OffsetReset { group: of, queue: own, .. } if (of, own) == (group, queue)) && !resets::is_lost(run, index)
    });
    let is_received = |fact: &Fact| matches!(*fact, Fact::ResetReceived { client: of, topic, .. } if (of, topic) == (client, queue.topic));
    let received =
        observer.facts(reset, by).find(|(_, fact)| is_received(fact)).map(|(index, _)| index);
    let problem = Cause::ResetLost { group, client, in_pause: received.is_some() };
    (!is_repeated).then(|| {
        Attribution::in_category(
            Symptom::ResetLost,
            problem,
            [reset, by].into_iter().chain(received),
        )
    })
}

/// A reset covers the queues of a topic, not the consumer group's retry topic.
fn retry_after_reset(observer: &Observer<'_>, history: &History) -> Option<Attribution> {
    let (group, (_, queue, offset)) = (history.group?, history.first_copy()?);
    let retry = history.calls.last().filter(|call| call.queue.topic != queue.topic)?;
    let (reset, _) = observer.incidents(history.calls[0].start, retry.start).rfind(|(_, fact)| {
        matches!(*fact, Fact::OffsetReset { group: of, queue: own, offset: to, .. } if (of, own) == (group, queue) && to > offset)
    })?;
    Some(Attribution::of(Cause::ResetLeftRetries { group, msg: history.msg }, [reset, retry.start]))
}

/// All members of a consumer group share its retry topic, whichever topics they subscribe to.
fn retry_to_other_listener(observer: &Observer<'_>, history: &History) -> Option<Attribution> {
    let (run, msg) = (&observer.run, history.msg);
    let (first, topic) = (history.calls.first()?, run.world.shared.message(msg).topic);
    if run.world.shared.names.own_subscriptions.is_empty() {
        return None;
    }
    let retry = history.calls.iter().find(|call| {
        let subscriptions = config_history::subscriptions_at(run, call.client, call.start as usize);
        call.queue.topic == run.world.shared.group(observer.group_of(call.client)).retry_topic
            && subscriptions.iter().all(|one| one.topic != topic)
    })?;
    let cause = Cause::RetryToOtherListener { client: retry.client, msg };
    Some(Attribution::of(cause, first.end.into_iter().chain([retry.start])))
}

/// A scripted `SimpleConsumer` acknowledged before the configured processing time had passed.
fn early_ack(observer: &Observer<'_>, history: &History) -> Option<Attribution> {
    let (acknowledged, client) = history.facts.iter().find_map(|(index, fact)| match *fact {
        Fact::MessageAcknowledged { client, .. } if observer.is_scripted(client) => {
            Some((*index, client))
        }
        _ => None,
    })?;
    let is_receive = |fact: &Fact| matches!(*fact, Fact::Pop(PopFact::Received { client: of, .. }) if of == client);
    let received = history.all(is_receive).rfind(|index| *index < acknowledged)?;
    let work_ms = observer.work_ms(history.group?, history.msg);
    let is_early = observer.at_ms(acknowledged) - observer.at_ms(received) < work_ms;
    is_early.then(|| {
        Attribution::in_category(
            Symptom::HandledOutOfOrder,
            Cause::AnswersEarly { client, work_ms },
            [received, acknowledged],
        )
    })
}
