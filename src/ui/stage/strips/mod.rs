//! Heat-map view for more queues than fit as lanes. Each queue is a strip that covers the last
//! minute and is darker where its lag was higher. The selected strip expands to a lane.

mod figures;
mod shades;

use std::collections::BTreeSet;

pub use figures::figures;
use lockstep_sim::base::ids::{MessageQueue, Ms};
use lockstep_sim::world::subject::Subject;
use lockstep_view::history::STEPS;
use lockstep_view::stage::{LaneView, LockView, StageView, STRIP_MS};
use yew::prelude::*;

use super::lane::{Columns, Lane};
use super::layout::{Layout, Rect, StripColumn, FIRST_STRIP_Y, GUTTER};
use super::svg::{subject_id, Path};
use super::text_width;
use crate::i18n::stage::StageText;
use crate::i18n::Locale;
use crate::ui::draw::{classes, Draw};

/// CSS class of each shade level.
const SHADES: [&str; 6] = ["shade-0", "shade-1", "shade-2", "shade-3", "shade-4", "shade-5"];

/// Messages per pixel of the lag bar right of a strip, and the bar's maximum length.
const BAR: (f64, f64) = (23.0, 44.0);

/// Left edge of the lag bar, relative to the end of the stored count.
const BAR_X: f64 = 45.0;

/// Right edges of the stored count and the lag, relative to the same point.
const STORED_END: f64 = -4.0;
const LAG_END: f64 = 36.0;

/// Minimum spacing of axis labels.
const TICK_W: f64 = 62.0;

/// Width of the colour scale.
const SCALE_W: f64 = 310.0;
/// Maximum width of the group selector beside the scale.
pub const CHOICE_W: f64 = 130.0;

/// Draws the static layer: strip backgrounds and the expanded lane.
pub fn ground(
    draw: &mut Draw,
    view: &StageView,
    parting: &BTreeSet<MessageQueue>,
    layout: &Layout,
    text: StageText,
) {
    for column in &layout.strips {
        let strip = |(lane, _): (&LaneView, _)| Strip {
            queue: lane.queue,
            name: text.lane(lane).to_owned(),
            still: lane.stands.is_some(),
            parts: parting.contains(&lane.queue),
        };
        let strips: Vec<Strip> = rows(view, column).map(strip).collect();
        draw.node(html! { <Column key={column.first} column={column.clone()} {strips} locale={text.0} /> });
    }
    for (lane, rect) in
        view.lanes.iter().zip(&layout.lanes).filter(|(lane, _)| !lane.slots.is_empty())
    {
        let key = subject_id(Subject::Queue(lane.queue));
        draw.node(html! {
            <Lane {key} lane={lane.clone()} rect={*rect} style={layout.style} columns={Columns::of(lane, &layout.style)}
                compact={false} selected={true} marked={None::<lockstep_sim::base::ids::MsgId>} locale={text.0} />
        });
    }
}

/// Draws the time-dependent layer, except for the [`figures`](figures()).
pub fn timed(draw: &mut Draw, view: &StageView, now_ms: Ms, layout: &Layout, text: StageText) {
    heading(draw, view, layout, text);
    for column in &layout.strips {
        let mut inner = Draw::new();
        shades::shades(&mut inner, &column.strips, rows(view, column), now_ms);
        bars(&mut inner, view, now_ms, column);
        owners(&mut inner, rows(view, column), (column.x, column.stored_w), text);
        draw.group(column.first, "", (0.0, 0.0), inner);
    }
}

