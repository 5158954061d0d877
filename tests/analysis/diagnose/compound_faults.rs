//! Runs with several faults get true causes and harmless advice, or an admitted gap.

use std::ops::RangeBounds;

use lockstep_analysis::diagnose::RemedyKind::*;
use lockstep_analysis::diagnose::{RemedyEffect, SymptomKind};

use super::reported_cases::{case, diagnosed};

#[test]
fn an_invisible_duration_covers_the_slowest_batch_twice() {
    let (diagnosis, report) = diagnosed(&case("slow-simple-consumer"));
    let step = &diagnosis.plan.steps[0];
    assert_eq!((step.kind, step.value), (InvisibleDuration, 52_000), "{report}");
}

#[test]
fn a_change_that_turns_loss_into_disorder_is_a_trade_off() {
    let (diagnosis, report) = diagnosed(&case("no-retry-queue"));
    let remedy = diagnosis.findings[0].remedies.first().expect(&report);
    assert_eq!((remedy.kind, remedy.is_harmful, remedy.is_recommended), (RetryQueue, true, false));
}

#[test]
fn messages_in_removed_queues_are_blamed_on_the_removal() {
    let (_, report) = diagnosed(&case("shrink-during-hang"));
    assert!(report.contains("the queues were removed before they were drained"), "{report}");
}

#[test]
fn a_long_call_during_a_partition_gets_no_invented_cause() {
    let (_, report) = diagnosed(&case("partition-during-long-call"));
    let stall = report.split("\n\n").find(|part| part.contains("stuck at Z1")).expect(&report);
    assert!(stall.starts_with("A slow listener call blocks its queue"), "{report}");
    assert_eq!(report.matches("stuck at Z1").count(), 1, "{report}");
}

#[test]
fn a_full_disk_is_a_finding_only_once_the_broker_has_checked_it() {
    let text = "topic t 1 queue\ngroup g reads t orderly\nproducer p selects by hash\n\
                consumer c in g\nat 3s p sends A1..A80, every 1s\nat 5s disk 95% full\n\
                at 30s disk 50% full\nrun until 2m\n";
    let (diagnosis, report) = diagnosed(text);
    assert_eq!((diagnosis.summary.total().processed, &*report), (80, "No problems found."));
    assert!(diagnosed(&text.replace("30s", "65s")).1.contains("disk is full"));
}

#[test]
fn the_backlog_of_an_outage_is_not_blamed_on_a_key_or_said_to_vanish() {
    let (_, report) = diagnosed(&case("outage-before-kills"));
    for wrong in
        ["bottleneck is message group", "finer sharding key", "Shorten the pause", "550 → 0"]
    {
        assert!(!report.contains(wrong), "{report}");
    }
    assert!(report.contains("The peak lag rises from 550 to 610."), "{report}");
}

#[test]
fn what_follows_the_return_of_a_master_is_not_blamed_on_its_absence() {
    let (_, report) = diagnosed(&case("empty-master-returns"));
    let outage = report.split("\n\n").find(|part| part.contains("needs the queue's lock"));

    // The master returns at 01:40.
    let until_return = "2 stalls\n  Example: billing was stuck at AE12 in q0 for 1 min 5.9 s, \
                        starting at 00:34.100.";
    assert!(outage.is_some_and(|part| part.contains(until_return)), "{report}");
    assert!(report.contains("start again at offset 0"), "{report}");
}

#[test]
fn an_unread_queue_is_no_normal_recovery() {
    let (_, report) = diagnosed(&case("unread-queues-and-full-disk"));
    assert!(!report.contains("under 30 s"), "{report}");
}

#[test]
fn a_plan_states_the_loss_that_it_leaves() {
    let (_, report) = diagnosed(&case("reset-after-discarded-result"));
    let (findings, plan) = report.split_once("Recommended changes").unwrap();
    assert!(!findings.contains("out of order"), "AJ9 finished before AJ22 started: {report}");
    assert!(plan.contains("400 messages"), "{report}");
}

