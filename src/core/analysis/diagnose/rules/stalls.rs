//! Causes of stalled queues and growing backlogs.

use std::cmp::Reverse;

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId, Party};
use lockstep_sim::protocol::command::{Command, GroupSetting};
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::protocol::pop::{PopCommand, PopFact};
use lockstep_sim::protocol::pop_packet::GrpcCode;

use super::{
    Attribution, Case, Cause, LATE_CAUSE_MS, RootFactor, Symptom, deployments, handover,
    replication,
};
use crate::explain::why;
use crate::index::Category;
use crate::measure::{
    Call, Detail, LONG_STALL_MS, MIN_STALL_MS, Observer, Period, Stall, SymptomKind, WaitKind,
    is_obstacle,
};
use crate::problem::Held;
use crate::status::parked_receives::parked_elsewhere;
use crate::status::{About, Reason, Run, message, replicas};

/// A handover that stalls a queue for longer than this has failed on its first attempt.
const HANDOVER_MS: Ms = 15_000;

/// The longest time from a POP to the arrival of its response that is considered.
const RESPONSE_MS: Ms = 3_000;

/// A stall under examination.
pub(super) struct Stalled<'a> {
    pub case: &'a Case<'a>,
    pub observer: &'a Observer<'a>,
    pub stall: Stall,
    /// The facts of the stall.
    pub from: u32,
    pub until: u32,
}

/// A cause with the time of the stall that it accounts for, and the time from which it makes even a
/// short stall worth reporting.
type StallRule = (fn(&Stalled<'_>) -> Option<Attribution>, Ms);

/// Returns the causes that can put a queue into a state, the most specific first.
fn rules_of(kind: WaitKind) -> &'static [StallRule] {
    match kind {
        WaitKind::Work => &[(long_call, LONG_STALL_MS), (busy_threads, LONG_STALL_MS)],
        WaitKind::Failures => &[(long_call, LONG_STALL_MS), (retries, LONG_STALL_MS)],
        WaitKind::Unavailable => &[
            (replication::master_down, MIN_STALL_MS),
            (outage, LONG_STALL_MS),
            (lost_response, LONG_STALL_MS),
        ],
        WaitKind::NoOwner => &[
            (handover::dead_owner, MIN_STALL_MS),
            (handover::abandoned_unlock, MIN_STALL_MS),
            (dead_holder, LONG_STALL_MS),
            (hang, MIN_STALL_MS),
            (stale_order_info, HANDOVER_MS),
            (rejected_receives, LONG_STALL_MS),
            (handover::postponed_release, HANDOVER_MS),
            (handover::delayed_unlock, HANDOVER_MS),
            (rejected_polls, MIN_STALL_MS),
        ],
    }
}

impl<'a> Stalled<'a> {
    pub(super) fn new(case: &'a Case<'a>, stall: Stall) -> Self {
        let observer = case.observer;
        let from = observer.first_at(stall.from_ms);
        let until = stall.end.map_or_else(|| observer.first_at(stall.until_ms + 1), |end| end + 1);
        Self { case, observer, stall, from, until }
    }

    pub(super) fn facts(&self) -> impl DoubleEndedIterator<Item = (u32, Fact)> + '_ {
        self.observer.facts(self.from, self.until)
    }

    pub(super) fn is_member(&self, client: ClientId) -> bool {
        let is_own = |consumer| self.observer.broadcast_consumer(client) == Some(consumer);
        self.observer.group_of(client) == self.stall.group && self.stall.consumer.is_none_or(is_own)
    }

    pub(super) fn held(
        &self,
        by: Held,
        waited_ms: Ms,
        evidence: impl IntoIterator<Item = u32>,
    ) -> Attribution {
        let problem = Cause::Held { msg: self.stall.msg, group: self.stall.group, by, waited_ms };
        Attribution::in_category(Symptom::StandsStill, problem, evidence).ranked(waited_ms)
    }

    /// Returns the classic consumer that took the queue last before a fact.
    pub(super) fn owner(&self, before: u32) -> Option<ClientId> {
        self.taken(before).map(|(_, client)| client)
    }

    /// Like [`Self::owner`], with the fact in which it took the queue.
    fn taken(&self, before: u32) -> Option<(u32, ClientId)> {
        let mut positions = self
            .observer
            .run
            .fact_index
            .newest_in(Category::Position(self.stall.queue), before as usize);
        positions.find_map(|index| match self.observer.fact(index) {
            Fact::QueueAdded { client, .. } if self.is_member(client) => Some((index, client)),
            _ => None,
        })
    }

    fn grpc_members(&self) -> impl Iterator<Item = ClientId> + '_ {
        let all = self.observer.run.world.clients.iter().filter_map(|process| process.grpc());
        let is_alive = |id: ClientId| {
            self.observer.stop_of(id, 0, self.from).is_none_or(|(_, how)| how == StopKind::Hang)
        };
        all.filter(move |one| {
            one.group == self.stall.group
                && one.created_ms < self.stall.until_ms
                && is_alive(one.id)
        })
        .map(|one| one.id)
    }

    /// Returns the POP of the message that was in flight in the middle of the stall, and the consumer
    /// that it reached, if any.
    fn in_flight(&self) -> Option<(u32, Option<ClientId>)> {
        let middle = self
            .observer
            .first_at(self.stall.from_ms + (self.stall.until_ms - self.stall.from_ms) / 2);
        self.case.histories().iter().rev().find_map(|history| {
            let is_pop = |fact: &Fact| {
                matches!(fact, Fact::Pop(PopFact::Popped { .. } | PopFact::Acked { .. }))
            };
            let popped = history.all(is_pop).rfind(|index| *index < middle)?;
            let since = history.facts.iter().filter(|(index, _)| *index > popped);
            let mut delivery =
                since.take_while(|(_, fact)| !matches!(fact, Fact::Pop(PopFact::Popped { .. })));
            let holder = delivery.find_map(|(_, fact)| match *fact {
                Fact::Pop(
                    PopFact::Received { client, .. }
                    | PopFact::Renewed { client, .. }
                    | PopFact::RenewalEnded { client, .. },
                ) => Some(client),
                _ => None,
            });
            matches!(self.observer.fact(popped), Fact::Pop(PopFact::Popped { .. }))
                .then_some((popped, holder))
        })
    }

    /// Returns the consumers on which the queue depended: its owner, the holder of its message in
    /// flight, or else all gRPC members.
    fn consumers(&self, at: u32) -> Vec<ClientId> {
        match self.owner(at).or_else(|| self.in_flight()?.1) {
            Some(client) => vec![client],
            None => self.grpc_members().collect(),
        }
    }
}

