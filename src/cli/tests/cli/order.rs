//! The order verdict in `diagnose` and `explore`.

use lockstep_i18n::Locale;
use lockstep_i18n::explain::PageText;
use serde_json::json;

use crate::common::{Folder, assert_contains, column};

const SAFE: &str = "\
topic orders 2 queues
group billing reads orders orderly, handles in 1s
producer p1 selects by hash
consumer c1 in billing
at 3s p1 sends A1 A2
run until 1m
";

fn folder() -> Folder {
    let lucky = SAFE.replace("by hash", "by hash, async");
    let single = SAFE.replace("A1 A2", "A1");
    Folder::new(&[("safe.scn", SAFE), ("lucky.scn", &lucky), ("single.scn", &single)])
}

#[test]
fn a_lucky_run_gets_no_all_clear() {
    let folder = folder();
    let all_clear = PageText(Locale::En).healthy();
    assert!(folder.run("diagnose safe.scn").exits(0).out.starts_with(all_clear));

    let order = &folder.run("diagnose --json lucky.scn").exits(1).result()["order"][0];
    let condition = &order["conditions"][0];
    assert_eq!(condition["code"], "async-sends");

    for arguments in ["diagnose lucky.scn", "diagnose --verbose lucky.scn"] {
        let text = folder.run(arguments).exits(1).out;
        assert!(!text.contains(all_clear), "{text}");
        for part in [&condition["text"], &order["counterexample"]["text"], &condition["remedy"]] {
            assert_contains(&text, part.as_str().unwrap());
        }
    }
}

#[test]
fn the_counterexample_is_a_scenario_whose_order_is_broken() {
    let folder = folder();
    let order = &folder.run("diagnose --json lucky.scn").exits(1).result()["order"][0];
    assert_eq!([&order["group"], &order["verdict"]], ["billing", "only-this-time"]);

    folder.write("broken.scn", order["counterexample"]["source"].as_str().unwrap());
    let broken = folder.run("diagnose --json broken.scn").exits(1).result();
    assert_eq!(column(&broken["order"], "verdict"), json!(["broken"]));
}

#[test]
fn the_list_of_guarantees_agrees_with_the_verdict() {
    let folder = folder();
    folder.write(
        "broken.scn",
        SAFE.replace("by hash", "by hash, async")
            .replace("A1 A2", "A1, travel 1s\nat 3.1s p1 sends A2"),
    );

    for (file, expected) in
        [("safe", json!([true, 0])), ("lucky", json!([false, 0])), ("broken", json!([false, 1]))]
    {
        let result = folder.run(&format!("diagnose --json --guarantees {file}.scn")).result();
        let mut all = result["guarantees"].as_array().unwrap().iter();
        let order = all.find(|one| one["code"] == "processing-order").unwrap();
        assert_eq!(json!([order["guaranteed"], order["violations"]]), expected, "{file}");
    }
}

#[test]
fn a_short_wait_behind_a_batch_is_no_finding() {
    let source = "topic orders 1 queue
group billing reads orders orderly, handles in 20ms, batch 10
producer p1 selects by hash
consumer c1 in billing
at 3s p1 sends A1..A20 B1..B5";
    Folder::new(&[("a.scn", source)]).run("diagnose a.scn").exits(0);
}

#[test]
fn identical_consumer_groups_are_stated_once() {
    let folder = folder();
    folder.write(
        "two.scn",
        format!("{SAFE}group audit reads orders orderly, handles in 1s\nconsumer c2 in audit\n"),
    );

    let text = folder.run("diagnose two.scn").exits(0).out;
    assert_eq!(text.matches("Order is guaranteed").count(), 1, "{text}");
    assert_contains(&text, "The same holds for audit");
}

#[test]
fn a_guarantee_has_its_limits_in_the_text_and_as_scenarios() {
    let folder = folder();
    folder.write("limited.scn", SAFE.replace("1s\n", "1s, max-reconsume-times 2\n"));
    let text = folder.run("diagnose limited.scn").exits(0).out;

    let result = folder.run("diagnose --json --cross-limits limited.scn").exits(0).result();
    let limits = &result["order"][0]["limits"];
    assert_eq!(column(limits, "code"), json!(["failures", "resize"]));
    assert_eq!(column(limits, "value"), json!([3, "orders"]));

    for limit in limits.as_array().unwrap() {
        assert_contains(&text, limit["text"].as_str().unwrap());
        folder.write("crossed.scn", limit["source"].as_str().unwrap());
        folder.run("diagnose crossed.scn").exits(1);
    }
}

#[test]
fn only_a_guarantee_passes_fail_on_not_guaranteed() {
    let folder = folder();
    for (file, code) in [("safe.scn", 0), ("lucky.scn", 1), ("single.scn", 1)] {
        let diagnose = format!("diagnose {file} --allow only-this-time");
        folder.run(&format!("{diagnose} --fail-on cannot-tell")).exits(0);
        folder.run(&format!("{diagnose} --fail-on not-guaranteed")).exits(code);
        folder.run(&format!("{diagnose} --fail-on cannot-tell,not-guaranteed")).exits(code);
    }
}

#[test]
fn a_plan_that_works_only_this_time_says_so() {
    let source = "\
topic t 4 queues
group g reads t concurrent, handles in 20ms..200ms
producer p selects by round-robin, async
consumer c1 in g
at 25s p sends 400 messages over 10 groups, 20 a second
run until 2m
";
    let folder = Folder::new(&[("a.scn", source)]);
    let order = &folder.run("diagnose --json a.scn").exits(1).result()["plan"]["order"][0];
    assert_eq!(order["verdict"], "only-this-time");

    let text = folder.run("diagnose a.scn").exits(1).out;
    assert!(!text.contains("With these changes"), "{text}");
    assert_contains(&text, order["counterexample"]["text"].as_str().unwrap());
}

#[test]
fn a_search_that_finds_nothing_says_if_the_order_is_not_guaranteed() {
    let folder = folder();
    let result = folder.run("explore --runs 1 --json lucky.scn").exits(1).result();
    let verdict = result["order"][0]["text"].as_str().unwrap();

    assert_contains(&folder.run("explore --runs 1 lucky.scn").exits(1).out, verdict);
    assert!(!folder.run("explore --runs 1 safe.scn").exits(0).out.contains("billing"));
}
