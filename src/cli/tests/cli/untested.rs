//! What a run does not test does not pass, with default options.

use crate::common::{Folder, assert_contains};

const SHOP: &str = "\
topic    orders FIFO 2 queues
group    billing reads orders orderly, handles in 10ms
consumer c1 in billing
producer p1 selects by hash
";
const SENDS: &str = "at 2s p1 sends A1 A2 A3\n";
const LOAD: &str = "at 1s p1 sends 20 messages over 5 groups, 10 a second\n";

/// Asserts that `check` fails for exactly these lines and warnings. Returns its text.
#[track_caller]
fn assert_untested(source: &str, expected: &[(u64, &str)]) -> String {
    let folder = Folder::new(&[("a.scn", source)]);
    let json = folder.run("check --json a.scn").exits(1).json();
    let file = &json["files"][0];

    let failures = file["result"]["failures"].as_array().unwrap();
    let found = failures.iter().map(|failure| {
        assert_eq!(failure["code"], "not-tested", "{failure}");
        (failure["line"].as_u64().unwrap(), failure["warning"].as_str().unwrap())
    });
    assert_eq!(Vec::from_iter(found), expected, "{source}");
    assert_eq!(file["warnings"], serde_json::json!([]));
    folder.run("check a.scn").exits(1).out
}

#[test]
fn a_topic_without_fifo_fails_with_the_declaration_to_write() {
    let source = format!("{SHOP}{SENDS}expect order kept in A\n");
    let source = source.replace(" FIFO", "").replace(" selects by hash", "");

    let text = assert_untested(&source, &[(1, "rejected-sends"), (6, "no-evidence")]);
    assert_contains(&text, "`topic orders FIFO`");
}

#[test]
fn no_order_is_kept_between_two_topics() {
    let source = "topic created 1 queue
topic paid 1 queue
group billing reads created and paid orderly
producer p1 to created selects by hash
consumer c1 in billing
at 3s p1 sends A1 B1 B2
at 4s p1 sends A2 to paid
expect order kept
expect order kept in A
expect order kept in B
expect stored order kept";
    assert_untested(source, &[(8, "several-topics"), (9, "several-topics")]);
}

#[test]
fn every_message_counts_a_resend_with_its_label() {
    let source = format!("{SHOP}{SENDS}at 5s p1 sends A3\nexpect every message handled once\n");
    let idempotent = format!("{source}listener of billing is idempotent\n");

    let folder = Folder::new(&[("twice.scn", &source), ("once.scn", &idempotent)]);
    folder.run("check twice.scn").exits(1);
    folder.run("check once.scn").exits(0);
}

#[test]
fn a_rejection_that_is_expected_passes() {
    let source = format!("{SHOP}{SENDS}expect A1 refused\n");
    let source = source.replace(" FIFO", "").replace(" selects by hash", "");
    Folder::new(&[("a.scn", &source)]).run("check --strict a.scn").exits(0);
}

#[test]
fn an_expectation_that_is_read_as_prose_fails() {
    let source = format!("{SHOP}{SENDS}about All get through.\n  expect every message handled\n");
    assert_untested(&source, &[(7, "absorbed-statement")]);
}

#[test]
fn an_expectation_beyond_the_run_fails() {
    let source =
        format!("{SHOP}{SENDS}run until 15s\nexpect no message dead-lettered before 60s\n");
    assert_contains(&assert_untested(&source, &[(7, "after-the-run")]), "`run until TIME`");
}

#[test]
fn an_unfinished_load_fails() {
    let source = format!("{SHOP}{LOAD}run until 2s\nexpect order kept\n");
    assert_untested(&source, &[(5, "unfinished-load")]);
}

#[test]
fn an_option_or_setting_that_cannot_apply_fails() {
    let grpc = SHOP.replace("orderly", "fifo").replace("in billing", "in billing grpc push");
    let cases = [
        (SHOP, "at 0s billing retry-max-times 1", "unused-option"),
        (SHOP, "set consumeThreadMax 1", "unused-option"),
        (&grpc, "at 0s billing retry-max-times -1", "adjusted-value"),
    ];

    for (shop, line, code) in cases {
        assert_untested(&format!("{shop}{line}\n{SENDS}"), &[(5, code)]);
    }
}

#[test]
fn a_load_that_cannot_have_the_same_keys_fails() {
    let earlier = format!("{SHOP}producer p2 selects by hash\n{LOAD}");
    let source = |load| format!("{earlier}{load}, with the same keys\n");

    for load in [
        "at 10s p2 sends 20 messages over 5 groups",
        "at 10s p1 sends 20 messages over 4 groups",
        "at 10s p1 sends 20 messages",
        "at 2s p1 sends 20 messages over 5 groups",
    ] {
        assert_untested(&source(load), &[(7, "unused-option")]);
    }

    let continued = source("at 10s p1 sends 20 messages over 5 groups");
    Folder::new(&[("a.scn", &continued)]).run("check --strict a.scn").exits(0);
}

#[test]
fn no_command_approves_a_run_that_differs_from_its_scenario() {
    let source = format!("{SHOP}at 0s billing retry-max-times 1\n{SENDS}");
    let folder = Folder::new(&[("a.scn", &source)]);

    for command in ["diagnose a.scn", "explore a.scn --runs 1"] {
        let call = folder.run(command).exits(1);
        assert_contains(&call.err, "`retry-max-times` has no effect");
        assert_contains(&call.out, "Cannot tell");
        assert!(!call.out.contains("guaranteed"), "{}", call.out);
        folder.run(&format!("{command} --allow cannot-tell")).exits(0);
    }

    let json = folder.run("diagnose --json a.scn").exits(1).json();
    assert_eq!(json["files"][0]["result"]["conclusive"], false);
    folder.run("summary a.scn").exits(0);
}

#[test]
fn a_warning_about_a_right_result_fails_only_with_strict() {
    let source = SHOP.replace("orders orderly", "orders tagged paid or refunded orderly");
    let source = format!("{source}at 2s p1 sends A1 tag paid\nexpect A1 handled\n");
    let folder = Folder::new(&[("a.scn", &source)]);

    assert_contains(&folder.run("check a.scn").exits(0).err, "`refunded`");
    folder.run("check --strict a.scn").exits(1);
}

#[test]
fn one_consumer_group_does_not_meet_every_message_for_another() {
    let check = |lines: &str, expectation: &str| {
        let source =
            format!("{SHOP}group audit reads orders{lines}\n{SENDS}expect {expectation}\n");
        Folder::new(&[("a.scn", &source)]).run("check a.scn")
    };

    let stopped = " orderly\nconsumer c2 in audit\nat 1s c2 crashes";
    assert_contains(&check(stopped, "every message handled").exits(1).out, "for A1 in audit");
    check(stopped, "every message handled once").exits(1);
    check(stopped, "every message handled in billing").exits(0);
    check(stopped, "every message stored once").exits(0);

    check(" orderly\nconsumer c2 in audit", "every message handled twice").exits(0);
}
