//! The effects of a change to the run on the rest of the page.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;

use super::Player;
use crate::run::actions::LastAction;

/// A step that the app has to take after the run has changed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Effect {
    /// Another version of the source has been opened.
    Reopened { replaced: Rc<str>, keeps_selection: bool },
    /// The comparison with this source has to be opened again.
    Compare(Rc<str>),
    /// The address has to name the run at this time.
    Address { at_ms: Ms, is_new_entry: bool },
    /// An action was added or undone. The events after `kept_events` may differ from before.
    Acted { action: Rc<LastAction>, kept_events: u32 },
    /// The user's change has made a new version of the source `replaced`.
    Edited { replaced: Rc<str> },
    /// The diagram has to show the consumer group with this index.
    ShowGroup(usize),
    /// The cards that cover the diagram have to close.
    Uncover,
}

impl Player {
    /// Takes the effects of the changes since the last call, oldest first.
    pub(crate) fn take_effects(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.effects)
    }
}
