//! Tests of `lockstep-analysis` and of the manual actions, on small scenarios and on the corpus
//! (lessons, reports, regressions and symptoms).
//!
//! By default the long sweeps check a fixed sample of scenarios, seeds and instants.
//! `LOCKSTEP_WHOLE=1`, which `cargo xtask soak` sets, turns the sampling off.

mod actions;
mod counterfactual;
mod diagnose;
mod explain;
mod explore;
mod guarantee;
mod helpers;
mod order;
mod sizing;
