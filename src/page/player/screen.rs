//! The screen on which a run plays, as far as it affects playback.

use super::Player;
use crate::player::StopAt;
use crate::run::opened::Opened;

#[derive(Default)]
pub(super) struct Screen {
    /// Whether the run belongs to the playground, and so has no end.
    pub is_playground: bool,
    /// Whether the page is a slide or an embed, where a scenario only plays.
    pub is_presented: bool,
    pub is_workbench: bool,
    /// Whether the playground's traffic is on.
    pub has_traffic: bool,
    /// The open node, whose inside a lesson's passage shows.
    pub opened: Opened,
}

impl Player {
    pub(crate) fn is_playground(&self) -> bool {
        self.screen.is_playground
    }

    /// Whether the run has the playground's sentence and play bar, as any scenario without a lesson does.
    pub(crate) fn is_interactive(&self) -> bool {
        let program = &self.scenario.program;
        let is_plain =
            program.steps.is_empty() && program.asks.is_empty() && program.goals.is_empty();
        self.screen.is_playground || is_plain && !self.screen.is_presented
    }

    /// Whether it also has the playground's controls, which a comparison lacks.
    pub(crate) fn has_controls(&self) -> bool {
        self.is_interactive() && self.second.is_none()
    }

    pub(crate) fn set_playground(&mut self, is_playground: bool) {
        if self.screen.is_playground == is_playground {
            return;
        }

        self.screen.is_playground = is_playground;
        self.replaced = None;
        self.clock.set_speed(1.0);
        self.reset_pacing();
    }

    pub(crate) fn set_presented(&mut self, is_presented: bool) {
        // A scenario without steps gains or loses its controls.
        if self.scenario.program.steps.is_empty() {
            self.leave_passage();
        }
        self.screen.is_presented = is_presented;
    }

    /// Pauses until an embed has its scenario. An embed has no panel for questions and violation
    /// reports, so it does not pause at them.
    pub(crate) fn embed(&mut self) {
        self.pause();
        self.stop = StopAt::Never;
        self.screen.is_presented = true;
    }

    pub(crate) fn set_workbench(&mut self, is_workbench: bool) {
        self.screen.is_workbench = is_workbench;
    }

    pub(crate) fn set_traffic(&mut self, has_traffic: bool) {
        self.screen.has_traffic = has_traffic;
    }

    pub(crate) fn set_opened(&mut self, opened: Opened) {
        self.screen.opened = opened;
    }
}
