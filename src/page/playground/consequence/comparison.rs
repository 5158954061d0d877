//! The consequence of a change: the most important difference between the run and a baseline, which
//! is the same run without that change at the same time.

use std::collections::BTreeMap;

use lockstep_analysis::diagnose::Recurrence;
use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, Ms, MsgId, Party};
use lockstep_sim::nodes::consumer::status::Status;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, GrantKind, StoredKind};

use super::blame::Recurrences;
use super::{Claim, Consequence, problems, waits};
use crate::playground::controls::Change;
use crate::playground::{Counters, Observed, board, outcomes};

/// The two runs, and the change between them.
pub(in crate::playground) struct Comparison<'a> {
    pub actual: &'a Observed<'a>,
    pub baseline: &'a Observed<'a>,
    /// Those of `actual`.
    pub counters: Counters,
    pub change: &'a Change,
    /// The runs are equal before this time.
    pub since_ms: Ms,
    /// The consumer group in the diagram.
    pub shown: GroupId,
}

impl Comparison<'_> {
    pub(in crate::playground) fn consequence(&self, recurrences: &mut Recurrences) -> Claim {
        let mut found = self.recent_problems();
        for group in self.actual.groups().take(self.baseline.groups().count()) {
            let mut own = outcomes::differences(self.actual, self.baseline, group, self.since_ms);
            own.extend(waits::unfinished(self.actual, group, Some(self.baseline)));
            own.extend(self.ownership(group, &own));
            if idle_consumers(self.actual, group).len() > idle_consumers(self.baseline, group).len()
            {
                own.extend(idle_consumers(self.actual, group).pop());
            }
            found.extend(own.into_iter().map(|one| Claim::of_group(one, group)));
        }
        found.extend(self.routing().into_iter().chain(self.deleted()).map(Claim::of_run));

        // Under traffic, no single ordinary message is the news.
        if matches!(self.change, Change::TrafficStopped | Change::Action(Command::SendLoad { .. }))
            || self.actual.is_busy() && self.counters != Counters::of(self.baseline)
        {
            found.push(self.counters.totals());
        }

        found.order_by_key(|claim| (claim.consequence.rank(), claim.group != Some(self.shown)));
        // One example stands for each kind of harm, because each has to be looked for in the baseline.
        found.dedup_by(|one, other| {
            one.consequence.is_harm()
                && (one.consequence.rank(), one.group) == (other.consequence.rank(), other.group)
        });
        let best = found.into_iter().find(|claim| {
            let needs_test = claim.consequence.is_harm()
                || matches!(claim.consequence, Consequence::Rerouted { .. });
            !needs_test
                || matches!(
                    recurrences.find(claim, self.actual, self.baseline, self.since_ms),
                    Recurrence::Gone | Recurrence::NotSent
                )
        });
        best.unwrap_or_else(|| match self.change {
            _ if self.counters != Counters::of(self.baseline) => self.counters.totals(),
            Change::Action(Command::UpdateTopic { .. }) if self.is_route_pending() => {
                Claim::of_run(Consequence::RoutePending)
            }
            _ => Claim::of_run(Consequence::Unchanged),
        })
    }

    /// Returns the problems outside the Processed column since the change.
    fn recent_problems(&self) -> Vec<Claim> {
        let is_recent = |claim: &Claim| claim.consequence.at_ms() >= Some(self.since_ms);
        let mut found = problems::rerouted(self.actual);
        found.extend(problems::failed_sends(self.actual).find(is_recent));
        found.extend(problems::overlaps(self.actual).find(is_recent));
        found
    }

    /// Returns the changes in who owns a queue. A takeover that the baseline has too counts only if
    /// `known` has a message that the new owner has processed or is processing.
    fn ownership(&self, group: GroupId, known: &[Consequence]) -> Vec<Consequence> {
        let key = |run: &Observed<'_>, consequence: &Consequence| match *consequence {
            Consequence::TakenOver { queue, to: client, .. }
            | Consequence::LockHeld { queue, waiting: client, .. }
            | Consequence::Assigned { queue, client } => {
                Some((consequence.rank(), queue, run.client_name(client).to_owned()))
            }
            _ => None,
        };
        let others = handovers(self.baseline, group, self.since_ms);
        let others: Vec<_> = others.iter().map(|other| key(self.baseline, other)).collect();
        let was_needed = |queue: MessageQueue| {
            known.iter().any(|consequence| match *consequence {
                Consequence::Processed { msg, .. } | Consequence::InProgress { msg, .. } => {
                    self.actual.queue_of(msg) == Some(queue)
                }
                _ => false,
            })
        };
        let mut found = handovers(self.actual, group, self.since_ms);
        found.retain(|consequence| match *consequence {
            Consequence::TakenOver { queue, .. } if was_needed(queue) => true,
            _ => !others.contains(&key(self.actual, consequence)),
        });
        found
    }

    fn deleted(&self) -> Option<Consequence> {
        let is_deleted = |run: &Observed<'_>, msg| {
            run.place_of(msg).is_some_and(|(queue, offset)| {
                offset < run.world.brokers[queue.broker.index()].store.range(queue).0
            })
        };
        let is_new = |msg: &MsgId| {
            let other = || self.baseline.same_message(self.actual, *msg);
            is_deleted(self.actual, *msg)
                && !other().is_some_and(|own| is_deleted(self.baseline, own))
        };

        let all = (!self.actual.is_busy()).then(|| self.actual.messages())?;
        let messages: Vec<MsgId> = all.filter(is_new).collect();
        (!messages.is_empty()).then_some(Consequence::Deleted { messages })
    }

    fn is_route_pending(&self) -> bool {
        let mut facts = self.actual.facts_since(self.since_ms).iter();
        !facts.any(|record| matches!(record.fact, Fact::RouteChanged { .. }))
    }

    /// Returns what became of the route, or of the delayed message that the action sent.
    fn routing(&self) -> Vec<Consequence> {
        let Change::Action(command) = self.change else { return Vec::new() };
        let is_sent = |msg| board::labels(command).any(|label| *label == self.actual.label(msg));
        let changes_route = matches!(
            command,
            Command::UpdateTopic { .. } | Command::AddBroker { .. } | Command::StopBroker { .. }
        );

        let mut found = Vec::new();
        let mut routes = BTreeMap::new();
        for record in self.actual.facts_since(self.since_ms) {
            let at_ms = record.at_ms;
            match record.fact {
                Fact::RouteChanged { party: Party::Producer(producer), queues, .. }
                    if changes_route =>
                {
                    routes.insert(producer, Consequence::RouteUpdated { producer, queues, at_ms });
                }
                Fact::MessageStored { msg, queue, kind: StoredKind::PutBack, .. }
                    if is_sent(msg) =>
                {
                    found.push(Consequence::Released { msg, queue, at_ms });
                }
                _ => {}
            }
        }
        found.extend(routes.into_values());
        found
    }
}

