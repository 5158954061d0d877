//! A run without `run until` ends when its outcome is known.

use serde_json::json;

use crate::common::{Folder, assert_contains, column};

const SHOP: &str = "\
topic    orders FIFO 1 queue
group    billing reads orders orderly, handles in 100ms
producer p1 selects by hash
consumer c1 in billing
";
const CRASH: &str = "at 22s p1 sends A1 A2\nat 23s c1 crashes\nat 24s c2 joins billing\n";
const POISON: &str = "at 1s A2 fails always\nat 2s p1 sends A1 A2 A3\n";

fn shop(lines: &str) -> Folder {
    Folder::new(&[("a.scn", &format!("{SHOP}{lines}\n"))])
}

fn end_ms(lines: &str) -> i64 {
    lockstep_scenario::load(&format!("{SHOP}{lines}\n")).unwrap().until_ms
}

#[test]
fn a_takeover_plays_out() {
    let folder = shop(&format!("{CRASH}expect every message handled once"));
    folder.run("check a.scn").exits(1);

    let summary = folder.run("diagnose --json a.scn").exits(1).result()["summary"].take();
    assert_eq!(summary["total"]["duplicates"], 2);
}

#[test]
fn a_stated_end_hides_no_repeat_of_a_takeover() {
    let cut_off = shop(&format!("{CRASH}run until 40s\nexpect A1 handled once"));
    assert_contains(&cut_off.run("check a.scn").exits(1).out, "still open");
    assert_contains(&cut_off.run("diagnose a.scn").exits(1).out, "Cannot tell");

    let limited = format!("{CRASH}run until 40s\nexpect A1 handled once before 40s");
    shop(&limited).run("check a.scn").exits(0);

    let committed = CRASH.replace("22s p1", "2s p1");
    shop(&format!("{committed}run until 40s\nexpect A1 handled once")).run("check a.scn").exits(0);
}

#[test]
fn retries_play_out() {
    let limited = format!("at 0s billing max-reconsume-times 16\n{POISON}");
    shop(&format!("{limited}expect no message dead-lettered")).run("check a.scn").exits(1);
    shop(&format!("{limited}expect A3 handled")).run("check a.scn").exits(0);
}

#[test]
fn delays_slow_calls_and_invisible_times_play_out() {
    let slow = "at 1s A1 takes 20m\nat 2s p1 sends A1 A2";
    let delayed = "at 2s p1 sends A1 delay level 16\nat 3s p1 sends A2 delay level 16";
    let invisible = "group audit reads orders fifo, handles in 2s\n\
                     consumer c2 in audit simple in a loop, invisible-duration 20m\n\
                     at 2s p1 sends A1 A2\nat 3s c2 crashes\n\
                     at 4s consumer c3 in audit simple in a loop";

    for (lines, consumer) in [(slow, "c1"), (delayed, "c1"), (invisible, "c3")] {
        assert!(end_ms(lines) > 20 * 60_000, "{lines}");
        let expectation = format!("expect A2 handled by {consumer} after 20m");
        shop(&format!("{lines}\n{expectation}")).run("check a.scn").exits(0);
    }
}

#[test]
fn a_run_at_rest_ends_10_seconds_after_its_last_statement() {
    assert_eq!(end_ms("at 2s p1 sends A1 A2 A3"), 12_000);
    assert_eq!(end_ms(&format!("{CRASH}run until 30s")), 30_000);

    let with_empty_queue = SHOP.replace("1 queue", "2 queues") + "at 2s p1 sends A1 A2 A3";
    assert_eq!(lockstep_scenario::load(&with_empty_queue).unwrap().until_ms, 12_000);
}

#[test]
fn an_open_outcome_passes_only_what_is_decided() {
    let lines = format!("{POISON}expect A1 handled\nexpect no message dead-lettered\n");
    let failures = shop(&lines).run("check --json a.scn").exits(1).result()["failures"].take();
    assert_eq!(column(&failures, "warning"), json!(["open-outcome"]));
    assert_eq!(column(&failures, "line"), json!([8]));

    shop(&format!("{lines}run until 1m")).run("check a.scn").exits(0);
}

#[test]
fn a_large_run_gets_no_all_clear_before_its_takeover() {
    let load =
        "at 0s billing handles in 1ms\nat 1s p1 sends 20000 messages over 5 groups, 500 a second\n";
    shop(&format!("{load}expect every message handled once")).run("check a.scn").exits(0);

    let crash = "at 61.5s p1 sends X1 X2\nat 62s c1 crashes\nat 63s c2 joins billing\n";
    let folder = shop(&format!("{load}{crash}expect every message handled once"));
    assert_contains(&folder.run("check a.scn").exits(1).out, "`run until TIME`");
    assert_contains(&folder.run("diagnose a.scn").exits(1).out, "Cannot tell");
}
