//! Wiring for round-robin ports, whose target queue is unknown until the send. Their wires join a
//! vertical bus that connects to every lane.

use lockstep_view::stage::{PortView, Rule, StageView, TokenLocation};

use super::layout::{Layout, Rect};
use super::producer::PORT;
use super::svg::{wire, Path};
use crate::ui::draw::Draw;

/// Distance from the bus to the lanes, or to the proxy bar.
const BEFORE_LANES: f64 = 12.0;
const BEFORE_BAR: f64 = 6.0;
/// Margin between a wire and the ends of the proxy bar.
const END: f64 = 8.0;

/// Whether the messages of a port may go to any lane.
pub fn is_any(port: &PortView) -> bool {
    port.lane.is_none() && port.rule == Rule::RoundRobin
}

/// Whether a port sends to any lane without going through a proxy.
pub fn is_direct(port: &PortView) -> bool {
    is_any(port) && !port.proxied
}

/// Draws the wires of round-robin ports. `starts` holds each port's index and wire start.
pub fn wires(
    draw: &mut Draw,
    (view, layout): (&StageView, &Layout),
    starts: &[(usize, (f64, f64))],
) {
    for &(index, start) in starts {
        let Some(port) = view.ports.get(index).filter(|port| is_any(port)) else { continue };
        let bar = layout.proxies[0].filter(|_| port.proxied);
        let way = match bar {
            Some(bar) => into_bar(start, &bar),
            None => onto_line(start, layout),
        };
        let Some(way) = way else { continue };
        let mut inner = Draw::new();
        inner.path("line", "", way);
        // The target lane of an in-flight message is known.
        for lane in under_way(view, index).filter(|_| bar.is_none()) {
            if let Some(to) = to_lane(start, layout, lane) {
                let mut way = Draw::new();
                way.path("line", "", to);
                inner.group(format!("to{lane}"), "", (0.0, 0.0), way);
            }
        }
        let class = if port.lit { "wire is-lit" } else { "wire" };
        draw.group(format!("any{index}"), class, (0.0, 0.0), inner);
    }
}

/// Draws the bus, if a port uses it, and the wires of producers without ports.
pub fn before_lanes(draw: &mut Draw, view: &StageView, layout: &Layout) {
    let direct = view.ports.iter().zip(&layout.ports).filter(|(port, _)| is_direct(port));
    let mut ys: Vec<f64> = direct.map(|(_, (_, y))| y + PORT.1 / 2.0).collect();
    let mut ways = String::new();
    for (producer, rect) in view.producers.iter().zip(&layout.producers).filter(|(p, _)| p.portless)
    {
        let mut start = (rect.right(), rect.middle());
        if let Some(free) = between_ports(layout, start.1) {
            ways.push_str(&wire(start, free));
            start = (layout.port_exit, free.1);
            ways.push_str(&Path::at(free.0, free.1).h(start.0).done());
        }
        match layout.proxies[0].filter(|_| producer.grpc) {
            Some(bar) => ways.extend(into_bar(start, &bar)),
            None => {
                ways.extend(onto_line(start, layout));
                ys.push(start.1);
            }
        }
    }
    ways.extend(line(layout, &ys));
    if !ways.is_empty() {
        let mut inner = Draw::new();
        inner.path("line", "", ways);
        draw.group("bus", "wire", (0.0, 0.0), inner);
    }
}

/// Returns the first gap between ports at or below `y`, or `None` if there are no ports.
fn between_ports(layout: &Layout, y: f64) -> Option<(f64, f64)> {
    let below = |y: f64, &(_, top): &(f64, f64)| {
        let taken = top - END..top + PORT.1 + END;
        if taken.contains(&y) {
            taken.end
        } else {
            y
        }
    };
    Some((layout.ports.first()?.0, layout.ports.iter().fold(y, below)))
}

/// Returns the target lanes of a port's in-flight messages.
fn under_way(view: &StageView, index: usize) -> impl Iterator<Item = usize> + '_ {
    view.tokens.iter().filter_map(move |token| match token.place {
        TokenLocation::Wire { port, lane, .. } if port == Some(index) => lane,
        _ => None,
    })
}

/// Returns a wire that ends at the proxy bar, because the proxy selects the queue.
fn into_bar(start: (f64, f64), bar: &Rect) -> Option<String> {
    let y = start.1.clamp(bar.y + END, bar.bottom() - END);
    Some(wire(start, (bar.x, y)))
}

/// Returns the x coordinate of the bus.
fn line_x(layout: &Layout) -> Option<f64> {
    let lane = layout.lanes.first()?;
    Some(layout.proxies[0].map_or(lane.x - BEFORE_LANES, |bar| bar.x - BEFORE_BAR))
}

/// Returns a wire to the bus, or directly to the lane if there is only one.
fn onto_line(start: (f64, f64), layout: &Layout) -> Option<String> {
    match layout.lanes.as_slice() {
        [lane] => Some(wire(start, (lane.x, lane.y + layout.style.write_y))),
        _ => Some(Path::at(start.0, start.1).h(line_x(layout)?).done()),
    }
}

/// Returns the path from a port along the bus to a lane.
fn to_lane(start: (f64, f64), layout: &Layout, lane: usize) -> Option<String> {
    let rect = layout.lanes.get(lane).filter(|_| layout.lanes.len() > 1)?;
    let y = rect.y + layout.style.write_y;
    Some(Path::at(start.0, start.1).h(line_x(layout)?).v(y).h(rect.x).done())
}

/// Returns the bus path, spanning all lanes and connected ports, with a branch into each lane.
fn line(layout: &Layout, ports: &[f64]) -> Option<String> {
    let ends: Vec<(f64, f64)> =
        layout.lanes.iter().map(|lane| (lane.x, lane.y + layout.style.write_y)).collect();
    if ports.is_empty() || ends.len() < 2 {
        return None;
    }
    let x = line_x(layout)?;
    let ys = || ports.iter().copied().chain(ends.iter().map(|(_, y)| *y));
    let (top, bottom) = (ys().fold(f64::MAX, f64::min), ys().fold(f64::MIN, f64::max));
    let stem = Path::at(x, top).v(bottom);
    Some(ends.iter().fold(stem, |path, &(lane_x, y)| path.m(x, y).h(lane_x)).done())
}
