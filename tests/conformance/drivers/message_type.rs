//! Topic and message types, their validation, and message groups.

use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::model::{Model, Version};
use lockstep_sim::nodes::proxy::validate::{
    TYPE_CONFLICT_REMOTING_CODE, check_message_group, check_type, type_conflict_text, type_name,
};
use lockstep_sim::protocol::command::{Command, Selector, Subscription};
use lockstep_sim::protocol::fact::{SendFailure, TypeCheck};
use lockstep_sim::protocol::pop::PopCommand;
use lockstep_sim::protocol::pop_packet::{GrpcCode, SendRefusal};
use lockstep_sim::rules::message_type::{Properties, TopicType, message_type};
use serde_json::Value;

use crate::suite::Form;
use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::pop_fixture::TOPIC;
use crate::suite::support::sender::{PRODUCER, PROXY, Sender};

/// The forms of this area.
pub(crate) const FORMS: &[Form] = &[
    Form { fits: |c| c.has("properties"), run: classify },
    Form { fits: |c| c.says("read topic type"), run: topic_type },
    Form { fits: |c| c.has("builder"), run: builder },
    Form { fits: |c| c.says("message group") || c.says("character in group"), run: group },
    Form { fits: |c| c.has("topic_type"), run: send },
];

fn newest() -> Model {
    Model::of(Version(5, 3, 3))
}

fn classify(case: &Case) -> Outcome {
    let given = case.object("properties")?;
    let has = |key: &str| given.contains_key(key);
    let kind = message_type(Properties {
        transaction: given.get("TRAN_MSG").and_then(Value::as_str) == Some("true"),
        delay: ["DELAY", "TIMER_DELIVER_MS", "TIMER_DELAY_SEC", "TIMER_DELAY_MS"]
            .into_iter()
            .any(has),
        sharding_key: has("__SHARDINGKEY"),
    });
    Ok(Answer::new().with("type", type_name(Some(kind))))
}

/// The type of a topic that is declared without one.
fn topic_type(case: &Case) -> Outcome {
    case.only_if("attributes", serde_json::Map::new())?;
    let program = lockstep_scenario::load(&format!("topic {TOPIC} 1 queue"))
        .map_err(|errors| Trouble::Wrong(format!("{errors:?}")))?;
    let session = lockstep_scenario::play(&program);
    let names = &session.world().shared.names;
    let kind = names.topic(TOPIC).map(|topic| names.topics[topic.index()].kind);
    Ok(Answer::new().with("type", type_name(kind)))
}

/// A type by its name; None = UNSPECIFIED.
fn type_named(text: &str) -> Result<Option<TopicType>, Trouble> {
    Ok(Some(match text.split_whitespace().next().unwrap_or_default() {
        "UNSPECIFIED" => return Ok(None),
        "NORMAL" => TopicType::Normal,
        "FIFO" => TopicType::Fifo,
        "DELAY" => TopicType::Delay,
        "TRANSACTION" => TopicType::Transaction,
        "MIXED" => TopicType::Mixed,
        other => return Trouble::unsupported(format!("type `{other}`")),
    }))
}

fn refused(refusal: SendRefusal) -> Answer {
    let (number, name) = refusal.code.named();
    let mut answer =
        Answer::new().with("accepted", false).with("grpc_code", name).with("grpc_number", number);
    if let Some((expected, actual)) = refusal.types {
        answer.set("message", type_conflict_text(expected, actual));
    }
    answer
}

/// The way from a producer to the broker.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Path {
    Direct,
    Grpc,
    RemotingProxy,
}