/// Draws the topic heading and, if it fits, the colour scale.
fn heading(draw: &mut Draw, view: &StageView, layout: &Layout, text: StageText) {
    let Some(topic) = &view.topic else { return };
    let stored: i64 = view.lanes.iter().map(|lane| lane.max - lane.min).sum();
    let kind = super::type_name(topic.kind);
    let short = format!("{} · {kind} · {}", topic.name, text.queues(topic.write_queues));
    let whole = format!("{short} · {}", text.messages(&crate::i18n::number(stored)));
    let right = layout.width - GUTTER - if view.other_groups.is_empty() { 0.0 } else { CHOICE_W };
    let left = GUTTER + text_width::width(text.broker()) + 8.0;
    let note =
        text_width::fitting(&[&whole, &short, &topic.name], right - left).unwrap_or_default();
    draw.text_with_note(
        "heading",
        "heading",
        (GUTTER, 28.0),
        text.broker(),
        ("heading-note", note.to_owned()),
    );
    let x = right - SCALE_W;
    if x - text_width::width(text.waiting_word()) - 28.0 >= left + text_width::width(note) {
        draw.node(html! { <Scale key="scale" {x} locale={text.0} /> });
    }
}

/// Properties of [`Scale`].
#[derive(Clone, PartialEq, Properties)]
struct ScaleProps {
    x: f64,
    locale: Locale,
}

/// The colour scale.
#[component]
fn Scale(props: &ScaleProps) -> Html {
    let text = StageText(props.locale);
    let mut inner = Draw::new();
    inner.text("word", "small end", (-8.0, 28.0), text.waiting_word());
    for (i, (from, shade)) in STEPS.iter().zip(SHADES).enumerate() {
        let mut step = Draw::new();
        let rect = Rect { x: 0.0, y: 17.0, w: 30.0, h: 14.0 };
        step.rect("ground", "strip-ground", rect, 0.0);
        step.rect("shade", shade, rect, 0.0);
        step.text("from", "tick", (15.0, 45.0), from.to_string());
        inner.group(i, "", (32.0 * i as f64, 0.0), step);
    }
    inner.rect("hatch", "strip-hatch", Rect { x: 206.0, y: 17.0, w: 30.0, h: 14.0 }, 0.0);
    inner.text("still", "small", (242.0, 28.0), text.stands_still());
    let mut draw = Draw::new();
    draw.group("scale", "", (props.x, 0.0), inner);
    draw.finish()
}

/// Pairs the strips of a column with their queues.
fn rows<'a>(
    view: &'a StageView,
    column: &'a StripColumn,
) -> impl Iterator<Item = (&'a LaneView, &'a Rect)> {
    view.lanes.iter().skip(column.first).zip(&column.strips)
}

/// The time-independent properties of a strip.
#[derive(Clone, PartialEq)]
struct Strip {
    queue: MessageQueue,
    name: String,
    still: bool,
    parts: bool,
}

/// Properties of [`Column`].
#[derive(Clone, PartialEq, Properties)]
struct ColumnProps {
    column: StripColumn,
    strips: Vec<Strip>,
    locale: Locale,
}

/// The strip backgrounds of a column, with their axis.
#[component]
fn Column(ColumnProps { column, strips, locale }: &ColumnProps) -> Html {
    let mut draw = Draw::new();
    axis(&mut draw, column, StageText(*locale));
    for (Strip { queue, name, still, parts }, rect) in strips.iter().zip(&column.strips) {
        let mut inner = Draw::new();
        inner.text("name", "strip-name", (rect.x - 8.0, rect.middle() + 4.0), name.clone());
        inner.rect("ground", "strip-ground", *rect, 0.0);
        let figures = Rect { x: rect.right(), w: column.stored_w + BAR_X + BAR.1, ..*rect };
        inner.rect("figures", "strip-hit", figures, 0.0);
        if *parts {
            inner.path(
                "differs",
                "differs",
                Path::at(rect.x - 3.0, rect.y).v(rect.bottom()).done(),
            );
        }
        let class = classes("strip", &[(*still, "stands-still"), (*parts, "is-different")]);
        let subject = Subject::Queue(*queue);
        draw.thing(subject_id(subject), class, (0.0, 0.0), Some(subject), inner);
    }
    draw.finish()
}

