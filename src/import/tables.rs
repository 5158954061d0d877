//! The broker's JSON tables, routes, `rmq-proxy.json`, and the configurations that `mqadmin` prints.
//! Each object is recognised by its own fields.

use crate::Status;
use crate::client_settings::switch;
use crate::objects::{Field, Object, objects};
use crate::reader::{Name, Reader};
use crate::report::{At, excerpt};
use crate::setting::{Quantity, Setting};
use crate::system::Owner;

const SYSTEM_TOPICS: [&str; 7] = [
    "TBW102",
    "SCHEDULE_TOPIC_XXXX",
    "BenchmarkTest",
    "SELF_TEST_TOPIC",
    "OFFSET_MOVED_EVENT",
    "TRANS_CHECK_MAX_TIME_TOPIC",
    "CHECKPOINT_TOPIC",
];
const SYSTEM_GROUPS: [&str; 5] =
    ["TOOLS_CONSUMER", "FILTERSRV_CONSUMER", "SELF_TEST_C_GROUP", "CID_ONS", "CID_RMQ_SYS_"];

/// The proxy's keys that are constants of the model, with the same names.
const PROXY_CONSTANTS: [&str; 14] = [
    "enableTopicMessageTypeCheck",
    "defaultInvisibleTimeMills",
    "renewAheadTimeMillis",
    "renewMaxTimeMillis",
    "maxRenewRetryTimes",
    "invisibleTimeMillisWhenClear",
    "maxDelayTimeMills",
    "maxMessageGroupSize",
    "grpcClientProducerMaxAttempts",
    "grpcClientConsumerMinLongPollingTimeoutMillis",
    "grpcClientConsumerMaxLongPollingTimeoutMillis",
    "topicRouteServiceCacheRefreshSeconds",
    "topicRouteServiceCacheExpiredSeconds",
    "minInvisibleTimeMillsForRecv",
];

/// `topics` are the topics that `mqadmin` commands name, with their lines.
pub(crate) fn read(input: usize, text: &str, topics: &[(At, Name)], reader: &mut Reader<'_>) {
    let all = objects(input, text);
    let mut hidden = 0;
    for object in &all {
        let parent = object.parent.map_or("", |parent| &all[parent].key);
        let has = |key| object.get(key).is_some();
        let children = object.children.iter().map(|child| &all[*child]);
        let is_kept = if has("topicName") && has("readQueueNums") {
            topic(object, children, parent == "topicConfigTable", reader)
        } else if has("groupName")
            && ["consumeEnable", "retryMaxTimes", "retryQueueNums"].into_iter().any(has)
        {
            group(object, &all, reader)
        } else if parent == "offsetTable" && object.key.contains('@') {
            offsets(object, reader)
        } else if parent == "queueDatas" && has("readQueueNums") {
            let named = topics.partition_point(|(at, _)| at.line <= object.at.line).checked_sub(1);
            route(object, named.map(|index| &topics[index]), reader)
        } else if ["proxyMode", "rocketMQClusterName"]
            .iter()
            .chain(&PROXY_CONSTANTS)
            .any(|key| object.get(key).is_some_and(|field| field.is_quoted))
        {
            proxy(object, reader)
        } else {
            continue;
        };
        hidden += usize::from(!is_kept);
        if !object.is_closed {
            reader.missing(object.at, reader.text.cut_off());
        }
    }
    if hidden > 0 {
        reader.note(
            Status::NotModelled,
            Some(At::whole(input)),
            reader.text.system_entries(hidden),
        );
    }
}

/// Stores a topic's read or write queue count.
pub(crate) fn queues(topic: usize, side: Quantity, count: &str, at: At, reader: &mut Reader<'_>) {
    match count.parse::<i64>() {
        Ok(count @ 1..=1_024) => reader.set(Owner::Topic(topic), Setting::Number(side, count), at),
        _ => reader.unusable(Setting::Number(side, 0).key(), count, at),
    }
}

/// Stores a topic's `message.type`.
pub(crate) fn topic_type(topic: usize, kind: &str, at: At, reader: &mut Reader<'_>) {
    reader.system.has_5x = true;
    match ["NORMAL", "FIFO", "DELAY", "TRANSACTION", "MIXED"]
        .into_iter()
        .find(|known| *known == kind)
    {
        Some(kind) => reader.set(Owner::Topic(topic), Setting::TopicType(kind), at),
        None => reader.left_out(at, reader.text.value_not_modelled("message.type", &excerpt(kind))),
    }
}

