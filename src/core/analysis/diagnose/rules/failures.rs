//! Causes in the results of listener calls: failures, rollbacks and missing commits.

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::protocol::fact::{Fact, StoredKind};
use lockstep_sim::protocol::pop::{ActKind, PopFact};
use lockstep_sim::rules::retry::{limit_makes_dead_letters, max_attempts};

use super::{Attribution, Case, Cause, RootFactor, Symptom};
use crate::counterfactual::{self, Change};
use crate::diagnose::retry_schedule::wait_ms;
use crate::guarantee::Missing;
use crate::measure::{Call, Detail, MIN_STALL_MS, Observer, POISON, later_messages};
use crate::problem::Above;
use crate::status::calls::succeeds_at;
use crate::status::{config_history, message, ownership};

/// Number of failed dead-letter requests that counts as a pattern.
const MIN_REPEATS: u32 = 3;
/// The time by which an attempt may follow the end of its pause.
const RETRY_TOLERANCE_MS: Ms = 2_000;

/// Returns the fact that restricted a failing consumer to another key.
pub(super) fn key_rule(observer: &Observer<'_>, msg: MsgId, group: GroupId) -> Option<u32> {
    let Change::Without(rules) = counterfactual::other_key(&observer.run, msg, group)? else {
        return None;
    };
    observer.run.fact_index.command(*rules.last()?, observer.run.facts.len())
}

fn is_failed_send_back(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::SendBackFailed { .. }
            | Fact::Pop(PopFact::ActFailed { act: ActKind::DeadLetter, .. })
    )
}

impl Case<'_> {
    /// Whether the results of the message's own calls can explain this occurrence.
    fn concerns_results(&self) -> bool {
        matches!(
            self.one.detail,
            Detail::Blocking { .. }
                | Detail::Attempts { .. }
                | Detail::Failing { .. }
                | Detail::Dead
                | Detail::Repeated { .. }
        )
    }

    /// Returns the message that made a call fail, which may be another one of its batch, and the size
    /// of the batch.
    fn culprit(&self, call: &Call, group: GroupId) -> (MsgId, u32) {
        let batch = self.observer.batch(call);
        let fails = |msg: &MsgId| {
            batch.len() > 1 && succeeds_at(&self.observer.run, *msg, group, 0) != Some(1)
        };
        (batch.iter().copied().find(fails).unwrap_or(call.msg), batch.len() as u32)
    }

    /// Whether one count of the message's attempts went beyond a limit, so that no restart of the
    /// count explains the excess.
    fn counts_beyond(&self, limit: u32) -> bool {
        let is_beyond =
            |fact: &Fact| matches!(*fact, Fact::HandlingStarted { attempt, .. } if attempt > limit);
        self.history.find(is_beyond).is_some()
    }

    /// Returns the maximum number of attempts as of a fact; `None` means unlimited.
    fn attempt_limit(&self, group: GroupId, fact: u32) -> Option<u32> {
        let run = &self.observer.run;
        let (of, model) = (
            config_history::group_at(run, group, fact as usize),
            config_history::model_at(run, fact as usize),
        );
        let limit = match ownership::is_grpc(run.world, group) {
            true if of.pop.retry_max_times < 0 => {
                max_attempts(i32::try_from(model.retry_max_times).unwrap_or(i32::MAX - 1))
            }
            true => max_attempts(of.pop.retry_max_times),
            false => {
                let options = run.world.shared.names.listener_options(group);
                let deliveries = match (of.listener, options.next_delay_level) {
                    (ListenerKind::Concurrent, ..0) => 1,
                    _ => of.effective_max_reconsume_times().checked_add(1)?,
                };
                deliveries.checked_mul(options.max_attempts.into())?
            }
        };
        u32::try_from(limit).ok()
    }
}

