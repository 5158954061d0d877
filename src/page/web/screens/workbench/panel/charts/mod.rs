//! Charts tab: run metrics drawn by [`crate::web::widgets::plot`], each with a text alternative and a table
//! view. Redrawn a few times per second during playback.

use std::rc::Rc;

use lockstep_sim::base::ids::{GroupId, Ms};
use lockstep_view::charts::{Charts, ChartsView};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::throttle::use_throttled_frame;
use super::views::{TableCell, card, fits_two_columns, table};
use crate::app::frame::Frame;
use crate::app::msg::Msg;
use crate::app::msg::PlaybackMsg;
use crate::i18n::{Locale, clock, number};
use crate::web::platform::viewport;
use crate::web::screens::workbench::panel::views_text::{ChartsText, ViewsText};
use crate::web::widgets::download::save;
use crate::web::widgets::element_width::use_width;
use crate::web::widgets::plot::{Drawn, Margins, csv, svg_file};

mod draw;
mod range;
mod rows;

use draw::Chart;
pub(crate) use range::Range;

/// Margins shared by all time-series charts, so that the cursor lines up across them.
pub(crate) const OVER_TIME: Margins = Margins { left: 48, top: 12, right: 60, bottom: 26 };

/// Space between cards and inside them, in pixels.
const GAP_PX: u32 = 14;
const PADDING_PX: u32 = 16;

/// Properties of [`ChartsTab`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// Frame to render.
    pub frame: Rc<Frame>,
    /// Time range to show.
    pub range: Range,
    /// Callback for application messages.
    pub on: Callback<Msg>,
}

/// Cached charts and the inputs they were drawn for.
struct Cached {
    of: (u64, u32, Locale, Range),
    view: Rc<ChartsView>,
    charts: Rc<Vec<Chart>>,
}

/// The Charts tab.
#[component]
pub(crate) fn ChartsTab(props: &Props) -> Html {
    let frame = use_throttled_frame(&props.frame);
    let node = use_node_ref();
    let width = use_width(&node);
    let data = use_mut_ref(Charts::default);
    let shown = use_mut_ref(|| None::<Cached>);
    let tables = use_state(|| 0_u8);
    let cursor = use_state(|| None::<Ms>);
    let texts = ChartsText(frame.locale);
    let of = (frame.revision, width, frame.locale, props.range);
    let mut shown = shown.borrow_mut();
    let shown = match shown.take() {
        Some(last) if last.of == of => shown.insert(last),
        _ => shown.insert(draw(&frame, width, props.range, &mut data.borrow_mut())),
    };
    let (view, charts) = (shown.view.clone(), shown.charts.clone());
    let empty = charts.is_empty();
    html! {<>
        <p key="nothing" class="muted" hidden={!empty || width == 0}>{ texts.nothing() }</p>
        <div key="grid" class={classes!("view-grid", fits_two_columns(width).then_some("is-two"))} ref={node}>
            { for charts.iter().enumerate().map(|(place, chart)| {
                chart_card(place, chart, &frame, &view, &props.on, &tables, &cursor)
            }) }
        </div>
        <div key="foot" class="view-foot" hidden={empty}>
            <p class="small" aria-live="off" title={texts.cursor()}>{ readout(&frame, &view, *cursor, texts) }</p>
            { save_button("csv", "CSV", texts.save_csv(), { let view = view.clone(); Callback::from(move |_: MouseEvent| { save("lockstep.csv", &csv(&view)); }) }) }
            { save_button("svg", "SVG", texts.save_svg(), { let charts = charts.clone(); Callback::from(move |_: MouseEvent| { save("lockstep.svg", &drawing(&charts)); }) }) }
        </div>
    </>}
}

fn save_button(
    key: &'static str,
    name: &'static str,
    title: &'static str,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <button {key} class="button small" {title} {onclick}>{ name }</button> }
}

