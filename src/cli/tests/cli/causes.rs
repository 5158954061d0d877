//! Causes that resemble another one: a lost disk and a power loss, a refusal and a timeout, a dropped
//! broadcast and a missing retry queue, and the reasons for which a key selects no queue.

use crate::common::{Folder, assert_contains};

const LOST_DISK: &str = include_str!("causes/lost-disk-guarantee.scn");

/// Returns the output of a command, which calls its scenario `a.scn`.
fn output(source: &str, command: &str) -> String {
    Folder::new(&[("a.scn", source)]).run(command).out
}

fn assert_lacks(text: &str, part: &str) {
    assert!(!text.contains(part), "{part:?} is in:\n{text}");
}

fn result(source: &str, command: &str) -> serde_json::Value {
    Folder::new(&[("a.scn", source)]).run(command).json()["files"][0]["result"].take()
}

#[test]
fn no_loss_is_not_guaranteed_after_a_lost_disk() {
    let result = result(LOST_DISK, "diagnose --guarantees --json a.scn");
    let guarantees = result["guarantees"].as_array().unwrap();
    let no_loss = guarantees.iter().find(|one| one["code"] == "no-loss").unwrap();

    assert_eq!(no_loss["violations"], 2);
    assert_eq!(no_loss["guaranteed"], false);
}

#[test]
fn a_send_that_the_master_refuses_does_not_time_out() {
    let source = include_str!("causes/refused-send.scn");
    assert_lacks(&output(source, "trace a.scn"), "timed out");

    let explanation = output(source, "explain a.scn A1");
    assert_contains(&explanation, "inSyncReplicas");
    assert_lacks(&explanation, "unreachable");

    let source = format!("{source}expect A1 refused with too-few-replicas\n");
    let result = result(&source, "check --json a.scn");
    let failures = result["failures"].as_array().unwrap().iter().map(|one| &one["statement"]);
    assert_eq!(Vec::from_iter(failures), ["p1 timed-out", "A1 refused with connection-failed"]);
}

#[test]
fn a_key_that_a_lost_disk_moves_gets_the_advice_for_an_outage() {
    let text = output(include_str!("causes/lost-disk-moves-key.scn"), "diagnose a.scn");
    assert_contains(&text, "orderTopicConf");
    assert_lacks(&text, "select the queue by the key");
}

#[test]
fn a_dropped_broadcast_is_not_blamed_on_the_retry_queues_of_another_group() {
    let source = include_str!("causes/broadcast-beside-no-retry-queue.scn");
    let text = output(source, "explain a.scn --in billing A1");
    assert_contains(&text, "broadcasting");
    assert_lacks(&text, "no retry queue");
}

#[test]
fn the_rule_of_a_dropped_broadcast_is_the_clients() {
    let result = result(include_str!("causes/broadcast-drop.scn"), "explain --json a.scn A1");
    let rule = &result["explanations"][0]["rules"][0];
    assert_eq!(rule["name"], "Broadcasting");
    assert_eq!(rule["source"], "ConsumeMessageConcurrentlyService.processConsumeResult");
}

#[test]
fn the_rule_of_a_lost_message_is_that_of_its_own_loss() {
    let rule = |source| {
        let result = result(source, "explain --json a.scn A1");
        result["explanations"][0]["rules"][0]["name"].clone()
    };
    assert_eq!(rule(include_str!("causes/power-loss-and-slave-disk.scn")), "Flush");
    assert_eq!(rule(LOST_DISK), "Replication");
}

#[test]
fn a_comparison_does_not_call_a_lost_disk_a_power_loss() {
    let source = include_str!("causes/lost-disk-compare.scn");
    let intact = source.replace("at 5s    broker loses its disk\n", "");
    let folder = Folder::new(&[("a.scn", &intact), ("b.scn", source)]);

    let text = folder.run("compare a.scn b.scn").out;
    assert_contains(&text, "its disk failed");
    assert_lacks(&text, "power");
}

#[test]
fn transactions_are_not_blamed_on_the_selector() {
    let text =
        output(include_str!("causes/transaction-selector.scn"), "diagnose --guarantees a.scn");
    assert_contains(&text, "because p1 sends transactional messages");
    assert_lacks(&text, "does not select the queue");
}

#[test]
fn messages_without_a_message_group_are_not_blamed_on_the_selector() {
    let text = output(include_str!("causes/keyless-selector.scn"), "diagnose --guarantees a.scn");
    assert_contains(&text, "the messages of p1 have no message group");
    assert_lacks(&text, "does not select the queue");
}

#[test]
fn reordered_transactions_have_a_cause_and_a_remedy() {
    let source = include_str!("causes/transaction-unknown-cause.scn");
    let finding = &result(source, "diagnose --json a.scn")["findings"][0];

    assert_eq!(finding["title"], "Transactional sends ignore the message group");
    assert_eq!(finding["remedies"][0]["code"], "no-transactions");
}
