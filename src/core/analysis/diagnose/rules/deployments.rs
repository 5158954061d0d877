//! Causes in the deployment of a consumer group: client IDs, allocation strategies, client types,
//! subscriptions and broadcasting.

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::{Command, Subscription};
use lockstep_sim::protocol::fact::{Fact, PullPause};
use lockstep_sim::runtime::names::Names;

use super::{Attribution, Case, Cause, Symptom};
use crate::guarantee::Missing;
use crate::index::Category;
use crate::measure::{Call, Detail};
use crate::status::{Reason, Run, SkippedBy, config_history, message, ownership, skipped};

impl Case<'_> {
    /// Returns the two calls if their consumers were running at the same time.
    pub(super) fn simultaneous(&self) -> Option<(Call, Call)> {
        self.calls.filter(|(a, b)| {
            a.client != b.client && self.observer.stop_of(a.client, a.start, b.start).is_none()
        })
    }

    /// Whether the consumer group has a classic consumer in the run. No other takes queue locks.
    pub(super) fn has_classic_clients(&self) -> bool {
        let mut clients = self.observer.run.world.clients.iter();
        clients.any(|one| Some(one.group()) == self.one.group && one.classic().is_some())
    }

    /// Whether the consumer group has both classic and gRPC consumers in the run.
    pub(super) fn has_mixed_clients(&self) -> bool {
        let mut clients = self.observer.run.world.clients.iter();
        self.has_classic_clients()
            && clients.any(|one| Some(one.group()) == self.one.group && one.grpc().is_some())
    }

    /// Returns the facts that started two consumers.
    fn starts(&self, clients: [ClientId; 2]) -> impl Iterator<Item = u32> + '_ {
        let run = &self.observer.run;
        clients.into_iter().flat_map(|client| {
            run.fact_index.newest_in(Category::ConsumerStart(client), run.facts.len())
        })
    }
}

/// Two members took the same queue, or none takes the message's queue.
pub(super) fn members_disagree(case: &Case<'_>) -> Option<Attribution> {
    let (run, group) = (&case.observer.run, case.one.group?);
    let names = &run.world.shared.names;
    if names.has_default_deployment() {
        return None;
    }
    let (a, b) = match case.one.detail {
        Detail::Idle(_) | Detail::Backlog(_) | Detail::Waiting(_) => {
            members_leaving_out(run, case.one.msg, group)?
        }
        _ => case.simultaneous().map(|(first, second)| (first.client, second.client))?,
    };

    // An idle queue has no calls that would show the two members.
    let starts = case.starts([a.min(b), a.max(b)]).filter(|_| case.calls.is_none());
    Some(Attribution::of(disagreement(names, (a, b))?, starts))
}

/// Returns why no member takes a message's queue in a state of the run, if they disagree about it.
pub(super) fn left_out(run: &Run<'_>, msg: MsgId, group: GroupId) -> Option<Cause> {
    disagreement(&run.world.shared.names, members_leaving_out(run, msg, group)?)
}

fn members_leaving_out(run: &Run<'_>, msg: MsgId, group: GroupId) -> Option<(ClientId, ClientId)> {
    let world = run.world;
    message::lies_in(run, msg, group)
        .filter(|queue| ownership::is_left_out(world, group, *queue))?;
    world.same_client_id(group).or_else(|| world.mixed_strategies(group))
}

fn disagreement(names: &Names, (a, b): (ClientId, ClientId)) -> Option<Cause> {
    let first = a.min(b);
    let second = a.max(b);

    if names.broadcasts(first) {
        None
    } else if names.identity(first) == names.identity(second) {
        Some(Cause::SameClientId { first, second })
    } else {
        (names.strategy(first) != names.strategy(second))
            .then_some(Cause::MixedStrategies { first, second })
    }
}

