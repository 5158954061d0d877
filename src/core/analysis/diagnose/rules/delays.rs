//! Causes of delayed messages that are refused, early or late.

use lockstep_sim::base::ids::Party;
use lockstep_sim::model::Version;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, SendFailure};
use lockstep_sim::protocol::pop_packet::GrpcCode;

use super::{Attribution, Case, Cause, Symptom};
use crate::command_index::CommandKey;
use crate::measure::{Detail, MIN_STALL_MS, SymptomKind};
use crate::problem::Held;
use crate::status::{Reason, ownership};

/// Source: proxy `SendMessageActivity.validateDelayTime`, `HookUtils.transformTimerMessage`.
pub(super) fn above_limit(case: &Case<'_>) -> Option<Attribution> {
    let Case { observer, one, .. } = *case;
    let shared = &observer.run.world.shared;
    let (by_proxy, limit_ms) = match one.detail {
        Detail::Refused(SendFailure::Grpc(GrpcCode::IllegalDeliveryTime)) => {
            (true, shared.model.proxy_max_delay_time_ms)
        }
        Detail::Refused(SendFailure::TimerIllegal) => (false, shared.model.timer_max_delay_ms),
        // A proxy passes the broker's rejection on under another code.
        Detail::Refused(SendFailure::Grpc(_))
            if shared.message(one.msg).timer_delay_ms > shared.model.timer_max_delay_ms =>
        {
            (false, shared.model.timer_max_delay_ms)
        }
        _ => return None,
    };
    Some(Attribution::of(Cause::DelayAboveLimit { by_proxy, limit_ms }, []))
}

/// The requested delay was dropped, or replaced with a delay level that is due at another time.
pub(super) fn not_applied(case: &Case<'_>) -> Option<Attribution> {
    let Case { observer, one, .. } = *case;
    let Detail::Delay { level } = one.detail else { return None };
    let shared = &observer.run.world.shared;
    let message = shared.message(one.msg);
    let misses_due_time = || {
        let due_ms = case.history.facts.iter().find_map(|(_, fact)| match *fact {
            Fact::MessageScheduled { due_ms, .. } => Some(due_ms),
            _ => None,
        });
        due_ms.is_some_and(|due_ms| match one.kind {
            SymptomKind::Early => due_ms < one.until_ms,
            _ => due_ms > one.from_ms,
        })
    };
    let cause = match level {
        None if message.transaction => Cause::DelayInTransaction,
        None if shared.model.version < Version(5, 0, 0) => Cause::DelayIgnored,
        Some(1..) if message.delay_level == 0 && misses_due_time() => Cause::DelayRounded,
        _ => return None,
    };
    Some(Attribution::of(cause, []))
}

/// The clock of a broker or of the message's producer was changed before the delivery.
pub(super) fn clock_skew(case: &Case<'_>) -> Option<Attribution> {
    let Case { observer, one, .. } = *case;
    let Detail::Delay { .. } = one.detail else { return None };
    let producer = Party::Producer(observer.run.world.shared.message(one.msg).producer);
    let until = one.evidence.last().copied().filter(|_| !one.is_ongoing).unwrap_or(u32::MAX);
    let of_broker = observer.incidents(0, until).rev().find_map(|(index, fact)| match fact {
        Fact::ClockJumped { party: party @ Party::Broker(_), .. } => Some((party, index)),
        _ => None,
    });
    // A change of a producer's clock records no fact of its own.
    let of_producer = || {
        let (run, name) = (&observer.run, observer.run.world.shared.names.party_name(producer));
        let sets =
            |(_, c): &(_, Command)| matches!(c, Command::SetClock { party, .. } if party == name);
        let command = run.journal.iter().position(sets)?;
        let fact =
            run.fact_index.command(command as u32, run.facts.len()).filter(|fact| *fact < until)?;
        Some((producer, fact))
    };
    let (party, fact) = of_broker.or_else(of_producer)?;
    Some(Attribution::of(Cause::ClockSkew { party }, [fact]))
}