#[test]
fn a_retry_inside_a_broadcasting_listener_can_be_overtaken() {
    let (_, report) = diagnosed(&case("broadcast-listener-retry"));
    assert!(report.contains("A2 before it had finished the earlier message A1"), "{report}");
}

#[test]
fn a_setting_that_starts_no_call_sooner_is_neither_cause_nor_remedy() {
    let (_, report) = diagnosed(&case("unlock-before-rebalance"));
    assert!(report.contains("The longest stall lasted 20.0 s"), "{report}");
    assert!(!report.contains("A delayed unlock holds up"), "{report}");
    assert!(!report.contains("JVM: -Drocketmq.client.unlockDelayTimeMills=0\n"), "{report}");
}

#[test]
fn a_plan_has_the_capacity_for_a_longer_load() {
    for source in ["ordered-group-overloads", "ordered-group-at-capacity"].map(case) {
        let (diagnosis, report) = diagnosed(&source);
        let planned = diagnosis.planned_source(&source).expect(&report);

        let (longer, report) = diagnosed(&planned.replace("600 messages", "2700 messages"));
        let figures = longer.summary.total();
        assert_eq!((figures.out_of_order, figures.is_lag_growing), (0, false), "{report}");
    }
}

#[test]
fn a_stall_that_goes_on_comes_first_and_no_early_unlock_is_added_in_vain() {
    let (diagnosis, report) = diagnosed(&case("poison-during-kills"));
    assert!(report.starts_with("A failing message blocks its queue"), "{report}");
    assert!(diagnosis.plan.steps.iter().all(|step| step.kind != HandoverDelays), "{report}");
}

#[test]
fn a_hang_is_no_lack_of_threads() {
    let (diagnosis, report) = diagnosed(&case("hang-fills-batches"));
    assert!(!report.contains("The bottleneck is the threads"), "{report}");

    let mut remedies = diagnosis.findings.iter().flat_map(|finding| &finding.remedies);
    assert!(remedies.any(|remedy| remedy.kind == InvisibleDuration), "{report}");
}

#[test]
fn a_duplicate_is_blamed_on_the_consumer_whose_delivery_expired() {
    let (_, report) = diagnosed(&case("long-call-and-proxy-outage"));
    assert!(!report.contains("ack from c2"), "{report}");
    assert!(report.contains("2 duplicates"), "{report}");
}

#[test]
fn the_stalls_of_an_outage_are_not_blamed_on_a_poison_message() {
    let (diagnosis, report) = diagnosed(&case("poison-and-outage"));
    let stalls: Vec<_> = diagnosis.symptoms().map(|one| one.total).collect();
    assert_eq!(stalls, [1, 3], "{report}");
}

/// The number of the cases below that `cargo xtask test` checks.
const QUICK_CASES: usize = 4;

#[test]
fn no_cause_is_named_that_the_run_contradicts() {
    assert_no_contradicted_cause(..QUICK_CASES);
}

#[test]
#[ignore = "slow"]
fn no_cause_is_named_that_one_of_the_remaining_runs_contradicts() {
    assert_no_contradicted_cause(QUICK_CASES..);
}