/// Sends a message of a type and returns its failure; `None` if it was stored.
fn play(
    case: &Case,
    (topic, message): (TopicType, TopicType),
    path: Path,
) -> Result<Option<SendFailure>, Trouble> {
    let selector = if path == Path::Grpc { Selector::MessageGroup } else { Selector::RoundRobin };
    let mut sender = Sender::new(topic, 4, selector);
    if path == Path::RemotingProxy {
        let (party, proxy) = (PRODUCER.to_owned(), PROXY.to_owned());
        sender.plan.pop(0, PopCommand::UseProxy { party, proxy });
    }
    if case.has("topic") {
        // A retry topic comes into being with its consumer group.
        sender.topic = case.text("topic")?.to_owned();
        let Some(name) = sender.topic.strip_prefix("%RETRY%").map(str::to_owned) else {
            return Trouble::unsupported(format!("topic `{}`", sender.topic));
        };
        let subscriptions = vec![Subscription { topic: TOPIC.to_owned(), tags: Vec::new() }];
        let listener = ListenerKind::Orderly;
        sender.plan.at(0, Command::CreateGroup { name, subscriptions, listener });
    }
    match message {
        TopicType::Normal => sender.send(None),
        TopicType::Fifo => sender.send(Some("g")),
        TopicType::Delay => sender.request(None, 1, |message| message.timer_delay_ms = 5_000),
        _ => return Trouble::unsupported("type of the message"),
    }
    let name = sender.topic.clone();
    let sent = sender.run()?;
    let names = &sent.0.world.shared.names;
    let kind = names.topic(&name).map(|topic| names.topics[topic.index()].kind);
    case.must_be("topic_type", type_name(kind))?;
    sent.failure()
}

fn send(case: &Case) -> Outcome {
    let Some(message) = type_named(case.text("message_type")?)? else {
        return Trouble::unsupported("type of the message");
    };
    let through_proxy = !case.says("directly to broker");
    case.only_if("proxy_check", through_proxy)?;
    let accepted = || Answer::new().with("accepted", true);
    let Some(topic) = type_named(case.text("topic_type")?)? else {
        let answer = check_type(None, message).map_or_else(refused, |()| accepted());
        return Ok(answer.rule_only("the proxy knows the type of every topic"));
    };
    let types = (topic, message);
    match play(case, types, if through_proxy { Path::Grpc } else { Path::Direct })? {
        None => Ok(accepted()),
        Some(SendFailure::TypeConflict { expected, actual, by: TypeCheck::Proxy }) => {
            let code = GrpcCode::MessagePropertyConflictWithType;
            let by_remoting = matches!(
                play(case, types, Path::RemotingProxy)?,
                Some(SendFailure::TypeConflict { by: TypeCheck::RemotingProxy, .. })
            );
            Ok(refused(SendRefusal { code, types: Some((expected, actual)) })
                .with("remoting_code", by_remoting.then_some(TYPE_CONFLICT_REMOTING_CODE)))
        }
        Some(other) => Err(Trouble::Wrong(format!("{other:?}"))),
    }
}

/// The SDK's builder refuses combinations.
fn builder(case: &Case) -> Outcome {
    let (mut group, mut delay_ms) = (None, 0);
    for step in case.texts("builder")? {
        match step {
            "setMessageGroup" => group = Some("g"),
            "setDeliveryTimestamp" => delay_ms = 5_000,
            other => return Trouble::unsupported(format!("builder step `{other}`")),
        }
    }
    let mut sender = Sender::grpc(TopicType::Mixed, 1);
    sender.request(group, 1, |message| message.timer_delay_ms = delay_ms);
    let refused = sender.run()?.failure()? == Some(SendFailure::GroupWithDelay);
    Ok(Answer::new().with("error", refused.then_some("IllegalArgumentException")))
}

fn group(case: &Case) -> Outcome {
    let model = newest();
    let verdict = |group: &str| check_message_group(&model, group);
    if case.has("cases") {
        let mut per_case = Vec::new();
        for entry in case.list("cases")? {
            let text = match (entry.get("group_bytes").and_then(Value::as_u64), entry.get("group"))
            {
                (Some(bytes), _) => "x".repeat(bytes as usize),
                (None, Some(Value::String(text))) => text.clone(),
                _ => return Trouble::unsupported(format!("group `{entry}`")),
            };
            let ok = verdict(&text).is_ok();
            if entry.get("ok").and_then(Value::as_bool).is_some_and(|expected| expected != ok) {
                return Err(Trouble::Wrong(format!("{entry}")));
            }
            per_case.push(ok);
        }
        return Ok(Answer::new().with("per_case", per_case));
    }
    let text = match case.get("group_bytes").and_then(Value::as_u64) {
        Some(bytes) => "x".repeat(bytes as usize),
        None => case.text("group")?.to_owned(),
    };
    match verdict(&text) {
        Ok(()) => Ok(Answer::new().with("accepted", true).with("ok", true)),
        Err(refusal) => Ok(refused(refusal).with("ok", false)),
    }
}
