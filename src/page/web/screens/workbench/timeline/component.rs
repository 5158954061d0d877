//! The [`Timeline`] component.

use std::rc::Rc;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_view::compare::Side;
use lockstep_view::timeline::RowKey;
use web_sys::Element;
use yew::prelude::*;

use super::comparison::PairRow;
use super::geometry::{PITCH, Px, View, span_text};
use super::heading::Heading;
use super::marks::{marks, row_timers};
use super::minimap::map;
use super::row::{Row, Sheet};
use super::rows::{Arrangement, Projection};
use super::ruler::{Lines, Ruler};
use super::{SharedView, comparison, paint, pointer, size};
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::RunMsg;
use crate::diagram::svg::subject_id;
use crate::i18n::{clock, number};
use crate::web::platform::paint::use_painter;
use crate::web::screens::actions::use_long_press;
use crate::web::screens::workbench::focused_queue::{bring, use_concern};
use crate::web::screens::workbench::timeline::text::TimelineText;
use crate::web::widgets::icon::{Icon, broken_mark, icon};
use crate::web::widgets::select::{Choice, Select};

/// Storage key of the row arrangement.
const ROWS: &str = "lockstep.rows";

/// A single queue often gets a second row, for its retries.
const MIN_ROWS: usize = 2;

/// Row arrangements in display order.
const ARRANGEMENTS: [Arrangement; 3] =
    [Arrangement::Queues, Arrangement::MessageGroups, Arrangement::Consumers];

/// Properties of [`Timeline`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Callback for application messages.
    pub on: Callback<Msg>,
    /// Callback for messages to the second run of a comparison.
    pub on_second: Callback<Msg>,
}