/// A broker with a full disk kept rejecting the failed message.
pub(super) fn send_back_rejected(case: &Case<'_>) -> Option<Attribution> {
    let histories = matches!(
        case.one.detail,
        Detail::Idle(_) | Detail::Blocking { .. } | Detail::Attempts { .. }
    )
    .then(|| case.histories())?;
    histories.iter().find_map(|history| {
        // Dead-lettering on receive repeats only if the write failed.
        let is_rejection = |fact: &Fact| {
            is_failed_send_back(fact) || matches!(fact, Fact::Pop(PopFact::DeadOnReceive { .. }))
        };
        history.find(is_rejection)?;
        let broker = history.first_copy()?.1.broker;
        case.observer.full_disks(broker).find_map(|period| {
            let is_during = |index: &u32| {
                (period.from_ms..=period.until_ms).contains(&case.observer.at_ms(*index))
            };
            let rejected: Vec<u32> = history.all(is_rejection).filter(is_during).collect();
            let [first, .., last] = rejected[..] else { return None };
            let times = rejected.len() as u32;
            let problem =
                Cause::NotTakenBack { broker, group: history.group?, msg: history.msg, times };
            Some(
                Attribution::in_category(Symptom::StandsStill, problem, [period.fact, first, last])
                    .advising(Missing::Room)
                    .ranked(times.into()),
            )
        })
    })
}

/// The message failed until it reached the retry limit. Its retries have the same cause.
pub(super) fn dead_letter(case: &Case<'_>) -> Option<Attribution> {
    let (observer, history, group) = (case.observer, &case.history, case.one.group?);
    let dead = history
        .dead_lettered()
        .filter(|_| case.concerns_results() && case.duplicate().is_none())?;
    let Some(call) = history.calls.iter().rfind(|call| call.has_failed() && call.start < dead)
    else {
        return received_behind_failure(case, dead);
    };
    let (msg, size) = case.culprit(call, group);
    let attempts = history.calls.iter().filter(|call| call.start < dead).count() as u32;
    let exhausted =
        Attribution::of(Cause::RetriesExhausted { group, msg, attempts }, [call.start, dead]);
    match case.one.detail {
        Detail::Dead => {}
        Detail::Blocking { failures: POISON.., .. } => return Some(exhausted.ranked(-1)),
        _ => return (!case.one.is_minor).then(|| exhausted.ranked(-1)),
    }
    let copies: Vec<u32> = history.all(|fact| matches!(fact, Fact::DeadLettered { .. })).collect();
    if let [first, second, ..] = copies[..] {
        let problem = Cause::DeadTwice { group, msg: history.msg, messages: 1 };
        return Some(Attribution::in_category(Symptom::DeliveredAgain, problem, [first, second]));
    }
    let shared = &observer.run.world.shared;
    let is_keyed = shared.names.series[shared.message(msg).series.index()].key.is_some();
    let mut later = later_messages(observer, group, call)
        .filter(|other| is_keyed && shared.same_message_group(*other, msg));
    let next = later.find_map(|other| {
        observer
            .history(other, Some(group))
            .calls
            .first()
            .map(|call| call.start)
            .filter(|start| *start > dead)
    });
    let Some(next) = next else { return Some(exhausted.ranked((history.msg == msg).into())) };
    let rejections = history.all(is_failed_send_back).filter(|index| *index < dead).count() as u32;
    let first_attempts = history
        .all(|fact| matches!(fact, Fact::HandlingStarted { attempt: 1, .. }))
        .filter(|index| *index < dead)
        .count() as u32;
    let above =
        case.attempt_limit(group, dead).and_then(|limit| match (rejections, first_attempts) {
            (MIN_REPEATS.., _) => Some(Above::NotTaken { times: rejections, limit }),
            (_, 2..) if attempts > limit && !case.counts_beyond(limit) => {
                Some(Above::CountedAnew { times: first_attempts, limit })
            }
            _ => None,
        });
    let problem = Cause::GivenUp { msg, group, attempts, with: size - 1, above };
    Some(
        Attribution::in_category(Symptom::PassedAfterFailure, problem, [dead, next])
            .ranked(2 + i64::from(history.msg == msg)),
    )
}

/// A `SimpleConsumer` received the message, each time behind one that failed. Those deliveries count
/// towards its own retry limit.
fn received_behind_failure(case: &Case<'_>, dead: u32) -> Option<Attribution> {
    let (observer, group) = (case.observer, case.one.group?);
    let is_receive = |fact: &Fact| matches!(fact, Fact::Pop(PopFact::Received { .. }));
    let received = case.history.all(is_receive).rfind(|index| *index < dead)?;
    let event = observer.run.facts[received as usize].event;
    let earlier = observer.facts(0, received).rev();
    let mut batch =
        earlier.take_while(|(index, _)| observer.run.facts[*index as usize].event == event);
    batch.find_map(|(_, fact)| {
        let Fact::Pop(PopFact::Received { msg, .. }) = fact else { return None };
        let history = observer.history(msg, Some(group));
        let failed =
            history.calls.iter().find(|call| call.start > received && call.has_failed())?;
        let cause = Cause::RetriesExhausted { group, msg, attempts: history.calls.len() as u32 };
        Some(Attribution::of(cause, [received, failed.start, dead]).ranked(-1))
    })
}

