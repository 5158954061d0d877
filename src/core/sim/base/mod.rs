//! Ids, hashing, randomness and small containers.

pub(crate) mod chunked_log;
pub mod code;
pub mod compact_sort;
pub(crate) mod derived;
pub mod hash;
pub mod ids;
pub mod listener;
pub mod rng;
pub(crate) mod time;
pub(crate) mod token_table;
pub(crate) mod work;

/// Typical memory of an entry in one of the nodes' maps, for estimating the size of snapshots.
pub(crate) const MAP_ENTRY_BYTES: usize = 96;