/// Reports a permission. Only reading and writing together are modelled.
pub(crate) fn permission(perm: &str, at: At, reader: &mut Reader<'_>) {
    if ["6", "7", "RW-", "RWX"].contains(&perm) {
        reader.read(Owner::Run, &format!("perm {perm}"), at);
    } else {
        reader.left_out(at, reader.text.value_not_modelled("perm", &excerpt(perm)));
    }
}

fn queue_fields(object: &Object, topic: usize, reader: &mut Reader<'_>) {
    for (key, side) in
        [("readQueueNums", Quantity::ReadQueues), ("writeQueueNums", Quantity::WriteQueues)]
    {
        if let Some(field) = object.get(key) {
            queues(topic, side, &field.value, field.at, reader);
        }
    }
    object.get("perm").into_iter().for_each(|field| permission(&field.value, field.at, reader));
}

/// Reads a topic's configuration. Returns false for one of RocketMQ's own.
fn topic<'a>(
    object: &Object,
    mut children: impl Iterator<Item = &'a Object>,
    is_in_table: bool,
    reader: &mut Reader<'_>,
) -> bool {
    let Some(Field { value: name, at, .. }) = object.get("topicName") else { return true };
    // The name of a POP retry topic, `%RETRY%group_topic`, cannot be split reliably.
    let is_pop = |group: &str| {
        group.contains('+')
            || reader.system.topics.iter().any(|topic| group.ends_with(&format!("_{}", topic.name)))
    };
    if let Some(group) = ["%RETRY%", "%DLQ%"].iter().find_map(|prefix| name.strip_prefix(prefix)) {
        return !is_pop(group)
            && !is_system_group(group)
            && reader.group(Name::given(group), *at).is_some();
    }
    // The topics that are named after the cluster and the broker can be inherited from.
    let is_system = SYSTEM_TOPICS.contains(&&**name)
        || name.to_ascii_lowercase().starts_with("rmq_sys_")
        || name.ends_with("_REPLY_TOPIC")
        || object.get("perm").is_some_and(|perm| perm.value == "7" || perm.value == "1");
    if is_in_table && is_system {
        return false;
    }
    let Some(topic) = reader.topic(Name::given(name), *at) else { return true };
    queue_fields(object, topic, reader);
    let attributes = children.find(|child| child.key == "attributes");
    reader.system.has_4x |= attributes.is_none() && object.is_closed;
    if let Some(kind) = attributes.and_then(|attributes| attributes.get("message.type")) {
        topic_type(topic, &kind.value, kind.at, reader);
    } else if let Some(attributes) = attributes.filter(|attributes| attributes.is_closed) {
        // Source: `TopicConfig.getTopicMessageType`.
        reader.set(Owner::Topic(topic), Setting::TopicType("NORMAL"), attributes.at);
    }
    if let Some(order) = object.get("order").filter(|order| order.value == "true") {
        reader.left_out(order.at, reader.text.order_flag());
    }
    true
}

fn is_system_group(name: &str) -> bool {
    SYSTEM_GROUPS.iter().any(|prefix| name.starts_with(prefix))
}

/// Stores a setting that a consumer group has on the broker.
pub(crate) fn group_setting(group: usize, key: &str, value: &str, at: At, reader: &mut Reader<'_>) {
    let setting = match (key, switch(value), value.parse()) {
        ("consumeEnable", Some(true), _) => {
            return reader.read(Owner::Group(group), "consumeEnable", at);
        }
        ("consumeEnable", Some(false), _) => {
            return reader.left_out(at, reader.text.value_not_modelled(key, "false"));
        }
        ("retryMaxTimes", _, Ok(-1)) => {
            reader.system.groups[group].no_attempts = Some(at);
            reader.constant(key, value, at);
            return reader.note(Status::Read, Some(at), reader.text.no_attempts());
        }
        ("retryMaxTimes", _, Ok(count)) => {
            reader.system.groups[group].no_attempts = None;
            Setting::Number(Quantity::RetryMaxTimes, count)
        }
        ("retryQueueNums", _, Ok(count)) => Setting::Number(Quantity::RetryQueues, count),
        // `Boolean.parseBoolean` knows no other word for true.
        ("consumeMessageOrderly", Some(is_on), _)
            if is_on == value.eq_ignore_ascii_case("true") =>
        {
            reader.system.has_5x = true;
            Setting::Ordered(is_on)
        }
        _ => return reader.unusable(key, value, at),
    };
    reader.set(Owner::Group(group), setting, at);
}

