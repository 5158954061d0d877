//! The Lockstep web application, a Yew front end for the simulation. To use the simulation itself,
//! depend on `lockstep-core`.
//!
//! The page runs only on wasm32. All but `web` also builds for native tests.
#![cfg(any(target_arch = "wasm32", test, fuzzing))]
#![cfg_attr(
    not(target_arch = "wasm32"),
    allow(
        dead_code,
        unused_imports,
        reason = "the wasm32 build has all the callers, and reports these"
    )
)]

mod app;
mod base;
mod diagram;
#[cfg(test)]
mod fixtures;
mod lesson;
mod player;
mod playground;
mod run;
#[cfg(test)]
#[path = "../../tests/support/sample.rs"]
mod sample;
mod teaching;
mod web;

use lockstep_i18n as i18n;
#[cfg(fuzzing)]
pub use teaching::fuzz;

/// Starts the page, the worker or a benchmark, whichever has loaded the module.
#[cfg(target_arch = "wasm32")]
pub fn start() {
    if web::root::run_worker_job() {
        return;
    }
    match web::measure::asked() {
        Some(asked) => web::measure::run(asked),
        None => web::root::mount(),
    }
}
