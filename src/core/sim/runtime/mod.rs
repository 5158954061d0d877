//! Services shared by all nodes: event queue, network, name tables and name server.

#[doc(hidden)]
pub mod agenda;
#[doc(hidden)]
pub mod connection;
mod deployment;
#[doc(hidden)]
pub mod name_server;
pub mod names;
#[doc(hidden)]
pub mod net;
pub mod replicas;
pub mod shared;
