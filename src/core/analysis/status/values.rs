//! Current values shown with an explanation, under their RocketMQ names.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;

use super::{About, Core, Run, message, ownership};
use crate::status::ownership::is_scripted;

/// An amount with its unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Amount {
    /// A duration in ms.
    Ms(Ms),
    /// A simulation time in ms.
    Instant(Ms),
    /// A remaining time in ms.
    Left(Ms),
    /// A count.
    Count(i64),
    /// A queue offset.
    Offset(i64),
    /// Hours.
    Hours(i64),
    /// Percent.
    Percent(i64),
    /// On or off.
    Switch(bool),
    /// No limit.
    Unlimited,
    /// No value.
    Nothing,
    /// A consumer.
    Client(ClientId),
    /// A message.
    Message(MsgId),
}

/// Names of values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "they are RocketMQ's names in the catalogue")]
pub enum ValueName {
    MinOffset,
    MaxOffset,
    ConsumerOffset,
    QueueOffset,
    Stored,
    LockOwner,
    LockLeft,
    ClientLockLeft,
    Cached,
    Attempts,
    BusyThreads,
    Threads,
    Members,
    Ordered,
    WaitingUnderLevel,
    HeadDue,
    Queues,
}

/// A named value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Value {
    /// Name.
    pub name: ValueName,
    /// Amount.
    pub amount: Amount,
}

fn value(name: ValueName, amount: Amount) -> Value {
    Value { name, amount }
}

/// Returns the current values relevant to a subject.
pub(crate) fn of(run: &Run<'_>, about: About, core: Core) -> Vec<Value> {
    match about {
        About::Message { msg, group } => {
            let mut values = Vec::new();
            if let message::CopyLocation::Queue(queue, offset) = message::place(run, msg, group) {
                let store = &run.world.brokers[queue.broker.index()].store;
                // A lost message is gone even if another one has reused its offset.
                let is_there = store.at(queue, offset).is_some_and(|record| record.msg == msg);
                // Use simulation time, since the broker's clock may be skewed.
                let stored_ms = stored_ms(run, msg, (queue, offset)).filter(|_| is_there);
                values.extend(stored_ms.map(|ms| value(ValueName::Stored, Amount::Instant(ms))));
                values.push(value(ValueName::QueueOffset, Amount::Offset(offset)));
                values.extend(of_queue(run, group, queue));
            }
            let own = |client: ClientId| Some(run.world.clients[client.index()].group()) == group;
            // For a scripted `SimpleConsumer`, each receive counts as an attempt.
            let attempts = run.fact_index.newest_of(msg, run.facts.len()).filter(|i| {
                match run.facts[*i as usize].fact {
                    // A scripted consumer's calls are recorded only when it acknowledges.
                    Fact::HandlingStarted { client, .. } => {
                        own(client) && !is_scripted(run.world, client)
                    }
                    Fact::Pop(PopFact::Received { client, .. }) => {
                        own(client) && is_scripted(run.world, client)
                    }
                    _ => false,
                }
            });
            values.push(value(ValueName::Attempts, Amount::Count(attempts.count() as i64)));
            values
        }
        About::Queue { queue, group } | About::Lock { queue, group } => {
            of_queue(run, Some(group), queue)
        }
        About::Consumer(client) | About::Thread { client, .. } => of_client(run, client),
        About::ConsumerGroup(group) => {
            let members = ownership::processes(run.world, group).count() as i64;
            vec![value(ValueName::Members, Amount::Count(members))]
        }
        About::Level(level) => {
            let brokers = run.world.masters();
            let count: usize = brokers.clone().map(|b| b.waiting_under(level).count()).sum();
            let due = brokers.filter_map(|b| Some(b.head_due_ms(level)? - b.clock_ahead_ms));
            vec![
                value(ValueName::WaitingUnderLevel, Amount::Count(count as i64)),
                value(ValueName::HeadDue, due.min().map_or(Amount::Nothing, Amount::Instant)),
            ]
        }
        About::MessageGroup { .. } => match core {
            Some((msg, Some(group))) => of(run, About::Message { msg, group: Some(group) }, core),
            _ => Vec::new(),
        },
        About::Command(_) => Vec::new(),
    }
}

/// Returns the time at which a record was stored.
fn stored_ms(run: &Run<'_>, msg: MsgId, (queue, offset): (MessageQueue, i64)) -> Option<Ms> {
    let mut places = run.fact_index.places_of(msg, run.facts.len());
    let is_it = |fact: Fact| match fact {
        Fact::MessageStored { queue: of, offset: at, .. }
        | Fact::DeadLettered { queue: of, offset: at, .. } => {
            (of, i64::from(at)) == (queue, offset)
        }
        _ => false,
    };
    places.find_map(|i| Some(run.facts.get(i as usize)?).filter(|r| is_it(r.fact)).map(|r| r.at_ms))
}

fn of_queue(run: &Run<'_>, group: Option<GroupId>, queue: MessageQueue) -> Vec<Value> {
    let world = run.world;
    let Some(broker) = world.brokers.get(queue.broker.index()) else { return Vec::new() };
    let (min, max) = broker.store.range(queue);
    let mut values = vec![
        value(ValueName::MinOffset, Amount::Offset(min)),
        value(ValueName::MaxOffset, Amount::Offset(max)),
    ];
    let Some(group) = group else { return values };
    let recorded = super::replicas::consumer_offset(world, group, queue);
    let consumer = recorded.map_or(Amount::Nothing, Amount::Offset);
    values.push(value(ValueName::ConsumerOffset, consumer));
    if ownership::is_grpc(world, group) {
        values
            .push(value(ValueName::Ordered, Amount::Switch(world.shared.group(group).pop.orderly)));
        return values;
    }
    if let Some(lock) = world.serving(queue).and_then(|broker| broker.locks.get(group, queue)) {
        let left_ms = lock.lease_end_ms(&world.shared.model) - world.now_ms();
        // An expired lock has no owner.
        if left_ms >= 0 {
            values.push(value(ValueName::LockOwner, Amount::Client(lock.owner)));
            values.push(value(ValueName::LockLeft, Amount::Left(left_ms)));
        }
    }
    if let Some((_, entry)) = ownership::holder(world, group, queue) {
        values.push(value(ValueName::Cached, Amount::Count(entry.count() as i64)));
        if entry.locked {
            let left_ms = (entry.lease_end_ms(&world.shared.model) - world.now_ms()).max(0);
            values.push(value(ValueName::ClientLockLeft, Amount::Left(left_ms)));
        }
    }
    values
}

fn of_client(run: &Run<'_>, client: ClientId) -> Vec<Value> {
    let (busy, threads, queues) = match run.world.clients.get(client.index()) {
        Some(Process::Classic(c)) => (c.busy, c.threads, c.queues.len()),
        Some(Process::Grpc(c)) => {
            (c.busy, c.threads, c.loops.iter().filter(|l| !l.dropped).count())
        }
        None => return Vec::new(),
    };
    vec![
        value(ValueName::BusyThreads, Amount::Count(i64::from(busy))),
        value(ValueName::Threads, Amount::Count(i64::from(threads))),
        value(ValueName::Queues, Amount::Count(queues as i64)),
    ]
}
