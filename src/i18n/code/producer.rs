//! The code of a producer.

use std::collections::BTreeSet;

use lockstep_sim::base::ids::ProducerId;
use lockstep_sim::nodes::producer::Producer;
use lockstep_sim::protocol::command::{Command, Selector, SendMode};

use super::java::{self, GRPC_CONFIGURATION, GRPC_PROVIDER, literal};
pub(super) use super::sends::Messages;
use super::sends::{self, SendMethod};
use super::setting::Setting;
use super::{Call, Line, Listing, Source};

const CLASS: &str = "OrderProducer";

const CALLBACK: &str = r#"private final SendCallback callback = new SendCallback() {
  @Override public void onSuccess(SendResult result) {}
  @Override public void onException(Throwable e) { LOG.log(ERROR, "Failed to send", e); }
};"#;

const LOG_ASYNC_FAILURE: &str = r#"  .whenComplete((receipt, e) -> {
    if (e != null)
      LOG.log(ERROR, "Failed to send", e);
  });"#;

pub(super) const DELAY_LEVEL: &str = "if (level > 0) msg.setDelayTimeLevel(level);";

pub(super) fn listing(source: Source<'_>, id: ProducerId) -> Listing {
    let shared = &source.world.shared;
    let name = &shared.names.producers[id.index()];
    let producer = &source.world.producers[id.index()];

    let sender = Sender { source, producer, name, methods: sends::methods(source, id) };
    if producer.is_grpc(shared) { sender.grpc() } else { sender.classic() }
}

struct Sender<'a> {
    source: Source<'a>,
    producer: &'a Producer,
    name: &'a str,
    methods: Vec<SendMethod>,
}

impl Sender<'_> {
    fn grpc(&self) -> Listing {
        let topics: BTreeSet<String> =
            self.methods.iter().map(|method| literal(&method.kind.topic)).collect();
        let build = format!(
            "producer = provider.newProducerBuilder()\n  \
             .setClientConfiguration(config).setTopics({}).build();",
            Vec::from_iter(topics).join(", ")
        );
        let constructor = format!("{CLASS}(String proxy) throws ClientException");

        let mut members = vec![
            format!("private final {GRPC_PROVIDER}\nprivate final Producer producer;"),
            java::method(&constructor, &[GRPC_CONFIGURATION, &build]),
        ];
        let mut lines = Vec::new();
        for method in &self.methods {
            let body = grpc_send(&literal(&method.kind.topic), method.messages, self.producer.mode);
            let signature = format!("void {} throws ClientException", self.head(method));
            members.push(self.declaration(&signature, &body));
            lines.extend(self.shown(method, body));
        }
        members.push(java::method("void stop() throws IOException", &["producer.close();"]));

        let mut imports = vec!["java.io.IOException".to_owned()];
        imports.extend(java::imports(&["client.apis.*", "client.apis.producer.Producer"]));
        let lines = self.threads_comment().into_iter().chain(lines).collect();
        Listing { lines, file: java::file(None, &imports, CLASS, &members), is_grpc: true }
    }

    fn classic(&self) -> Listing {
        let version = self.source.version();
        let timeout = self.source.constant("sendMsgTimeout");
        let timeout = timeout.map(|ms| Setting::SendTimeout(ms).java()).unwrap_or_default();
        let create = format!(
            "producer = new DefaultMQProducer({});\nproducer.setNamesrvAddr(nameServer);",
            literal(self.name)
        );
        let constructor = format!("{CLASS}(String nameServer) throws MQClientException");
        let is_async = self.producer.mode == SendMode::Async;

        let mut members = vec!["private final DefaultMQProducer producer;".to_owned()];
        if is_async {
            members.push(CALLBACK.to_owned());
        }
        members.push(java::method(&constructor, &[&create, &timeout, "producer.start();"]));

        let mut lines: Vec<Line> = java::lines(&timeout).chain(self.threads_comment()).collect();
        for method in &self.methods {
            let body = self.classic_body(method);
            let result = if is_async { "void" } else { "SendResult" };
            let signature = format!("{result} {} throws Exception", self.head(method));
            members.push(self.declaration(&signature, &body));
            lines.extend(self.shown(method, body));
        }

        let stop = java::method("void stop()", &["producer.shutdown();"]);
        let comment = if is_async { "// Does not wait for pending callbacks.\n" } else { "" };
        members.push(format!("{comment}{stop}"));

        let imports = java::imports(&[
            "client.exception.MQClientException",
            "client.producer.*",
            "client.producer.selector.SelectMessageQueueByHash",
            "common.message.Message",
        ]);
        let file = java::file(Some(version), &imports, CLASS, &members);
        Listing { lines, file, is_grpc: false }
    }

    fn classic_body(&self, method: &SendMethod) -> Vec<Line> {
        let Producer { selector, mode, .. } = *self.producer;
        let selector = if method.messages.has_group { selector } else { Selector::RoundRobin };
        let send = classic_send(selector, mode);

        let has_timers = self.source.version().0 >= 5;
        let mut body = classic_message(&literal(&method.kind.topic), method.messages, has_timers);
        body.extend(if mode == SendMode::Sync { java::returning(send) } else { send });
        body
    }

    /// Returns the name and the parameters of a method.
    fn head(&self, SendMethod { name, messages, .. }: &SendMethod) -> String {
        let is_numeric = self.producer.selector == Selector::Modulo;
        let all = [
            (if is_numeric { "long orderId" } else { "String orderId" }, messages.has_group),
            ("byte[] body", true),
            ("String tag", messages.has_tag),
            ("String keys", messages.has_keys),
            ("int level", messages.has_level),
            ("long deliverAt", messages.has_delivery_time),
        ];
        let used: Vec<&str> =
            all.into_iter().filter(|(_, is_used)| *is_used).map(|(name, _)| name).collect();
        format!("{name}({})", used.join(", "))
    }

    fn declaration(&self, signature: &str, body: &[Line]) -> String {
        let lines: Vec<Line> = self.threads_comment().into_iter().chain(body.to_vec()).collect();
        java::method(signature, &[&java::text(&lines)])
    }

    /// Returns a method's lines for the pane. One of several gets its name, and only its own tokens.
    fn shown(&self, method: &SendMethod, body: Vec<Line>) -> Vec<Line> {
        if self.methods.len() == 1 {
            return body;
        }

        let mut lines = vec![Line::from(format!("// {}", method.name))];
        for line in body {
            lines.push(Line { only: Some(method.kind.clone()), ..line });
        }
        lines
    }

    /// Says how many threads send, because nothing in the code shows that.
    fn threads_comment(&self) -> Option<Line> {
        if self.producer.threads.len() <= 1 {
            return None;
        }
        let threads = self.source.commands().filter_map(|command| match command {
            Command::Send { producer, thread, .. } if producer == self.name => Some(thread),
            _ => None,
        });

        match threads.collect::<BTreeSet<_>>().len() {
            0 => None,
            1 => Some("// Only one thread may send each key.".into()),
            count => Some(format!("// {count} threads run this, independently.").into()),
        }
    }
}

