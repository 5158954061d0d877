//! Compatibility with the released versions: programs written against them compile, their scenario
//! files give the same runs, and what links, tracks and storage refer to in their lessons is still
//! there. `docs/testing.md` lists the other compatibility checks.

mod api;
#[cfg(not(target_arch = "wasm32"))]
mod corrections;
#[cfg(not(target_arch = "wasm32"))]
mod guide;
#[cfg(not(target_arch = "wasm32"))]
mod lesson_order;
#[cfg(not(target_arch = "wasm32"))]
mod lessons;
#[cfg(not(target_arch = "wasm32"))]
mod question_lines;
#[cfg(not(target_arch = "wasm32"))]
mod scenarios;
#[cfg(not(target_arch = "wasm32"))]
mod show_lines;