/// Returns the cause of the largest part of a stall. A part is passed over if its causes account for
/// less than half as much time as another.
pub(super) fn largest_part(case: &Case<'_>) -> Option<Attribution> {
    let Case { observer, one, .. } = *case;
    let stall = one.stall()?;
    let is_idle = matches!(one.detail, Detail::Idle(_));
    if one.is_minor && !is_idle {
        return None;
    }

    // No passing obstacle explains why a queue that nobody may read is still stalled.
    let topic = &observer.run.world.shared.names.topics[stall.queue.topic.index()];
    if is_idle && one.is_ongoing && stall.queue.id >= topic.read_queues {
        return None;
    }
    let stalled = Stalled::new(case, stall);
    let least_ms = |own_ms: Ms| {
        let half_ms = (stall.until_ms - stall.from_ms) / 2;
        match one.detail {
            // Calls and retry pauses explain the rest of the time.
            Detail::Blocking { .. } => half_ms,
            _ if one.is_minor => own_ms,
            _ => MIN_STALL_MS.min(half_ms),
        }
    };

    let waits =
        observer.waits((stall.group, stall.consumer), stall.queue, stall.from_ms, stall.until_ms);
    let rules = waits.largest_first().into_iter().flat_map(rules_of);
    let found = rules.filter_map(|(rule, own_ms)| {
        rule(&stalled).filter(|found| found.rank >= least_ms(*own_ms))
    });
    let found: Vec<Attribution> = found.filter(case.is_allowed).collect();
    let longest_ms = found.iter().map(|found| found.rank).max()?;
    found.into_iter().find(|found| 2 * found.rank >= longest_ms)
}

