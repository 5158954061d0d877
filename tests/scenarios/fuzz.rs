//! Runs the fuzz targets on the corpus (the folders of `tests/data/fuzz` and the lessons) and on a
//! fixed number of mutations. No input makes the parser, the importer or a session panic,
//! printing a parsed text returns that text, and a session's replay has the same hash and state.
//!
//! `LOCKSTEP_FUZZ_RUNS` sets the number of mutations per target. The coverage-guided fuzzer is in
//! `fuzz/` and needs `cargo install cargo-fuzz`:
//! `cargo +nightly fuzz run session fuzz/corpus tests/data/fuzz/session` (or `scenario`). Add the
//! inputs that it finds to the corpus.

#[path = "../fuzz/commands.rs"]
mod commands;
#[path = "../fuzz/mutation.rs"]
mod mutation;
#[path = "../fuzz/targets.rs"]
mod targets;

use mutation::{files, fuzz};

use super::rng;
use crate::support::sample::share;

#[test]
fn scenario_target_survives_corpus_and_mutations() {
    let mut corpus = files("tests/data/fuzz/scenario");
    corpus.extend(files("www/lessons").into_iter().filter(|text| text.len() < 3_000));
    fuzz("scenario", targets::scenario, &corpus);
}

#[test]
fn session_target_survives_corpus_and_mutations() {
    fuzz("session", targets::session, &files("tests/data/fuzz/session"));
}

#[test]
fn import_target_survives_corpus_and_mutations() {
    let mut corpus = files("tests/data/fuzz/import");
    corpus.push(corpus.join(&0));
    fuzz("import", targets::import, &corpus);
}
