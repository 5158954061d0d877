//! Aggregate flow on the wires: moving dashes whose width grows with the traffic.

use lockstep_view::stage::StageView;
use yew::prelude::*;

use super::layout::{Density, Layout};
use super::svg::{num, Path};
use crate::state::flow::Flow;

/// Speed of the dashes in pixels per real ms, and their period in the style sheet.
const SPEED: f64 = 0.09;
const PERIOD: f64 = 16.0;

/// Draws the recent traffic into and out of each lane.
pub fn flow_wires(flow: &Flow, view: &StageView, layout: &Layout) -> Html {
    let lanes = view.lanes.iter().zip(&layout.lanes).enumerate();
    let lanes = lanes.filter(|_| !flow.is_empty() && layout.density != Density::Strips);
    let wires = lanes.flat_map(|(index, (lane, rect))| {
        let traffic = flow.of(lane.queue);
        let (write_y, read_y) = (rect.y + layout.style.write_y, rect.y + layout.style.read_y);
        let from_x = layout.port_exit.min(rect.x);
        let stored = Path::at(from_x, write_y).h(rect.right() - layout.style.radius);
        let delivered =
            Path::at(rect.x + layout.style.slot_x, read_y).h(layout.cards.x.max(rect.right()));
        [(2 * index, traffic.stored, stored), (2 * index + 1, traffic.delivered, delivered)]
    });
    let wires = wires.filter(|(_, count, _)| *count > 0.0).map(|(key, count, path)| {
        // Whole pixels, so that the attribute rarely changes.
        let width = (2.0 + count.max(1.0).log2() / 2.0).min(6.0).round();
        html! { <path {key} d={path.done()} stroke-width={num(width)} /> }
    });
    let offset = -(flow.age_ms() * SPEED % PERIOD);
    html! { <g key="flow" class="flow" stroke-dashoffset={num(offset)}>{ for wires }</g> }
}
