//! Causes in the receipt of a message by a gRPC consumer: its invisible time and its ack.

use lockstep_sim::base::ids::{ClientId, Ms, MsgId};
use lockstep_sim::model::Version;
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::{AckResult, GrpcKind, PopFact};
use lockstep_sim::protocol::pop_packet::GrpcCode;

use super::context::failed_ack;
use super::{Attribution, Case, Cause, Symptom};
use crate::measure::{Call, Detail, History, LONG_STALL_MS};
use crate::problem::Held;
use crate::status::{Reason, message};

/// A release whose proxy renews the invisible time for a gRPC push consumer.
pub(in crate::diagnose) const WITH_RENEWAL: Version = Version(5, 5, 0);
/// Number of failures or receives that counts as a pattern.
const MIN_REPEATS: u32 = 3;

/// A delivery whose invisible time ran out while its consumer was running, reachable and still
/// working towards the ack.
pub(super) struct Expiry {
    client: ClientId,
    /// The POP, and the fact that shows the expiry: a rejected handle or the next POP.
    evidence: [u32; 2],
    is_renewed: bool,
}

impl Case<'_> {
    /// Returns the first and the last call of a dead letter whose calls all succeeded.
    fn repeats_until_dead(&self) -> Option<(Call, Call)> {
        let [first, .., last] = self.history.calls[..] else { return None };
        let has_failed = self.history.calls.iter().any(Call::has_failed);
        (matches!(self.one.detail, Detail::Dead) && !has_failed).then_some((first, last))
    }

    /// Whether the receipt of a message can explain this occurrence.
    fn concerns_receipt(&self) -> bool {
        !matches!(self.one.detail, Detail::Overtaken { .. }) || self.calls.is_some()
    }

    /// Whether the first call for the message started after its redelivery had become a dead letter.
    fn starts_as_dead_letter(&self) -> bool {
        let dead =
            self.history.find(|fact| matches!(fact, Fact::Pop(PopFact::DeadOnReceive { .. })));
        dead.zip(self.history.calls.first()).is_some_and(|(dead, call)| dead < call.start)
    }

    /// Whether a call ended after the invisible time of its delivery, so that no ack could succeed.
    pub(super) fn ends_after_expiry(&self, history: &History, call: &Call) -> bool {
        let Some(end) = call.end else { return false };
        let mut visible_ms = None;
        let mut is_received = false;

        for (index, fact) in history.facts.iter().take_while(|(index, _)| *index < end) {
            match *fact {
                Fact::Pop(PopFact::Popped { .. }) if is_received && *index > call.start => break,
                Fact::Pop(
                    PopFact::Popped { until_ms, .. } | PopFact::InvisibleChanged { until_ms, .. },
                ) => visible_ms = Some(until_ms),
                Fact::Pop(PopFact::Received { client, .. }) => is_received |= client == call.client,
                _ => {}
            }
        }
        is_received && visible_ms.is_some_and(|at_ms| at_ms <= self.observer.at_ms(end))
    }

    /// Returns the first delivery of a message that expired under a working consumer.
    pub(super) fn expiry(&self, history: &History) -> Option<Expiry> {
        let observer = self.observer;
        let (mut popped, mut holder, mut is_renewed): (Option<(u32, Ms)>, Option<ClientId>, bool) =
            (None, None, false);
        for (index, fact) in history.facts.iter().copied() {
            let Fact::Pop(fact) = fact else { continue };
            if let (
                PopFact::Popped { queue, .. } | PopFact::HandleExpired { queue, .. },
                Some((pop, visible_ms)),
                Some(client),
            ) = (fact, popped, holder)
            {
                let call =
                    history.calls.iter().find(|call| call.client == client && call.start > pop);
                let end = call.and_then(|call| call.end);
                let is_in_time = end.is_some_and(|end| observer.at_ms(end) < visible_ms)
                    && !self.awaits_retry(history, client, visible_ms);
                let time = (observer.at_ms(pop), visible_ms);
                // Where nothing renews a handle, an outage does not make the call late.
                let is_simple = observer
                    .process(client)
                    .grpc()
                    .is_some_and(|one| matches!(one.kind, GrpcKind::Simple(_)));
                let is_fixed = is_simple || !observer.run.world.shared.model.proxy_renews();
                let is_too_long = is_fixed && end.is_some() && !observer.is_scripted(client);
                // A call that outlives a graceful shutdown still ends.
                let is_disturbed = || {
                    end.is_none() && observer.stop_of(client, pop, index).is_some()
                        || self
                            .observer
                            .hangs()
                            .any(|(hang, of)| of == client && hang.within(time) > 0)
                        || !is_too_long
                            && self
                                .observer
                                .outages(queue.broker, Some(client))
                                .any(|(outage, _)| outage.within(time) >= 0)
                };
                // A scripted consumer shows its intent only by trying to acknowledge.
                let is_late = |fact: &Fact| matches!(*fact, Fact::Pop(PopFact::HandleExpired { client: of, .. }) if of == client);
                let is_working = || match observer.is_scripted(client) {
                    true => history.find(is_late).is_some(),
                    false => self.is_busy(history, client, pop, visible_ms),
                };
                if observer.at_ms(index) >= visible_ms
                    && !is_in_time
                    && is_working()
                    && !is_disturbed()
                {
                    return Some(Expiry { client, evidence: [pop, index], is_renewed });
                }
            }
            match fact {
                PopFact::Popped { until_ms, .. } => {
                    (popped, holder, is_renewed) = (Some((index, until_ms)), None, false)
                }
                PopFact::Received { client, .. } => holder = Some(client),
                PopFact::Renewed { .. } | PopFact::RenewalEnded { .. } => is_renewed = true,
                PopFact::InvisibleChanged { until_ms, .. } => {
                    popped = popped.map(|(pop, _)| (pop, until_ms))
                }
                _ => {}
            }
        }
        None
    }

    /// Returns the invisible time of the message's delivery that expired, unless it was renewed.
    pub(super) fn expired_invisible_ms(&self) -> Option<Ms> {
        let expiry = self.expiry(&self.history).filter(|expiry| !expiry.is_renewed)?;
        let [popped, _] = expiry.evidence;
        let Fact::Pop(PopFact::Popped { until_ms, .. }) = self.observer.fact(popped) else {
            return None;
        };
        Some(until_ms - self.observer.at_ms(popped))
    }

    /// Whether a push consumer held a message at `at_ms` for another attempt, and so repeated it.
    fn awaits_retry(&self, history: &History, client: ClientId, at_ms: Ms) -> bool {
        let is_pause = |(index, fact): &(u32, Fact)| match *fact {
            Fact::Pop(PopFact::AttemptFailed { client: of, next_ms, .. }) => {
                of == client && (self.observer.at_ms(*index)..=next_ms).contains(&at_ms)
            }
            _ => false,
        };
        self.calls.is_some() && history.facts.iter().any(is_pause)
    }

    /// Whether a consumer was working towards a message at `at_ms`: on it, on an earlier one that it
    /// received with it at fact `pop`, or, if it caches messages, with all its threads.
    fn is_busy(&self, history: &History, client: ClientId, pop: u32, at_ms: Ms) -> bool {
        let observer = self.observer;
        let event = observer.run.facts[pop as usize].event;
        let same_event = observer
            .facts(0, pop + 1)
            .rev()
            .take_while(|(index, _)| observer.run.facts[*index as usize].event == event);
        let mut batch = same_event.filter_map(|(_, fact)| match fact {
            Fact::Pop(PopFact::Popped { msg, .. }) => Some(msg),
            _ => None,
        });
        let is_running = |call: &Call| {
            // A call that starts at that time belongs to the next delivery.
            call.client == client
                && (observer.at_ms(call.start) + 1..=observer.end_ms(call.end)).contains(&at_ms)
        };
        let is_in_progress = |msg| {
            let history = observer.history(msg, history.group);
            history.calls.iter().any(is_running) || self.awaits_retry(&history, client, at_ms)
        };
        batch.any(is_in_progress)
            || self.observer.saturation(client, (at_ms - 1, at_ms)).0 > 0
                && observer.process(client).grpc().is_some_and(|one| one.kind == GrpcKind::Push)
    }

    fn first_expiry(&self) -> Option<(Expiry, MsgId)> {
        if !self.concerns_receipt() && !self.starts_as_dead_letter() {
            return None;
        }

        self.histories().iter().find_map(|history| {
            let expiry = self.expiry(history)?;
            let is_related = self.one.duration_ms().is_none()
                || self.observer.at_ms(expiry.evidence[0]) < self.one.until_ms;
            is_related.then_some((expiry, history.msg))
        })
    }
}

