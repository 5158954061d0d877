//! State of a comparison of two runs, as components read it.

use std::cell::{Ref, RefCell, RefMut};
use std::collections::BTreeSet;
use std::ops::Deref;
use std::rc::Rc;

use lockstep_sim::base::ids::MessageQueue;
use lockstep_view::compare::{Comparison, Differences, Divergence, Side};

use super::frame::Frame;
use super::msg::Against;

/// The comparison, shared with components for reading.
#[derive(Clone)]
pub struct ComparisonHandle(Rc<RefCell<Comparison>>);

impl ComparisonHandle {
    /// Reads it. Only the app writes, and never across a rendering.
    pub fn read(&self) -> Ref<'_, Comparison> {
        self.0.borrow()
    }
}

impl std::fmt::Debug for ComparisonHandle {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Compared")
    }
}

impl PartialEq for ComparisonHandle {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// What components read of two runs.
#[derive(Clone, Debug)]
pub struct ComparisonFrame {
    /// What the first run is compared with.
    pub against: Against,
    /// The second run.
    pub second: Rc<Frame>,
    /// The comparison.
    pub compared: ComparisonHandle,
    /// True when both runs were played ahead to their ends.
    pub done: bool,
    /// Where they part.
    pub first: Option<Divergence>,
    /// What differs now.
    pub found: Rc<Differences>,
    /// The queues of each run in which something parts, anywhere in the run.
    pub queues: [Rc<BTreeSet<MessageQueue>>; 2],
    /// The run that the panel tells of.
    pub focus: Side,
    /// The run that is shown where there is no room for both.
    pub shown: Side,
    /// True when the second run is the newer one.
    pub is_newer: bool,
}

/// Write access to a comparison. Only the app holds one; components get a [`ComparisonHandle`].
pub(crate) struct ComparisonOwner(ComparisonHandle);

impl ComparisonOwner {
    pub(crate) fn new(comparison: Comparison) -> Self {
        Self(ComparisonHandle(Rc::new(RefCell::new(comparison))))
    }

    pub(crate) fn write(&self) -> RefMut<'_, Comparison> {
        self.0 .0.borrow_mut()
    }
}

impl Deref for ComparisonOwner {
    type Target = ComparisonHandle;

    fn deref(&self) -> &ComparisonHandle {
        &self.0
    }
}