/// A partition or an outage on the queue's delivery path.
fn outage(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { case, stall, .. } = *stalled;
    let consumers = stalled.consumers(stalled.from + 1).into_iter();
    let next_owner = stall.end.and_then(|end| match stalled.observer.fact(end) {
        Fact::HandlingStarted { client, .. } => Some(client),
        _ => None,
    });
    let next_owner =
        next_owner.filter(|client| stalled.observer.process(*client).classic().is_some());

    let consumers = consumers.chain(next_owner).map(Some).chain([None]);
    let outages = consumers.flat_map(|client| case.observer.outages(stall.queue.broker, client));
    let found = outages.map(|(period, by)| {
        stalled.held(by, period.within((stall.from_ms, stall.until_ms)), [period.fact])
    });
    found.max_by_key(|found| found.rank)
}

fn hang(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { case, observer, stall, .. } = *stalled;
    let hangs = case.observer.hangs().filter(|(hang, client)| {
        stalled.is_member(*client) && stall.within((hang.from_ms, hang.until_ms)) > 0
    });
    let hangs = hangs
        .filter(|(hang, client)| stalled.consumers(hang.fact.max(stalled.from)).contains(client));
    let found =
        hangs.map(|(hang, client)| {
            // A call that was running would have needed its own time anyway.
            let is_running = |call: &&Call| {
                call.client == client
                    && call.start < hang.fact
                    && call.end.is_none_or(|end| end > hang.fact)
            };
            let due_ms =
                case.history.calls.iter().find(is_running).map(|call| {
                    observer.at_ms(call.start) + observer.work_ms(stall.group, call.msg)
                });
            let waited_ms = stall.within((hang.from_ms.max(due_ms.unwrap_or(0)), hang.until_ms));
            Attribution::in_category(
                Symptom::StandsStill,
                Cause::Hung { client, msg: stall.msg, waited_ms },
                [hang.fact],
            )
            .ranked(waited_ms)
        });
    found.max_by_key(|found| found.rank)
}

/// A dead gRPC consumer's messages stayed invisible while other consumers were running.
fn dead_holder(stalled: &Stalled<'_>) -> Option<Attribution> {
    let (observer, (popped, holder)) = (stalled.observer, stalled.in_flight()?);
    let mut deaths = observer.incidents(0, stalled.until).filter_map(|(index, fact)| match fact {
        Fact::ConsumerStopped { client, how: StopKind::Crash | StopKind::Silent } => {
            let is_grpc = observer.process(client).grpc().is_some();
            (is_grpc && stalled.is_member(client)).then_some((index, client))
        }
        _ => None,
    });
    let since_pop_ms = |died: u32| observer.at_ms(died) - observer.at_ms(popped);
    let (died, client) = match holder {
        Some(holder) => deaths.rfind(|(_, client)| *client == holder)?,
        // Nobody received the message, so the response went to a consumer that died around then.
        None => deaths
            .filter(|(died, _)| since_pop_ms(*died) <= RESPONSE_MS)
            .min_by_key(|(died, _)| since_pop_ms(*died).abs())?,
    };
    let invisible = (observer.at_ms(died.max(popped)), visible_ms(observer, popped)?);
    let waited_ms = stalled.running_ms(Some(client), stalled.stall.clamp(invisible));
    let attribution = stalled.held(Held::Dead { client }, waited_ms, [popped, died]);
    Some(attribution.because_of(stalled.absence()))
}

/// Returns the time at which the message of a POP becomes visible again, after all renewals.
fn visible_ms(observer: &Observer<'_>, popped: u32) -> Option<Ms> {
    let Fact::Pop(PopFact::Popped { msg, group, mut until_ms, .. }) = observer.fact(popped) else {
        return None;
    };

    let history = observer.history(msg, Some(group));
    for (_, fact) in history.facts.iter().filter(|(index, _)| *index > popped) {
        match *fact {
            Fact::Pop(PopFact::Popped { .. }) => break,
            Fact::Pop(PopFact::InvisibleChanged { until_ms: changed, .. }) => until_ms = changed,
            _ => {}
        }
    }
    Some(until_ms)
}

