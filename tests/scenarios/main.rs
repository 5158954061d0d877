//! Scenario files (regressions and public reports), the language reference and the fuzz corpus.
#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod damaged_text;
mod fuzz;
mod punctuation;
mod reference;
mod regressions;
mod reports;
mod respelling;
mod rng;
#[path = "../support/mod.rs"]
mod support;
