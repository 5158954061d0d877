//! Root cause analysis for a message that was processed before one stored earlier.

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MsgId, Party};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::monitor::invariants::Violation;
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::command::{Command, Selector};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::{GrpcKind, PopFact, SimpleMode};

use super::{RootCause, added, last, place_in_queue, started, stored, until};
use crate::command_index::CommandKey;
use crate::index::Category;
use crate::status::{Run, config_history, resets};

/// Returns why `later` started before `earlier` was finished, and the index of the fact
/// responsible; `None` if the facts show no cause.
pub(super) fn find_root_cause(
    run: &Run<'_>,
    violation: &Violation,
    group: GroupId,
    earlier: MsgId,
    later: MsgId,
) -> Option<(RootCause, u32)> {
    let count = until(run, violation);
    let started = started(run, violation)?;
    let (first, queue) = stored(run, earlier, count)?;
    let (second, other) = stored(run, later, count)?;
    if queue != other {
        return Some((scattered(run, (earlier, later), (first, second))?, first.max(second)));
    }
    let mine = |c: ClientId| run.world.clients.get(c.index()).is_some_and(|p| p.group() == group);
    let offset = place_in_queue(run, first);
    let skips = |fact: &Fact| matches!(fact, Fact::OffsetReset { group: of, offset: to, .. } if *of == group && *to > offset);
    let mut of_queue = run.fact_index.newest_in(Category::Position(queue), count);
    let reset = of_queue.find(|i| skips(&run.facts[*i as usize].fact) && !resets::is_lost(run, *i));
    let of_earlier = run.fact_index.message(earlier, count);
    if let Some(reset) = reset.filter(|reset| *reset < started) {
        return Some((RootCause::Reset { group }, reset));
    }
    let client = match run.facts[started as usize].fact {
        Fact::HandlingStarted { client, .. } => client,
        _ => return None,
    };
    let grpc = run.world.clients.get(client.index()).is_some_and(|p| p.grpc().is_some());
    if grpc && in_one_receive(run, client, (earlier, later), count) {
        return Some((RootCause::Application { client }, started));
    }
    if grpc {
        let is_pop = |i: &&u32| {
            let record = run.facts.get(**i as usize);
            record.is_some_and(
                |r| matches!(r.fact, Fact::Pop(PopFact::Popped { group: of, .. }) if of == group),
            )
        };
        let popped = run.fact_index.message(later, count).iter().find(is_pop).copied();
        if !hands_out_in_order(run, (group, client), popped.unwrap_or(started)) {
            return Some(unordered(run, (group, &of_earlier), started, popped));
        }
    }
    if !grpc && run.world.shared.group(group).listener == ListenerKind::Concurrent {
        let back =
            last(run, &of_earlier, |f| matches!(f, Fact::SentBack { client, .. } if mine(*client)));
        return Some(match back.filter(|back| *back < started) {
            Some(back) => (RootCause::SentBack { group }, back),
            None => (RootCause::ConcurrentListener { group }, started),
        });
    }
    if let Some(back) = to_retry_topic(run, group, earlier, started) {
        return Some((RootCause::ToRetryTopic { group, msg: earlier }, back));
    }
    let is_other = |of| mine(of) && of != client && !has_died(run, of, started);
    let other_owner = running_call(run, &of_earlier, started, is_other);
    if let Some(from) = other_owner {
        let added = added(run, client, queue, started);
        return Some((RootCause::TakenOver { from, by: client }, added.unwrap_or(started)));
    }
    let was_received = |msg| received(run, client, msg, started as usize).is_some();
    (is_simple(run, client) && was_received(earlier) && was_received(later))
        .then_some((RootCause::Application { client }, started))
}

/// Returns a consumer that satisfies `is_wanted` and had a listener call for a message running at
/// fact `at`. `history` holds the facts about that message, oldest first.
fn running_call(
    run: &Run<'_>,
    history: &[u32],
    at: u32,
    is_wanted: impl Fn(ClientId) -> bool,
) -> Option<ClientId> {
    let mut open = Vec::new();
    for index in history.iter().take_while(|index| **index < at) {
        match run.facts[*index as usize].fact {
            Fact::HandlingStarted { client, .. } if is_wanted(client) => open.push(client),
            Fact::HandlingEnded { client, .. } => open.retain(|other| *other != client),
            _ => {}
        }
    }
    open.pop()
}

/// Whether a process crashed or vanished before a fact, which ended its listener calls.
fn has_died(run: &Run<'_>, client: ClientId, before: u32) -> bool {
    run.fact_index.newest_in(Category::ConsumerDeath(client), before as usize).next().is_some()
}

