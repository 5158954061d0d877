//! Teaching: tracks, the slides of a lesson, the presenter's timer and a learner's results.

#[cfg(target_arch = "wasm32")]
pub(crate) mod challenge_number;
#[cfg(target_arch = "wasm32")]
pub(crate) mod clip;
#[cfg(target_arch = "wasm32")]
pub mod context;
pub mod course;
pub(crate) mod draft;
pub mod format;
#[cfg(all(any(test, fuzzing), not(target_arch = "wasm32")))]
pub mod fuzz;
#[cfg(target_arch = "wasm32")]
pub(crate) mod joined;
pub(crate) mod order_conditions;
mod paragraphs;
pub(crate) mod position;
pub mod results;
pub mod slides;
pub mod stopwatch;
pub mod store;
pub mod track;
pub(crate) mod track_list;
