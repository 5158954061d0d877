//! `lockstep trace`.

use serde_json::Value;

use crate::common::{Call, Folder, GOOD, POISON, assert_contains, rejected};

fn records(call: &Call) -> Vec<Value> {
    call.out.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

fn first<'r>(records: &'r [Value], fact: &str) -> &'r Value {
    records.iter().find(|record| record["fact"] == fact).unwrap()
}

#[test]
fn text_and_json_have_one_line_for_each_fact() {
    let folder = Folder::new(&[("a.scn", GOOD)]);
    let text = folder.run("trace a.scn").exits(0).out;
    assert_contains(&text, "line 7: at 3s p1 sends A1\n");
    let records = records(&folder.run("trace --json a.scn").exits(0));
    assert_eq!(records.len(), text.lines().count());
    let handled = first(&records, "HandlingEnded");
    assert_eq!(handled["at_ms"], 3_000);
    assert_eq!(handled["message"], "A1");
    assert_eq!(handled["consumer"], "c1");
    assert_eq!(handled["group"], "billing");
    assert_eq!(handled["outcome"], "Success");
    let sentence = handled["text"].as_str().unwrap();
    assert!(text.lines().any(|l| l.starts_with("00:03.000") && l.ends_with(sentence)), "{text}");
}

#[test]
fn pop_facts_have_json_fields() {
    let source = "topic T FIFO 1 queue\ngroup G reads T fifo\nproducer p1\nconsumer c1 in G simple\n\
        at 1s p1 sends A1\nat 2s c1 receives invisible-duration 20s\nat 3s c1 acks A1\n\
        at 4s reset G to latest\nat 5s broker loses power\n";
    let records = records(&Folder::new(&[("a.scn", source)]).run("trace --json a.scn"));
    let fact = |name| first(&records, name);
    assert_eq!(fact("Popped")["until_ms"], 22_000);
    assert_eq!(fact("Popped")["queue"], 0);
    assert_eq!(fact("Acked")["result"], "Next(1)");
    assert_eq!(fact("ClientRegistered")["proxy"], "proxy");
    assert_eq!(fact("OffsetReset")["how"], "Pending");
    assert_eq!(fact("BrokerStopped")["how"], "PowerLoss");
    let common = ["at_ms", "event", "fact", "text"];
    let bare = |r: &&Value| r.as_object().unwrap().keys().all(|k| common.contains(&k.as_str()));
    assert_eq!(records.iter().filter(bare).filter(|r| r["fact"] != "OrderInfoSaved").count(), 0);
}

#[test]
fn a_rejected_statement_is_shown_with_its_reason() {
    let folder = Folder::new(&[("a.scn", &rejected())]);
    let reason = &folder.run("check --json a.scn").result()["failures"][0]["text"];
    let reason = reason.as_str().unwrap();
    assert_contains(reason, "c1");
    let expected = format!("REJECTED line 9: at 5s c1 starts ({reason})\n");
    assert_contains(&folder.run("trace a.scn").exits(0).out, &expected);
    let records = records(&folder.run("trace --json a.scn"));
    assert_contains(first(&records, "CommandRefused")["text"].as_str().unwrap(), reason);
}

#[test]
fn client_log_adds_the_lines_that_clients_would_write() {
    let folder = Folder::new(&[("a.scn", POISON)]);
    assert_contains(
        &folder.run("trace --client-log a.scn").out,
        "| c1: WARN ConsumeMessageOrderlyService - consumeMessage return not OK (orderly), Group: billing",
    );
    let json = folder.run("trace --json --client-log a.scn").out;
    assert_contains(&json, "\"client_log\":\"c1: INFO RebalanceImpl");
}

#[test]
fn mermaid_diagram_has_the_requests_of_one_subject() {
    let folder = Folder::new(&[("a.scn", crate::common::POISON)]);
    let queue = folder.run("trace --mermaid a.scn").exits(0).out;
    assert!(queue.starts_with("sequenceDiagram\n"), "{queue}");
    assert!(["LOCK_BATCH_MQ", "PULL_MESSAGE"].iter().all(|name| queue.contains(name)), "{queue}");
    let message = folder.run("trace --mermaid --of A2 a.scn").exits(0).out;
    assert!(message.contains("listener fails ×") && !message.contains("A1"), "{message}");
    for arguments in ["--mermaid --of c1", "--mermaid --of Z9", "--mermaid --json", "--of q0"] {
        folder.run(&format!("trace a.scn {arguments}")).exits(2);
    }
}
