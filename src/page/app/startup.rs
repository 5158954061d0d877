//! The time until the page shows the linked run at its final size.

use super::Root;
use crate::lesson::scenario::FIRST;
use crate::web::platform::embed::is_embedded;

/// Startup phase.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum StartupPhase {
    /// No animation frame has run since the chunk arrived.
    #[default]
    Begun,
    /// The first frame is measuring the diagram.
    Diagram,
    /// The whole page is rendered.
    Over,
}

impl Root {
    /// Whether the run is still the default lesson, and a download is about to replace it. The page
    /// then shows only a progress bar. An embedded player has its own.
    pub(super) fn awaits_link(&self) -> bool {
        let is_default = self.play.run_number() == 1 && *self.play.scenario().id == *FIRST;
        let is_loading = !self.has_read_link
            || self.request.is_pending()
            || self.chunk.has_waiting()
            || self.awaits_slide();
        is_default && is_loading && !self.shows_course() && !is_embedded()
    }

    /// Advances the startup phase. Returns true when it has just ended.
    pub(super) fn advance_startup(&mut self) -> bool {
        if self.chunk.is_downloading() {
            return false;
        }
        let was = self.startup;
        self.startup = match was {
            StartupPhase::Begun => StartupPhase::Diagram,
            StartupPhase::Diagram | StartupPhase::Over => StartupPhase::Over,
        };
        if was == StartupPhase::Begun {
            self.frames.request();
        }
        was == StartupPhase::Diagram
    }
}
