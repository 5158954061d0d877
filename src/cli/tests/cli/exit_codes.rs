//! A negative verdict exits with 1 by default, and with 0 if `--allow` names it.

use crate::common::{Folder, assert_contains};

const SHOP: &str = "\
topic    orders FIFO 2 queues
group    billing reads orders orderly, handles in 100ms
consumer c1 in billing
";
const LUCKY: &str = "producer p1 selects by hash, async\nat 2s p1 sends A1 A2 A3 every 1s\n";
const OVERTAKEN: &str =
    "producer p1 2 threads\nat 2s p1 sends A1 travel 500ms\nat 2.1s p1 sends A2 on thread 2\n";
const DELAYED: &str =
    "producer p1 selects by hash\nat 2s p1 sends A1 delay level 9\nrun until 30s\n";
const NOTHING_SENT: &str = "producer p1\n";

fn shop(lines: &str) -> Folder {
    Folder::new(&[("a.scn", &format!("{SHOP}{lines}"))])
}

/// Asserts that `verdict`, and no other, accepts the result of a command. Returns its output.
#[track_caller]
fn assert_negative(folder: &Folder, command: &str, verdict: &str) -> String {
    for allowed in ["cannot-tell", "only-this-time", "broken"] {
        let code = i32::from(allowed != verdict);
        folder.run(&format!("{command} --allow {allowed}")).exits(code);
    }
    folder.run(&format!("{command} --json")).exits(1);
    folder.run(command).exits(1).out
}

#[test]
fn diagnose_fails_for_a_counterexample() {
    let text = assert_negative(&shop(LUCKY), "diagnose a.scn", "only-this-time");
    assert_contains(&text, "only this time");
}

#[test]
fn diagnose_fails_if_it_cannot_tell() {
    for lines in [DELAYED, NOTHING_SENT] {
        let folder = shop(lines);
        assert_negative(&folder, "diagnose a.scn", "cannot-tell");
        folder.run("diagnose a.scn --allow cannot-tell --fail-on cannot-tell").exits(1);
    }
}

#[test]
fn allow_accepts_no_finding() {
    shop(OVERTAKEN).run("diagnose a.scn --allow cannot-tell,only-this-time,broken").exits(1);
}

#[test]
fn explore_fails_for_a_run_that_is_already_broken() {
    for all in ["", "--all"] {
        let command = format!("explore a.scn --guarantee order --runs 1 {all}");
        let text = shop(OVERTAKEN).run(&command).exits(1).out;
        assert!(!text.contains("No violation"), "{text}");
    }
}

#[test]
fn explore_fails_for_a_counterexample() {
    assert_negative(&shop(LUCKY), "explore a.scn --runs 1", "only-this-time");
}

#[test]
fn explore_fails_if_no_message_is_delivered() {
    let text = assert_negative(&shop(NOTHING_SENT), "explore a.scn --runs 20", "cannot-tell");
    assert_contains(&text, "Nothing was tested");
    assert!(!text.contains("No violation"), "{text}");
}

#[test]
fn a_review_fails_for_a_condition_that_is_not_safe() {
    let consumer = include_str!("../compat/inputs/ConcurrentConsumer.java");
    let producer = include_str!("../compat/inputs/OrderProducer.java");
    let folder = Folder::new(&[("shop/Consumer.java", consumer), ("shop/Producer.java", producer)]);

    assert_contains(&folder.run("import shop --review").exits(1).out, "Not safe");
    folder.run("import shop --review --json").exits(1);
    folder.run("import shop --review --allow not-safe").exits(0);
    folder.run("import shop --review --allow not-safe --fail-on not-safe").exits(1);
    folder.run("import shop").exits(0);
}
