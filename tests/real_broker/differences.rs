//! The engine differs from the recordings exactly as `docs/fidelity.md` says.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;

use super::compare::compare;
use super::recording::{current, path};

const HEADING: &str = "## Differences from the recordings";

/// The streams that differ, by scenario and release.
fn listed() -> BTreeMap<(String, String), String> {
    let page = fs::read_to_string(path("docs/fidelity.md")).unwrap();
    let section = page.split_once(HEADING).unwrap().1.split("\n## ").next().unwrap();
    let mut listed = BTreeMap::new();
    for row in section.lines().filter(|line| line.starts_with("| `")) {
        let cells: Vec<&str> = row.trim_matches('|').split('|').map(str::trim).collect();
        let [name, releases, streams, cause] = cells[..] else { panic!("not four cells: {row}") };
        assert!(!cause.is_empty(), "no cause: {row}");
        for release in releases.split(", ") {
            let key = (name.trim_matches('`').to_owned(), release.to_owned());
            assert!(listed.insert(key, streams.to_owned()).is_none(), "listed twice: {row}");
        }
    }
    listed
}

#[test]
fn the_listed_differences_are_exactly_those_that_occur() {
    let mut listed = listed();
    let mut report = String::new();
    for (recording, program) in current() {
        let differences = compare(&recording.on_release(&program), recording).differences;
        if differences.is_empty() {
            continue;
        }
        let (name, release) = (recording.name(), &recording.release);
        let streams: Vec<&str> = differences.iter().map(|d| d.stream.as_str()).collect();
        let streams = streams.join("; ");
        if listed.remove(&(name.to_owned(), release.clone())).as_ref() != Some(&streams) {
            writeln!(report, "Not listed: | `{name}` | {release} | {streams} | |").unwrap();
            for difference in &differences {
                writeln!(report, "    {}: {}", difference.stream, difference.detail).unwrap();
            }
        }
    }
    for (name, release) in listed.keys() {
        writeln!(report, "Listed, but not found in a current recording: `{name}` on {release}")
            .unwrap();
    }
    assert!(report.is_empty(), "Fix the engine or update docs/fidelity.md.\n{report}");
}
