//! Stable sort with a small code size, for short or rarely sorted lists. The standard sort is
//! monomorphized per element type, which cost 127 KiB of wasm (25 KiB after Brotli). Here it is
//! instantiated once, for indices; only comparing and swapping are generic.

use std::cmp::Ordering;

/// Stable sorting for slices.
pub trait CompactSort<T> {
    /// Sorts with a comparison function.
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts by a key.
    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }

    /// Sorts in natural order.
    fn order(&mut self)
    where
        T: Ord,
    {
        self.order_by(T::cmp);
    }
}

impl<T> CompactSort<T> for [T] {
    fn order_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        if self.len() < 2 {
            return;
        }
        let mut indices = sorted(self.len(), &mut |a, b| {
            // Both indices are always in range.
            match (self.get(a), self.get(b)) {
                (Some(a), Some(b)) => compare(a, b),
                _ => Ordering::Equal,
            }
        });
        for first in 0..indices.len() {
            let mut index = first;
            loop {
                let from = std::mem::replace(&mut indices[index], index);
                if from == first || from == index {
                    break;
                }
                self.swap(index, from);
                index = from;
            }
        }
    }
}

/// Returns the indices `0..len` in sorted order.
fn sorted(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..len).collect();
    indices.sort_by(|a, b| compare(*a, *b));
    indices
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_the_standard_stable_sort() {
        let mut random = fastrand::Rng::with_seed(7);
        for len in 0..200 {
            // Few distinct values force ties; the index distinguishes tied elements.
            let list: Vec<(u8, usize)> = (0..len).map(|index| (random.u8(0..9), index)).collect();
            let (mut ours, mut theirs) = (list.clone(), list);
            ours.order_by_key(|(value, _)| *value);
            theirs.sort_by_key(|(value, _)| *value);
            assert_eq!(ours, theirs);
            ours.order_by(|a, b| b.cmp(a));
            theirs.sort_by(|a, b| b.cmp(a));
            assert_eq!(ours, theirs);
            random.shuffle(&mut ours);
            ours.order();
            theirs.sort();
            assert_eq!(ours, theirs);
        }
    }
}
