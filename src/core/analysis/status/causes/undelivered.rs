//! Causal chain steps for lost responses and rejected requests.

use lockstep_sim::base::ids::{BrokerId, ClientId, GroupId, MessageQueue, MsgId, Party};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::{Fact, RequestKind, SendFailure};
use lockstep_sim::protocol::pop::{PopCommand, PopFact};

use super::Chain;
use crate::status::Refusing;

impl Chain<'_, '_> {
    /// Adds the lost packet that carried a popped message, and the network partition responsible.
    pub(super) fn lost_answer(&mut self, msg: MsgId, group: Option<GroupId>) {
        let facts = self.run.facts;
        let popped = self.run.fact_index.newest_of(msg, facts.len()).find(|index| {
            matches!(facts[*index as usize].fact, Fact::Pop(PopFact::Popped { group: of, .. }) if Some(of) == group)
        });
        let Some(popped) = popped.map(|index| index as usize) else { return };
        let clients = &self.run.world.clients;
        let lost = facts[popped..].iter().position(|record| match record.fact {
            Fact::PacketLost { from, to: Party::Client(to) } => {
                let is_mine = clients.get(to.index()).map(|p| p.group()) == group;
                is_mine && !matches!(from, Party::Client(_))
            }
            Fact::PacketLost { from: Party::Broker(_), to: Party::Proxy(_) } => true,
            _ => false,
        });
        let Some(lost) = lost.map(|place| popped + place) else { return };
        let Fact::PacketLost { from, to } = facts[lost].fact else { return };
        self.facts.push(lost as u32);
        let names = &self.run.world.shared.names;
        let (one, other) = (names.party_name(from), names.party_name(to));
        let cuts = facts[..lost].iter().rposition(|record| match record.fact {
            Fact::CommandApplied { index } => {
                match self.run.journal.get(index as usize).map(|(_, c)| c) {
                    Some(Command::Cut { a, b }) => {
                        (a == one && b == other) || (a == other && b == one)
                    }
                    _ => false,
                }
            }
            _ => false,
        });
        self.facts.extend(cuts.map(|index| index as u32));
    }

    /// Adds the consumer group's most recent receive that was parked for long polling.
    pub(super) fn last_poll(&mut self, group: Option<GroupId>) {
        let slept = self.run.facts.iter().rposition(|record| {
            matches!(record.fact, Fact::Pop(PopFact::PollParked { group: of, .. }) if Some(of) == group)
        });
        self.facts.extend(slept.map(|index| index as u32));
    }

    /// Adds the command that made a proxy reject this kind of request.
    pub(super) fn refused_by_proxy(&mut self, kind: RequestKind) {
        self.last_command(|c| {
            matches!(c, Command::Pop(PopCommand::FailRequests { request, code: Some(_), .. }) if *request == kind)
        });
    }

    /// Adds the reason why a consumer's requests are rejected: an injected proxy error, or a
    /// broker's missing or stale subscription, or a stale route.
    pub(super) fn refusing(&mut self, client: ClientId, by: Refusing, queue: Option<MessageQueue>) {
        let nothing = |f: &Fact| matches!(f, Fact::Pop(PopFact::ReceivedNothing { .. }));
        let pull = |f: &Fact| matches!(f, Fact::PullRefused { client: of, .. } if *of == client);
        match (by, queue) {
            (Refusing::Unregistered { .. } | Refusing::Outdated { .. }, Some(queue)) => {
                self.last_of_queue(queue, pull)
            }
            (Refusing::Unregistered { .. } | Refusing::Outdated { .. }, None) => {
                self.last_of_client(client, pull)
            }
            _ => self.last_of_client(client, nothing),
        };
        match by {
            Refusing::Proxy(_) => self.refused_by_proxy(RequestKind::Receive),
            Refusing::Unregistered { replaced: true, .. } => self.replaced_by(client),
            Refusing::Unregistered { broker, .. } => self.forgotten(broker, client),
            Refusing::Outdated { broker, .. } if self.is_member(broker, client) => {
                // The consumer's subscription is newer, and the heartbeat announcing it did not
                // arrive.
                let fails = |f: &Fact| {
                    matches!(
                        f,
                        Fact::RequestTimedOut { request: RequestKind::Heartbeat, .. }
                            | Fact::RequestFailed { request: RequestKind::Heartbeat, .. }
                    )
                };
                self.last_of_client(client, fails);
                let of = self.run.world.clients.get(client.index()).map(|p| p.group());
                self.subscribed(client, of);
            }
            Refusing::Outdated { broker, .. } => self.forgotten(broker, client),
            Refusing::OldRoute { .. } => {
                if let Some(queue) = queue {
                    self.broker_gone(queue.broker, None);
                }
            }
        }
    }

    /// Whether a broker lists a consumer as a member of its group.
    fn is_member(&self, broker: BrokerId, client: ClientId) -> bool {
        let world = self.run.world;
        let group = world.clients.get(client.index()).map(|p| p.group());
        let members = world.brokers.get(broker.index()).zip(group);
        let members = members.and_then(|(broker, group)| broker.members(group));
        members.is_some_and(|members| members.0.iter().any(|m| m.client == client))
    }

    /// Adds the last heartbeat of another member that overwrote a consumer's subscription.
    fn replaced_by(&mut self, client: ClientId) {
        let of = self.run.world.clients.get(client.index()).map(|p| p.group());
        let other = |f: &Fact| {
            matches!(f, Fact::SubscriptionReplaced { group, client: by, .. }
                if Some(*group) == of && *by != client)
        };
        let Some(fact) = self.run.facts.iter().rposition(|r| other(&r.fact)) else { return };
        self.facts.push(fact as u32);
        if let Fact::SubscriptionReplaced { client: by, .. } = self.run.facts[fact].fact {
            self.subscribed(by, of);
        }
    }

    /// Adds the reason why a broker does not know a consumer: it removed the member, or it
    /// restarted.
    fn forgotten(&mut self, broker: BrokerId, client: ClientId) {
        let facts = self.run.facts;
        let left = facts
            .iter()
            .rposition(|r| matches!(r.fact, Fact::MemberLeft { client: of, .. } if of == client));
        let stopped = facts.iter().rposition(
            |r| matches!(r.fact, Fact::BrokerStopped { broker: of, .. } if of == broker),
        );
        match left.filter(|left| stopped.is_none_or(|stopped| stopped < *left)) {
            Some(left) => self.facts.push(left as u32),
            None => self.broker_gone(broker, None),
        }
    }

    /// Adds the command that set a consumer's subscription.
    pub(super) fn subscribed(&mut self, client: ClientId, group: Option<GroupId>) {
        let name = self.name(client).to_owned();
        let own = self.last_command(
            |c| matches!(c, Command::Subscribe { consumer, .. } if *consumer == name),
        );
        let group = group.map(|g| self.run.world.shared.group(g).name.clone());
        if own.is_none() {
            self.last_command(
                |c| matches!(c, Command::CreateGroup { name, .. } if Some(name) == group.as_ref()),
            );
        }
    }

    /// Adds the command that made a proxy reject sends, if the message failed with a gRPC status.
    pub(super) fn refused_send(&mut self, msg: MsgId) {
        let facts = self.run.facts;
        let failed = self.run.fact_index.newest_of(msg, facts.len()).any(|index| {
            matches!(
                facts[index as usize].fact,
                Fact::SendFailed { reason: SendFailure::Grpc(_), .. }
            )
        });
        if failed {
            self.refused_by_proxy(RequestKind::Send);
        }
    }
}