/// Computes and draws the charts up to the current time.
fn draw(frame: &Frame, width: u32, range: Range, data: &mut Charts) -> Cached {
    if width == 0 {
        // The first render only measures the available width.
        return Cached {
            of: (0, 0, frame.locale, range),
            view: Rc::default(),
            charts: Rc::default(),
        };
    }
    let core = frame.core.read();
    let group = GroupId(frame.diagram.group.as_ref().map_or(0, |group| group.index) as u16);
    let world = core.session.world();
    let (from_ms, end_ms) = range.span(frame.now_ms, core.timeline.last_ms());
    data.update(core.session.facts(), frame.generation, world, group, from_ms);
    let queues: Vec<_> = frame.diagram.queues.iter().map(|queue| queue.queue).collect();
    let view = data.view(&core.processed, world, &queues, frame.now_ms);
    let columns = if fits_two_columns(width) { 2 } else { 1 };
    let inner = ((width - GAP_PX * (columns - 1)) / columns).saturating_sub(2 * PADDING_PX + 2);
    let charts = draw::charts(frame, &view, inner, end_ms);
    Cached {
        of: (frame.revision, width, frame.locale, range),
        view: Rc::new(view),
        charts: Rc::new(charts),
    }
}

fn chart_card(
    place: usize,
    chart: &Chart,
    frame: &Frame,
    view: &ChartsView,
    on: &Callback<Msg>,
    tables: &UseStateHandle<u8>,
    cursor: &UseStateHandle<Option<Ms>>,
) -> Html {
    let words = ViewsText(frame.locale);
    let as_table = **tables >> place & 1 == 1;
    let toggle = {
        let tables = tables.clone();
        Callback::from(move |_: MouseEvent| tables.set(*tables ^ 1 << place))
    };
    let name = match as_table {
        true => words.chart_of(&chart.title),
        false => words.table_of(&chart.title),
    };
    let side = html! {
        <button class="link small" aria-label={name} aria-pressed={as_table.to_string()} onclick={toggle}>
            { if as_table { words.as_chart() } else { words.as_table() } }
        </button>
    };
    let body = if as_table {
        let (head, rows) = rows::rows(chart.key, frame, view, on);
        table(&words.table_of(&chart.title), head, rows)
    } else {
        html! {<>{ plot(chart, on, cursor) }{ legend(chart.key, frame.locale) }</>}
    };
    card(chart.key, &chart.title, &chart.note, side, body)
}

/// Renders the legend of a chart.
fn legend(key: &str, locale: Locale) -> Html {
    let texts = ChartsText(locale);
    if key == "lag" || key == "group-lag" {
        let lines = [
            ("p-line p-first", texts.line_first()),
            ("p-line p-second", texts.line_second()),
            ("p-line p-rest", texts.line_rest()),
        ];
        return html! {
            <ul class="plot-legend small muted">
                { for lines.into_iter().map(|(class, name)| html! {
                    <li key={name}><svg class="plot" width="24" height="12" viewBox="0 0 24 12" aria-hidden="true" focusable="false"><path {class} d="M0 6h24" /></svg>{ name }</li>
                }) }
            </ul>
        };
    }
    let parts = [
        ("p-dark", texts.handling()),
        ("p-wait", texts.suspended()),
        ("p-strong", texts.unowned()),
        ("p-empty", texts.idle()),
    ];
    html! {
        <ul class="plot-legend small muted" hidden={key != "time"}>
            { for parts.into_iter().map(|(class, name)| html! {
                <li key={name}><svg width="18" height="12" viewBox="0 0 18 12" aria-hidden="true" focusable="false"><rect {class} x=".5" y=".5" width="17" height="11" /></svg>{ name }</li>
            }) }
        </ul>
    }
}

