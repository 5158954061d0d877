//! The code of a producer.

use std::collections::BTreeSet;

use lockstep_sim::base::ids::ProducerId;
use lockstep_sim::protocol::command::{Command, MessageSpec, Selector, SendMode};
use lockstep_sim::runtime::names::TopicUse;

use super::java::{self, literal, GRPC_SETUP};
use super::setting::Setting;
use super::{Call, Line, Listing, Source};

const CLASS: &str = "OrderProducer";

const CALLBACK: &str = "\
SendCallback callback = new SendCallback() {
  @Override public void onSuccess(SendResult result) {}
  @Override public void onException(Throwable error) { error.printStackTrace(); }
};";

/// The properties that any of a producer's messages has.
#[derive(Clone, Copy, Default)]
pub(super) struct Messages {
    pub has_group: bool,
    pub has_tag: bool,
    pub has_level: bool,
    pub has_delivery_time: bool,
}

impl Messages {
    /// Returns the parameters of the method that sends one.
    fn parameters(self) -> String {
        let all = [
            ("String orderId", true),
            ("byte[] body", true),
            ("String tag", self.has_tag),
            ("int level", self.has_level),
            ("long deliverAt", self.has_delivery_time),
        ];
        let used: Vec<&str> =
            all.into_iter().filter(|(_, is_used)| *is_used).map(|(name, _)| name).collect();
        used.join(", ")
    }
}

pub(super) fn listing(source: Source<'_>, id: ProducerId) -> Listing {
    let shared = &source.world.shared;
    let producer = &source.world.producers[id.index()];
    let name = &shared.names.producers[id.index()];
    let (topic, mut messages) = sends(source, id);
    let topic = literal(&topic);
    // The gRPC client has no delay levels.
    if producer.is_grpc(shared) {
        messages.has_delivery_time |= std::mem::take(&mut messages.has_level);
    }
    let signature = format!("void send({}) throws Exception", messages.parameters());
    let threads = threads_comment(source, name).filter(|_| producer.threads.len() > 1);

    if producer.is_grpc(shared) {
        let mut lines = Vec::from_iter(threads);
        lines.extend(grpc_send(&topic, messages, producer.mode));
        let build = format!("producer = provider.newProducerBuilder()\n  .setClientConfiguration(config).setTopics({topic}).build();");
        let (provider, config) = GRPC_SETUP.split_once('\n').unwrap_or_default();
        let members = [
            format!("final {provider}\nfinal Producer producer;"),
            java::method(&format!("{CLASS}(String proxy) throws Exception"), &[config, &build]),
            java::method(&signature, &[&java::text(&lines)]),
            java::method("void stop() throws Exception", &["producer.close();"]),
        ];
        let imports = java::imports(&["client.apis.*", "client.apis.producer.Producer"]);
        return Listing { file: java::file(None, &imports, CLASS, &members), lines, is_grpc: true };
    }

    let timeout = source.constant("sendMsgTimeout").map(|ms| Setting::SendTimeout(ms).java());
    let timeout = timeout.unwrap_or_default();
    let mut send = Vec::from_iter(threads);
    send.extend(classic_message(&topic, messages, shared.model.version.0 >= 5));
    send.extend(classic_send(producer.selector, producer.mode));

    let create = format!(
        "producer = new DefaultMQProducer({});\nproducer.setNamesrvAddr(nameServer);",
        literal(name)
    );
    let mut members = vec![
        "final DefaultMQProducer producer;".to_owned(),
        java::method(
            &format!("{CLASS}(String nameServer) throws Exception"),
            &[&create, &timeout, "producer.start();"],
        ),
        java::method(&signature, &[&java::text(&send)]),
        java::method("void stop()", &["producer.shutdown();"]),
    ];
    if producer.mode == SendMode::Async {
        members.insert(1, format!("final {CALLBACK}"));
    }

    let imports = java::imports(&[
        "client.producer.*",
        "client.producer.selector.*",
        "common.message.Message",
    ]);
    let file = java::file(Some(shared.model.version), &imports, CLASS, &members);
    Listing { lines: java::lines(&timeout).chain(send).collect(), file, is_grpc: false }
}

/// Says how many threads send, because nothing in the code shows that.
fn threads_comment(source: Source<'_>, name: &str) -> Option<Line> {
    let threads = source.commands().filter_map(|command| match command {
        Command::Send { producer, thread, .. } if producer == name => Some(thread),
        _ => None,
    });

    match threads.collect::<BTreeSet<_>>().len() {
        0 => None,
        1 => Some("// Only one thread may send each key.".into()),
        count => Some(format!("// {count} threads run this, independently.").into()),
    }
}