fn is_simple(run: &Run<'_>, client: ClientId) -> bool {
    let process = run.world.clients.get(client.index()).and_then(Process::grpc);
    process.is_some_and(|process| matches!(process.kind, GrpcKind::Simple(_)))
}

/// Returns the event in which a consumer last received a message, among the first `count` facts.
fn received(run: &Run<'_>, client: ClientId, msg: MsgId, count: usize) -> Option<u32> {
    let mut records = run.fact_index.newest_of(msg, count).map(|index| &run.facts[index as usize]);
    let is_it =
        |fact| matches!(fact, Fact::Pop(PopFact::Received { client: of, .. }) if of == client);
    records.find(|record| is_it(record.fact)).map(|record| record.event)
}

/// Whether the consumer group was ordered both at fact `popped` and when the consumer read that
/// setting. A push consumer reads it once, at startup.
/// Source: `PushConsumerImpl.createConsumeService`.
fn hands_out_in_order(run: &Run<'_>, (group, client): (GroupId, ClientId), popped: u32) -> bool {
    let push = run.world.clients.get(client.index()).and_then(Process::grpc);
    let push = push.is_some_and(|process| process.kind == GrpcKind::Push);
    let started = run.fact_index.newest_in(Category::ConsumerStart(client), popped as usize).next();
    let read = started.filter(|_| push).map_or(popped, |started| started.min(popped));
    [popped, read]
        .into_iter()
        .all(|fact| config_history::is_ordered_at(run, group, fact as usize + 1))
}

/// Returns the root cause in an unordered consumer group: the earlier message failed and went to
/// the retry topic, or both messages were in flight at once.
fn unordered(
    run: &Run<'_>,
    (group, of_earlier): (GroupId, &[u32]),
    started: u32,
    popped: Option<u32>,
) -> (RootCause, u32) {
    let mine = |c: ClientId| run.world.clients.get(c.index()).is_some_and(|p| p.group() == group);
    let back = last(
        run,
        of_earlier,
        |f| matches!(f, Fact::Pop(PopFact::Revived { group: of, .. }) if *of == group),
    );
    // The earlier message failed before the later one started, and went to the retry topic.
    let failed = last(run, of_earlier, |f| {
        matches!(f, Fact::HandlingStarted { .. } | Fact::Pop(PopFact::AttemptFailed { .. }))
    });
    let failed = failed.filter(|fact| {
        *fact < started && matches!(run.facts[*fact as usize].fact, Fact::Pop(PopFact::AttemptFailed { client, .. }) if mine(client))
    });
    if let Some(failed) = failed {
        return (RootCause::CameBack { group }, failed);
    }
    let step = popped.unwrap_or(started);
    // If it was revived before the later one was popped, the retry topic broke the order.
    match back.filter(|back| *back < step) {
        Some(back) => (RootCause::CameBack { group }, back),
        None => (RootCause::UnorderedGroup { group }, step),
    }
}

/// Returns the fact, before `before`, that moved a message to the retry topic after it failed in a
/// classic consumer, letting its queue continue without it.
fn to_retry_topic(run: &Run<'_>, group: GroupId, msg: MsgId, before: u32) -> Option<u32> {
    let mine = |c: ClientId| run.world.clients.get(c.index()).is_some_and(|p| p.group() == group);
    let retry = run.world.shared.group(group).retry_topic;
    let mut list = run.fact_index.message(msg, before as usize);
    list.reverse();
    let fact = |i: &u32| run.facts.get(*i as usize).map(|r| r.fact);
    let mut back = None;
    // With autocommit off, the queue moves on without an acknowledgement.
    let mut counted = !config_history::group_at(run, group, before as usize).auto_commit;
    for index in list {
        match fact(&index)? {
            Fact::MessageAcknowledged { client, .. } if mine(client) => counted = true,
            Fact::MessageScheduled { dead_for: None, .. } => back = back.or(Some(index)),
            Fact::MessageStored { queue, .. } if queue.topic == retry => {
                back = back.or(Some(index))
            }
            Fact::DeadLettered { group: of, .. }
            | Fact::MessageScheduled { dead_for: Some(of), .. }
                if of == group =>
            {
                return None;
            }
            Fact::HandlingEnded { client, outcome, .. } if mine(client) => {
                let failed = matches!(outcome, Outcome::Later | Outcome::Null | Outcome::Exception);
                return back.filter(|_| counted && failed);
            }
            _ => {}
        }
    }
    None
}

