//! The first frames of the page: the stage comes alone, and everything else a frame later.

use yew::prelude::*;

use super::component::shell;
use super::App;
use crate::i18n::Locale;
use crate::platform::paint::Painter;
use crate::ui::actions::LastActionNote;
use crate::ui::icon::logo;
use crate::ui::keys::Keys;
use crate::ui::notice::notice;
use crate::ui::stage::Stage;
use crate::ui::token::Patterns;

/// Until when only the stage is there.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Opening {
    /// No frame has come.
    #[default]
    Begun,
    /// One frame has the stage alone.
    Stage,
    /// Everything is there.
    Over,
}

impl App {
    /// What the first frame shows: the stage. What is read around it takes longer to make than a frame
    /// has, and nobody reads before something moves.
    pub(super) fn first_view(&self) -> Html {
        let (frame, on) = (&self.frame, &self.on);
        html! {
            <ContextProvider<Locale> context={frame.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
                <Patterns />
                <div class={shell(frame)}>
                    <header key="header-first" class="header"><span class="brand">{ logo() }<span class="brand-name">{ "Lockstep" }</span></span></header>
                    <main key="stage" class="stage-region" id="stage" tabindex="-1">
                        <Stage key="one" frame={frame.clone()} calm={frame.clone()} on={on.clone()} />
                        // As in the whole view, so that the stage stays the same one.
                        { notice(frame, on) }
                        <LastActionNote key="done" frame={frame.clone()} on={on.clone()} on_second={self.on_second.clone()} />
                    </main>
                    <section key="timeline-first" class="timeline-region"></section>
                    <aside key="panel-first" class="panel-region"></aside>
                    // A key is heard from the first picture on.
                    <Keys key="keys" frame={frame.clone()} on={on.clone()} />
                </div>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        }
    }

    /// Counts the first frames; true when the rest of the page has to follow now.
    pub(super) fn opens(&mut self) -> bool {
        let was = self.opening;
        self.opening = match was {
            Opening::Begun => Opening::Stage,
            Opening::Stage | Opening::Over => Opening::Over,
        };
        if was == Opening::Begun {
            self.frames.request();
        }
        was == Opening::Stage
    }
}