/// Renders a chart's SVG, with a cursor if it has a time axis.
fn plot(chart: &Chart, on: &Callback<Msg>, cursor: &UseStateHandle<Option<Ms>>) -> Html {
    let (width, height) = chart.size;
    let svg = format!(
        "<svg class=\"plot\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" aria-hidden=\"true\" focusable=\"false\">{}</svg>",
        chart.svg
    );
    let drawing = Html::from_html_unchecked(AttrValue::from(svg));
    let Some((from_ms, end_ms, now_ms)) = chart.over_time else {
        return html! { <div class="plot-box" role="img" aria-label={chart.alt.clone()}>{ drawing }</div> };
    };
    let (left, right) =
        (f64::from(OVER_TIME.left), f64::from(width.saturating_sub(OVER_TIME.right)));
    let at = move |event: &MouseEvent| -> Option<Ms> {
        // Yew delegates events to the root element, so `current_target` is not the chart.
        let target = event.target()?.dyn_into::<Element>().ok()?;
        let plot = target.closest(".plot-box").ok()??;
        let x = viewport::fraction_of_width(&plot, event.client_x()) * f64::from(width);
        let part = (x - left) / (right - left);
        let ms = from_ms + (part * (end_ms - from_ms) as f64).round() as Ms;
        (part >= 0.0).then(|| ms.min(now_ms))
    };
    let onpointermove = {
        let cursor = cursor.clone();
        Callback::from(move |event: PointerEvent| cursor.set(at(&event)))
    };
    let onpointerleave = {
        let cursor = cursor.clone();
        Callback::from(move |_: PointerEvent| cursor.set(None))
    };
    let onclick = {
        let on = on.clone();
        Callback::from(move |event: MouseEvent| {
            if let Some(at_ms) = at(&event) {
                on.emit(Msg::Playback(PlaybackMsg::SeekTime(at_ms)));
            }
        })
    };
    let line = cursor.filter(|at_ms| (from_ms..=end_ms).contains(at_ms)).map(|at_ms| {
        let part = (at_ms - from_ms) as f64 / (end_ms - from_ms).max(1) as f64;
        let x = left + (right - left) * part;
        format!("left:{}%", x / f64::from(width) * 100.0)
    });
    let hidden = line.is_none();
    html! {
        <div class="plot-box is-over-time" role="img" aria-label={chart.alt.clone()} {onpointermove} {onpointerleave} {onclick}>
            { drawing }
            <span class="plot-cursor" {hidden} style={line.unwrap_or_default()}></span>
        </div>
    }
}

/// Describes the lag at the cursor, or at the current time if there is no cursor.
fn readout(frame: &Frame, view: &ChartsView, cursor: Option<Ms>, texts: ChartsText) -> String {
    let at_ms = cursor.unwrap_or(view.now_ms).clamp(view.from_ms, view.now_ms);
    let value = |place: &usize| {
        let points = &view.lag[*place].points;
        let next = points.partition_point(|(at, _)| *at <= at_ms);
        points.get(next.saturating_sub(1)).map_or(0, |(_, value)| *value)
    };
    let ranked = view.ranked(rows::selected_queue(frame));
    let (first, rest) = ranked.split_at(ranked.len().min(2));
    let mut parts: Vec<String> =
        first.iter().map(|p| texts.waits(&view.lag[*p].name, &number(value(p)))).collect();
    if !rest.is_empty() {
        parts.push(texts.others_wait(&number(rest.iter().map(value).sum())));
    }
    let comma = frame.locale.pick(", ", "，");
    format!(
        "{} {}{}",
        texts.at_instant(&clock(at_ms)),
        parts.join(comma),
        frame.locale.pick(".", "。")
    )
}

/// Returns all charts as one SVG file in the current theme's colours.
fn drawing(charts: &[Chart]) -> String {
    let drawings: Vec<Drawn> = charts
        .iter()
        .map(|chart| Drawn { title: chart.title.clone(), size: chart.size, svg: chart.svg.clone() })
        .collect();
    let style = web_sys::window().and_then(|window| {
        let root = window.document()?.document_element()?;
        window.get_computed_style(&root).ok()?
    });
    let value = |name: &str| {
        let value = style.as_ref().and_then(|style| style.get_property_value(name).ok());
        value.unwrap_or_default().trim().to_owned()
    };
    svg_file(&drawings, &value)
}

/// Returns a table cell that seeks to `at_ms` when clicked.
pub(crate) fn instant(at_ms: Ms, on: &Callback<Msg>) -> TableCell {
    let on = on.clone();
    TableCell::Press(
        clock(at_ms),
        Callback::from(move |_| on.emit(Msg::Playback(PlaybackMsg::SeekTime(at_ms)))),
    )
}
