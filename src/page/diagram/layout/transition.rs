//! The continuous change from one picture to another.
//!
//! A shape belongs to the smallest node around it. One that its node has in both pictures moves; the
//! others fade, and move with their node meanwhile.

mod pairing;

use std::ops::Range;

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::world::subject::Subject;

use super::{Anchor, Area as _, Item, Metrics, Picture, Shape, Slot};
use crate::base::message::MessageState;
use crate::diagram::geometry::{Point, Rect, ease, lerp, share_of};
use crate::run::motion::TRANSITION_MS;

/// Real time between two messages that are blocked or released, and the most for all of them.
const TURN_MS: f64 = 300.0;
const ALL_TURNS_MS: f64 = 900.0;

/// The parts of the time in which shapes fade. Unless nodes move, new shapes appear as the old ones leave.
const LEAVING: Range<f64> = 0.0..0.35;
const ENTERING: Range<f64> = 0.6..1.0;

/// The distance by which an outline reaches beyond its node.
const OVERHANG: f64 = 4.0;
/// Two places that are closer are the same.
const TOLERANCE: f64 = 0.5;

pub(crate) struct Transition {
    /// From back to front.
    tracks: Vec<Track>,
    nodes: Vec<Node>,
    controls: Vec<Node>,
    from_px: f64,
    metrics: Metrics,
    /// The real time that it takes unhurried; 0 if nothing moves or fades.
    pub duration_ms: f64,
}

struct Node {
    anchor: Anchor,
    from: Option<Rect>,
    to: Option<Rect>,
}

enum Track {
    /// The item has its old look until `turn_ms`.
    Stays {
        from: Item,
        to: Item,
        turn_ms: f64,
    },
    /// With the displacement of its node.
    Enters(Item, Point),
    Leaves(Item, Point),
}

impl Anchor {
    /// Whether both are the same node or control. A button stays when its function changes.
    fn is_same_place(&self, other: &Self) -> bool {
        let (Self::Control(own), Self::Control(slot)) = (self, other) else { return self == other };
        match (own, slot) {
            (Slot::Crash(own) | Slot::Restart(own), Slot::Crash(id) | Slot::Restart(id)) => {
                own == id
            }
            (Slot::Host { id: own, .. }, Slot::Host { id, .. }) => own == id,
            (Slot::Topics(_), Slot::Topics(_)) | (Slot::Groups(_), Slot::Groups(_)) => true,
            _ => own == slot,
        }
    }

    pub(crate) fn is_node(&self) -> bool {
        matches!(
            self,
            Self::Producer(_)
                | Self::Route(..)
                | Self::Zone(_)
                | Self::Shelf(_)
                | Self::QueueRow(_)
                | Self::Lock(..)
                | Self::Consumer(_)
                | Self::Row(_)
                | Self::Record(..)
                | Self::Entry(_)
        )
    }
}

impl Item {
    /// Returns the message of a token.
    pub(crate) fn message(&self) -> Option<MsgId> {
        match &self.shape {
            Shape::Token(chip) | Shape::Sending(chip) => Some(chip.name.msg),
            _ => None,
        }
    }

    /// Whether both show the same thing, in whatever state.
    fn is_same(&self, other: &Self) -> bool {
        let is_frame = |class: &str| class.starts_with("card") || class.starts_with("zone");
        match (&self.shape, &other.shape) {
            (Shape::Token(_) | Shape::Sending(_), _) => self.message() == other.message(),
            (Shape::Panel(own, _), Shape::Panel(class, _))
            | (Shape::Host(_, own), Shape::Host(_, class)) => {
                own == class || is_frame(own) && is_frame(class)
            }
            (Shape::Text(.., own), Shape::Text(.., words)) => own == words,
            (Shape::Ring(_), Shape::Ring(_)) => true,
            (own, shape) => own == shape,
        }
    }

    /// Whether it is one of several that look alike, and so is known by its place.
    fn is_label(&self) -> bool {
        matches!(self.shape, Shape::Panel(class, _) if class.starts_with("free-slot"))
            || matches!(
                self.shape,
                Shape::Text(..)
                    | Shape::Glyph(..)
                    | Shape::Overflow(_)
                    | Shape::Sliver(_)
                    | Shape::Panel("vacancy" | "number" | "outline", _)
            )
    }

    /// Whether it is a token, a place for one, or a mark on one.
    pub(crate) fn is_part_of_strip(&self) -> bool {
        matches!(
            self.shape,
            Shape::Token(_) | Shape::Sliver(_) | Shape::Overflow(_) | Shape::Panel("vacancy", _)
        )
    }

