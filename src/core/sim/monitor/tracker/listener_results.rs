//! Tracking of listener results, which determine the expected redeliveries.

use super::GuaranteeMonitor;
use crate::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use crate::base::listener::Outcome;
use crate::protocol::fact::FactRecord;
use crate::world::World;

impl GuaranteeMonitor {
    /// Records whether a listener call failed, and whether it was the last attempt allowed.
    pub(super) fn on_ended(
        &mut self,
        world: &World,
        client: ClientId,
        queue: MessageQueue,
        (msg, outcome): (MsgId, Outcome),
    ) {
        let process = &world.clients[client.index()];
        let group = process.group();
        let autocommit = process.grpc().is_some() || world.shared.group(group).auto_commit;
        match outcome {
            Outcome::Success if !autocommit => self.uncommitted.push((client, queue, msg)),
            Outcome::Success => self.seen(group, msg).detached = process.grpc().is_some(),
            Outcome::Commit | Outcome::Rollback => {
                let back = outcome == Outcome::Rollback && !autocommit;
                let place = (client, queue);
                let ended = |of: &(ClientId, MessageQueue, MsgId)| (of.0, of.1) == place;
                let taken: Vec<MsgId> =
                    self.uncommitted.extract_if(.., |of| ended(of)).map(|of| of.2).collect();
                for msg in taken.into_iter().chain([msg]).filter(|_| back) {
                    let seen = self.seen(group, msg);
                    (seen.failed, seen.failed_last) = (true, true);
                }
            }
            _ => {
                let limit = limit(world, group, process.grpc().is_some());
                let seen = self.seen(group, msg);
                (seen.failed, seen.failed_last) = (true, true);
                if limit.is_some_and(|limit| seen.attempt >= limit) {
                    seen.exhausted_at = seen.attempt;
                }
            }
        }
    }

    /// Records that a client counted a message as consumed. If its latest call failed and it was
    /// not otherwise finished, a copy is in the retry topic (an ordered message at the retry limit,
    /// 5.0.0 to 5.1.0): the queue advances, but the group has not finished the message.
    pub(super) fn on_acknowledged(
        &mut self,
        world: &World,
        record: &FactRecord,
        client: ClientId,
        queue: MessageQueue,
        msg: MsgId,
    ) {
        let process = &world.clients[client.index()];
        let group = process.group();
        let seen = *self.seen(group, msg);
        let ended = seen.done || seen.dead || seen.nowhere;
        if process.grpc().is_none() && seen.failed_last && !ended {
            return self.progress(record, group, queue, msg);
        }
        self.on_done(record, group, msg, Some(queue), world);
    }
}

/// Returns the maximum number of attempts for a message; None = unlimited.
pub(super) fn limit(world: &World, group: GroupId, grpc: bool) -> Option<u32> {
    world.shared.group(group).attempt_limit(&world.shared.model, grpc)
}
