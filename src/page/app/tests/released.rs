//! The recorded links of every release open the same run. When a test fails, change the page, not the
//! recording.

use serde_json::{Value, json};

use super::browser::Tab;
use crate::app::address::Address;

/// Steps whose time has changed since a link to their slide was recorded.
const CORRECTED_STEPS: [(&str, &str, i64); 2] = [
    ("core-06-queue-ownership", "step-3", 24_000),
    ("core-01-why-order-matters", "answer-1", 6_000),
];

/// Returns the links of all recordings with this file name.
fn recorded(name: &str) -> Vec<Value> {
    let releases =
        std::fs::read_dir("tests/e2e/compat").unwrap().map(|entry| entry.unwrap().path());
    let files = releases.chain(["tests/e2e/compat".into()]).map(|release| release.join(name));
    let texts = files.filter_map(|file| std::fs::read_to_string(file).ok());
    texts.flat_map(|text| serde_json::from_str::<Vec<Value>>(&text).unwrap()).collect()
}

fn assert_run(tab: &Tab, expected: &Value, fragment: &str) {
    let play = &tab.app.play;
    let session = &play.data().session;
    let run = json!({
        "scenario": *play.scenario().id,
        "time": play.now(),
        "event": session.event(),
        "hash": format!("{:016x}", session.hash()),
    });
    for (name, value) in expected.as_object().into_iter().flatten() {
        assert_eq!(run[name], *value, "{name} of {fragment}");
    }
}

#[test]
fn a_link_opens_the_same_run_and_is_printed_without_loss() {
    let links = recorded("links.json");
    assert!(links.len() > 30, "{}", links.len());

    for link in links {
        let fragment = link["fragment"].as_str().unwrap();
        let address = Address::parse(fragment);
        assert_eq!(Address::parse(&address.print()), address, "{fragment}");

        let mut tab = Tab::open(fragment);
        assert_run(&tab, &link["run"], fragment);
        assert!(
            tab.app.play.is_playground() || !fragment.contains("view=playground"),
            "{fragment}"
        );
        if let Some(at_ms) = link["divergesAt"].as_i64() {
            tab.wait(5);
            assert_eq!(tab.app.frame().pair.as_ref().unwrap().first.unwrap().at_ms, at_ms);
        }
    }
}

#[test]
fn a_link_opens_the_same_slide() {
    let links = recorded("slide-links.json");
    assert!(links.len() > 5, "{}", links.len());

    for mut link in links {
        let fragment = link["fragment"].as_str().unwrap().to_owned();
        for (lesson, slide, at_ms) in CORRECTED_STEPS {
            if link["run"]["scenario"] == lesson && link["slide"] == slide {
                link["run"]["time"] = at_ms.into();
            }
        }

        let tab = Tab::open(&fragment);
        assert_eq!(link["slide"], tab.slide().1, "{fragment}");
        assert_run(&tab, &link["run"], &fragment);
        if let Some(pressed) = link["pressed"].as_str() {
            assert_eq!(tab.app.runs_solution(), pressed == "solve", "{fragment}");
        }
    }
}
