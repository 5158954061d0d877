//! `lockstep explore`.

use lockstep_i18n::Locale;
use lockstep_i18n::explore::ExploreText;
use serde_json::{Value, json};

use crate::common::{Folder, GOOD, assert_contains};

/// A scenario whose order depends on no message failing.
const FRAGILE: &str = "\
topic    orders FIFO 1 queue
group    billing reads orders concurrent, threads 1  # one thread is not enough
producer p1
consumer c1 in billing

at 3s    p1 sends A1 A2

expect   order kept
";
const FAILURES: &str = "explore a.scn --fault listener-failure";

fn folder() -> Folder {
    Folder::new(&[("a.scn", FRAGILE), ("good.scn", GOOD)])
}

#[test]
fn violation_is_saved_as_a_scenario_that_passes_check() {
    let folder = folder();
    folder.run("check a.scn").exits(0);
    folder.write("found.scn", "an earlier result");
    for file in ["found.scn", "new.scn"] {
        let call = folder.run(&format!("{FAILURES} --out {file}")).exits(1);
        assert_contains(&call.out, "\n    at 3s A1 fails once\n");
        assert_contains(&call.out, file);
        assert_eq!(call.err, "");
        assert_contains(&folder.read(file), "# one thread is not enough");
        assert_contains(&folder.read(file), "\nexpect   order broken in A at A2 in billing\n");
        folder.run(&format!("check {file}")).exits(0);
        folder.run(&format!("fmt --check {file}")).exits(0);
    }
    assert!(folder.run(FAILURES).exits(1).out.ends_with(&folder.read("new.scn")));
    assert_eq!(folder.run(&format!("{FAILURES} --out -")), folder.run(FAILURES));
}

#[test]
fn finding_nothing_states_the_number_of_schedules_and_saves_nothing() {
    let folder = folder();
    let call = folder.run("explore good.scn --runs 40 --guarantee order --out found.scn").exits(0);
    let not_proof = ExploreText(Locale::En).not_proof();
    assert_eq!(
        call.out,
        format!("good.scn: No violation found in 40 fault schedules\n{not_proof}\n")
    );
    assert!(!folder.0.join("found.scn").exists());
}

#[test]
fn first_schedule_is_the_scenario_itself() {
    let folder = folder();
    folder.run(&format!("{FAILURES} --runs 1 --allow only-this-time")).exits(0);
    let broken = FRAGILE.replace("threads 1", "handles in 1s");
    let call = folder.pipe(&broken, "explore - --runs 1").exits(1);
    assert_contains(&call.out, ExploreText(Locale::En).without_faults());
}

#[test]
fn json_has_the_options_and_the_violation() {
    let folder = folder();
    let arguments = format!("{FAILURES} --guarantee no-loss,order --guarantee one-owner --seed 7");
    let call = folder.run(&format!("{arguments} --json --out found.scn")).exits(1);
    let result = call.result();
    assert_eq!(result["seed"], 7);
    assert_eq!(result["guarantees"], json!(["order", "one-owner", "no-loss"]));
    assert_eq!(result["fault_kinds"], json!(["listener-failure"]));
    let violation = &result["violation"];
    assert_eq!(result["schedules"], violation["schedule"].as_u64().unwrap() + 1);
    assert_eq!((&violation["code"], &violation["at_ms"]), (&json!("order"), &json!(3_000)));
    assert_eq!(violation["faults"], json!(["at 3s A1 fails once"]));
    assert_eq!(violation["source"], folder.read("found.scn"));
    assert_eq!(folder.run(&format!("{arguments} --json --lang zh")), call);

    let result = folder.run("explore good.scn --runs 5 --guarantee order --json").exits(0).result();
    assert_eq!((&result["schedules"], &result["violation"]), (&json!(5), &Value::Null));
}

#[test]
fn seed_selects_the_schedules() {
    let folder = folder();
    let found = |seed: u64| {
        let arguments = format!("explore a.scn --guarantee no-duplicates --json --seed {seed}");
        folder.run(&arguments).exits(1).result()["violation"].take()
    };
    assert_eq!(found(1), found(1));
    assert_ne!(found(1), found(2));
}

#[test]
fn report_is_translated() {
    let out = folder().run(&format!("{FAILURES} --out found.scn --lang zh")).exits(1).out;
    assert!(out.lines().all(|line| line.starts_with("    at ") || !line.is_ascii()), "{out}");
}

#[test]
fn invalid_options_name_the_valid_values() {
    let folder = folder();
    for (options, remedy) in [
        ("--runs 0", "from 1 to 4294967295"),
        ("--runs 4294967296", "from 1 to 4294967295"),
        ("--runs many", "`many` for `--runs`"),
        ("--seed -1", "`-1` for `--seed`"),
        ("--guarantee order,speed", "order, one-owner, no-loss, no-duplicates"),
        ("--fault fire", "crash, pause, partition"),
        ("--out ./a.scn", "would overwrite"),
    ] {
        assert_contains(&folder.run(&format!("explore a.scn {options}")).exits(2).err, remedy);
    }
    assert_eq!(folder.read("a.scn"), FRAGILE);
}

#[test]
fn file_errors_exit_with_2() {
    let folder = folder();
    assert_contains(&folder.pipe("topik orders", "explore -").exits(2).err, "<stdin>:1:1: ");
    let call = folder.run(&format!("{FAILURES} --out missing/found.scn")).exits(2);
    assert_contains(&call.err, "cannot write missing/found.scn");
    assert_contains(&call.out, "expect   order broken");
}

#[test]
fn scenario_without_activity_gets_a_warning() {
    let call = folder().pipe("topic orders", "explore - --json").exits(1);
    assert_eq!(call.json()["files"][0]["warnings"][0]["code"], "no-activity");
    assert_eq!(call.result()["schedules"], 1);
}

#[test]
fn all_lists_each_cause_with_its_reason_and_faults() {
    let folder = folder();
    let all = format!("{FAILURES} --all --guarantee order --runs 30");
    let call = folder.run(&format!("{all} --out found.scn")).exits(1);
    assert_contains(&call.out, "a.scn: 1 distinct cause found in 30 fault schedules\n");
    assert_contains(&call.out, "\n1. Messages are processed out of order (1 fault)\n");
    assert_contains(&call.out, "\n       at 3s A1 fails once\n");
    folder.run("check found.scn").exits(0);

    let report: Value =
        serde_json::from_str(&folder.run(&format!("{all} --json")).exits(1).out).unwrap();
    let result = &report["files"][0]["result"];
    let cause = &result["causes"][0];
    assert_eq!((&cause["code"], &cause["fault_count"]), (&json!("order"), &json!(1)));
    assert_ne!(cause["cause"]["code"], "unknown");
    assert_contains(&call.out, cause["cause"]["text"].as_str().unwrap());
    assert_eq!(result["violation"]["source"], cause["source"]);
}

#[test]
fn all_tests_only_promised_guarantees_by_default() {
    let call = folder().run(&format!("{FAILURES} --all")).exits(1);
    assert_contains(&call.out, "nothing to test");
    assert_contains(&call.out, "Message order in billing");
}
