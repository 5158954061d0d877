//! What Java code gives, and what it leaves unknown.

use super::*;

const ORDERLY: &str = r#"@RocketMQMessageListener(topic = "orders", consumerGroup = "billing", consumeMode = ConsumeMode.ORDERLY)"#;

#[test]
fn each_unknown_topic_gets_its_own_placeholder() {
    case("unknown-topics.java", &[])
        .has_line(&["sorting reads topic-1"])
        .has_line(&["ledger reads topic-2"]);
}

#[test]
fn consumer_with_an_invalid_name_is_kept() {
    let result = read(&[&ORDERLY.replace("billing", "bill.ing")]);
    result.has_line(&["group group-1 reads orders orderly"]).has_entry(
        Status::Missing,
        Some(1),
        "`bill.ing`",
    );
}

#[test]
fn selector_is_followed_through_variables_and_assignments() {
    case("selector-variable.java", &[]).has_line(&["by abs-hash"]).has_line(&["by round-robin"]);
    for name in ["overwritten-index.java", "first-queue.java", "fixed-queue.java"] {
        case(name, &[]).has_line(&["selects queue 0"]).lacks("hash");
    }
    let send = |selector: &str| {
        read(&[&format!(r#"producer.send(new Message("orders", body), {selector}, 1);"#)])
    };
    send("(all, m, arg) -> all.get((Integer) arg)").has_line(&["selects queue 1"]);
    send("(all, m, id) -> all.get((int) id % 2)").has_line(&["by modulo"]);
}

#[test]
fn template_sends_keep_their_delay_transaction_and_missing_tag() {
    case("delay-argument.java", &[]).has_line(&["sends", "delay level 5"]);
    case("transaction.java", &[]).has_line(&["in a transaction"]);
    case("template-calls.java", &[])
        .has_line(&["delay level 16"])
        .has_line(&["delay 10m"])
        .has_line(&["in a transaction"]);
    case("untagged-send.java", &[]).has_line(&["tagged urgent"]).lacks("tag urgent");
}

#[test]
fn starter_of_the_5x_client_is_recognised() {
    for (name, group) in [("v5-starter.java", "dispatch"), ("v5-template.java", "billing")] {
        let result = case(name, &[]);
        result.has_line(&["grpc push"]).has_line(&["selects by message-group"]);
        assert!(result.asks(&format!("{group}.ordered")), "{name}");
    }
}

#[test]
fn values_are_followed() {
    case("parentheses.java", &[]).has_line(&["group depot-pickers reads depot-jobs orderly"]);
    case("listener-parameter.java", &[])
        .has_line(&["north reads trucks orderly"])
        .has_line(&["south reads trucks orderly"]);
    case("queue-count.java", &[]).has_line(&["topic ticks NORMAL 1 queue"]);
    case("const-val.kt", &[]).has_line(&["group archive"]);
    case("sleep-minutes.java", &[]).has_line(&["handles in 2m"]);
}

#[test]
fn names_come_from_enums_formats_and_configuration_classes() {
    let declarations = r#"
        enum Topics { ORDERS("x", "orders"); private final String tag; private final String name; }
        @ConfigurationProperties(prefix = "shop") class Settings { private String mainTopic; }"#;
    for topic in [
        "Topics.ORDERS.getName()",
        r#"String.format("%s%s", "ord", "ers")"#,
        "settings.getMainTopic()",
    ] {
        let code = format!(
            "class A {{ Settings settings; RocketMQTemplate mq; void f() {{ mq.syncSend({topic}, 1); }} }}"
        );
        read(&[declarations, &code, "shop.main-topic=orders"]).has_line(&["producer p1 to orders"]);
    }
}

#[test]
fn parameter_does_not_take_the_value_of_a_namesake() {
    let code = r#"class A { String topic = "orders"; RocketMQTemplate mq; void f(String topic) { mq.syncSend(topic, 1); } }"#;
    read(&[code]).has_line(&["to topic-1"]).lacks("orders");
}

#[test]
fn wrapper_is_read_for_each_of_its_callers() {
    let wrapper = r#"class Sender { DefaultMQProducer producer;
        void plain(String topic) { producer.send(build(topic)); }
        void keyed(String topic, String key) { producer.send(build(topic), new SelectMessageQueueByHash(), key); }
        Message build(String topic) { return new Message(topic, body); } }"#;
    let caller = r#"class Shop { Sender sender; void f(String id) { sender.plain("mail"); sender.keyed("orders", id); } }"#;
    let result = read(&[wrapper, caller]);
    result.has_line(&["to mail", "round-robin"]).has_line(&["to orders", "by hash"]);
    assert_eq!(result.count("producer "), 2);
    // Without callers, the two methods need not share a topic.
    assert_eq!(read(&[wrapper]).verdict(Condition::KeyedSends), Some(Verdict::Safe));
}

#[test]
fn setters_belong_to_their_own_object() {
    assert!(
        case("unrelated-setters.java", &[])
            .entries
            .iter()
            .all(|entry| entry.status != Status::Missing)
    );
    case("producer-attempts.java", &[]).lacks("max-attempts").has_entry(
        Status::NotModelled,
        Some(3),
        "setMaxAttempts",
    );
}

#[test]
fn listener_configures_its_consumer_before_the_start() {
    let code = format!(
        "{ORDERLY} class 计费 {{}}\n{ORDERLY} class Billing计费 {{ public void prepareStart(DefaultMQPushConsumer c) {{ c.setMaxReconsumeTimes(2); }} }}"
    );
    read(&[&code]).has_line(&["max-reconsume-times 2"]);
}

#[test]
fn listener_that_a_condition_chooses_is_asked_for() {
    let code = r#"DefaultMQPushConsumer c = new DefaultMQPushConsumer("billing"); c.subscribe("orders", "*");
        if (ordered) { c.registerMessageListener((MessageListenerOrderly) a); } else { c.registerMessageListener((MessageListenerConcurrently) b); }"#;
    assert!(read(&[code]).asks("billing.listener"));
}

#[test]
fn stream_bridge_gives_its_tag_and_delay() {
    let result = case("stream-bridge.java", &[]);
    result.has_line(&["tag card", "delay level 4"]).has_entry(
        Status::NotModelled,
        Some(7),
        "producer.sync",
    );
}

#[test]
fn other_languages_are_named() {
    for (name, language) in [("reader.go", "Go"), ("reader.py", "Python")] {
        let text =
            std::fs::read_to_string(format!("{}/tests/cases/{name}", env!("CARGO_MANIFEST_DIR")))
                .unwrap();
        for result in [case(name, &[]), read(&[&text])] {
            assert_eq!(
                result.has_entry(Status::Error, None, &format!("{language} is not read")).scenario,
                None
            );
        }
    }
}

#[test]
fn file_that_only_supplies_constants_is_no_error() {
    let result = case("constants-file", &[]);
    result.has_line(&["booking reads seats"]);
    assert!(result.entries.iter().all(|entry| entry.status != Status::Error));
}

#[test]
fn line_numbers_of_a_listing_are_removed() {
    case("line-numbers-listener.java", &[])
        .has_line(&["billing reads orders orderly", "max-reconsume-times 3"]);
    case("line-numbers-topics.json", &[]).has_line(&["topic orders NORMAL 8 queues"]);
    case("line-numbers-broker.conf", &[]).has_line(&["set fileReservedTime 48"]);
    read(&["{\"topicName\":\"orders\",\"readQueueNums\":8,\"writeQueueNums\":8\n6 }"])
        .has_line(&["8 queues"]);
}

#[test]
fn consumer_from_a_factory_has_the_settings_of_both() {
    let factory = r#"class Clients { static DefaultMQPushConsumer create(String group) {
        DefaultMQPushConsumer c = new DefaultMQPushConsumer(group); c.setConsumeThreadMin(3); return c; } }"#;
    let user = r#"class Billing { void start() { DefaultMQPushConsumer c = Clients.create("billing");
        c.subscribe("orders", "*"); c.registerMessageListener((MessageListenerOrderly) listener); } }"#;
    let subscribed = factory.replace("return c;", r#"c.subscribe("orders", "*"); return c;"#);
    assert_eq!(read(&[&subscribed, &user.replace("c.subscribe", "log")]).count("group "), 1);
    let result = read(&[factory, user]);
    result.has_line(&["group billing reads orders orderly", "threads 3"]);
    assert_eq!(
        (result.count("group "), result.verdict(Condition::RetryLimit)),
        (1, Some(Verdict::NotSafe))
    );
}

