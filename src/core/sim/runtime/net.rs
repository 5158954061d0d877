//! The network: latencies, partitions and packet drops. A requester notices a lost packet only
//! through its time-out.

use std::collections::{BTreeMap, BTreeSet};

use crate::base::ids::{Ms, Party};
use crate::protocol::event::{Event, Packet, PacketKind, Rpc};
use crate::protocol::fact::{Fact, RequestKind};
use crate::runtime::agenda::Agenda;

/// State of the network.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Net {
    /// One-way latency where nothing else is set.
    pub latency_ms: Ms,
    directed: BTreeMap<(Option<Party>, Option<Party>), Ms>,
    cuts: BTreeSet<(Party, Party)>,
    drops: Vec<DropRule>,
    gone: BTreeMap<Party, Gone>,
}

/// The way a stopped party's host responds to connection attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Gone {
    /// The connection is refused immediately.
    Refusing,
    /// There is no response.
    Silent,
}

/// A rule that drops the next packets of a kind between two parties.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct DropRule {
    /// Sender; None = any.
    pub from: Option<Party>,
    /// Receiver; None = any.
    pub to: Option<Party>,
    /// The kind of packet to drop.
    pub kind: PacketKind,
    /// Remaining number of packets.
    pub left: u32,
    /// Whether the connection breaks too, so that the requester fails immediately.
    pub noticed: bool,
}

/// The outcome of sending a packet.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Arrives,
    /// Silently dropped.
    Lost,
    /// Dropped, and the connection breaks.
    Broken,
}

impl Net {
    /// One-way latency between two parties.
    pub fn latency_ms(&self, from: Party, to: Party) -> Ms {
        if self.directed.is_empty() {
            return self.latency_ms;
        }
        [(Some(from), Some(to)), (Some(from), None), (None, Some(to))]
            .iter()
            .find_map(|pair| self.directed.get(pair).copied())
            .unwrap_or(self.latency_ms)
    }

    /// Sets a latency; None stands for any party.
    pub(crate) fn set_latency_ms(&mut self, from: Option<Party>, to: Option<Party>, ms: Ms) {
        match (from, to) {
            (None, None) => {
                self.latency_ms = ms;
                self.directed.clear();
            }
            pair => {
                self.directed.insert(pair, ms);
            }
        }
    }

    /// Creates or ends a network partition between two parties.
    pub(crate) fn set_cut(&mut self, a: Party, b: Party, cut: bool) {
        let pair = (a.min(b), a.max(b));
        match cut {
            true => self.cuts.insert(pair),
            false => self.cuts.remove(&pair),
        };
    }

    /// Whether the two parties are partitioned.
    pub fn is_cut(&self, a: Party, b: Party) -> bool {
        !self.cuts.is_empty() && self.cuts.contains(&(a.min(b), a.max(b)))
    }

    /// Returns how a stopped party responds to connection attempts; None when it is up.
    pub(crate) fn gone(&self, party: Party) -> Option<Gone> {
        self.gone.get(&party).copied()
    }

    /// Marks a party as down (Some) or up (None).
    pub(crate) fn set_gone(&mut self, party: Party, how: Option<Gone>) {
        match how {
            Some(how) => drop(self.gone.insert(party, how)),
            None => drop(self.gone.remove(&party)),
        }
    }

    /// Adds a drop rule.
    pub(crate) fn drop_next(&mut self, rule: DropRule) {
        self.drops.push(rule);
    }

    /// Returns the drop rules that are still active.
    pub fn drops(&self) -> &[DropRule] {
        &self.drops
    }

    fn fate(&mut self, from: Party, to: Party, packet: &Packet) -> Fate {
        if self.is_cut(from, to) {
            return Fate::Lost;
        }
        let ends = matches!(packet, Packet::Closed { .. } | Packet::Hung { .. });
        if self.drops.is_empty() || ends {
            return Fate::Arrives;
        }
        let kind = packet.kind();
        let fits = |rule: &DropRule| {
            rule.from.is_none_or(|party| party == from)
                && rule.to.is_none_or(|party| party == to)
                && (rule.kind == PacketKind::Any || rule.kind == kind)
        };
        let Some(index) = self.drops.iter().position(fits) else { return Fate::Arrives };
        let rule = &mut self.drops[index];
        rule.left = rule.left.saturating_sub(1);
        let fate = if rule.noticed { Fate::Broken } else { Fate::Lost };
        if rule.left == 0 {
            self.drops.remove(index);
        }
        fate
    }

    /// Sends a packet; `extra_ms` is added to the latency.
    pub(crate) fn send(
        &mut self,
        agenda: &mut Agenda,
        facts: &mut Vec<Fact>,
        now_ms: Ms,
        route: (Party, Party),
        extra_ms: Ms,
        packet: Packet,
    ) {
        let (from, to) = route;
        let arrival_ms = now_ms + self.latency_ms(from, to) + extra_ms;
        let fate = self.fate(from, to, &packet);
        if let Some((rpc, request)) = packet.request()
            && (fate != Fate::Arrives || arrival_ms > rpc.deadline_ms)
        {
            let event = Event::TimedOut { party: from, token: rpc.token, request };
            agenda.schedule(noticed_ms(fate, now_ms, rpc), event);
        }
        if fate != Fate::Arrives {
            facts.push(Fact::PacketLost { from, to });
            return;
        }
        agenda.schedule(arrival_ms, Event::Arrival { from, to, packet });
    }

    /// Sends a response, and schedules the requester's time-out if it cannot arrive by the
    /// deadline.
    pub(crate) fn answer(
        &mut self,
        agenda: &mut Agenda,
        facts: &mut Vec<Fact>,
        now_ms: Ms,
        route: (Party, Party),
        rpc: (Rpc, RequestKind),
        packet: Packet,
    ) {
        let (from, to) = route;
        let arrival_ms = now_ms + self.latency_ms(from, to);
        let fate = self.fate(from, to, &packet);
        if fate != Fate::Arrives || arrival_ms > rpc.0.deadline_ms {
            let event = Event::TimedOut { party: to, token: rpc.0.token, request: rpc.1 };
            agenda.schedule(noticed_ms(fate, now_ms, rpc.0), event);
        }
        if fate != Fate::Arrives {
            facts.push(Fact::PacketLost { from, to });
            return;
        }
        agenda.schedule(arrival_ms, Event::Arrival { from, to, packet });
    }
}

/// Returns the time at which the requester notices a failed request.
fn noticed_ms(fate: Fate, now_ms: Ms, rpc: Rpc) -> Ms {
    match fate {
        Fate::Broken => now_ms,
        Fate::Arrives | Fate::Lost => rpc.deadline_ms,
    }
}
