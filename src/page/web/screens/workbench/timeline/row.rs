//! One timeline row: queue ownership, listener calls and stalls.

use std::rc::Rc;

use lockstep_sim::base::ids::{ClientId, Ms, MsgId};
use lockstep_sim::world::subject::Subject;
use lockstep_view::compare::Side;
use lockstep_view::timeline::{
    BandView, BarView, Bit, GapView, OPEN_MS, PauseView, RowKey, RowView, Shade,
};
use yew::prelude::*;

use super::geometry::{Px, View, free, label_px};
use crate::diagram::svg::subject_id;
use crate::web::widgets::token::Hue;

/// Height of a row.
const HEIGHT: f64 = 28.0;
/// Height of a bar in a row without concurrent calls.
const BAR: f64 = 16.0;
/// Minimum width at which a band shows its owner and a pause shows its failure count.
const NAMED_PX: f64 = 26.0;
/// Padding around an owner's name.
const NAME_GAP_PX: f64 = 10.0;
/// Gaps narrower than this are invisible.
const TOUCH_PX: f64 = 0.5;

/// A row's content with its labels and colours resolved.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Named {
    /// Row content.
    pub row: RowView,
    /// Label and colour of each bar's message, in the order of the bars.
    pub bars: Vec<(AttrValue, Hue)>,
    /// Colour of each narrow call (`Bit`).
    pub bits: Vec<Hue>,
    /// Name of each band's owner.
    pub owners: Vec<AttrValue>,
    /// Description of each gap's cause.
    pub causes: Vec<AttrValue>,
    /// The intervals in which the queue was stalled, and their tooltip.
    pub stalls: Vec<(Ms, Ms)>,
    pub stall_title: &'static str,
}

/// Properties of [`Row`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// The run it belongs to, in a comparison.
    pub side: Option<Side>,
    /// Row content.
    pub named: Rc<Named>,
    /// The sheet it is drawn on.
    pub view: Sheet,
    /// The selected and the hovered message.
    pub marked: (Option<MsgId>, Option<MsgId>),
}

/// The parts of a [`View`] that determine positions on a sheet.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Sheet {
    /// Start of the sheet.
    pub base_ms: f64,
    /// Visible time span.
    pub span_ms: f64,
    /// Width of the visible window in pixels.
    pub width_px: f64,
}

impl From<View> for Sheet {
    fn from(view: View) -> Self {
        Self { base_ms: view.base_ms, span_ms: view.span_ms, width_px: view.width_px }
    }
}

impl Sheet {
    /// Returns the x position of a time, clamped to just beyond the sheet's edges.
    pub(crate) fn x(&self, at_ms: Ms) -> f64 {
        let x = (at_ms.min(1 << 52) as f64 - self.base_ms) * self.width_px / self.span_ms;
        x.clamp(-40.0, self.end() + 40.0)
    }

    /// Returns the width of the sheet.
    pub(crate) fn end(&self) -> f64 {
        2.0 * self.width_px
    }

    /// Returns the position and width of a time span.
    fn span(&self, from_ms: Ms, to_ms: Ms) -> (f64, f64) {
        let (from, to) = (self.x(from_ms), self.x(to_ms));
        (from, (to - from).max(0.0))
    }
}

/// One timeline row.
#[component]
pub(crate) fn Row(props: &Props) -> Html {
    let Props { side, named, view, marked } = props;
    let run = (*side == Some(Side::Second)).then_some("2");
    let row = &named.row;
    html! {
        <div class="tl-row" data-run={run} data-subject={subject_id(subject(row.key))}>
            <div key="ground" class="tl-ground">
                { for row.bands.iter().zip(&named.owners).map(|(b, name)| band(view, b, name, named)) }
                { for row.gaps.iter().zip(&named.causes).map(|(g, cause)| gap(view, g, cause)) }
                { for row.renewals.iter().map(|at_ms| html! {
                    <i key={*at_ms} class="tl-renewal" style={format!("left:{}px", Px(view.x(*at_ms) - 1.0))}></i>
                }) }
            </div>
            <div key="stalls">
                { for named.stalls.iter().map(|&(from_ms, to_ms)| {
                    let (x, width) = view.span(from_ms, to_ms);
                    html! { <div key={from_ms} class="tl-stall" title={named.stall_title} style={across(x, width)}></div> }
                }) }
            </div>
            <div key="pauses" class="tl-pauses">
                { for row.pauses.iter().map(|p| pause(view, p)) }
            </div>
            <div key="bits" class="tl-bits">{ bits(view, named) }</div>
            <div key="bars" class="tl-bars">
                { for row.bars.iter().enumerate().map(|(i, b)| {
                    let free = if b.shade == Shade::Running { free_px(view, row, i) } else { 0.0 };
                    bar(view, b, &named.bars[i], row.levels, free, *marked)
                }) }
            </div>
        </div>
    }
}

