//! A recording belongs to the commands of its scenario, and to nothing else in the file.

use std::fs;

use super::recording::{RECORDINGS, find, path};

#[test]
fn no_recording_is_stale() {
    let stale = RECORDINGS.iter().filter(|r| !r.program().is_some_and(|program| r.is_of(&program)));
    let commands: Vec<String> = stale
        .map(|r| format!("cargo xtask real-broker --release {} {}", r.release, r.file))
        .collect();
    assert!(
        commands.is_empty(),
        "These scenarios changed or are missing. Record them again, or delete their recordings:\n{}",
        commands.join("\n")
    );
}

#[test]
fn only_a_change_of_the_commands_makes_a_recording_stale() {
    let recording = find("01-1-orders-on-four-queues", "5.3.3");
    let source = fs::read_to_string(path(&recording.file)).unwrap();
    let survives = |from: &str, to: &str| {
        assert!(source.contains(from), "{from}");
        recording.is_of(&lockstep_scenario::load(&source.replacen(from, to, 1)).unwrap())
    };
    let model = source.lines().find(|line| line.starts_with("model ")).unwrap();
    assert!(survives("title ", "# A comment.\ntitle Another "));
    assert!(survives("\nbeat ", "\nbeat 5m A late step.\nbeat "));
    assert!(survives(model, "model 4.9"));
    assert!(!survives("4 queues", "5 queues"));
    assert!(!survives("every 200ms", "every 201ms"));
    assert!(!survives("message-group order-1002", "message-group order-2"));
    assert!(!survives(model, "set pullBatchSize 1"));
}
