//! The scenarios in `drawn/` are the generator's first draws, and all of them are recorded.

use std::fs;

use super::compare::compare;
use super::generator;
use super::recording::{RECORDINGS, find, path};

/// Chosen before any scenario was drawn. Another seed needs new recordings.
const SEED: u64 = 43;
const COUNT: usize = 20;

#[test]
fn every_drawn_scenario_is_kept_unchanged_and_recorded() {
    for (index, source) in generator::scenarios(SEED, COUNT).iter().enumerate() {
        let name = format!("drawn-{:02}", index + 1);
        let file = format!("tests/data/scenarios/drawn/{name}.scn");
        if std::env::var_os("LOCKSTEP_BLESS").is_some() {
            fs::write(path(&file), source).unwrap();
        }
        assert_eq!(&fs::read_to_string(path(&file)).unwrap(), source, "{file}");
        assert_eq!(find(&name, "5.3.3").file, file);
    }
}

/// A slow start of the real broker must not hide another difference.
#[test]
fn a_restart_matches_if_the_engine_starts_the_broker_at_the_recorded_time() {
    let mut restarts = 0;
    for recording in RECORDINGS.iter().filter(|recording| recording.is_drawn()) {
        let Some(starts) = recording.runs[0].get("broker restarts") else { continue };
        let source = fs::read_to_string(path(&recording.file)).unwrap();
        let planned = source.lines().find(|line| line.ends_with("broker starts")).unwrap();
        let recorded = format!("at {}ms broker starts", starts[0].times.start());
        let program = lockstep_scenario::load(&source.replace(planned, &recorded)).unwrap();
        let differences = compare(&program, recording).differences;
        let details: Vec<_> = differences.iter().map(|d| (&d.stream, &d.detail)).collect();
        assert!(details.is_empty(), "{}: {details:#?}", recording.name());
        restarts += 1;
    }
    assert!(restarts > 0);
}
