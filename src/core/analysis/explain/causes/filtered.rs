//! What passed over a message whose tag somebody does not want.

use lockstep_sim::base::ids::{ClientId, GroupId, MessageQueue, MsgId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, FilterSide};
use lockstep_sim::protocol::pop::{PopCommand, PopFact};

use super::Chain;
use crate::explain::{ownership, skipped};

impl Chain<'_, '_> {
    /// The read that went past a place of a queue, and the subscription that it read by. By POP it is
    /// the receiver's own; a classic pull is filtered by the broker's table of the group, which a
    /// member's heartbeat wrote (the reference, 11.10).
    pub(super) fn filtered(
        &mut self,
        msg: MsgId,
        group: GroupId,
        (queue, offset): (MessageQueue, i64),
    ) {
        let by = match ownership::is_grpc(self.run.world, group) {
            true => self.received_past(group, (queue, offset)),
            false => self.pulled_past(msg, group, (queue, offset)),
        };
        let subscribed = by.and_then(|(client, read)| {
            let name = self.name(client).to_owned();
            let is_its =
                |c: &Command| matches!(c, Command::Subscribe { consumer, .. } if *consumer == name);
            self.last_command_before(read, is_its)
        });
        if subscribed.is_none() {
            let name = self.run.world.shared.group(group).name.clone();
            self.last_command(
                |c| matches!(c, Command::CreateGroup { name: of, .. } if *of == name),
            );
        }
    }

    /// The first POP of a later place: what it delivered, to whom, and the call that asked for it.
    fn received_past(
        &mut self,
        group: GroupId,
        (queue, offset): (MessageQueue, i64),
    ) -> Option<(ClientId, u32)> {
        let facts = self.run.facts;
        let past = |f: &Fact| matches!(*f, Fact::Pop(PopFact::Popped { group: of, queue: q, offset: o, .. }) if of == group && q == queue && i64::from(o) > offset);
        let popped = facts.iter().position(|r| past(&r.fact))?;
        let Fact::Pop(PopFact::Popped { offset: of, .. }) = facts[popped].fact else { return None };
        let world = self.run.world;
        let receiver = facts[popped..].iter().find_map(|record| match record.fact {
            Fact::Pop(PopFact::Received { client, queue: q, offset: o, .. }) => {
                let is_its = world.clients.get(client.index()).map(|p| p.group()) == Some(group);
                (is_its && q == queue && o == of).then_some(client)
            }
            _ => None,
        });
        self.facts.push(popped as u32);
        let name = self.name(receiver?).to_owned();
        let asked = facts[..popped].iter().rposition(|record| match record.fact {
            Fact::CommandApplied { index } => {
                let command = self.run.journal.get(index as usize).map(|(_, c)| c);
                matches!(command, Some(Command::Pop(PopCommand::Receive { consumer, .. })) if *consumer == name)
            }
            _ => false,
        });
        self.facts.extend(asked.map(|index| index as u32));
        receiver.map(|client| (client, popped as u32))
    }

    /// The member whose subscription the pull was filtered by that passed the place over, and when that was
    /// decided: with the pull, or by the heartbeat that wrote the table.
    fn pulled_past(
        &mut self,
        msg: MsgId,
        group: GroupId,
        (queue, offset): (MessageQueue, i64),
    ) -> Option<(ClientId, u32)> {
        let pulled = skipped::filtered_by(self.run, msg, group, (queue, offset))?;
        self.facts.push(pulled);
        let Fact::MessagesFiltered { client, by, .. } = self.run.facts[pulled as usize].fact else {
            return None;
        };
        if by == FilterSide::Client {
            return Some((client, pulled));
        }
        let (writer, written) = skipped::wrote_table(self.run, group, queue.broker, pulled)?;
        self.facts.push(written);
        Some((writer, written))
    }
}