/// A POP response was lost, which left a message invisible with no holder.
fn lost_response(stalled: &Stalled<'_>) -> Option<Attribution> {
    let (observer, (popped, _)) = (stalled.observer, stalled.in_flight()?);
    let Fact::Pop(PopFact::Popped { msg, group, .. }) = observer.fact(popped) else { return None };
    // The proxy may renew the message for a consumer that never received it.
    let is_delivery =
        |fact: &Fact| matches!(fact, Fact::Pop(PopFact::Popped { .. } | PopFact::Received { .. }));
    let next = observer.history(msg, Some(group)).all(is_delivery).find(|index| *index > popped);
    if next.is_some_and(|index| matches!(observer.fact(index), Fact::Pop(PopFact::Received { .. })))
    {
        return None;
    }
    let until = observer
        .first_at(observer.at_ms(popped) + observer.run.world.shared.model.grpc_request_timeout_ms);
    observer.facts(popped, until).find_map(|(index, fact)| {
        let Fact::PacketLost { from: from @ (Party::Broker(_) | Party::Proxy(_)), to } = fact
        else {
            return None;
        };
        let is_own = matches!(to, Party::Proxy(_))
            || matches!(to, Party::Client(client) if stalled.is_member(client));
        is_own.then(|| {
            stalled.held(
                Held::Lost { from, to },
                stalled.stall.within((observer.at_ms(popped), Ms::MAX)),
                [popped, index],
            )
        })
    })
}

/// The proxy rejected the consumer group's receive requests repeatedly.
fn rejected_receives(stalled: &Stalled<'_>) -> Option<Attribution> {
    let all = stalled.case.context.rejected_receives(stalled.from..stalled.until);
    let mut rejected = all.iter().copied().filter(|(_, client, _)| stalled.is_member(*client));
    let ((first, _, code), (last, ..)) = (rejected.next()?, rejected.next_back()?);
    let observer = stalled.observer;
    let has_other_cause = match code {
        GrpcCode::TooManyRequests => rejected_polls(stalled).is_some(),
        GrpcCode::InternalServerError | GrpcCode::TopicNotFound => {
            !outages_at(stalled.case, observer.at_ms(first)).is_empty()
        }
        _ => false,
    };
    if has_other_cause {
        return None;
    }

    // While a message is invisible, no receive request could have got anything from its queue.
    let visible_ms = stalled.in_flight().and_then(|(popped, _)| visible_ms(observer, popped));
    let from_ms = observer.at_ms(first).max(visible_ms.unwrap_or(0));
    let waited_ms = observer.at_ms(last) - from_ms;
    Some(stalled.held(Held::Refused { code }, waited_ms, [first, last]))
}

fn rejected_polls(stalled: &Stalled<'_>) -> Option<Attribution> {
    let polls = stalled
        .case
        .context
        .rejected_polls()
        .iter()
        .find(|polls| polls.group == stalled.stall.group)?;
    Some(
        Attribution::of(Cause::RejectedPolls(*polls), [])
            .ranked(stalled.stall.until_ms - stalled.stall.from_ms),
    )
}

/// A broker crash lost an ack made after the last save of the ordered-POP state, so the message
/// blocks its queue again. Source: `ConsumerOrderInfoManager.load`.
fn stale_order_info(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { observer, stall, .. } = *stalled;
    let broker = stall.queue.broker;
    let (up, _) = observer.incidents(0, stalled.until).rfind(
        |(_, fact)| matches!(*fact, Fact::BrokerStarted { broker: own, .. } if own == broker),
    )?;
    let (crashed, _) = observer.incidents(0, up).rfind(|(_, fact)| matches!(*fact, Fact::BrokerStopped { broker: of, how } if of == broker && !how.is_clean()))?;
    let since = observer.first_at(
        observer.at_ms(crashed) - observer.run.world.shared.model.flush_order_info_interval_ms,
    );
    let (saved, _) = observer
        .facts(since, crashed)
        .rfind(|(_, fact)| *fact == Fact::Pop(PopFact::OrderInfoSaved))?;
    let lost = observer.facts(saved, crashed).filter_map(|(acked, fact)| {
        let Fact::Pop(PopFact::Acked { group, queue, msg, .. }) = fact else { return None };
        let history = ((group, queue) == (stall.group, stall.queue))
            .then(|| observer.history(msg, Some(group)))?;
        history.facts.iter().rev().find_map(|(index, fact)| match *fact {
            Fact::Pop(PopFact::Popped { until_ms, .. }) if *index < saved => {
                Some((until_ms, acked))
            }
            _ => None,
        })
    });
    let (until_ms, acked) = lost.max()?;
    Some(stalled.held(
        Held::Forgotten { broker },
        stall.within((observer.at_ms(up), until_ms)),
        [acked, crashed],
    ))
}

