//! The Lockstep web application, a Yew front end for the simulation. Texts, clock and geometry are
//! independent of the browser and tested natively; everything else builds only for wasm32.

pub mod app;
mod compat;
#[cfg(target_arch = "wasm32")]
pub mod measure;
#[cfg(target_arch = "wasm32")]
mod platform;
pub mod state;
pub mod ui;

pub use lockstep_i18n as i18n;

/// Runs the Rust examples of the embedding guide as doctests.
#[cfg(doctest)]
#[doc = include_str!("../docs/embedding.md")]
struct EmbeddingGuide;
