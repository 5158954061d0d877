//! Rendering of a [`Picture`] as SVG.

use std::ops::Range;

use lockstep_view::actions::ActionTarget;

use crate::diagram::geometry::Rect;
use crate::diagram::layout::{
    Align, Area as _, Glyph, Item, Metrics, Picture, Shape, Style, truncated,
};
use crate::diagram::scene::{Chip, Tone};
use crate::diagram::svg::num;
use crate::web::widgets::draw::{Draw, Timed, classes};
use crate::web::widgets::token::{Face, Hue, tick};

/// Draws the items that reach into a range of heights. `selection` gets a ring.
pub(crate) fn draw(picture: &Picture, selection: Option<ActionTarget>, range: Range<f64>) -> Draw {
    draw_items(&picture.items, picture.metrics, selection, range)
}

/// Whether an item reaches into a range of heights. A wire without a rectangle may be anywhere.
pub(super) fn reaches(item: &Item, range: &Range<f64>) -> bool {
    item.rect == Rect::default() || item.rect.bottom() >= range.start && item.rect.y <= range.end
}

/// Like [`draw`], for a part of a picture.
pub(super) fn draw_items(
    items: &[Item],
    metrics: Metrics,
    selection: Option<ActionTarget>,
    range: Range<f64>,
) -> Draw {
    let mut all = Draw::new();
    let mut counts = [0; KINDS];
    for item in items.iter().filter(|item| reaches(item, &range)) {
        // A token or text then keeps its elements when shapes of other kinds come and go.
        let kind = kind(&item.shape);
        let key = counts[kind] * KINDS + kind;
        counts[kind] += 1;

        let mut draw = Draw::new();
        let class = shape(&mut draw, item, metrics);
        if let Shape::Host(host, _) = item.shape {
            let class = if selection == Some(host) { "is-chosen" } else { class };
            let name = match host {
                ActionTarget::Broker(id) => ('b', id.index()),
                ActionTarget::Proxy(id) => ('p', id.index()),
                ActionTarget::Group(id) => ('g', id.index()),
                ActionTarget::Subject(_) => continue,
            };
            all.machine(key, class, name, item.opacity, draw);
            continue;
        }

        let is_selectable = matches!(
            item.shape,
            Shape::Panel(..)
                | Shape::Token(_)
                | Shape::Sending(_)
                | Shape::Ring(_)
                | Shape::Letter(..)
        );
        let subject = item.subject.filter(|_| is_selectable);
        let is_selected = subject.is_some() && subject.map(ActionTarget::Subject) == selection;
        if is_selected
            && !matches!(item.shape, Shape::Panel(class, _) if ["vacancy", "deleted", "pole", "repeat", "rule", "flag", "flagpole"].contains(&class) || class.starts_with("marker"))
        {
            draw.rect("ring", "ring", item.rect.grown(3.0), metrics.px);
        }

        let class = classes(class, &[(item.is_dim, "is-dim"), (is_selected, "is-selected")]);
        let related = if is_selectable { item.related } else { item.subject };
        all.item(key, class, subject, related, item.opacity, draw);
    }
    all
}

const KINDS: usize = 6;

/// Numbers the kinds of shapes that consist of the same elements.
fn kind(shape: &Shape) -> usize {
    match shape {
        Shape::Token(_) | Shape::Sending(_) => 0,
        Shape::Text(..) => 1,
        Shape::Path(..) => 2,
        Shape::Ring(_) => 3,
        Shape::Glyph(..) => 4,
        _ => 5,
    }
}