/// A classic and a gRPC consumer got the same queue. Queue locks bind only classic consumers, and
/// POP reads from the same consumer offset.
pub(super) fn mixed_client_types(case: &Case<'_>) -> Option<Attribution> {
    let (first, second) = case.simultaneous()?;
    let is_grpc = |call: &Call| case.observer.process(call.client).grpc().is_some();
    let (classic, grpc) = match (is_grpc(&first), is_grpc(&second)) {
        (false, true) => (first.client, second.client),
        (true, false) => (second.client, first.client),
        _ => return None,
    };
    let problem = Cause::MixedStacks { group: case.one.group?, classic, grpc };
    Some(Attribution::in_category(Symptom::TwoOwners, problem, [first.start, second.start]))
}

/// Before 5.3.2, orderly consumers depend on queue locks also in broadcasting mode.
pub(super) fn broadcasting_lock(case: &Case<'_>) -> Option<Attribution> {
    let (observer, group) = (case.observer, case.one.group?);
    let shared = &observer.run.world.shared;
    let is_affected = shared.model.locks_when_broadcasting()
        && shared.names.group_broadcasts(group)
        && shared.group(group).listener == ListenerKind::Orderly;
    let (stored, queue, _) = case.history.first_copy().filter(|_| is_affected)?;
    let is_own = |client: ClientId| {
        let consumer = observer.broadcast_consumer(client);
        consumer.is_some() && case.one.consumer.is_none_or(|own| consumer == Some(own))
    };
    let is_wait = matches!(case.one.detail, Detail::Idle(_));
    if !is_wait && case.history.calls.iter().any(|call| is_own(call.client)) {
        return None;
    }
    let before = |count: usize| observer.run.fact_index.newest_of_queue(queue, count);
    if !shared.model.rebalance_records_locks() {
        let paused = before(observer.run.facts.len()).find(|index| {
            matches!(observer.fact(*index), Fact::PullPostponed { client, reason: PullPause::NotLocked, .. } if observer.group_of(client) == group)
        })?;
        return Some(Attribution::of(Cause::BroadcastNeverLocked, [paused]));
    }
    // The consumer's last lock request before the message was refused.
    before(stored as usize).find_map(|index| match observer.fact(index) {
        Fact::LockRefused { group: of, client, .. } if of == group && is_own(client) => {
            Some(Some(Attribution::of(Cause::BroadcastLockRefused { client }, [index])))
        }
        Fact::LockGranted { group: of, client, .. } if of == group && is_own(client) => Some(None),
        _ => None,
    })?
}

pub(super) fn broadcasting(case: &Case<'_>) -> Option<Attribution> {
    let (observer, consumer) = (case.observer, case.one.consumer?);
    let is_own = |client: ClientId| observer.broadcast_consumer(client) == Some(consumer);
    match case.one.detail {
        Detail::Behind { .. } => {
            return Some(Attribution::of(Cause::BroadcastConsumerStuck { client: consumer }, []));
        }
        Detail::Missed => {}
        _ => return None,
    }
    if let Some(call) = case.history.calls.iter().rfind(|call| is_own(call.client)) {
        let dropped = case
            .history
            .find(|fact| matches!(fact, Fact::SentNowhere { .. } | Fact::BroadcastDropped { .. }))
            .filter(|_| call.has_failed())?;
        return Some(Attribution::of(
            Cause::BroadcastNotRetried { client: call.client },
            [dropped],
        ));
    }
    let (stored, queue, offset) = case.history.first_copy()?;
    let positions =
        observer.run.fact_index.newest_in(Category::Position(queue), observer.run.facts.len());
    let skips = positions.filter_map(|index| match observer.fact(index) {
        Fact::QueueAdded { client, .. } if is_own(client) => {
            let (read, from) = skipped::first_read(&observer.run, index)?;
            (read > stored && from > offset.into()).then_some((index, client))
        }
        _ => None,
    });
    let (added, client) = skips.last()?;
    Some(match client == consumer {
        true => Attribution::in_category(
            Symptom::NotDelivered,
            Cause::BeginsBehind { group: case.one.group?, messages: 1 },
            [added],
        ),
        false => Attribution::of(Cause::NoOffsetFile { client }, [added]),
    })
}

