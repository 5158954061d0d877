//! Scenario files (regressions and public reports), the language reference and the fuzz corpus.

mod damaged_text;
mod fuzz;
mod punctuation;
mod reference;
mod regressions;
mod reports;
mod respelling;
mod rng;
