//! Counts the other messages that are blocked by the same cause.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_sim::base::ids::{GroupId, MessageQueue, MsgId, SeriesId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::model::Blocking;
use lockstep_sim::nodes::consumer::process::Process;

use super::{About, Core, Reason, Run, message, ownership};

/// Maximum number of queue entries scanned after the blocking message.
pub(crate) const MAX_BEHIND: i64 = 2_000;

/// The messages blocked by the same cause, excluding the one being explained.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Collateral {
    /// The blocking message, which may differ from the one being explained.
    pub behind: Option<MsgId>,
    /// Blocked messages in the blocking message's own message group.
    pub same_group: u32,
    /// Blocked messages in other message groups or in none.
    pub others: u32,
    /// Number of distinct other message groups.
    pub other_groups: u32,
    /// Whether the count stopped at `MAX_BEHIND` entries.
    pub more: bool,
}

/// Counts the messages that are blocked along with the explained subject.
pub(crate) fn of(run: &Run<'_>, about: About, core: Core) -> Collateral {
    let Some((msg, Some(group))) = core else { return Collateral::default() };
    if matches!(about, About::Level(_) | About::Command(_)) {
        return Collateral::default();
    }
    let reason = message::reason(run, msg, Some(group));
    if reason.is_over() {
        return Collateral::default();
    }
    let cause = match reason {
        Reason::Behind { head, .. } | Reason::BehindInvisible { head, .. } => head,
        _ => msg,
    };
    match message::place(run, cause, Some(group)) {
        message::CopyLocation::Queue(queue, offset) => {
            behind(run, group, (queue, offset), cause, msg, &reason)
        }
        _ => Collateral::default(),
    }
}

/// Counts the messages waiting after the blocking one.
fn behind(
    run: &Run<'_>,
    group: GroupId,
    (queue, offset): (MessageQueue, i64),
    cause: MsgId,
    explained: MsgId,
    reason: &Reason,
) -> Collateral {
    let shared = &run.world.shared;
    let mut found = Collateral { behind: Some(cause), ..Collateral::default() };
    let ordered = match ownership::is_grpc(run.world, group) {
        true => shared.group(group).pop.orderly,
        false => shared.group(group).listener == ListenerKind::Orderly,
    };
    let of_message = is_of_message(reason);
    if of_message && !ordered {
        return found;
    }
    let by_group = shared.model.blocking == Blocking::MessageGroup;
    let series_of = |msg: MsgId| shared.message_group(msg);
    let own = series_of(cause);
    let mut others: BTreeSet<SeriesId> = BTreeSet::new();
    for (queue, offset) in queues_behind(run, group, cause, (queue, offset)) {
        let Some(broker) = run.world.brokers.get(queue.broker.index()) else { continue };
        let max = broker.store.range(queue).1;
        found.more |= max - offset > MAX_BEHIND;
        for at in offset..max.min(offset + MAX_BEHIND) {
            let Some(msg) = broker.store.at(queue, at).map(|r| r.msg) else { continue };
            if msg == explained || msg == cause {
                continue;
            }
            if message::place(run, msg, Some(group)) != message::CopyLocation::Queue(queue, at) {
                continue;
            }
            if message::reason(run, msg, Some(group)).is_over() {
                continue;
            }
            let series = series_of(msg);
            if own.is_some() && series == own {
                found.same_group += 1;
            } else if !(by_group && of_message) {
                found.others += 1;
                others.extend(series);
            }
        }
    }
    found.other_groups = others.len() as u32;
    found
}

/// Returns the first blocked offset per queue: that of the cause, and those of the messages a push
/// consumer received with it and processes after it. A batch may span several queues and blocks
/// them all.
fn queues_behind(
    run: &Run<'_>,
    group: GroupId,
    cause: MsgId,
    own: (MessageQueue, i64),
) -> BTreeMap<MessageQueue, i64> {
    let mut begins = BTreeMap::from([own]);
    let sequences =
        ownership::processes(run.world, group).filter_map(Process::grpc).flat_map(|c| &c.sequences);
    let held_up = sequences.filter(|l| l.messages.front().is_some_and(|d| d.handle.msg == cause));
    for handle in held_up.flat_map(|l| &l.messages).map(|d| d.handle) {
        let begin = begins.entry(handle.queue).or_insert(handle.offset);
        *begin = (*begin).min(handle.offset);
    }
    begins
}

/// Whether the blocker is a single message, as opposed to a stall of the whole queue.
fn is_of_message(reason: &Reason) -> bool {
    matches!(
        reason,
        Reason::Behind { .. }
            | Reason::BehindInvisible { .. }
            | Reason::Suspended { .. }
            | Reason::Handled { .. }
            | Reason::TooLong { .. }
            | Reason::Invisible { .. }
            | Reason::Held { .. }
            | Reason::BackOff { .. }
            | Reason::Acting { .. }
            | Reason::SendingBack { .. }
            | Reason::LocalRetry { .. }
            | Reason::Next { .. }
    )
}