/// All threads were busy with other queues. Source: `ConsumeMessageOrderlyService.ConsumeRequest.run`,
/// which yields its thread after `MAX_TIME_CONSUME_CONTINUOUSLY`.
fn busy_threads(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { case, observer, stall, .. } = *stalled;
    let consumers = stalled.consumers(stalled.until).into_iter();
    // The threads of a consumer hold up only the queues that it has taken.
    let taken_ms = stalled.taken(stalled.until).map_or(0, |(fact, _)| observer.at_ms(fact));
    let time = (stall.from_ms.max(taken_ms), stall.until_ms);
    let busy = consumers.map(|client| (case.observer.saturation(client, time), client));
    let ((waited_ms, call), client) =
        busy.min().filter(|_| matches!(case.one.detail, Detail::Idle(_)))?;
    Some(match observer.process(client).classic() {
        Some(process) => {
            stalled.held(Held::Threads { client, threads: process.threads }, waited_ms, call)
        }
        None => {
            Attribution::of(Cause::ConsumersBusy { group: stall.group }, call).ranked(waited_ms)
        }
    })
}

/// The message is still waiting behind an obstacle that its status names.
pub(super) fn obstacle(case: &Case<'_>) -> Option<Attribution> {
    let (observer, msg, group) = (case.observer, case.one.msg, case.one.group?);
    let reason = match case.one.detail {
        Detail::Waiting(reason) | Detail::Unprocessed(reason @ Reason::Stranded { .. }) => reason,
        Detail::Idle(_) | Detail::Blocking { .. } if case.one.is_ongoing => {
            message::reason(&observer.run, msg, Some(group))
        }
        _ => return None,
    };
    // The rules for stalls also say why no slave takes over.
    if let (Reason::BrokerDown { broker, .. }, Detail::Idle(_)) = (reason, &case.one.detail)
        && replicas::standby(observer.run.world, group, broker).is_some()
    {
        return None;
    }
    let since = case.history.first_copy().map(|(stored, ..)| stored).or(case.history.accepted())?;
    let problem =
        Cause::Stands { msg, group, reason, waited_ms: observer.until_ms - observer.at_ms(since) };
    is_obstacle(observer, &reason).then(|| {
        // A stall cites its faults, so that a replay tests them.
        let faults = case.one.stall().map(|_| obstacle_facts(&observer.run, msg, group));
        let evidence = [since].into_iter().chain(faults.into_iter().flatten());
        Attribution::in_category(Symptom::StandsStill, problem, evidence)
            .ranked(case.one.until_ms - case.one.from_ms)
    })
}

/// Returns the stops, hangs, partitions and blocking changes among the causes of a message's status.
pub(in crate::diagnose) fn obstacle_facts(run: &Run<'_>, msg: MsgId, group: GroupId) -> Vec<u32> {
    let causes = why(run, About::Message { msg, group: Some(group) })
        .map(|one| one.causes)
        .unwrap_or_default();
    let blocks = |index: &u32| match run.facts[*index as usize].fact {
        Fact::ConsumerStopped { .. } | Fact::BrokerStopped { .. } => true,
        Fact::CommandApplied { index } => matches!(
            run.journal[index as usize].1,
            Command::Cut { .. }
                | Command::Pop(PopCommand::RunProxy { up: false, .. })
                | Command::SetGroup {
                    setting: GroupSetting::Paused(true) | GroupSetting::AutoCommit(false),
                    ..
                }
                | Command::ResetOffset { .. }
                | Command::Subscribe { .. }
                | Command::SetDelayLevels { .. }
        ),
        _ => false,
    };
    causes.iter().map(|cause| cause.fact).filter(blocks).collect()
}

/// One call held up the queue or its consumer offset. Source: `ProcessQueue.removeMessage`.
fn long_call(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { case, observer, stall, .. } = *stalled;
    let end_ms = |call: &Call| observer.at_ms(call.start) + observer.duration_ms(call);
    let running_ms = |call: &Call| stall.within((observer.at_ms(call.start), end_ms(call)));
    let call = case.history.calls.iter().max_by_key(|call| running_ms(call))?;
    let client = call.client;

    let cause = match case.one.detail {
        // Only a call that has outlived its invisible time runs beside an idle queue.
        Detail::Idle(_) if case.expiry(&case.history).is_none() => return None,
        Detail::Blocking { is_ordered: false, .. }
            if observer.process(client).classic().is_some() =>
        {
            Cause::CallHoldsOffset { client }
        }
        // One slow message is a problem of its own; a listener that is always slow is not.
        Detail::Blocking { is_ordered: true, held, .. } if observer.is_slower_than_usual(call) => {
            let history = observer.history(held, Some(stall.group));
            let from_ms = observer.at_ms(history.first_copy()?.0.max(call.start));
            let until_ms = observer.end_ms(history.calls.first().map(|call| call.start));
            Cause::Slow {
                client,
                msg: stall.msg,
                took_ms: observer.duration_ms(call),
                runs: observer.is_running(call),
                waited: held,
                waited_ms: until_ms.min(end_ms(call)) - from_ms,
            }
        }
        _ => Cause::CallBlocksQueue { client },
    };
    let category = matches!(cause, Cause::Slow { .. }).then_some(Symptom::StandsStill);
    let attribution = Attribution::of(cause, [call.start].into_iter().chain(call.end));
    Some(Attribution { category, ..attribution }.ranked(running_ms(call)))
}

