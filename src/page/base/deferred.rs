//! A reference to code that is downloaded after the page has started.

use std::sync::OnceLock;

/// The splitter follows references, so a function that is only called through this stays in the
/// module that installs it.
pub(crate) struct Deferred<F>(OnceLock<F>);

impl<F: Copy> Deferred<F> {
    pub(crate) const fn new() -> Self {
        Self(OnceLock::new())
    }

    pub(crate) fn install(&self, function: F) {
        // Otherwise the optimizer sees the only value, and makes the callers refer to it.
        self.0.get_or_init(|| std::hint::black_box(function));
    }

    pub(crate) fn get(&self) -> Option<F> {
        self.0.get().copied()
    }
}