/// Returns the subject of a row.
fn subject(key: RowKey) -> Subject {
    match key {
        RowKey::Queue(queue) => Subject::Queue(queue),
        RowKey::MessageGroup(series) => Subject::MessageGroup(series),
        RowKey::Consumer(client) => Subject::Client(client),
    }
}

/// Formats a position and width as an inline style.
fn across(x: f64, width: f64) -> String {
    format!("left:{}px;width:{}px", Px(x), Px(width))
}

fn band(view: &Sheet, band: &BandView, name: &AttrValue, named: &Named) -> Html {
    let (x, width) = view.span(band.from_ms, band.to_ms);
    let ClientId(client) = band.client;
    let need = (label_px(name) + NAME_GAP_PX).max(NAMED_PX);
    let mut places = format!("{} {}", Px(x), Px(need));
    for (from, to) in free((x, x + width), need, busy(view, named)) {
        places.push_str(&format!(" {} {}", Px(from), Px(to)));
    }
    html! {
        <div key={format!("o{}-{client}", band.from_ms)} class="tl-band" data-subject={subject_id(Subject::Client(band.client))} style={across(x, width)}>
            <span class="tl-owner" data-band={places}>{ name.clone() }</span>
        </div>
    }
}

/// Returns the x ranges occupied by a row's calls and pauses, sorted by start.
fn busy(view: &Sheet, named: &Named) -> Vec<(f64, f64)> {
    let row = &named.row;
    let bars = row.bars.iter().zip(&named.bars).map(|(bar, (label, _))| {
        // The label of a call that has just started is drawn to its left.
        let before = if bar.shade == Shade::Running { label_px(label) + 8.0 } else { 0.0 };
        (view.x(bar.from_ms) - before, view.x(bar.to_ms))
    });
    let bits = row
        .bits
        .iter()
        .map(|bit| (view.x(bit.from_ms), view.x(bit.to_ms).max(view.x(bit.from_ms) + 1.0)));
    let pauses = row.pauses.iter().map(|pause| (view.x(pause.from_ms), view.x(pause.to_ms)));
    let mut busy: Vec<(f64, f64)> = bars.chain(bits).chain(pauses).collect();
    busy.sort_by(|a, b| a.0.total_cmp(&b.0));
    busy
}

fn gap(view: &Sheet, gap: &GapView, cause: &AttrValue) -> Html {
    let (x, width) = view.span(gap.from_ms, gap.to_ms);
    let places =
        format!("{0} {1} {0} {2}", Px(x), Px(label_px(cause) + NAME_GAP_PX), Px(x + width));
    html! {
        <div key={format!("g{}{cause}", gap.from_ms)} class="tl-gap" title={cause} style={across(x, width)}>
            <span class="tl-cause" data-band={places}>{ cause.clone() }</span>
        </div>
    }
}

/// Renders a retry pause. The count is centred on the whole pause, whose length is known from its
/// start; the cover hides the part still in the future.
fn pause(view: &Sheet, pause: &PauseView) -> Html {
    let (x, width) = view.span(pause.from_ms, pause.to_ms);
    let count = format!("×{}", pause.failures);
    let known = if pause.to_ms == OPEN_MS { pause.until_ms } else { pause.to_ms };
    let (_, whole) = view.span(pause.from_ms, known);
    html! {
        <div key={pause.from_ms} class="tl-pause" style={across(x, width)}>
            <span class="tl-count" style={format!("left:{}px", Px(whole / 2.0))} hidden={whole < NAMED_PX.max(label_px(&count) + 8.0)}>{ count }</span>
        </div>
    }
}

/// Returns the top and height of a bar.
fn place(level: u8, levels: u8) -> (f64, f64) {
    if levels <= 1 {
        return ((HEIGHT - BAR) / 2.0, BAR);
    }
    let each = (HEIGHT - 2.0) / f64::from(levels);
    (1.0 + f64::from(level.min(levels - 1)) * each, each - 1.0)
}

