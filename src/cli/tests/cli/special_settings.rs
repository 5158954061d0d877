//! Rare settings are simulated as RocketMQ has them, or what depends on them does not pass.

use serde_json::json;

use crate::common::{Call, Folder, column};

fn check(source: &str) -> Call {
    Folder::new(&[("a.scn", source)]).run("check --json a.scn")
}

#[test]
fn a_drained_resize_through_the_proxy_keeps_the_order() {
    for (first_s, resize_s) in [(3, 20), (30, 35), (39, 39)] {
        let source = format!(
            "topic orders FIFO 2 queues
group billing reads orders orderly, handles in 2s
consumer c1 in billing
producer p1
at 0s B2 takes 5s
at {first_s}s p1 sends B1
at {resize_s}.5s orders 8 queues
at 200s p1 sends B2 B3 every 100ms
expect B1..B3 handled in this order"
        );
        check(&source).exits(0);
    }
}

#[test]
fn a_legacy_reset_changes_nothing_behind_a_local_proxy() {
    let source = "model 5.1
set \"proxyMode LOCAL\" 1
topic orders FIFO 1 queue
group billing reads orders fifo, handles in 100ms
consumer c1 in billing grpc push
producer p1
at 3s p1 sends A1 A2
at 20s reset billing to time 0
run until 90s
expect A1 handled once";
    check(source).exits(0);
    check(&source.replace("LOCAL\" 1", "LOCAL\" 0")).exits(1);
}

#[test]
fn a_4x_listener_ignores_the_retry_limit_of_its_group() {
    let source = "set retryMaxTimes 1
topic orders 2 queues
group billing reads orders concurrent
consumer c1 in billing
producer p1 selects by hash
at 1s A1 fails 3 times
at 3s p1 sends A1
expect A1 handled";
    check(source).exits(0);
}

#[test]
fn a_message_before_the_failing_one_of_its_batch_is_not_handled_once() {
    let source = "topic orders FIFO 1 queue
group billing reads orders orderly, handles in 100ms, batch 3
producer p1
at 0s A2 fails once
at 1s p1 sends A1 A2 A3
at 2s c1 joins billing
expect A1 handled once";
    let failures = check(source).exits(1).result()["failures"].take();
    assert_eq!(column(&failures, "warning"), json!(["failed-batch"]));

    check(&source.replace("expect A1", "expect A2 A3")).exits(0);
    check(&format!("{source}\nlistener of billing is idempotent")).exits(0);
}
