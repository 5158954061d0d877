//! The two counts of disorder that the playground, the summary and the diagnosis share.

use std::ops::Add;

/// The messages that a later one of their message group did not wait for. Each counts once.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Disorder {
    /// Messages that were unfinished when a later one was processed. They are shown as "out of order".
    pub overtaken: u32,
    /// Other messages that were unfinished when the listener call for a later one started.
    pub overlapped: u32,
}

impl Disorder {
    /// Whether both counts are zero.
    pub fn is_empty(self) -> bool {
        self == Self::default()
    }
}

impl Add for Disorder {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            overtaken: self.overtaken + other.overtaken,
            overlapped: self.overlapped + other.overlapped,
        }
    }
}

/// The order of one message relative to the later ones, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Order {
    Preserved,
    Overlapped,
    Overtaken,
}

impl Order {
    pub(super) fn count(self) -> Disorder {
        Disorder {
            overtaken: u32::from(self == Self::Overtaken),
            overlapped: u32::from(self == Self::Overlapped),
        }
    }
}
