//! The sample that a long sweep checks by default. The tests of several crates include this file.
#![allow(dead_code, reason = "each crate takes what it needs")]

use std::ops::Div;

/// The sample has one case in this many.
const STRIDE: u8 = 8;

/// Whether every case is checked, as in `cargo xtask test --full`.
pub(crate) fn is_whole() -> bool {
    std::env::var_os("LOCKSTEP_WHOLE").is_some()
}

/// Returns the first case, and one of each later block. Its place varies, so that the sample does not
/// repeat one kind of a periodic sequence.
pub(crate) fn sample<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    let stride = if is_whole() { 1 } else { u64::from(STRIDE) };
    let place = move |block: u64| (block.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) % stride;

    let chosen = (0..).zip(cases).filter(move |(index, _)| index % stride == place(index / stride));
    chosen.map(|(_, case)| case)
}

/// Scales a count of the whole sweep to the sample.
pub(crate) fn share<T: From<u8> + Div<Output = T>>(count: T) -> T {
    if is_whole() { count } else { count / T::from(STRIDE) }
}