/// The timeline.
#[component]
pub(crate) fn Timeline(props: &Props) -> Html {
    let Props { frame, on, on_second } = props;
    let texts = TimelineText(frame.locale);
    let (root, body, tracks) = (use_node_ref(), use_node_ref(), use_node_ref());
    let view = use_mut_ref(View::default);
    let redraw = use_force_update();
    let again: Callback<()> = {
        let redraw = redraw.clone();
        use_callback((), move |(), ()| redraw.force_update())
    };
    let painter = use_painter();
    paint::use_paint(&painter, &root, &view, &again);
    size::use_size(&tracks, &body, &view, &again);
    let onscroll = size::use_scroll(&body, &view, &again);
    let cache = use_mut_ref(Projection::default);
    let other = use_mut_ref(Projection::default);
    let window = *view.borrow();
    let sheet = Sheet::from(window);
    let (arrangement, arrange) = use_arrangement();
    let (projection, second) = {
        let (mut cache, mut other) = (cache.borrow_mut(), other.borrow_mut());
        cache.update(frame, &view.borrow(), arrangement);
        if let Some(pair) = &frame.pair {
            other.update(&pair.second, &view.borrow(), arrangement);
        }
        (cache.clone(), other.clone())
    };
    let rows = comparison::rows(frame, &projection, &second);
    let timers = comparison::timers(&rows, &projection, &second);
    let count = if frame.pair.is_some() { rows.len() } else { projection.count };
    let height = format!("height:{}px", count.max(1) as f64 * PITCH);
    // Reserve space for the unrendered rows above the viewport.
    let top = projection.first as f64 * PITCH;
    let handlers = pointer::use_handlers(&root, &tracks, &view, &again, (on, on_second));
    use_long_press(&body, &handlers.menu);
    let end_ms = frame.until_ms;
    {
        // Scroll the most relevant queue's row into view.
        let (body, diagram) = (body.clone(), frame.diagram.clone());
        let alone = frame.pair.is_none() && arrangement == Arrangement::Queues;
        use_concern(frame, move |queue| {
            let row = diagram.queues.iter().position(|view| view.queue == queue).filter(|_| alone);
            if let Some((row, body)) = row.zip(body.cast::<Element>()) {
                let top = row as f64 * PITCH;
                bring(&body, (top, top + PITCH), 0.0);
            }
        });
    }
    use_zoom(frame, &view, &again);
    use_rewind(frame, &view, &again);
    html! {
        <div class="timeline" ref={root}>
            <Heading frame={frame.clone()} {on} zoom={zoom(window.span_ms as Ms, texts, &handlers.zoom)} rows={arrangements(arrangement, texts, &arrange)} />
            <div class="tl-area">
                <div class="tl-ruler" aria-hidden="true" onpointerdown={handlers.down.clone()}>
                    <Ruler {sheet} divergence_x={comparison::divergence_x(frame, &sheet)} />
                </div>
                <div class="tl-body" style={format!("height:{}px", reserved_rows(frame) as f64 * PITCH)} ref={body} {onscroll} ondblclick={handlers.twice.clone()} oncontextmenu={handlers.menu.clone()}>
                    <div class="tl-labels" style={format!("{height};padding-top:{top}px")}>
                        { for rows.iter().map(|row| {
                            name(row, if row.side == Some(Side::Second) { on_second } else { on })
                        }) }
                    </div>
                    <div class="tl-tracks" ref={tracks} style={height} tabindex="0" role="slider" aria-label={texts.label()}
                        aria-valuemin="0" aria-valuemax={end_ms.to_string()} aria-valuenow={steady(frame).to_string()}
                        aria-valuetext={texts.value(&clock(steady(frame)), &number(i64::from(frame.event)))}
                        onpointerdown={handlers.down.clone()} onpointermove={handlers.go.clone()} onpointerup={handlers.up.clone()} onpointercancel={handlers.up.clone()}
                        onpointerover={handlers.over.clone()} onpointerleave={handlers.leave.clone()} onkeydown={handlers.key.clone()}
                        onfocus={handlers.focus.clone()} onblur={handlers.blur.clone()}>
                        <div key="past" class="tl-sheet">
                            <Lines key="lines" {sheet} />
                            <div key="rows" class="tl-rows" style={format!("top:{top}px")}>
                                { for rows.iter().map(|row| html! {
                                    <Row key={key(row)} side={row.side} named={row.named.clone()} view={sheet} marked={row.marked} />
                                }) }
                            </div>
                        </div>
                        <div key="cover" class="tl-cover">
                            <div class="tl-sheet tl-future">
                                <Lines key="lines" {sheet} />
                                <div key="timers" class="tl-timers">{ row_timers(&timers, &sheet) }</div>
                            </div>
                        </div>
                        <p key="empty" class="tl-empty" hidden={count > 0}>{ texts.no_rows() }</p>
                    </div>
                </div>
                <div class="tl-head" aria-hidden="true"><i></i></div>
                <div class="tl-broken" aria-hidden="true">
                    <div class="tl-sheet">
                        { comparison::divergence_marker(frame, &sheet) }
                        { for projection.broken.iter().map(|at_ms| html! {
                            <span key={*at_ms} style={format!("left:{}px", Px(sheet.x(*at_ms)))}>{ broken_mark(18) }</span>
                        }) }
                    </div>
                </div>
            </div>
            <div class="tl-foot">
                { marks(&sheet, &projection.marks, frame.bookmarks.contains(&frame.now_ms), texts, (on, &handlers.reveal)) }
                { map(frame, &window, &projection, &handlers.map) }
            </div>
        </div>
    }
}

/// Returns the number of rows that have room without scrolling. It is the same for every topic,
/// arrangement and time, so that the diagram keeps its size.
fn reserved_rows(frame: &Frame) -> usize {
    let run = frame.core.read();
    let counts = run.session.journal().iter().filter_map(|(_, command)| match command {
        Command::CreateTopic { read_queues, .. } | Command::UpdateTopic { read_queues, .. } => {
            Some(usize::from(*read_queues))
        }
        _ => None,
    });
    let masters = run.session.world().shared.names.masters().count();
    let queues = (masters * counts.max().unwrap_or(0)).max(MIN_ROWS);

    if frame.pair.is_some() { 2 * queues } else { queues }
}

/// Zooms to the time span of an entity while requested, then restores the previous window.
#[hook]
fn use_zoom(frame: &Frame, view: &SharedView, again: &Callback<()>) {
    let before = use_mut_ref(|| None::<View>);
    let (view, again) = (view.clone(), again.clone());
    use_effect_with(frame.zoom, move |zoom| {
        let mut view = view.borrow_mut();
        match (*zoom, before.take()) {
            (Some((_, span)), earlier) => {
                before.replace(earlier.or(Some(*view)));
                view.show(span);
            }
            (None, Some(View { from_ms, span_ms, base_ms, follows, .. })) => {
                *view = View { from_ms, span_ms, base_ms, follows, ..*view };
            }
            (None, None) => return,
        }
        again.emit(());
    });
}

