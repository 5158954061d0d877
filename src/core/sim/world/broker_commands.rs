//! Execution of broker commands: add, stop, start, disk usage, clocks and route registration.

use std::rc::Rc;

use super::World;
use super::commands::{Applied, in_range, unknown};
use crate::base::ids::{BrokerId, Ms, Party, ProducerId, ProxyId};
use crate::base::time::next_tick;
use crate::nodes::broker::Broker;
use crate::nodes::consumer::process::Process;
use crate::protocol::command::{Command, Refusal, Unfit};
use crate::protocol::event::{BrokerTimer, Event, ProducerTimer};
use crate::protocol::fact::{BrokerStop, Disk, Fact, RouteLoss};
use crate::runtime::connection::Connections;
use crate::runtime::name_server::parse_order_conf;
use crate::runtime::net::Gone;

/// Maximum number of brokers in a run.
pub(crate) const MAX_BROKERS: usize = 16;

impl World {
    pub(super) fn apply_broker(&mut self, command: &Command) -> Applied {
        match command {
            Command::AddBroker { name } => self.add_broker(name, None).map(drop),
            Command::StopBroker { broker, how } => self.stop_broker(broker.as_deref(), *how),
            Command::StartBroker { broker } => self.start_broker(broker.as_deref()),
            Command::SetOrderConf { topic, conf } => {
                let topic = self.topic(topic)?;
                let conf = conf.as_deref().map(|text| parse_order_conf(&self.shared.names, text));
                let conf = conf.transpose().map_err(|part| Refusal::BadOrderConf { part })?;
                self.shared.name_server.set_order_conf(topic, conf);
                self.route_changed();
                Ok(())
            }
            Command::SetDisk { broker, used_percent } => {
                in_range("disk use", i64::from(*used_percent), 0, 100)?;
                let only = broker.as_deref().map(|name| self.master(Some(name))).transpose()?;
                for broker in &mut self.brokers {
                    let is_master = !self.shared.names.is_slave(broker.id);
                    if is_master && only.is_none_or(|only| only == broker.id) {
                        let broker = Rc::make_mut(broker);
                        broker.disk_used_percent = *used_percent;
                        broker.schedule_clean(&mut self.shared);
                        broker.schedule_disk_check(&mut self.shared);
                    }
                }
                Ok(())
            }
            _ => Ok(()),
        }
    }

    /// Looks up a broker by name; None selects the first.
    pub(super) fn broker(&self, name: Option<&str>) -> Result<BrokerId, Refusal> {
        let Some(name) = name else { return Ok(BrokerId(0)) };
        self.shared.names.broker(name).ok_or_else(|| unknown("broker", name))
    }

    /// Adds a master, or a slave of one.
    pub(super) fn add_broker(
        &mut self,
        name: &str,
        master: Option<BrokerId>,
    ) -> Result<BrokerId, Refusal> {
        self.check_party_name_free(name)?;
        if self.brokers.len() >= MAX_BROKERS {
            return Err(Refusal::LimitReached { limit: "MAX_BROKERS" });
        }
        let id = BrokerId(self.brokers.len() as u8);
        let names = Rc::make_mut(&mut self.shared.names);
        names.brokers.push(name.to_owned());
        if let Some(master) = master {
            names.add_slave(id, master);
        }
        let mut broker = Broker::new(id, self.shared.now_ms);
        if let Some(first) = self.brokers.first() {
            broker.configured_table = first.configured_table.clone();
            broker.delay.table = first.configured_table.clone();
        }
        broker.store.segment_bytes = self.shared.model.mapped_file_size_commit_log_bytes;
        self.brokers.push(Rc::new(broker));
        self.shared.fact(Fact::BrokerStarted { broker: id, disk: Disk::Own });
        self.list(id);
        Ok(id)
    }

    pub(super) fn stop_broker(&mut self, name: Option<&str>, how: BrokerStop) -> Applied {
        let id = self.broker(name)?;
        let (is_up, loses_disk) = (self.brokers[id.index()].up, how.loses_files());
        if !is_up && !loses_disk {
            return Err(Refusal::WrongState {
                name: self.shared.names.brokers[id.index()].clone(),
                is: Unfit::Down,
            });
        }

        if is_up {
            self.take_down(id, how);
        }
        if loses_disk {
            self.lose_disk(id);
        }
        Ok(())
    }

