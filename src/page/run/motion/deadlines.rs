//! The expiry of leases and invisible times. No event happens then, so no fact records it.

use lockstep_analysis::explain::Run;
use lockstep_sim::base::ids::{Ms, Party};
use lockstep_sim::nodes::broker::QueueLock;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopFact;

use super::{Decision, Kind};

#[derive(Default)]
pub(super) struct Deadlines {
    /// The number of facts that have been read.
    read: usize,
    pending: Vec<Decision>,
}

impl Deadlines {
    /// Returns the expiries after `from_ms` and up to `to_ms`. Each call has to name a later period.
    pub(super) fn expiries(&mut self, run: &Run<'_>, from_ms: Ms, to_ms: Ms) -> Vec<Decision> {
        let pending = &mut self.pending;
        let mut expired = Vec::new();

        for record in run.facts.iter().skip(self.read).take_while(|record| record.at_ms <= to_ms) {
            self.read += 1;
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

        expired.extend(pending.extract_if(.., |one| one.at_ms <= to_ms));
        expired.retain(|one| from_ms < one.at_ms && one.is_about_user_topic(run.world));
        expired
    }
}
