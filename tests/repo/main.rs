//! Rules for the repository itself: dependencies, module layers and style sheets.
#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod layers;
mod manifests;
mod source;
mod styles;
#[path = "../support/mod.rs"]
mod support;