/// A message is rolled back repeatedly, which repeats all messages since the last commit. A rollback
/// does not count as a failure.
pub(super) fn rolled_back(case: &Case<'_>) -> Option<Attribution> {
    let (observer, group) = (case.observer, case.one.group?);
    let call = case
        .history
        .calls
        .first()
        .filter(|_| case.concerns_results() && case.history.calls.len() >= POISON as usize)?;
    [call.msg].into_iter().chain(later_messages(observer, group, call)).find_map(|msg| {
        let history = observer.history(msg, Some(group));
        let rollbacks: Vec<u32> = history
            .all(|fact| matches!(fact, Fact::HandlingEnded { outcome: Outcome::Rollback, .. }))
            .collect();
        let problem = Cause::RollsBack { msg, group, times: rollbacks.len() as u32 };
        (rollbacks.len() >= POISON as usize).then(|| {
            Attribution::in_category(
                Symptom::DeliveredAgain,
                problem,
                [rollbacks[0], rollbacks[rollbacks.len() - 1]],
            )
        })
    })
}

/// An ordered message goes through the retry topic each time it reaches the retry limit.
pub(super) fn retry_loop(case: &Case<'_>) -> Option<Attribution> {
    let group = case.one.group.filter(|group| {
        case.concerns_results()
            && message::loops_through_retry_topic(case.observer.run.world, *group)
    })?;
    let is_retry = |fact: &Fact| matches!(*fact, Fact::MessageStored { queue, kind, .. } if kind == StoredKind::Retry || queue.topic == case.observer.run.world.shared.group(group).retry_topic);
    let rounds: Vec<u32> = case.history.all(is_retry).collect();
    let [first, .., last] = rounds[..] else { return None };
    let problem = Cause::GoesRound { msg: case.one.msg, group, times: rounds.len() as u32 };
    Some(Attribution::in_category(Symptom::DeliveredAgain, problem, [first, last]))
}

/// A message keeps failing in an ordered consumer group while later ones wait.
pub(super) fn poison(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Blocking { failures: failures @ POISON.., is_ordered: true, .. } = case.one.detail
    else {
        return None;
    };
    let (world, group) = (case.observer.run.world, case.one.group?);
    let mut failed = case.history.calls.iter().filter(|call| call.has_failed());
    let (first, last) = (failed.next()?, failed.next_back()?);

    if case.waits_in_removed_queue(last) {
        return None;
    }

    let ((msg, _), limit) = (case.culprit(last, group), case.attempt_limit(group, last.start));
    // Only a new delivery explains failures beyond the limit.
    let mut deliveries = case.history.all(|fact| {
        matches!(fact, Fact::Pop(PopFact::Popped { .. }) | Fact::HandlingStarted { attempt: 1, .. })
    });
    let again = deliveries.find(|index| *index > first.start);
    if limit.is_some_and(|limit| failures > limit && (again.is_none() || case.counts_beyond(limit)))
    {
        return None;
    }
    let can_end = limit_makes_dead_letters(world.shared.model.version)
        && succeeds_at(&case.observer.run, msg, group, failures).is_none();
    let attribution = Attribution::in_category(
        Symptom::StandsStill,
        Cause::Poison { msg, group, failures, limit },
        first
            .end
            .into_iter()
            .chain(last.end)
            .chain(again.filter(|_| limit.is_some_and(|limit| failures > limit))),
    );
    Some(
        attribution
            .advising((limit.is_none() && can_end).then_some(Missing::RetryLimit(group)))
            .ranked(case.one.until_ms - case.one.from_ms),
    )
}

/// Whether a cause lies in the retries of the first message of a queue.
pub(super) fn is_blocked_by_retries(cause: Cause) -> bool {
    matches!(cause, Cause::RetriesBlockQueue { .. }) || matches!(cause, Cause::Poison { .. })
}

