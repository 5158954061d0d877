//! The sentences that explain what else on the screen may surprise.

use lockstep_analysis::explain::Reason;
use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MsgId, Party};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::processed::Mark;
use lockstep_sim::protocol::pop::GrpcKind;

use super::Writer;
use crate::playground::consequence::{Claim, Consequence};

impl Writer<'_> {
    /// Names the slave that lacks a message which its master has lost or cannot deliver.
    pub(super) fn uncopied(&self, claim: &Claim) -> Option<String> {
        let (world, group) = (&self.run.world, claim.group?);
        let msg = match &claim.consequence {
            Consequence::Anomaly(entry) => entry.msg,
            Consequence::Stalled { messages, .. } => *messages.first()?,
            _ => return None,
        };

        let (queue, offset) = self.run.place_of(msg)?;
        let is_lost = matches!(self.run.state(msg, group), Reason::Lost { .. });
        let is_unfetched = self.run.first_calls(msg, group).started.is_none();
        if !is_lost && (world.brokers[queue.broker.index()].up || !is_unfetched) {
            return None;
        }

        let slaves = || world.shared.names.slaves_of(queue.broker);
        let has_copy = |slave: BrokerId| {
            let record = world.brokers[slave.index()].store.at(queue, offset);
            record.is_some_and(|record| record.msg == msg)
        };
        let slave = slaves().next().filter(|_| !slaves().any(has_copy))?;
        Some(self.words.uncopied(self.speaker.party(Party::Broker(slave))))
    }

    /// Returns the additions to "Why?".
    pub(super) fn asides(&self, claim: &Claim, group: GroupId) -> Vec<String> {
        let asides = match claim.consequence {
            Consequence::Failing { .. }
            | Consequence::Stalled { .. }
            | Consequence::LockHeld { .. } => {
                [self.uncommitted(group), self.unaffected_queues(group)]
            }
            Consequence::Anomaly(entry) if entry.mark == Mark::Repeated => {
                let late = entry.client.filter(|_| entry.is_discarded);
                [late.and_then(|id| self.simple_consumer(id)), self.late_repeat(entry.msg, group)]
            }
            Consequence::Anomaly(entry) if entry.mark == Mark::DeadLettered => {
                [self.own_retry_limit(group), None]
            }
            Consequence::TwoOwners { first, .. } => [self.simple_consumer(first), None],
            _ => return Vec::new(),
        };
        asides.into_iter().flatten().collect()
    }

    /// Says that an orderly listener's retry limit is not RocketMQ's default.
    fn own_retry_limit(&self, id: GroupId) -> Option<String> {
        let group = self.run.world.shared.group(id);
        let is_orderly = self.run.is_classic(id) && group.listener == ListenerKind::Orderly;
        (is_orderly && group.max_reconsume_times >= 0)
            .then(|| self.words.own_retry_limit(group.max_reconsume_times))
    }

    /// Names the kind of a consumer whose invisible time the proxy does not extend.
    fn simple_consumer(&self, id: ClientId) -> Option<String> {
        let client = self.run.world.clients[id.index()].grpc()?;
        matches!(client.kind, GrpcKind::Simple(_))
            .then(|| self.words.simple_consumer(self.client(id)))
    }

    /// Explains why a repeat after a later message of its order leaves the count of disorder alone.
    fn late_repeat(&self, msg: MsgId, group: GroupId) -> Option<String> {
        let run = self.run;
        let series = |msg| run.world.shared.message(msg).series;
        let is_later_and_processed = |other: MsgId| {
            other > msg
                && series(other) == series(msg)
                && run.first_calls(other, group).succeeded.is_some()
        };
        run.messages().any(is_later_and_processed).then(|| self.words.repeat_is_in_order())
    }

    /// Explains a queue in which more messages wait than its lag counts.
    fn uncommitted(&self, group: GroupId) -> Option<String> {
        let run = self.run;
        if !run.is_classic(group) || run.world.shared.names.group_broadcasts(group) {
            return None;
        }

        let waits_again = |msg: &MsgId| {
            let Some((queue, offset)) = run.place_of(*msg) else { return false };
            let committed = run.world.brokers[queue.broker.index()].offsets.get(&(group, queue));

            committed.is_none_or(|committed| *committed <= offset)
                && run.stalled_queues(group).contains(&queue)
                && run.first_calls(*msg, group).succeeded.is_some()
        };

        let messages: Vec<MsgId> =
            run.open_messages(group).into_iter().filter(waits_again).collect();
        (!messages.is_empty()).then(|| self.words.uncommitted(&self.messages(&messages)))
    }

    /// Explains why a stall is confined to one of several queues.
    fn unaffected_queues(&self, group: GroupId) -> Option<String> {
        let run = self.run;
        let [stalled] = run.stalled_queues(group)[..] else { return None };

        let is_elsewhere = |msg: &MsgId| run.queue_of(*msg).is_some_and(|queue| queue != stalled);
        let other = run.open_messages(group).into_iter().rfind(is_elsewhere)?;
        let is_moving =
            run.state(other, group).is_working() || run.state(other, group) == Reason::Done;
        is_moving
            .then(|| self.words.unaffected(&self.speaker.msg(other), &self.speaker.queue(stalled)))
    }
}
