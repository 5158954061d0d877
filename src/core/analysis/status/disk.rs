//! Reasons caused by a full disk: a broker that cannot write accepts no send-backs and delivers no
//! delayed messages.
//! Source: `DefaultMessageStore.CleanCommitLogService.isSpaceFull`, `RunningFlags.isWriteable`.

use lockstep_sim::base::ids::{BrokerId, GroupId, Ms, MsgId, Party};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;
use lockstep_sim::protocol::pop_packet::Act;
use lockstep_sim::world::World;

use super::{Reason, Run, clocks, message};

/// Whether a broker is up and rejects writes because its disk is full.
pub(crate) fn is_full(world: &World, broker: BrokerId) -> bool {
    let broker = world.brokers.get(broker.index());
    broker.is_some_and(|broker| broker.up && broker.refuses_writes())
}

/// Returns the reason if a broker's outage or full disk is holding back a delayed message.
pub(crate) fn keeps(run: &Run<'_>, broker: BrokerId, due_ms: Ms) -> Option<Reason> {
    let is_due = due_ms <= run.now_ms();
    let since_ms = clocks::over_since(run, Party::Broker(broker), due_ms).filter(|_| is_due);
    let due_ms = since_ms.unwrap_or(due_ms);
    let runs = run.world.brokers.get(broker.index()).is_some_and(|broker| broker.up);
    match runs {
        false => Some(Reason::BrokerDown { broker, due_ms: Some(due_ms) }),
        true if !is_due => None,
        true => is_full(run.world, broker).then_some(Reason::NoRoom { broker, due_ms }),
    }
}

/// Replaces `reason` with [`Reason::NotTaken`] if a full disk prevents the broker from taking back
/// a failed message.
pub(crate) fn not_taken(run: &Run<'_>, msg: MsgId, group: GroupId, reason: Reason) -> Reason {
    let (client, until_ms) = match reason {
        Reason::Suspended { client, until_ms, .. } if came_back(run, msg, group) => {
            (Some(client), Some(until_ms))
        }
        Reason::LocalRetry { client } => (Some(client), None),
        Reason::Acting { client, act: Act::Dead, again_ms: Some(at_ms) } => {
            (Some(client), Some(at_ms))
        }
        Reason::Invisible { holder: None, until_ms, .. } if dies(run, msg, group) => {
            (None, Some(until_ms))
        }
        Reason::Revives { at_ms } if at_ms <= run.now_ms() => (None, None),
        Reason::Invisible { .. } if was_rescheduled(run, msg, group) => (None, None),
        _ => return reason,
    };
    let broker = message::lies_in(run, msg, group).map(|queue| queue.broker);
    match broker.filter(|broker| is_full(run.world, *broker)) {
        Some(broker) => Reason::NotTaken { client, broker, until_ms },
        None => reason,
    }
}

/// Whether the proxy tried to dead-letter a message on its last receive.
fn dies(run: &Run<'_>, msg: MsgId, group: GroupId) -> bool {
    let mut newest = run.fact_index.newest_of(msg, run.facts.len());
    let last = newest.find_map(|index| match run.facts.get(index as usize)?.fact {
        Fact::Pop(PopFact::DeadOnReceive { group: of, .. }) if of == group => Some(true),
        Fact::Pop(PopFact::Popped { group: of, .. }) if of == group => Some(false),
        _ => None,
    });
    last.unwrap_or_default()
}

/// Whether the revive service failed to copy a message and rescheduled it (`rePutCK`).
fn was_rescheduled(run: &Run<'_>, msg: MsgId, group: GroupId) -> bool {
    let message::CopyLocation::Queue(queue, offset) = message::place(run, msg, Some(group)) else {
        return false;
    };
    let Some(broker) = run.world.brokers.get(queue.broker.index()) else { return false };
    broker.pop.checkpoints.iter().any(|(key, point)| {
        (key.group, key.queue) == (group, queue)
            && point.rewritten > 0
            && point.open.contains(&offset)
    })
}

/// Whether a message's latest call failed and its send-back failed too.
fn came_back(run: &Run<'_>, msg: MsgId, group: GroupId) -> bool {
    let mut newest = run.fact_index.newest_of(msg, run.facts.len());
    let last = newest.find_map(|index| match run.facts.get(index as usize)?.fact {
        Fact::SendBackFailed { client, .. } => Some((client, true)),
        Fact::HandlingEnded { client, .. } => Some((client, false)),
        _ => None,
    });
    let of = |client: lockstep_sim::base::ids::ClientId| {
        run.world.clients.get(client.index()).map(|p| p.group())
    };
    last.is_some_and(|(client, failed)| failed && of(client) == Some(group))
}
