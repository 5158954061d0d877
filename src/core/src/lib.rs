//! The engine of Lockstep.

pub mod bench;
mod compat;

#[doc(hidden)]
pub use compat::*;
