//! The Java line, `mqadmin` command or configuration entry of a remedy.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Remedy, RemedyKind as Kind};
use lockstep_sim::base::ids::GroupId;
use lockstep_sim::model::Version;
use lockstep_sim::protocol::command::{Command, ResetTarget};
use lockstep_sim::protocol::pop::{Backoff, GrpcKind, SimpleMode};
use lockstep_sim::world::World;

const NAME_SERVER: &str = "-n localhost:9876";

/// Quotes a name for a POSIX shell if it has special characters.
fn word(name: &str) -> String {
    match name.chars().all(|c| c.is_ascii_alphanumeric() || "_-%".contains(c)) {
        true => name.to_owned(),
        false => format!("'{}'", name.replace('\'', r"'\''")),
    }
}

fn commands(remedy: &Remedy) -> Vec<&Command> {
    match &remedy.change {
        Some(Change::Now(commands) | Change::From { commands, .. }) => commands.iter().collect(),
        Some(Change::Instead(commands)) => commands.iter().map(|(_, command)| command).collect(),
        _ => Vec::new(),
    }
}

/// Returns an `updateSubGroup` command that also repeats the group's order and retry settings.
fn update_group(world: &World, group: GroupId, remedies: &[&Remedy]) -> String {
    let group = world.shared.group(group);
    let find = |kind| remedies.iter().find(|remedy| remedy.kind == kind);

    let mut line =
        format!("mqadmin updateSubGroup {NAME_SERVER} -c DefaultCluster -g {}", word(&group.name));
    if find(Kind::OrderedGroup).is_some()
        || group.pop.orderly && world.shared.model.version >= Version(5, 0, 0)
    {
        line += " -o true";
    }
    let retries =
        find(Kind::RetryLimit).map_or(group.pop.retry_max_times.into(), |remedy| remedy.value);
    if retries >= 0 {
        line += &format!(" -r {retries}");
    }
    if group.pop.backoff != Backoff::default() && world.shared.model.version >= Version(5, 0, 0) {
        line += &format!(" -p {}", word(&retry_policy(&group.pop.backoff)));
    }
    if find(Kind::RetryQueue).is_some() {
        line += " -q 1";

        let retry = &world.shared.names.topics[group.retry_topic.index()];
        if retry.read_queues == 0 {
            let topic = word(&retry.name);
            line += &format!(
                "\nmqadmin updateTopic {NAME_SERVER} -c DefaultCluster -t {topic} -r 1 -w 1"
            );
        }
    }
    line
}

