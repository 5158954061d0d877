//! Analysis of a run: explanations, guarantees, counterfactuals and diagnosis.

pub mod counterfactual;
pub mod diagnose;
pub mod explain;
pub mod guarantee;
pub mod index;
pub mod limits;
pub mod violation;
mod work;
