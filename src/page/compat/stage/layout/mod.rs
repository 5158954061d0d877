//! Stage layout in CSS pixels, computed from the stage size and the number of elements, so that a
//! view can be drawn at any width.

mod lower;
mod phone;
mod plan;
mod side;
mod strips;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use lockstep_view::stage::StageView;
use lower::Lower;
use plan::{ports, producers, Plan};
pub use side::{GrpcCard, OtherGroup, Side, WAITING_PITCH};
pub use strips::{StripColumn, FIRST_STRIP_Y};

pub use crate::diagram::geometry::Rect;

/// Level of detail at which lanes are drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Density {
    /// 72 px high, with offset labels; up to five lanes, or more on a tall stage.
    Full,
    /// 44 px high; up to twelve lanes.
    Compact,
    /// One heat-map strip per queue.
    Strips,
    /// Full width, with the lock in the lane header.
    Phone,
}

/// Distance from one slot to the next.
pub const SLOT_PITCH: f64 = 42.0;
/// Width of a token in a lane.
pub const TOKEN_W: f64 = 36.0;
/// Horizontal margin of the stage.
pub const GUTTER: f64 = 20.0;
/// Height of a collapsed topic.
const FOLD_H: f64 = 26.0;

/// Height of the heading of the routing list below the lanes.
pub const ROUTING_HEAD_H: f64 = 24.0;
/// Row spacing of the routing list.
pub const ROUTING_PITCH: f64 = 34.0;

/// Width reserved for the lag at the right end of a compact lane. A narrow stage shows lag only in
/// the timeline.
pub const LAG_PX: f64 = 58.0;

/// Inner dimensions of a lane.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LaneStyle {
    /// Height.
    pub h: f64,
    /// Distance to the next lane's top.
    pub pitch: f64,
    /// Left edge of the first slot.
    pub slot_x: f64,
    /// Upper edge of the slots.
    pub slot_y: f64,
    /// Height of a token.
    pub token_h: f64,
    /// Y coordinate of the write rail.
    pub write_y: f64,
    /// Y coordinate of the read rail.
    pub read_y: f64,
    /// Corner radius of the frame.
    pub radius: f64,
    /// Width reserved for the lag at the right end; 0 if it is shown elsewhere.
    pub lag_w: f64,
}

const FULL: LaneStyle = LaneStyle {
    h: 72.0,
    pitch: 80.0,
    slot_x: 56.0,
    slot_y: 13.0,
    token_h: 30.0,
    write_y: 7.0,
    read_y: 51.0,
    radius: 10.0,
    lag_w: 0.0,
};
const COMPACT: LaneStyle = LaneStyle {
    h: 44.0,
    pitch: 50.0,
    slot_x: 48.0,
    slot_y: 9.0,
    token_h: 24.0,
    write_y: 5.0,
    read_y: 37.0,
    radius: 8.0,
    lag_w: LAG_PX,
};
const PHONE: LaneStyle = LaneStyle {
    h: 94.0,
    pitch: 102.0,
    slot_x: 12.0,
    slot_y: 33.0,
    token_h: 30.0,
    write_y: 28.0,
    read_y: 71.0,
    radius: 10.0,
    lag_w: 0.0,
};

/// Positions of all stage elements.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    /// Level of detail of the lanes.
    pub density: Density,
    /// Scale factor from drawing coordinates to CSS pixels.
    pub zoom: f64,
    /// Width of the drawing.
    pub width: f64,
    /// Height of the drawing; the stage scrolls if this exceeds its own height.
    pub height: f64,
    /// Inner dimensions of the lanes.
    pub style: LaneStyle,
    /// Lanes.
    pub lanes: Vec<Rect>,
    /// Producers.
    pub producers: Vec<Rect>,
    /// False if producer cards show only their name and next message.
    pub wide_producers: bool,
    /// Top-left corners of the ports (one per message group and route).
    pub ports: Vec<(f64, f64)>,
    /// Whether ports show their key and hash.
    pub port_texts: bool,
    /// X coordinate at which the wires from ports to lanes start.
    pub port_exit: f64,
    /// X coordinate of the centre of the lock gates.
    pub gate_x: f64,
    /// The consumer column.
    pub cards: Rect,
    /// Elements of the consumer column that do not belong to a lane.
    pub side: Side,
    /// Positions of the broker names, if there are several brokers.
    pub broker_names: Vec<(f64, f64)>,
    /// The proxy bars on the producer side and on the consumer side.
    pub proxies: [Option<Rect>; 2],
    /// The message group routing list below the lanes (phone and narrow layouts).
    pub routing: Option<Rect>,
    /// The producer list below the lanes (phone and narrow layouts).
    pub senders: Option<Rect>,
    /// Collapsed topics.
    pub folded: Vec<Rect>,
    /// Half messages.
    pub halves: Option<Rect>,
    /// The delay shelf, whose bottom edge is the axis; `None` if it does not fit.
    pub shelf: Option<Rect>,
    /// Baseline of the one-line summary that replaces a shelf that does not fit.
    pub shelf_line: Option<f64>,
    /// Whether consumers have rows without cards and producers are omitted.
    pub narrow: bool,
    /// The dead-letter tray.
    pub tray: Option<Rect>,
    /// Strip columns, for [`Density::Strips`].
    pub strips: Vec<StripColumn>,
}