/// Whether a scripted `SimpleConsumer` got both messages in one receive, which leaves their order
/// to the application.
fn in_one_receive(run: &Run<'_>, client: ClientId, pair: (MsgId, MsgId), count: usize) -> bool {
    let process = run.world.clients.get(client.index()).and_then(|p| p.grpc());
    // A receive loop processes its messages serially, so only scripted consumers qualify.
    let scripted_consumer =
        process.is_some_and(|c| matches!(c.kind, GrpcKind::Simple(SimpleMode::Scripted)));
    let event = |msg: MsgId| received(run, client, msg, count);
    scripted_consumer && event(pair.0).is_some() && event(pair.0) == event(pair.1)
}

/// Returns why two messages are in different queues, if the facts show it. `stores` are the facts
/// that stored them.
pub(crate) fn scattered(
    run: &Run<'_>,
    pair: (MsgId, MsgId),
    stores: (u32, u32),
) -> Option<RootCause> {
    let shared = &run.world.shared;
    let by = |msg: MsgId| shared.message(msg).producer;
    let (first, second) = match stores.0 < stores.1 {
        true => (pair.0, pair.1),
        false => (pair.1, pair.0),
    };
    let end = stores.0.max(stores.1);
    let together =
        |msg: &MsgId| run.applied(&CommandKey::SentTogether(shared.label(*msg))).next().is_some();
    if let Some(msg) = [first, second].into_iter().find(together) {
        return Some(RootCause::ManyInRequest { producer: by(msg) });
    }
    if let Some(msg) = [first, second].into_iter().find(|msg| shared.message(*msg).transaction) {
        return Some(RootCause::Transaction { producer: by(msg) });
    }
    let selector = |msg: MsgId| run.world.producers[by(msg).index()].selector;
    if let Some(msg) = [first, second].into_iter().find(|m| selector(*m) == Selector::RoundRobin) {
        return Some(RootCause::RoundRobin { producer: by(msg) });
    }
    let topic = shared.message(first).topic;
    let name = &shared.names.topics[topic.index()].name;
    // An order conf fixes the queue list, whichever brokers are up.
    let follows_brokers =
        shared.names.master_count() > 1 && !has_order_conf(run, name, stores.0.min(stores.1));
    let brokers_changed = |broker: Option<&str>| {
        let broker = broker.map_or(Some(BrokerId(0)), |name| shared.names.broker(name))?;
        (follows_brokers && !shared.names.is_slave(broker))
            .then_some(RootCause::BrokersChanged { broker })
    };
    let before = Run { facts: &run.facts[..end as usize], ..*run };
    let changed = before.applied(&CommandKey::QueueLists).rev().find_map(|(fact, command)| {
        let cause = match command {
            Command::UpdateTopic { name: of, .. } if of == name => {
                RootCause::QueuesChanged { topic }
            }
            Command::StartBroker { broker } => brokers_changed(broker.as_deref())?,
            Command::AddBroker { name } => brokers_changed(Some(name))?,
            _ => {
                let stopped = crate::status::faults::stopped(run.world, command)?;
                brokers_changed(Some(&shared.names.brokers[stopped.index()]))?
            }
        };
        changes_choice(run, fact, (first, second), stores).then_some(cause)
    });
    let differ = selector(first) != selector(second);
    changed
        .or(differ.then_some(RootCause::DifferentChoice { first: by(first), second: by(second) }))
}

/// Whether the command at fact `command` changed the queue list between two sends: it came after
/// the first, or before it while a producer still used the old route.
fn changes_choice(
    run: &Run<'_>,
    command: u32,
    (first, second): (MsgId, MsgId),
    stores: (u32, u32),
) -> bool {
    let from = stores.0.min(stores.1);
    if command >= from {
        return true;
    }
    let topic = run.world.shared.message(first).topic;
    let by = |msg: MsgId| run.world.shared.message(msg).producer;
    let of = [(by(first), from), (by(second), stores.0.max(stores.1))];
    of.into_iter().any(|(producer, until)| {
        let knew = run.fact_index.first_send(producer, topic).is_some_and(|sent| sent < command);
        let route = Category::Route(Party::Producer(producer), topic);
        knew && run.fact_index.newest_in(route, until as usize).next() < Some(command)
    })
}

/// Whether a topic had an order conf before a fact. It applies only to classic producers; a proxy
/// ignores it.
fn has_order_conf(run: &Run<'_>, topic: &str, before: u32) -> bool {
    let last = run.applied(&CommandKey::OrderConf(topic.to_owned())).rfind(|(at, _)| *at < before);
    matches!(last, Some((_, Command::SetOrderConf { conf: Some(_), .. })))
}
