//! Lessons: the catalogue, the running scenario, and the learner's answers and progress.

pub mod answers;
pub mod catalogue;
#[cfg(target_arch = "wasm32")]
pub mod progress;
pub mod question;
pub mod scenario;
pub mod welcome;
