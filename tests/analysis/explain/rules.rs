//! Each reason cites the rule of the RocketMQ class that decides it.

use lockstep_analysis::explain::{Reason, Rule};

use crate::analysis::helpers::{at, fifo};

const FAILS: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 5s, max-reconsume-times 1
consumer c1 in billing
at 2s A1 fails always
at 3s p1 sends A1 A2
run until 200s
";

fn rule(text: &str, at_ms: i64, label: &str) -> (Option<Reason>, Rule) {
    let one = at(text, at_ms, label).1;
    (one.headline.reason(), one.rule)
}

#[test]
fn dead_letter_cites_the_rule_of_its_client_type() {
    let (reason, of) = rule(FAILS, 100_000, "A1");
    assert_eq!((reason, of), (Some(Reason::Dead { skipped_retries: false }), Rule::Attempts));
    let concurrent = FAILS.replace("orderly", "concurrent");
    let (reason, of) = rule(&concurrent, 190_000, "A1");
    assert_eq!(
        (reason, of),
        (Some(Reason::Dead { skipped_retries: false }), Rule::SendBackAttempts)
    );
    let push = FAILS.replace(
        "orderly, handles in 5s, max-reconsume-times 1",
        "fifo, handles in 1s, retry-max-times 1",
    );
    let push = push.replace("c1 in billing", "c1 in billing grpc push");
    let (reason, of) = rule(&push, 190_000, "A1");
    assert_eq!((reason, of), (Some(Reason::Dead { skipped_retries: false }), Rule::PopAttempts));
    let by_hand = "\
series A message-group order-1
group billing reads orders fifo, retry-max-times 1
consumer c1 in billing simple by hand
at 2s c1 receives invisible-duration 10s, await-duration 5s
at 3s p1 sends A1
at 20s c1 receives invisible-duration 10s
at 40s c1 receives invisible-duration 10s
at 60s c1 receives invisible-duration 10s
run until 100s
";
    let (reason, of) = rule(by_hand, 90_000, "A1");
    assert_eq!(
        (reason, of),
        (Some(Reason::Dead { skipped_retries: false }), Rule::ReceiveAttempts)
    );
    assert!(Rule::ReceiveAttempts.source().contains("proxy"));
}

#[test]
fn call_cites_the_thread_pool_of_its_service() {
    assert_eq!(rule(FAILS, 4_000, "A1").1, Rule::Threads);
    let concurrent = FAILS.replace("orderly", "concurrent");
    assert_eq!(rule(&concurrent, 4_000, "A1").1, Rule::ConcurrentThreads);
    assert_eq!(at(&concurrent, 4_000, "c1").1.rule, Rule::ConcurrentThreads);
    assert!(Rule::ConcurrentThreads.source().contains("Concurrently"));
}

#[test]
fn builder_refusal_does_not_cite_the_retry_rule() {
    let text = "\
topic orders FIFO 1 queue
series A message-group order-1
group billing reads orders fifo
producer p1
consumer c1 in billing grpc push
at 3s p1 sends A1, delay 5s
run until 30s
";
    let transaction = text.replace("A1, delay 5s", "A1 in a transaction that commits");
    for text in [text, &transaction] {
        assert!(!fifo(text).is_empty());
        assert_eq!(rule(text, 10_000, "A1").1, Rule::OneKind, "{text}");
    }
}

#[test]
fn failed_send_cites_the_rule_of_its_sdk_mode_and_selector() {
    let text = "\
topic orders FIFO 1 queue
series A message-group order-1
producer p1 selects by hash
group billing reads orders orderly
at 2s cut p1 from broker
at 3s p1 sends A1
run until 30s
";
    let grpc = text.replace(" selects by hash", "");
    let grpc = grpc.replace("cut p1 from broker", "proxy answers send with INTERNAL_SERVER_ERROR");
    let cases = [
        (text.to_owned(), Rule::SelectorSends),
        (text.replace("selects by hash", "selects by round-robin"), Rule::SendAttempts),
        (text.replace("selects by hash", "selects by hash, async"), Rule::AsyncSends),
        (grpc, Rule::GrpcSends),
    ];
    for (text, rule) in cases {
        let (_, one) = at(&text, 30_000, "A1");
        assert!(matches!(one.headline.reason(), Some(Reason::SendFailed { .. })), "{text}");
        assert_eq!(one.rule, rule, "{text}");
        assert!(!one.constants.is_empty(), "{text}");
    }
}
