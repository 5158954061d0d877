//! A node's pending requests, looked up by token.

use std::collections::BTreeMap;
use std::ops::Deref;

use super::derived::Derived;

/// Number of entries above which an index is faster than a linear search.
const INDEXED_ABOVE: usize = 64;

/// A pending request with a token that is unique at its node.
pub(crate) trait HasToken {
    fn token(&self) -> u32;
}

/// Pending requests. Order, equality and hash are those of a `Vec` with `push` and `swap_remove`.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct TokenTable<T> {
    entries: Vec<T>,
    /// Position of every entry by token, or empty while the table is small.
    positions: Derived<BTreeMap<u32, u32>>,
}

impl<T> Default for TokenTable<T> {
    fn default() -> Self {
        Self { entries: Vec::new(), positions: Derived::default() }
    }
}

impl<T> Deref for TokenTable<T> {
    type Target = [T];

    fn deref(&self) -> &[T] {
        &self.entries
    }
}

impl<T: HasToken> TokenTable<T> {
    pub(crate) fn push(&mut self, entry: T) {
        self.entries.push(entry);
        if !self.positions.is_empty() || self.entries.len() > INDEXED_ABOVE {
            for position in self.positions.len()..self.entries.len() {
                self.positions.insert(self.entries[position].token(), position as u32);
            }
        }
    }

    pub(crate) fn find(&self, token: u32) -> Option<&T> {
        self.entries.get(self.position(token)?)
    }

    pub(crate) fn remove(&mut self, token: u32) -> Option<T> {
        let position = self.position(token)?;
        let entry = self.entries.swap_remove(position);
        if self.entries.len() <= INDEXED_ABOVE / 2 {
            self.positions.clear();
        } else if self.positions.remove(&token).is_some()
            && let Some(moved) = self.entries.get(position)
        {
            self.positions.insert(moved.token(), position as u32);
        }
        Some(entry)
    }

    pub(crate) fn clear(&mut self) {
        *self = Self::default();
    }

    fn position(&self, token: u32) -> Option<usize> {
        match self.positions.is_empty() {
            true => self.entries.iter().position(|entry| entry.token() == token),
            false => self.positions.get(&token).map(|position| *position as usize),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;
    use crate::base::hash::StableHasher;

    impl HasToken for u32 {
        fn token(&self) -> u32 {
            *self
        }
    }

    #[test]
    fn order_and_hash_match_a_vec_while_growing_and_shrinking() {
        let mut random = fastrand::Rng::with_seed(3);
        let (mut table, mut list) = (TokenTable::default(), Vec::new());
        for token in 0..6_000_u32 {
            let grows = (token / 500).is_multiple_of(2);
            if list.is_empty() || random.u8(0..10) < if grows { 7 } else { 2 } {
                table.push(token);
                list.push(token);
            } else {
                let removed = list.swap_remove(random.usize(0..list.len()));
                assert_eq!(table.find(removed), Some(&removed));
                assert_eq!((table.remove(removed), table.remove(removed)), (Some(removed), None));
            }
            assert_eq!(*table, *list);
            assert_eq!(StableHasher::of(&table), StableHasher::of(&list));
        }
    }

    struct Counted<'a>(u32, &'a Cell<u32>);

    impl HasToken for Counted<'_> {
        fn token(&self) -> u32 {
            self.1.set(self.1.get() + 1);
            self.0
        }
    }

    #[test]
    fn a_lookup_does_not_scan_a_large_table() {
        let (reads, mut table) = (Cell::new(0), TokenTable::default());
        (0..10_000).for_each(|token| table.push(Counted(token, &reads)));
        assert!((0..10_000).rev().all(|token| table.remove(token).is_some()));
        assert!(reads.get() < 30_000, "{} entries were read", reads.get());
    }
}
