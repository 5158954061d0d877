//! The regions that the workbench adds to the page.

use std::rc::Rc;

use lockstep_view::compare::Side;
use yew::prelude::*;

use super::bottom_sheet::SheetHandle;
use super::panel::Panel;
use super::splitter::{Line, Splitter};
use super::timeline::Timeline;
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PanelMsg;
use crate::diagram::label_text::LabelText;
use crate::web::screens::results::ResultsView;
use crate::web::widgets::highlight::rules;
use crate::web::widgets::icon::{Icon, icon};
use crate::web::widgets::last_event::last_sentence;
use crate::web::widgets::shell_text::Shell;

pub(crate) fn regions(frame: &Rc<Frame>, on: &Callback<Msg>, on_second: &Callback<Msg>) -> Html {
    let text = Shell(frame.locale);
    let focused = frame.focused();
    let on_focused = if focused.side == Some(Side::Second) { on_second } else { on };

    let runs = std::iter::once(frame).chain(frame.pair.as_ref().map(|pair| &pair.second));
    let highlights: String = runs.map(|run| rules(&run.lit, run.side)).collect();

    // A comparison announces the events of both runs itself.
    let event = if frame.playing || frame.pair.is_some() { None } else { last_sentence(frame) };
    let group = frame.diagram.group.as_ref().filter(|_| !frame.diagram.other_groups.is_empty());
    let group = group.map(|group| LabelText(frame.locale).of_group(&group.name));

    html! {<>
        <section class="timeline-region" aria-label={text.timeline()}>
            <Splitter line={Line::Timeline} label={text.drag_timeline()} />
            <Timeline frame={frame.clone()} {on} {on_second} />
            <p class="visually-hidden" role="status" data-testid="last-event">{ event }</p>
            <p class="visually-hidden" role="status">{ group }</p>
        </section>
        <ResultsView frame={frame.clone()} {on} />
        <aside class="panel-region" aria-label={text.panel()}>
            <Splitter line={Line::Panel} label={text.drag_panel()} />
            <SheetHandle open={frame.panel_open} locale={frame.locale} {on} />
            <Panel frame={focused} on={on_focused} />
            <button class="icon-button panel-close" aria-label={text.close_panel()} onclick={on.reform(|_| Msg::Panel(PanelMsg::SetPanel(false)))}>{ icon(Icon::Cross) }</button>
        </aside>
        <style>{ highlights }</style>
    </>}
}
