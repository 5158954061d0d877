//! Rules for the repository itself: dependencies and module layers.
#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod layers;
mod manifests;
mod source;
#[path = "../support/mod.rs"]
mod support;
