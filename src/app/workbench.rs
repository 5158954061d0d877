//! The page of the workbench.

use std::rc::Rc;

use lockstep_view::compare::Side;
use yew::prelude::*;

use super::startup::StartupPhase;
use super::Root;
use crate::i18n::shell::Shell;
use crate::i18n::Locale;
use crate::platform::paint::Painter;
use crate::state::frame::Frame;
use crate::state::msg::Tab;
use crate::state::setup::Setup;
use crate::state::teaching::context::Teaching;
use crate::ui::actions::{ActionsDialog, LastActionNote};
use crate::ui::keys::{Keys, Legend};
use crate::ui::notice::notice;
use crate::ui::presenter::PresenterStage;
use crate::ui::results::ResultsView;
use crate::ui::setup::StageTools;
use crate::ui::token::Patterns;
use crate::ui::welcome::welcome;
use crate::ui::workbench::bottom_sheet::SheetHandle;
use crate::ui::workbench::comparison::{CompareMenu, ComparisonView};
use crate::ui::workbench::header::{leave_present, Header};
use crate::ui::workbench::panel::Panel;
use crate::ui::workbench::splitter::{Line, Splitter};
use crate::ui::workbench::stage::Stage;
use crate::ui::workbench::timeline::Timeline;
use crate::ui::workbench::transport::Transport;

/// Returns the CSS classes of the page's root element.
pub(super) fn shell(frame: &Frame) -> Classes {
    classes!(
        "shell",
        frame.panel_open.then_some("panel-open"),
        frame.panel_full.then_some("panel-full"),
        (frame.tab == Tab::Lesson).then_some("shows-lesson"),
        frame.is_at_question().then_some("at-question"),
        frame.pair.is_some().then_some("is-pair"),
        frame.presenting.then_some("is-presenting"),
        frame.has_step_view().then_some("shows-step-view"),
        frame.is_welcome().then_some("is-welcome"),
    )
}

impl Root {
    /// Renders the workbench. `frame` is the throttled frame.
    pub(super) fn workbench(&self, frame: &Rc<Frame>, teaching: &Teaching) -> Html {
        let on = &self.on;
        if self.startup != StartupPhase::Over {
            return self.first_view();
        }
        let text = Shell(frame.locale);
        let shows_results = self.state.shows_results;
        let focused = frame.focused();
        let on_focused = match focused.side {
            Some(Side::Second) => &self.on_second,
            _ => on,
        };
        html! {
            <ContextProvider<Locale> context={frame.locale}>
            <ContextProvider<Painter> context={self.painter.clone()}>
            <ContextProvider<Setup> context={self.setup_context()}>
                <Patterns />
                <div class={classes!(shell(frame), shows_results.then_some("shows-results"))} data-slide={teaching.position.as_ref().map(|position| position.name())} inert={teaching.handout.is_some()}>
                    <Header key="header" frame={frame.clone()} on={on.clone()} />
                    { welcome(frame, on) }
                    <main key="stage" class="stage-region" id="stage" tabindex="-1" inert={shows_results}>
                        { match &frame.pair {
                            None => html! { <Stage key="one" frame={self.frame.clone()} calm={frame.clone()} on={on.clone()} /> },
                            Some(pair) => html! { <ComparisonView key="two" frame={self.frame.clone()} calm={frame.clone()} pair={pair.clone()} on={on.clone()} on_second={self.on_second.clone()} /> },
                        } }
                        { notice(frame, on) }
                        <StageTools key="tools" frame={frame.clone()} on={on.clone()} />
                        <LastActionNote key="done" frame={frame.clone()} on={on.clone()} on_second={self.on_second.clone()} />
                        <key="presenter">if frame.presenting { <PresenterStage frame={self.frame.clone()} /> }</>
                    </main>
                    <section key="timeline" class="timeline-region" aria-label={text.timeline()} inert={shows_results}>
                        <Splitter line={Line::Timeline} label={text.drag_timeline()} />
                        <Transport frame={frame.clone()} on={on.clone()} />
                        <Timeline frame={frame.clone()} on={on.clone()} on_second={self.on_second.clone()} />
                    </section>
                    <ResultsView key="results" frame={frame.clone()} on={on.clone()} />
                    <aside key="panel" class="panel-region" aria-label={text.panel()}>
                        <Splitter line={Line::Panel} label={text.drag_panel()} />
                        <SheetHandle open={frame.panel_open} locale={frame.locale} on={on.clone()} />
                        <Panel frame={focused} on={on_focused.clone()} />
                    </aside>
                    // Every sibling needs a key. Otherwise Yew matches them by position and
                    // recreates the stage of the first frame.
                    <key="leave">{ leave_present(frame, on) }</>
                    { self.progress_view() }
                    { self.share_view() }
                    <Keys key="keys" frame={self.frame.clone()} on={on.clone()} />
                    <Legend key="legend" frame={frame.clone()} on={on.clone()} />
                    <ActionsDialog key="handsdialog" frame={frame.clone()} on={on.clone()} on_second={self.on_second.clone()} />
                    <CompareMenu key="comparemenu" frame={frame.clone()} on={on.clone()} />
                </div>
            </ContextProvider<Setup>>
            </ContextProvider<Painter>>
            </ContextProvider<Locale>>
        }
    }
}
