//! Checks a sentence's claim against the run's facts, without the projections that produced it.

use std::collections::BTreeMap;

use lockstep_analysis::explain::{Bound, Reason, Run, reason};
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, Party};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::processed::Mark;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, GrantKind, StoredKind};
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;

use super::super::consequence::{Claim, Consequence};
use crate::base::message::is_failure;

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

    fn dead_letter(&self, wanted: MsgId) -> Option<usize> {
        self.position(|fact| match *fact {
            Fact::DeadLettered { msg, group, .. } => msg == wanted && Some(group) == self.group,
            _ => false,
        })
    }

    fn successes(&self, msg: MsgId) -> Vec<(usize, ClientId)> {
        self.calls(msg, false)
    }

    /// Counts the successful calls for all sends of a message's label.
    fn successes_of_label(&self, msg: MsgId) -> usize {
        let shared = &self.session.world().shared;
        let all = (0..shared.messages.len() as u32).map(MsgId);
        let sends = all.filter(|other| shared.label(*other) == shared.label(msg));
        sends.map(|send| self.successes(send).len()).sum()
    }

    fn was_stored(&self, wanted: MsgId, place: MessageQueue, how: StoredKind) -> bool {
        self.has(|fact| matches!(*fact, Fact::MessageStored { msg, queue, kind, .. } if (msg, queue, kind) == (wanted, place, how)))
    }

    /// Whether a message is unfinished, and has the facts that its reason's sentence states.
    fn is_in_state(&self, wanted: MsgId, reason: &Reason) -> bool {
        let count = |is_wanted: &dyn Fn(&Fact) -> bool| {
            self.session.facts().iter().filter(|record| is_wanted(&record.fact)).count()
        };
        let status = |client: ClientId| self.session.world().clients[client.index()].status();
        let starts = |by| {
            count(
                &|fact| matches!(*fact, Fact::HandlingStarted { msg, client, .. } if (msg, client) == (wanted, by)),
            )
        };
        let ends = |by| {
            count(
                &|fact| matches!(*fact, Fact::HandlingEnded { msg, client, .. } if (msg, client) == (wanted, by)),
            )
        };
        match *reason {
            Reason::Handled { client, .. } => starts(client) > ends(client),
            Reason::LockHeld { gone: true, owner, .. } => matches!(status(owner), Status::Ended(_)),
            Reason::Scheduled { bound: Bound::Queue, level: own, .. } => {
                self.has(|fact| matches!(*fact, Fact::MessageScheduled { msg, level, .. } if (msg, level) == (wanted, own)))
            }
            Reason::NoConsumer { .. } => {
                let mut members = self.session.world().clients.iter().filter(|process| self.is_member(process.id()));
                members.all(|process| process.status() != Status::Running)
            }
            // The other sentences are the explanation's, whose own tests check them at every event.
            _ => !reason.is_over() || self.successes(wanted).is_empty(),
        }
    }

    fn is_stored(&self, wanted: MsgId) -> bool {
        self.has(|fact| matches!(*fact, Fact::MessageStored { msg, .. } | Fact::MessageScheduled { msg, .. } if msg == wanted))
    }

    fn owns_no_queue(&self, owner: ClientId) -> bool {
        let mut owned = Vec::new();
        for record in self.session.facts() {
            match record.fact {
                Fact::QueueAdded { client, queue, .. } if client == owner => owned.push(queue),
                Fact::QueueDropped { client, queue, .. } if client == owner => {
                    owned.retain(|other| *other != queue)
                }
                _ => {}
            }
        }
        let topics = &self.session.world().shared.names.topics;
        owned.iter().all(|queue| topics[queue.topic.index()].usage != TopicUse::User)
    }

    fn is_same_series(&self, first: MsgId, second: MsgId) -> bool {
        let shared = &self.session.world().shared;
        shared.message(first).series == shared.message(second).series
    }
}

/// Returns each message that a run has processed, with the number of times.
fn processed(session: &Session) -> BTreeMap<(String, GroupId), usize> {
    let (world, mut counts) = (session.world(), BTreeMap::new());
    for record in session.facts() {
        if let Fact::HandlingEnded { client, msg, outcome, .. } = record.fact {
            let key = (world.shared.label(msg).to_string(), world.clients[client.index()].group());
            if !is_failure(outcome) {
                *counts.entry(key).or_default() += 1;
            }
        }
    }
    counts
}