/// Zooms the window to the steps of a new scenario and lets it follow the playhead.
#[hook]
fn use_rewind(frame: &Frame, view: &SharedView, again: &Callback<()>) {
    let (view, again) = (view.clone(), again.clone());
    let scenario = Rc::clone(&frame.scenario);
    use_effect_with(Rc::as_ptr(&frame.scenario), move |_| {
        let lesson_steps = &scenario.program.steps;
        let steps = lesson_steps
            .first()
            .zip(lesson_steps.last())
            .map(|(first, last)| (first.at_ms, last.at_ms));
        let left = view.replace_with(|view| view.opened(steps));
        if left != *view.borrow() {
            again.emit(());
        }
    });
}

/// Returns the persisted row arrangement and a callback that changes it.
#[hook]
fn use_arrangement() -> (Arrangement, Callback<usize>) {
    let chosen = use_state(|| {
        let index =
            crate::base::preferences::read(ROWS).and_then(|index| index.parse().ok()).unwrap_or(0);
        ARRANGEMENTS.get::<usize>(index).copied().unwrap_or_default()
    });
    let arrangement = *chosen;
    let choose = use_callback((), move |index: usize, ()| {
        if let Some(arrangement) = ARRANGEMENTS.get(index) {
            crate::base::preferences::write(ROWS, &index.to_string());
            chosen.set(*arrangement);
        }
    });
    (arrangement, choose)
}

/// Renders the row arrangement selector.
fn arrangements(chosen: Arrangement, texts: TimelineText, onchoose: &Callback<usize>) -> Html {
    let names = [texts.by_queue(), texts.by_group(), texts.by_consumer()];
    let choices: Vec<Choice> = ARRANGEMENTS
        .iter()
        .zip(names)
        .map(|(arrangement, text)| Choice { text: text.into(), chosen: *arrangement == chosen })
        .collect();
    html! { <Select class="tl-rows-select" label={texts.rows()} {choices} onchoose={onchoose.clone()} /> }
}

/// Returns a row's Yew key.
fn key(row: &PairRow) -> String {
    let run = if row.side == Some(Side::Second) { "b" } else { "" };
    match row.named.row.key {
        RowKey::Queue(queue) => format!("{run}{}-{}-{}", queue.topic.0, queue.broker.0, queue.id),
        RowKey::MessageGroup(group) => format!("{run}g{}", group.0),
        RowKey::Consumer(client) => format!("{run}c{}", client.0),
    }
}

/// Renders a row's label, which selects its subject when clicked.
fn name(row: &PairRow, on: &Callback<Msg>) -> Html {
    let (on, label) = (on.clone(), &row.label);
    let subject = Some(label.subject);
    let class = classes!(
        "tl-name",
        row.selected.then_some("is-selected"),
        row.side.map(|_| "of-pair"),
        row.both.then_some("of-both"),
        (!label.broker.is_empty()).then_some("of-broker"),
    );
    html! {
        <button key={key(row)} {class} data-subject={subject_id(label.subject)} data-run={(row.side == Some(Side::Second)).then_some("2")}
            title={label.full.clone()} tabindex="-1" onclick={Callback::from(move |_: MouseEvent| on.emit(Msg::Run(RunMsg::Select(subject))))}>
            <b>{ label.name.clone() }</b>
            { comparison::signs(row) }
            <span class={classes!(label.lags.then_some("lags"))}>{ label.lag.clone() }</span>
            { (!label.broker.is_empty()).then(|| html! { <small class="tl-broker">{ label.broker.clone() }</small> }) }
        </button>
    }
}

/// Returns the time reported to screen readers, rounded down to whole seconds during playback.
fn steady(frame: &Frame) -> Ms {
    if frame.playing { frame.now_ms / 1_000 * 1_000 } else { frame.now_ms }
}

/// Renders the zoom control with the visible time span.
fn zoom(span_ms: Ms, texts: TimelineText, onzoom: &Callback<bool>) -> Html {
    let button = |closer: bool, name: &'static str, sign: Icon| {
        let onzoom = onzoom.clone();
        let onclick = Callback::from(move |_: MouseEvent| onzoom.emit(closer));
        html! { <button aria-label={name} title={name} {onclick}>{ icon(sign) }</button> }
    };
    html! {
        <div class="tl-zoom" role="group" aria-label={texts.zoom()}>
            { button(true, texts.zoom_in(), Icon::Minus) }
            <span>{ span_text(span_ms) }</span>
            { button(false, texts.zoom_out(), Icon::Plus) }
        </div>
    }
}