/// Returns the free width left of a bar, for the label of a call that has just started.
fn free_px(view: &Sheet, row: &RowView, index: usize) -> f64 {
    let bar = &row.bars[index];
    let before = row.bars[..index].iter().filter(|b| b.level == bar.level).map(|b| b.to_ms).max();
    let pause = row.pauses.iter().map(|p| p.to_ms).filter(|ms| *ms <= bar.from_ms).max();
    let bit = row.bits.iter().map(|b| b.to_ms).filter(|ms| *ms <= bar.from_ms).max();
    let busy = before.max(pause).max(bit).map_or(-1e9, |ms| view.x(ms.min(bar.from_ms)));
    view.x(bar.from_ms) - busy
}

fn bar(
    view: &Sheet,
    bar: &BarView,
    (label, hue): &(AttrValue, Hue),
    levels: u8,
    free: f64,
    (selected, hovered): (Option<MsgId>, Option<MsgId>),
) -> Html {
    let (x, width) = view.span(bar.from_ms, bar.to_ms);
    let (top, height) = place(bar.level, levels);
    let text_px = label_px(label);
    let shade = match bar.shade {
        Shade::Handled => "is-handled",
        Shade::Failed => "is-failed",
        Shade::Running => "is-running",
        Shade::Cut => "is-cut",
    };
    let outside = bar.shade == Shade::Running && free >= text_px + 8.0;
    let class = classes!(
        "tl-bar",
        hue.class(),
        shade,
        outside.then_some("label-outside"),
        (selected == Some(bar.msg)).then_some("is-selected"),
        (hovered == Some(bar.msg)).then_some("is-hovered"),
    );
    let shown = height >= 11.0 && (width >= text_px + 4.0 || bar.shade == Shade::Running);
    html! {
        <div key={format!("{}-{}-{}", bar.from_ms, bar.msg.0, bar.level)} {class} data-msg={bar.msg.0.to_string()}
            data-grows={(bar.shade == Shade::Running).then(|| format!("{} {}", Px(x), Px(text_px + 12.0)))}
            style={format!("{};top:{}px;height:{}px", across(x, width), Px(top), Px(height))}>
            <span class="tl-label" hidden={!shown}>{ label.clone() }</span>
        </div>
    }
}

/// Renders calls too narrow for a bar, as one path per colour and outcome.
fn bits(view: &Sheet, named: &Named) -> Html {
    let mut paths: Vec<((Hue, Shade), String)> = Vec::new();
    for (bit, hue) in joined(view, named) {
        let d = piece(view, &bit, named.row.levels);
        match paths.iter_mut().find(|(key, _)| *key == (hue, bit.shade)) {
            Some((_, all)) => all.push_str(&d),
            None => paths.push(((hue, bit.shade), d)),
        }
    }
    html! {
        <svg class="tl-bits-svg" width={view.end().to_string()} height={HEIGHT.to_string()} hidden={paths.is_empty()} aria-hidden="true">
            { for paths.into_iter().map(|((hue, shade), d)| {
                let look = if shade == Shade::Handled { "is-handled" } else { "is-failed" };
                html! { <path key={format!("{}{shade:?}", hue.class())} class={classes!(hue.class(), look)} {d} /> }
            }) }
        </svg>
    }
}

/// Returns the narrow calls with their colours. Touching successful calls of the same colour are
/// merged, which looks identical and is cheaper to draw.
fn joined(view: &Sheet, named: &Named) -> Vec<(Bit, Hue)> {
    let mut pieces: Vec<(Bit, Hue)> = Vec::new();
    for (bit, hue) in named.row.bits.iter().zip(&named.bits) {
        let hue = if bit.mixed { Hue::NONE } else { *hue };
        let goes_on = |(last, its_hue): &&mut (Bit, Hue)| {
            let alike = *its_hue == hue && [last.shade, bit.shade] == [Shade::Handled; 2];
            alike && view.x(bit.from_ms) - view.x(last.to_ms) < TOUCH_PX
        };
        match pieces.iter_mut().rfind(|(last, _)| last.level == bit.level).filter(goes_on) {
            Some((last, _)) => last.to_ms = last.to_ms.max(bit.to_ms),
            None => pieces.push((*bit, hue)),
        }
    }
    pieces
}

fn piece(view: &Sheet, bit: &Bit, levels: u8) -> String {
    let (x, width) = view.span(bit.from_ms, bit.to_ms);
    let (top, height) = place(bit.level, levels);
    let (x, top, height) = (Px(x), Px(top), Px(height));
    format!("M{x} {top}h{}v{height}H{x}z", Px(width.max(1.0)))
}
