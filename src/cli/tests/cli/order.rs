//! The order verdict in `diagnose` and `explore`.

use lockstep_i18n::explain::PageText;
use lockstep_i18n::Locale;
use serde_json::json;

use crate::common::{assert_contains, column, Folder};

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
