//! Lessons: the catalogue, the running scenario, and the learner's answers and progress.

#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod action;
pub mod answers;
pub mod catalogue;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod choices;
pub mod divergence;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod draft_keys;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod focus;
pub(crate) mod follower;
#[cfg(any(target_arch = "wasm32", test))]
pub mod progress;
pub mod question;
#[cfg(any(target_arch = "wasm32", test))]
pub(crate) mod recorded;
mod released;
#[cfg(target_arch = "wasm32")]
pub(crate) mod results;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod resume;
pub mod scenario;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod scenes;
pub(crate) mod search;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod slider;
#[cfg(target_arch = "wasm32")]
pub(crate) mod solved;
#[cfg(any(target_arch = "wasm32", test, fuzzing))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod stops;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod symptom;
#[cfg(any(target_arch = "wasm32", test))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code, reason = "used in the page, tested here"))]
pub(crate) mod verdict;
pub mod welcome;
