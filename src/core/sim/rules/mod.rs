//! RocketMQ's rules as pure functions: routing, allocation, delays, retries and message types.

pub mod allocate;
pub mod delay;
pub mod message_type;
pub mod offset_search;
pub mod release;
pub mod retry;
pub mod routing;