/// The broker restarted with another delay for the message's level.
/// Source: `ScheduleMessageService.DeliverDelayedMessageTimerTask.correctDeliverTimestamp`.
pub(super) fn levels_changed(case: &Case<'_>) -> Option<Attribution> {
    let Case { observer, one, .. } = *case;
    let Detail::Delay { level: Some(level @ 1..) } = one.detail else { return None };
    let scheduled = *one.evidence.first()?;
    let Fact::MessageScheduled { due_ms, .. } = observer.run.facts[scheduled as usize].fact else {
        return None;
    };
    let mut restarts = observer.incidents(0, u32::MAX);
    let (restart, _) = restarts.rfind(|(_, fact)| match fact {
        Fact::BrokerStopped { broker, .. } => {
            let table = &observer.run.world.brokers[broker.index()].delay.table;
            table.delay_ms(level.into()) != Some(due_ms - observer.at_ms(scheduled))
        }
        _ => false,
    })?;
    Some(Attribution::of(Cause::DelayLevelsChanged, [restart]))
}

/// The broker was down, or its disk full, when the message was due.
pub(super) fn broker_unavailable(case: &Case<'_>) -> Option<Attribution> {
    let Case { observer, one, .. } = *case;
    let (world, msg, time) = (observer.run.world, one.msg, (one.from_ms, one.until_ms));
    let mut sends = case.history.facts.iter().filter(|_| one.kind == SymptomKind::Late).rev();
    let broker = sends.find_map(|(_, fact)| match *fact {
        Fact::SendStarted { queue, .. } => Some(queue.broker),
        _ => None,
    })?;
    let full = case
        .observer
        .full_disks(broker)
        .map(|period| (period, Cause::NotPutBack { broker, msg, waited_ms: period.within(time) }));
    let group = ownership::readers(world, world.shared.message(msg).topic).first().copied();
    let down = case.observer.outages(broker, None).filter_map(|(period, by): (_, Held)| {
        Some((period, Cause::Held { msg, group: group?, by, waited_ms: period.within(time) }))
    });
    let (period, problem) = full.chain(down).max_by_key(|(period, _)| period.within(time))?;
    let waited_ms = period.within(time);
    (waited_ms >= MIN_STALL_MS.min((time.1 - time.0) / 2)).then(|| {
        Attribution::in_category(Symptom::StandsStill, problem, [period.fact]).ranked(waited_ms)
    })
}

/// The message was stored below the progress of its delay level, which a power loss had left ahead.
pub(super) fn below_progress(case: &Case<'_>) -> Option<Attribution> {
    let (Detail::Waiting(reason) | Detail::Unprocessed(reason)) = case.one.detail else {
        return None;
    };
    let Reason::Stranded { broker, level, .. } = reason else { return None };
    let mut facts = case.history.facts.iter().rev();
    let (scheduled, _) = facts.find(|(_, fact)| matches!(fact, Fact::MessageScheduled { .. }))?;

    let (stop, _) = case
        .observer
        .incidents(0, *scheduled)
        .rfind(|(_, fact)| fact.is_host_failure_of(broker))?;
    reason
        .is_below_progress()
        .then(|| Attribution::of(Cause::DelayProgressAhead { level }, [stop, *scheduled]))
}

/// The proxy refused the message's batch without forwarding it, which it does only for a delay level.
/// Source: `MessageBatch.generateFromList`.
pub(super) fn in_batch(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Refused(SendFailure::Grpc(GrpcCode::InternalServerError)) = case.one.detail else {
        return None;
    };
    let run = &case.observer.run;
    let (label, message) =
        (run.world.shared.label(case.one.msg), run.world.shared.message(case.one.msg));
    let is_batched = run.applied(&CommandKey::SentTogether(label)).next().is_some();
    let is_forwarded = case.history.find(|fact| matches!(fact, Fact::SendStarted { .. })).is_some();
    let is_delayed = message.delay_level > 0 || message.timer_delay_ms > 0;
    (is_batched && is_delayed && !is_forwarded).then(|| Attribution::of(Cause::DelayInBatch, []))
}
