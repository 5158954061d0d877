//! The code of a consumer.

use lockstep_sim::base::ids::{ClientId, GroupId, Ms};
use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::model::Version;
use lockstep_sim::protocol::command::{Command, FromWhere};
use lockstep_sim::protocol::pop::{GrpcKind, PopCommand, SimpleMode};
use lockstep_sim::protocol::property::Strategy;
use lockstep_sim::runtime::names::Group;

use super::java::{self, indented, literal, GRPC_SETUP};
use super::setting::Setting;
use super::{Call, Line, Listing, Source};

const CLASS: &str = "OrderConsumer";
/// The release that moved `MessageModel` to another package.
const WITH_REMOTING_PACKAGE: Version = Version(5, 1, 0);
/// The receive of a `SimpleConsumer` whose scenario has none: the batch size, the invisible time and
/// the await duration.
const USUAL_RECEIVE: (u32, Ms, Ms) = (16, 30_000, 30_000);

pub(super) const SHUTDOWN_HOOK: &str =
    "Runtime.getRuntime().addShutdownHook(new Thread(consumer::shutdown));";

/// The application's part of a consumer.
#[derive(Clone, Copy)]
pub(super) struct Work {
    /// Whether it catches an exception, and returns the failure status instead.
    pub catches: bool,
    pub is_idempotent: bool,
}

impl Work {
    fn method(self) -> &'static str {
        if self.is_idempotent {
            "processOnce"
        } else {
            "process"
        }
    }

    /// Returns the statements for a success inside a `try`, unless it lets exceptions pass.
    fn guarded(self, success: Vec<Line>, failure: Vec<Line>) -> Vec<Line> {
        if !self.catches {
            return success;
        }

        let mut lines = vec![Line::from("try {")];
        lines.extend(indented(success));
        lines.push("} catch (Exception e) {".into());
        lines.extend(indented(failure));
        lines.push("}".into());
        lines
    }

    fn declaration(self, message: &str) -> String {
        let body = if self.is_idempotent {
            "// Your own code: record a business key in the transaction of the work, and skip known keys."
        } else {
            "// Your own code. Throw an exception if the work fails."
        };
        java::method(&format!("void {}({message} msg)", self.method()), &[body])
    }
}

/// A consumer of a group, which need not have started yet.
struct Member<'a> {
    source: Source<'a>,
    id: GroupId,
    group: &'a Group,
    name: &'a str,
    threads: u16,
    work: Work,
}

pub(super) fn listing(source: Source<'_>, id: GroupId, member: Option<ClientId>) -> Listing {
    let shared = &source.world.shared;
    let group = shared.group(id);
    let wanted = member.map(|client| &shared.names.clients[client.index()]);

    let start = source.commands().find_map(|command| {
        let (name, of, kind, threads) = match command {
            Command::StartConsumer { name, group, threads } => (name, group, None, threads),
            Command::Pop(PopCommand::Start { name, group, kind, threads }) => {
                (name, group, Some(*kind), threads)
            }
            _ => return None,
        };
        (*of == group.name && wanted.is_none_or(|wanted| wanted == name)).then_some((
            name.as_str(),
            kind,
            *threads,
        ))
    });
    let (name, kind, threads) = start.unwrap_or_default();

    let throws = source.commands().any(|command| {
        matches!(command, Command::Handle(rule)
            if rule.outcome == Some(Outcome::Exception) && rule.group.as_ref().is_none_or(|of| *of == group.name))
    });
    let work = Work {
        catches: !throws,
        is_idempotent: shared.names.is_idempotent(id, source.world.now_ms()),
    };
    let member =
        Member { source, id, group, name, threads: threads.unwrap_or(group.threads), work };
    match kind {
        None => member.classic(),
        Some(kind) => member.grpc(kind),
    }
}

/// Returns a listener of the 4.x client, whose calls start with the settings of their `context`.
pub(super) fn classic_listener(
    kind: ListenerKind,
    work: Work,
    context: Option<Setting>,
) -> Vec<Line> {
    let (name, success, failure) = match kind {
        ListenerKind::Orderly => ("Orderly", "SUCCESS", "SUSPEND_CURRENT_QUEUE_A_MOMENT"),
        ListenerKind::Concurrent => ("Concurrently", "CONSUME_SUCCESS", "RECONSUME_LATER"),
    };
    let process =
        Line::with_call(format!("for (var msg : msgs) {}(msg);", work.method()), Call::Process);
    let success = vec![process, format!("return {success};").into()];
    let failure = vec![Line::with_call(format!("return {failure};"), Call::Failure)];

    let mut lines = vec![
        Line::from(format!("MessageListener{name} listener =")),
        "    (msgs, context) -> {".into(),
    ];
    lines.extend(indented(context.map(|setting| Line::from(setting.java()))));
    lines.extend(indented(work.guarded(success, failure)));
    lines.extend(["};".into(), "consumer.registerMessageListener(listener);".into()]);
    lines
}

