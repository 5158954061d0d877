//! The page's public modules, checked against the lessons and reports.
#![cfg(not(target_arch = "wasm32"))]
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod lesson_questions;
mod stage_layout;
#[path = "../support/mod.rs"]
mod support;
