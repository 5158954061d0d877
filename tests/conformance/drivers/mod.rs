//! Drivers by area. Each computes the answer to a form of case with the simulation's own code.

pub mod delay;
pub mod lifecycle;
pub mod lock;
pub mod message_type;
pub mod offset;
pub mod orderly;
pub mod pop;
pub mod rebalance;
pub mod retry;
pub mod routing;