/// Height of a broker name row, shown if there are several brokers.
const BROKER_H: f64 = 22.0;
/// Width of a proxy bar.
const PROXY_W: f64 = 12.0;
/// Height of the headings above the lanes.
const TOP: f64 = 42.0;
/// Maximum number of lanes drawn in full detail, unless the shelf also fits.
const MAX_FULL: usize = 5;
/// Maximum number of queues drawn as lanes; more are drawn as strips.
pub const MAX_LANES: usize = 12;
/// Below this width producers are left out and message groups are letters.
const NARROW_WIDTH: f64 = 840.0;
/// Below this width the stage is drawn for a phone.
pub const PHONE_WIDTH: f64 = 600.0;

impl Layout {
    /// Lays out a view in a stage of the given size.
    pub fn new(view: &StageView, width: f64, height: f64) -> Self {
        let names_h = Self::broker_names_h(view.brokers.len());
        Self::zoomed(view, width, height, zoom(view.lanes.len(), width, height - names_h))
    }

    /// Lays out a view with a given zoom factor.
    fn zoomed(view: &StageView, width: f64, height: f64, zoom: f64) -> Self {
        let names_h = Self::broker_names_h(view.brokers.len());
        let (width, height) = ((width / zoom).floor(), (height / zoom).floor());
        let density = density(view.lanes.len(), width, height - names_h);
        let layout = match density {
            Density::Phone => phone::layout(view, width),
            Density::Strips => strips::layout(view, width, height),
            _ => desktop(view, width, height, density),
        };
        Self { zoom, ..layout }
    }

    /// Returns the total height of the broker name rows.
    pub fn broker_names_h(brokers: usize) -> f64 {
        if brokers > 1 {
            BROKER_H * brokers as f64
        } else {
            0.0
        }
    }

    /// Returns the x coordinate, left of the lanes, of the path on which due messages return to a
    /// queue.
    pub fn put_back_x(&self) -> f64 {
        let lane_x = self.lanes.first().map_or(0.0, |lane| lane.x);
        self.proxies[0].map_or(lane_x - 16.0, |bar| bar.x - 7.0)
    }

    /// Returns the number of slots that fit in a lane, including the next write position. With
    /// strips, this applies to the expanded lane.
    pub fn columns(width: f64, height: f64, lanes: usize) -> usize {
        let zoom = zoom(lanes, width, height);
        let (width, height) = ((width / zoom).floor(), (height / zoom).floor());
        let (room, style) = match density(lanes, width, height) {
            Density::Phone => (width - 24.0, PHONE),
            Density::Strips => (strips::opened_w(lanes, width) - 4.0, FULL),
            density => {
                let plan = Plan::of(width, lanes);
                let style = style_of(density, plan.narrow);
                (plan.lane_right - plan.lane_x - style.lag_w, style)
            }
        };
        // Minimum: two records before the consumer offset, the head, the pill (two) and the last.
        ((room - style.slot_x + 6.0) / SLOT_PITCH).max(6.0) as usize
    }