/// The invisible time ran out: it was too short, or the release never renews it for a push consumer.
pub(super) fn expired(case: &Case<'_>) -> Option<Attribution> {
    let model = &case.observer.run.world.shared.model;
    let (Expiry { client, evidence, is_renewed }, msg) = case.first_expiry()?;
    let is_push = case.observer.process(client).grpc()?.kind == GrpcKind::Push;
    if is_push && !is_renewed && !model.proxy_renews() {
        let cause = Cause::NotRenewed { client, invisible_ms: model.default_invisible_time_ms };
        return Some(Attribution::of(cause, evidence));
    }

    let problem = Cause::InvisibleTooShort { group: case.one.group?, msg };
    Some(Attribution::in_category(Symptom::DeliveredAgain, problem, evidence))
}

/// Acks were rejected or went unanswered, without an outage that explains it.
pub(super) fn acks_failed(case: &Case<'_>) -> Option<Attribution> {
    let histories = case.concerns_receipt().then(|| case.histories())?;
    histories.iter().find_map(|history| {
        // An ack after the end of the invisible time would have failed in any case.
        let is_late = |first: Call| {
            case.expiry(history)
                .is_some_and(|one| (one.evidence[0]..one.evidence[1]).contains(&first.start))
        };
        if case.duplicate().is_some_and(|(first, _)| is_late(first)) {
            return None;
        }
        let mut failed = history
            .facts
            .iter()
            .filter(|(index, _)| case.covers(*index))
            .filter_map(|(index, fact)| Some((*index, failed_ack(fact)?)));
        let (first, (client, code)) = failed.next()?;
        let call = history.calls.iter().rfind(|call| call.client == client && call.start < first);
        if call.is_some_and(|call| case.ends_after_expiry(history, call)) {
            return None;
        }

        let last = failed.next_back().map_or(first, |(index, _)| index);
        let code = code.filter(|_| case.context.is_answered(first));
        let at_ms = case.observer.at_ms(first);
        let time = (at_ms - case.observer.run.world.shared.model.grpc_request_timeout_ms, at_ms);
        let is_rejected = code.is_some_and(|code| code != GrpcCode::ProxyTimeout);
        let mut outages = case.observer.outages(history.first_copy()?.1.broker, Some(client));
        let is_cut_off = outages.any(|(outage, by)| {
            outage.within(time) >= 0 && (!is_rejected || matches!(by, Held::Down { .. }))
        });
        let again = history
            .all(|fact| matches!(fact, Fact::Pop(PopFact::Received { .. })))
            .find(|index| *index > first);
        // A redelivery before the first failed ack has another cause.
        let is_repeat = match case.one.detail {
            Detail::Attempts { deliveries } => deliveries > 1,
            _ => case.duplicate().is_some(),
        };
        if is_repeat && again.is_none() {
            return None;
        }

        let failures = case.context.ack_failures(client);
        let is_cause = match case.one.is_minor {
            true => failures >= MIN_REPEATS,
            false => again.is_some() || failures >= MIN_REPEATS,
        };
        let symptom = if again.is_some() { Symptom::DeliveredAgain } else { Symptom::StandsStill };
        let problem =
            Cause::AcksFail { client, msg: history.msg, failures, code, again: again.is_some() };
        (is_cause && !is_cut_off).then(|| {
            Attribution::in_category(symptom, problem, [first, again.unwrap_or(last)])
                .ranked(again.is_some().into())
        })
    })
}

