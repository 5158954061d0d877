//! The shapes of pills, badges and routing cards. Each is centred on the origin, and its first item
//! is its outline.

use super::callout::room_around;
use super::{Align, Area as _, Glyph, Item, Metrics, Picture, Shape, Style};
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::scene::{RoutingStep, Tone};

const PILL_EM: f64 = 1.75;
const PILL_PADDING_EM: f64 = 0.6;
const CARD_LINE_EM: f64 = 1.6;
/// The greatest width of a value on a card.
const VALUE_EM: f64 = 13.0;
const PLACEHOLDER_EM: (f64, f64) = (3.0, 0.6);

/// The space around a sign.
const MARGIN: f64 = 5.0;
/// Further from its subject, a sign would seem to belong to something else.
const NEAR_EM: f64 = 1.5;

pub(crate) fn pill(metrics: Metrics, glyph: Option<Glyph>, text: &str) -> Vec<Item> {
    let padding = PILL_PADDING_EM * metrics.px;
    let glyph_w = glyph.map_or(0.0, |_| metrics.line());
    let w = metrics.measure(Style::Strong, text).ceil() + glyph_w + 2.0 * padding;
    let mut rect = Rect::default().centred(w, PILL_EM * metrics.px);

    let mut picture = Picture::new(metrics, None);
    picture.add(Shape::Panel("pill", rect.h / 2.0), rect);
    rect.take_left(padding);
    if let Some(glyph) = glyph {
        let side = metrics.px * if glyph == Glyph::Cross { 0.75 } else { 1.0 };
        picture.add(
            Shape::Glyph(glyph, Tone::Good),
            Rect { w: metrics.px, ..rect }.centred(side, side),
        );
    }
    rect.take_left(glyph_w);
    picture.label(rect, Style::Strong, Align::Start, text);
    picture.items
}

/// Returns a card with the names of all rows, and the values of the first `known`. The last is the result.
pub(crate) fn card(metrics: Metrics, rows: &[RoutingStep], known: usize) -> Vec<Item> {
    let pad = metrics.pad();
    let mut name_w: f64 = 0.0;
    let mut value_w = PLACEHOLDER_EM.0 * metrics.px;
    for RoutingStep { name, value } in rows {
        name_w = name_w.max(metrics.measure(Style::Note, name) + pad);
        value_w =
            value_w.max(metrics.measure(Style::Strong, value) + pad).min(VALUE_EM * metrics.px);
    }

    let line_h = CARD_LINE_EM * metrics.px;
    let mut rest = Rect::default().centred(name_w + value_w, rows.len() as f64 * line_h);
    let mut picture = Picture::new(metrics, None);
    picture.add(Shape::Panel("pill", pad), rest.inner(-pad, -metrics.gap()));

    for (index, RoutingStep { name, value }) in rows.iter().enumerate() {
        let mut line = rest.take_top(line_h);
        picture.label(line.take_left(name_w), Style::Note, Align::Start, name);
        if index >= known {
            let place = line.centred(PLACEHOLDER_EM.0 * metrics.px, PLACEHOLDER_EM.1 * metrics.px);
            picture.add(Shape::Panel("vacancy", place.h / 2.0), place);
        } else if index + 1 == rows.len() {
            let w = line.w.min(metrics.measure(Style::Inverse, value) + 2.0 * pad);
            picture.add(Shape::Panel("marker", line_h / 2.0), line.centred(w, line_h));
            picture.label(line, Style::Inverse, Align::Middle, value);
        } else {
            picture.label(line, Style::Strong, Align::Middle, value);
        }
    }
    picture.items
}

/// Returns the place of a sign about a subject: a free one next to it, or else above or below it.
/// `taken` has the places of the other signs.
pub(crate) fn place(picture: &Picture, subject: Rect, sign: Rect, taken: &[Rect]) -> Rect {
    let metrics = picture.metrics;
    let Rect { w, h, .. } = sign.grown(MARGIN);

    // A card has room for the sign within it.
    let mut room = room_around(picture, subject);
    if subject.w > 2.0 * metrics.token.0 {
        room.taken.pop();
        room.subject = subject.centred(0.0, 0.0);
    }
    room.taken.extend(taken);

    let reach = subject.grown(NEAR_EM * metrics.px);
    let above = Rect { y: subject.y - h, ..subject.centred(w, h) };
    let is_usable =
        |rect: &Rect| rect.y >= 0.0 && taken.iter().all(|other| other.overlap(rect) == 0.0);
    let place = match room.nearest(w, h) {
        Some(free) if free.overlap(&reach) > 0.0 => free,
        _ if is_usable(&above) => above,
        _ => Rect { y: subject.bottom(), ..above },
    };

    let (x, y) = within(metrics, place.centre(), sign);
    Rect { x: x + sign.x, y: y + sign.y, ..sign }
}

/// Returns the nearest centre at which a sign is within the picture.
pub(crate) fn within(metrics: Metrics, (x, y): Point, sign: Rect) -> Point {
    let area = metrics.whole().inner(sign.w / 2.0 + 1.0, sign.h / 2.0 + 1.0);
    (x.min(area.right()).max(area.x), y.min(area.bottom()).max(area.y))
}
