//! State of a comparison of two runs, as components read it.

use std::cell::{Ref, RefCell, RefMut};
use std::collections::BTreeSet;
use std::ops::Deref;
use std::rc::Rc;

use lockstep_sim::base::ids::MessageQueue;
use lockstep_view::compare::{Comparison, Differences, Divergence, Side};

use crate::app::address::Against;
use crate::app::frame::Frame;

/// The comparison, shared with components for reading.
#[derive(Clone)]
pub(crate) struct ComparisonHandle(Rc<RefCell<Comparison>>);

impl ComparisonHandle {
    /// Borrows the comparison. Only the app writes, and it holds no borrow across a render.
    pub(crate) fn read(&self) -> Ref<'_, Comparison> {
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

/// Snapshot of a comparison for one render.
#[derive(Clone, Debug)]
pub(crate) struct ComparisonFrame {
    /// The comparison target.
    pub against: Against,
    /// The second run's frame.
    pub second: Rc<Frame>,
    /// The comparison.
    pub compared: ComparisonHandle,
    /// Whether the look-ahead has reached the end of both runs.
    pub done: bool,
    /// The first divergence.
    pub first: Option<Divergence>,
    /// Differences at the current time.
    pub found: Rc<Differences>,
    /// Each run's queues that contain a divergence at any time.
    pub queues: [Rc<BTreeSet<MessageQueue>>; 2],
    /// The run that the panel describes.
    pub focus: Side,
    /// The visible run when the window fits only one.
    pub shown: Side,
    /// Whether the second run is the newer version.
    pub is_newer: bool,
}

/// Write access to a comparison. Only the app holds one; components get a [`ComparisonHandle`].
pub(crate) struct ComparisonOwner(ComparisonHandle);

impl ComparisonOwner {
    pub(crate) fn new(comparison: Comparison) -> Self {
        Self(ComparisonHandle(Rc::new(RefCell::new(comparison))))
    }

    pub(crate) fn write(&self) -> RefMut<'_, Comparison> {
        self.0.0.borrow_mut()
    }
}

impl Deref for ComparisonOwner {
    type Target = ComparisonHandle;

    fn deref(&self) -> &ComparisonHandle {
        &self.0
    }
}
