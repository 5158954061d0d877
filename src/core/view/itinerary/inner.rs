//! The legs of a classic consumer's pulls and commits.

use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::{ClientId, MessageQueue};
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::world::World;

use super::{Leg, Station};

/// Most messages of one pull that get a leg.
const MAX_PULLED: u16 = 6;

/// Whether a fact is a pull of a consumer, or a commit for one of its queues.
pub fn is_inner_movement(fact: &Fact, world: &World, client: ClientId) -> bool {
    match *fact {
        Fact::MessagesPulled { client: puller, .. } => puller == client,
        Fact::OffsetCommitted { group, queue, offset } => {
            let own = world.clients.get(client.index()).and_then(|process| process.classic());
            offset > 0
                && own.is_some_and(|own| own.group == group && own.queues.contains_key(&queue))
        }
        _ => false,
    }
}

/// Returns the consumer of a pull, unless the calls of all its messages start in the same millisecond.
pub(super) fn waiting_puller(run: &Run<'_>, index: usize) -> Option<ClientId> {
    let pull = run.facts[index];
    let Fact::MessagesPulled { client, queue, offset, count, .. } = pull.fact else { return None };

    let simultaneous = run.facts[index..].iter().take_while(|record| record.at_ms == pull.at_ms);
    let mut started = simultaneous.filter(|record| match record.fact {
        Fact::HandlingStarted { client: by, queue: of, offset: own, .. } => {
            (by, of) == (client, queue) && own >= offset
        }
        _ => false,
    });
    let last = usize::from(count).checked_sub(1)?;
    started.nth(last).is_none().then_some(client)
}

/// Adds the legs that end in the fact at `index`.
pub(super) fn add_legs(run: &Run<'_>, client: ClientId, index: usize, legs: &mut Vec<Leg>) {
    let record = run.facts[index];
    if !is_inner_movement(&record.fact, run.world, client) {
        return;
    }

    let group = Some(run.world.clients[client.index()].group());
    let mut add = |queue: MessageQueue, offset, from, to| {
        if let Some(stored) = run.world.brokers[queue.broker.index()].store.at(queue, offset) {
            let fact = index as u32;
            legs.push(Leg {
                msg: stored.msg,
                group,
                from,
                to,
                fact,
                event: record.event,
                at_ms: record.at_ms,
            });
        }
    };

    match record.fact {
        Fact::MessagesPulled { queue, offset, count, .. } => {
            let first = i64::from(offset);
            for offset in first..first + i64::from(count.min(MAX_PULLED)) {
                add(
                    queue,
                    offset,
                    Station::Queue { queue, offset },
                    Station::Cache { client, queue },
                );
            }
        }
        Fact::OffsetCommitted { queue, offset, .. } if !is_undone(run, index) => {
            let offset = i64::from(offset);
            let from = Station::LocalOffset { client, queue, offset };
            add(queue, offset - 1, from, Station::CommittedOffset { queue });
        }
        _ => {}
    }
}

/// Whether a lower offset replaces a commit in the same instant, so that nobody can see it.
fn is_undone(run: &Run<'_>, index: usize) -> bool {
    let commit = run.facts[index];
    let Fact::OffsetCommitted { group, queue, offset } = commit.fact else { return false };

    let mut later = run.facts[index..].iter().take_while(|record| record.at_ms == commit.at_ms);
    later.any(|record| match record.fact {
        Fact::OffsetCommitted { group: of, queue: own, offset: lower } => {
            (of, own) == (group, queue) && lower < offset
        }
        _ => false,
    })
}
