//! Sends to a `SYNC_MASTER`, which stores a message first and then waits for its slaves. Source:
//! `CommitLog.handleHA`, `GroupTransferService`.

use std::rc::Rc;

use super::wake_at;
use crate::base::ids::{BrokerId, Ms, MsgId, Party};
use crate::model::Version;
use crate::protocol::event::{Event, Packet, Refused, Rpc};
use crate::protocol::fact::{BrokerStop, RequestKind, SendStatus};
use crate::runtime::replicas::ReplicaConfig;
use crate::world::World;

/// A stored send whose response waits for slaves.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct HeldSend {
    master: BrokerId,
    sender: Party,
    rpc: Rpc,
    msg: Option<MsgId>,
    offset: i64,
    /// The position that the slaves must confirm.
    end: u32,
    required_slaves: usize,
    until_ms: Ms,
}

impl World {
    /// Whether a master has stored a message and waits for its slaves before it responds.
    pub fn awaits_slaves(&self, msg: MsgId) -> bool {
        self.replication.held.iter().any(|send| send.msg == Some(msg))
    }

    /// Whether the response to a request waits for slaves.
    pub(in crate::world) fn holds_send(&self, sender: Party, token: u32) -> bool {
        self.replication.held.iter().any(|send| (send.sender, send.rpc.token) == (sender, token))
    }

    pub(super) fn on_replicated_send(
        &mut self,
        master: BrokerId,
        sender: Party,
        packet: &Packet,
        config: ReplicaConfig,
    ) {
        let Some((rpc, msgs, queue)) = packet.sent_messages() else { return };
        let links = self.replication.links.iter().filter(|link| link.master == master);
        let open = links.filter(|link| link.is_open());
        let alive = open.clone().filter(|link| self.shared.name_server.lists(link.slave)).count();
        let is_connected = open.count() > 0;
        let broker = Rc::make_mut(&mut self.brokers[master.index()]);
        let result = match config.slave_acts_as_master && alive < config.required_slaves {
            true => Err(Refused::TooFewReplicas),
            false => broker.accept_all(&mut self.shared, sender, msgs, queue),
        };
        let Ok(offset) = result else {
            let answer = Packet::Sent { token: rpc.token, result, status: None };
            let request = (rpc, RequestKind::Send);
            return self.shared.answer(Party::Broker(master), sender, request, answer);
        };
        let send = HeldSend {
            master,
            sender,
            rpc,
            msg: msgs.first().copied(),
            offset,
            end: broker.store.record_count() as u32,
            required_slaves: config.required_slaves,
            // The sender's clock started earlier, so an equal time-out expires there first.
            until_ms: self.shared.now_ms + self.shared.model.slave_timeout_ms + 1,
        };
        if !is_connected && self.shared.model.version < Version(5, 0, 0) {
            return self.answer_send(&send, Some(SendStatus::SlaveNotAvailable));
        }
        self.replication.held.push(send.clone());
        self.replicate();
        if self.replication.held.last() == Some(&send) {
            wake_at(&mut self.shared, master, send.until_ms);
            self.shared.give_up(sender, rpc, RequestKind::Send);
        }
    }

    /// Answers the sends that enough slaves have confirmed, and those that have waited too long.
    pub(super) fn release_sends(&mut self) {
        let mut held = std::mem::take(&mut self.replication.held);
        held.retain(|send| {
            let links = self.replication.links.iter().filter(|link| link.master == send.master);
            let confirming = links.filter(|link| link.is_open() && link.confirmed >= send.end);
            let is_confirmed = confirming.count() >= send.required_slaves;
            let waits = !is_confirmed && self.shared.now_ms < send.until_ms;
            if !waits {
                self.answer_send(send, (!is_confirmed).then_some(SendStatus::FlushSlaveTimeout));
            }
            waits
        });
        self.replication.held = held;
    }

    /// Forgets the sends that a stopping master holds. They fail at once if its connections close.
    pub(super) fn drop_sends(&mut self, master: BrokerId, how: BrokerStop) {
        let own = self.replication.held.extract_if(.., |send| send.master == master);
        for send in own.collect::<Vec<_>>() {
            if !how.is_host_failure() {
                let (party, token) = (send.sender, send.rpc.token);
                self.shared.after(0, Event::TimedOut { party, token, request: RequestKind::Send });
            }
        }
    }

    fn answer_send(&mut self, send: &HeldSend, status: Option<SendStatus>) {
        let HeldSend { master, sender, rpc, offset, .. } = *send;
        if self.shared.now_ms > rpc.deadline_ms {
            return;
        }
        let answer = Packet::Sent { token: rpc.token, result: Ok(offset), status };
        self.shared.answer(Party::Broker(master), sender, (rpc, RequestKind::Send), answer);
    }
}
