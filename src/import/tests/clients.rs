//! Java code and Spring configuration.

use super::*;

#[test]
fn classic_client_is_read_with_its_lines_and_without_its_comments() {
    let result = read(&[CLASSIC]);
    result
        .has_line(&["group ledger reads payments tagged Paid or Refunded orderly", "threads 6"])
        .has_line(&["from first", "handles in 120ms"])
        .has_line(&["allocation of c1 is circle"])
        .has_line(&["producer p1", "selects by hash"])
        .has_entry(Status::Read, Some(10), "threads 6")
        .has_entry(Status::Ignored, Some(11), "consumeThreadMax")
        .has_entry(Status::Assumed, None, "4 read queues");
    assert!(!result.lines().concat().contains("max-reconsume-times"));
    assert!(!result.asks("ledger.listener"));
}

#[test]
fn two_annotated_listeners_of_one_group_keep_their_own_subscriptions() {
    let result = read(&[ANNOTATION]);
    result
        .has_line(&["group warehouse reads picked orderly", "max-reconsume-times 4"])
        .has_line(&["consumer c2 in warehouse", "reads packed"]);
    assert_eq!((result.count("group "), result.count("consumer ")), (1, 2));
}

#[test]
fn placeholder_without_a_value_is_named() {
    let result = read(&[&ANNOTATION.replace("app.picked=picked", "")]);
    result.has_entry(Status::Missing, Some(4), "`app.picked`");
}

#[test]
fn order_of_a_grpc_consumer_is_asked_for_unless_the_broker_gives_it() {
    let alone = read(&[GRPC]);
    assert!(alone.asks("tracking.ordered"));
    alone
        .has_line(&["group tracking", "consume-message-orderly off"])
        .has_line(&["consumer c1 in tracking grpc push"])
        .has_line(&["p1 sends A1..A5", "tag scan"])
        .has_entry(Status::Read, Some(9), "5 messages, over 1 group, tag scan")
        .has_entry(Status::Assumed, None, "threads 20");
    answered(&[GRPC], "tracking.ordered", "yes").has_line(&["consume-message-orderly on"]);
    let merged = read(&[GRPC, COMMANDS]);
    merged.has_line(&["topic parcels FIFO 6 queues"]);
    merged.has_line(&["consume-message-orderly on", "retry-max-times 5"]);
    assert!(!merged.asks("tracking.ordered"));
}

#[test]
fn stream_binding_gets_the_defaults_of_its_binder() {
    read(&[STREAM])
        .has_line(&["group accounting reads invoices tagged Issued or Voided orderly"])
        .has_line(&["threads 3", "max-attempts 3"])
        .has_entry(Status::Read, Some(9), "threads 3")
        .has_entry(Status::Assumed, None, "max-attempts 3");
}

#[test]
fn keys_of_the_old_binder_apply_only_to_the_old_binder() {
    let text = "spring.cloud.stream.bindings.input.destination=invoices\n\
        spring.cloud.stream.bindings.input.group=accounting\n\
        spring.cloud.stream.rocketmq.bindings.input.consumer.orderly=true\n";
    read(&[text]).has_line(&["reads invoices orderly"]);
    answered(&[text], "binder", "2.2.7-or-later")
        .has_line(&["reads invoices concurrent"])
        .has_entry(Status::Ignored, Some(3), "consumer.orderly");
}

#[test]
fn only_the_active_profile_applies() {
    let text = "rocketmq:\n  simple-consumer:\n    consumer-group: ledger\n    topic: payments\n---\n\
        spring.config.activate.on-profile: staging\nrocketmq.simple-consumer.topic: rehearsals\n";
    answered(&[text], "profile", "none").has_line(&["reads payments"]);
    answered(&[text], "profile", "staging").has_line(&["reads rehearsals"]);
}

#[test]
fn invalid_yaml_is_an_error_at_its_line() {
    let text = "rocketmq:\n  consumer:\n    group: ledger\n   topic: payments\n";
    read(&[text]).has_entry(Status::Error, Some(4), "YAML");
}

#[test]
fn sleep_after_a_failure_is_not_the_processing_time() {
    let guarded = "try { Thread.sleep(120); } catch (Exception e) { Thread.sleep(5000); }";
    read(&[&CLASSIC.replace("Thread.sleep(120);", guarded)])
        .has_line(&["handles in 120ms"])
        .has_entry(Status::NotModelled, Some(15), "`catch`");
}

#[test]
fn selector_is_read_from_a_class_or_a_lambda_and_an_unknown_one_is_assumed() {
    for (selector, expected, assumption) in [
        ("new SelectMessageQueueByRandom()", "round-robin", Some("Random")),
        ("(all, m, id) -> all.get(random.nextInt(all.size()))", "round-robin", Some("Random")),
        ("(all, m, id) -> all.get((int) id % all.size())", "modulo", None),
        ("(all, m, id) -> router.route(id)", "hash", Some("unknown")),
    ] {
        for text in [
            format!("Message m = new Message(\"payments\", body); p.send(m, {selector}, id);"),
            format!("p.send(new Message(\"payments\", body), {selector}, id);"),
        ] {
            let result = read(&[&text]);
            result.has_line(&[&format!("selects by {expected}")]);
            assumption.map(|part| result.has_entry(Status::Assumed, Some(1), part));
        }
    }
}