fn assert_no_contradicted_cause(part: impl RangeBounds<usize>) {
    let cases = [
        ("acknowledged-behind-a-gap", "No valid ack"),
        ("retry-before-lost-acks", "J5 was delivered to g more than once"),
        ("skipped-after-lost-disk", "cannot keep up"),
        ("failure-overlaps-success", "earlier message F4"),
        ("reset-during-a-call", "earlier message Y11"),
        ("handover-during-a-stall", "00:50.800.\n  Cause: A rebalance took"),
        ("handover-during-a-stall", "about 4.8 messages"),
        ("ack-among-mixed-clients", "but not acknowledged"),
        ("restart-with-unequal-subscriptions", "never delivered, 1 stall"),
        ("uncommitted-in-removed-queue", "Status of R1"),
        ("slow-call-without-renewal", "1 stall, 1 duplicate"),
        ("slow-call-without-renewal", "invisible time is too short"),
        ("uncommitted-at-shutdown", "while listener calls were still running"),
        ("failing-in-removed-queue", "L5 failed 22 times"),
        ("retries-in-removed-queue", "Retries block a queue"),
        ("stall-at-capacity", "cannot keep up"),
        ("dead-lettered-twice-in-a-backlog", "324 per minute"),
        ("shrink-with-one-client-id", "removed before they were drained"),
        ("outage-behind-a-poison-message", "An outage stalls consumption"),
        ("mixed-strategies-until-a-stop", "compute their shares inconsistently"),
        ("lock-wait-between-retries", "Pauses after failures"),
        ("dead-lettered-by-two-clients", "redelivered and dead-lettered again"),
        ("vanished-owner-and-lost-disk", "listener on c2 was still running"),
        ("mixed-strategies-and-partition", "strategies\n  Total: 2 stalls, 1 duplicate"),
        ("handover-before-failures", "at Z5 in q0 for 1 min 27 s"),
        ("stopped-broker-behind-a-proxy", "orderTopicConf"),
        ("no-quorum-and-shutdown", "waits for the next rebalance"),
        ("outage-with-even-keys", "bottleneck is message group"),
        ("unlock-before-a-late-rebalance", "A delayed unlock holds up"),
        ("repeated-while-invisible", "No valid ack"),
        ("bad-consumer-before-an-outage", "Pauses after failures limit"),
        ("few-threads-and-vanished-owner", "75 messages in a backlog"),
        ("slow-consumer-and-proxy-partition", "The proxy rejects receives"),
        ("slow-consumer-and-proxy-partition", "failed calls."),
        ("two-retry-copies", "M37 more than once.\n  Cause: A rebalance"),
        ("two-groups-with-other-bottlenecks", "messages waiting, in 2 consumer groups"),
        ("round-robin-and-concurrent-group", "653 messages out of order"),
        ("partition-before-a-lost-unlock", "01:10.000.\n  Cause: c1 gave up the queue"),
        ("hang-after-busy-threads", "CV5 was blocked for 1 min 15 s because c1 was hung"),
        (
            "reset-of-an-unread-queue",
            "D1 was never delivered to billing.\n  Cause: An offset reset",
        ),
        ("handover-after-an-outage", "02:10.040.\n  Cause: `broker` was down"),
        ("partition-before-two-crashes", "c1 died before"),
        ("short-invisible-time-and-hang", "M4 more than once.\n  Cause: c2 was hung"),
        ("power-loss-and-slow-consumer", "The mean call took"),
        ("host-fails-after-the-peak", "gets 100% of the messages"),
        ("old-offsets-and-two-locks", "processed T10 more than once.\n  Cause: c1 held"),
        ("busy-threads-and-unowned-queue", "with other queues\n  Total: 8 stalls"),
        ("hot-key-and-failing-consumer", "The backlog had 131 messages"),
        ("hot-key-and-failing-consumer", "failed calls. Status of"),
        ("poison-among-mixed-clients", "kept in client memory"),
        ("power-loss-behind-a-cache", "stored afterwards"),
        ("uncommitted-at-a-crash", "Consumers die before committing"),
        (
            "uncommitted-and-failing-batches",
            "BA1 was delivered to billing more than once.\n  Cause: A listener call",
        ),
        ("late-acks-and-crash", "N15 more than once.\n  Cause: c2 died"),
        ("late-acks-and-crash", "so AH1 was redelivered even though"),
        ("delayed-unlock-then-exit", "Status of D23 at 01:35"),
        ("kill-before-a-power-loss", "00:45.480.\n  Cause: The mechanism was not identified, but"),
        ("two-calls-after-lost-locks", "stuck at LG2 in q3 for 19.5 s"),
        ("crash-before-an-outage", "L13 waited 45.5 s. broker was down"),
        ("hot-key-and-listener-outage", "One message group limits"),
        ("failures-in-late-batches", "Pauses after failures limit"),
        ("hang-during-a-retry", "stuck at U11 in q1"),
        ("uncommitted-and-last-calls", "264 stalls"),
        ("rebalance-before-a-clock-jump", "during a listener call\n  Total: 6 duplicates"),
        (
            "slow-consumer-and-kills",
            "The mean call took 290 ms on c3, and 59 ms on the other consumers. Status",
        ),
        ("interrupted-batches", "5 messages redelivered"),
        ("uncommitted-at-a-power-loss", "A broker crash loses consumer progress"),
        ("restart-after-an-acting-master", "AM9 more than once.\n  Cause: c1 shut down"),
        ("overload-behind-a-shrink", "about 20 messages a second"),
        ("overload-behind-a-shrink", "not a recommendation: Keep 8 read queues"),
        ("listener-outage", "cannot keep up"),
        ("classic-crash-and-proxy-partition", "c1 died, so the messages"),
        ("backlog-beside-a-larger-lag", "(peak lag 1\u{2009}053"),
    ];

    let mut found = Vec::new();
    for (_, (name, wrong)) in cases.into_iter().enumerate().filter(|(at, _)| part.contains(at)) {
        let (_, report) = diagnosed(&case(name));
        if report.contains(wrong) {
            found.push(format!("{name} has {wrong:?}:\n{report}"));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n\n"));
}

#[test]
fn a_plan_adds_no_waiting_sends_no_blocked_queue_and_no_overtaking() {
    for (name, harmful) in [
        ("async-over-slow-link", SyncSends),
        ("poison-sent-last", OrderlyListener),
        ("concurrent-retries-in-an-outage", RetryLimit),
    ] {
        let (diagnosis, report) = diagnosed(&case(name));
        assert!(diagnosis.plan.steps.iter().all(|step| step.kind != harmful), "{name}: {report}");
    }
}

#[test]
fn a_problem_without_an_error_is_still_reported() {
    for (name, wanted) in [
        ("slow-producer", "A producer cannot keep up"),
        ("rollback-with-auto-commit", "ROLLBACK acknowledges a message\n  Total: 1 message lost"),
        ("dead-letter-still-in-a-batch", "F6 before it had finished the earlier message F5"),
        ("overtaken-after-discarded-result", "result for V19 was discarded"),
        ("call-of-30-seconds", "The longest stall lasted 30"),
        ("broadcasting-partition", "A network partition stalls consumption"),
        ("burst-and-listener-outage", "The lag reached 1"),
        ("pause-during-a-cleanup", "Consumption is paused"),
        ("mixed-strategies-and-restarts", "has been stuck at"),
        ("hot-key-between-failed-sends", "billing would fall behind"),
    ] {
        let (_, report) = diagnosed(&case(name));
        assert!(report.contains(wanted), "{name}: {report}");
    }
}

#[test]
fn a_report_states_the_limits_of_its_causes_and_changes() {
    for (name, wanted) in [
        ("dead-holder-and-busy-threads", "accounts for only part of this stall"),
        ("plan-with-a-higher-peak", "The peak lag rises from 11 to 276."),
        ("unordered-group-and-hang", "updateSubGroup"),
        ("power-loss-and-slow-consumer", "SYNC_FLUSH"),
        ("no-retry-queue-and-crashes", "-t '%RETRY%mail' -r 1 -w 1"),
        ("hot-key", "A timeout is no substitute"),
        ("failures-in-late-batches", "The other changes alone give a worse run."),
        ("mixed-strategies-and-overlap", "Use the same `allocateMessageQueueStrategy`"),
        ("round-robin-and-restarts", "SelectMessageQueueByHash"),
        ("crash-among-mixed-clients", "consumer.shutdown(); // DefaultMQPushConsumer"),
    ] {
        let (_, report) = diagnosed(&case(name));
        assert!(report.contains(wanted), "{name}: {report}");
    }
}

#[test]
fn a_retry_in_a_topic_without_read_queues_is_lost() {
    let source = "topic t FIFO 1 queue\ngroup g reads t concurrent, retry-queue-nums 0\n\
                  producer p1\nconsumer c1 in g\nat 2s g retry-queue-nums 1\nat 3s A1 fails once\n\
                  at 3s p1 sends A1\nrun until 120s\n";
    let (_, report) = diagnosed(source);
    assert!(report.contains("1 message lost"), "{report}");
    assert!(report.contains("has only 0 read queues"), "{report}");
}

#[test]
fn no_step_of_a_plan_strands_the_messages_that_another_saves() {
    let (diagnosis, report) = diagnosed(&case("shrink-during-listener-outage"));
    let is_stranded = |effect: &RemedyEffect| effect.kind == SymptomKind::NeverDelivered;
    let stranded = diagnosis.plan.effects.iter().find(|effect| is_stranded(effect));
    assert_eq!(stranded.map(|effect| effect.after), Some(0), "{report}");
}

#[test]
fn no_upgrade_is_recommended_while_a_message_keeps_failing() {
    let (diagnosis, report) = diagnosed(&case("upgrade-with-a-poison-message"));
    assert!(report.contains("not a recommendation: Upgrade"), "{report}");
    assert!(diagnosis.plan.steps.iter().all(|step| step.kind != Upgrade), "{report}");
}

#[test]
fn a_plan_selects_queues_by_key_although_more_threads_hide_the_disorder() {
    let (diagnosis, report) = diagnosed(&case("round-robin-and-few-threads"));
    assert!(diagnosis.plan.steps.iter().any(|step| step.kind == HashSelector), "{report}");
}

#[test]
fn no_command_of_a_plan_resets_the_options_of_another() {
    let (_, report) = diagnosed(&case("two-changes-to-one-group"));
    let (_, plan) = report.split_once("Recommended changes").expect(&report);

    let commands: Vec<&str> = plan.lines().filter(|line| line.contains("  mqadmin ")).collect();
    let updates: Vec<_> = commands.iter().filter(|line| line.contains("updateSubGroup")).collect();
    assert_eq!(updates.len(), 2, "{plan}");
    assert!(updates.iter().all(|line| line.ends_with("-o true -r 8")), "{plan}");
}

#[test]
fn a_plan_may_uncover_disorder_if_it_leaves_less_of_it() {
    let (diagnosis, report) = diagnosed(&case("one-client-id-and-outage"));
    assert!(diagnosis.plan.steps.iter().any(|step| step.kind == UniqueClientId), "{report}");
}

#[test]
#[ignore = "slow"]
fn an_occurrence_with_two_causes_gets_both() {
    for (name, second) in [
        ("one-client-id-and-vanished-host", "c3 terminated without notifying the broker"),
        ("unreadable-and-mixed-strategies", "different allocation strategies"),
        ("concurrent-retry-and-new-route", "a failed message is sent back"),
        ("delayed-unlock-during-a-hang", "kept the broker lock"),
        ("uncommitted-and-last-calls", "c1 died before"),
        ("delayed-unlock-and-partitioned-successor", "unlockDelayTimeMills"),
        ("poison-before-rolling-kills", "A7 failed"),
        ("no-renewal-and-proxy-restart", "proxy"),
        ("abandoned-unlock-and-one-thread", "1 thread"),
        ("delayed-unlock-during-a-partition", "partition"),
        ("hang-in-a-retried-call", "A1 failed 20 times"),
        ("round-robin-and-concurrent-listener", "app uses a concurrent listener"),
    ] {
        let (_, report) = diagnosed(&case(name));
        let mut additions = report.lines().filter_map(|line| line.split_once("second cause"));
        assert!(additions.any(|(_, rest)| rest.contains(second)), "{name}: {report}");
    }
}

#[test]
fn a_stall_counts_although_its_messages_are_skipped_or_lost() {
    for (name, least_ms) in [
        ("stall-until-a-reset", 69_000),
        ("stall-until-a-lost-disk", 34_000),
        ("pause-during-a-cleanup", 90_000),
    ] {
        let (diagnosis, report) = diagnosed(&case(name));
        assert!(diagnosis.summary.total().longest_stall_ms >= least_ms, "{name}: {report}");
    }
}
