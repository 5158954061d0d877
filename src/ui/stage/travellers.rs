//! Travelling tokens: one for each leg of the wave in progress.
//!
//! Yew creates them when a wave starts. Their positions are written in each animation frame.

use std::rc::Rc;

use lockstep_sim::world::subject::Subject;
use lockstep_view::itinerary::{Leg, Station};
use lockstep_view::stage::hue;
use web_sys::Element;
use yew::prelude::*;

use super::lane::ring;
use super::layout::{Layout, TOKEN_W};
use super::leg_path::leg_path;
use super::route::{along, Point};
use super::slide::Written;
use super::svg::{subject_id, translate};
use super::with_routes;
use crate::platform::media::prefers_reduced_motion;
use crate::platform::paint::use_painter;
use crate::state::frame::Frame;
use crate::state::run::RunData;
use crate::ui::draw::Draw;
use crate::ui::token::{shape_lettered, Hue, Lettering, Look, TokenState};

/// Properties of [`Travellers`].
#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The frame on the stage.
    pub frame: Rc<Frame>,
    /// Its layout.
    pub layout: Rc<Layout>,
    /// The point at which the commit log appends, if it is open.
    pub commit_log: Option<Point>,
}

/// A token on its way.
#[derive(Clone)]
pub(crate) struct Traveller {
    pub leg: Leg,
    /// At least one point.
    pub path: Vec<Point>,
    pub look: Look,
    pub lettering: Option<Lettering>,
    /// Whether it belongs to a consumer group that is not shown.
    pub is_faded: bool,
    /// The part of the wave for which it stays at its start.
    pub rest: f64,
}

/// The tokens that are between two stations of the workbench's stage.
#[component]
pub fn Travellers(Props { frame, layout, commit_log }: &Props) -> Html {
    let run = frame.core.read();
    let shown = frame.stage.group.as_ref().map(|group| group.index);
    let traveller = |(leg, path): (Leg, Vec<Point>)| {
        let is_faded = leg.group.is_some_and(|group| Some(group.index()) != shown);
        Traveller {
            leg,
            path,
            look: look(&run, &leg, layout),
            lettering: None,
            is_faded,
            rest: 0.0,
        }
    };
    let travellers = paths(&run, frame, layout, *commit_log).into_iter().map(traveller).collect();
    use_travellers(frame, travellers)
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
        .map(|Traveller { leg, path, look, lettering, is_faded, rest }| {
            let node = NodeRef::default();
            let (x, y) = path[0];
            let corner = (-look.size.0 / 2.0, -look.size.1 / 2.0);
            let mut draw = Draw::new();
            if is_reduced {
                ring(&mut draw, corner, look.size, 4.0);
            }
            shape_lettered(&mut draw, &look, corner, lettering.as_ref());
            let class = classes!("traveller", is_faded.then_some("is-other-group"));
            // The messages of one pull share a fact.
            let key = u64::from(leg.fact) << 32 | u64::from(leg.msg.0);
            let written = known.iter().find(|(own, _)| *own == key);
            positions.borrow_mut().push(written.copied().unwrap_or((key, Written::at((x, y)))));
            moving.push((node.clone(), path, rest));
            html! {
                <g {key} ref={node} {class} transform={translate(x, y)}
                    data-subject={subject_id(Subject::Message(leg.msg))}>{ draw.finish() }</g>
            }
        })
        .collect();
    let (painter, handle) = (use_painter(), frame.core.clone());
    use_effect(move || {
        let painting = (!moving.is_empty()).then(|| {
            painter.add(move |_| {
                let Some(progress) = handle.read().trail().travel().map(|t| t.progress) else {
                    return false;
                };
                for ((node, path, rest), (_, written)) in
                    moving.iter().zip(&mut *positions.borrow_mut())
                {
                    // With reduced motion a token is highlighted at one station, then at the next.
                    let share = if is_reduced {
                        (progress + 0.2).round()
                    } else {
                        ease((progress - rest).max(0.0) / (1.0 - rest))
                    };
                    if let Some(element) = node.cast::<Element>() {
                        written.renew(&element, Some(along(path, share).0));
                    }
                }
                false
            })
        });
        move || drop(painting)
    });
    html! { <g class="travellers">{ for tokens }</g> }
}

/// Returns the legs in progress whose stations are both drawn, each with its path.
fn paths(
    run: &RunData,
    frame: &Frame,
    layout: &Layout,
    log: Option<Point>,
) -> Vec<(Leg, Vec<Point>)> {
    let (Some(travel), Some((before, after))) = (run.trail().travel(), run.wave_views()) else {
        return Vec::new();
    };
    let after_layout =
        Layout::zoomed(after, f64::from(frame.size.0), f64::from(frame.size.1), layout.zoom);
    let after_layout = super::pool::with_room(after_layout, frame);
    with_routes(before, layout, |before| {
        with_routes(after, &after_layout, |after| {
            let paths =
                travel.wave.legs.iter().map(|leg| (*leg, leg_path(leg, before, after, log)));
            paths.filter(|(_, path)| !path.is_empty()).collect()
        })
    })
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

fn look(run: &RunData, leg: &Leg, layout: &Layout) -> Look {
    let shared = &run.session.world().shared;
    Look {
        label: shared.label(leg.msg).to_string().into(),
        hue: Hue(hue(&shared.names, shared.message(leg.msg).series)),
        state: travelling_state(leg),
        size: (TOKEN_W, layout.style.token_h),
        again: false,
    }
}

/// Starts and ends slowly, so that the eye sees both stations.
fn ease(t: f64) -> f64 {
    t * t * (3.0 - 2.0 * t)
}