    fn is_callout(&self) -> bool {
        match self.shape {
            Shape::Panel(class, _) => class.starts_with("callout"),
            Shape::Text(style, ..) => style.is_callout(),
            _ => false,
        }
    }

    fn is_blocked(&self) -> bool {
        matches!(&self.shape, Shape::Token(chip) if chip.state == MessageState::Blocked)
    }
}

impl Picture {
    /// Whether both have the same queues and clients in the same places. Routes, records and the rows of
    /// Processed come and go with the traffic.
    pub(crate) fn has_same_layout(&self, other: &Self) -> bool {
        let is_fixed = |(anchor, _): &&(Anchor, Rect)| {
            anchor.is_node()
                && !matches!(
                    anchor,
                    Anchor::Row(_) | Anchor::Route(..) | Anchor::Record(..) | Anchor::Entry(_)
                )
        };
        self.anchors().filter(is_fixed).eq(other.anchors().filter(is_fixed))
    }
}

impl Node {
    fn has_moved(&self) -> bool {
        self.from.zip(self.to).is_some_and(|(from, to)| distance(from, to) > TOLERANCE)
    }

    fn crosses(&self, other: &Self) -> bool {
        let ways = self.from.zip(self.to).zip(other.from.zip(other.to));
        ways.is_some_and(|(own, other)| cross(own, other))
    }

    fn keeps_width(&self) -> bool {
        self.from.zip(self.to).is_some_and(|(from, to)| (from.w - to.w).abs() < TOLERANCE)
    }

    fn displacement(&self) -> Point {
        self.from.zip(self.to).map_or((0.0, 0.0), |(from, to)| (to.x - from.x, to.y - from.y))
    }
}

impl Transition {
    pub(crate) fn new(from: &Picture, to: &Picture) -> Self {
        // Both fill the same width, but may be scaled differently.
        let scale = to.metrics.width / from.metrics.width;
        let mut old = from.items.clone();
        for item in &mut old {
            item.rect = scaled(item.rect, scale);
        }

        let controls = nodes(from, to, scale, |anchor| matches!(anchor, Anchor::Control(_)));
        let nodes = nodes(from, to, scale, Anchor::is_node);
        let mut tracks = pairing::tracks(&old, &to.items, &nodes);
        let turns_ms = take_turns(&mut tracks);
        let duration_ms =
            if tracks.iter().all(Track::is_still) { 0.0 } else { TRANSITION_MS.max(turns_ms) };
        Self {
            tracks,
            nodes,
            controls,
            from_px: from.metrics.px * scale,
            metrics: to.metrics,
            duration_ms,
        }
    }

    /// Returns the picture after some real time. It has only the anchors of nodes and controls.
    pub(crate) fn at(&self, elapsed_ms: f64) -> Picture {
        let share = share_of(0.0..TRANSITION_MS, elapsed_ms);
        let moved = ease(share);

        // For each new font size, the browser shapes all text again.
        let px = lerp(self.from_px, self.metrics.px, moved).round();
        let mut picture = Picture::new(Metrics { px, ..self.metrics }, None);

        let left = share_of(LEAVING, share);
        let entered = share_of(
            if self.nodes.iter().any(Node::has_moved) { ENTERING } else { LEAVING },
            share,
        );

        // A new control appears with its box, once the others have made room.
        let controls =
            self.controls.iter().filter(|control| control.from.is_some() || entered > 0.5);
        for Node { anchor, from, to } in self.nodes.iter().chain(controls) {
            if let Some(to) = *to {
                picture.anchor(anchor.clone(), between(from.unwrap_or(to), to, moved));
            }
        }

        let items = self.tracks.iter().map(|track| match track {
            Track::Stays { from, turn_ms, to } if elapsed_ms < *turn_ms && from.is_label() => {
                Item { opacity: to.opacity, ..from.clone() }
            }
            Track::Stays { from, to, turn_ms } => Item {
                shape: if elapsed_ms < *turn_ms {
                    from.shape.clone()
                } else {
                    refilled(from, to, moved)
                },
                rect: if from.is_same(to) { between(from.rect, to.rect, moved) } else { to.rect },
                opacity: lerp(from.opacity, 1.0, share),
                ..*to
            },
            Track::Enters(item, by) => Item {
                rect: shifted(item.rect, *by, moved - 1.0),
                opacity: entered,
                ..item.clone()
            },
            Track::Leaves(item, by) => Item {
                rect: shifted(item.rect, *by, moved),
                opacity: item.opacity * (1.0 - left),
                ..item.clone()
            },
        });
        picture.items = items.filter(|item| item.opacity > 0.0).collect();
        picture
    }
}

