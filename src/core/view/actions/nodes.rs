//! Manual actions on brokers, proxies and producers.

use lockstep_sim::base::ids::{BrokerId, Party, ProducerId, ProxyId};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::event::PacketKind;
use lockstep_sim::protocol::fact::{BrokerStop, RequestKind};
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::protocol::pop_packet::GrpcCode;

use super::{ActionCategory, ActionCollector};

/// Disk usage, in percent, at which the broker rejects writes.
const FULL_PERCENT: u8 = 92;
/// Disk usage, in percent, after space is freed.
const FREED_PERCENT: u8 = 50;

impl ActionCollector<'_, '_> {
    pub(super) fn broker(&mut self, id: BrokerId) {
        let world = self.run.world;
        let Some(broker) = world.brokers.get(id.index()) else { return };
        let name = world.shared.names.brokers[id.index()].clone();
        // A command without a broker name applies to the first broker.
        let named = (id != BrokerId(0)).then(|| name.clone());
        if !broker.up {
            return self.add(ActionCategory::Mend, Command::StartBroker { broker: named });
        }
        for how in [BrokerStop::Crash, BrokerStop::PowerLoss, BrokerStop::Clean] {
            let sort = if how.is_clean() { ActionCategory::Change } else { ActionCategory::Fault };
            self.add(sort, Command::StopBroker { broker: named.clone(), how });
        }
        let names = &world.shared.names;
        if names.is_slave(id) {
            return self.cut(Party::Broker(id), Party::Broker(names.master_of(id)));
        }
        if names.slaves_of(id).next().is_some() {
            self.add(
                ActionCategory::Fault,
                Command::StopBroker { broker: named, how: BrokerStop::DiskLoss },
            );
        }
        let of = (world.brokers.len() > 1).then(|| name.clone());
        let (sort, used_percent) = match broker.disk_used_percent >= FULL_PERCENT {
            true => (ActionCategory::Mend, FREED_PERCENT),
            false => (ActionCategory::Fault, FULL_PERCENT),
        };
        self.add(sort, Command::SetDisk { broker: of, used_percent });
        self.clock(name, broker.clock_ahead_ms);
    }

    pub(super) fn proxy(&mut self, id: ProxyId) {
        let world = self.run.world;
        let Some(proxy) = world.proxies.get(id.index()) else { return };
        let name = world.shared.names.proxies[id.index()].clone();
        let run = PopCommand::RunProxy { proxy: name.clone(), up: !proxy.up };
        if !proxy.up {
            return self.add(ActionCategory::Mend, Command::Pop(run));
        }
        self.add(ActionCategory::Fault, Command::Pop(run));
        for broker in world.masters() {
            self.cut(Party::Proxy(id), Party::Broker(broker.id));
        }
        let consumes = world.clients.iter().any(|p| p.grpc().is_some_and(|c| c.proxy == id));
        let produces = world.producers.iter().any(|p| p.speaks_to(&world.shared) == Some(id));
        let requests = [
            (RequestKind::Receive, consumes),
            (RequestKind::Ack, consumes),
            (RequestKind::Send, produces),
        ];
        for (request, _) in requests.into_iter().filter(|(_, asked)| *asked) {
            let refuses = proxy.refuses(request);
            let code = (!refuses).then_some(GrpcCode::TooManyRequests);
            let sort = if refuses { ActionCategory::Mend } else { ActionCategory::Fault };
            let command = PopCommand::FailRequests { proxy: name.clone(), request, code };
            self.add(sort, Command::Pop(command));
        }
    }

    /// Adds the actions on a producer: sending the next message of its last series, network
    /// partitions and lost send responses.
    pub(super) fn producer(&mut self, id: ProducerId) {
        let world = self.run.world;
        let Some(producer) = world.producers.get(id.index()) else { return };
        let mut sent =
            (0..world.shared.messages.len()).rev().filter_map(|i| world.shared.messages.get(i));
        if let Some(last) = sent.find(|m| m.producer == id) {
            self.send_next(last.series);
        }
        let own = Party::Producer(id);
        match producer.speaks_to(&world.shared) {
            Some(proxy) => {
                self.cut(own, Party::Proxy(proxy));
                self.drop_next(PacketKind::SendAnswer, Party::Proxy(proxy), own);
            }
            None => {
                for broker in world.masters() {
                    self.cut(own, Party::Broker(broker.id));
                    self.drop_next(PacketKind::SendAnswer, Party::Broker(broker.id), own);
                }
            }
        }
    }
}
