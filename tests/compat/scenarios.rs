//! Scenario files written for the released versions. The files and their recorded hashes are frozen.

use std::fs;
use std::path::Path;

use lockstep_scenario::{Evidence, State, check, load, play};

use super::corrections::as_released;

/// One line per file: name, number of events, run hash.
const RECORDED: &str = include_str!("../data/compat/scenarios/hashes.txt");

#[test]
fn released_scenarios_load_and_give_the_recorded_runs() {
    let folder = Path::new(env!("LOCKSTEP_ROOT")).join("tests/data/compat/scenarios");
    let mut files: Vec<_> = fs::read_dir(folder).unwrap().map(|e| e.unwrap().path()).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "scn"));
    files.sort();
    assert_eq!(files.len(), RECORDED.lines().count(), "every file has a recorded run");

    for (file, recorded) in files.iter().zip(RECORDED.lines()) {
        let name = file.file_name().unwrap().to_str().unwrap();
        let run = |text: &str| {
            let program =
                load(text).unwrap_or_else(|errors| panic!("{name} does not load: {errors:?}"));
            let session = play(&program);
            (format!("{name} {} {:016x}", session.event(), session.hash()), program, session)
        };
        let text = fs::read_to_string(file).unwrap();
        let released = as_released(name, &text);
        if released.is_some() {
            assert_ne!(run(&text).0, recorded, "{name} needs no correction");
        }
        let (found, program, session) = run(&released.unwrap_or(text));
        assert_eq!(found, recorded);
        for verdict in check(&program, &Evidence::of(&session, program.until_ms, true)) {
            assert_eq!(verdict.finding.state, State::Holds, "{name}:{}", verdict.line);
        }
    }
}
