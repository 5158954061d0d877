//! Name tables: the topics, consumer groups, message groups and tags of a run, with their settings.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::base::compact_sort::CompactSort as _;
use crate::base::derived::Derived;
use crate::base::ids::{
    BrokerId, ClientId, GroupId, MessageQueue, Ms, Party, ProducerId, ProxyId, SeriesId, TopicId,
};
use crate::base::listener::{ListenerKind, Outcome};
use crate::base::work;
use crate::model::Model;
use crate::protocol::command::{FromWhere, GroupSetting};
use crate::protocol::event::Subscribed;
use crate::protocol::message::Message;
use crate::protocol::pop::{PopAttributes, PopSetting};
use crate::rules::message_type::TopicType;
use crate::rules::routing::java_hash;
use crate::runtime::deployment::Deployment;
use crate::runtime::replicas::Replicas;

/// The purpose of a topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TopicUse {
    /// Created by the user.
    User,
    /// `%RETRY%group`.
    Retry(GroupId),
    /// `%DLQ%group`.
    DeadLetter(GroupId),
    /// `SCHEDULE_TOPIC_XXXX`.
    Schedule,
    /// `rmq_sys_wheel_timer`.
    Wheel,
    /// `%RETRY%group_topic`: copies of messages of a topic that a group did not acknowledge (POP).
    PopRetry(GroupId, TopicId),
    /// `RMQ_SYS_TRANS_HALF_TOPIC` and `TRANS_CHECK_MAX_TIME_TOPIC`.
    Transaction,
}

/// A topic as the name server and the brokers know it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Topic {
    /// Name.
    pub name: String,
    /// Type attribute.
    pub kind: TopicType,
    /// `readQueueNums`.
    pub read_queues: u16,
    /// `writeQueueNums`.
    pub write_queues: u16,
    /// The highest read or write queue count it ever had. Offsets of queues removed by shrinking
    /// can still be reset.
    pub most_queues: u16,
    /// Its purpose.
    pub usage: TopicUse,
}

/// A consumer group and its configuration.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Group {
    /// Name.
    pub name: String,
    /// Subscriptions, the retry topic last.
    pub subscriptions: Vec<Subscribed>,
    /// Listener kind.
    pub listener: ListenerKind,
    /// `%RETRY%group`.
    pub retry_topic: TopicId,
    /// `%DLQ%group`.
    pub dead_letter_topic: TopicId,
    /// `maxReconsumeTimes`, -1 = default.
    pub max_reconsume_times: i32,
    /// `suspendCurrentQueueTimeMillis`; -1 = the model's.
    pub suspend_ms: Ms,
    /// `consumeMessageBatchMaxSize`.
    pub batch_max: u16,
    /// `consumeThreadMin`; 0 = the model's.
    pub threads: u16,
    /// `autoCommit`.
    pub auto_commit: bool,
    /// Duration of a listener call: from, to.
    pub handle_ms: (Ms, Ms),
    /// `consumeFromWhere`.
    pub from_where: FromWhere,
    /// `awaitTerminationMillisWhenShutdown`; -1 = the model's.
    pub await_termination_ms: Ms,
    /// `retryQueueNums`: the number of queues for sent-back messages. With 0 they are discarded.
    pub retry_queue_nums: u16,
    /// gRPC/POP attributes.
    pub pop: PopAttributes,
}

impl Group {
    /// Creates a group with default settings.
    pub(crate) fn created(
        (name, listener): (String, ListenerKind),
        subscriptions: Vec<Subscribed>,
        retry_topic: TopicId,
        dead_letter_topic: TopicId,
    ) -> Self {
        Self {
            name,
            subscriptions,
            listener,
            retry_topic,
            dead_letter_topic,
            max_reconsume_times: -1,
            suspend_ms: -1,
            batch_max: 1,
            threads: 0,
            auto_commit: true,
            handle_ms: (0, 0),
            from_where: FromWhere::Last,
            await_termination_ms: -1,
            retry_queue_nums: 1,
            pop: PopAttributes::default(),
        }
    }

    /// Returns a copy with all settings at their defaults.
    #[must_use]
    pub fn as_created(&self) -> Self {
        let named = (self.name.clone(), self.listener);
        Self::created(named, self.subscriptions.clone(), self.retry_topic, self.dead_letter_topic)
    }

