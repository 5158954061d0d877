//! `lockstep compare`.

use lockstep_i18n::Locale;
use lockstep_i18n::compare::CompareText;
use serde_json::{Value, json};

use crate::common::{Folder, GOOD, POISON, assert_contains, column};

const TEXT: CompareText = CompareText(Locale::En);

/// Compares lessons and returns their first divergence.
fn lesson_divergence(arguments: &str) -> Value {
    let lessons = Folder(concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/lessons").into());
    lessons.run(&format!("compare --json {arguments}")).exits(1).json()["comparison"]["divergence"]
        .take()
}

#[test]
fn json_and_text_give_the_first_divergence_and_the_outcome_of_each_message() {
    let fixed =
        POISON.replace("fails always", "fails 1 times").replace("One message fails", "Fixed");
    let folder = Folder::new(&[("a.scn", POISON), ("b.scn", &fixed)]);
    let document = folder.run("compare --json a.scn b.scn").exits(1).json();
    assert_eq!(column(&document["files"], "file"), json!(["a.scn", "b.scn"]));
    let comparison = &document["comparison"];
    let (divergence, messages) = (&comparison["divergence"], &comparison["messages"]);
    assert_eq!(divergence["at_ms"], 4_000);
    // Only in run 2 does the retry of A2 succeed, so that B1 starts.
    assert_eq!(divergence["runs"][1]["fact"]["message"], "B1");
    assert_eq!(column(messages, "message"), json!(["A2", "B1"]));
    assert_eq!(column(&messages[0]["runs"], "state"), json!(["retrying", "acked"]));
    assert_eq!(column(&messages[1]["runs"], "state"), json!(["waiting", "acked"]));
    assert_eq!((&comparison["same"], &comparison["omitted"]), (&json!(1), &json!(0)));

    let text = folder.run("compare a.scn b.scn").exits(1).out;
    let titles = [TEXT.run(1, "One message fails"), TEXT.run(2, "Fixed")].join("\n");
    assert!(text.starts_with(&titles), "{text}");
    assert_contains(&text, &format!("\n\n{}\n", TEXT.at("00:04.000")));
    let status =
        |run: usize| TEXT.side(run + 1, messages[1]["runs"][run]["text"].as_str().unwrap());
    assert_contains(&text, &format!("  B1\n    {}\n    {}\n", status(0), status(1)));
}

#[test]
fn a_comparison_names_the_changed_setting_and_has_the_summary_of_each_run() {
    let limited = POISON.replace("orderly", "orderly, max-reconsume-times 1");
    let folder = Folder::new(&[("a.scn", POISON), ("b.scn", &limited)]);
    let comparison = folder.run("compare --json a.scn b.scn").exits(1).json()["comparison"].take();
    let summaries =
        ["a", "b"].map(|file| folder.run(&format!("summary --json {file}.scn")).result());
    assert_eq!(comparison["summaries"], json!(summaries));
    let before = "group billing reads orders orderly";
    let after = format!("{before}, max-reconsume-times 1");
    assert_eq!(comparison["changes"], json!([{ "before": before, "after": after }]));

    let text = folder.run("compare a.scn b.scn").exits(1).out;
    assert_contains(&text, &format!("\nChanged `{before}` to `{after}`\n"));
    assert_contains(&text, &TEXT.side(2, summaries[1]["text"].as_str().unwrap()));
    let row = text.lines().find(|line| line.starts_with("  Dead letters")).unwrap();
    assert!(row.split_whitespace().eq(["Dead", "letters", "0", "1"]), "{row}");
}

#[test]
fn the_sides_of_a_comparison_of_releases_are_named_by_release() {
    let folder = Folder::new(&[("a.scn", POISON)]);
    let text = folder.run("compare a.scn --with model-5.5").out;
    assert!(text.starts_with("Run 1: RocketMQ 5.3\nRun 2: RocketMQ 5.5\n"), "{text}");
    let comparison =
        folder.run("compare --json a.scn --with model-5.5").json()["comparison"].take();
    assert_eq!(comparison["variant"], "model-5.5");
    assert_eq!(comparison["releases"], json!(["5.3.3", "5.5.0"]));
}

#[test]
fn json_gives_the_orders_that_differ_and_the_variant() {
    let sends = |labels| GOOD.replace("sends A1", &format!("sends {labels}"));
    let folder = Folder::new(&[("a.scn", &sends("A1 A2 A3")), ("b.scn", &sends("A1 A3 A2"))]);
    let comparison = &folder.run("compare --json a.scn b.scn").exits(1).json()["comparison"];
    assert_eq!(comparison["orders"], json!([[["A1", "A2", "A3"], ["A1", "A3", "A2"]]]));
    assert!(comparison["variant"].is_null());
    let document = folder.run("compare --json a.scn --with concurrent").json();
    assert_eq!(document["comparison"]["variant"], "concurrent");
}

#[test]
fn a_run_does_not_diverge_from_itself() {
    let folder = Folder::new(&[("a.scn", POISON)]);
    assert_contains(&folder.run("compare a.scn a.scn").exits(0).out, TEXT.never_part());
    let document = folder.run("compare --json a.scn a.scn").exits(0).json();
    assert_eq!(document["comparison"].get("divergence"), Some(&Value::Null));
}

#[test]
fn errors_belong_to_their_file() {
    let folder = Folder::new(&[("a.scn", GOOD)]);
    let document = folder.run("compare --json a.scn none.scn").exits(2).json();
    assert!(document["comparison"].is_null());
    let errors = column(&document["files"], "errors");
    assert_eq!((&errors[0], &errors[1][0]["code"]), (&json!([]), &json!("unreadable")));
    assert_eq!(
        folder.run("compare a.scn --with orderly").exits(2).err,
        "error: `--with orderly` has no effect on a.scn; choose another variant\n"
    );
}

#[test]
fn untitled_scenarios_get_a_title_and_no_section_is_empty() {
    let base = GOOD.replace("title    One message\n", "run until 20s\n");
    let folder = Folder::new(&[("a.scn", &base), ("b.scn", &format!("{base}at 10s c1 crashes\n"))]);
    let text = folder.run("compare a.scn b.scn").exits(1).out;
    assert!(text.starts_with(&TEXT.run(1, TEXT.own_text())), "{text}");
    assert!(text.ends_with(&format!("\n{}\n  {}\n", TEXT.nothing_differs_at_end(), TEXT.same(1))));
}

#[test]
fn the_reason_names_the_blocking_message_in_the_batch_of_a_push_consumer() {
    let divergence = lesson_divergence("06-5-slow-lane.scn 06-5-slow-lane-repaired.scn");
    let reason = divergence["runs"][0]["reason"].as_str().unwrap();
    // A1 is in a different queue from B1, so only their batch connects them.
    assert!(reason.contains("A1") && reason.contains("batch"), "{reason}");
}

#[test]
fn a_consumer_that_the_other_release_rejects_is_a_divergence() {
    let source = "topic orders FIFO 1 queue\ngroup billing reads orders fifo\nproducer p1\n\
        consumer c1 in billing push\nconsumer c2 in billing simple\nat 3s p1 sends A1\nrun until 9s\n";
    let call = Folder::new(&[("a.scn", source)]).run("compare --json a.scn --with model-4.9");
    let divergence = &call.exits(1).json()["comparison"]["divergence"];
    assert_eq!(divergence["at_ms"], 0);
    assert_eq!(divergence["runs"][1]["fact"]["fact"], "CommandRefused");
    assert_contains(divergence["runs"][1]["text"].as_str().unwrap(), "c2");
}

#[test]
fn reasons_that_ended_before_the_divergence_are_omitted() {
    let divergence = lesson_divergence("04-1-kill-minus-nine.scn --with model-4.9");
    // A2 was processed once and is redelivered; the lease has expired, and c2 retries at 86 s.
    let runs = divergence["runs"].as_array().unwrap();
    let later = runs.iter().find(|run| run["fact"]["at_ms"] != divergence["at_ms"]).unwrap();
    assert_eq!(later["fact"]["message"], "A2");
    assert_contains(later["text"].as_str().unwrap(), "3.5 s");
    assert_contains(later["reason"].as_str().unwrap(), "01:26.000");
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "slow"]
fn run_beyond_the_event_limit_is_reported_within_2_gb() {
    let mut source = "topic t FIFO 4 queues\ngroup g reads t orderly, handles in 5ms\n\
        producer p\nconsumer c in g\n"
        .to_owned();
    for second in 0..100_u8 {
        let [first, last] = [second / 26, second % 26].map(|letter| char::from(b'A' + letter));
        source += &format!("at {}s p sends S{first}{last}1..S{first}{last}10000\n", second + 1);
    }
    let folder = Folder::new(&[("a.scn", &source)]);
    let script = "ulimit -v 2097152 && exec \"$0\" compare a.scn --with concurrent";
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", script, env!("CARGO_BIN_EXE_lockstep")]).current_dir(&folder.0);
    let output = shell.output().unwrap();
    assert_contains(&String::from_utf8_lossy(&output.stderr), "limit");
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn a_late_attempt_leaves_a_message_acknowledged() {
    let source = include_str!("../../../../tests/data/scenarios/diagnoses/stale-repeat.scn");
    let out = Folder::new(&[("a.scn", source)]).run("compare a.scn --with model-5.5").out;
    assert_contains(&out, "A1\n    Run 1: acknowledged at 01:10.120");
}
