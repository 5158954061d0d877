//! Grammar of declarations: topics, series, consumer groups, producers, consumers and the network.

use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::{GroupSetting, Selector, SendMode};
use lockstep_sim::protocol::pop::PopSetting;
use lockstep_sim::rules::message_type::TopicType;

use super::consumers::consumer;
use super::options::{producer_settings, settings};
use super::{Make, Section, form};
use crate::syntax::action::{Action, ProducerOptions, QueueCounts, Reads};
use crate::syntax::captures::Captures;
use crate::syntax::span::Spanned;

/// Declarations. They take effect at time 0 unless prefixed with `at <time>`.
pub(super) const DECLARATIONS: Section = Section {
    name: "declarations",
    title: "Declarations",
    intro: "Declarations take effect at time 0 unless prefixed with `at` and a time. A name is a word or a quoted string.",
    forms: &[
        form(
            "topic <new-topic> [<type>] {queue-counts}",
            "Declares a topic and its queues. From 5.1.4, a real broker creates a MIXED topic only with enableMixedMessageType=true, which the simulation assumes.",
            "NORMAL, 4 queues",
            "topic orders FIFO 4 queues",
            Make::Action(topic),
        ),
        form(
            "series <series> (message-group <word:key> | without message-group)",
            "Declares a message series (the A in A1, A2) and the message group (sharding key) whose hash selects the queue, or that the series has no message group.",
            "the series name is used as the message group",
            "series A message-group order-1007",
            Make::Action(|c| {
                Some(Action::Series { series: c.name("series")?, key: c.text("key") })
            }),
        ),
        form(
            "group <new-group> reads (nothing | <topic> [tagged <word:tag> [or <word:tag>]*] [and <topic> [tagged <word:tag> [or <word:tag>]*]]*) (orderly | concurrent | fifo) {group}",
            "Declares a consumer group, its subscriptions and the listener that its 4.x consumers register (MessageListenerOrderly or MessageListenerConcurrently). `fifo` is `orderly` with `consume-message-orderly on`, so that gRPC consumers also receive messages in order.",
            "all tags; default settings",
            "group billing reads orders tagged paid or shipped orderly, handles in 400ms",
            Make::Action(group),
        ),
        form(
            "producer <new-producer> {producer sdk}",
            "Declares a producer.",
            "to the only topic, selects by message-group, sync, one thread",
            "producer p1 to orders, selects by hash",
            Make::Action(producer),
        ),
        form(
            "consumer <new-consumer> in <group> [push | grpc push | simple [by hand | in a loop]] {consumer}",
            "Starts a consumer in a consumer group. `push`: the 4.x push consumer. `grpc push`: the 5.x PushConsumer. `simple`: a 5.x SimpleConsumer, either controlled by scenario statements (`by hand`) or receiving, processing and acknowledging continuously (`in a loop`).",
            "push; simple by hand; the consumer group's thread count",
            "consumer c1 in billing push 2 threads",
            Make::Action(consumer),
        ),
        form(
            "add broker <new-broker>",
            "Adds a broker that hosts all topics. The first broker is named `broker`. Routes list brokers in name order.",
            "",
            "add broker b2",
            Make::Action(|c| Some(Action::AddBroker { name: c.name("new-broker")? })),
        ),
        form(
            "add slave <new-broker> of <broker> [[,] lag <duration>]",
            "Adds a slave, which copies its master's messages and consumer offsets. It has a name of its own here, but its master's brokerName in RocketMQ. `lag`: the time until a stored message is transferred. The settings for replication are listed with the model constants.",
            "no lag",
            "add slave s1 of broker, lag 2s",
            Make::Action(super::properties::slave),
        ),
        form(
            "add proxy <new-proxy>",
            "Adds a proxy. The first proxy is named `proxy`.",
            "",
            "add proxy proxy-2",
            Make::Action(|c| Some(Action::AddProxy { name: c.name("new-proxy")? })),
        ),
        form(
            "order-conf of <topic> (is <word:conf> | removed)",
            "Sets or removes the topic's orderTopicConf on the NameServer. Producers build their queue list from it, even if the listed brokers are down. A real NameServer serves it only with orderMessageEnable=true, which the simulation assumes.",
            "none",
            "order-conf of orders is broker:4",
            Make::Action(|c| {
                Some(Action::OrderConf { topic: c.name("topic")?, conf: c.text("conf") })
            }),
        ),
        form(
            "latency [from <party:from>] [to <party:to>] <duration>",
            "Sets the one-way network latency from a node, to a node, or between all nodes if none is specified.",
            "0",
            "latency from c1 to broker 5ms",
            Make::Action(|c| {
                Some(Action::Latency {
                    from: c.name("from"),
                    to: c.name("to"),
                    ms: c.ms("duration")?,
                })
            }),
        ),
        form(
            "delay-levels <words>",
            "Sets the broker's delay levels (messageDelayLevel). A change during the run takes effect when the broker restarts. Use quotes to preserve whitespace.",
            "1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h",
            "delay-levels 1s 5s 10s 30s 45m",
            Make::Action(|c| Some(Action::DelayLevels { table: c.text("words")? })),
        ),
    ],
};

