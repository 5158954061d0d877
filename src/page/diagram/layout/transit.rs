//! Messages between their producer and the broker.

use lockstep_sim::base::ids::{MsgId, ProducerId};
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

use super::boxes::Area as _;
use super::picture::{Anchor, Picture, Shape};
use super::wire::{Wire, span};
use super::{Context, Detail};
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::scene::{Chip, Sending};
use crate::diagram::svg::Path;

/// Draws the messages in transit. One rests on its wire, unless a later send has to pass it there.
pub(crate) fn draw(context: &Context<'_>, picture: &mut Picture) {
    let metrics = picture.metrics;

    // Where its way branches, a token keeps its size on a wire, so that the branches stay in sight.
    let has_branches = context.cue.playground.is_some() || context.scene.final_queues > 1;
    let is_small = metrics.detail == Detail::Tiles && has_branches;
    if is_small {
        picture.transit_scale = metrics.wire_scale();
    }
    let w = metrics.token.0 * picture.transit_scale;
    let h = metrics.token.1 * picture.transit_scale;
    let gap = metrics.pad();

    // In rows, each of several producers has a place of its own.
    let shares_ways = metrics.detail == Detail::Tiles || context.scene.producers.len() == 1;

    let mut taken: Vec<Rect> = Vec::new();
    for one @ Sending { chip, .. } in &context.scene.sending {
        let Some(place) = resting_place(context, picture, one, (w, h)) else { continue };
        let at = |step: f64| {
            if metrics.is_vertical {
                Rect { x: place.x + step * (w + gap), ..place }
            } else {
                Rect { y: place.y + step * (h + gap), ..place }
            }
        };
        let is_free = |rect: &Rect| {
            let is_inside = rect.x >= 0.0
                && rect.right() <= metrics.width
                && rect.y >= 0.0
                && rect.bottom() <= metrics.height;
            let is_on_other_route = picture.anchors().any(|(anchor, route)| {
                matches!(anchor, Anchor::Route(series, _) if *series != one.series)
                    && route.contains(rect.centre())
            });
            is_inside && !is_on_other_route && taken.iter().all(|other| other.overlap(rect) == 0.0)
        };
        let steps = [0.0, 1.0, -1.0, 2.0, -2.0, 3.0, -3.0]
            .into_iter()
            .skip(usize::from(one.is_passed && shares_ways));

        // A token that steps aside stays off the wires of the other producers if it can.
        let is_off_wires = |rect: &Rect| {
            let is_other =
                |wire: &&Wire| matches!(wire.ends[0], Anchor::Producer(id) if id != one.producer);
            let mut others = picture.wires.iter().filter(is_other);
            *rect == place
                || !others.any(|wire| wire.points().iter().any(|point| rect.contains(*point)))
        };
        let mut free = steps.map(at).filter(is_free);
        let Some(rect) = free.clone().take(2).find(is_off_wires).or_else(|| free.next()) else {
            continue;
        };
        taken.push(rect);

        if rect != place {
            let (x, y) = rect.centre();
            let way_back = Path::at(x, y).l(place.x - rect.x, place.y - rect.y);
            let ends = [Anchor::Sending(chip.name.msg), Anchor::Transit];
            picture.connect(ends, "wire", way_back, None);
        }
        picture.remove_below(rect.grown(3.0), |shape| matches!(shape, Shape::Text(..)));
        for part in chip.drawn_state().look().parts(rect) {
            picture.remove_below(part.grown(3.0), |shape| matches!(shape, Shape::Letter(..)));
        }
        picture.subject = Some(Subject::Message(chip.name.msg));
        let event = if is_small { None } else { chip.event.clone() };
        picture.add(Shape::Sending(Chip { event, ..chip.clone() }), rect);
        picture.subject = None;
        picture.anchor(Anchor::Sending(chip.name.msg), rect);
    }
}

impl Picture {
    /// Returns the ends of the wire from a message in transit to its way, if it rests beside that and
    /// no other message has taken its place.
    pub(super) fn way_back(&self, msg: MsgId) -> Option<[Point; 2]> {
        let wire = self.wires.iter().find(|wire| wire.ends[0] == Anchor::Sending(msg))?;
        let [from, to] = wire.points()[..] else { return None };
        (!self.has_sending_at(to)).then_some([from, to])
    }

    fn has_sending_at(&self, point: Point) -> bool {
        let mut resting = self.anchors().filter(|(anchor, _)| matches!(anchor, Anchor::Sending(_)));
        resting.any(|(_, token)| token.contains(point))
    }

    /// Keeps the way back of a message that sets out from its place in another picture.
    pub(crate) fn keep_way_back(&mut self, before: &Self, msg: MsgId) {
        if let Some([from, to]) = before.way_back(msg) {
            self.path("wire", Path::at(from.0, from.1).l(to.0 - from.0, to.1 - from.1));
        }
    }
}

/// Moves a place across the flow until no message in transit rests there.
pub(super) fn beside_others(picture: &Picture, mut place: Rect) -> Rect {
    let metrics = picture.metrics;
    while picture.has_sending_at(place.centre()) {
        if metrics.is_vertical {
            place.x += metrics.token.0 + metrics.pad();
        } else {
            place.y += metrics.token.1 * picture.transit_scale + metrics.pad();
        }
    }
    place
}

