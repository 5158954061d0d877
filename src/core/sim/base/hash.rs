//! Hashing with identical results on native and wasm targets, at every optimisation level.

use std::hash::{Hash, Hasher};

/// A small word-at-a-time hasher. Unlike the standard one its result does not depend on the width
/// of `usize`, so that a state hash can be compared between a 64-bit test and a 32-bit page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StableHasher(u64);

impl StableHasher {
    /// Continues from an earlier hash; pass 0 to start a new one.
    pub(crate) fn from(state: u64) -> Self {
        Self(state ^ 0x9e37_79b9_7f4a_7c15)
    }

    /// Hash of one value.
    pub fn of(value: &impl Hash) -> u64 {
        let mut hasher = Self::from(0);
        value.hash(&mut hasher);
        hasher.finish()
    }

    fn mix(&mut self, word: u64) {
        let x = (self.0.rotate_left(23) ^ word).wrapping_mul(0xff51_afd7_ed55_8ccd);
        self.0 = x ^ (x >> 29);
    }
}

impl Hasher for StableHasher {
    fn finish(&self) -> u64 {
        let x = (self.0 ^ (self.0 >> 32)).wrapping_mul(0xc4ce_b9fe_1a85_ec53);
        x ^ (x >> 33)
    }
    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.mix(u64::from_le_bytes(*word));
        }
        if !rest.is_empty() {
            self.mix(rest.iter().rfold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
    }
    fn write_u8(&mut self, i: u8) {
        self.mix(u64::from(i));
    }
    fn write_u16(&mut self, i: u16) {
        self.mix(u64::from(i));
    }
    fn write_u32(&mut self, i: u32) {
        self.mix(u64::from(i));
    }
    fn write_u64(&mut self, i: u64) {
        self.mix(i);
    }
    fn write_usize(&mut self, i: usize) {
        self.mix(i as u64);
    }
    fn write_i8(&mut self, i: i8) {
        self.mix(i64::from(i) as u64);
    }
    fn write_i16(&mut self, i: i16) {
        self.mix(i64::from(i) as u64);
    }
    fn write_i32(&mut self, i: i32) {
        self.mix(i64::from(i) as u64);
    }
    fn write_i64(&mut self, i: i64) {
        self.mix(i as u64);
    }
    fn write_isize(&mut self, i: isize) {
        self.mix(i as i64 as u64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Storage keys and addresses hash texts, and random failures hash such tuples.
    #[test]
    fn stored_hashes_keep_their_values() {
        assert_eq!(StableHasher::of(&""), 0x4b1e_268b_c639_e313);
        assert_eq!(StableHasher::of(&"title    订单\n"), 0x7357_d759_7e9d_4790);
        assert_eq!(
            StableHasher::of(&(1_u64, (2_u16, 3_u32, 4_u32, -5_i64))),
            0x0cde_a921_5c43_78ee
        );
    }
}
