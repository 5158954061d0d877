//! End-to-end tests of the `lockstep` binary.
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod chinese;
mod commands;
mod common;
