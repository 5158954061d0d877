//! Indexes and caches inside simulation state.

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};

/// A value that only speeds up access to other state. Equality and hashing ignore it, so it does
/// not affect state digests.
#[derive(Clone, Debug, Default)]
pub(crate) struct Derived<T>(T);

impl<T> Deref for Derived<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T> DerefMut for Derived<T> {
    fn deref_mut(&mut self) -> &mut T {
        &mut self.0
    }
}

impl<T> PartialEq for Derived<T> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<T> Eq for Derived<T> {}

impl<T> Hash for Derived<T> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
