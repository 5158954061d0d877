//! Runs the fuzz targets on the corpus (`tests/fuzz/scenario`, `tests/fuzz/session` and the
//! lessons) and on a fixed number of mutations. No input makes the parser or a session panic,
//! printing a parsed text returns that text, and a session's replay has the same hash and state.
//!
//! `LOCKSTEP_FUZZ_RUNS` sets the number of mutations per target. The coverage-guided fuzzer is in
//! `fuzz/` and needs `cargo install cargo-fuzz`:
//! `cargo +nightly fuzz run session fuzz/corpus tests/fuzz/session` (or `scenario`). Add the inputs
//! that it finds to the corpus.

#[path = "../fuzz/commands.rs"]
mod commands;
#[path = "../fuzz/targets.rs"]
mod targets;

use std::panic::{catch_unwind, AssertUnwindSafe};
use std::path::{Path, PathBuf};

use crate::rng::Rng;

/// Default number of mutations per target.
const RUNS: u64 = 1_500;

fn files(folder: &str) -> Vec<Vec<u8>> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(folder);
    let mut paths: Vec<PathBuf> =
        std::fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    assert!(!paths.is_empty(), "{} is empty", folder.display());
    paths.iter().map(|path| std::fs::read(path).unwrap()).collect()
}

/// A corpus entry with some bytes changed and pieces of other entries inserted.
fn mutated(corpus: &[Vec<u8>], rng: &mut Rng) -> Vec<u8> {
    let mut data = corpus[rng.below(corpus.len())].clone();
    for _ in 0..=rng.below(8) {
        let at = rng.below(data.len() + 1);
        match rng.below(5) {
            0 if at < data.len() => data[at] = rng.below(256) as u8,
            1 => data.insert(at, rng.below(256) as u8),
            2 if at < data.len() => drop(data.remove(at)),
            3 => data.truncate(at.max(1)),
            _ => {
                let other = &corpus[rng.below(corpus.len())];
                let from = rng.below(other.len());
                let to = (from + rng.below(40)).min(other.len());
                data.splice(at..at, other[from..to].iter().copied()).for_each(drop);
            }
        }
    }
    data
}

/// Calls a target and saves the input to a file if it panics.
fn call(name: &str, target: fn(&[u8]), data: &[u8]) {
    if let Err(panic) = catch_unwind(AssertUnwindSafe(|| target(data))) {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{name}.fuzz"));
        let kept = std::fs::write(&path, data);
        let kept = kept.map(|()| path.display().to_string()).unwrap_or_default();
        std::panic::resume_unwind(Box::new(format!("{name}: {panic:?}, input in {kept}")));
    }
}

fn fuzz(name: &str, target: fn(&[u8]), corpus: &[Vec<u8>]) {
    corpus.iter().for_each(|data| call(name, target, data));
    let runs = std::env::var("LOCKSTEP_FUZZ_RUNS").ok().and_then(|n| n.parse().ok());
    let mut rng = Rng(42);
    for _ in 0..runs.unwrap_or(RUNS) {
        call(name, target, &mutated(corpus, &mut rng));
    }
}

#[test]
fn scenario_target_survives_corpus_and_mutations() {
    let mut corpus = files("tests/fuzz/scenario");
    corpus.extend(files("www/lessons").into_iter().filter(|text| text.len() < 3_000));
    fuzz("scenario", targets::scenario, &corpus);
}

#[test]
fn session_target_survives_corpus_and_mutations() {
    fuzz("session", targets::session, &files("tests/fuzz/session"));
}
