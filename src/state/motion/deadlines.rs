//! The expiry of leases and invisible times. No event happens then, so no fact records it.

use lockstep_sim::base::ids::Party;
use lockstep_sim::nodes::broker::QueueLock;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;

use super::{Decision, Kind, Lookahead};

/// Returns the expiries within a stretch.
pub(super) fn expiries(ahead: &Lookahead) -> Vec<Decision> {
    let run = ahead.run();
    let mut pending: Vec<Decision> = Vec::new();
    let mut expired = Vec::new();

    for record in run.facts {
        let (kind, due_ms) = match record.fact {
            Fact::LockGranted { client, .. } => {
                let lock = QueueLock { owner: client, last_update_ms: record.at_ms };
                (Kind::LeaseExpired, Some(lock.lease_end_ms(&run.world.shared.model) + 1))
            }
            Fact::LockReleased { .. } => (Kind::LeaseExpired, None),
            Fact::Pop(
                PopFact::Popped { until_ms, .. } | PopFact::InvisibleChanged { until_ms, .. },
            ) => (Kind::InvisibleTimeExpired, Some(until_ms)),
            Fact::Pop(PopFact::Acked { .. }) => (Kind::InvisibleTimeExpired, None),
            Fact::BrokerStopped { broker, .. }
            | Fact::ClockJumped { party: Party::Broker(broker), .. } => {
                pending.retain(|one| {
                    one.at_ms <= record.at_ms
                        || one.queue.is_some_and(|queue| queue.broker != broker)
                });
                continue;
            }
            _ => continue,
        };

        let next = Decision::new(kind, record, run.world);
        let matter = |one: &Decision| (one.group, one.queue, one.msg);
        if let Some(index) = pending.iter().position(|one| matter(one) == matter(&next)) {
            let replaced = pending.remove(index);
            if replaced.at_ms <= record.at_ms {
                expired.push(replaced);
            }
        }
        if let Some(at_ms) = due_ms.filter(|due_ms| *due_ms > record.at_ms) {
            pending.push(Decision { at_ms, ..next });
        }
    }

    expired.append(&mut pending);
    expired.retain(|one| {
        ahead.from_ms < one.at_ms && one.at_ms <= ahead.to_ms && one.is_about_user_topic(run.world)
    });
    for expiry in &mut expired {
        expiry.event = ahead.event_at(expiry.at_ms - 1);
    }
    expired
}
