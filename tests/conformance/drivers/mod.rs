//! Drivers by area. Each computes the answer to a form of case with the simulation's own code.
//!
//! A driver either runs a `World` or calls a function that the simulation calls. Otherwise it marks
//! its answer with `Answer::rule_only`. It may translate an observed result into RocketMQ's name or
//! code for it, but marks a value that it cannot observe with `Answer::unverified`.

// `let _ = case.get(..)` would bypass the check for unused inputs.
#![deny(clippy::let_underscore_must_use)]

pub(super) mod delay;
pub(super) mod lifecycle;
pub(super) mod lock;
pub(super) mod message_type;
pub(super) mod offset;
pub(super) mod orderly;
pub(super) mod pop;
pub(super) mod rebalance;
pub(super) mod retry;
pub(super) mod routing;
