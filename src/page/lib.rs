//! The Lockstep web application, a Yew front end for the simulation. To use the simulation itself,
//! depend on `lockstep-core`.
//!
//! The page runs only on wasm32. Its state, player and geometry also build for native tests.
#![cfg(any(target_arch = "wasm32", test, fuzzing))]
#![cfg_attr(
    not(target_arch = "wasm32"),
    allow(
        dead_code,
        unused_imports,
        reason = "the wasm32 build has all the callers, and reports these"
    )
)]

#[cfg(target_arch = "wasm32")]
mod app;
mod diagram;
#[cfg(test)]
mod fixtures;
#[cfg(target_arch = "wasm32")]
mod measure;
#[cfg(target_arch = "wasm32")]
mod platform;
mod player;
mod state;
mod ui;

use lockstep_i18n as i18n;
#[cfg(fuzzing)]
pub use state::teaching::fuzz;

/// Starts the page, the worker or a benchmark, whichever has loaded the module.
#[cfg(target_arch = "wasm32")]
pub fn start() {
    if app::run_worker_job() {
        return;
    }
    match measure::asked() {
        Some(asked) => measure::run(asked),
        None => app::mount(),
    }
}
