//! The tests that need no page, in one binary. `docs/testing.md` describes each area.
#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

#[path = "support/account.rs"]
mod account;
mod analysis;
mod compat;
mod language;
mod lessons;
mod random;
mod real_broker;
mod repo;
mod scenarios;
mod support;
mod view;
