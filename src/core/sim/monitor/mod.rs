//! Checks that run on every recorded fact.

pub mod guarantee;
pub mod invariants;
#[doc(hidden)]
pub mod tracker;
