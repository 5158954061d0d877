//! Compatibility with release 0.1.0: programs written against it compile, its scenario files give
//! the same runs, and what links and browser storage refer to in its lessons is still there.
//!
//! The command line is checked in `src/cli/tests/compat.rs`, links and browser storage in
//! `tests/e2e/compat.spec.mjs`.

mod api;
#[cfg(not(target_arch = "wasm32"))]
mod corrections;
#[cfg(not(target_arch = "wasm32"))]
mod lessons;
#[cfg(not(target_arch = "wasm32"))]
mod scenarios;
