//! `lockstep import`.

use crate::common::{assert_contains, column, Folder};

pub const COMMANDS: &str = "mqadmin updateTopic -t parcels -r 6 -w 6\n";
const GROUP: &str = "rocketmq.consumer.group=tracking\nrocketmq.consumer.topic=parcels\n";

fn folder() -> Folder {
    Folder::new(&[("a.txt", COMMANDS), ("b.properties", GROUP)])
}

#[test]
fn scenario_goes_to_standard_output_and_the_report_to_standard_error() {
    let folder = folder();
    let call = folder.run("import a.txt b.properties").exits(0);
    assert_contains(&call.out, "parcels NORMAL 6 queues");
    assert_contains(&call.err, "b.properties:1: Consumer group `tracking`");
    assert_contains(&call.err, "--answer tracking.listener=concurrent|orderly");
    folder.pipe(&call.out, "check --strict -").exits(0);
}

#[test]
fn answer_changes_the_scenario_and_one_that_fits_no_question_is_an_error() {
    let folder = folder();
    let document =
        folder.run("import b.properties --answer tracking.listener=orderly --json").json();
    assert_contains(document["scenario"].as_str().unwrap(), "reads parcels orderly");
    assert_eq!(column(&document["questions"], "answered"), serde_json::json!([true, false]));
    assert_contains(
        &folder.run("import b.properties --answer version=6").exits(2).err,
        "version=6",
    );
}

#[test]
fn log_or_oversized_input_exits_with_2_and_prints_no_scenario() {
    let folder = folder();
    folder.write("large.txt", COMMANDS.repeat(30_000));
    folder.write("app.log", "2026-03-01 10:00:00 INFO consumed\n");
    for file in ["large.txt", "app.log"] {
        let call = folder.run(&format!("import {file}")).exits(2);
        assert_contains(&call.err, file);
        assert_eq!(call.out, "");
    }
}