/// Returns the consumers without a queue, if a classic consumer group has more consumers than queues.
fn idle_consumers(run: &Observed<'_>, group: GroupId) -> Vec<Consequence> {
    let names = &run.world.shared.names;
    let subscriptions = run.world.shared.group(group).subscriptions.iter();
    let queues = subscriptions
        .flat_map(|one| names.read_queues(one.topic))
        .filter(|queue| run.is_user_queue(*queue))
        .count();
    let members = run.world.clients.iter().filter(|one| one.group() == group);
    let running: Vec<ClientId> =
        members.filter(|one| one.status() == Status::Running).map(|one| one.id()).collect();
    let consumers = running.len();
    if consumers <= queues || !run.is_classic(group) || names.group_broadcasts(group) {
        return Vec::new();
    }

    let facts = run.session.facts();
    let is_idle = |client: &ClientId| {
        let changes = run.index.newest_of_client(*client, facts.len()).map(|index| {
            match facts[index as usize].fact {
                Fact::QueueAdded { queue, .. } if run.is_user_queue(queue) => 1,
                Fact::QueueRemoved { queue, .. } if run.is_user_queue(queue) => -1,
                _ => 0,
            }
        });
        changes.sum::<i32>() == 0
    };
    running
        .into_iter()
        .filter(is_idle)
        .map(|client| Consequence::Idle { client, consumers, queues })
        .collect()
}

/// Returns the latest change of ownership of each of a consumer group's queues since a time.
pub(super) fn handovers(run: &Observed<'_>, own_group: GroupId, since_ms: Ms) -> Vec<Consequence> {
    // Broadcasting consumers all read every queue.
    if run.world.shared.names.group_broadcasts(own_group) {
        return Vec::new();
    }

    let process = |client: ClientId| &run.world.clients[client.index()];
    let is_dead = |client| matches!(process(client).status(), Status::Ended(_));
    let mut latest: BTreeMap<MessageQueue, Consequence> = BTreeMap::new();
    for record in run.facts_since(since_ms) {
        let (queue, client, consequence) = match record.fact {
            Fact::LockGranted { client, queue, how: GrantKind::Expired { from }, .. }
                if from != client =>
            {
                (queue, client, Consequence::TakenOver { queue, from, to: client })
            }
            Fact::LockRefused { client, queue, owner, left_ms, .. } if is_dead(owner) => {
                let until_ms = record.at_ms + Ms::from(left_ms);
                (queue, client, Consequence::LockHeld { queue, owner, waiting: client, until_ms })
            }
            Fact::QueueAdded { client, queue, .. } => match latest.get(&queue) {
                Some(Consequence::TakenOver { to, .. }) if *to == client => continue,
                _ => (queue, client, Consequence::Assigned { client, queue }),
            },
            _ => continue,
        };
        if process(client).group() == own_group && run.is_user_queue(queue) && !is_dead(client) {
            latest.insert(queue, consequence);
        }
    }
    latest.into_values().collect()
}