impl Track {
    fn is_still(&self) -> bool {
        let Self::Stays { from, to, turn_ms } = self else { return false };
        *turn_ms == 0.0
            && (!from.is_same(to) || from.rect == to.rect && refilled(from, to, 0.0) == to.shape)
    }
}

fn nodes(from: &Picture, to: &Picture, scale: f64, is_wanted: fn(&Anchor) -> bool) -> Vec<Node> {
    let mut nodes: Vec<Node> = Vec::new();
    for (anchor, rect) in to.anchors().filter(|(anchor, _)| is_wanted(anchor)) {
        nodes.push(Node { anchor: anchor.clone(), from: None, to: Some(*rect) });
    }

    for (anchor, rect) in from.anchors().filter(|(anchor, _)| is_wanted(anchor)) {
        let from = Some(scaled(*rect, scale));
        match nodes.iter_mut().find(|node| node.anchor.is_same_place(anchor) && node.from.is_none())
        {
            Some(node) => node.from = from,
            None => nodes.push(Node { anchor: anchor.clone(), from, to: None }),
        }
    }
    nodes
}

/// Lets the messages that are blocked or released change one after another, each with the label below
/// it. Returns the time of the last.
fn take_turns(tracks: &mut [Track]) -> f64 {
    let mut places = Vec::new();
    for track in tracks.iter() {
        if let Track::Stays { from, to, .. } = track
            && from.is_blocked() != to.is_blocked()
        {
            places.push(Rect { h: 2.0 * to.rect.h, ..to.rect });
        }
    }
    places.order_by_key(|rect| rect.x as usize);

    let step_ms = TURN_MS.min(ALL_TURNS_MS / places.len() as f64);
    for track in tracks {
        if let Track::Stays { from, to, turn_ms } = track {
            let turn = places.iter().position(|place| contains(place.grown(OVERHANG), to.rect));
            if let Some(turn) = turn.filter(|_| from.shape != to.shape) {
                *turn_ms = step_ms * (turn as f64 + 0.5);
            }
        }
    }
    step_ms * places.len() as f64
}

/// Returns the new shape of an item. The ring of a lock refills gradually.
fn refilled(from: &Item, to: &Item, share: f64) -> Shape {
    match (&from.shape, &to.shape, to.subject) {
        (Shape::Ring(old), &Shape::Ring(Some((start_ms, end_ms))), Some(Subject::Lock(_))) => {
            let old_end_ms = old.map_or(start_ms, |(_, old_end_ms)| old_end_ms.max(start_ms));
            let missing_ms = ((end_ms - old_end_ms) as f64 * (1.0 - share)) as Ms;
            Shape::Ring(Some((start_ms - missing_ms, end_ms - missing_ms)))
        }
        _ => to.shape.clone(),
    }
}

/// Whether two moving rectangles that end apart overlap on the way.
fn cross(one: (Rect, Rect), other: (Rect, Rect)) -> bool {
    let overlap = |share| between(one.0, one.1, share).overlap(&between(other.0, other.1, share));
    overlap(1.0) < TOLERANCE && [0.1, 0.3, 0.5, 0.7].into_iter().any(|at| overlap(at) > TOLERANCE)
}

fn contains(outer: Rect, inner: Rect) -> bool {
    outer.x <= inner.x
        && outer.y <= inner.y
        && inner.right() <= outer.right()
        && inner.bottom() <= outer.bottom()
}

fn distance(one: Rect, other: Rect) -> f64 {
    (one.x - other.x).abs()
        + (one.y - other.y).abs()
        + (one.w - other.w).abs()
        + (one.h - other.h).abs()
}

fn scaled(Rect { x, y, w, h }: Rect, scale: f64) -> Rect {
    Rect { x: x * scale, y: y * scale, w: w * scale, h: h * scale }
}

fn shifted(rect: Rect, (x, y): Point, share: f64) -> Rect {
    Rect { x: rect.x + x * share, y: rect.y + y * share, ..rect }
}

fn between(from: Rect, to: Rect, share: f64) -> Rect {
    Rect {
        x: lerp(from.x, to.x, share),
        y: lerp(from.y, to.y, share),
        w: lerp(from.w, to.w, share),
        h: lerp(from.h, to.h, share),
    }
}
