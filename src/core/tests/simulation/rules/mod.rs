//! Rules of the broker and the classic clients that need a running simulation, with RocketMQ's
//! default timings.

mod brokers;
mod faults;
mod groups;
mod offsets;
mod orderly;
mod play;
mod reset;
mod retention;
mod transactions;