/// Draws as many time labels as fit, and the headings of the counts.
fn axis(draw: &mut Draw, column: &StripColumn, text: StageText) {
    let Some(first) = column.strips.first() else { return };
    let y = FIRST_STRIP_Y - 9.0;
    let every = [1, 2].into_iter().find(|n| first.w / 4.0 * *n as f64 >= TICK_W).unwrap_or(4);
    let ticks = [("60", 60.0), ("45", 45.0), ("30", 30.0), ("15", 15.0)];
    for (key, seconds) in ticks.into_iter().step_by(every) {
        let x = first.right() - first.w * seconds / 60.0;
        draw.text(key, "tick-left", (x, y), format!("\u{2212}{key} s"));
    }
    draw.text("now", "strip-lag", (first.right(), y), text.now());
    let behind = first.right() + column.stored_w;
    if column.stored_w > 0.0 {
        draw.text("stored", "strip-lag", (behind + STORED_END, y), text.stored_word());
    }
    draw.text("lag", "strip-lag", (behind + LAG_END, y), text.lag_word());
}

/// Draws the lag bars, and hatching over the duration of each stall.
fn bars(draw: &mut Draw, view: &StageView, now_ms: Ms, column: &StripColumn) {
    let [mut bars, mut dark, mut light] = <[Path; 3]>::default();
    for (lane, rect) in rows(view, column) {
        let w = (lane.lag() as f64 / BAR.0).ceil().clamp(0.0, BAR.1);
        bars = bars.rect(Rect {
            x: rect.right() + column.stored_w + BAR_X,
            y: rect.middle() - 4.0,
            w,
            h: 8.0,
        });
        let Some(since_ms) = lane.since_ms else { continue };
        let w = rect.w * ((now_ms - since_ms) as f64 / STRIP_MS as f64).clamp(0.0, 1.0);
        let still = Rect { x: rect.right() - w, w, ..*rect };
        match lane.lag() >= STEPS[3] {
            true => light = light.rect(still),
            false => dark = dark.rect(still),
        }
    }
    draw.path("bars", "strip-bar", bars.done());
    draw.path("dark", "strip-hatch", dark.done());
    draw.path("light", "strip-hatch is-light", light.done());
}

/// Draws brackets around adjacent strips with the same lock owner: on the left, or on the right if
/// the owner is gone.
fn owners<'a>(
    draw: &mut Draw,
    strips: impl Iterator<Item = (&'a LaneView, &'a Rect)>,
    (x, stored_w): (f64, f64),
    text: StageText,
) {
    let mut brackets: Vec<(&str, bool, Rect)> = Vec::new();
    for (lane, rect) in strips {
        let LockView::Held { name, gone, .. } = &lane.lock else { continue };
        match brackets.last_mut() {
            Some((last, was, around))
                if *last == &**name && was == gone && rect.y - around.bottom() < 8.0 =>
            {
                around.h = rect.bottom() - around.y;
            }
            _ => brackets.push((name, *gone, *rect)),
        }
    }
    for (i, (name, gone, around)) in brackets.into_iter().enumerate() {
        let (top, bottom, middle) = (around.y + 1.0, around.bottom() - 1.0, around.middle());
        let (at, ear) =
            if gone { (around.right() + stored_w + 98.0, -5.0) } else { (x + 40.0, 5.0) };
        let mut inner = Draw::new();
        inner.path("bracket", "bracket", Path::at(at + ear, top).dh(-ear).v(bottom).dh(ear).done());
        if gone {
            inner.text("name", "owner-name", (at + 6.0, middle - 2.0), name.to_owned());
            inner.text("gone", "tick-left", (at + 6.0, middle + 12.0), text.gone());
        } else {
            inner.text("name", "owner-name end", (at - 7.0, middle + 4.0), name.to_owned());
        }
        draw.group(format!("owner{i}"), classes("owner", &[(gone, "is-gone")]), (0.0, 0.0), inner);
    }
}