fn classic_message(topic: &str, messages: Messages, has_timers: bool) -> Vec<Line> {
    let mut lines = vec![Line::from(format!("var msg = new Message({topic}, body);"))];
    if messages.has_tag {
        lines.push("if (tag != null) msg.setTags(tag);".into());
    }
    if messages.has_keys {
        lines.push("if (keys != null) msg.setKeys(keys);".into());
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

/// Returns the send of the 4.x client, with its queue selector.
pub(super) fn classic_send(selector: Selector, mode: SendMode) -> Vec<Line> {
    let callback = if mode == SendMode::Async { ", callback" } else { "" };
    let lambda = |index: &str| format!("(queues, m, key) -> queues.get({index})");

    let selection = match selector {
        Selector::RoundRobin => {
            return vec![Line::with_call(format!("producer.send(msg{callback});"), Call::Send)];
        }
        Selector::Hash | Selector::MessageGroup => "new SelectMessageQueueByHash()".to_owned(),
        Selector::AbsHash => lambda("\n    Math.abs(key.hashCode()) % queues.size()"),
        Selector::Modulo => lambda("\n    (int) ((long) key % queues.size())"),
        Selector::Queue(id) => lambda(&id.to_string()),
    };

    let is_short =
        mode == SendMode::Sync && matches!(selector, Selector::Hash | Selector::MessageGroup);
    let separator = if is_short { " " } else { "\n  " };
    let rest = format!("  {selection},{separator}orderId{callback});");

    let mut lines = vec![Line::with_call("producer.send(msg,", Call::Send)];
    lines.extend(java::lines(&rest));
    lines
}

/// Returns the message and the send of the gRPC client.
pub(super) fn grpc_send(topic: &str, messages: Messages, mode: SendMode) -> Vec<Line> {
    let group = if messages.has_group { "\n  .setMessageGroup(orderId)" } else { "" };
    let create = format!(
        "var builder = provider.newMessageBuilder()\n  .setTopic({topic}).setBody(body){group};"
    );

    let mut lines: Vec<Line> = java::lines(&create).collect();
    if messages.has_tag {
        lines.push("if (tag != null) builder.setTag(tag);".into());
    }
    if messages.has_keys {
        lines.push("if (keys != null) builder.setKeys(keys);".into());
    }
    if messages.has_delivery_time {
        lines.extend(java::lines("if (deliverAt > 0)\n  builder.setDeliveryTimestamp(deliverAt);"));
    }

    match mode {
        SendMode::Sync => {
            lines.push(Line::with_call("producer.send(builder.build());", Call::Send))
        }
        SendMode::Async => {
            lines.push(Line::with_call("producer.sendAsync(builder.build())", Call::Send));
            lines.extend(java::lines(LOG_ASYNC_FAILURE));
        }
    }
    lines
}