/// Returns a `GroupRetryPolicy` as JSON.
fn retry_policy(backoff: &Backoff) -> String {
    match backoff {
        Backoff::Customized(waits_ms) => {
            format!(r#"{{"type":"CUSTOMIZED","customizedRetryPolicy":{{"next":{waits_ms:?}}}}}"#)
        }
        Backoff::Exponential { initial_ms, max_ms, multiplier } => format!(
            r#"{{"type":"EXPONENTIAL","exponentialRetryPolicy":{{"initial":{initial_ms},"max":{max_ms},"multiplier":{multiplier}}}}}"#
        ),
    }
}

/// Returns one `updateSubGroup` command for all steps that change the group of `step`, if there are
/// several. Separate commands would reset each other's options.
pub(super) fn joint_update(world: &World, steps: &[Remedy], step: &Remedy) -> Option<String> {
    let group = *step.groups.first()?;
    let is_update = |remedy: &&Remedy| {
        remedy.groups.contains(&group)
            && code(world, remedy).is_some_and(|(_, code)| code.contains("updateSubGroup"))
    };

    let updates: Vec<&Remedy> = steps.iter().filter(is_update).collect();
    (is_update(&step) && updates.len() > 1).then(|| update_group(world, group, &updates))
}

/// Returns the entries of the constants that a remedy sets, with the place where they belong.
fn constants(remedy: &Remedy) -> Option<(&'static str, String)> {
    let entries = commands(remedy).into_iter().filter_map(|command| {
        let Command::SetConstant { name, value } = command else { return None };
        Some(match name.as_str() {
            "maxDelayTimeMills" | "defaultInvisibleTimeMills" => {
                ("rmq-proxy.json", format!("\"{name}\": {value}"))
            }
            // The model holds this limit in milliseconds.
            "timerMaxDelaySec" => ("broker.conf", format!("{name}={}", (value + 999) / 1_000)),
            _ if name.starts_with("rocketmq.client.") => ("JVM", format!("-D{name}={value}")),
            _ if name.starts_with("rocketmq.broker.") => {
                ("Broker JVM", format!("-D{name}={value}"))
            }
            _ => ("broker.conf", format!("{name}={value}")),
        })
    });
    let entries: Vec<(&str, String)> = entries.collect();
    match entries[..] {
        [(first, _), .., (last, _)] if first != last => Some((
            "Config",
            entries
                .iter()
                .map(|(file, entry)| format!("{file}: {entry}"))
                .collect::<Vec<_>>()
                .join("\n"),
        )),
        _ => Some((
            entries.first()?.0,
            entries.iter().map(|(_, entry)| &**entry).collect::<Vec<_>>().join("\n"),
        )),
    }
}

/// Returns the label and the code of a remedy, for the first of its consumer groups.
pub(super) fn code(world: &World, remedy: &Remedy) -> Option<(&'static str, String)> {
    let (value, group) = (remedy.value, remedy.groups.first().copied());
    let consumer = world.clients.iter().rfind(|process| Some(process.group()) == group);
    let grpc = consumer.and_then(|process| process.grpc()).map(|client| client.kind);
    let mut members = world.clients.iter().filter(|process| Some(process.group()) == group);
    let is_mixed = members.any(|process| process.grpc().is_some() != grpc.is_some());

    let max = match grpc {
        Some(GrpcKind::Simple(SimpleMode::Loops { max, .. })) => max.to_string(),
        _ => "maxMessageNum".to_owned(),
    };
    let group_name = || group.map(|group| word(&world.shared.group(group).name));
    let topic = remedy.topic.map(|topic| &world.shared.names.topics[topic.index()]);
    let topic_name = || topic.map(|topic| word(&topic.name));
    let java = |code: &str| Some(("Java", code.to_owned()));
    let admin = |command: &str, options: String| {
        Some(("mqadmin", format!("mqadmin {command} {NAME_SERVER} {options}")))
    };
    let resize = |write: i64| {
        admin(
            "updateTopic",
            format!("-c DefaultCluster -t {} -r {value} -w {write}", topic_name()?),
        )
    };
    match (remedy.kind, grpc) {
        (Kind::GracefulShutdown, _) if is_mixed => java("// In a shutdown hook:\nconsumer.shutdown(); // DefaultMQPushConsumer\nconsumer.close(); // gRPC consumer"),
        (Kind::GracefulShutdown, None) => java("Runtime.getRuntime().addShutdownHook(new Thread(consumer::shutdown));"),
        (Kind::GracefulShutdown, Some(_)) => java("consumer.close(); // in a shutdown hook"),
        (Kind::AwaitTermination, _) => java(&format!("consumer.setAwaitTerminationMillisWhenShutdown({value});")),
        (Kind::OrderlyListener, _) => java("consumer.registerMessageListener(\n  (MessageListenerOrderly) (messages, context) -> {\n    process(messages);\n    return ConsumeOrderlyStatus.SUCCESS;\n});"),
        (Kind::RetryLimit, None) => java(&format!("consumer.setMaxReconsumeTimes({value});")),
        (Kind::RetryLimit | Kind::OrderedGroup | Kind::RetryQueue, _) => Some(("mqadmin", update_group(world, group?, &[remedy]))),
        (Kind::DeadLetterHandling, _) => admin("topicStatus", format!("-t {}", word(&format!("%DLQ%{}", world.shared.group(group?).name)))),
        (Kind::SingleMessageBatches, _) => java("consumer.setConsumeMessageBatchMaxSize(1);"),
        (Kind::BrokerRetries, _) => java("context.setDelayLevelWhenNextConsume(0);"),
        (Kind::ShorterPause, _) => match remedy.retry_limit {
            Some(limit) => java(&format!("consumer.setSuspendCurrentQueueTimeMillis({value});\nconsumer.setMaxReconsumeTimes({});", limit.retries)),
            None => java(&format!("consumer.setSuspendCurrentQueueTimeMillis({value});")),
        },
        (Kind::SendTimeout, _) => java(&format!("producer.setSendMsgTimeout({value});")),
        (Kind::SyncMaster, _) if value > 0 => Some(("broker.conf", format!("brokerRole=SYNC_MASTER\ntotalReplicas={value}\ninSyncReplicas=2"))),
        (Kind::SyncMaster, _) => Some(("broker.conf", "brokerRole=SYNC_MASTER".to_owned())),
        (Kind::AutoCommit, _) => java("context.setAutoCommit(true);"),
        (Kind::ConsumeTimeout, _) => java(&format!("consumer.setConsumeTimeout({}); // minutes", value / 60_000)),
        (Kind::Threads, None) => java(&format!("consumer.setConsumeThreadMin({value});\nconsumer.setConsumeThreadMax({value});")),
        (Kind::Threads, Some(GrpcKind::Push)) => java(&format!("builder.setConsumptionThreadCount({value});")),
        (Kind::InvisibleDuration, _) => java(&format!("consumer.receive({max}, Duration.ofMillis({value}));")),
        (Kind::SingleMessageReceives, _) => java("consumer.receive(1, invisibleDuration);"),
        (Kind::AwaitDuration, _) => java(&format!("builder.setAwaitDuration(Duration.ofMillis({value}));")),
        (Kind::Acknowledge, _) => java("process(message);\nconsumer.ack(message);"),
        (Kind::ConsumeFromFirst, _) => java("consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);"),
        (Kind::ResetOffset, _) => match commands(remedy).first()? {
            Command::ResetOffset { topic, queue: None, target: ResetTarget::Time(0), .. } => {
                admin("resetOffsetByTime", format!("-g {} -t {} -s 0", group_name()?, word(topic)))
            }
            _ => admin("consumerProgress", format!("-g {}", group_name()?)),
        },
        (Kind::DrainBeforeResize, _) => admin("consumerProgress", format!("-g {}", group_name()?)),
        (Kind::UniqueClientId, _) => java("consumer.setInstanceName(UUID.randomUUID().toString());"),
        (Kind::SameStrategy, _) => java("consumer.setAllocateMessageQueueStrategy(new AllocateMessageQueueAveragely());"),
        (Kind::HashSelector, _) => java("producer.send(message, new SelectMessageQueueByHash(), shardingKey);"),
        (Kind::MessageGroupSelector, _) => java("messageBuilder.setMessageGroup(shardingKey);"),
        (Kind::DelayLevels, _) => java("message.setDelayTimeLevel(level);"),
        (Kind::PinnedQueues, _) => match commands(remedy).first()? {
            Command::SetOrderConf { conf: Some(conf), .. } => admin("updateOrderConf", format!("-m put -t {} -v {}", topic_name()?, word(conf))),
            _ => None,
        },
        (Kind::MoreQueues | Kind::MoreConsumers, _) => resize(value),
        (Kind::ReadQueues, _) => resize(topic?.write_queues.into()),
        (Kind::SlaveReads, _) => Some(("broker.conf", "slaveReadEnable=true".to_owned())),
        (Kind::ActingMaster, _) => Some(("broker.conf", format!("enableSlaveActingMaster=true\nslaveReadEnable=true\ntotalReplicas={value}"))),
        (Kind::StrictLocks, _) => Some(("broker.conf", format!("enableSlaveActingMaster=true\nlockInStrictMode=true\ntotalReplicas={value}"))),
        (Kind::SyncFlush, _) => Some(("broker.conf", "flushDiskType=SYNC_FLUSH".to_owned())),
        (
            Kind::ProxyInvisibleTime | Kind::HandoverDelays | Kind::PullMaxIdleTime | Kind::ShorterLease | Kind::PollingSize | Kind::DelayLimit | Kind::TransactionTimeout | Kind::Retention,
            _,
        ) => constants(remedy),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn names_with_special_characters_are_quoted_for_the_shell() {
        assert_eq!(
            ["%DLQ%billing", "a|b", "it's"].map(super::word),
            ["%DLQ%billing", "'a|b'", r"'it'\''s'"]
        );
    }
}
