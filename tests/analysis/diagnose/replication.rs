//! Causes in the replication between a master and its slaves, and their remedies.

use lockstep_analysis::diagnose::Finding;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};

use super::measured_symptoms::{findings, fixed_sources};
use crate::analysis::helpers::scenario;

fn failover(name: &str) -> String {
    scenario(&format!("tests/data/scenarios/rocketmq/failover-{name}.scn"))
}

fn has(text: &str, code: &str) -> bool {
    findings(text).iter().any(|finding| finding.code() == code)
}

#[track_caller]
fn finding(text: &str, code: &str) -> Finding {
    let found = findings(text);
    let codes: Vec<_> = found.iter().map(Finding::code).collect();
    found.into_iter().find(|finding| finding.code() == code).unwrap_or_else(|| panic!("{codes:?}"))
}

/// Asserts that the first remedy of a finding adds a setting, and that the finding is then gone.
#[track_caller]
fn assert_fixed_by(text: &str, code: &str, setting: &str) {
    let fixed = fixed_sources(text, &finding(text, code));
    assert!(fixed.first().is_some_and(|fixed| fixed.contains(setting)), "{fixed:#?}");
    assert!(!has(&fixed[0], code), "{}", fixed[0]);
}

#[test]
fn outage_names_the_setting_that_keeps_the_slave_out() {
    let text = scenario("www/lessons/11-1-master-dies.scn");
    assert_fixed_by(&text, "no-failover", "enableSlaveActingMaster true");
    assert_fixed_by(&failover("pulls"), "no-failover", "slaveReadEnable true");
}

#[test]
fn release_without_an_acting_master_is_not_offered_one() {
    let text = scenario("www/lessons/11-1-master-dies.scn").replace(" 5.3\n", " 4.9\n");
    let remedies = finding(&text, "no-failover").remedies;
    assert_eq!(Vec::from_iter(remedies.iter().map(|one| one.kind.code())), ["automatic-failover"]);
}

#[test]
fn outage_without_a_running_slave_is_a_plain_outage() {
    let text = scenario("www/lessons/11-1-master-dies.scn") + "at 10s s1 crashes\n";
    assert!(!has(&text, "no-failover") && has(&text, "stalled-queue"));
}

#[test]
fn repeats_name_the_replica_with_the_old_offsets() {
    assert_fixed_by(
        &failover("acting-master-offsets"),
        "master-has-old-offsets",
        "totalReplicas 2",
    );
    let text = "set slaveReadEnable true
add slave s1 of broker
topic t 1 queue
group g reads t concurrent
producer p selects by hash
consumer c1 in g
at 2s p sends A1
at 12s p sends A2
at 20s c1 stops
at 21s broker crashes
at 25s c2 joins g
run until 40s
";
    assert!(has(text, "slave-has-old-offsets") && !has(text, "master-has-old-offsets"));
}

#[test]
fn two_lock_holders_are_prevented_by_a_majority() {
    assert_fixed_by(&failover("two-lock-holders"), "locks-not-shared", "lockInStrictMode true");
}

#[test]
fn strict_locks_are_printed_and_replayed_with_acting_master() {
    let text = failover("two-lock-holders");
    let found = finding(&text, "locks-not-shared");
    let session = play(&load(&text).unwrap());
    let speaker = Speaker { world: session.world(), locale: Locale::En };
    let printed = speaker.remedy(&found, &found.remedies[0]).code.unwrap();
    assert_eq!(printed, "enableSlaveActingMaster=true\nlockInStrictMode=true\ntotalReplicas=3");
    let change = format!("{:?}", found.remedies[0].change);
    assert!(change.contains("kind: ActingMaster, value: 1"), "{change}");
}

#[test]
fn lost_disk_gets_no_advice_about_flushing() {
    let text = failover("lost-disk");
    assert_eq!(finding(&text, "disk-lost").remedies, []);
    assert!(!has(&text, "messages-lost") && !has(&text, "skipped-after-power-loss"));
}

#[test]
fn refused_send_names_the_missing_replicas() {
    let text = failover("in-sync-replicas") + "set enableSlaveActingMaster true\n";
    assert!(has(&text, "too-few-replicas") && !has(&text, "sends-failed"));
}

#[test]
fn send_that_timed_out_at_a_sync_master_is_reported_although_it_was_delivered() {
    let text = scenario("www/lessons/11-3-failed-but-delivered.scn");
    let found = finding(&text, "send-timed-out-at-sync-master");
    let kinds: Vec<_> = found.remedies.iter().map(|remedy| remedy.kind.code()).collect();
    assert_eq!(kinds, ["send-timeout", "resend"]);
    assert!(!has(&text, "stored-despite-failure"));
}

#[test]
fn send_whose_response_was_lost_is_not_blamed_on_replication() {
    let text = "topic t 1 queue
group g reads t orderly
producer p selects by hash
consumer c1 in g
at 1s lose next send-answer
at 2s p sends A1
run until 20s
";
    let codes: Vec<_> = findings(text).iter().map(Finding::code).collect();
    assert_eq!(codes, ["stored-despite-failure"]);
}

#[test]
fn status_other_than_send_ok_is_reported() {
    assert!(has(&failover("in-sync-replicas"), "send-not-replicated"));
    let text = failover("slave-dies");
    assert!(!has(&text, "send-not-replicated"));
    assert!(has(&text.replace(" 5.3\n", " 4.9\n"), "send-not-replicated"));
}

#[test]
fn stall_is_reported_although_its_consumer_was_replaced() {
    let text = "add slave s1 of broker
topic t 1 queue
group g reads t orderly, handles in 10s
producer p selects by hash
consumer c1 in g
at 2s p sends A1..A8
at 5s broker crashes
at 100s c1 stops
at 101s broker starts
at 110s c2 joins g
run until 240s
";
    let stall = finding(text, "no-failover").symptoms[0].clone();
    assert_eq!(stall.at_ms + stall.duration_ms.expect("a stall has a duration"), 100_000);
}

#[test]
fn ending_an_incident_changes_no_constant() {
    let waiting = finding(&failover("two-lock-holders"), "message-still-waiting");
    let remedies = format!("{:?}", waiting.remedies);
    assert!(!remedies.contains("BrokerSetting"), "{remedies}");
}

#[test]
fn strict_locks_without_an_acting_master_are_named() {
    let text = scenario("tests/data/scenarios/rocketmq/failover-strict-locks-alone.scn");
    assert_fixed_by(&text, "no-lock-quorum", "enableSlaveActingMaster true");
}

#[test]
fn synchronous_replication_has_the_settings_of_the_release() {
    use super::reported_cases::{case, diagnosed};

    for (model, has_replica_counts) in [("5.3", true), ("4.9", false)] {
        let (_, report) = diagnosed(&case("disk-lost-before-copy").replace("5.3", model));
        assert!(report.contains("broker.conf: brokerRole=SYNC_MASTER"), "{report}");
        assert!(report.contains("lost 20 → 1"), "{report}");
        assert_eq!(report.contains("inSyncReplicas=2"), has_replica_counts, "{report}");
    }
}
