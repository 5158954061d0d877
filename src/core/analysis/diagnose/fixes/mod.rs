//! Suggested fixes, each verified by running the scenario again with the change.

pub(super) mod order;
pub(super) mod stalls;
mod symptoms;
pub(super) mod verify;
