//! `lockstep summary`.

use serde_json::json;

use crate::common::{Folder, GOOD, POISON, assert_contains, column};

/// [`POISON`] with a retry limit, and with a second consumer group that has none.
fn two_groups() -> String {
    let audit =
        "orderly, max-reconsume-times 1\ngroup audit reads orders orderly\nconsumer c2 in audit";
    POISON.replace("orderly", audit)
}

#[test]
fn json_has_the_figures_of_each_consumer_group_and_a_run_with_problems_exits_with_0() {
    let result =
        Folder::new(&[("a.scn", &two_groups())]).run("summary --json a.scn").exits(0).result();
    let groups = &result["groups"];
    assert_eq!(column(groups, "group"), json!(["billing", "audit"]));
    assert_eq!(column(groups, "processed"), json!([2, 1]));
    assert_eq!(column(groups, "dead_letters"), json!([1, 0]));
    assert_eq!(column(groups, "waiting"), json!([0, 2]));
    assert_eq!((&result["sent"], &result["total"]["processed"]), (&json!(3), &json!(3)));
}

#[test]
fn text_has_the_verdict_and_an_aligned_table_for_each_consumer_group() {
    let folder = Folder::new(&[("a.scn", &two_groups())]);
    let verdict = folder.run("summary --json a.scn").result()["text"].take();
    let text = folder.run("summary a.scn").exits(0).out;
    assert_eq!(text.lines().next(), verdict.as_str());
    let tables: Vec<&str> = text.split("\n\n").skip(1).collect();
    assert_eq!(tables.len(), 2, "{text}");
    for (table, (name, dead_letters)) in tables.iter().zip([("billing", " 1"), ("audit", " 0")]) {
        let (heading, rows) = table.split_once('\n').unwrap();
        let row = rows.lines().find(|row| row.starts_with("  Dead letters")).unwrap();
        assert!(heading == name && row.ends_with(dead_letters), "{table}");
        assert!(rows.lines().all(|other| other.chars().count() == row.len()), "{table}");
    }
}

#[test]
fn markdown_adds_the_findings() {
    let folder = Folder::new(&[("a.scn", POISON), ("b.scn", GOOD)]);
    let report = folder.run("summary --markdown a.scn").exits(0).out;
    assert!(report.starts_with("# One message fails\n"), "{report}");
    let (figures, findings) = report.split_once("\n## Findings\n").unwrap();
    assert_contains(figures, "\n| Processed | 1 |");
    assert_contains(findings, "A2");
    assert_contains(&folder.run("summary --markdown b.scn").exits(0).out, "No problems found.");
    assert_contains(&folder.run("summary --markdown --lang zh a.scn").out, "\n| 已处理 | 1 |");
}

#[test]
fn invalid_input_or_two_formats_exit_with_2() {
    let folder = Folder::new(&[("a.scn", GOOD)]);
    let file = folder.run("summary --json none.scn").exits(2).json()["files"][0].take();
    assert_eq!((&file["errors"][0]["code"], &file["result"]), (&json!("unreadable"), &json!(null)));
    assert_contains(&folder.run("summary --json --markdown a.scn").exits(2).err, "not both");
}

#[test]
fn every_command_that_runs_a_scenario_warns_about_a_rejected_statement() {
    let source = "topic t 1 queue\ngroup g reads t orderly\nproducer p1 selects by hash\n\
                  consumer c1 in g\nat 1s p1 sends A1\nat 2s c1 starts\nrun until 30s\n";
    let folder = Folder::new(&[("a.scn", source)]);

    for command in [
        "summary a.scn",
        "diagnose a.scn",
        "explain a.scn A1",
        "trace a.scn",
        "compare a.scn a.scn",
        "sweep a.scn --vary queues=1,2",
        "explore a.scn --runs 1",
    ] {
        let warning = "a.scn:6: warning: statement rejected: c1 is already running";
        assert_contains(&folder.run(command).err, warning);
    }
}
