//! Travelling tokens: one for each leg of the wave in progress.
//!
//! Yew creates them when a wave starts. Their positions are written in each animation frame.

use lockstep_sim::world::subject::Subject;
use lockstep_view::itinerary::{Leg, Station};
use web_sys::Element;
use yew::prelude::*;

use crate::diagram::geometry::{along, Point, Rect};
use crate::diagram::svg::{num, subject_id, translate};
use crate::platform::media::prefers_reduced_motion;
use crate::platform::paint::use_painter;
use crate::state::frame::Frame;
use crate::ui::draw::Draw;
use crate::ui::token::{radius, shape_lettered, Lettering, Look, TokenState};

/// Space between a token and the ring that replaces its motion.
const RING_GAP: f64 = 4.0;
/// The scale of a token while it passes another.
const PASSING_SCALE: f64 = 0.55;

/// A token on its way.
#[derive(Clone)]
pub(crate) struct Traveller {
    pub leg: Leg,
    /// At least one point.
    pub path: Vec<Point>,
    pub look: Look,
    pub lettering: Option<Lettering>,
    /// The part of the wave for which it stays at its start.
    pub rest: f64,
    /// The centres of the resting tokens that it passes.
    pub passed: Vec<Point>,
}

/// Returns the scale of a token at a point. At its full size on top of another, it would seem to have
/// taken that one's place.
fn scale_at((x, y): Point, (w, h): (f64, f64), passed: &[Point]) -> f64 {
    let distance =
        |(other_x, other_y): &Point| ((x - other_x).abs() / w).max((y - other_y).abs() / h);
    let nearest = passed.iter().map(distance).fold(1.0, f64::min);

    // Two tokens touch at this scale.
    (2.0 * nearest - 1.0).max(PASSING_SCALE)
}

/// Renders tokens and moves them along their paths as the trail advances.
#[hook]
pub(crate) fn use_travellers(frame: &Frame, travellers: Vec<Traveller>) -> Html {
    let is_reduced = !travellers.is_empty() && prefers_reduced_motion();
    // The last written position of each token, which outlives a render within the same wave.
    let positions = use_mut_ref(Vec::<(u64, Written)>::new);
    let known = positions.take();
    let mut moving = Vec::new();
    let tokens: Vec<Html> = travellers
        .into_iter()
        .map(|Traveller { leg, path, look, lettering, rest, passed }| {
            let node = NodeRef::default();
            let (x, y) = path[0];
            let corner = (-look.size.0 / 2.0, -look.size.1 / 2.0);
            let mut draw = Draw::new();
            if is_reduced {
                let rect = Rect { x: corner.0, y: corner.1, w: look.size.0, h: look.size.1 };
                draw.rect("ring", "ring", rect.grown(RING_GAP), radius(rect.h) + RING_GAP);
            }
            shape_lettered(&mut draw, &look, corner, lettering.as_ref());
            // The messages of one pull share a fact.
            let key = u64::from(leg.fact) << 32 | u64::from(leg.msg.0);
            let written = known.iter().find(|(own, _)| *own == key);
            positions.borrow_mut().push(written.copied().unwrap_or((key, Written::at((x, y)))));
            moving.push((leg, node.clone(), path, rest, look.size, passed));
            html! {
                <g {key} ref={node} class="traveller" transform={translate(x, y)}
                    data-subject={subject_id(Subject::Message(leg.msg))}>{ draw.finish() }</g>
            }
        })
        .collect();
    let (painter, handle) = (use_painter(), frame.core.clone());
    use_effect(move || {
        let painting = (!moving.is_empty()).then(|| {
            painter.add(move |_| {
                for ((leg, node, path, rest, size, passed), (_, written)) in
                    moving.iter().zip(&mut *positions.borrow_mut())
                {
                    let Some(progress) = handle.read().trail().progress_of(leg) else { break };
                    // With reduced motion a token is highlighted at one station, then at the next.
                    let share = if is_reduced {
                        (progress + 0.2).round()
                    } else {
                        ease((progress - rest).max(0.0) / (1.0 - rest))
                    };
                    if let Some(element) = node.cast::<Element>() {
                        let (point, _) = along(path, share);
                        written.update(&element, point, scale_at(point, *size, passed));
                    }
                }
                false
            })
        });
        move || drop(painting)
    });
    html! { <g class="travellers">{ for tokens }</g> }
}

/// A token keeps the look of the state that it leaves, unless it carries a result.
pub(crate) fn travelling_state(leg: &Leg) -> TokenState {
    match (leg.from, leg.to) {
        (_, Station::Acked { .. }) => TokenState::Acknowledged,
        (Station::Producer(_) | Station::Routing(_), _) => TokenState::Initialised,
        (Station::Delay(_) | Station::Half(_), _) => TokenState::Scheduled,
        (Station::Consumer { .. }, _) => TokenState::InFlight(None),
        _ => TokenState::Ready,
    }
}

/// Starts and ends slowly, so that the eye sees both stations.
fn ease(t: f64) -> f64 {
    t * t * (3.0 - 2.0 * t)
}

/// The last written position of an element, in hundredths of a pixel.
#[derive(Clone, Copy, PartialEq)]
struct Written(i64, i64);

impl Written {
    fn at((x, y): Point) -> Self {
        Self((x * 100.0).round() as i64, (y * 100.0).round() as i64)
    }

    /// Moves the element, unless it is already there.
    fn update(&mut self, element: &Element, to: Point, scale: f64) {
        if *self != Self::at(to) {
            *self = Self::at(to);
            let mut transform = translate(to.0, to.1);
            if scale < 1.0 {
                transform += &format!(" scale({})", num(scale));
            }

            // Fails only for an invalid attribute name.
            let _ = element.set_attribute("transform", &transform);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_is_smaller_only_where_it_would_cover_another() {
        let scale = |point| scale_at(point, (40.0, 32.0), &[(100.0, 100.0)]);

        assert_eq!([scale((60.0, 100.0)), scale((100.0, 132.0))], [1.0, 1.0]);
        assert_eq!([scale((65.0, 100.0)), scale((100.0, 81.0))], [0.75, PASSING_SCALE]);
    }
}