/// Whether a cause can lie in a long listener call that it does not name.
pub(super) fn is_about_long_call(cause: Cause) -> bool {
    matches!(
        cause,
        Cause::CallBlocksQueue { .. }
            | Cause::CallHoldsOffset { .. }
            | Cause::ConsumeTimeout { .. }
            | Cause::NotRenewed { .. }
    )
}

/// Returns the longest call for the message of an occurrence, if it is long.
pub(super) fn longest_call(case: &Case<'_>, cause: Cause) -> Option<RootFactor> {
    let Case { observer, history, .. } = case;
    let longest = history.calls.iter().min_by_key(|call| Reverse(observer.duration_ms(call)))?;
    let call = &with_own_end(case, *longest);
    let took_ms = observer.duration_ms(call);
    if took_ms < MIN_STALL_MS {
        return None;
    }

    let invisible_ms = match cause {
        Cause::NotRenewed { .. } => None,
        _ => case.expired_invisible_ms().filter(|ms| *ms < took_ms),
    };
    Some(RootFactor::LongCall {
        client: call.client,
        msg: call.msg,
        took_ms,
        is_running: observer.is_running(call),
        invisible_ms,
    })
}

/// The facts do not say which of a consumer's two simultaneous calls for a message has ended, and a
/// history assumes the older. It was the newer if the older one's work lasts until the other end.
fn with_own_end(case: &Case<'_>, call: Call) -> Call {
    let observer = case.observer;
    let Some(end) = call.end else { return call };
    let is_repeat =
        |other: &&Call| other.client == call.client && (call.start + 1..end).contains(&other.start);
    let Some(repeat) = case.history.calls.iter().find(is_repeat) else { return call };

    let longer = Call { end: repeat.end, ..call };
    if observer.duration_ms(&longer) <= observer.work_ms(observer.group_of(call.client), call.msg) {
        return longer;
    }
    call
}

/// An ordered consumer group retried the queue's first message.
fn retries(stalled: &Stalled<'_>) -> Option<Attribution> {
    let Stalled { case, stall, .. } = *stalled;
    let Detail::Blocking { longest, failures: 1.., is_ordered: true, .. } = case.one.detail else {
        return None;
    };
    if case.waits_in_removed_queue(&longest) {
        return None;
    }
    Some(
        Attribution::of(Cause::RetriesBlockQueue { group: stall.group }, [])
            .ranked(stall.until_ms - stall.from_ms),
    )
}

pub(super) fn backlog(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Backlog(lag) = &case.one.detail else { return None };
    let problem = Cause::FallsBehind {
        group: case.one.group?,
        topic: lag.topic,
        came: lag.arrival_rate,
        handled: lag.processing_rate,
        waiting: lag.waiting,
        waited_ms: lag.waited_ms,
    };
    let limit = lag.limit.clone().map(RootFactor::Limit);
    Some(Attribution::in_category(Symptom::FallsBehind, problem, []).because_of(limit))
}

