//! Teaching: tracks, the slides of a lesson, the presenter's timer and a learner's results.

#[cfg(target_arch = "wasm32")]
pub(crate) mod challenge_number;
#[cfg(target_arch = "wasm32")]
pub(crate) mod clip;
#[cfg(target_arch = "wasm32")]
pub(crate) mod context;
pub(crate) mod course;
pub(crate) mod draft;
pub(crate) mod format;
#[cfg(all(any(test, fuzzing), not(target_arch = "wasm32")))]
#[cfg_attr(not(fuzzing), allow(unreachable_pub, reason = "only the fuzzer imports it"))]
pub mod fuzz;
#[cfg(target_arch = "wasm32")]
pub(crate) mod joined;
pub(crate) mod order_conditions;
mod paragraphs;
pub(crate) mod position;
pub(crate) mod results;
pub(crate) mod slides;
pub(crate) mod stopwatch;
pub(crate) mod store;
pub(crate) mod text;
pub(crate) mod track;
pub(crate) mod track_list;