    /// Applies a setting. `Paused` is ignored here, because it is per-process state.
    pub fn set(&mut self, setting: &GroupSetting) {
        match setting {
            GroupSetting::MaxReconsumeTimes(n) => self.max_reconsume_times = *n,
            GroupSetting::SuspendMs(ms) => self.suspend_ms = *ms,
            GroupSetting::BatchMax(n) => self.batch_max = *n,
            GroupSetting::Threads(n) => self.threads = *n,
            GroupSetting::AutoCommit(on) => self.auto_commit = *on,
            GroupSetting::HandleMs(low, high) => self.handle_ms = (*low, *high),
            GroupSetting::FromWhere(from) => self.from_where = *from,
            GroupSetting::AwaitTerminationMs(ms) => self.await_termination_ms = *ms,
            GroupSetting::RetryQueueNums(n) => self.retry_queue_nums = *n,
            GroupSetting::Pop(PopSetting::Orderly(on)) => self.pop.orderly = *on,
            GroupSetting::Pop(PopSetting::RetryMaxTimes(n)) => self.pop.retry_max_times = *n,
            GroupSetting::Pop(PopSetting::Backoff(waits)) => self.pop.backoff = waits.clone(),
            GroupSetting::Pop(PopSetting::Accelerator(on)) => self.pop.accelerator = *on,
            GroupSetting::Paused(_) => {}
        }
    }

    /// Effective `maxReconsumeTimes`: for orderly listeners -1 means without limit
    /// (`Integer.MAX_VALUE`), for concurrent ones the group's retry limit.
    pub fn effective_max_reconsume_times(&self) -> i32 {
        crate::rules::retry::max_reconsume_times(self.listener, self.max_reconsume_times)
    }

    /// Returns the most deliveries of a failing message to a gRPC or a classic consumer; `None` if
    /// there is no limit.
    pub fn attempt_limit(&self, model: &Model, is_grpc: bool) -> Option<u32> {
        let retries = match (is_grpc, self.pop.retry_max_times) {
            (true, -1) => model.retry_max_times,
            (true, own) => i64::from(own),
            (false, _) => match self.effective_max_reconsume_times() {
                i32::MAX => return None,
                own => i64::from(own),
            },
        };
        u32::try_from(retries + 1).ok()
    }
}

/// A message group, or a series of messages without one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MessageGroup {
    /// Short name, as in labels.
    pub name: String,
    /// The sharding key; None = messages of this series carry none.
    pub key: Option<String>,
    /// `String.hashCode` of the key.
    pub hash: i32,
}

/// All names of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Names {
    /// Topics, system topics included.
    pub topics: Vec<Topic>,
    /// Consumer groups.
    pub groups: Vec<Group>,
    /// Message groups and series.
    pub series: Vec<MessageGroup>,
    /// Each series by its name.
    by_name: Derived<BTreeMap<String, SeriesId>>,
    /// The first series of each key: two series with one key are one message group.
    by_key: BTreeMap<String, SeriesId>,
    /// The message group of each series, looked up with every message.
    message_groups: Vec<Option<SeriesId>>,
    /// Tags; number 0 is "none".
    pub tags: Vec<String>,
    /// `String.hashCode` of each tag, by number; 0 for none.
    tag_hashes: Vec<i64>,
    /// Wall clock of each gRPC producer: from when, and how far ahead of the run's clock.
    grpc_clocks: BTreeMap<ProducerId, Vec<(Ms, Ms)>>,
    /// Subscriptions of consumers that differ from their group's, by consumer name.
    pub own_subscriptions: BTreeMap<String, Rc<[Subscribed]>>,
    /// The proxies of gRPC consumers that do not use the first one, by consumer name.
    pub own_proxies: BTreeMap<String, ProxyId>,
    /// Consumers that handle only one key, by name: the key's number, and the result for other
    /// keys.
    pub own_keys: BTreeMap<String, (u16, Outcome)>,
    /// Keys; number 0 is "none".
    pub keys: Vec<String>,
    /// Broker names, those of slaves included.
    pub brokers: Vec<String>,
    /// Proxy names.
    pub proxies: Vec<String>,
    /// Producer names.
    pub producers: Vec<String>,
    /// Consumer names; a restarted process has a new id under the same name.
    pub clients: Vec<String>,
    /// Client IDs, allocation strategies and message models.
    pub(super) deployment: Deployment,
    pub(super) replicas: Replicas,
}

/// The schedule topic's id.
pub const SCHEDULE_TOPIC: TopicId = TopicId(0);
/// The timer wheel topic's id.
pub const WHEEL_TOPIC: TopicId = TopicId(1);
/// The topic of half messages.
pub const HALF_TOPIC: TopicId = TopicId(2);
/// The topic of transactions that were checked too often.
pub(crate) const TRANSACTION_CHECK_MAX_TOPIC: TopicId = TopicId(3);
/// Maximum number of topics in a run.
pub(crate) const MAX_TOPICS: usize = 1_000;
/// Maximum number of message groups in a run.
pub(crate) const MAX_SERIES: usize = 20_000;

