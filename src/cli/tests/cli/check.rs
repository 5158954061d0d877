//! `lockstep check`: results, warnings and JSON.

use serde_json::json;

use crate::common::{Folder, GOOD, assert_contains, column, failing, rejected};

/// [`GOOD`] with a heading of the maximum length in line 10 and a longer one in line 11.
fn with_long_heading() -> String {
    let sixty = "A".repeat(60);
    format!("{GOOD}beat 3s {sixty}. More.\nbeat 4s {sixty}A. More.\nzh {sixty}。\n")
}

#[test]
fn a_scenario_that_meets_its_expectations_passes() {
    let call = Folder::new(&[("a.scn", GOOD)]).run("check --strict a.scn").exits(0);
    assert!(
        call.out.starts_with("ok    a.scn: 1 expectation, ") && call.err.is_empty(),
        "{call:?}"
    );
}

#[test]
fn a_failure_names_its_line_and_what_happened_and_later_files_are_checked() {
    let folder = Folder::new(&[("bad.scn", &failing()), ("no.scn", &rejected()), ("a.scn", GOOD)]);
    let call = folder.run("check bad.scn no.scn a.scn").exits(1);
    let lines: Vec<&str> = call.out.lines().collect();
    assert_eq!(lines[0], "bad.scn:9: expected A1 dead-lettered before 4s");
    assert!(lines[1].starts_with("    actual: ") && lines[1].contains("00:03.000"), "{call:?}");
    assert_eq!(lines[2], "FAIL  bad.scn: 1 failure, 1 expectation checked");
    assert_eq!(lines[3], "no.scn:9: statement rejected: at 5s    c1 starts");
    assert!(lines[6].starts_with("ok    a.scn"), "{call:?}");
}

#[test]
fn a_warning_goes_to_standard_error_and_fails_only_with_strict() {
    let folder = Folder::new(&[("a.scn", &with_long_heading())]);
    let call = folder.run("check a.scn").exits(0);
    assert!(call.out.starts_with("ok    a.scn"), "{call:?}");
    assert!(
        call.err.starts_with("a.scn:11: warning: ") && call.err.lines().count() == 1,
        "{call:?}"
    );
    assert_contains(&call.err, "from 61 to at most 60 characters");

    let strict = folder.run("check --strict a.scn").exits(1);
    assert_eq!(strict.out, "FAIL  a.scn: 1 warning (`--strict` treats warnings as failures)\n");
    assert_eq!(strict.err, call.err);
}

#[test]
fn json_lists_warnings() {
    let folder = Folder::new(&[("a.scn", &with_long_heading())]);
    let call = folder.run("check --json a.scn").exits(0);
    let warnings = &call.json()["files"][0]["warnings"];
    assert_eq!(column(warnings, "code"), json!(["long-heading"]));
    assert_eq!(column(warnings, "line"), json!([11]));
    assert_eq!(call.result()["passed"], true);
    assert_eq!(folder.run("check --json --strict a.scn").exits(1).result()["passed"], false);
}

#[test]
fn json_gives_the_code_line_and_evidence_of_each_failure() {
    let folder = Folder::new(&[("bad.scn", &failing()), ("no.scn", &rejected()), ("a.scn", GOOD)]);
    let document = folder.run("check --json bad.scn no.scn a.scn").exits(1).json();
    assert_eq!(document["schema"], 1);
    assert_eq!(column(&document["files"], "file"), json!(["bad.scn", "no.scn", "a.scn"]));
    let results = column(&document["files"], "result");
    assert_eq!(column(&results, "passed"), json!([false, false, true]));
    assert_eq!(column(&results, "expectations"), json!([1, 1, 1]));

    let failure = &results[0]["failures"][0];
    assert_eq!((&failure["code"], &failure["line"]), (&json!("expectation-failed"), &json!(9)));
    assert_eq!(failure["statement"], "A1 dead-lettered before 4s");
    assert_eq!(failure["evidence"][0]["fact"], "HandlingStarted");
    assert_eq!(column(&results[1]["failures"], "code"), json!(["statement-rejected"]));
    assert_eq!(results[2]["failures"], json!([]));
}

#[test]
fn a_newcomers_guess_gets_a_statement_that_works() {
    let cases = [
        ("at 3s A1 fails 50%", 7, "at 0s A1 fails once", "`A1 fails once`"),
        ("at 4s sleep 2s", 7, "run until 6s", "`run until TIME`"),
        ("expect no duplicates", 11, "expect every message handled once", "handled once`"),
        ("expect A1 before A2", 11, "expect A1 A2 handled in this order", "in this order`"),
        ("expect order guaranteed", 14, "expect order kept", "--fail-on not-guaranteed`"),
    ];
    let shop = GOOD.replace("sends A1", "sends A1 A2").replace("expect   A1 handled at 3s\n", "");

    for (guess, column, statement, advice) in cases {
        let folder = Folder::new(&[("a.scn", &format!("{shop}{guess}\n"))]);
        let errors = folder.run("check a.scn").exits(2).err;
        assert_contains(&errors, &format!("a.scn:9:{column}: error:"));
        assert_contains(&errors, advice);

        folder.write("a.scn", format!("{shop}{statement}\n"));
        folder.run("check a.scn").exits(0);
    }
}