/// Returns the import of the statuses that such a listener returns.
pub(super) fn status_import(kind: ListenerKind) -> String {
    let name = if kind == ListenerKind::Orderly { "Orderly" } else { "Concurrently" };
    format!("static org.apache.rocketmq.client.consumer.listener.Consume{name}Status.*")
}

/// Returns the receive of a `SimpleConsumer`.
pub(super) fn receive(batch_size: &str, invisible_time: &str) -> String {
    format!("var msgs = consumer.receive({batch_size},\n  {invisible_time});")
}

pub(super) fn duration(ms: Ms) -> String {
    format!("Duration.ofMillis({ms})")
}

pub(super) fn process_and_ack(work: Work) -> Vec<Line> {
    vec![
        Line::with_call(format!("{}(msg);", work.method()), Call::Process),
        Line::with_call("consumer.ack(msg);", Call::Ack),
    ]
}

impl Member<'_> {
    /// Returns each topic and its tag expression, as literals.
    fn subscriptions(&self) -> Vec<(String, String)> {
        let names = &self.source.world.shared.names;
        let own =
            names.own_subscriptions.get(self.name).map_or(&self.group.subscriptions[..], |own| own);

        let mut all = Vec::new();
        // The client subscribes to its retry topic by itself.
        for subscription in own.iter().filter(|one| one.topic != self.group.retry_topic) {
            let tags: Vec<&str> = subscription
                .tags
                .iter()
                .map(|tag| names.tags[usize::from(*tag)].as_str())
                .collect();
            let expression = if tags.is_empty() { "*".to_owned() } else { tags.join(" || ") };
            all.push((
                literal(&names.topics[subscription.topic.index()].name),
                literal(&expression),
            ));
        }
        all
    }

    /// Whether the subscriptions say more than that it reads one topic.
    fn filters(&self) -> bool {
        !matches!(&self.subscriptions()[..], [(_, tags)] if tags == "\"*\"")
    }

    fn classic_settings(&self) -> Vec<Setting> {
        let (group, names) = (self.group, &self.source.world.shared.names);
        let strategy = names.client(self.name).map(|client| names.strategy(client));

        let all = [
            (self.threads > 0).then_some(Setting::Threads(self.threads.into())),
            (group.batch_max > 1).then_some(Setting::Batch(group.batch_max)),
            (group.max_reconsume_times >= 0)
                .then_some(Setting::RetryLimit(group.max_reconsume_times.into())),
            (group.suspend_ms >= 0).then_some(Setting::Pause(group.suspend_ms)),
            self.source.constant("consumeTimeout").map(Setting::ConsumeTimeout),
            (group.await_termination_ms >= 0)
                .then_some(Setting::AwaitTermination(group.await_termination_ms)),
            (group.from_where != FromWhere::Last).then_some(Setting::From(group.from_where)),
            names.group_broadcasts(self.id).then_some(Setting::Broadcasting),
            strategy.filter(|strategy| *strategy != Strategy::default()).map(Setting::Strategy),
        ];
        all.into_iter().flatten().collect()
    }

    fn classic(&self) -> Listing {
        let (group, shared) = (self.group, &self.source.world.shared);
        let level = shared.names.listener_options(self.id).next_delay_level;
        let context = match group.listener {
            ListenerKind::Orderly => (!group.auto_commit).then_some(Setting::AutoCommit(false)),
            ListenerKind::Concurrent => (level != 0).then_some(Setting::NextDelayLevel(level)),
        };

        let mut create = format!(
            "consumer = new DefaultMQPushConsumer({});\nconsumer.setNamesrvAddr(nameServer);",
            literal(&group.name)
        );
        let mut lines = Vec::new();
        for (topic, tags) in self.subscriptions() {
            let subscribe = format!("consumer.subscribe({topic}, {tags});");
            if self.filters() {
                lines.push(subscribe.into());
            } else {
                create += &format!("\n{subscribe}");
            }
        }
        for setting in self.classic_settings() {
            lines.extend(java::lines(&setting.java()));
        }
        lines.extend(classic_listener(group.listener, self.work, context));

        let mut imports = java::imports(&[
            "client.consumer.DefaultMQPushConsumer",
            "client.consumer.listener.*",
            "common.message.MessageExt",
        ]);
        let module =
            if shared.model.version < WITH_REMOTING_PACKAGE { "common" } else { "remoting" };
        let code = java::text(&lines);
        for (name, package) in [
            ("ConsumeFromWhere", "common.consumer"),
            ("MessageModel", &format!("{module}.protocol.heartbeat")),
            ("AllocateMessageQueueAveragelyByCircle", "client.consumer.rebalance"),
        ] {
            imports.extend(
                code.contains(name).then(|| format!("org.apache.rocketmq.{package}.{name}")),
            );
        }
        imports.push(status_import(group.listener));

        let has_time = matches!(group.from_where, FromWhere::Timestamp(Some(_)));
        let start_time = if has_time { ", String startTime /* yyyyMMddHHmmss */" } else { "" };
        let members = [
            "final DefaultMQPushConsumer consumer;".to_owned(),
            java::method(
                &format!("{CLASS}(String nameServer{start_time}) throws Exception"),
                &[&create, &code, "consumer.start();"],
            ),
            self.work.declaration("MessageExt"),
            java::method("void stop()", &["consumer.shutdown();"]),
        ];
        Listing {
            file: java::file(Some(shared.model.version), &imports, CLASS, &members),
            lines,
            is_grpc: false,
        }
    }

    fn grpc(&self, kind: GrpcKind) -> Listing {
        let class = if kind == GrpcKind::Push { "PushConsumer" } else { "SimpleConsumer" };
        let mut create = format!(
            "{GRPC_SETUP}\n{class}Builder builder = provider.new{class}Builder()\n  \
             .setClientConfiguration(config).setConsumerGroup({});",
            literal(&self.group.name)
        );

        let entries: Vec<String> = self
            .subscriptions()
            .into_iter()
            .map(|(topic, tags)| format!("\n  {topic}, new FilterExpression({tags})"))
            .collect();
        let subscribe =
            format!("builder.setSubscriptionExpressions(Map.of({}));", entries.join(","));
        let mut lines = Vec::new();
        if self.filters() {
            lines.extend(java::lines(&subscribe));
        } else {
            create += &format!("\n{subscribe}");
        }

        let mut members = vec![format!("final {class} consumer;")];
        let mut constructor = |settings: &[&str]| {
            let body = [&[create.as_str()], settings, &["consumer = builder.build();"]].concat();
            members.push(java::method(&format!("{CLASS}(String proxy) throws Exception"), &body));
        };
        if let GrpcKind::Simple(mode) = kind {
            let (batch_size, invisible_ms, await_ms) = self.receive_parameters(mode);
            constructor(&[&java::text(&lines), &Setting::AwaitDuration(await_ms).java()]);

            let receive_loop = self.receive_loop(batch_size, invisible_ms);
            members
                .push(java::method("void run() throws Exception", &[&java::text(&receive_loop)]));
            lines.extend(receive_loop);
        } else {
            lines.extend(self.grpc_listener());
            constructor(&[&java::text(&lines)]);
        }
        members.push(self.work.declaration("MessageView"));
        members.push(java::method("void stop() throws Exception", &["consumer.close();"]));

        let mut imports = vec!["java.util.Map".to_owned()];
        imports.extend((kind != GrpcKind::Push).then(|| "java.time.Duration".to_owned()));
        imports.extend(java::imports(&[
            "client.apis.*",
            "client.apis.consumer.*",
            "client.apis.message.MessageView",
        ]));
        Listing { file: java::file(None, &imports, CLASS, &members), lines, is_grpc: true }
    }

    fn grpc_listener(&self) -> Vec<Line> {
        let settings = [
            (self.threads > 0).then_some(Setting::GrpcThreads(self.threads.into())),
            self.group.pop.accelerator.then_some(Setting::Accelerator),
        ];
        let process = Line::with_call(format!("{}(msg);", self.work.method()), Call::Process);
        let success = vec![process, "return ConsumeResult.SUCCESS;".into()];
        let failure = vec![Line::with_call("return ConsumeResult.FAILURE;", Call::Failure)];

        let mut lines: Vec<Line> =
            settings.into_iter().flatten().map(|one| one.java().into()).collect();
        lines.push("builder.setMessageListener(msg -> {".into());
        lines.extend(indented(self.work.guarded(success, failure)));
        lines.push("});".into());
        lines
    }

    /// Returns the batch size, the invisible time and the await duration.
    fn receive_parameters(&self, mode: SimpleMode) -> (u32, Ms, Ms) {
        if let SimpleMode::Loops { max, invisible_ms, await_ms, .. } = mode {
            return (max, invisible_ms, await_ms);
        }

        let first = self.source.commands().find_map(|command| match *command {
            Command::Pop(PopCommand::Receive { ref consumer, max, invisible_ms, await_ms })
                if consumer == self.name =>
            {
                Some((max, invisible_ms, await_ms))
            }
            _ => None,
        });
        first.unwrap_or(USUAL_RECEIVE)
    }

    fn receive_loop(&self, batch_size: u32, invisible_ms: Ms) -> Vec<Line> {
        // An uncaught exception would end the loop.
        let work = Work { catches: true, ..self.work };
        let failure = vec![Line::with_call("// Without an ack, it comes again.", Call::Failure)];

        let mut body: Vec<Line> =
            java::lines(&receive(&batch_size.to_string(), &duration(invisible_ms))).collect();
        body.push("for (var msg : msgs) {".into());
        body.extend(indented(work.guarded(process_and_ack(work), failure)));
        body.push("}".into());

        let mut lines = vec![Line::from("while (true) {")];
        lines.extend(indented(body));
        lines.push("}".into());
        lines
    }
}
