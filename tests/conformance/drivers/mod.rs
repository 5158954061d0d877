//! Drivers by area. Each computes the answer to a form of case with the simulation's own code.
//!
//! A driver either runs a `World` or calls a function that the simulation calls. Otherwise it marks
//! its answer with `Answer::rule_only`. It may translate an observed result into RocketMQ's name or
//! code for it, but marks a value that it cannot observe with `Answer::unverified`.

// `let _ = case.get(..)` would bypass the check for unused inputs.
#![deny(clippy::let_underscore_must_use)]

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
