//! View models checked against scenarios and conformance cases.
#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod itinerary;
mod pacing;
mod processed;
mod routing;
mod stage_layout;
#[path = "../support/mod.rs"]
mod support;