/// Returns the place of a token of this size on its way to the broker.
fn resting_place(
    context: &Context<'_>,
    picture: &Picture,
    one: &Sending,
    (w, h): (f64, f64),
) -> Option<Rect> {
    let metrics = picture.metrics;
    if metrics.detail != Detail::Tiles {
        return Some(clear_of_broker(picture, area_in_rows(context, picture, one)?.centred(w, h)));
    }

    let own = wires_of(picture, one.producer, &one.series);
    let to_shelf =
        own.clone().find(|wire| one.is_delayed && matches!(wire.ends[1], Anchor::Shelf(_)));
    let route = picture
        .at(&Anchor::Route(one.series.clone(), one.queue))
        .or_else(|| route(picture, &one.series));

    // On the card of a route, it takes the place of the letter and leaves the key visible.
    if let Some(card) = route.filter(|_| to_shelf.is_none()) {
        let place = clear_of_broker(picture, card.centred(w, h));
        let letter_end = card.x + metrics.title() + 4.0;
        return Some(if card.w > 2.0 * card.h {
            Rect { x: (letter_end - w - 1.0).max(0.0), ..place }
        } else {
            place
        });
    }

    let usual = clear_of_broker(
        picture,
        beside_producer(picture, one.producer, picture.at(&Anchor::Transit)?).centred(w, h),
    );
    let to_queue = own
        .clone()
        .find(|wire| one.queue.is_some_and(|queue| wire.ends[1] == Anchor::QueueRow(queue)));
    let points = to_shelf.or(to_queue).or(own.clone().next()).map_or_else(Vec::new, Wire::points);

    let (x, y) = usual.centre();
    let distance = |point: &(f64, f64)| if metrics.is_vertical { point.1 - y } else { point.0 - x };
    let on_wire = points.into_iter().min_by_key(|point| distance(point).abs() as u32);
    Some(on_wire.map_or(usual, |point| span(point, point).centred(w, h)))
}

/// Iterates over the wires of a producer, except those to the routes of other series.
pub(super) fn wires_of<'a>(
    picture: &'a Picture,
    producer: ProducerId,
    series: &'a str,
) -> impl Iterator<Item = &'a Wire> + Clone {
    picture.wires.iter().filter(move |wire| {
        wire.ends[0] == Anchor::Producer(producer)
            && !matches!(&wire.ends[1], Anchor::Route(other, _) if other != series)
    })
}

/// Moves an area to the level of one of several producers. Where their wires meet, a token would seem
/// to come from the nearest one.
fn beside_producer(picture: &Picture, producer: ProducerId, area: Rect) -> Rect {
    let senders = picture.anchors().filter(|(anchor, _)| matches!(anchor, Anchor::Producer(_)));
    let has_several = senders.count() > 1 && !picture.metrics.is_vertical;
    let own = picture.at(&Anchor::Producer(producer)).filter(|_| has_several).unwrap_or(area);
    Rect { y: own.y, h: own.h, ..area }
}

fn route(picture: &Picture, series: &str) -> Option<Rect> {
    picture.find(|anchor| matches!(anchor, Anchor::Route(own, _) if own == series))
}

/// In a lesson, a message rests on the way to its own queue.
fn area_in_rows(context: &Context<'_>, picture: &Picture, one: &Sending) -> Option<Rect> {
    let usual = area(picture, &one.series, one.producer)?;
    if !context.cue.is_lesson || picture.metrics.is_vertical {
        return Some(usual);
    }

    let route = picture.at(&Anchor::Route(one.series.clone(), one.queue));
    let sender = context.scene.producers.iter().find(|producer| producer.id == one.producer)?;
    let proxy = sender.proxy.and_then(|id| picture.at(&Anchor::Host(ActionTarget::Proxy(id))));
    let next = proxy.or_else(|| picture.at(&Anchor::QueueRow(one.queue?)));
    let level = next.filter(|_| picture.at(&Anchor::Log).is_none()).unwrap_or(usual);
    route.or(Some(Rect { y: level.y, h: level.h, ..usual }))
}

/// Returns the area in which the tokens of a series rest: its route, or the gap before the broker.
pub(crate) fn area(picture: &Picture, series: &str, producer: ProducerId) -> Option<Rect> {
    let area = route(picture, series).or_else(|| picture.at(&Anchor::Transit))?;

    if picture.metrics.detail == Detail::Tiles {
        return Some(area);
    }

    // In rows, several producers can have a button for one order.
    Some(match picture.button(series, producer) {
        Some(own) => Rect { y: own.y, h: own.h, ..area },
        None => beside_producer(picture, producer, area),
    })
}

/// Moves a token that is larger than its gap off the queues' messages, or off the broker's name.
fn clear_of_broker(picture: &Picture, mut rect: Rect) -> Rect {
    let metrics = picture.metrics;
    let Some(gap) = picture.at(&Anchor::Transit) else { return rect };

    if metrics.is_vertical {
        let name = picture.find(|anchor| matches!(anchor, Anchor::Host(_)));
        if name.is_some_and(|name| name.y < gap.y) {
            rect.y = rect.y.max(gap.y);
        }
    } else if metrics.detail == Detail::Tiles {
        rect.x = rect.x.min(gap.right() + metrics.pad() - rect.w);
    }
    rect
}
