//! Two-phase first render: the stage first, and the rest of the page one frame later.

use crate::state::setup::Setup;
use crate::ui::setup::StageTools;
use crate::ui::welcome::welcome;
use yew::prelude::*;

use super::workbench::shell;
use super::Root;
use crate::i18n::Locale;
use crate::platform::embed::is_embedded;
use crate::platform::paint::Painter;
use crate::state::lesson::scenario::FIRST;
use crate::ui::actions::LastActionNote;
use crate::ui::icon::logo;
use crate::ui::keys::Keys;
use crate::ui::notice::notice;
use crate::ui::token::Patterns;
use crate::ui::workbench::stage::Stage;

/// Startup phase.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum StartupPhase {
    /// No animation frame has run since the chunk arrived.
    #[default]
    Begun,
    /// One frame has shown only the stage.
    Stage,
    /// The whole page is rendered.
    Over,
}

impl Root {
    /// Whether the run is still the default lesson, and a download is about to replace it. The page
    /// then shows only a progress bar. An embedded player has its own.
    pub(super) fn awaits_link(&self) -> bool {
        let is_default = self.play.run == 1 && *self.play.scenario.id == *FIRST;
        let is_loading = !self.has_read_link
            || self.request.is_pending()
            || self.chunk.has_waiting()
            || self.awaits_slide();
        is_default && is_loading && !self.shows_course() && !is_embedded()
    }

    /// Renders only the stage. The surrounding components take longer than a frame to build and are
    /// not needed for the first paint.
    pub(super) fn first_view(&self) -> Html {
        let (frame, on) = (&self.frame, &self.on);
        html! {
            <ContextProvider<Locale> context={frame.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
            <ContextProvider<Setup> context={self.setup_context()}>
                <Patterns />
                <div class={shell(frame)}>
                    <header key="header-first" class="page-header header"><span class="brand">{ logo() }<span class="brand-name">{ "Lockstep" }</span></span></header>
                    { welcome(frame, on) }
                    <main key="stage" class="stage-region" id="stage" tabindex="-1">
                        <Stage key="one" frame={frame.clone()} calm={frame.clone()} on={on.clone()} />
                        // Same siblings as in the full view, so that Yew reuses the stage
                        // component.
                        { notice(frame, on) }
                        <StageTools key="tools" frame={frame.clone()} on={on.clone()} />
                        <LastActionNote key="done" frame={frame.clone()} on={on.clone()} on_second={self.on_second.clone()} />
                    </main>
                    <section key="timeline-first" class="timeline-region"></section>
                    <aside key="panel-first" class="panel-region"></aside>
                    // Keyboard shortcuts work from the first frame.
                    <Keys key="keys" frame={frame.clone()} on={on.clone()} />
                </div>
            </ContextProvider<Setup>>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        }
    }

    /// Advances the startup phase. Returns true when the rest of the page is due.
    pub(super) fn advance_startup(&mut self) -> bool {
        if self.chunk.is_downloading() {
            return false;
        }
        let was = self.startup;
        self.startup = match was {
            StartupPhase::Begun => StartupPhase::Stage,
            StartupPhase::Stage | StartupPhase::Over => StartupPhase::Over,
        };
        if was == StartupPhase::Begun {
            self.frames.request();
        }
        was == StartupPhase::Stage
    }
}
