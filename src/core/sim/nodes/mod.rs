//! The simulated processes. They communicate only by packets and do not import each other.

pub mod broker;
pub mod consumer;
pub mod producer;
pub mod proxy;
