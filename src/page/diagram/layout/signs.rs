//! The shapes of pills and badges. Each is centred on the origin, and its first item
//! is its outline.

use super::callout::room_around;
use super::{Align, Anchor, Area as _, Glyph, Item, Metrics, Picture, Shape, Style};
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::scene::Tone;

const PILL_EM: f64 = 1.75;
const PILL_PADDING_EM: f64 = 0.6;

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

/// Returns the place of a badge about a subject, inside the node that decides: a free one next to the
/// subject, or else one that covers no token. `taken` has the places of the other signs.
pub(crate) fn place(picture: &Picture, subject: Rect, sign: Rect, taken: &[Rect]) -> Rect {
    let metrics = picture.metrics;
    let Rect { w, h, .. } = sign.grown(MARGIN);
    let node = deciding_node(picture, subject);

    // A card has room for the sign within it.
    let mut room = room_around(picture, subject);
    if subject.w > 2.0 * metrics.token.0 || subject == node {
        room.taken.pop();
        room.subject = subject.centred(0.0, 0.0);
    }
    room.taken.extend(taken);
    room.whole = node.grown(MARGIN / 2.0);

    let reach = subject.grown(NEAR_EM * metrics.px);
    let free = room.nearest(w, h).filter(|free| subject == node || free.overlap(&reach) > 0.0);
    let mut place = match free {
        Some(free) => free,
        None if subject == node => Rect { x: node.right() - w, y: node.y - MARGIN, w, h },
        None => Rect { y: subject.bottom() - MARGIN, ..subject.centred(w, h) },
    };
    if free.is_none() && taken.iter().any(|other| other.overlap(&place) > 0.0) {
        place.y += sign.h;
    }

    let (x, y) = within(metrics, centre_within(node, place.centre(), sign), sign);
    Rect { x: x + sign.x, y: y + sign.y, ..sign }
}

/// Returns the place of a sign that belongs to no node: a free one in or next to a band, or else below it.
pub(crate) fn place_free(picture: &Picture, band: Rect, sign: Rect) -> Rect {
    let Rect { w, h, .. } = sign.grown(MARGIN);
    let mut room = room_around(picture, band.centred(0.0, 0.0));
    room.taken.pop();

    let reach = band.grown(NEAR_EM * picture.metrics.px);
    let free = room.nearest(w, h).filter(|free| free.overlap(&reach) > 0.0);
    let (x, y) = within(
        picture.metrics,
        free.unwrap_or(Rect { y: band.bottom(), h, ..band }).centre(),
        sign,
    );
    Rect { x: x + sign.x, y: y + sign.y, ..sign }
}

/// Returns the node around the subject of a decision.
fn deciding_node(picture: &Picture, subject: Rect) -> Rect {
    // A badge about one task of a consumer stays on that.
    let is_task = picture
        .anchors()
        .any(|(anchor, rect)| matches!(anchor, Anchor::Task(..)) && *rect == subject);
    if is_task {
        return subject;
    }

    match picture.node_around(subject) {
        // A lock's ring is too small, and on a phone it lies outside its broker.
        Some(&(Anchor::Lock(queue, group), ring)) => {
            let broker = picture.node_around(ring.grown(2.0)).map(|(_, zone)| *zone);
            broker.or_else(|| picture.at(&Anchor::LockText(queue, group))).unwrap_or(ring)
        }
        Some((_, node)) => *node,
        None => subject,
    }
}

/// Returns the nearest centre at which a sign is within an area, or else centred on it.
fn centre_within(area: Rect, (x, y): Point, sign: Rect) -> Point {
    let centres = area.centred((area.w - sign.w).max(0.0), (area.h - sign.h).max(0.0));
    (x.clamp(centres.x, centres.right()), y.clamp(centres.y, centres.bottom()))
}

/// Returns the nearest centre at which a sign is within the picture.
pub(crate) fn within(metrics: Metrics, centre: Point, sign: Rect) -> Point {
    centre_within(metrics.whole().grown(-1.0), centre, sign)
}