/// The members subscribed differently when the message was filtered out, or left to a member that
/// does not read its topic.
pub(super) fn subscriptions(case: &Case<'_>) -> Option<Attribution> {
    let (run, msg, group): (_, _, GroupId) = (&case.observer.run, case.one.msg, case.one.group?);
    if run.world.shared.names.own_subscriptions.is_empty() {
        return None;
    }
    let (_, queue, offset) = case.history.first_copy()?;
    let read = match case.one.detail {
        Detail::Unprocessed(Reason::Passed { by: SkippedBy::Filter }) => {
            skipped::filtered_by(run, msg, group, (queue, offset.into()))
                .or_else(|| skipped::pop_filtered(run, msg, group))
        }
        Detail::Idle(_) | Detail::Waiting(_) => {
            let is_refused = |(_, fact): &(u32, Fact)| matches!(*fact, Fact::PullRefused { client, queue: of, .. } if of == queue && case.observer.group_of(client) == group);
            let [from, until] =
                [case.one.from_ms, case.one.until_ms].map(|ms| case.observer.first_at(ms));
            let refused = case.observer.facts(from, until).find(is_refused).map(|(index, _)| index);
            // A member that filters the message out leaves it waiting, until its offset is committed.
            let filtered = || skipped::filtered_by(run, msg, group, (queue, offset.into()));
            let refused =
                refused.or_else(|| filtered().filter(|fact| (from..until).contains(fact)));
            let is_left = || {
                case.one.is_ongoing
                    && matches!(
                        message::reason(run, msg, Some(group)),
                        Reason::OfOtherReader { .. }
                    )
            };
            (refused.is_some() || is_left()).then_some(refused)?
        }
        _ => return None,
    };
    let count = read.map_or(run.facts.len(), |fact| fact as usize);
    let replaced =
        run.fact_index.newest_in(Category::Subscription(queue.broker, group), count).take(2);
    let problem = Cause::Subscriptions { group, pop: ownership::is_grpc(run.world, group) };
    let attribution =
        Attribution::in_category(Symptom::NotDelivered, problem, replaced.chain(read));
    config_history::differ_at(run, group, count)
        .then(|| attribution.advising(Missing::SameSubscriptions(group)))
}

/// The group filtered the message out, and subscribed to its tag only afterwards.
pub(super) fn subscribed_late(case: &Case<'_>) -> Option<Attribution> {
    let Detail::Unprocessed(Reason::Passed { by: SkippedBy::Filter }) = case.one.detail else {
        return None;
    };
    let run = &case.observer.run;
    let msg = case.one.msg;
    let group = case.one.group?;

    let (stored, queue, offset) = case.history.first_copy()?;
    let filtered = skipped::filtered_by(run, msg, group, (queue, offset.into()))
        .or_else(|| skipped::pop_filtered(run, msg, group));
    let filtered_ms = case.observer.at_ms(filtered.unwrap_or(stored));

    let names = &run.world.shared.names;
    let topic = &names.topics[queue.topic.index()].name;
    let tag = &names.tags[usize::from(run.world.shared.message(msg).tag)];
    let is_match =
        |one: &Subscription| one.topic == *topic && (one.tags.is_empty() || one.tags.contains(tag));
    let subscribes = |(_, command): &(Ms, Command)| {
        let Command::Subscribe { consumer, subscriptions } = command else { return false };
        let own_group = names.client(consumer).map(|client| case.observer.group_of(client));
        own_group == Some(group) && subscriptions.iter().any(is_match)
    };

    let first = run.journal.partition_point(|(at_ms, _)| *at_ms < filtered_ms);
    let index = first + run.journal[first..].iter().position(subscribes)?;
    let cause = Cause::SubscribedLate { group, msg, at_ms: run.journal[index].0 };
    let subscribed = run.fact_index.command(index as u32, run.facts.len());
    Some(Attribution::of(cause, filtered.into_iter().chain(subscribed)))
}