impl Default for Names {
    fn default() -> Self {
        let system = |name: &str, usage| Topic {
            name: name.to_owned(),
            kind: TopicType::Normal,
            read_queues: 256,
            write_queues: 256,
            most_queues: 256,
            usage,
        };
        Self {
            topics: vec![
                system("SCHEDULE_TOPIC_XXXX", TopicUse::Schedule),
                system("rmq_sys_wheel_timer", TopicUse::Wheel),
                system("RMQ_SYS_TRANS_HALF_TOPIC", TopicUse::Transaction),
                system("TRANS_CHECK_MAX_TIME_TOPIC", TopicUse::Transaction),
            ],
            groups: Vec::new(),
            series: Vec::new(),
            by_name: Derived::default(),
            by_key: BTreeMap::new(),
            message_groups: Vec::new(),
            tags: vec![String::new()],
            tag_hashes: vec![0],
            grpc_clocks: BTreeMap::new(),
            own_subscriptions: BTreeMap::new(),
            own_proxies: BTreeMap::new(),
            own_keys: BTreeMap::new(),
            keys: vec![String::new()],
            brokers: vec!["broker".to_owned()],
            proxies: vec!["proxy".to_owned()],
            producers: Vec::new(),
            clients: Vec::new(),
            deployment: Deployment::default(),
            replicas: Replicas::default(),
        }
    }
}

impl Names {
    /// Sets the wall clock of a gRPC producer from `now_ms` on.
    pub(crate) fn set_grpc_clock(&mut self, producer: ProducerId, now_ms: Ms, ahead_ms: Ms) {
        self.grpc_clocks.entry(producer).or_default().push((now_ms, ahead_ms));
    }

    /// Returns the absolute delivery time of a gRPC producer's delayed message, which the
    /// application computed from its own clock (`MessageBuilder.setDeliveryTimestamp`). None for a
    /// 4.x producer, whose delay counts from the message's arrival at the broker.
    pub(crate) fn delivery_timestamp_ms(&self, message: &Message) -> Option<Ms> {
        let clock =
            self.grpc_clocks.get(&message.producer).filter(|_| message.timer_delay_ms > 0)?;
        let (_, ahead_ms) = clock.iter().rfind(|(since_ms, _)| *since_ms <= message.built_ms)?;
        Some(message.built_ms + ahead_ms + message.timer_delay_ms)
    }

    /// A topic by name.
    pub fn topic(&self, name: &str) -> Option<TopicId> {
        self.topics.iter().position(|t| t.name == name).map(|i| TopicId(i as u16))
    }

    /// A consumer group by name.
    pub fn group(&self, name: &str) -> Option<GroupId> {
        self.groups.iter().position(|g| g.name == name).map(|i| GroupId(i as u16))
    }

    /// A producer by name.
    pub fn producer(&self, name: &str) -> Option<ProducerId> {
        self.producers.iter().position(|p| p == name).map(|i| ProducerId(i as u16))
    }

    /// The latest consumer process of a name.
    pub fn client(&self, name: &str) -> Option<ClientId> {
        self.clients.iter().rposition(|c| c == name).map(|i| ClientId(i as u16))
    }

    /// A broker by name.
    pub fn broker(&self, name: &str) -> Option<BrokerId> {
        self.brokers.iter().position(|b| b == name).map(|i| BrokerId(i as u8))
    }

    /// All masters, in the order in which routes list them.
    pub fn brokers_by_name(&self) -> Vec<BrokerId> {
        let mut brokers: Vec<BrokerId> = self.masters().collect();
        brokers.order_by_key(|broker| &self.brokers[broker.index()]);
        brokers
    }

    /// `%RETRY%group_topic`, if a message was ever copied there.
    pub fn pop_retry_topic(&self, group: GroupId, topic: TopicId) -> Option<TopicId> {
        let usage = TopicUse::PopRetry(group, topic);
        self.topics.iter().position(|t| t.usage == usage).map(|i| TopicId(i as u16))
    }

    /// The group whose dead letters a topic holds.
    pub fn dead_letters_of(&self, topic: TopicId) -> Option<GroupId> {
        match self.topics[topic.index()].usage {
            TopicUse::DeadLetter(group) => Some(group),
            _ => None,
        }
    }

    /// Maps a POP retry topic to its original topic, and any other topic to itself.
    pub(crate) fn normal_topic(&self, topic: TopicId) -> TopicId {
        match self.topics[topic.index()].usage {
            TopicUse::PopRetry(_, of) => of,
            _ => topic,
        }
    }

    /// A proxy by name.
    pub fn proxy(&self, name: &str) -> Option<ProxyId> {
        self.proxies.iter().position(|p| p == name).map(|i| ProxyId(i as u8))
    }

