//! Finds the rollback behind a suspended queue. With autocommit off, a rollback returns all
//! messages taken since the last commit without raising their reconsume counts.

use lockstep_sim::base::ids::{ClientId, GroupId, MsgId};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::fact::Fact;

use super::{Run, message};

/// Returns the message that last suspended the queue of `msg` (possibly `msg` itself), and the fact
/// index.
pub(crate) fn suspended_by(run: &Run<'_>, msg: MsgId, group: GroupId) -> Option<(MsgId, u32)> {
    let of = |client: ClientId| run.world.clients.get(client.index()).map(|p| p.group());
    let suspends = |index: u32| match run.facts.get(index as usize)?.fact {
        Fact::QueueSuspended { client, msg, .. } => {
            (of(client) == Some(group)).then_some((msg, index))
        }
        _ => None,
    };
    match message::lies_in(run, msg, group) {
        Some(queue) => run.fact_index.newest_of_queue(queue, run.facts.len()).find_map(suspends),
        None => run.fact_index.newest_of(msg, run.facts.len()).find_map(suspends),
    }
}

/// Returns the message whose rollback suspended the queue of `msg`.
pub(crate) fn rolled_back_by(run: &Run<'_>, msg: MsgId, group: GroupId) -> Option<MsgId> {
    let (by, suspended) = suspended_by(run, msg, group)?;
    let ended = run.fact_index.newest_of(by, suspended as usize).find_map(|index| {
        match run.facts.get(index as usize)?.fact {
            Fact::HandlingEnded { outcome, .. } => Some(outcome),
            _ => None,
        }
    });
    (ended == Some(Outcome::Rollback)).then_some(by)
}
