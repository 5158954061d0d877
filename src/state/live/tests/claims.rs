//! Checks a sentence's claim against the run's facts, without the projections that produced it.

use lockstep_analysis::processed::Mark;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, Party};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::fact::{Fact, GrantKind, StoredKind};
use lockstep_sim::session::Session;

use super::super::consequence::Consequence;
use super::super::controls::is_failure;

struct Facts<'a> {
    session: &'a Session,
    group: Option<GroupId>,
}

impl Facts<'_> {
    fn position(&self, is_wanted: impl Fn(&Fact) -> bool) -> Option<usize> {
        self.session.facts().iter().position(|record| is_wanted(&record.fact))
    }

    fn has(&self, is_wanted: impl Fn(&Fact) -> bool) -> bool {
        self.position(is_wanted).is_some()
    }

    fn is_member(&self, client: ClientId) -> bool {
        self.group == Some(self.session.world().clients[client.index()].group())
    }

    /// Returns the position and the consumer of each of the group's failed or successful calls.
    fn calls(&self, wanted: MsgId, has_failed: bool) -> Vec<(usize, ClientId)> {
        let facts = self.session.facts().iter().enumerate();
        let calls = facts.filter_map(|(position, record)| match record.fact {
            Fact::HandlingEnded { client, msg, outcome, .. } if msg == wanted => {
                (self.is_member(client) && is_failure(outcome) == has_failed)
                    .then_some((position, client))
            }
            _ => None,
        });
        calls.collect()
    }

    fn successes(&self, msg: MsgId) -> Vec<(usize, ClientId)> {
        self.calls(msg, false)
    }

    fn was_stored(&self, wanted: MsgId, place: MessageQueue, how: StoredKind) -> bool {
        self.has(|fact| matches!(*fact, Fact::MessageStored { msg, queue, kind, .. } if (msg, queue, kind) == (wanted, place, how)))
    }

    fn is_same_series(&self, first: MsgId, second: MsgId) -> bool {
        let shared = &self.session.world().shared;
        shared.message(first).series == shared.message(second).series
    }
}

/// Returns whether the facts support a consequence; `None` if it claims nothing about them.
pub(super) fn holds(
    consequence: &Consequence,
    group: Option<GroupId>,
    session: &Session,
) -> Option<bool> {
    let facts = Facts { session, group };
    let first_success = |msg| facts.successes(msg).first().map(|(position, _)| *position);
    let was_processed_by =
        |msg, wanted| facts.successes(msg).iter().any(|(_, client)| *client == wanted);
    Some(match *consequence {
        Consequence::Anomaly(entry) => match entry.mark {
            Mark::OutOfOrder { before } => {
                let later = first_success(entry.msg);
                let overtook = later.is_some() && first_success(before).is_none_or(|earlier| Some(earlier) > later);
                overtook && facts.is_same_series(before, entry.msg)
            }
            Mark::Repeated | Mark::Deduplicated => facts.successes(entry.msg).len() > 1,
            Mark::DeadLettered => facts.has(|fact| matches!(*fact, Fact::DeadLettered { msg, .. } if msg == entry.msg)),
            _ => first_success(entry.msg).is_none(),
        },
        Consequence::Overlap { earlier, later } => {
            let start = facts.position(|fact| matches!(*fact, Fact::HandlingStarted { msg, client, .. } if msg == later && facts.is_member(client)));
            start.is_some() && first_success(earlier).is_none_or(|end| Some(end) > start)
        }
        Consequence::Failing { msg, failures, .. } => failures > 0 && facts.calls(msg, true).len() == failures,
        Consequence::Rerouted { msg, queue, previous, previous_queue } => {
            queue != previous_queue && facts.is_same_series(msg, previous) && facts.was_stored(msg, queue, StoredKind::Sent)
        }
        Consequence::TakenOver { queue: taken, from, to } => facts.has(|fact| {
            matches!(*fact, Fact::LockGranted { client, queue, how, .. } if (client, queue, how) == (to, taken, GrantKind::Expired { from }))
        }),
        Consequence::LockHeld { queue: held, owner: dead, waiting, .. } => {
            matches!(session.world().clients[dead.index()].status(), Status::Ended(_))
                && facts.has(|fact| matches!(*fact, Fact::LockRefused { client, queue, owner, .. } if (client, queue, owner) == (waiting, held, dead)))
        }
        Consequence::Avoided { msg, .. } => facts.successes(msg).len() == 1,
        Consequence::Released { msg, queue } => facts.was_stored(msg, queue, StoredKind::PutBack),
        Consequence::OtherConsumer { msg, client, .. } | Consequence::Processed { msg, client } => was_processed_by(msg, client),
        Consequence::Shifted { msg, .. } => first_success(msg).is_some(),
        Consequence::RouteUpdated { producer, queues: count } => facts.has(|fact| {
            matches!(*fact, Fact::RouteChanged { party, queues, .. } if (party, queues) == (Party::Producer(producer), count))
        }),
        Consequence::Assigned { client: owner, queue: given } => {
            facts.has(|fact| matches!(*fact, Fact::QueueAdded { client, queue, .. } if (client, queue) == (owner, given)))
        }
        // A state is the explanation's, which has its own tests, and the totals are the counters.
        Consequence::Stalled { .. }
        | Consequence::InProgress { .. }
        | Consequence::Totals { .. }
        | Consequence::Refused(_)
        | Consequence::RoutePending
        | Consequence::Unchanged => return None,
    })
}
