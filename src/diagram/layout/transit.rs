//! Messages between their producer and the broker.

use lockstep_sim::base::ids::ProducerId;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::ActionTarget;

use super::boxes::Area as _;
use super::picture::{Anchor, Picture, Shape};
use super::{Context, Detail, Metrics};
use crate::diagram::geometry::Rect;
use crate::diagram::scene::{Chip, Cue, Sending};

/// Whether a message keeps its size on a wire until it is stored, so that its branches stay in sight.
pub(crate) fn sends_on_wire(cue: &Cue, metrics: Metrics) -> bool {
    cue.playground.is_some() && metrics.has_rails()
}

/// Draws the messages in transit. Those on the same way are lined up across the flow.
pub(crate) fn draw(context: &Context<'_>, picture: &mut Picture) {
    let (all, metrics) = (&context.scene.sending, picture.metrics);
    let is_small = sends_on_wire(context.cue, metrics);
    let scale = if is_small { metrics.wire_scale() } else { 1.0 };
    let w = metrics.token.0 * scale;
    let h = metrics.token.1 * scale;
    let gap = metrics.gap();

    let areas: Vec<_> = all.iter().map(|one| own_area(context, picture, one)).collect();
    let mut taken: Vec<Rect> = Vec::new();
    for (index, Sending { chip, .. }) in all.iter().enumerate() {
        let Some(area) = areas[index] else { continue };
        let count =
            |areas: &[Option<Rect>]| areas.iter().filter(|a| **a == Some(area)).count() as f64;
        let position = count(&areas[..index]) - (count(&areas) - 1.0) / 2.0;
        let at = |position: f64| {
            let rect = clear_of_broker(picture, area.centred(w, h));
            match metrics.is_vertical {
                true => Rect { x: rect.x + position * (w + gap), ..rect },
                false => Rect { y: rect.y + position * (h + gap), ..rect },
            }
        };
        let is_free = |rect: &Rect| {
            let is_inside = rect.x >= 0.0
                && rect.right() <= metrics.width
                && rect.y >= 0.0
                && rect.bottom() <= metrics.height;
            is_inside && taken.iter().all(|other| other.overlap(rect) == 0.0)
        };
        let mut nearby =
            [0.0, 1.0, -1.0, 2.0, -2.0, 3.0, -3.0].into_iter().map(|step| at(position + step));
        let Some(rect) = nearby.find(is_free) else { continue };
        taken.push(rect);
        picture.remove_below(rect, |shape| matches!(shape, Shape::Letter(..) | Shape::Text(..)));
        picture.subject = Some(Subject::Message(chip.name.msg));
        let event = if is_small { None } else { chip.event.clone() };
        picture.add(Shape::Sending(Chip { event, ..chip.clone() }), rect);
        picture.subject = None;
        picture.anchor(Anchor::Sending(chip.name.msg), rect);
    }
}

/// Returns the area in which a message rests. In a lesson, that is on the way to its own queue.
fn own_area(context: &Context<'_>, picture: &Picture, one: &Sending) -> Option<Rect> {
    let usual = area(picture, &one.series, one.producer)?;
    if !context.cue.is_lesson || picture.metrics.is_vertical {
        return Some(usual);
    }

    let route = picture.at(&Anchor::Route(one.series.clone(), one.queue));
    if picture.metrics.detail == Detail::Tiles {
        // Beside its producer, it could lie on the card of another message group, or on the wire to
        // the delay levels.
        let passes_delays = !one.is_delayed && context.scene.delaying_producer.is_some();
        return route.filter(|card| passes_delays || card.w > 2.0 * card.h).or(Some(usual));
    }

    let sender = context.scene.producers.iter().find(|producer| producer.id == one.producer)?;
    let proxy = sender.proxy.and_then(|id| picture.at(&Anchor::Host(ActionTarget::Proxy(id))));
    let next = proxy.or_else(|| picture.at(&Anchor::Lane(one.queue?)));
    let level = next.filter(|_| picture.at(&Anchor::Log).is_none()).unwrap_or(usual);
    route.or(Some(Rect { y: level.y, h: level.h, ..usual }))
}

/// Returns the area in which the tokens of a series rest: its route, or the gap before the broker.
pub(crate) fn area(picture: &Picture, series: &str, producer: ProducerId) -> Option<Rect> {
    let area = picture
        .find(|anchor| matches!(anchor, Anchor::Route(own, _) if own == series))
        .or_else(|| picture.at(&Anchor::Transit))?;

    // Where the wires of several producers meet, a token would seem to come from the nearest one.
    let senders = picture.anchors().filter(|(anchor, _)| matches!(anchor, Anchor::Producer(_)));
    if senders.count() > 1
        && (picture.metrics.detail == Detail::Tiles || picture.at(&Anchor::Log).is_some())
        && !picture.metrics.is_vertical
    {
        let sender = picture.at(&Anchor::Producer(producer)).unwrap_or(area);
        return Some(Rect { y: sender.y, h: sender.h, ..area });
    }

    // In rows, several producers can have a button for one order.
    match picture.button(series, producer) {
        Some(own) if picture.metrics.detail != Detail::Tiles => {
            Some(Rect { y: own.y, h: own.h, ..area })
        }
        _ => Some(area),
    }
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
        rect.x = rect.x.min(gap.right() + metrics.inset() - rect.w);
    }
    rect
}
