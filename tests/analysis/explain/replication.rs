//! Explanations in runs with slaves.

use lockstep_analysis::explain::Rule;
use lockstep_analysis::guarantee::verdicts;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::violation::violation_report;
use lockstep_sim::monitor::guarantee::Guarantee;

use super::refinements::{assert_states, page};
use crate::analysis::helpers::{played, scenario};

fn failover(name: &str) -> String {
    scenario(&format!("tests/data/scenarios/rocketmq/failover-{name}.scn"))
}

#[test]
fn orderly_consumer_waits_for_a_lock_and_then_for_its_route() {
    let text = failover("outage");
    let waiting = ["The master broker is down", "requests locks only from a master"];
    assert_states(&page(&text, 40_000, "c1"), &waiting, &["rejects pulls"]);
    assert_states(&page(&text, 50_000, "c1"), &["still leads to s1"], &["is down"]);
}

#[test]
fn concurrent_consumer_depends_on_slave_reads() {
    let text = failover("pulls");
    assert_states(&page(&text, 45_000, "A40"), &["s1 rejects pulls"], &["lock"]);
    let text = failover("slave-read");
    assert_states(&page(&text, 35_000, "A40"), &["reads from the slave s1"], &["rejects"]);
}

#[test]
fn lock_needs_a_majority_in_strict_mode() {
    let text = failover("strict-locks-two-replicas").replace("at 36s", "at 66s");
    assert_states(
        &page(&text, 60_000, "A13"),
        &["majority of totalReplicas"],
        &["only from a master"],
    );
}

#[test]
fn refused_lock_is_not_held() {
    let text = failover("strict-locks-two-replicas").replace("at 36s", "at 66s");
    assert_states(&page(&text, 60_000, "lock q0"), &["is down"], &["c1 holds"]);
}

#[test]
fn master_without_its_slaves_grants_no_lock_in_strict_mode() {
    let text = failover("strict-locks-two-replicas").replace("broker crashes", "s1 crashes");
    let text = text.replace("at 36s", "at 66s").replace("broker starts", "s1 starts");
    assert_states(&page(&text, 60_000, "A13"), &["broker grants a lock only if a majority"], &[]);
}

#[test]
fn strict_mode_without_acting_master_is_not_blamed_on_running_replicas() {
    let page = page(&failover("strict-locks-alone"), 50_000, "A1");
    assert_states(&page, &["enableSlaveActingMaster is false"], &["too few replicas"]);
}

#[test]
fn send_that_was_not_replicated_names_its_result() {
    let text = failover("in-sync-replicas");
    assert_states(&page(&text, 9_000, "A2"), &["only when the message has reached a slave"], &[]);
    assert_states(&page(&text, 12_000, "A2"), &["failed at 00:11.000, but the broker stored"], &[]);
    assert_states(&page(&text, 23_000, "A3"), &["FLUSH_SLAVE_TIMEOUT"], &["failed at"]);
}

#[test]
fn lost_disk_is_not_called_a_power_loss() {
    let page = page(&failover("lost-disk"), 30_000, "A1");
    assert_states(&page, &["with an empty disk"], &["power", "flush"]);
}

#[test]
fn lost_disk_takes_the_messages_that_no_slave_has() {
    let text = failover("lost-disk").replace("s1 of broker", "s1 of broker, lag 20s");
    assert_states(&page(&text, 15_000, "A1"), &["before the message had reached a slave"], &[]);
}

#[test]
fn the_report_of_a_loss_with_a_disk_has_the_rule_of_replication() {
    let session = played(&scenario("tests/data/scenarios/diagnoses/disk-lost-before-copy.scn"));
    let first = verdicts(&session).into_iter().find(|one| one.guarantee == Guarantee::NothingLost);
    let breach = first.and_then(|verdict| verdict.first).unwrap();

    let report = violation_report(&session, &FactIndex::of(session.facts()), &breach).unwrap();
    assert_eq!(report.rule, Rule::Replication);
}