/// Returns whether the facts support a consequence. `baseline` is the run without the change.
pub(super) fn holds(
    consequence: &Consequence,
    group: Option<GroupId>,
    session: &Session,
    baseline: Option<&Session>,
) -> bool {
    let facts = Facts { session, group };
    let first_success = |msg| facts.successes(msg).first().map(|(position, _)| *position);
    let was_processed_by =
        |msg, wanted| facts.successes(msg).iter().any(|(_, client)| *client == wanted);
    match *consequence {
        Consequence::Anomaly(entry) => match entry.mark {
            Mark::OutOfOrder { before } => {
                let later = first_success(entry.msg);
                let overtook = later.is_some() && first_success(before).is_none_or(|earlier| Some(earlier) > later);
                overtook && facts.is_same_series(before, entry.msg)
            }
            Mark::Repeated | Mark::Deduplicated => facts.successes_of_label(entry.msg) > 1,
            Mark::DeadLettered => facts.dead_letter(entry.msg).is_some(),
            _ => first_success(entry.msg).is_none(),
        },
        Consequence::Overlap { earlier, later, .. } => {
            let start = facts.position(|fact| matches!(*fact, Fact::HandlingStarted { msg, client, .. } if msg == later && facts.is_member(client)));
            let ack = facts.position(|fact| matches!(*fact, Fact::MessageAcknowledged { msg, client, .. } if msg == earlier && facts.is_member(client)));
            let was_discarded = facts.has(|fact| matches!(*fact, Fact::ResultDiscarded { msg, .. } if msg == earlier));
            let end = if was_discarded { ack } else { first_success(earlier) };
            let end = end.or(facts.dead_letter(earlier));
            start.is_some() && end.is_none_or(|end| Some(end) > start)
        }
        Consequence::SendFailed { msg: unsent, failure, .. } => {
            facts.has(|fact| matches!(*fact, Fact::SendFailed { msg, reason, .. } if (msg, reason) == (unsent, failure)))
                && !facts.is_stored(unsent)
        }
        Consequence::TwoOwners { queue: shared, first, second, .. } => [first, second].into_iter().all(|owner| {
            facts.has(|fact| matches!(*fact, Fact::HandlingStarted { client, queue, .. } if (client, queue) == (owner, shared)))
        }),
        Consequence::Idle { client, consumers, queues } => consumers > queues && facts.owns_no_queue(client),
        Consequence::Failing { msg, failures, .. } => failures > 0 && facts.calls(msg, true).len() == failures,
        Consequence::Rerouted { msg, queue, previous, previous_queue } => {
            let kinds = [StoredKind::Sent, StoredKind::PutBack, StoredKind::Committed];
            let went_to = |msg, queue| kinds.iter().any(|kind| facts.was_stored(msg, queue, *kind));
            queue != previous_queue && facts.is_same_series(msg, previous) && went_to(msg, queue) && went_to(previous, previous_queue)
        }
        Consequence::TakenOver { queue: taken, from, to } => facts.has(|fact| {
            matches!(*fact, Fact::LockGranted { client, queue, how, .. } if (client, queue, how) == (to, taken, GrantKind::Expired { from }))
        }),
        Consequence::LockHeld { queue: held, owner: dead, waiting, .. } => {
            matches!(session.world().clients[dead.index()].status(), Status::Ended(_))
                && facts.has(|fact| matches!(*fact, Fact::LockRefused { client, queue, owner, .. } if (client, queue, owner) == (waiting, held, dead)))
        }
        Consequence::Avoided { msg, .. } => facts.successes(msg).len() == 1,
        Consequence::Released { msg, queue, .. } => facts.was_stored(msg, queue, StoredKind::PutBack),
        Consequence::Deleted { ref messages } => messages.iter().all(|deleted| {
            facts.has(|fact| matches!(*fact, Fact::MessageDeleted { msg, .. } if msg == *deleted))
        }),
        Consequence::OtherConsumer { msg, client, .. } | Consequence::Processed { msg, client } => was_processed_by(msg, client),
        Consequence::Shifted { msg, .. } => first_success(msg).is_some(),
        Consequence::RouteUpdated { producer, queues: count, .. } => facts.has(|fact| {
            matches!(*fact, Fact::RouteChanged { party, queues, .. } if (party, queues) == (Party::Producer(producer), count))
        }),
        Consequence::Assigned { client: owner, queue: given } => {
            facts.has(|fact| matches!(*fact, Fact::QueueAdded { client, queue, .. } if (client, queue) == (owner, given)))
        }
        Consequence::Stalled { ref messages, reason } => messages.iter().all(|msg| facts.is_in_state(*msg, &reason)),
        Consequence::InProgress { msg, reason } => facts.is_in_state(msg, &reason),
        Consequence::Totals { processed: count, .. } => processed(session).len() == count,
        Consequence::Refused(_) => facts.has(|fact| matches!(fact, Fact::CommandRefused { .. })),
        Consequence::RoutePending => {
            let resize = session.journal().iter().filter(|(_, command)| matches!(command, Command::UpdateTopic { .. }));
            let resize_ms = resize.map(|(at_ms, _)| *at_ms).filter(|at_ms| *at_ms <= session.world().now_ms()).max();
            let mut later = session.facts().iter().filter(|record| Some(record.at_ms) >= resize_ms);
            resize_ms.is_some() && !later.any(|record| matches!(record.fact, Fact::RouteChanged { party: Party::Producer(_), .. }))
        }
        Consequence::Unchanged => baseline.is_some_and(|baseline| processed(baseline) == processed(session)),
    }
}

