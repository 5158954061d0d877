//! The consumer's remoting layer: requests, one-way packets, and handling of closed connections.

use std::collections::VecDeque;
use std::rc::Rc;

use super::addresses::Target;
use super::{AfterHeartbeat, Client, OpenRequest, Pending};
use crate::base::ids::{BrokerId, Ms, Party};
use crate::model::Version;
use crate::nodes::consumer::status::Status;
use crate::protocol::event::{Event, Packet, Rpc};
use crate::protocol::fact::{CloseCause, Fact, RequestKind};
use crate::runtime::connection::Reached;
use crate::runtime::shared::Shared;

/// The connection number of a request that fails because no replica may receive it.
const NO_ADDRESS: u32 = u32::MAX;

impl Client {
    /// Sends a request and records its purpose. An unreachable broker fails after the connect
    /// time-out, regardless of the request's own (`NettyRemotingClient.createChannel`).
    pub(super) fn send_request(
        &mut self,
        shared: &mut Shared,
        broker: BrokerId,
        limit_ms: Ms,
        what: Pending,
        packet: impl FnOnce(Rpc) -> Packet,
    ) {
        self.tokens += 1;
        let token = self.tokens;
        let target = if self.addresses.is_empty() { None } else { Target::of(shared, &what) };
        let address = target.map_or(Some(broker), |target| self.address(shared, broker, target));
        let broker = address.unwrap_or(broker);
        let reached = match address {
            Some(_) => self.connections.reach(&shared.net, self.party(), broker),
            None => Reached::Over(NO_ADDRESS),
        };
        let limit_ms = match reached {
            Reached::Silence => shared.model.connect_timeout_ms,
            _ => limit_ms,
        };
        let (connection, deadline_ms) = (reached.number(), shared.now_ms + limit_ms);
        let packet = packet(Rpc { token, deadline_ms, connection });
        let request = packet.request().map_or(RequestKind::Send, |(_, request)| request);
        self.open.push(OpenRequest { token, deadline_ms, request, what, broker, connection });
        if address.is_none() {
            return shared.after(0, Event::TimedOut { party: self.party(), token, request });
        }
        if reached == Reached::Silence {
            let (from, to) = (self.party(), Party::Broker(broker));
            shared.fact(Fact::PacketLost { from, to });
            return shared.at(deadline_ms, Event::TimedOut { party: from, token, request });
        }
        if let Reached::Reset(connection) = reached {
            return self.fail_fast(shared, broker, connection);
        }
        shared.send(self.party(), Party::Broker(broker), packet);
        self.on_reached(shared, broker, reached);
    }

    /// Sends offsets or an unlock request, one-way, to a master or one of its slaves.
    pub(super) fn send_one_way(&mut self, shared: &mut Shared, master: BrokerId, packet: Packet) {
        let target = match packet {
            Packet::PushOffsets { .. } => Target::any(shared.model.reads_route_to_commit()),
            _ => Target::MASTER,
        };
        let Some(broker) = self.address(shared, master, target) else { return };
        let reached = self.connections.reach(&shared.net, self.party(), broker);
        let (from, to) = (self.party(), Party::Broker(broker));
        if reached == Reached::Silence {
            return shared.fact(Fact::PacketLost { from, to });
        }
        if let Reached::Reset(connection) = reached {
            shared.fact(Fact::PacketLost { from, to });
            return self.fail_fast(shared, broker, connection);
        }
        shared.send(from, to, packet);
        self.on_reached(shared, broker, reached);
    }

    /// Since 5.2.0, sends a heartbeat on a new connection unless one is in progress. The broker
    /// then registers the member again and notifies the group. Source:
    /// `MQClientInstance.onChannelActive`.
    fn on_reached(&mut self, shared: &mut Shared, broker: BrokerId, reached: Reached) {
        let is_new = matches!(reached, Reached::Anew(_)) && self.status == Status::Running;
        let busy = || self.open.iter().any(|open| matches!(open.what, Pending::Beat { .. }));
        if is_new && shared.model.version >= Version(5, 2, 0) && !busy() {
            self.send_next_heartbeat(shared, VecDeque::from([broker]), AfterHeartbeat::Nothing);
        }
    }

    /// Records whether a request timed out or failed early because its connection closed.
    pub(super) fn note_failure(
        &self,
        shared: &mut Shared,
        open: &OpenRequest,
        request: RequestKind,
    ) {
        let party = self.party();
        let closed = open.connection != 0
            && self.connections.open(open.broker) != Some(open.connection)
            && shared.now_ms < open.deadline_ms;
        shared.fact(match closed {
            true => Fact::RequestFailed { party, request },
            false => Fact::RequestTimedOut { party, request },
        });
    }

    /// Closes the connection of a synchronous request that timed out; pulls are asynchronous and
    /// leave it open. Connecting takes no time here, so the remaining time-out (5.1.4+) is always
    /// the full one. Source: `NettyRemotingClient.invokeSync`.
    pub(super) fn close_after(&mut self, shared: &mut Shared, failed: &OpenRequest) {
        if self.connections.open(failed.broker) != Some(failed.connection) {
            return;
        }
        let closes = shared.model.close_socket_if_timeout == 1;
        let waited = shared.now_ms >= failed.deadline_ms && failed.request != RequestKind::Pull;
        if !closes || !waited {
            return;
        }
        self.close_connection(shared, failed.broker, CloseCause::TimedOut(failed.request));
        let connection = failed.connection;
        shared.send(self.party(), Party::Broker(failed.broker), Packet::Closed { connection });
    }

    /// The broker closed a connection.
    pub(super) fn on_hung_up(&mut self, shared: &mut Shared, connection: u32) {
        if let Some(broker) = self.connections.leads_to(connection) {
            self.close_connection(shared, broker, CloseCause::Silent);
        }
    }

    /// Records a closed connection and fails its pending requests.
    fn close_connection(&mut self, shared: &mut Shared, broker: BrokerId, cause: CloseCause) {
        let party = self.party();
        let Some(connection) = self.connections.open(broker) else { return };
        shared.fact(Fact::ConnectionClosed { party, broker, cause });
        self.fail_fast(shared, broker, connection);
    }

    /// Closes a connection and fails its pending requests immediately. Source:
    /// `NettyRemotingAbstract.failFast`.
    fn fail_fast(&mut self, shared: &mut Shared, broker: BrokerId, connection: u32) {
        let party = self.party();
        self.connections.close(broker);
        for open in self.open.iter().filter(|open| open.connection == connection) {
            let (token, request) = (open.token, open.request);
            shared.at(shared.now_ms, Event::TimedOut { party, token, request });
        }
    }

    /// Closes all connections as the process ends, which the brokers observe.
    pub(super) fn hang_up(&mut self, shared: &mut Shared) {
        let names = Rc::clone(&shared.names);
        for broker in self.brokers().flat_map(|master| names.replicas_of(master)) {
            if let Some(connection) = self.connections.close(broker) {
                shared.send(self.party(), Party::Broker(broker), Packet::Closed { connection });
            }
        }
    }
}
