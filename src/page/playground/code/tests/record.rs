//! Every distinct command and configuration entry was checked against real releases, by
//! `cargo xtask real-broker --advice --code`. That reads the list which this test writes.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use lockstep_sim::model::Version;

use super::{Code, Part, all_code, built_in, finished};

const RECORD: &str = "tests/data/real_broker/advice/checked-code.txt";
const LIST: &str = "target/real-broker/code.txt";

/// Returns each piece of code under the heading that the advice check reads.
fn sections(code: &Code, version: Version) -> Vec<String> {
    let release = if version < Version(5, 0, 0) { "4.9.7" } else { "5.5.0" };

    let mut all = Vec::new();
    for line in &code.listing(Part::Cluster).lines {
        all.push(match line.text.strip_prefix("# ").and_then(|entry| entry.split_once(": ")) {
            Some(("rmq-proxy.json", entry)) => {
                format!("// rmq-proxy.json, RocketMQ 5.5.0\n{{{entry}}}\n")
            }
            Some(("JVM", entry)) => format!("# Client JVM, RocketMQ {release}\n{entry}\n"),
            Some((place, entry)) => format!("# {place}, RocketMQ {release}\n{entry}\n"),
            None => format!("# Shell, RocketMQ {release}\n{}\n", line.text),
        });
    }
    all
}

/// FNV-1a, because the standard library's hashers may change between Rust releases.
fn digest(text: &str) -> String {
    let step = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    format!("{:016x}", text.bytes().fold(0xcbf2_9ce4_8422_2325, step))
}

#[test]
fn every_command_and_entry_is_one_that_was_checked() {
    let mut all = BTreeSet::new();
    for (_, source) in built_in() {
        let mut session = finished(&source);
        let version = session.model().version;
        all.extend(all_code(&mut session).iter().flat_map(|code| sections(code, version)));
    }

    let root = Path::new(env!("LOCKSTEP_ROOT"));
    let list: String =
        all.iter().map(|section| format!("\n== {}\n{section}", digest(section))).collect();
    fs::create_dir_all(root.join(LIST).parent().unwrap()).unwrap();
    fs::write(root.join(LIST), list).unwrap();

    let record = fs::read_to_string(root.join(RECORD)).unwrap();
    let unchecked = all.iter().filter(|section| !record.contains(&digest(section))).count();
    assert_eq!(unchecked, 0, "Run `cargo xtask real-broker --advice --code`.");
}
