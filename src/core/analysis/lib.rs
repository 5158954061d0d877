//! Analysis of a run: outcomes, explanations, guarantees, counterfactuals, diagnosis and fault
//! search. `tests/repo/layers.rs` lists the order in which the modules may import each other.

mod cause;
mod change;
mod command_index;
mod conditions;
pub mod counterfactual;
pub mod diagnose;
pub mod explain;
pub mod explore;
pub mod guarantee;
pub mod index;
pub mod limits;
mod measure;
pub mod order;
mod problem;
mod status;
pub mod summary;
pub mod sweep;
pub mod violation;
mod work;
