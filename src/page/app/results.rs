//! The choice between the diagram and the Results view.

use super::Root;
use super::link::Link;
use crate::app::msg::{Msg, Tab};
use crate::web::platform::embed::is_embedded;

/// The link parameter that opens the Results view.
pub(super) const LINK_PARAMETER: &str = "view=results";

impl Root {
    pub(super) fn show_results(&mut self, is_shown: bool) {
        self.state.shows_results = is_shown;
        if is_shown {
            self.require_workbench();
            self.play.pause();
            self.state.act(Msg::SetPanel(false));
        }
    }

    /// Opens the Results view if the link that has just been opened asks for it.
    pub(super) fn show_linked_results(&mut self) {
        if !is_embedded() && Link::written().split(['#', '&']).any(|part| part == LINK_PARAMETER) {
            self.show_results(true);
        }
    }

    /// Returns to the diagram if the effect of `msg` is visible only there. The Scenario tab stays
    /// beside the results, which follow its edits.
    pub(super) fn leave_results_for(&mut self, msg: &Msg) {
        self.state.shows_results &= match msg.inner() {
            Msg::OpenTab(tab) => *tab == Tab::Scenario,
            Msg::Play
            | Msg::Toggle
            | Msg::SeekStep(_)
            | Msg::Tell(_)
            | Msg::SeeWhy(_)
            | Msg::Hands(Some(_))
            | Msg::Present(true)
            | Msg::OpenScenario(_)
            | Msg::New
            | Msg::Follow => false,
            msg => !msg.walks(),
        };
    }
}
