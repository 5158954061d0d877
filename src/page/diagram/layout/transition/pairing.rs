//! Decides which shapes of two pictures are the same one, and so move instead of fading.

use std::mem::{discriminant, take};

use lockstep_sim::base::compact_sort::CompactSort as _;
use lockstep_sim::world::subject::Subject;

use super::{Node, OVERHANG, TOLERANCE, Track, contains, cross, distance, shifted};
use crate::diagram::geometry::{Point, Rect};
use crate::diagram::layout::{Area as _, Item, Shape};

/// A callout that goes farther has changed sides, and would cross what it points at.
const MAX_CALLOUT_MOVE: f64 = 32.0;

type IsPair<'a> = &'a dyn Fn(&Item, &Item) -> bool;

/// A track with the index of the new item at whose depth it is drawn.
type Layer = (usize, Track);

/// The items of one node, or those outside all nodes.
struct Pairing<'a> {
    node: Option<&'a Node>,
    displacement: Point,
    has_moved: bool,
    is_crossing: bool,
    /// The items without a partner so far, with their indices.
    leaving: Vec<(usize, &'a Item)>,
    entering: Vec<(usize, &'a Item)>,
    paired: Vec<Layer>,
}

/// Returns the tracks of all items, from back to front.
pub(super) fn tracks(old: &[Item], new: &[Item], nodes: &[Node]) -> Vec<Track> {
    let old_by_node = by_node(old, nodes, |node| node.from);
    let new_by_node = by_node(new, nodes, |node| node.to);
    let has_any_moved = nodes.iter().any(Node::has_moved);

    // A message in transit stays in front of the letter that it replaces.
    let sending = new.iter().position(|item| matches!(item.shape, Shape::Sending(_)));
    let front = sending.map_or(new.len(), |index| index.saturating_sub(1));

    let mut layers = Vec::new();
    for (index, (leaving, entering)) in old_by_node.into_iter().zip(new_by_node).enumerate() {
        let node = nodes.get(index);
        let has_moved = node.map_or(has_any_moved, Node::has_moved);
        let is_crossing =
            has_moved && node.is_some_and(|node| nodes.iter().any(|other| node.crosses(other)));
        let back = entering.first().map_or(new.len(), |(index, _)| *index);

        let mut pairing = Pairing {
            node,
            displacement: node.map_or((0.0, 0.0), Node::displacement),
            has_moved,
            is_crossing,
            leaving,
            entering,
            paired: Vec::new(),
        };
        pairing.find_pairs();
        if !has_moved {
            pairing.drop_replaced_labels();
        } else if !is_crossing && node.is_some_and(Node::keeps_width) {
            pairing.replace_all_labels();
        }
        layers.extend(pairing.into_layers(back, front));
    }

    layers.order_by_key(|(depth, _)| *depth);
    let tracks = layers.into_iter().map(|(_, track)| track).collect();
    if has_any_moved { with_covered_texts_fading(tracks) } else { tracks }
}

impl Pairing<'_> {
    fn find_pairs(&mut self) {
        let Self { node, displacement, has_moved, .. } = *self;
        let texts: Vec<&Item> =
            self.entering.iter().map(|(_, item)| *item).filter(|item| is_text(item)).collect();
        let is_name = |item: &Item| {
            texts.iter().filter(|text| text.subject == item.subject && text.is_same(item)).count()
                == 1
        };

        // The surest pairs come first. A label that changes in its place is replaced at once.
        let rules: [IsPair<'_>; 6] = [
            &|from, to| {
                node.is_some_and(|node| node.from == Some(from.rect) && node.to == Some(to.rect))
                    && from.is_same(to)
            },
            &|from, to| {
                distance(shifted(from.rect, displacement, 1.0), to.rect) < TOLERANCE
                    && from.is_same(to)
            },
            &|from, to| to.message().is_some() && from.shape == to.shape,
            &|from, to| !to.is_label() && from.is_same(to),
            // The texts of a lock lie outside its ring, and move with it.
            &|from, to| {
                let follows = has_moved || matches!(to.subject, Some(Subject::Lock(_)));
                follows && from.subject == to.subject && from.is_same(to) && is_name(to)
            },
            &|from, to| {
                !has_moved
                    && from.is_label()
                    && to.is_label()
                    && from.subject == to.subject
                    && discriminant(&from.shape) == discriminant(&to.shape)
                    && from.rect.overlap(&to.rect) > 0.0
            },
        ];
        for is_pair in rules {
            self.pair(is_pair);
        }
    }

    fn pair(&mut self, is_pair: IsPair<'_>) {
        for (index, to) in take(&mut self.entering) {
            let Some(found) = self.leaving.iter().position(|(_, from)| is_pair(from, to)) else {
                self.entering.push((index, to));
                continue;
            };

            // The texts of a node that crosses another fade instead.
            let from = self.leaving.remove(found).1.clone();
            let changes_sides = to.is_callout() && distance(from.rect, to.rect) > MAX_CALLOUT_MOVE;
            if changes_sides || is_text(to) && self.is_crossing {
                self.paired.push((index, Track::Leaves(from, self.displacement)));
                self.paired.push((index, Track::Enters(to.clone(), self.displacement)));
            } else {
                self.paired.push((index, Track::Stays { from, to: to.clone(), turn_ms: 0.0 }));
            }
        }
    }

    /// Removes what would fade below a label that has taken its place at once.
    fn drop_replaced_labels(&mut self) {
        self.leaving.retain(|(_, item)| {
            !goes_with_labels(item) || !self.paired.iter().any(|(_, track)| track.replaces(item))
        });
    }

    /// A node that only makes room for another has its new status at once, as the caption does.
    fn replace_all_labels(&mut self) {
        self.leaving.retain(|(_, item)| !goes_with_labels(item));

        // In a node that grows, a label has no room until the tokens have moved.
        let tokens: Vec<Rect> = self
            .paired
            .iter()
            .filter_map(|(_, track)| match track {
                Track::Stays { from, .. } => from.message().map(|_| from.rect),
                _ => None,
            })
            .collect();

        for (index, to) in take(&mut self.entering) {
            let start = shifted(to.rect, self.displacement, -1.0);
            let is_covered = tokens.iter().any(|token| token.overlap(&start) > TOLERANCE);
            if !to.is_label() || is_text(to) && is_covered {
                self.entering.push((index, to));
                continue;
            }

            let from = Item { rect: start, ..to.clone() };
            self.paired.push((index, Track::Stays { from, to: to.clone(), turn_ms: 0.0 }));
        }
    }

    /// Lets the remaining items fade. The old ground of a node does so at the depth `back`, and its
    /// other old items at `front`.
    fn into_layers(self, back: usize, front: usize) -> Vec<Layer> {
        let mut layers = self.paired;
        for (index, item) in self.entering {
            layers.push((index, Track::Enters(item.clone(), self.displacement)));
        }

        for (_, item) in self.leaving {
            let is_panel = matches!(item.shape, Shape::Panel(..) | Shape::Host(..));
            let depth = if is_panel && self.node.is_some() { back } else { front };
            layers.push((depth, Track::Leaves(item.clone(), self.displacement)));
        }
        layers
    }
}

