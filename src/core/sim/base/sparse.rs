//! State that most runs never use.

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

/// A value that is hashed only if it differs from its default, so that adding it to a node leaves
/// the state digests of other runs unchanged.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Sparse<T>(T);

impl<T> Deref for Sparse<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Sparse<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

impl<T: Default + PartialEq + Hash> Hash for Sparse<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if self.0 != T::default() {
            self.0.hash(state);
        }
    }
}
