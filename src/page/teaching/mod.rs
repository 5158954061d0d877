//! Teaching: tracks, speaker notes, the presenter's timer, lesson drafts and the search.

pub(crate) mod challenge_number;
pub(crate) mod clip;
pub(crate) mod course;
pub(crate) mod draft;
#[cfg(all(any(test, fuzzing), not(target_arch = "wasm32")))]
#[cfg_attr(not(fuzzing), allow(unreachable_pub, reason = "only the fuzzer imports it"))]
pub mod fuzz;
pub(crate) mod joined;
pub(crate) mod notes;
pub(crate) mod order_conditions;
mod paragraphs;
pub(crate) mod position;
pub(crate) mod search;
pub(crate) mod stopwatch;
pub(crate) mod store;
pub(crate) mod track;
pub(crate) mod track_list;