/// Returns whether the outcome of a claim about `session` is different in `replay`.
pub(super) fn differs(claim: &Claim, session: &Session, replay: &Session) -> bool {
    let own = Facts { session, group: claim.group };
    let other = Facts { session: replay, group: claim.group };
    let same = |msg| {
        let shared = &replay.world().shared;
        let label = session.world().shared.label(msg);
        (0..shared.messages.len() as u32).rev().map(MsgId).find(|id| shared.label(*id) == label)
    };
    let state_in =
        |run: &Session, msg| reason(&Run::of(run, &FactIndex::of(run.facts())), msg, claim.group);
    let state = |msg| state_in(replay, msg);

    let recurs = || {
        let mut consequence = claim.consequence.clone();
        match &mut consequence {
            Consequence::Anomaly(entry) => {
                let calls = own.successes_of_label(entry.msg);
                entry.msg = same(entry.msg)?;
                match &mut entry.mark {
                    Mark::OutOfOrder { before } => {
                        // A message that is given up is not overtaken.
                        let is_gone = |msg| {
                            matches!(
                                state(msg),
                                Reason::Dead { .. } | Reason::Lost { .. } | Reason::Passed { .. }
                            )
                        };
                        *before =
                            same(*before).filter(|msg| other.is_stored(*msg) && !is_gone(*msg))?;
                    }
                    Mark::Repeated | Mark::Deduplicated => {
                        return Some(other.successes_of_label(entry.msg) >= calls);
                    }
                    Mark::Missing => {
                        return Some(
                            matches!(
                                state(entry.msg),
                                Reason::Lost { .. } | Reason::Deleted | Reason::Passed { .. }
                            ) && other.successes(entry.msg).is_empty(),
                        );
                    }
                    _ => {}
                }
            }
            Consequence::Overlap { earlier: first, later: second, .. }
            | Consequence::Rerouted { previous: first, msg: second, .. } => {
                *first = same(*first).filter(|msg| other.is_stored(*msg))?;
                *second = same(*second)?;
            }
            Consequence::SendFailed { msg, .. } | Consequence::Failing { msg, .. } => {
                *msg = same(*msg)?
            }
            Consequence::Stalled { messages, reason: wait @ Reason::BehindInvisible { .. } } => {
                let Reason::BehindInvisible { head, .. } = *wait else { unreachable!() };
                return Some(
                    state(same(messages[0])?) == *wait
                        && state(same(head)?) == state_in(session, head),
                );
            }
            Consequence::Shifted { msg, later_ms } => {
                let end_ms =
                    |facts: &Facts<'_>, msg| facts.session.facts()[facts.successes(msg)[0].0].at_ms;
                return Some(end_ms(&own, *msg) - end_ms(&other, same(*msg)?) != *later_ms);
            }
            Consequence::TakenOver { .. } => {}
            Consequence::Stalled { messages, reason } => {
                return Some(state(same(messages[0])?) == *reason);
            }
            _ => return Some(replay.violations().len() >= session.violations().len()),
        }
        Some(holds(&consequence, claim.group, replay, None))
    };
    recurs() != Some(true)
}