/// Returns the pause before the message's successful attempt, if the group's settings made it long.
pub(super) fn last_pause(case: &Case<'_>) -> Option<RootFactor> {
    let Case { observer, history, .. } = case;
    let success = history.calls.iter().find(|call| call.succeeded)?;
    let failures = history.calls.iter().filter(|call| call.has_failed());
    let failures = failures.filter(|call| call.end < Some(success.start));
    let last = failures.clone().next_back()?;

    let pause_ms = observer.at_ms(success.start) - observer.end_ms(last.end);
    let setting_ms = wait_ms(observer.run.world, case.one.group?, failures.count() as u32)?;
    let is_configured = (setting_ms / 2..=setting_ms + RETRY_TOLERANCE_MS).contains(&pause_ms);
    (pause_ms >= MIN_STALL_MS && is_configured)
        .then_some(RootFactor::RetryPause { client: success.client, pause_ms })
}

/// The listener keeps failing for a message that is still unfinished.
pub(super) fn keeps_failing(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Failing { failures } = case.one.detail else { return None };
    let group = case.one.group?;
    let last = case.history.calls.iter().rfind(|call| call.has_failed())?;

    let (msg, _) = case.culprit(last, group);
    let limit = case.attempt_limit(group, last.start);
    Some(
        Attribution::of(Cause::KeepsFailing { group, msg, failures, limit }, [])
            .ranked(failures.into()),
    )
}

/// The message was processed again because another one of its batch failed.
pub(super) fn batch(case: &Case<'_>) -> Option<Attribution> {
    let (Detail::Attempts { .. }, Some(group)) = (&case.one.detail, case.one.group) else {
        return None;
    };
    // After a successful call, the next delivery is no retry.
    let call = case.history.calls.first().filter(|call| call.has_failed())?;
    let (culprit, messages) = case.culprit(call, group);
    // A message that blocks its queue or is dead-lettered has the worse problem.
    let history = case.observer.history(culprit, Some(group));
    let is_worse = history.dead_lettered().is_some()
        || history.calls.iter().filter(|call| call.has_failed()).count() >= POISON as usize;
    let mut failures = history.calls.iter().filter(|own| own.has_failed());
    let failed = failures.find(|own| own.end > Some(call.start))?.end;
    let problem = Cause::BatchFails { group, messages };
    (messages > 1 && !is_worse).then(|| {
        Attribution::in_category(
            Symptom::DeliveredAgain,
            problem,
            [call.start].into_iter().chain(failed),
        )
    })
}

/// With `autoCommit` off, SUCCESS left the message uncommitted until it was delivered again or
/// `autoCommit` was turned on. Source: `ConsumeMessageOrderlyService.processConsumeResult`.
pub(super) fn not_committed(case: &Case<'_>) -> Option<Attribution> {
    let (observer, history, group) = (case.observer, &case.history, case.one.group?);
    let is_off =
        |fact: u32| !config_history::group_at(&observer.run, group, fact as usize).auto_commit;
    let is_success = |fact: &Fact| matches!(*fact, Fact::HandlingEnded { client, outcome: Outcome::Success, .. } if observer.process(client).classic().is_some());
    let handled =
        history.find(is_success).filter(|fact| case.concerns_results() && is_off(*fact))?;
    let client = history.calls.iter().find(|call| call.end == Some(handled))?.client;
    let next = history
        .all(|fact| matches!(fact, Fact::HandlingStarted { .. } | Fact::MessageAcknowledged { .. }))
        .find(|index| *index > handled)?;
    let (again, waited_ms) = (
        matches!(observer.fact(next), Fact::HandlingStarted { .. }),
        observer.at_ms(next) - observer.at_ms(handled),
    );
    if waited_ms < MIN_STALL_MS || !again && is_off(next) {
        return case.duplicate().map(|_| Attribution::of(Cause::NotCommitted { group }, [handled]));
    }
    let symptom = if again { Symptom::DeliveredAgain } else { Symptom::StandsStill };
    let problem = Cause::Uncommitted { client, group, msg: history.msg, waited_ms, again };
    Some(Attribution::in_category(symptom, problem, [handled, next]).ranked(1))
}

/// With `autoCommit`, the client takes `ROLLBACK` for success. Source:
/// `ConsumeMessageOrderlyService.processConsumeResult`.
pub(super) fn rollback_acknowledged(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Unprocessed(_) = case.one.detail else { return None };
    let end = case.history.calls.last()?.end?;
    let Fact::HandlingEnded { client, outcome: Outcome::Rollback, .. } = case.observer.fact(end)
    else {
        return None;
    };

    let acknowledged =
        case.history.find(|fact| matches!(fact, Fact::MessageAcknowledged { .. }))?;
    Some(Attribution::of(Cause::RollbackAcknowledged { client }, [end, acknowledged]))
}
