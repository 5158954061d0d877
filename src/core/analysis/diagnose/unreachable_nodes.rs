//! Attributes queue stalls to network partitions and to broker or proxy outages.

use lockstep_sim::base::ids::{ClientId, Ms, Party};
use lockstep_sim::nodes::consumer::process::Process;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::protocol::pop::PopCommand;

use super::stall_causes::Cause;
use super::stall_intervals::Stall;
use super::{Diagnoser, Held};

impl Diagnoser<'_> {
    /// Attributes a stall to a network partition on the queue's delivery path.
    pub(super) fn cut(&self, stall: &Stall) -> Option<Cause> {
        let facts = self.run.facts[..self.before(stall)].iter().enumerate();
        let cuts = facts.filter_map(|(fact, record)| {
            let Fact::CommandApplied { index } = record.fact else { return None };
            let (_, Command::Cut { a, b }) = self.run.journal.get(index as usize)? else {
                return None;
            };
            let names = &self.run.world.shared.names;
            let pair = (names.party(a)?, names.party(b)?);
            let healed = self.ends(fact, |c| matches!(c, Command::Heal { a: x, b: y } if (x, y) == (a, b) || (y, x) == (a, b)));
            let waited_ms = stall.within((record.at_ms, healed));
            self.is_between(stall, pair).then_some(Cause {
                by: Held::Cut { a: pair.0, b: pair.1 },
                waited_ms,
                evidence: vec![fact as u32],
            })
        });
        cuts.max_by_key(|cause| cause.waited_ms)
    }

    /// Returns the time of the first command after `fact` that matches `is_end`, or else the
    /// current time.
    fn ends(&self, fact: usize, is_end: impl Fn(&Command) -> bool) -> Ms {
        let ends = self.run.facts[fact..].iter().find(|r| match r.fact {
            Fact::CommandApplied { index } => {
                self.run.journal.get(index as usize).is_some_and(|(_, c)| is_end(c))
            }
            _ => false,
        });
        ends.map_or(self.until_ms, |r| r.at_ms)
    }

    /// Whether a queue's messages or acknowledgements travel between two nodes.
    fn is_between(&self, stall: &Stall, (a, b): (Party, Party)) -> bool {
        let broker = Party::Broker(stall.queue.broker);
        match (a, b) {
            (Party::Client(client), other) | (other, Party::Client(client)) => {
                let name = &self.run.world.shared.names.clients[client.index()];
                self.reads_through(stall, name, other, broker)
            }
            (Party::Proxy(proxy), other) | (other, Party::Proxy(proxy)) => {
                let mut clients = self.run.world.clients.iter().filter_map(Process::grpc);
                other == broker && clients.any(|c| c.group == stall.group && c.proxy == proxy)
            }
            _ => false,
        }
    }

    /// Whether a consumer reads the queue through `other`: its broker for a classic consumer that
    /// owns the queue, or its proxy for a gRPC consumer that holds the popped message or is the
    /// only member.
    fn reads_through(&self, stall: &Stall, name: &str, other: Party, broker: Party) -> bool {
        let names = &self.run.world.shared.names;
        let is_it = |client: ClientId| names.clients[client.index()] == name;
        let mut members = self.run.world.clients.iter().filter(|p| p.group() == stall.group);
        let Some(process) = members.clone().find(|p| is_it(p.id())) else { return false };
        match process {
            Process::Classic(_) => {
                let list = self.run.ledger.queue(stall.queue, self.before(stall));
                let owner =
                    list.iter().rev().find_map(|i| match self.run.facts[*i as usize].fact {
                        Fact::QueueAdded { client, .. }
                            if self.group_of(client) == Some(stall.group) =>
                        {
                            Some(client)
                        }
                        _ => None,
                    });
                other == broker && owner.is_none_or(is_it)
            }
            Process::Grpc(grpc) => {
                let holds = self.handed_out(stall).and_then(|(_, client, _)| client);
                let holds = holds.map_or_else(|| members.all(|p| is_it(p.id())), is_it);
                other == Party::Proxy(grpc.proxy) && holds
            }
        }
    }

    /// Attributes a stall to a broker or proxy outage.
    pub(super) fn down(&self, stall: &Stall) -> Option<Cause> {
        let names = &self.run.world.shared.names;
        let facts = self.run.facts[..self.before(stall)].iter().enumerate();
        let downs = facts.filter_map(|(fact, record)| {
            let (party, until_ms) = match record.fact {
                Fact::BrokerStopped { broker, .. } if broker == stall.queue.broker => {
                    let up = |r: &&lockstep_sim::protocol::fact::FactRecord| matches!(r.fact, Fact::BrokerStarted { broker: of } if of == broker);
                    let up = self.run.facts[fact..].iter().find(up);
                    (Party::Broker(broker), up.map_or(self.until_ms, |r| r.at_ms))
                }
                Fact::CommandApplied { index } => {
                    let (_, command) = self.run.journal.get(index as usize)?;
                    let Command::Pop(PopCommand::RunProxy { proxy, up: false }) = command else {
                        return None;
                    };
                    let party = Party::Proxy(names.proxy(proxy)?);
                    let is_end = |c: &Command| matches!(c, Command::Pop(PopCommand::RunProxy { proxy: of, up: true }) if of == proxy);
                    (party, self.ends(fact, is_end))
                }
                _ => return None,
            };
            let mut clients = self.run.world.clients.iter().filter_map(Process::grpc);
            let needed = match party {
                Party::Proxy(proxy) => clients.any(|c| c.group == stall.group && c.proxy == proxy),
                _ => true,
            };
            let waited_ms = stall.within((record.at_ms, until_ms));
            let by = Held::Down { party };
            needed.then_some(Cause { by, waited_ms, evidence: vec![fact as u32] })
        });
        downs.max_by_key(|cause| cause.waited_ms)
    }
}
