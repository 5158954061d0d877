//! A deterministic simulation of RocketMQ: brokers, proxies, producers and consumers.
//!
//! The simulation has no browser, wall clock or I/O: time, randomness and input are passed in.
//! Each module imports only from those listed before it: [`base`], [`model`], [`rules`],
//! [`protocol`], [`runtime`], `nodes`, [`world`], [`monitor`], [`session`].
//!
//! The guide of `lockstep-core` shows which items are stable. The others are public for the
//! workspace's other crates.

pub mod base;
pub mod model;
pub mod monitor;
pub mod nodes;
pub mod processed;
pub mod protocol;
pub mod rules;
pub mod runtime;
pub mod session;
pub mod world;
