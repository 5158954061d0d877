//! Data exchanged in a run: commands, packets, timers and facts.

pub mod command;
pub mod detail;
pub mod distribution;
#[doc(hidden)]
pub mod event;
pub mod fact;
pub mod message;
pub mod participants;
pub mod pop;
#[doc(hidden)]
pub mod pop_packet;
#[doc(hidden)]
pub mod pop_timer;
pub mod property;