    /// Returns the left edge of a slot, relative to its lane. `column` counts from the window's
    /// first record. `gap` holds the number of records before the gap and the slot's position
    /// relative to the last record, which is used for slots after the gap.
    pub fn column_x(slot_x: f64, column: i64, gap: Option<(i64, i64)>) -> f64 {
        let column = match gap {
            // The gap takes two columns.
            Some((shown, behind)) if column >= shown => shown + 2 + behind.max(0),
            _ => column.max(0),
        };
        slot_x + SLOT_PITCH * column as f64
    }
}

/// Unzoomed width that zooming must preserve for one queue, for two, and for more. Few queues leave
/// most of the stage empty; more need a dozen slots.
const ZOOM_FROM_W: [f64; 3] = [920.0, 1_064.0, 1_190.0];
/// Height below the lanes that zooming must preserve for the delay levels.
const ZOOM_FROM_H: f64 = 180.0;
/// Maximum zoom factor.
const MAX_ZOOM: f64 = 1.35;

/// Returns the zoom factor that keeps a stage with few queues from leaving a large screen half
/// empty.
fn zoom(lanes: usize, width: f64, height: f64) -> f64 {
    if lanes == 0 || lanes > MAX_FULL {
        return 1.0;
    }
    let whole = TOP + FULL.pitch * lanes as f64 + ZOOM_FROM_H;
    let least_w = ZOOM_FROM_W[lanes.min(3) - 1];
    let room = (width / least_w).min(height / whole);
    // Quantize, so that dragging a splitter does not redraw everything for each pixel.
    ((room * 20.0).floor() / 20.0).clamp(1.0, MAX_ZOOM)
}

fn density(lanes: usize, width: f64, height: f64) -> Density {
    // Content below the lanes may scroll out of view; the lanes themselves should not.
    let fit = ((height - TOP + 8.0) / FULL.pitch) as usize;
    let with_shelf = ((height - TOP - 180.0) / FULL.pitch) as usize;
    if lanes > MAX_LANES {
        Density::Strips
    } else if width < PHONE_WIDTH {
        Density::Phone
    } else if lanes <= with_shelf.max(fit.min(MAX_FULL)) {
        Density::Full
    } else {
        Density::Compact
    }
}

fn style_of(density: Density, narrow: bool) -> LaneStyle {
    match density {
        Density::Compact if narrow => LaneStyle { lag_w: 0.0, ..COMPACT },
        Density::Compact => COMPACT,
        _ => FULL,
    }
}

fn desktop(view: &StageView, width: f64, height: f64, density: Density) -> Layout {
    let mut plan = Plan::of(width, view.lanes.len());
    let mut style = style_of(density, plan.narrow);
    if plan.narrow {
        plan.top += choice_h(view);
    }
    style.pitch -= pitch_reduction(view, height - plan.top, &style);
    let (lane_x, lane_w) = (plan.lane_x, plan.lane_right - plan.lane_x);
    let (ys, broker_names) = lane_ys(view, (lane_x, plan.top), |_| style.pitch);
    let lane = |y: f64| Rect { x: lane_x, y, w: lane_w, h: style.h };
    let lanes: Vec<Rect> = ys.into_iter().map(lane).collect();
    let lanes_end = lanes.last().map_or(plan.top + 72.0, Rect::bottom);
    let (routing, senders) = lists(view, &plan, lanes_end, height);
    let lists_end = senders.or(routing).map_or(lanes_end, |list| list.bottom());
    let fold = |i: usize| {
        let y = lists_end + 8.0 + (FOLD_H + 4.0) * i as f64;
        Rect { x: lane_x, y, w: lane_w, h: FOLD_H }
    };
    let folded: Vec<Rect> = (0..view.folded.len()).map(fold).collect();
    let halves = (view.halves > 0).then(|| fold(folded.len()));
    let below = halves.or(folded.last().copied()).map_or(lists_end + 8.0, |r| r.bottom());
    let side = Side::of(view, &plan, height, lanes_end);
    let proxies = proxies(view, &plan, lanes_end, side.cards_end);
    let ports = ports(view, &lanes, &plan);
    let producers = producers(view, &ports, &plan, lanes_end);
    let producers_end = producers.last().map_or(0.0, |r| r.bottom() + 8.0);
    // The shelf begins below the producers.
    let below = below.max(producers_end);
    let lower = Lower::of(view, &plan, height, (lanes_end.max(side.end), below));
    Layout {
        density,
        zoom: 1.0,
        width,
        height: lower.end.max(producers_end).max(height),
        style,
        producers,
        wide_producers: plan.producer_w > 100.0,
        ports,
        port_texts: plan.port_texts,
        port_exit: plan.port_exit,
        gate_x: plan.gate_x,
        cards: Rect { x: plan.card_x, y: plan.top, w: plan.card_w, h: lanes_end - plan.top },
        side,
        broker_names,
        proxies,
        lanes,
        routing,
        senders,
        folded,
        halves,
        shelf: lower.shelf,
        shelf_line: lower.shelf_line,
        narrow: plan.narrow,
        tray: lower.tray,
        strips: Vec::new(),
    }
}