#[test]
fn setter_under_a_condition_is_not_read() {
    for branch in [
        "if (all) c.setMessageModel(MessageModel.BROADCASTING);",
        "if (all) { c.setMessageModel(MessageModel.BROADCASTING); }",
    ] {
        let code = format!(
            r#"DefaultMQPushConsumer c = new DefaultMQPushConsumer("cache"); c.subscribe("prices", "*"); {branch}"#
        );
        read(&[&code]).lacks("broadcasting").has_entry(Status::Missing, Some(1), "condition");
    }
}

#[test]
fn message_from_a_helper_keeps_what_its_sender_sets() {
    let code = r#"class A { DefaultMQProducer producer; Message build() { return new Message("orders", body); }
        void f() { Message m = build(); m.setDelayTimeLevel(3); producer.send(m); } }"#;
    read(&[code]).has_line(&["delay level 3"]);
}

#[test]
fn thread_that_runs_a_receive_loop_is_no_hand_off() {
    let code = r#"SimpleConsumer c = provider.newSimpleConsumerBuilder().setConsumerGroup("billing").build();
        new Thread(() -> { while (true) { c.receive(1, time).forEach(m -> c.ack(m)); } }).start();"#;
    assert_eq!(
        answered(&[code], "billing.ordered", "yes").verdict(Condition::NoHandOff),
        Some(Verdict::Safe)
    );
}

#[test]
fn messages_of_a_list_are_followed_into_a_wrapper() {
    let code = r#"class A { DefaultMQProducer producer;
        void all(List<Message> list, int id) { for (Message m : list) { producer.send(m, new SelectMessageQueueByHash(), id); } }
        void f(int id) { List<Message> list = new ArrayList<>(); list.add(new Message("orders", body)); all(list, id); } }"#;
    assert_eq!(read(&[code]).has_line(&["to orders", "by hash"]).count("producer "), 1);
}