/// Returns the topic of a producer's first send, and the properties of all its messages.
fn sends(source: Source<'_>, id: ProducerId) -> (String, Messages) {
    let names = &source.world.shared.names;
    let name = &names.producers[id.index()];
    let has_key = |message: &MessageSpec| {
        names.series(&message.label.series).is_none_or(|id| names.series[id.index()].key.is_some())
    };

    let mut first_topic = None;
    let mut all = Messages::default();
    for command in source.commands() {
        let (topic, messages, has_groups) = match command {
            Command::Send { producer, topic, messages, .. } if producer == name => {
                (topic, &messages[..], false)
            }
            Command::SendLoad { producer, topic, load } if producer == name => {
                (topic, &[][..], load.groups > 0)
            }
            _ => continue,
        };
        first_topic.get_or_insert(topic.as_deref());
        all.has_group |= has_groups || messages.iter().any(has_key);
        all.has_tag |= messages.iter().any(|one| one.tag.is_some());
        all.has_level |= messages.iter().any(|one| one.delay_level > 0);
        all.has_delivery_time |= messages.iter().any(|one| one.timer_delay_ms > 0);
    }
    all.has_group |= first_topic.is_none();

    let own = source.world.producers[id.index()].topic.map(|topic| &names.topics[topic.index()]);
    let default = own.or(names.topics.iter().find(|topic| topic.usage == TopicUse::User));
    let topic = first_topic.flatten().or(default.map(|topic| topic.name.as_str()));
    (topic.unwrap_or_default().to_owned(), all)
}

fn classic_message(topic: &str, messages: Messages, has_timers: bool) -> Vec<Line> {
    let mut lines = vec![Line::from(format!("var msg = new Message({topic}, body);"))];
    if messages.has_tag {
        lines.push("msg.setTags(tag);".into());
    }
    if messages.has_level {
        lines.push(DELAY_LEVEL.into());
    }

    // A 4.x client has no setter for the property.
    if messages.has_delivery_time && has_timers {
        lines.extend(java::lines("if (deliverAt > 0)\n  msg.setDeliverTimeMs(deliverAt);"));
    } else if messages.has_delivery_time {
        lines.extend(java::lines(
            "if (deliverAt > 0) msg.putUserProperty(\n  \"TIMER_DELIVER_MS\", \"\" + deliverAt);",
        ));
    }
    lines
}

pub(super) const DELAY_LEVEL: &str = "if (level > 0) msg.setDelayTimeLevel(level);";

/// Returns the send of the 4.x client, with its queue selector.
pub(super) fn classic_send(selector: Selector, mode: SendMode) -> Vec<Line> {
    let callback = if mode == SendMode::Async { ", callback" } else { "" };
    let (start, index) = match selector {
        Selector::RoundRobin => {
            return vec![Line::with_call(format!("producer.send(msg{callback});"), Call::Send)]
        }
        Selector::Hash | Selector::MessageGroup => ("producer.send(msg,", None),
        Selector::AbsHash => {
            (WITH_LAMBDA, Some("Math.abs(key.hashCode())\n    % queues.size()".to_owned()))
        }
        Selector::Modulo => {
            (WITH_LAMBDA, Some("Integer.parseInt((String) key)\n    % queues.size()".to_owned()))
        }
        Selector::Queue(id) => (WITH_LAMBDA, Some(id.to_string())),
    };

    let selection = index.map_or("new SelectMessageQueueByHash()".to_owned(), |index| {
        format!("queues.get({index})")
    });
    let line_break = if mode == SendMode::Async { "\n  " } else { " " };
    let rest = format!("  {selection},{line_break}orderId{callback});");
    [Line::with_call(start, Call::Send)].into_iter().chain(java::lines(&rest)).collect()
}

const WITH_LAMBDA: &str = "producer.send(msg, (queues, m, key) ->";

/// Returns the message and the send of the gRPC client.
pub(super) fn grpc_send(topic: &str, messages: Messages, mode: SendMode) -> Vec<Line> {
    let mut lines = vec![
        Line::from("var builder = provider.newMessageBuilder()"),
        format!("  .setTopic({topic}).setBody(body)").into(),
    ];
    if messages.has_tag {
        lines.push("  .setTag(tag)".into());
    }
    if messages.has_group {
        lines.push("  .setMessageGroup(orderId)".into());
    }
    if let Some(last) = lines.last_mut() {
        last.text.push(';');
    }

    if messages.has_delivery_time {
        lines.extend(java::lines("if (deliverAt > 0)\n  builder.setDeliveryTimestamp(deliverAt);"));
    }
    let method = if mode == SendMode::Async { "sendAsync" } else { "send" };
    lines.push(Line::with_call(format!("producer.{method}(builder.build());"), Call::Send));
    lines
}
