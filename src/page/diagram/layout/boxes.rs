//! Division of rectangles, and the choice of the items that fit.

use lockstep_sim::base::compact_sort::CompactSort as _;

use crate::diagram::geometry::{Point, Rect};
use crate::diagram::scene::Rank;

/// Operations on rectangles that the layout needs.
pub(crate) trait Area: Sized {
    fn centre(&self) -> Point;
    /// Returns the rectangle without a margin at the sides and at the top and bottom.
    fn inner(&self, x: f64, y: f64) -> Rect;
    /// Removes a part from one side and returns it.
    fn take_top(&mut self, h: f64) -> Rect;
    fn take_bottom(&mut self, h: f64) -> Rect;
    fn take_left(&mut self, w: f64) -> Rect;
    fn take_right(&mut self, w: f64) -> Rect;
    /// Returns the part from `y` down.
    fn below(&self, y: f64) -> Rect;
    /// Returns the smallest rectangle that contains both.
    fn union(&self, other: &Rect) -> Rect;
    /// Returns a rectangle of this size with the same centre.
    fn centred(&self, w: f64, h: f64) -> Rect;
    /// Divides the rectangle into equal columns.
    fn columns(&self, count: usize, gap: f64) -> Vec<Rect>;
    /// Returns the area that it shares with another.
    fn overlap(&self, other: &Rect) -> f64;
}

impl Area for Rect {
    fn centre(&self) -> Point {
        (self.x + self.w / 2.0, self.middle())
    }

    fn inner(&self, x: f64, y: f64) -> Rect {
        Rect { x: self.x + x, y: self.y + y, w: self.w - 2.0 * x, h: self.h - 2.0 * y }
    }

    fn take_top(&mut self, h: f64) -> Rect {
        let top = Rect { h, ..*self };
        (self.y, self.h) = (self.y + h, self.h - h);
        top
    }

    fn take_bottom(&mut self, h: f64) -> Rect {
        self.h -= h;
        Rect { y: self.bottom(), h, ..*self }
    }

    fn take_left(&mut self, w: f64) -> Rect {
        let left = Rect { w, ..*self };
        (self.x, self.w) = (self.x + w, self.w - w);
        left
    }

    fn take_right(&mut self, w: f64) -> Rect {
        self.w -= w;
        Rect { x: self.right(), w, ..*self }
    }

    fn below(&self, y: f64) -> Rect {
        Rect { y, h: self.bottom() - y, ..*self }
    }

    fn union(&self, other: &Rect) -> Rect {
        let x = self.x.min(other.x);
        let y = self.y.min(other.y);
        Rect {
            x,
            y,
            w: self.right().max(other.right()) - x,
            h: self.bottom().max(other.bottom()) - y,
        }
    }

    fn centred(&self, w: f64, h: f64) -> Rect {
        self.inner((self.w - w) / 2.0, (self.h - h) / 2.0)
    }

    fn columns(&self, count: usize, gap: f64) -> Vec<Rect> {
        let w = (self.w + gap) / count.max(1) as f64 - gap;
        (0..count).map(|index| Rect { x: self.x + index as f64 * (w + gap), w, ..*self }).collect()
    }

    fn overlap(&self, other: &Rect) -> f64 {
        let w = self.right().min(other.right()) - self.x.max(other.x);
        let h = self.bottom().min(other.bottom()) - self.y.max(other.y);
        w.max(0.0) * h.max(0.0)
    }
}

/// Returns the indices of the strongest items whose sizes fit `room`, in their own order. The
/// strongest is always included. If any is left out, `summary` is kept free.
pub(crate) fn choose(items: &[(Rank, f64)], room: f64, summary: f64) -> Vec<usize> {
    let is_complete = items.iter().map(|item| item.1).sum::<f64>() <= room;
    let mut room = if is_complete { f64::INFINITY } else { room - summary };
    let mut order: Vec<usize> = (0..items.len()).collect();
    order.order_by_key(|index| (items[*index].0, *index));
    let mut chosen = Vec::new();
    for index in order {
        if items[index].1 <= room || chosen.is_empty() {
            room -= items[index].1;
            chosen.push(index);
        }
    }
    chosen.order();
    chosen
}

/// Returns the indices of the `count` strongest items, in their own order.
pub(crate) fn strongest(ranks: impl Iterator<Item = Rank>, count: usize) -> Vec<usize> {
    choose(&ranks.map(|rank| (rank, 1.0)).collect::<Vec<_>>(), count as f64, 0.0)
}

/// A part of a column whose line, such as the middle of its tokens, should be at a certain height.
#[derive(Clone, Copy)]
pub(crate) struct Aligned {
    /// The room that it takes above and below its line, including the space to its neighbours.
    pub above: f64,
    pub below: f64,
    pub wanted_y: f64,
    /// Of two parts that want the same height, the heavier gives way less.
    pub weight: f64,
}

/// Returns the lines of parts that keep their order within an area, each as near as possible to the
/// height that it wants.
pub(crate) fn align(area: Rect, parts: &[Aligned]) -> Vec<f64> {
    /// Neighbours that touch, and so move together.
    struct Block {
        len: usize,
        shift: f64,
        weight: f64,
    }

    let mut packed = Vec::new();
    let mut blocks: Vec<Block> = Vec::new();
    let mut bottom = area.y;
    for part in parts {
        let y = bottom + part.above;
        bottom = y + part.below;
        packed.push(y);

        let mut block = Block { len: 1, shift: part.wanted_y - y, weight: part.weight };
        while let Some(upper) = blocks.pop_if(|upper| upper.shift > block.shift) {
            let weight = upper.weight + block.weight;
            let shift = (upper.shift * upper.weight + block.shift * block.weight) / weight;
            block = Block { len: upper.len + block.len, shift, weight };
        }
        blocks.push(block);
    }

    let spare = (area.bottom() - bottom).max(0.0);
    let shifts =
        blocks.iter().flat_map(|block| vec![block.shift.round().clamp(0.0, spare); block.len]);
    packed.into_iter().zip(shifts).map(|(y, shift)| y + shift).collect()
}

/// Stacks boxes so that their lines lie around a height. Each has a height, and the distance from its top
/// to its line.
pub(crate) fn stack(area: Rect, boxes: &[(f64, f64)], gap: f64, wanted_y: f64) -> Vec<Rect> {
    let part = |&(h, line): &(f64, f64)| Aligned {
        above: line,
        below: h - line + gap,
        wanted_y,
        weight: 1.0,
    };
    let parts: Vec<Aligned> = boxes.iter().map(part).collect();

    let lines = align(Rect { h: area.h + gap, ..area }, &parts);
    boxes.iter().zip(lines).map(|(&(h, line), y)| Rect { y: y - line, h, ..area }).collect()
}
