//! Remoting connections from a classic client to brokers. The first request opens a connection, and
//! later ones share it. When either side closes it, all its pending requests fail immediately.
//! Source: `NettyRemotingClient`, `NettyRemotingAbstract.failFast`.

use std::collections::BTreeMap;

use crate::base::ids::{BrokerId, Ms, Party};
use crate::runtime::net::{Gone, Net};

/// A connection to one broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Connection {
    /// Connection id, unique per process.
    number: u32,
    open: bool,
    peer: Peer,
}

/// State of the remote end of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Peer {
    /// The connection is established at both ends.
    Knows,
    /// The host died, unnoticed by this end.
    Died,
    /// The host died and restarted at this time, in ms. It resets the connection on the next
    /// packet.
    Back(Ms),
}

/// The result of getting a connection for a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reached {
    /// An existing connection with this id.
    Over(u32),
    /// A newly opened connection (`channelActive`).
    Anew(u32),
    /// A half-open connection, which the peer resets on this request.
    Reset(u32),
    /// Connection refused: the host is up, but the broker is not.
    Refused,
    /// No response: the attempt ends after `connectTimeoutMillis`.
    Silence,
}

impl Reached {
    /// Number of the connection; 0 when there is none.
    pub(crate) fn number(self) -> u32 {
        match self {
            Self::Over(number) | Self::Anew(number) | Self::Reset(number) => number,
            Self::Refused | Self::Silence => 0,
        }
    }
}

/// The connections of a process, by broker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Connections {
    of: BTreeMap<BrokerId, Connection>,
    made: u32,
}

impl Connections {
    /// The open connection to a broker, or a new one (`getAndCreateChannel`).
    pub(crate) fn reach(&mut self, net: &Net, me: Party, broker: BrokerId) -> Reached {
        let party = Party::Broker(broker);
        if let Some(connection) = self.of.get(&broker).filter(|c| c.open) {
            let heard = !net.is_cut(me, party) && net.gone(party).is_none();
            return match connection.peer != Peer::Knows && heard {
                true => Reached::Reset(connection.number),
                false => Reached::Over(connection.number),
            };
        }
        match net.gone(party) {
            _ if net.is_cut(me, party) => return Reached::Silence,
            Some(Gone::Silent) => return Reached::Silence,
            Some(Gone::Refusing) => return Reached::Refused,
            None => {}
        }
        self.made += 1;
        self.of.insert(broker, Connection { number: self.made, open: true, peer: Peer::Knows });
        Reached::Anew(self.made)
    }

    /// Number of the open connection to a broker.
    pub(crate) fn open(&self, broker: BrokerId) -> Option<u32> {
        self.of.get(&broker).filter(|c| c.open).map(|c| c.number)
    }

    /// The broker that an open connection leads to.
    pub(crate) fn leads_to(&self, number: u32) -> Option<BrokerId> {
        let is_it = |(_, c): &(&BrokerId, &Connection)| c.open && c.number == number;
        self.of.iter().find(is_it).map(|(broker, _)| *broker)
    }

    /// Marks the connection as half-open after the broker's host lost power.
    pub(crate) fn mark_half_open(&mut self, broker: BrokerId) {
        if let Some(connection) = self.of.get_mut(&broker) {
            connection.peer = Peer::Died;
        }
    }

    /// Whether the connection to a broker is half-open.
    pub(crate) fn is_half_open(&self, broker: BrokerId) -> bool {
        self.of.get(&broker).is_some_and(|c| c.open && c.peer != Peer::Knows)
    }

    /// Records that a broker's host is back after a power loss.
    pub(crate) fn back(&mut self, broker: BrokerId, now_ms: Ms) {
        if let Some(connection) = self.of.get_mut(&broker).filter(|c| c.peer != Peer::Knows) {
            connection.peer = Peer::Back(now_ms);
        }
    }

    /// For a half-open connection, returns the time at which the host came back, in ms.
    pub(crate) fn back_ms(&self, broker: BrokerId) -> Option<Ms> {
        match self.of.get(&broker).filter(|c| c.open)?.peer {
            Peer::Back(since_ms) => Some(since_ms),
            Peer::Knows | Peer::Died => None,
        }
    }

    /// Closes the connection to a broker and returns its id, if one was open.
    pub(crate) fn close(&mut self, broker: BrokerId) -> Option<u32> {
        let connection = self.of.get_mut(&broker).filter(|c| c.open)?;
        connection.open = false;
        Some(connection.number)
    }
}
