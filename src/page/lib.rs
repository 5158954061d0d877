//! The Lockstep web application, a Yew front end for the simulation. Texts, clock and geometry are
//! independent of the browser and tested natively; everything else builds only for wasm32.
//!
//! The modules are the page's internals, so the documentation omits them. `cfg_attr` keeps the
//! `missing_docs` lint active in them. To use the simulation, depend on `lockstep-core`.

#[cfg_attr(doc, doc(hidden))]
pub mod app;
mod compat;
mod diagram;
#[cfg(test)]
mod fixtures;
#[cfg(target_arch = "wasm32")]
#[cfg_attr(doc, doc(hidden))]
pub mod measure;
#[cfg(target_arch = "wasm32")]
mod platform;
#[cfg(any(target_arch = "wasm32", test))]
mod player;
#[cfg_attr(doc, doc(hidden))]
pub mod state;
#[cfg_attr(doc, doc(hidden))]
pub mod ui;

pub use lockstep_i18n as i18n;
#[cfg(fuzzing)]
pub use state::teaching::fuzz;

/// Runs the Rust example of the crates' README as a doctest.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct CratesReadme;
