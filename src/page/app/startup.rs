//! The time until the page shows the linked run at its final size.

use super::App;
use crate::lesson::scenario::FIRST;

pub(super) struct Startup {
    phase: StartupPhase,
    /// Whether the page was opened without a link, in a browser that has not used Lockstep before.
    pub is_first_visit: bool,
    pub has_read_link: bool,
}

impl Startup {
    pub(super) fn new(is_first_visit: bool) -> Self {
        Self { phase: StartupPhase::Begun, is_first_visit, has_read_link: false }
    }

    pub(super) fn is_over(&self) -> bool {
        self.phase == StartupPhase::Over
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum StartupPhase {
    /// No animation frame has run since the chunk arrived.
    Begun,
    /// The first frame is measuring the diagram.
    Diagram,
    /// The whole page is rendered.
    Over,
}

impl App {
    /// Whether the run is still the default lesson, and a download is about to replace it. The page
    /// then shows only a progress bar. An embedded player has its own.
    pub(crate) fn awaits_link(&self) -> bool {
        let is_default = self.play.run_number() == 1 && *self.play.scenario().id == *FIRST;
        let is_loading = !self.startup.has_read_link
            || self.request.is_pending()
            || self.chunk.has_waiting()
            || self.awaits_slide();
        is_default && is_loading && !self.shows_course() && !self.host.is_embedded()
    }

    /// Advances the startup phase. Returns true when it has just ended.
    pub(super) fn advance_startup(&mut self) -> bool {
        if self.chunk.is_downloading() {
            return false;
        }
        let was = self.startup.phase;
        self.startup.phase = match was {
            StartupPhase::Begun => StartupPhase::Diagram,
            StartupPhase::Diagram | StartupPhase::Over => StartupPhase::Over,
        };
        if was == StartupPhase::Begun {
            self.request_frame();
        }
        was == StartupPhase::Diagram
    }
}
