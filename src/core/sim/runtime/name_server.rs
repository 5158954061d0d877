//! The name server: broker registrations, topic routes and order confs. Clients see changes only
//! when they poll.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::base::ids::{BrokerId, MessageQueue, Ms, TopicId};
use crate::model::Model;
use crate::runtime::names::Names;

/// Registration state of a broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
struct Registration {
    listed: bool,
    /// Start of the broker, from which its periodic registrations count.
    since_ms: Ms,
    /// Last registration that was not periodic.
    last_ms: Ms,
}

/// The name server's state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct NameServer {
    brokers: Vec<Registration>,
    order_confs: BTreeMap<TopicId, OrderConf>,
}

/// Manually configured write queue counts of a topic, by broker (`ORDER_TOPIC_CONFIG`).
pub type OrderConf = Rc<[(BrokerId, u16)]>;

/// A route as a client reads it (`TopicRouteData`). A difference in any field counts as a change.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Route {
    /// Masters in it, by name.
    pub brokers: Vec<BrokerId>,
    /// `readQueueNums` of each broker.
    pub read_queues: u16,
    /// `writeQueueNums` of each broker.
    pub write_queues: u16,
    /// Order conf.
    pub order: Option<OrderConf>,
}

impl Route {
    /// Queues that may be read, sorted by broker name and id.
    pub fn read_list(&self, topic: TopicId) -> Vec<MessageQueue> {
        let of = |broker: &BrokerId| {
            let broker = *broker;
            (0..self.read_queues).map(move |id| MessageQueue { topic, broker, id })
        };
        self.brokers.iter().flat_map(of).collect()
    }

    /// Returns the queues that a producer sends to: those of the order conf, whether or not its
    /// brokers are up, else those of the brokers in the route. Source:
    /// `MQClientInstance.topicRouteData2TopicPublishInfo`.
    pub fn write_list(&self, topic: TopicId) -> Vec<MessageQueue> {
        let live = || self.brokers.iter().map(|broker| (*broker, self.write_queues)).collect();
        let counts: Vec<(BrokerId, u16)> =
            self.order.as_ref().map_or_else(live, |conf| conf.to_vec());
        let of = |(broker, count): (BrokerId, u16)| {
            (0..count).map(move |id| MessageQueue { topic, broker, id })
        };
        counts.into_iter().flat_map(of).collect()
    }
}

impl NameServer {
    /// Registers a broker in the routes. Returns true if it was not listed before.
    pub(crate) fn register(&mut self, broker: BrokerId, now_ms: Ms) -> bool {
        if self.brokers.len() <= broker.index() {
            self.brokers.resize(broker.index() + 1, Registration::default());
        }
        let known = &mut self.brokers[broker.index()];
        let new = !known.listed;
        if new {
            known.since_ms = now_ms;
        }
        (known.listed, known.last_ms) = (true, now_ms);
        new
    }

    /// Removes a broker from the routes. Returns true if it was listed.
    pub(crate) fn remove(&mut self, broker: BrokerId) -> bool {
        self.brokers
            .get_mut(broker.index())
            .is_some_and(|known| std::mem::replace(&mut known.listed, false))
    }

    /// Records the immediate registration that every running broker makes when a topic changes.
    pub(crate) fn topic_changed(&mut self, now_ms: Ms, is_up: impl Fn(usize) -> bool) {
        for (index, known) in self.brokers.iter_mut().enumerate() {
            if known.listed && is_up(index) {
                known.last_ms = now_ms;
            }
        }
    }

    /// True when a broker is in the routes.
    pub(crate) fn lists(&self, broker: BrokerId) -> bool {
        self.brokers.get(broker.index()).is_some_and(|known| known.listed)
    }

    /// Returns the time at which a broker entered the routes.
    pub(crate) fn since_ms(&self, broker: BrokerId) -> Ms {
        self.brokers.get(broker.index()).map_or(0, |known| known.since_ms)
    }

    /// Whether any master or slave is in the routes.
    pub(crate) fn lists_any(&self) -> bool {
        self.brokers.iter().any(|known| known.listed)
    }

