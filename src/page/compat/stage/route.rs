//! Token positions and the paths between them. Paths follow the rails and wires, so that no token
//! passes through a waiting message.

use lockstep_sim::base::ids::ClientId;
use lockstep_view::stage::{HoldState, HoldView, StageView, TokenLocation};

use super::layout::{Density, GrpcCard, Layout};
use crate::diagram::geometry::Rect;
pub use crate::diagram::geometry::{along, length, Point};

/// Number of in-flight messages that fit in a consumer's row; the rest are stacked under the last.
pub const IN_ROW: usize = 2;

/// Geometry of one view.
pub struct Routes<'a> {
    /// The view.
    pub view: &'a StageView,
    /// Its layout.
    pub layout: &'a Layout,
    /// Returns the rectangle of a consumer's row in a lane.
    pub row: &'a dyn Fn(usize, lockstep_sim::base::ids::ClientId) -> Option<Rect>,
    /// Left edge and width of each delay level.
    pub levels: &'a [(f64, f64)],
}

impl Routes<'_> {
    /// Returns the size of a token at a location.
    pub fn size(&self, place: &TokenLocation) -> (f64, f64) {
        match place {
            TokenLocation::Shelf { .. } => (36.0, 26.0),
            TokenLocation::Half { .. } => (22.0, 18.0),
            TokenLocation::Hold { .. } if self.layout.density == Density::Phone => {
                (36.0, self.layout.style.token_h)
            }
            TokenLocation::Hold { client, hold, .. } => match self.hold(*client, *hold) {
                Some((card, _)) if card.is_line() => (22.0, 18.0),
                _ => (36.0, 26.0),
            },
            TokenLocation::Tray { .. } => (36.0, 22.0),
            TokenLocation::Row { .. } if self.layout.density == Density::Phone => {
                (36.0, self.layout.style.token_h)
            }
            TokenLocation::Row { lane, client, .. } => {
                let h = (self.row)(*lane, *client).map_or(40.0, |r| r.h);
                (36.0, self.layout.style.token_h.min(h - 6.0).max(18.0))
            }
            _ => (36.0, self.layout.style.token_h),
        }
    }

    /// Returns the centre of a token at a location, or `None` if the location is not drawn.
    pub fn rest(&self, place: &TokenLocation) -> Option<Point> {
        let layout = self.layout;
        Some(match *place {
            TokenLocation::Wire { port, lane, nth } => self.on_wire(port, lane, nth)?,
            TokenLocation::Slot { lane, offset } => {
                let rect = layout.lanes.get(lane)?;
                let view = self.view.lanes.get(lane)?;
                if view.slots.is_empty() {
                    return None;
                }
                let gap = (view.hidden > 0).then(|| (view.shown(), offset - (view.max - 1)));
                let x = Layout::column_x(layout.style.slot_x, offset - view.first, gap);
                (rect.x + x + 18.0, rect.y + layout.style.slot_y + layout.style.token_h / 2.0)
            }
            TokenLocation::Row { lane, client, nth } => {
                if layout.density == Density::Phone {
                    let offset = self.view.lanes.get(lane)?.next + i64::from(nth);
                    return self.rest(&TokenLocation::Slot { lane, offset });
                }
                let rect = (self.row)(lane, client)?;
                let place = (nth as usize).min(IN_ROW - 1) as f64;
                (rect.x + 26.0 + 40.0 * place, rect.middle())
            }
            TokenLocation::Shelf { level, nth } => {
                let rect = layout.shelf?;
                let place = self.view.shelf.levels.iter().position(|l| l.level == level)?;
                let (x, w) = *self.levels.get(place)?;
                let pitch = ((w - 20.0) / 2.0).min(42.0);
                let left = x + (w - (w - 3.0).min(101.0)) / 2.0 + 8.0;
                (left + 18.0 + pitch * f64::from(nth), rect.bottom() - 22.0)
            }
            TokenLocation::Hold { client, hold, nth } => {
                self.in_hold(client, hold, nth as usize)?
            }
            TokenLocation::Half { nth } => {
                let rect = layout.halves?;
                (rect.right() - 20.0 - 26.0 * f64::from(nth), rect.middle())
            }
            TokenLocation::Tray { nth } => {
                let rect = layout.tray?;
                let (x, y) = super::tray_place(nth);
                (rect.x + x + 18.0, rect.y + y + 11.0)
            }
        })
    }

    /// Returns a gRPC consumer's card and the row of one of its holds.
    fn hold(&self, client: ClientId, hold: usize) -> Option<(&GrpcCard, Rect)> {
        let index = self.view.consumers.iter().position(|consumer| consumer.id == client)?;
        let card = self.layout.side.cards.get(index)?.as_ref()?;
        Some((card, *card.rows.get(hold)?))
    }

    /// Returns the position of a message in a hold. A batch is stacked behind its first message;
    /// messages that the application has received but not acknowledged are side by side.
    fn in_hold(&self, client: ClientId, hold: usize, nth: usize) -> Option<Point> {
        let consumer = self.view.consumers.iter().find(|consumer| consumer.id == client)?;
        let view = consumer.holds.get(hold)?;
        if self.layout.density == Density::Phone {
            let held = view.messages.get(nth)?;
            let (lane, offset) = (held.lane?, held.offset);
            let in_sight = self.view.lanes.get(lane)?.slots.iter().any(|s| s.offset == offset);
            return in_sight.then(|| self.rest(&TokenLocation::Slot { lane, offset }))?;
        }
        if nth >= PILE {
            return None;
        }
        let (card, rect) = self.hold(client, hold)?;
        if card.is_line() {
            return Some((rect.x + 9.0 + 2.0 * nth.min(2) as f64, rect.middle()));
        }
        let shown = hold_tokens(view, self.layout);
        match view.state {
            HoldState::InHand if nth >= shown => None,
            HoldState::InHand => Some((rect.x + 26.0 + 40.0 * nth as f64, rect.y + 17.0)),
            _ => Some((rect.x + 26.0 + 2.0 * nth.min(2) as f64, rect.y + 17.0)),
        }
    }

    /// Positions a message being sent at the midpoint of the wire from its port to its lane.
    fn on_wire(&self, port: Option<usize>, lane: Option<usize>, nth: u32) -> Option<Point> {
        let layout = self.layout;
        if layout.density == Density::Strips {
            return None;
        }
        let end = match lane.and_then(|l| layout.lanes.get(l)) {
            Some(rect) => (rect.x, rect.y + layout.style.write_y),
            // The queue is unknown until the proxy selects it.
            None => match (layout.folded.first(), layout.proxies[0]) {
                (Some(r), _) => (r.x, r.middle()),
                (None, Some(bar)) => (bar.x, port.and_then(|p| layout.ports.get(p))?.1 + 13.0),
                (None, None) => return None,
            },
        };
        if layout.density == Density::Phone {
            let rect = layout.lanes.get(lane?)?;
            let view = self.view.lanes.get(lane?)?;
            let slot =
                self.rest(&TokenLocation::Slot { lane: lane?, offset: view.max + i64::from(nth) })?;
            return Some((slot.0.min(rect.right() - 24.0), slot.1));
        }
        let start = port
            .and_then(|p| layout.ports.get(p))
            .map_or((layout.port_exit, end.1), |&(_, y)| (layout.port_exit, y + 13.0));
        // Place up to three below each other, so that overtaking is visible; stack the rest.
        let (apart, piled) = (nth.min(2), nth.saturating_sub(2).min(3));
        let down = (layout.style.token_h + 3.0) * f64::from(apart) + 2.0 * f64::from(piled);
        Some(((start.0 + end.0) / 2.0, (start.1 + end.1) / 2.0 + down))
    }

    /// Returns the path of a new token, from its producer through its port.
    #[deprecated = "unused by Lockstep"]
    pub fn entry(&self, producer: usize, port: Option<usize>) -> Vec<Point> {
        let mut way = Vec::new();
        if let Some(rect) = self.layout.producers.get(producer) {
            way.push((rect.right() - 20.0, rect.middle()));
        }
        if let Some(&(x, y)) = port.and_then(|p| self.layout.ports.get(p)) {
            way.push((x + 15.0, y + 13.0));
            way.push((self.layout.port_exit, y + 13.0));
        }
        way
    }

    /// Returns the waypoints between two locations, excluding both ends.
    #[deprecated = "unused by Lockstep"]
    pub fn between(&self, from: &TokenLocation, to: &TokenLocation) -> Vec<Point> {
        if self.layout.density == Density::Phone {
            return Vec::new();
        }
        match (from, to) {
            (TokenLocation::Wire { .. }, TokenLocation::Slot { lane, .. }) => {
                self.way_into_slot(*lane, to)
            }
            (TokenLocation::Slot { lane, .. }, TokenLocation::Row { .. }) => {
                self.way_out_of_slot(*lane, from, to)
            }
            (TokenLocation::Row { .. }, TokenLocation::Slot { lane, .. }) => {
                let mut way = self.way_out_of_slot(*lane, to, from);
                way.reverse();
                way
            }
            (TokenLocation::Slot { lane, .. }, TokenLocation::Hold { .. }) => {
                self.way_to_hold(*lane, from, to)
            }
            (TokenLocation::Hold { .. }, TokenLocation::Slot { lane, .. }) => {
                let mut way = self.way_to_hold(*lane, to, from);
                way.reverse();
                way
            }
            (TokenLocation::Shelf { .. }, TokenLocation::Slot { lane, .. }) => {
                let mut way = self.way_from_shelf(from);
                way.extend(self.way_into_slot(*lane, to));
                way
            }
            (TokenLocation::Row { .. }, TokenLocation::Tray { .. }) => Vec::new(),
            (
                TokenLocation::Row { .. } | TokenLocation::Slot { .. },
                TokenLocation::Shelf { .. },
            ) => {
                let y = self.rest(to).map_or(0.0, |p| p.1);
                vec![
                    (self.layout.gate_x, self.rest(from).map_or(y, |p| p.1)),
                    (self.layout.gate_x, y),
                ]
            }
            _ => Vec::new(),
        }
    }

    /// Returns the path along the write rail and down into a slot.
    fn way_into_slot(&self, lane: usize, slot: &TokenLocation) -> Vec<Point> {
        let (Some(rect), Some(end)) = (self.layout.lanes.get(lane), self.rest(slot)) else {
            return Vec::new();
        };
        let y = rect.y + self.layout.style.write_y;
        vec![(rect.x, y), (end.0, y)]
    }

    /// Returns the path down to the read rail, along it and through the gate.
    fn way_out_of_slot(
        &self,
        lane: usize,
        slot: &TokenLocation,
        row: &TokenLocation,
    ) -> Vec<Point> {
        let (Some(rect), Some(start)) = (self.layout.lanes.get(lane), self.rest(slot)) else {
            return Vec::new();
        };
        let y = rect.y + self.layout.style.read_y;
        let end = self.rest(row).map_or(y, |p| p.1);
        let gate_y = if self.layout.density == Density::Compact { rect.middle() } else { y };
        vec![
            (start.0, y),
            (rect.right(), y),
            (self.layout.gate_x, gate_y),
            (self.layout.cards.x, (gate_y + end) / 2.0),
        ]
    }

    /// Returns the path down to the read rail, through the gate and along the proxy bar.
    fn way_to_hold(&self, lane: usize, slot: &TokenLocation, hold: &TokenLocation) -> Vec<Point> {
        let mut way = self.way_out_of_slot(lane, slot, hold);
        let end = self.rest(hold);
        way.pop();
        if let (Some(bar), Some(&(_, y)), Some(end)) = (self.layout.proxies[1], way.last(), end) {
            let x = bar.x + bar.w / 2.0;
            way.extend([(x, y), (x, end.1)]);
        }
        way
    }

    /// Returns the path from the shelf to the left edge of the lanes.
    fn way_from_shelf(&self, from: &TokenLocation) -> Vec<Point> {
        let Some(start) = self.rest(from) else { return Vec::new() };
        vec![(self.layout.put_back_x(), start.1)]
    }
}

