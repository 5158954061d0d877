//! The numbered legs of one message through a broker.

use super::index::GUTTER;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::layout::wire::HEAD;
use crate::diagram::layout::{Align, Anchor, Area as _, Picture, Shape, Style};
use crate::diagram::scene::inside::{BrokerInside, Origin};
use crate::diagram::svg::Path;

/// Where the legs into and out of a cell meet it, as fractions of its width.
const INLET: f64 = 0.2;
const OUTLET: f64 = 0.8;
/// The heights of the first three legs in the channel above the log, as fractions of it.
const TRACKS: [f64; 3] = [0.68, 0.44, 0.2];

/// Outlines the followed records and their entries, joins them, and lists the legs at the top of
/// `legend`. `channels` lie above and below the log, and the first leg starts at a side of `panel`.
pub(super) fn draw(
    picture: &mut Picture,
    inside: &BrokerInside,
    channels: [Rect; 2],
    panel: Rect,
    legend: &mut Rect,
) {
    let [above, below] = channels;
    let has_wires = picture.metrics.has_columns();
    let track = |leg: usize| above.y + above.h * TRACKS[leg];
    let radius = picture.metrics.line() / 2.0;
    let mut previous: Option<Rect> = None;
    let mut numbers = Vec::new();

    for (index, own) in inside.path.iter().enumerate() {
        let record =
            picture.find(|anchor| matches!(anchor, Anchor::Record(id, _) if *id == own.id));
        let entry = picture.at(&Anchor::Entry(own.id));
        for rect in record.into_iter().chain(entry) {
            picture.add(Shape::Panel("outline is-thin", picture.metrics.pad()), rect);
        }
        if !has_wires {
            // Each number marks the place where its leg ends.
            numbers.extend(record.map(|rect| (2 * index + 1, (rect.right() - radius, rect.y))));
            numbers.extend(entry.map(|rect| (2 * index + 2, (rect.right(), rect.y))));
            continue;
        }
        let Some(record) = record else { continue };

        let x = record.x + record.w * INLET;
        let y = track(2 * index);
        let mut inbound = match (previous, own.origin) {
            (Some(entry), _) => to_channel(picture, entry, OUTLET, y),
            (None, Origin::Producer) => vec![(panel.x, y)],
            (None, Origin::Consumer) => vec![(panel.right(), y)],
            (None, Origin::Broker) => Vec::new(),
        };
        inbound.extend([(x, y), (x, record.y)]);
        wire(picture, &inbound);
        numbers.push((2 * index + 1, (x, y.min(record.y - HEAD - radius).max(above.y + radius))));

        if let Some(entry) = entry {
            let x = record.x + record.w * OUTLET;
            let (start, y) = if entry.y < record.y {
                (record.y, track(1))
            } else {
                (record.bottom(), below.middle())
            };
            let mut outbound = vec![(x, start), (x, y)];
            outbound.extend(to_channel(picture, entry, INLET, y).into_iter().rev());
            wire(picture, &outbound);
            numbers.push((2 * index + 2, (x, y)));
        }
        previous = entry;
    }

    for (number, centre) in numbers {
        badge(picture, number, centre);
    }
    list(picture, inside, legend);
}

/// Returns the way from an entry to the height `y`. It passes other rows in the gutter.
fn to_channel(picture: &Picture, entry: Rect, fraction: f64, y: f64) -> Vec<Point> {
    let x = entry.x + entry.w * fraction;
    let is_above = entry.y < y;
    let start = (x, if is_above { entry.bottom() } else { entry.y });

    let is_row = |anchor: &Anchor| matches!(anchor, Anchor::QueueRow(_) | Anchor::Shelf(_));
    let row = picture.anchors().find(|(anchor, rect)| is_row(anchor) && rect.overlap(&entry) > 0.0);
    let Some((_, row)) = row.filter(|(_, row)| (start.1 - y).abs() > row.h) else {
        return vec![start, (x, y)];
    };

    let gap_y = if is_above { row.bottom() + GUTTER / 2.0 } else { row.y - GUTTER / 2.0 };
    let gutter_x =
        if fraction == INLET { row.x - GUTTER / 2.0 } else { row.right() + GUTTER / 2.0 };
    vec![start, (x, gap_y), (gutter_x, gap_y), (gutter_x, y)]
}

/// Draws a line whose last segment is vertical, with an arrowhead.
fn wire(picture: &mut Picture, points: &[Point]) {
    let [.., before, (x, y)] = *points else { return };
    let mut path = Path::at(points[0].0, points[0].1);
    for pair in points.windows(2) {
        path = path.l(pair[1].0 - pair[0].0, pair[1].1 - pair[0].1);
    }
    picture.path("wire is-leg", path);

    let back = if before.1 < y { -HEAD } else { HEAD };
    picture.path("arrow is-active", Path::at(x, y).l(-HEAD * 0.65, back).dh(HEAD * 1.3));

    // The step is about this path, so its callout stays off all of it.
    let dot = |(x, y): Point| Rect { x, y, w: 0.0, h: 0.0 };
    for pair in points.windows(2) {
        picture.anchor(Anchor::Arrow, dot(pair[0]).union(&dot(pair[1])).grown(1.0));
    }
}

fn badge(picture: &mut Picture, number: usize, (x, y): Point) {
    let side = picture.metrics.line();
    let rect = Rect { x, y, w: 0.0, h: 0.0 }.centred(side, side);
    // On a phone, it reaches into the heading above its row, whose note gives way.
    let upper = Rect { h: side / 2.0, ..rect };
    picture.remove_below(upper, |shape| matches!(shape, Shape::Text(Style::Note, ..)));
    picture.add(Shape::Panel("number", side / 2.0), rect);
    picture.label(rect, Style::Inverse, Align::Middle, &number.to_string());
}

fn list(picture: &mut Picture, inside: &BrokerInside, area: &mut Rect) {
    let metrics = picture.metrics;
    let mut line = Rect::default();

    for (index, words) in inside.path.iter().flat_map(|record| &record.legs).enumerate() {
        let badge_w = metrics.line() + metrics.pad();
        if line.w < badge_w + metrics.measure(Style::Strong, words) {
            line = area.take_top(metrics.title());
        }
        badge(picture, index + 1, line.take_left(badge_w).centre());
        picture.lead(&mut line, Style::Strong, words);
    }
}