/// The status of the message in the middle of its wait, or at the end, names an obstacle.
pub(super) fn status(case: &Case<'_>) -> Option<Attribution> {
    let (observer, one) = (case.observer, case.one);
    let (msg, group) = (one.msg, one.group);

    // The status assumes that one type of client moves one offset.
    if (case.has_mixed_clients() || one.consumer.is_some()) && one.is_stall() {
        return None;
    }

    let at = |run: &Run<'_>, at_ms| {
        let reason = message::reason(run, msg, group);
        if let Some(receive) = group.and_then(|group| parked_elsewhere(run, msg, group)) {
            return Some(Cause::ReceiveOnOtherBroker { client: receive.client });
        }
        if let Some(cause) = group.and_then(|group| deployments::left_out(run, msg, group)) {
            return Some(cause);
        }

        let is_routine = matches!(
            reason,
            Reason::NotFetchedYet { .. }
                | Reason::Next { .. }
                | Reason::Handled { .. }
                | Reason::Scheduled { .. }
                | Reason::Wheel { .. }
        );
        let outlasts_rebalance = matches!(reason, Reason::Rebalancing { at_ms: Some(at_ms), .. } if one.until_ms > at_ms + RESPONSE_MS);
        // A message that was processed waits for its commit, wherever it lies.
        let is_processed =
            case.history.calls.iter().any(|call| call.end.is_some() && !call.has_failed());
        let is_beside_the_point =
            outlasts_rebalance || is_processed && matches!(reason, Reason::NotReadable { .. });
        (!reason.is_over() && !is_routine && !is_beside_the_point).then_some(Cause::Status {
            msg,
            at_ms,
            reason,
        })
    };

    let mut evidence = Vec::new();
    let cause = match one.detail {
        Detail::Unprocessed(reason @ Reason::Passed { .. }) => {
            Cause::Status { msg, at_ms: one.until_ms, reason }
        }
        // The copy for a retry lies in a queue that its retry topic does not have.
        Detail::Unprocessed(reason @ Reason::NotReadable { queue, .. })
            if queue.topic != observer.run.world.shared.message(msg).topic =>
        {
            Cause::Status { msg, at_ms: one.until_ms, reason }
        }
        _ if one.is_minor || !matches!(one.kind, SymptomKind::Stalled | SymptomKind::Late) => {
            return None;
        }
        _ if one.is_ongoing => at(&observer.run, one.until_ms)?,
        _ => {
            // The messages with which a stall began may have been deleted since.
            let stored_ms = case.history.first_copy().map(|(stored, ..)| observer.at_ms(stored));
            let middle_ms =
                one.from_ms.midpoint(one.until_ms).max(stored_ms.unwrap_or(0).min(one.until_ms));

            // A fault that a replay has refuted, or a later stop, may hide the obstacle that was there
            // first.
            let is_allowed =
                |period: Period| (case.is_allowed)(&Attribution::of(Cause::Unknown, [period.fact]));
            let late = observer.first_at(middle_ms.min(one.from_ms + LATE_CAUSE_MS));
            let has_late_stop =
                observer.incidents(late, observer.first_at(middle_ms)).any(|(_, fact)| {
                    matches!(fact, Fact::ConsumerStopped { .. })
                        && observer.group_in(&fact) == group
                });

            let at_ms = if !has_late_stop && outages_at(case, middle_ms).into_iter().all(is_allowed)
            {
                middle_ms
            } else {
                middle_ms.min(one.from_ms + RESPONSE_MS)
            };
            let facts = &observer.run.facts[..observer.first_at(at_ms + 1) as usize];
            let mut world = case.context.session?.world_at(facts.last()?.event, None);
            world.wait_until(world.reachable(at_ms));
            // The message or its consumer group may not exist yet.
            world.shared.messages.get(msg.index())?;
            group
                .map_or(Some(()), |group| world.shared.names.groups.get(group.index()).map(drop))?;

            let run = Run { world: &world, facts, ..observer.run };
            let cause = at(&run, at_ms)?;
            if let (Cause::Status { .. }, Some(group)) = (cause, group) {
                evidence = obstacle_facts(&run, msg, group);
            }
            cause
        }
    };

    let outages = match cause {
        Cause::Status { at_ms, reason: Reason::BrokerDown { .. }, .. } => outages_at(case, at_ms),
        _ => Vec::new(),
    };
    evidence.extend(outages.into_iter().map(|period| period.fact));
    Some(Attribution::of(cause, evidence).ranked(one.duration_ms().unwrap_or(0) / 2))
}

/// Returns the outages of a stalled queue's broker at a time.
fn outages_at(case: &Case<'_>, at_ms: Ms) -> Vec<Period> {
    let Some(queue) = case.one.queue() else { return Vec::new() };
    let periods = case.observer.outages(queue.broker, None).map(|(period, _)| period);
    periods.filter(|period| period.within((at_ms, at_ms)) >= 0).collect()
}