/// Maximum number of tokens per hold, matching the size of a lane's window.
const PILE: usize = 8;

/// Returns how many messages of a hold are drawn side by side; the rest are shown as a count.
pub fn hold_tokens(view: &HoldView, layout: &Layout) -> usize {
    match view.state {
        HoldState::InHand if !layout.narrow => 2,
        _ => 1,
    }
}

/// Returns an animation's duration in ms. It grows with the path length, within bounds, and shrinks
/// at higher playback speeds.
pub fn travel_ms(length: f64, speed: f64) -> f64 {
    let base = (260.0 + 0.35 * length).clamp(300.0, 600.0);
    (base / speed.max(1.0).sqrt()).max(120.0)
}

/// Playback speed from which tokens are not animated.
pub const NO_TRAVEL_SPEED: f64 = 20.0;

/// Applies the easing curve `cubic-bezier(.22, .61, .24, 1)`.
pub fn ease(t: f64) -> f64 {
    bezier(t, 0.22, 0.61, 0.24, 1.0)
}

fn bezier(x: f64, x1: f64, y1: f64, x2: f64, y2: f64) -> f64 {
    let at = |t: f64, a: f64, b: f64| {
        let u = 1.0 - t;
        3.0 * u * u * t * a + 3.0 * u * t * t * b + t * t * t
    };
    let (mut low, mut high) = (0.0, 1.0);
    // Twelve bisection steps give sub-pixel precision on the longest path.
    for _ in 0..12 {
        let middle = (low + high) / 2.0;
        if at(middle, x1, x2) < x {
            low = middle;
        } else {
            high = middle;
        }
    }
    at((low + high) / 2.0, y1, y2)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn travels_take_300_to_600_ms_and_less_when_fast() {
        assert_eq!(travel_ms(0.0, 1.0), 300.0);
        assert_eq!(travel_ms(400.0, 1.0), 400.0);
        assert_eq!(travel_ms(4_000.0, 0.1), 600.0);
        assert_eq!(travel_ms(4_000.0, 4.0), 300.0);
        assert_eq!(travel_ms(100.0, 1_000.0), 120.0);
    }

    #[test]
    fn the_easing_runs_from_0_to_1_and_slows_down() {
        assert!(ease(0.0).abs() < 0.01);
        assert!((ease(1.0) - 1.0).abs() < 0.01);
        assert!(ease(0.5) > 0.7);
    }
}