/// A scripted `SimpleConsumer` received the message repeatedly, or long ago, and never answered.
pub(super) fn never_acknowledged(case: &Case<'_>) -> Option<Attribution> {
    let (observer, history, group) = (case.observer, &case.history, case.one.group?);
    let answers = |fact: &Fact| {
        matches!(
            fact,
            Fact::MessageAcknowledged { .. }
                | Fact::Pop(
                    PopFact::HandleExpired { .. }
                        | PopFact::ActFailed { .. }
                        | PopFact::InvisibleChanged { .. }
                )
        )
    };
    let receives: Vec<(u32, ClientId)> = history
        .facts
        .iter()
        .filter_map(|(index, fact)| match *fact {
            Fact::Pop(PopFact::Received { client, .. }) if observer.is_scripted(client) => {
                Some((*index, client))
            }
            _ => None,
        })
        .collect();
    let (&(first, client), &(last, _)) = (receives.first()?, receives.last()?);
    let times = receives.len() as u32;
    let is_forgotten = || {
        let mut later = observer.facts(first, u32::MAX);
        observer.until_ms - observer.at_ms(first) >= LONG_STALL_MS
            && observer.process(client).status() == Status::Running
            && !later.any(|(_, fact)| answers(&fact) && observer.group_in(&fact) == Some(group))
    };
    let dead = history.dead_lettered();
    let is_skipped = || {
        matches!(message::reason(&observer.run, history.msg, Some(group)), Reason::Passed { .. })
    };
    if !case.concerns_receipt()
        || history.find(answers).is_some()
        || times < MIN_REPEATS && dead.is_none() && !is_forgotten()
        || is_skipped()
    {
        return None;
    }
    let symptom = if times == 1 { Symptom::StandsStill } else { Symptom::DeliveredAgain };
    let problem =
        Cause::NeverAcknowledged { client, group, msg: history.msg, times, dead: dead.is_some() };
    Some(
        Attribution::in_category(symptom, problem, [first, last].into_iter().chain(dead))
            .ranked(times.into()),
    )
}

