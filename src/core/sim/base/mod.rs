//! Ids, hashing, randomness and small containers.

pub mod chunked_log;
pub mod compact_sort;
pub mod hash;
pub mod ids;
pub mod listener;
pub mod rng;
pub(crate) mod time;
