//! A deterministic simulation of RocketMQ: brokers, proxies, producers and consumers.
//!
//! The simulation has no browser, wall clock or I/O: time, randomness and input are passed in.
//! Each module imports only from those listed before it: [`base`], [`model`], [`rules`],
//! [`protocol`], [`runtime`], `nodes`, [`world`], [`monitor`], [`session`].
//!
//! The documentation omits `nodes` and other internals. They are public for the workspace's other
//! crates and for programs written against earlier releases.

pub mod base;
pub mod model;
pub mod monitor;
pub mod nodes;
pub mod protocol;
pub mod rules;
pub mod runtime;
pub mod session;
pub mod world;
