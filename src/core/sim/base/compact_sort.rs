//! Sorting lists that are short, or sorted seldom. The standard library writes its sort out for each kind of
//! element, which made 127 KiB of the page's program (25 by Brotli); here it is written out once, for places in a
//! list, and for each kind of element only how two are compared and how they change places.

use std::cmp::Ordering;

/// Sorts, equal elements staying as they were.
pub trait CompactSort<T> {
    /// By how two compare.
    fn order_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// By a key of each.
    fn order_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.order_by(|a, b| key(a).cmp(&key(b)));
    }

    /// By themselves.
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
        let mut places = sorted(self.len(), &mut |a, b| {
            // Places of this very list.
            match (self.get(a), self.get(b)) {
                (Some(a), Some(b)) => compare(a, b),
                _ => Ordering::Equal,
            }
        });
        for first in 0..places.len() {
            let mut place = first;
            loop {
                let from = std::mem::replace(&mut places[place], place);
                if from == first || from == place {
                    break;
                }
                self.swap(place, from);
                place = from;
            }
        }
    }
}

/// The places of a list, in the order of what stands there.
fn sorted(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut places: Vec<usize> = (0..len).collect();
    places.sort_by(|a, b| compare(*a, *b));
    places
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lists_of_any_length_come_into_the_order_of_a_stable_sort() {
        let mut random = fastrand::Rng::with_seed(7);
        for len in 0..200 {
            // Few values, so that many are equal; the second part tells these apart.
            let list: Vec<(u8, usize)> = (0..len).map(|place| (random.u8(0..9), place)).collect();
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