    fn take_down(&mut self, id: BrokerId, how: BrokerStop) {
        let kept = self.prepare_stop(id, how);
        Rc::make_mut(&mut self.brokers[id.index()]).stop(&mut self.shared, how, kept);
        self.break_connections(id, how);
        if let Some(proxy) = self.local_proxy(id).filter(|proxy| self.proxies[proxy.index()].up) {
            self.stop_proxy(proxy, !how.is_host_failure());
        }
        match how {
            BrokerStop::Clean => self.unlist(id, RouteLoss::Unregistered),
            BrokerStop::Crash => self.unlist(id, RouteLoss::ConnectionClosed),
            BrokerStop::PowerLoss | BrokerStop::DiskLoss => {
                let at_ms = self.route_expiry_ms(id);
                Rc::make_mut(&mut self.brokers[id.index()]).route_expiry_ms = Some(at_ms);
                self.shared.at(at_ms, Event::Broker(id, BrokerTimer::RouteExpiry));
            }
        }
    }

    /// Returns the time at which the name server removes a broker that falls silent now. With
    /// `enableSlaveActingMaster`, brokers send a heartbeat every second.
    fn route_expiry_ms(&self, id: BrokerId) -> Ms {
        let (shared, model) = (&self.shared, &self.shared.model);
        if !self.brokers[id.index()].replica_config(shared).slave_acts_as_master {
            return shared.name_server.expiry_ms(model, id, shared.now_ms);
        }
        let (first_ms, period_ms) =
            (model.scan_not_active_broker_initial_ms, model.scan_not_active_broker_interval_ms);
        next_tick(first_ms, period_ms, shared.now_ms + model.broker_not_active_timeout_ms)
    }

    fn start_broker(&mut self, name: Option<&str>) -> Applied {
        let id = self.broker(name)?;
        if self.brokers[id.index()].up {
            return Err(Refusal::WrongState {
                name: self.shared.names.brokers[id.index()].clone(),
                is: Unfit::Up,
            });
        }
        let disk = self.prepare_start(id);
        Rc::make_mut(&mut self.brokers[id.index()]).start(&mut self.shared, disk);
        let registers = self.rejoin(id);
        self.shared.net.set_gone(Party::Broker(id), None);
        if let Some(proxy) = self.local_proxy(id).filter(|proxy| !self.proxies[proxy.index()].up) {
            self.start_proxy(proxy);
        }
        if registers {
            self.list(id);
            self.end_acting(id);
        }
        let now_ms = self.shared.now_ms;
        for producer in self.producers.iter_mut().filter(|p| p.connections.is_half_open(id)) {
            Rc::make_mut(producer).connections.back(id, now_ms);
        }
        Ok(())
    }

    /// Closes the connections to a stopped broker. After a power loss they stay half-open instead.
    fn break_connections(&mut self, broker: BrokerId, how: BrokerStop) {
        let gone = match how {
            BrokerStop::PowerLoss | BrokerStop::DiskLoss => Gone::Silent,
            BrokerStop::Clean | BrokerStop::Crash => Gone::Refusing,
        };
        self.shared.net.set_gone(Party::Broker(broker), Some(gone));
        let end = |connections: &mut Connections| match gone {
            Gone::Silent => connections.mark_half_open(broker),
            Gone::Refusing => drop(connections.close(broker)),
        };
        for client in self.clients.iter_mut().filter_map(Process::classic_mut) {
            end(&mut client.connections);
        }
        for producer in &mut self.producers {
            if producer.connections.open(broker).is_some() {
                end(&mut Rc::make_mut(producer).connections);
            }
        }
    }

    /// In local mode the n-th proxy runs inside the n-th master, and dies and starts with it.
    pub(super) fn local_proxy(&self, broker: BrokerId) -> Option<ProxyId> {
        let place = self.shared.names.masters().position(|master| master == broker)?;
        (self.shared.model.proxy_local == 1 && place < self.proxies.len())
            .then_some(ProxyId(place as u8))
    }

    /// Removes a broker whose registration has expired, unless it has restarted.
    pub(super) fn on_route_expiry(&mut self, id: BrokerId) {
        let now_ms = self.shared.now_ms;
        let expires = |b: &Rc<Broker>| !b.up && b.route_expiry_ms == Some(now_ms);
        if self.brokers.get(id.index()).is_some_and(expires) {
            self.unlist(id, RouteLoss::Silent);
        }
    }

    /// Registers a master that has waited for its slaves.
    pub(super) fn register_after_isolation(&mut self, id: BrokerId) {
        if self.end_isolation(id) {
            self.list(id);
            self.end_acting(id);
        }
    }

