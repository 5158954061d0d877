//! `lockstep sweep`.

use serde_json::json;

use crate::common::{Folder, assert_contains, column};

/// Each consumer can process 10 of the 15 messages a second.
pub(crate) const LOAD: &str = "\
topic    orders FIFO 8 queues
group    billing reads orders orderly, handles in 100ms, threads 1
producer p1 selects by round-robin
consumer c1 in billing
at 3s    p1 sends 450 messages over 8 groups, 15 a second
";

#[test]
fn json_has_a_summary_for_each_value_and_seed() {
    let folder = Folder::new(&[("a.scn", LOAD)]);
    let result = folder.run("sweep a.scn --vary consumers=1,4 --seeds 2 --json").exits(0).result();
    let values = &result["values"];
    assert_eq!(column(values, "value"), json!(["1", "4"]));
    assert_eq!(column(values, "keeps_up"), json!([false, true]));
    assert_eq!(column(&values[0]["runs"], "seed"), json!([1, 2]));
    assert_eq!(values[0]["throughput"]["limited_by"], "threads");
    assert_eq!(values[1]["runs"][0]["summary"]["total"]["processed"], 450);
}

#[test]
fn text_starts_with_the_answer_and_has_a_column_for_each_value() {
    let text = Folder::new(&[("a.scn", LOAD)]).run("sweep a.scn --vary consumers=1,4").exits(0).out;
    assert!(
        text.starts_with("Consumers: billing keeps up with 4, and falls behind with 1."),
        "{text}"
    );
    let row = text.lines().find(|line| line.contains("Keeps up")).unwrap();
    assert_eq!(Vec::from_iter(row.split_whitespace().skip(2)), ["no", "yes"]);
}

#[test]
fn invalid_setting_value_or_group_exits_with_2_and_is_named() {
    let folder = Folder::new(&[("a.scn", LOAD)]);
    for (arguments, part) in [
        ("--vary workers=1", "processing-time"),
        ("--vary queues=4,0", "`0`"),
        ("--vary queues=4 --in audit", "billing"),
    ] {
        assert_contains(&folder.run(&format!("sweep a.scn {arguments}")).exits(2).err, part);
    }
}

#[test]
fn a_comma_inside_a_number_is_pointed_out() {
    let folder = Folder::new(&[("a.scn", LOAD)]);
    let split = folder.run("sweep a.scn --vary queues=1,024").exits(2).err;
    assert!(split.contains("`024` starts with a zero"), "{split}");
    let repeated = folder.run("sweep a.scn --vary queues=5,1,5 --seeds 1").exits(0).out;
    assert!(repeated.contains("5 is given more than once"), "{repeated}");
}

#[test]
fn a_run_that_ends_too_early_cannot_tell() {
    let folder = Folder::new(&[("a.scn", &format!("{LOAD}run until 4s\n"))]);
    let text = folder.run("sweep a.scn --vary rate=400 --seeds 1").exits(0).out;
    assert!(
        text.starts_with("With 400, the run ended too early") && text.contains("cannot tell"),
        "{text}"
    );
}