/// The broker delivered the message again after its invisible time.
pub(super) fn ack_missed(case: &Case<'_>) -> Option<Attribution> {
    let (first, second) = case.duplicate().or_else(|| case.repeats_until_dead())?;
    case.observer.process(first.client).grpc()?;
    let mut pops = case.history.all(|fact| matches!(fact, Fact::Pop(PopFact::Popped { .. })));
    let again = pops
        .rfind(|index| *index < second.start)
        .filter(|again| pops.next().is_some_and(|pop| pop < *again))?;

    // Where a classic consumer moves the offset back, POP repeats messages whatever their acks.
    if case.has_mixed_clients() {
        return None;
    }

    // An earlier message of its batch can bring back one that was acknowledged in time.
    let accepted = case.history.find(|fact| {
        matches!(
            fact,
            Fact::Pop(PopFact::Acked { result: AckResult::Next(_) | AckResult::Noted, .. })
        )
    });
    if accepted.is_some_and(|index| index < again) {
        return None;
    }

    // The consumer whose delivery expired may be the second to process the message.
    let mut before = case.history.facts.iter().rev().skip_while(|(index, _)| *index > again);
    let client = before.find_map(|(_, fact)| match *fact {
        Fact::Pop(PopFact::Received { client, .. }) => Some(client),
        _ => None,
    })?;
    let failed = case.history.find(
        |fact| matches!(*fact, Fact::Pop(PopFact::ActFailed { client: of, .. }) if of == client),
    );
    Some(Attribution::of(Cause::AckMissed { client }, [again].into_iter().chain(failed)))
}