    fn list(&mut self, broker: BrokerId) {
        if self.shared.name_server.register(broker, self.shared.now_ms) {
            self.shared.fact(Fact::BrokerRegistered { broker });
            self.route_changed();
        }
    }

    fn unlist(&mut self, broker: BrokerId, reason: RouteLoss) {
        if self.shared.name_server.remove(broker) {
            self.shared.fact(Fact::BrokerUnregistered { broker, reason });
            self.route_changed();
        }
    }

    /// Every running broker registers a changed topic with the name server at once.
    pub(super) fn topic_changed(&mut self) {
        let Self { shared, brokers, .. } = self;
        shared.name_server.topic_changed(shared.now_ms, |index| brokers[index].up);
        self.route_changed();
    }

    /// Schedules each producer's next route poll, at which it will see the change.
    fn route_changed(&mut self) {
        for producer in &mut self.producers {
            if let Some(at_ms) = producer.next_route_poll_ms(&self.shared) {
                let timer = Event::Producer(producer.id, ProducerTimer::RoutePoll);
                self.shared.at(at_ms, timer);
                Rc::make_mut(producer).route_poll_ms = Some(at_ms);
            }
        }
    }

    /// Lets the route poll of a gRPC producer pass through its proxy's cache, which refreshes the
    /// entries that are due. Polls are simulated only from a change until that cache has it. Source:
    /// proxy `RouteActivity.queryRoute`.
    pub(super) fn query_routes(&mut self, id: ProducerId) {
        let producer = &self.producers[id.index()];
        let Some(proxy) = producer.speaks_to(&self.shared) else { return };
        let is_cut = self.shared.net.is_cut(Party::Producer(id), Party::Proxy(proxy));
        let Some(proxy) = self.proxies.get_mut(proxy.index()).filter(|one| one.up && !is_cut)
        else {
            return;
        };

        let mut is_stale = false;
        for info in &producer.routes {
            is_stale |= !Rc::make_mut(proxy).refresh_route(&self.shared, info.topic);
        }
        if is_stale {
            let at_ms = producer.route_poll_grid(&self.shared).next_at(self.shared.now_ms + 1);
            self.shared.at(at_ms, Event::Producer(id, ProducerTimer::RoutePoll));
            Rc::make_mut(&mut self.producers[id.index()]).route_poll_ms = Some(at_ms);
        }
    }

    /// Updates broker state that is derived from the model's constants.
    pub(super) fn constants_changed(&mut self) {
        let bytes = self.shared.model.mapped_file_size_commit_log_bytes.max(1);
        for broker in &mut self.brokers {
            Rc::make_mut(broker).schedule_disk_check(&mut self.shared);
            if broker.store.segment_bytes != bytes || broker.store.segments().len() > 1 {
                let broker = Rc::make_mut(broker);
                broker.store.segment_bytes = bytes;
                broker.schedule_clean(&mut self.shared);
            }
        }
    }

    /// Whether a stopped broker refuses connections. After a power loss its host does not respond
    /// at all.
    pub(super) fn refuses_connections(&self, id: BrokerId) -> bool {
        self.brokers.get(id.index()).is_some_and(|broker| {
            !broker.up && !broker.stopped.is_some_and(BrokerStop::is_host_failure)
        })
    }

    /// Sets the wall clock of a broker, a consumer or a producer.
    pub(super) fn set_clock(&mut self, name: &str, ahead_ms: Ms) -> Applied {
        const YEAR_MS: Ms = 366 * 24 * 3_600_000;
        in_range("clock", ahead_ms, -YEAR_MS, YEAR_MS)?;
        match self.party(name)? {
            Party::Broker(id) => {
                Rc::make_mut(&mut self.brokers[id.index()]).set_clock(&mut self.shared, ahead_ms);
                if let Some(proxy) = self.local_proxy(id) {
                    let proxy = Rc::make_mut(&mut self.proxies[proxy.index()]);
                    proxy.set_clock(&mut self.shared, ahead_ms);
                }
                Ok(())
            }
            Party::Client(id) => self.set_client_clock(id, ahead_ms),
            Party::Producer(id) => {
                // Only a gRPC producer derives anything from its clock: delivery times.
                if self.producers[id.index()].is_grpc(&self.shared) {
                    let names = Rc::make_mut(&mut self.shared.names);
                    names.set_grpc_clock(id, self.shared.now_ms, ahead_ms);
                }
                Ok(())
            }
            _ => Err(unknown("consumer", name)),
        }
    }
}