    /// Returns the queues that a classic consumer finds in a topic's route. A slave keeps its
    /// master's queues in it.
    pub(crate) fn read_list(&self, names: &Names, topic: TopicId) -> Vec<MessageQueue> {
        let mut brokers = names.brokers_by_name();
        brokers.retain(|master| names.replicas_of(*master).any(|replica| self.lists(replica)));
        let read_queues = names.topics[topic.index()].read_queues;
        Route { brokers, read_queues, write_queues: 0, order: None }.read_list(topic)
    }

    /// Returns the time of the scan that removes a broker which stops registering now: the first
    /// scan more than the expiry time after its last registration. Source:
    /// `RouteInfoManager.scanNotActiveBroker`.
    pub(crate) fn expiry_ms(&self, model: &Model, broker: BrokerId, now_ms: Ms) -> Ms {
        let Some(known) = self.brokers.get(broker.index()) else { return now_ms };
        let first_ms = known.since_ms + model.register_broker_initial_delay_ms;
        let period = model.register_name_server_period_ms.max(1);
        let periodic_ms = if now_ms >= first_ms {
            first_ms + (now_ms - first_ms) / period * period
        } else {
            known.since_ms
        };
        let last_ms = periodic_ms.max(known.last_ms);
        let over_ms = last_ms + model.broker_channel_expired_time_ms + 1;
        crate::base::time::next_tick(
            model.scan_not_active_broker_initial_ms,
            model.scan_not_active_broker_interval_ms,
            over_ms,
        )
    }

    /// Sets or removes an order conf.
    pub(crate) fn set_order_conf(&mut self, topic: TopicId, conf: Option<OrderConf>) {
        match conf {
            Some(conf) => self.order_confs.insert(topic, conf),
            None => self.order_confs.remove(&topic),
        };
    }

    /// Returns the current route of a topic. Without a broker the response is TOPIC_NOT_EXIST, even
    /// if an order conf exists, and a client keeps its previous route. Source:
    /// `RouteInfoManager.pickupTopicRouteData`, `ClientRequestProcessor`.
    pub fn route(&self, names: &Names, topic: TopicId) -> Route {
        let mut brokers = names.brokers_by_name();
        brokers.retain(|broker| self.lists(*broker));
        let of = &names.topics[topic.index()];
        let conf = self.order_confs.get(&topic).filter(|_| self.lists_any());
        let order = conf.cloned();
        Route { brokers, read_queues: of.read_queues, write_queues: of.write_queues, order }
    }
}

/// Reads an order conf: `brokerA:4;brokerB:4`.
///
/// # Errors
/// The part that names no broker or no number.
pub(crate) fn parse_order_conf(names: &Names, text: &str) -> Result<OrderConf, String> {
    let part = |part: &str| {
        let (name, count) = part.split_once(':')?;
        let count = count.trim().parse::<u16>().ok().filter(|n| *n <= 1_024)?;
        Some((names.broker(name.trim()).filter(|broker| !names.is_slave(*broker))?, count))
    };
    text.split(';').filter(|p| !p.is_empty()).map(|p| part(p).ok_or_else(|| p.to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Version;

    #[test]
    fn a_silent_broker_leaves_at_the_first_scan_after_120_seconds() {
        let model = Model::of(Version(5, 3, 3));
        let mut server = NameServer::default();
        assert!(server.register(BrokerId(0), 0));
        assert_eq!(server.expiry_ms(&model, BrokerId(0), 5_000), 120_005);
        assert_eq!(server.expiry_ms(&model, BrokerId(0), 10_000), 130_005);
        assert_eq!(server.expiry_ms(&model, BrokerId(0), 69_999), 160_005);
        let old = Model::of(Version(4, 9, 8));
        assert_eq!(server.expiry_ms(&old, BrokerId(0), 10_000), 135_000);
    }

    #[test]
    fn an_order_conf_fixes_the_write_queues() {
        let names = Names::default();
        let mut server = NameServer::default();
        let topic = TopicId(0);
        server.register(BrokerId(0), 0);
        assert_eq!(parse_order_conf(&names, "broker:2;x"), Err("x".to_owned()));
        server.set_order_conf(topic, parse_order_conf(&names, "broker:2").ok());
        assert_eq!(server.route(&names, topic).write_list(topic).len(), 2);
        assert_eq!(server.route(&names, topic).read_list(topic).len(), 256);
        assert!(server.remove(BrokerId(0)));
        assert_eq!(server.route(&names, topic).write_list(topic).len(), 0, "no broker, no route");
    }
}
