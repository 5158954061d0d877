//! The steps that remedies ask of an operator, beyond the actions of the menus.

use lockstep_analysis::explain::{Reason, Run, reason};
use lockstep_sim::base::ids::{GroupId, MsgId, TopicId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;

use super::board;

/// Whether a message's producer reported a failure, even if the broker stored the message.
pub(super) fn has_failed_send(run: &Run<'_>, msg: MsgId) -> bool {
    let mut facts = run.fact_index.newest_of(msg, run.facts.len());
    facts.any(|index| matches!(run.facts[index as usize].fact, Fact::SendFailed { .. }))
}

/// Returns the send that repeats a message which failed to send, was lost or is a dead letter.
pub(super) fn resend(run: &Run<'_>, msg: MsgId, group: Option<GroupId>) -> Option<Command> {
    if !has_failed_send(run, msg)
        && !matches!(reason(run, msg, group), Reason::Lost { .. } | Reason::Dead { .. })
    {
        return None;
    }

    let shared = &run.world.shared;
    let label = shared.label(msg);
    let is_resent =
        (msg.0 + 1..shared.messages.len() as u32).any(|later| shared.label(MsgId(later)) == label);
    let (_, send) = run
        .journal
        .iter()
        .find(|(_, command)| board::labels(command).any(|sent| *sent == label))?;

    let mut send = send.clone();
    if let Command::Send { messages, .. } = &mut send {
        messages.retain(|message| message.label == label);
    }
    (!is_resent).then_some(send)
}

/// Returns the commands that drain a topic's last queue, read a removed one again, and pin or release
/// its list of queues.
pub(super) fn of_topic(run: &Run<'_>, id: TopicId) -> Vec<Command> {
    let shared = &run.world.shared;
    let topic = &shared.names.topics[id.index()];
    let resize = |read_queues, write_queues| Command::UpdateTopic {
        name: topic.name.clone(),
        read_queues,
        write_queues,
    };

    let mut commands = vec![resize(topic.read_queues + 1, topic.write_queues)];
    if topic.write_queues > 1 {
        commands.push(resize(topic.read_queues, topic.write_queues - 1));
    }

    let is_pinned = shared.name_server.route(&shared.names, id).order.is_some();
    let masters: Vec<String> = run
        .world
        .masters()
        .map(|master| format!("{}:{}", shared.names.brokers[master.id.index()], topic.write_queues))
        .collect();
    if is_pinned || masters.len() > 1 {
        commands.push(Command::SetOrderConf {
            topic: topic.name.clone(),
            conf: (!is_pinned).then(|| masters.join(";")),
        });
    }
    commands
}
