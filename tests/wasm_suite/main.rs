//! Tests that run in a browser, to show that wasm gives the same results as native code. The golden
//! hashes also run natively.
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

#[cfg(target_arch = "wasm32")]
mod conformance;
mod golden_hashes;
#[cfg(target_arch = "wasm32")]
#[path = "../conformance/suite.rs"]
mod suite;

#[cfg(target_arch = "wasm32")]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_browser);
