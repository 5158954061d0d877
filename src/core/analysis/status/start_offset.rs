//! Finds a `consumeFromWhere` that had no effect. A consumer reads that setting only if the broker has
//! no offset for its group, and the broker answers 0 for a young queue.
//!
//! Source: `RebalancePushImpl.computePullFromWhereWithException`, `ConsumerManageProcessor`.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{GroupId, Ms, MsgId};
use lockstep_sim::protocol::command::{Command, FromWhere, GroupSetting};
use lockstep_sim::protocol::fact::Fact;

use super::Run;
use super::refinement::Refinement;

/// Returns the first message that a group got or passed over against the start that it had asked for.
pub(crate) fn ignored(run: &Run<'_>, group: GroupId) -> Option<(MsgId, Refinement)> {
    let shared = &run.world.shared;
    let config = shared.group(group);
    let (set_ms, _) = run.journal.iter().rfind(|(at_ms, command)| {
        matches!(command, Command::SetGroup { group, setting: GroupSetting::FromWhere(_) }
            if *group == config.name && *at_ms <= run.now_ms())
    })?;

    let mut stored: BTreeMap<_, (MsgId, Ms)> = BTreeMap::new();
    let mut read_before = BTreeSet::new();
    let mut read_since = BTreeSet::new();
    let mut started_ms = 0;
    for record in run.facts {
        match record.fact {
            Fact::MessageStored { msg, queue, offset, .. } => {
                let is_read = config.subscriptions.iter().any(|one| one.topic == queue.topic);
                if is_read {
                    stored.insert((queue, i64::from(offset)), (msg, record.at_ms));
                }
            }
            Fact::ConsumerStarted { client } if run.is_member(client, group) => {
                started_ms = record.at_ms;
            }
            Fact::QueueAdded { client, queue, offset } if run.is_member(client, group) => {
                if record.at_ms < *set_ms {
                    read_before.insert(queue);
                    continue;
                }
                if !read_since.insert(queue) {
                    continue;
                }

                let wanted_ms = match config.from_where {
                    FromWhere::First => 0,
                    FromWhere::Last => started_ms,
                    FromWhere::Timestamp(at_ms) => at_ms?,
                };
                let has_offset = read_before.contains(&queue);
                let at = |distance: i64| stored.get(&(queue, i64::from(offset) + distance));
                let older = at(0).filter(|(_, at_ms)| *at_ms < wanted_ms);
                let skipped = at(-1).filter(|(_, at_ms)| has_offset && *at_ms >= wanted_ms);
                if let Some((msg, _)) = older.or(skipped) {
                    return Some((*msg, Refinement::StartIgnored { group, has_offset }));
                }
            }
            _ => {}
        }
    }
    None
}