/// Positions the routing and producer lists below the lanes of a narrow stage, which has no columns
/// for them. They are left out if they would make the stage scroll or displace the delay levels.
fn lists(
    view: &StageView,
    plan: &Plan,
    lanes_end: f64,
    height: f64,
) -> (Option<Rect>, Option<Rect>) {
    if !plan.narrow || !view.shelf.levels.is_empty() {
        return (None, None);
    }
    let mut end = lanes_end + 8.0;
    let mut list = |entries: usize| {
        let (x, y, h) = (plan.port_x, end + 4.0, list_h(entries)?);
        end = y + h;
        Some(Rect { x, y, w: plan.lane_right - x, h })
    };
    let lists = (list(view.ports.len()), list(view.producers.len()));
    let bands = view.folded.len() + usize::from(view.halves > 0);
    if end + 8.0 + (FOLD_H + 4.0) * bands as f64 <= height {
        lists
    } else {
        (None, None)
    }
}

/// Returns the height of a two-column list with a heading; `None` if it is empty.
fn list_h(entries: usize) -> Option<f64> {
    (entries > 0).then(|| ROUTING_HEAD_H + ROUTING_PITCH * entries.div_ceil(2) as f64)
}

/// Returns the reduction in lane spacing that keeps the collapsed topics and the dead-letter tray
/// in view.
fn pitch_reduction(view: &StageView, height: f64, style: &LaneStyle) -> f64 {
    let lanes = view.lanes.len().max(1) as f64;
    let bands = view.folded.len() + usize::from(view.halves > 0);
    let below = (8.0 + (FOLD_H + 4.0) * bands as f64).max(lower::TRAY_H + 16.0);
    let whole = Layout::broker_names_h(view.brokers.len()) + lanes * style.pitch + below;
    let most = style.pitch - style.h - 3.0;
    let need = ((whole - 8.0 - height) / (lanes - 1.0).max(1.0)).ceil();
    if (0.0..=most).contains(&need) {
        need
    } else {
        0.0
    }
}

/// Returns the top edges of lanes stacked from `top`, and the positions of the broker names between
/// them if there are several brokers.
fn lane_ys(
    view: &StageView,
    (x, top): (f64, f64),
    pitch: impl Fn(usize) -> f64,
) -> (Vec<f64>, Vec<(f64, f64)>) {
    let (mut ys, mut names, mut y) = (Vec::new(), Vec::new(), top);
    for lane in 0..view.lanes.len() {
        for _ in view.brokers.iter().filter(|b| b.first_lane == lane && view.brokers.len() > 1) {
            names.push((x, y + 13.0));
            y += BROKER_H;
        }
        ys.push(y);
        y += pitch(lane);
    }
    (ys, names)
}

/// Positions the proxy bars: between ports and lanes, and between gates and consumers.
fn proxies(view: &StageView, plan: &Plan, lanes_end: f64, cards_end: f64) -> [Option<Rect>; 2] {
    let bar = |x: f64, end: f64| Rect { x, y: plan.top, w: PROXY_W, h: end - plan.top };
    let sends = view.proxies.iter().any(|proxy| proxy.sends) && !plan.narrow;
    let receives = view.proxies.iter().any(|proxy| proxy.receives);
    let left = sends.then(|| bar(plan.lane_x - 17.0, lanes_end));
    let before = if plan.narrow { 3.0 } else { 16.0 };
    let right = receives.then(|| bar(plan.card_x - before, lanes_end.max(cards_end)));
    [left, right]
}

/// Returns the height of the group selector, for layouts without a heading to put it in.
fn choice_h(view: &StageView) -> f64 {
    if view.other_groups.is_empty() {
        0.0
    } else {
        30.0
    }
}