impl Track {
    /// Whether it is a text that would be unreadable on its way, because another shape crosses that.
    fn is_covered_by(&self, other: &Self) -> bool {
        let (Self::Stays { from, to, .. }, Self::Stays { from: start, to: end, .. }) =
            (self, other)
        else {
            return false;
        };

        let is_opaque = !matches!(end.shape, Shape::Path(..) | Shape::Host(..));
        if !matches!(to.shape, Shape::Text(..)) || !is_opaque {
            return false;
        }

        // A text has its new font size at once, so it can reach beyond its rectangle. It stays
        // readable on the edge of a panel.
        let is_panel = matches!(end.shape, Shape::Panel(..));
        let crosses = |margin| {
            cross((start.rect, end.rect), (from.rect.grown(margin), to.rect.grown(margin)))
        };
        crosses(0.0) || !is_panel && crosses(OVERHANG)
    }

    /// Whether it is a label that has taken the place of an item at once.
    fn replaces(&self, item: &Item) -> bool {
        matches!(self, Self::Stays { to, .. } if to.is_label() && to.rect.overlap(&item.rect) > 0.0)
    }
}

fn is_text(item: &Item) -> bool {
    matches!(item.shape, Shape::Text(..))
}

/// Whether it is a label, or a ring in a label's line.
fn goes_with_labels(item: &Item) -> bool {
    let is_lock = matches!(item.subject, Some(Subject::Lock(_)));
    item.is_label() || matches!(item.shape, Shape::Ring(_)) && !is_lock
}

/// Returns each node's items with their indices, and then those outside all nodes.
fn by_node<'a>(
    items: &'a [Item],
    nodes: &[Node],
    place: fn(&Node) -> Option<Rect>,
) -> Vec<Vec<(usize, &'a Item)>> {
    let mut all = vec![Vec::new(); nodes.len() + 1];
    for (index, item) in items.iter().enumerate() {
        let mut owner = nodes.len();
        let mut least_area = f64::INFINITY;

        // The text of a callout stays in front of its box, whichever node lies below.
        for (node, rect) in nodes.iter().map(place).enumerate().filter(|_| !item.is_callout()) {
            let Some(rect) = rect.filter(|rect| contains(rect.grown(OVERHANG), item.rect)) else {
                continue;
            };
            if rect.w * rect.h < least_area {
                least_area = rect.w * rect.h;
                owner = node;
            }
        }
        all[owner].push((index, item));
    }
    all
}

fn with_covered_texts_fading(tracks: Vec<Track>) -> Vec<Track> {
    let is_covered = |track: &Track| tracks.iter().any(|other| track.is_covered_by(other));
    let covered: Vec<bool> = tracks.iter().map(is_covered).collect();

    let mut all = Vec::new();
    for (track, is_covered) in tracks.into_iter().zip(covered) {
        match track {
            Track::Stays { from, to, .. } if is_covered => {
                let by = (to.rect.x - from.rect.x, to.rect.y - from.rect.y);
                all.extend([Track::Leaves(from, by), Track::Enters(to, by)]);
            }
            _ => all.push(track),
        }
    }
    all
}
