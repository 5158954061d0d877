//! State of manual actions: the open menu and the last action.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Command, Refusal};
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use lockstep_view::compare::Side;

/// An open menu of manual actions.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ActionMenu {
    /// The kind of menu.
    pub what: MenuKind,
    /// Pointer position that opened it, in CSS pixels relative to the viewport.
    pub at: Option<(i32, i32)>,
    /// The run it acts on.
    pub side: Side,
}

/// The contents of an action menu.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MenuKind {
    /// Actions available for one target.
    To(ActionTarget),
    /// The send form, prefilled from the given subject.
    Send(Option<Subject>),
    /// Sends and faults, for layouts with one button for both.
    All,
}

impl ActionMenu {
    /// Creates a menu opened by a key or button.
    pub(crate) fn of(what: MenuKind) -> Self {
        Self { what, at: None, side: Side::First }
    }
}

/// The most recent manual action.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LastAction {
    /// The run it applied to.
    pub side: Side,
    /// Its time, in ms.
    pub at_ms: Ms,
    /// The command; `None` if the action was an undo.
    pub command: Option<Command>,
    /// The reason the command was rejected, if it was.
    pub refusal: Option<Refusal>,
}
