//! The node that the user has opened.

use std::rc::Rc;

/// The user's choice of the node whose inside is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Opened {
    /// The step decides.
    #[default]
    ByStep,
    /// None, until the next stop.
    Closed,
    /// By its name, which outlasts a restart and a replay.
    Node(Rc<str>),
}
