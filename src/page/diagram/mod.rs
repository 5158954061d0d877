//! The diagram of every screen, without a browser.
//!
//! `outline` finds what a run needs room for, `scene` decides what one of its states shows, and
//! `layout` turns that into positioned shapes. `motion` adds what moves. The page's components render
//! the result.
#![cfg_attr(
    not(target_arch = "wasm32"),
    allow(dead_code, unused_imports, reason = "used in the page, tested here")
)]

pub(crate) mod geometry;
pub mod keyboard;
pub mod svg;

#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod contrast;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod layout;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod look;
#[cfg(any(target_arch = "wasm32", test))]
mod missing;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod motion;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod outline;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod scene;
#[cfg(test)]
pub(crate) mod tests;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod text;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod time_chart;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod waits;