fn group(object: &Object, all: &[Object], reader: &mut Reader<'_>) -> bool {
    let Some(name) = object.get("groupName").filter(|name| !is_system_group(&name.value)) else {
        return false;
    };
    let Some(group) = reader.group(Name::given(&name.value), name.at) else { return true };
    reader.system.has_4x |= object.is_closed && object.get("consumeMessageOrderly").is_none();
    for key in ["consumeEnable", "consumeMessageOrderly", "retryMaxTimes", "retryQueueNums"] {
        object
            .get(key)
            .into_iter()
            .for_each(|field| group_setting(group, key, &field.value, field.at, reader));
    }
    let child = |of: &Object, key: &str| {
        of.children.iter().map(|index| &all[*index]).find(|child| child.key == key)
    };
    let Some(policy) = child(object, "groupRetryPolicy") else { return true };
    let number = |field: &Field| field.value.parse::<i64>().ok();
    let setting = if policy.get("type").is_some_and(|kind| kind.value == "EXPONENTIAL") {
        let own = child(policy, "exponentialRetryPolicy");
        let [initial_ms, max_ms, multiplier] =
            ["initial", "max", "multiplier"].map(|key| number(own?.get(key)?));
        Setting::Backoff { initial_ms, max_ms, multiplier }
    } else {
        let next = child(policy, "customizedRetryPolicy").and_then(|own| child(own, "next"));
        let Some(next) = next.filter(|next| !next.fields.is_empty()) else {
            // Without its own waits, this is the default policy.
            reader.read(Owner::Group(group), "retry-policy customized", policy.at);
            return true;
        };
        Setting::RetryWaits(next.fields.iter().filter_map(number).take(64).collect())
    };
    reader.set(Owner::Group(group), setting, policy.at);
    true
}

/// Reads the offsets of `topic@group`.
fn offsets(object: &Object, reader: &mut Reader<'_>) -> bool {
    let (topic, group) = object.key.split_once('@').unwrap_or_default();
    if topic.starts_with('%')
        || topic.to_ascii_lowercase().starts_with("rmq_sys_")
        || is_system_group(group)
    {
        return false;
    }
    let index = reader.topic(Name::given(topic), object.at);
    let Some((index, owner)) = index.zip(reader.group(Name::given(group), object.at)) else {
        return true;
    };
    reader.consumes(owner, index, object.at);
    let offsets =
        object.fields.iter().take(8).map(|field| format!("q{} {}", field.key, field.value));
    reader.left_out(
        object.at,
        reader.text.offsets(
            &excerpt(group),
            &excerpt(topic),
            &excerpt(&offsets.collect::<Vec<_>>().join(", ")),
        ),
    );
    true
}

fn route(object: &Object, named: Option<&(At, Name)>, reader: &mut Reader<'_>) -> bool {
    object.get("brokerName").into_iter().for_each(|name| reader.broker(&name.value, name.at));
    reader.system.has_4x |= object.get("topicSynFlag").is_some();
    let topic = match named {
        Some((at, name)) => reader.topic(name.clone(), *at),
        None => reader.topic(Name::unknown_at(At::whole(object.at.input)), object.at),
    };
    topic.into_iter().for_each(|topic| queue_fields(object, topic, reader));
    true
}

fn proxy(object: &Object, reader: &mut Reader<'_>) -> bool {
    reader.system.has_5x = true;
    let mut others = 0;
    for Field { key, value, at, .. } in &object.fields {
        let is = |name: &str| name.eq_ignore_ascii_case(key);
        match PROXY_CONSTANTS.into_iter().find(|name| is(name)) {
            Some(name) if name.ends_with("Seconds") => {
                reader.constant(name, &format!("{value}s"), *at)
            }
            Some(name) => reader.constant(name, value, *at),
            None if is("grpcClientConsumerLongPollingBatchSize") => {
                reader.constant("receiveBatchSize", value, *at)
            }
            None if is("proxyMode") && value.eq_ignore_ascii_case("local") => {
                reader.constant("proxyMode LOCAL", "true", *at)
            }
            None if is("proxyMode") => reader.read(Owner::Run, "proxyMode CLUSTER", *at),
            None => others += 1,
        }
    }
    reader.left_out(object.at, reader.text.key_count(object.fields.len(), others));
    true
}
