//! Causes in the replication between a master and its slaves, and their remedies.

use lockstep_analysis::diagnose::Issue;

use super::measured_symptoms::{fixed_sources, issues};
use crate::helpers::scenario;

fn failover(name: &str) -> String {
    scenario(&format!("tests/scenarios/rocketmq/failover-{name}.scn"))
}

fn has(text: &str, code: &str) -> bool {
    issues(text).iter().any(|issue| issue.code() == code)
}

#[track_caller]
fn issue(text: &str, code: &str) -> Issue {
    let found = issues(text);
    let codes: Vec<_> = found.iter().map(Issue::code).collect();
    found.into_iter().find(|issue| issue.code() == code).unwrap_or_else(|| panic!("{codes:?}"))
}

/// Asserts that the first remedy of an issue adds a setting, and that the issue is then gone.
#[track_caller]
fn assert_fixed_by(text: &str, code: &str, setting: &str) {
    let fixed = fixed_sources(text, &issue(text, code));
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
    assert_eq!(issue(&text, "no-failover").remedies, []);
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
fn lost_disk_gets_no_advice_about_flushing() {
    let text = failover("lost-disk");
    assert_eq!(issue(&text, "disk-lost").remedies, []);
    assert!(!has(&text, "messages-lost") && !has(&text, "skipped-after-power-loss"));
}

#[test]
fn refused_send_names_the_missing_replicas() {
    let text = failover("in-sync-replicas") + "set enableSlaveActingMaster true\n";
    assert!(has(&text, "too-few-replicas") && !has(&text, "sends-failed"));
}