/// Draws one item and returns the class of its group.
fn shape(draw: &mut Draw, Item { shape, rect, .. }: &Item, metrics: Metrics) -> &'static str {
    match shape {
        Shape::Panel(class, radius) => draw.rect("panel", *class, *rect, *radius),
        Shape::Host(_, class) => draw.rect("panel", *class, *rect, metrics.px),
        Shape::Path(class, d) => draw.path("path", *class, d.clone()),
        Shape::Text(style, align, words) => {
            let (x, anchor) = match align {
                Align::Start => (rect.x, ""),
                Align::Middle => (rect.centre().0, " at-middle"),
                Align::End => (rect.right(), " at-end"),
            };
            let class = style_class(*style).to_owned() + anchor;
            let at = (x, rect.middle() + style.px(metrics.px) * 0.36);
            match words.countdown {
                None => draw.text("text", class, at, words.text.clone()),
                Some(countdown) => {
                    let (before, after) = (countdown.before.into(), countdown.after.into());
                    let (until_ms, seconds) = (countdown.until_ms, countdown.is_in_seconds);
                    draw.timed(
                        "timed",
                        class,
                        at,
                        Timed { before, until_ms, after, seconds, past: None },
                    );
                }
            }
        }
        Shape::Token(chip) | Shape::Sending(chip) => {
            face(chip, rect.h, metrics).paint(draw, *rect);
            return "tok";
        }
        Shape::Sample(label, hue, state) => {
            Face { px: metrics.px, ..Face::new(label, Hue(*hue), *state) }.paint(draw, *rect);
            return "sample";
        }
        Shape::Tick(is_ticked) => tick(draw, "tick", *is_ticked, *rect),
        Shape::Period(hue) => {
            draw.rect("period", "period", *rect, 3.0);
            return Hue(*hue).class();
        }
        Shape::Sliver(hue) => {
            draw.rect("sliver", "sliver", *rect, 2.0);
            return Hue(*hue).class();
        }
        Shape::Overflow(text) => {
            draw.rect("pill", "badge-pill", *rect, rect.h / 2.0);
            draw.label("count", "badge-text", rect.centre(), text, Some(metrics.px), None);
            return "badge-again";
        }
        Shape::Letter(series, hue) => {
            draw.rect("letter", "letter", *rect, rect.h * 0.26);
            let text = truncated(series, metrics.px, rect.w);
            draw.label("series", "letter-text", rect.centre(), &text, None, None);
            return Hue(*hue).class();
        }
        Shape::Ring(span) => {
            let radius = rect.w / 2.0 - metrics.px * 0.17;
            draw.circle("track", "dial", rect.centre(), radius);
            if let Some(span) = span {
                draw.ring("dial", "dial-left", rect.centre(), radius, *span);
            }
        }
        Shape::Glyph(kind, tone) => glyph(draw, *kind, *tone, *rect),
    }
    ""
}

fn style_class(style: Style) -> &'static str {
    match style {
        Style::Title => "is-title",
        Style::Strong => "is-strong",
        Style::Note => "is-note",
        Style::Heading => "is-heading",
        Style::Alert => "is-strong is-alert",
        Style::Callout => "is-callout",
        Style::AlertCallout => "is-callout is-on-red",
        Style::Inverse => "is-inverse",
    }
}

fn face(chip: &Chip, token_h: f64, metrics: Metrics) -> Face<'_> {
    Face {
        label: &chip.name.label,
        hue: if chip.is_offline { Hue::NONE } else { Hue(chip.name.hue) },
        state: chip.drawn_state(),
        event: chip.event.as_deref().zip(metrics.event_px(token_h)),
        px: metrics.px,
    }
}

/// Draws a glyph from a grid of 16 units.
fn glyph(draw: &mut Draw, kind: Glyph, tone: Tone, rect: Rect) {
    use crate::web::widgets::icon::Icon;
    let (lines, shapes) = match kind {
        Glyph::Producer => Icon::Send.paths(),
        Glyph::Locked => Icon::Lock.paths(),
        Glyph::Unlocked => Icon::Unlock.paths(),
        Glyph::FastForward => ("", "M1 3v10l7-5zM8.5 3v10l7-5z"),
        Glyph::Clock => Icon::Clock.paths(),
        Glyph::Hourglass => Icon::Hourglass.paths(),
        Glyph::Check => Icon::Check.paths(),
        Glyph::Die => ("", crate::web::widgets::icon::DIE),
        Glyph::Cross => ("M2 2l12 12M14 2L2 14", ""),
        Glyph::Alert => (Icon::Octagon.paths().0, "M5 .4h6L15.6 5v6L11 15.6H5L.4 11V5z"),
    };
    let class = match tone {
        Tone::Quiet => "glyph is-note",
        Tone::Alert if shapes.is_empty() => "glyph is-plain-alert",
        Tone::Alert => "glyph is-alert",
        Tone::Good | Tone::Luck | Tone::Waiting => "glyph",
    };
    // Large glyphs keep a thin line.
    let scale = rect.w / 16.0;
    let line = num(1.6 / scale.max(1.0).sqrt());
    let transform = format!("translate({} {}) scale({})", num(rect.x), num(rect.y), num(scale));
    draw.node(yew::html! {
        <g key="glyph" {class} {transform} stroke-width={line}>
            <path class="glyph-shape" d={shapes} /><path class="glyph-line" d={lines} />
        </g>
    });
}
