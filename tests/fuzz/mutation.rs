//! Runs a fuzz target on its corpus and on seeded mutations. `LOCKSTEP_FUZZ_RUNS` sets their number.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::PathBuf;

use super::rng::Rng;
use super::share;

/// Number of mutations per target in a full run.
const RUNS: u64 = 1_500;

/// Returns the contents of the files in a repository folder.
pub(crate) fn files(folder: &str) -> Vec<Vec<u8>> {
    let folder = PathBuf::from(env!("LOCKSTEP_ROOT")).join(folder);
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
        // Cargo provides its folder only to integration tests.
        let folder =
            option_env!("CARGO_TARGET_TMPDIR").map_or_else(std::env::temp_dir, PathBuf::from);
        let path = folder.join(format!("{name}.fuzz"));
        let kept = std::fs::write(&path, data);
        let kept = kept.map(|()| path.display().to_string()).unwrap_or_default();
        std::panic::resume_unwind(Box::new(format!("{name}: {panic:?}, input in {kept}")));
    }
}

/// Calls a target with each entry of the corpus and with mutations of them.
pub(crate) fn fuzz(name: &str, target: fn(&[u8]), corpus: &[Vec<u8>]) {
    corpus.iter().for_each(|data| call(name, target, data));
    let runs = std::env::var("LOCKSTEP_FUZZ_RUNS").ok().and_then(|n| n.parse().ok());
    let mut rng = Rng(42);
    for _ in 0..runs.unwrap_or(share(RUNS)) {
        call(name, target, &mutated(corpus, &mut rng));
    }
}