fn topic(c: &Captures) -> Option<Action> {
    let kind = match c.text("type").as_deref() {
        Some("FIFO") => TopicType::Fifo,
        Some("DELAY") => TopicType::Delay,
        Some("TRANSACTION") => TopicType::Transaction,
        Some("MIXED") => TopicType::Mixed,
        _ => TopicType::Normal,
    };
    Some(Action::Topic { name: c.name("new-topic")?, kind, queues: queue_counts(c) })
}

/// Returns the queue counts given in a statement.
pub(super) fn queue_counts(c: &Captures) -> QueueCounts {
    let both: Option<u16> = c.number("both");
    QueueCounts { read: c.number("read-queues").or(both), write: c.number("write-queues").or(both) }
}

/// Returns the subscriptions (topics and tags) given in a statement.
pub(super) fn reads(c: &Captures) -> Option<Vec<Reads>> {
    let mut reads: Vec<Reads> = Vec::new();
    for cap in &c.list {
        match cap.name {
            "topic" => reads.push(Reads { topic: cap.name()?, tags: Vec::new() }),
            "tag" => reads.last_mut()?.tags.push(cap.name()?.value),
            _ => {}
        }
    }
    Some(reads)
}

fn group(c: &Captures) -> Option<Action> {
    let fifo = c.list.iter().find(|cap| cap.literal && cap.name == "fifo");
    let listener = match c.has("concurrent") {
        true => ListenerKind::Concurrent,
        false => ListenerKind::Orderly,
    };
    let in_order = GroupSetting::Pop(PopSetting::Orderly(true));
    let first = fifo.map(|cap| Spanned { value: in_order, span: cap.span });
    let name = c.name("new-group")?;
    Some(Action::Group {
        properties: super::properties::options(c, &name),
        name,
        reads: reads(c)?,
        listener,
        settings: first.into_iter().chain(settings(c)).collect(),
    })
}

fn producer(c: &Captures) -> Option<Action> {
    let selector = match (c.number("queue-id"), &c.list) {
        (Some(id), _) => Selector::Queue(id),
        _ if c.has("hash") => Selector::Hash,
        _ if c.has("abs-hash") => Selector::AbsHash,
        _ if c.has("modulo") => Selector::Modulo,
        _ if c.has("round-robin") => Selector::RoundRobin,
        _ => Selector::MessageGroup,
    };
    let options = ProducerOptions {
        topic: c.name("topic"),
        selector,
        mode: if c.has("async") { SendMode::Async } else { SendMode::Sync },
        threads: c.number("senders").unwrap_or(1),
        proxy: c.name("proxy"),
        settings: producer_settings(c),
    };
    Some(Action::Producer { name: c.name("new-producer")?, options })
}
