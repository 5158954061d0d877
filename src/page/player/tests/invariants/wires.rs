//! Tokens and pills travel on the wires that are drawn: invariant 6.

use kurbo::{BezPath, ParamCurveNearest as _};
use lockstep_view::itinerary::Station;

use super::Shot;
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::layout::{Anchor, Area as _, Detail, Item, Shape};
use crate::diagram::motion::{Animation, Cause};

const TOLERANCE: f64 = 2.0;
/// An arrowhead continues its wire by this much.
const ARROW: f64 = 7.0;

pub(super) fn stray_travellers(shot: &Shot<'_>) -> Vec<String> {
    let mut found = Vec::new();
    for animation in shot.travellers() {
        let wires = wires(shot, animation);
        let name = name(shot, animation.cause);

        for position_ms in shot.positions() {
            let sprite = shot.sprite(animation, position_ms);
            if !is_in_node(shot, sprite.at) && !wires.iter().any(|wire| is_on(wire, sprite.at)) {
                found.push(format!("{name} leaves the wires"));
            }

            let Some(msg) = sprite.items[0].message() else { continue };
            let changing = shot.drawing.changing_picture(position_ms);
            for item in &changing.as_ref().unwrap_or(&shot.drawing.picture).items {
                let label = item.rect.centred(item.rect.w / 2.0, item.rect.h / 2.0);
                let is_visible = item.opacity.min(sprite.opacity) > 0.5;
                let Some(other) = item.message().filter(|other| *other != msg) else { continue };
                if is_visible && sprite.rect().overlap(&label) > 0.0 {
                    let other = shot.session.world().shared.label(other);
                    found.push(format!("{name} covers {other}"));
                }
            }
        }
    }
    found.sort();
    found
}

fn name(shot: &Shot<'_>, cause: Cause) -> String {
    let kind = |station: Station| format!("{station:?}").replace(|c: char| !c.is_alphabetic(), " ");
    let kind = |station| kind(station).split(' ').next().unwrap().to_owned();
    match cause {
        Cause::Leg(leg) => {
            format!(
                "{} ({} to {})",
                shot.session.world().shared.label(leg.msg),
                kind(leg.from),
                kind(leg.to)
            )
        }
        Cause::Decision(decision) => format!("{:?}", decision.kind),
        Cause::Wait => String::new(),
    }
}

/// Returns the wires on which an animation may travel. Between tiles, a delivery and a send need one
/// of the resting picture. Elsewhere, a wire may appear for the journey.
fn wires(shot: &Shot<'_>, animation: &Animation) -> Vec<BezPath> {
    let picture = &shot.drawing.picture;
    let mut items: Vec<Item> = picture.items.clone();

    let needs_resting_wire = match animation.cause {
        Cause::Leg(leg) if picture.metrics.detail == Detail::Tiles => match (leg.from, leg.to) {
            (Station::Queue { queue, .. }, Station::Consumer { client, .. }) => {
                let own = shot.drawing.scene.consumers.iter().filter(|one| one.id == Some(client));
                own.flat_map(|one| &one.tasks).any(|task| task.sources.contains(&queue))
            }
            // A message that others have passed returns to the wire first.
            (Station::Routing(_), Station::Queue { .. }) => {
                let is_aside = shot
                    .last
                    .scene
                    .sending
                    .iter()
                    .any(|one| one.chip.name.msg == leg.msg && one.is_passed);
                !picture.metrics.is_vertical && !is_aside
            }
            _ => false,
        },
        _ => false,
    };
    if !needs_resting_wire {
        for other in shot.drawing.animations.iter().filter(|other| !other.travels()) {
            let sprite = other.sprites(0.5, false).0;
            items.extend(sprite.items.iter().filter(|_| sprite.at == (0.0, 0.0)).cloned());
        }
    }

    let paths = items.iter().filter_map(|item| match &item.shape {
        Shape::Path(class, data) if class.starts_with("wire") => BezPath::from_svg(data).ok(),
        _ => None,
    });
    paths.collect()
}

fn is_on(wire: &BezPath, point: Point) -> bool {
    let mut lines = BezPath::new();
    kurbo::flatten(wire, 0.1, |element| lines.push(element));
    kurbo::segments(lines)
        .any(|line| line.nearest(point.into(), 0.1).distance_sq <= TOLERANCE * TOLERANCE)
}

/// Whether a point is inside a node, where wires end.
fn is_in_node(shot: &Shot<'_>, (x, y): Point) -> bool {
    let picture = &shot.drawing.picture;
    let place = Rect { x, y, w: 0.0, h: 0.0 }.grown(TOLERANCE);

    picture.anchors().any(|(anchor, rect)| match anchor {
        Anchor::Zone(_) => false,
        Anchor::Arrow => rect.centred(2.0 * ARROW, 2.0 * ARROW).overlap(&place) > 0.0,
        Anchor::Open | Anchor::LockText(..) | Anchor::RoutingCell(_) => rect.overlap(&place) > 0.0,
        _ => anchor.is_node() && rect.overlap(&place) > 0.0,
    })
}
