//! State of manual actions: the open menu and the last action.

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{Command, Refusal};
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;
use lockstep_view::compare::Side;

/// What is open of what can be done by hand.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ActionMenu {
    /// What.
    pub what: MenuKind,
    /// Where a pointer asked for it, in CSS pixels of the window.
    pub at: Option<(i32, i32)>,
    /// In which run.
    pub side: Side,
}

/// What people choose from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MenuKind {
    /// What can be done to a thing.
    To(ActionTarget),
    /// Faults, of anything; first of this.
    Faults(Option<Subject>),
    /// The form for a message; first about this.
    Send(Option<Subject>),
    /// Sends and faults, where there is one button for both.
    All,
}

impl ActionMenu {
    /// Opened by a key or a button.
    pub fn of(what: MenuKind) -> Self {
        Self { what, at: None, side: Side::First }
    }
}

/// What was done last.
#[derive(Clone, Debug, PartialEq)]
pub struct LastAction {
    /// In which run.
    pub side: Side,
    /// When, in ms.
    pub at_ms: Ms,
    /// What; None when the last thing was taken back.
    pub command: Option<Command>,
    /// Why it was refused.
    pub refusal: Option<Refusal>,
}
