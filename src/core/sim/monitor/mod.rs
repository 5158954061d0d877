//! Checks that run on every recorded fact.

pub mod guarantee;
pub mod invariants;
pub mod tracker;
