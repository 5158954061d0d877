//! The subjects that can be explained, and the computation of their state.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId, SeriesId};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::fact::Fact;

use super::{
    Core, GroupState, LevelState, LockState, QueueState, Reason, Run, WorkState, entity_states,
    message, timers,
};

/// The subject of an explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[allow(missing_docs, reason = "the fields are what their names say")]
#[rustfmt::skip]
pub enum About {
    /// A message, for a consumer group; with `None`, only as far as the broker.
    Message { msg: MsgId, group: Option<GroupId> },
    /// A queue, for a consumer group.
    Queue { queue: MessageQueue, group: GroupId },
    /// The lock of a queue or, for ordered POP, the message that blocks it.
    Lock { queue: MessageQueue, group: GroupId },
    /// A consumer process.
    Consumer(ClientId),
    /// A thread of a consumer, from 0.
    Thread { client: ClientId, number: u16 },
    /// A message group, for a consumer group.
    MessageGroup { series: SeriesId, group: GroupId },
    /// A consumer group.
    ConsumerGroup(GroupId),
    /// A delay level, from 1.
    Level(u8),
    /// A command, by journal index.
    Command(u32),
}

/// The state of a subject, shown as the first sentence of its explanation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs, reason = "the fields are what their names say")]
#[rustfmt::skip]
pub enum Headline {
    Message { msg: MsgId, group: Option<GroupId>, reason: Reason },
    Queue { queue: MessageQueue, group: GroupId, state: QueueState },
    Lock { queue: MessageQueue, group: GroupId, state: LockState },
    Consumer { client: ClientId, state: WorkState },
    Thread { client: ClientId, number: u16, state: WorkState },
    MessageGroup { series: SeriesId, group: GroupId, state: GroupState },
    ConsumerGroup { group: GroupId, state: GroupState },
    Level { level: u8, state: LevelState },
    /// A command was applied.
    Applied { index: u32 },
    /// A command was rejected; the reason is in
    /// [`lockstep_sim::runtime::shared::Shared::refusals`].
    Refused { index: u32 },
    /// A command is scheduled for a later time.
    Ahead { index: u32 },
}

/// Returns a subject's state and the message that determines it; `None` if the subject does not
/// exist.
pub(crate) fn state(run: &Run<'_>, about: About) -> Option<(Headline, Core)> {
    let shared = &run.world.shared;
    Some(match about {
        About::Message { msg, group } => {
            shared.messages.get(msg.index())?;
            let reason = message::reason(run, msg, group);
            (Headline::Message { msg, group, reason }, Some((msg, group)))
        }
        About::Queue { queue, group } => {
            shared.names.groups.get(group.index())?;
            run.world.brokers.get(queue.broker.index())?;
            let state = entity_states::queue(run, queue, group);
            let msg = match state {
                QueueState::Moves { msg, .. } | QueueState::Waits { msg, .. } => Some(msg),
                QueueState::Empty => None,
            };
            (Headline::Queue { queue, group, state }, msg.map(|m| (m, Some(group))))
        }
        About::Lock { queue, group } => {
            shared.names.groups.get(group.index())?;
            let state = entity_states::lock(run, queue, group)?;
            // An unused lock blocks no message.
            let head = match state {
                LockState::Unused { .. } => None,
                _ => entity_states::head(run, queue, group).map(|(msg, _)| (msg, Some(group))),
            };
            (Headline::Lock { queue, group, state }, head)
        }
        About::Consumer(client) => {
            let state = entity_states::consumer(run, client)?;
            (Headline::Consumer { client, state }, of_work(run, client, state))
        }
        About::Thread { client, number } => {
            let state = entity_states::thread(run, client, number)?;
            (Headline::Thread { client, number, state }, of_work(run, client, state))
        }
        About::MessageGroup { series, group } => {
            shared.names.series.get(series.index())?;
            shared.names.groups.get(group.index())?;
            let state = entity_states::group(run, Some(series), group);
            (Headline::MessageGroup { series, group, state }, of_group(group, state))
        }
        About::ConsumerGroup(group) => {
            shared.names.groups.get(group.index())?;
            let state = entity_states::group(run, None, group);
            (Headline::ConsumerGroup { group, state }, of_group(group, state))
        }
        About::Level(level) => {
            let state = timers::level(run, level)?;
            let core = match state {
                LevelState::NotDue { head, .. }
                | LevelState::Full { head, .. }
                | LevelState::Down { head, .. }
                | LevelState::Gone { head, .. } => Some((head, None)),
                LevelState::Empty => None,
            };
            (Headline::Level { level, state }, core)
        }
        About::Command(index) => {
            run.journal.get(index as usize)?;
            let fact = run.fact_index.command(index, run.facts.len());
            let headline = match fact.and_then(|i| run.facts.get(i as usize)).map(|r| r.fact) {
                Some(Fact::CommandApplied { .. }) => Headline::Applied { index },
                Some(Fact::CommandRefused { .. }) => Headline::Refused { index },
                _ => Headline::Ahead { index },
            };
            (headline, None)
        }
    })
}

fn of_work(run: &Run<'_>, client: ClientId, state: WorkState) -> Core {
    let group = run.world.clients.get(client.index()).map(Process::group);
    match state {
        WorkState::Handles { msg, .. }
        | WorkState::Waits { msg, .. }
        | WorkState::InVain { msg, .. }
        | WorkState::Stopping { call: Some((msg, _)) } => Some((msg, group)),
        _ => None,
    }
}

fn of_group(group: GroupId, state: GroupState) -> Core {
    match state {
        GroupState::Quiet => None,
        GroupState::Moves { msg, .. } | GroupState::Waits { msg, .. } => Some((msg, Some(group))),
    }
}
