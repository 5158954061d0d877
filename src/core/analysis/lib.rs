//! Analysis of a run: explanations, guarantees, counterfactuals, diagnosis and fault search.

pub mod counterfactual;
pub mod diagnose;
pub mod explain;
pub mod explore;
pub mod guarantee;
pub mod index;
pub mod limits;
pub mod violation;
mod work;