    /// Any party by name; brokers first.
    pub fn party(&self, name: &str) -> Option<Party> {
        self.broker(name)
            .map(Party::Broker)
            .or_else(|| self.client(name).map(Party::Client))
            .or_else(|| self.producer(name).map(Party::Producer))
            .or_else(|| self.proxy(name).map(Party::Proxy))
    }

    /// Name of a party.
    pub fn party_name(&self, party: Party) -> &str {
        match party {
            Party::Broker(id) => &self.brokers[id.index()],
            Party::Client(id) => &self.clients[id.index()],
            Party::Producer(id) => &self.producers[id.index()],
            Party::Proxy(id) => &self.proxies[id.index()],
        }
    }

    /// A series by its short name.
    pub fn series(&self, name: &str) -> Option<SeriesId> {
        let is_it = |series: &MessageGroup| {
            work::step();
            series.name == name
        };
        // `series` is public, so a caller may have added entries that are not indexed.
        if self.by_name.len() != self.series.len() {
            return self.series.iter().position(is_it).map(|i| SeriesId(i as u16));
        }
        self.by_name.get(name).copied()
    }

    /// Returns a series by its short name, creating it with the name as its key if needed.
    pub(crate) fn series_or_new(&mut self, name: &str) -> SeriesId {
        self.series(name).unwrap_or_else(|| self.add_series(name, Some(name)))
    }

    /// Declares or redeclares a series.
    pub(crate) fn add_series(&mut self, name: &str, key: Option<&str>) -> SeriesId {
        let group = MessageGroup {
            name: name.to_owned(),
            key: key.map(str::to_owned),
            hash: key.map_or(0, java_hash),
        };
        let id = match self.series(name) {
            Some(id) if self.series[id.index()] == group => id,
            Some(id) => {
                // The key has changed, so rebuild the key index.
                self.series[id.index()] = group;
                self.by_key.clear();
                self.message_groups.clear();
                id
            }
            None => {
                let id = SeriesId(self.series.len() as u16);
                self.series.push(group);
                self.by_name.insert(name.to_owned(), id);
                id
            }
        };
        self.index_keys();
        id
    }

    /// Resolves the message group of each series not yet indexed.
    fn index_keys(&mut self) {
        for (index, series) in self.series.iter().enumerate().skip(self.message_groups.len()) {
            let key = series.key.as_ref().filter(|key| !key.is_empty());
            let id = SeriesId(index as u16);
            let first = key.map(|key| *self.by_key.entry(key.clone()).or_insert(id));
            self.message_groups.push(first);
        }
    }

    /// The message group of a series, by the first series that had its key; None when its messages
    /// have none.
    pub fn message_group(&self, series: SeriesId) -> Option<SeriesId> {
        self.message_groups.get(series.index()).copied().flatten()
    }

    /// Returns the ordering group of a series: its message group, or the series itself if it has
    /// none.
    pub fn order_of(&self, series: SeriesId) -> SeriesId {
        self.message_group(series).unwrap_or(series)
    }

    /// Interns a tag and returns its number.
    pub(crate) fn tag(&mut self, name: Option<&str>) -> u16 {
        let number = intern(&mut self.tags, name);
        for tag in &self.tags[self.tag_hashes.len()..] {
            self.tag_hashes.push(i64::from(java_hash(tag)));
        }
        number
    }

    /// Number of a tag that is known.
    pub fn known_tag(&self, name: &str) -> Option<u16> {
        self.tags.iter().position(|tag| tag == name).map(|number| number as u16)
    }

    /// Hash of a tag by its number; the index of the store keeps only this.
    pub(crate) fn tag_hash(&self, tag: u16) -> i64 {
        self.tag_hashes.get(usize::from(tag)).copied().unwrap_or(0)
    }

    /// Interns a key and returns its number.
    pub(crate) fn key(&mut self, name: Option<&str>) -> u16 {
        intern(&mut self.keys, name)
    }

    /// Number of queues that may be written, over all brokers.
    pub fn write_queue_count(&self, topic: TopicId) -> usize {
        usize::from(self.topics[topic.index()].write_queues) * self.master_count()
    }

    /// Queues of a topic that may be read, sorted.
    pub fn read_queues(&self, topic: TopicId) -> Vec<MessageQueue> {
        let ids = 0..self.topics[topic.index()].read_queues;
        let of = |broker| ids.clone().map(move |id| MessageQueue { topic, broker, id });
        self.masters().flat_map(of).collect()
    }
}

fn intern(table: &mut Vec<String>, name: Option<&str>) -> u16 {
    let Some(name) = name else { return 0 };
    let index = table.iter().position(|t| t == name).unwrap_or_else(|| {
        table.push(name.to_owned());
        table.len() - 1
    });
    index as u16
}
