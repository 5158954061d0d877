//! The positions of a long sequence that matter most, with exact counts for the rest.

use std::ops::Range;

use lockstep_sim::base::compact_sort::CompactSort as _;

/// Most positions that are projected. No layout has room for more.
const MAX_ITEMS: usize = 14;

#[derive(Clone, Debug)]
pub(crate) struct Excerpt<T> {
    /// The positions of the whole sequence.
    pub range: Range<i64>,
    /// Some of them with their items, most important first.
    pub items: Vec<(i64, T)>,
}

/// One item, or a stretch that is only counted.
#[derive(Debug, PartialEq)]
pub(crate) struct Piece<'a, T> {
    pub range: Range<i64>,
    pub item: Option<&'a T>,
}

impl<T> Excerpt<T> {
    /// Takes the items at `points`, and then their neighbours.
    pub(super) fn around(
        range: Range<i64>,
        points: &[i64],
        item: impl Fn(i64) -> Option<T>,
    ) -> Self {
        let positions = positions_around(&range, points).into_iter();
        Self { items: positions.filter_map(|at| Some((at, item(at)?))).collect(), range }
    }

    /// Covers the whole sequence in order, with as many items as fit `room`.
    pub(crate) fn pieces(&self, room: f64, item_size: f64, count_size: f64) -> Vec<Piece<'_, T>> {
        let size = |piece: &Piece<'_, T>| if piece.item.is_some() { item_size } else { count_size };

        for count in (1..=self.items.len()).rev() {
            let pieces = self.with_first(count);
            if pieces.iter().map(size).sum::<f64>() <= room {
                return pieces;
            }
        }
        self.with_first(0)
    }

    fn with_first(&self, count: usize) -> Vec<Piece<'_, T>> {
        let mut chosen: Vec<&(i64, T)> = self.items[..count].iter().collect();
        chosen.order_by_key(|(at, _)| *at);

        let mut pieces = Vec::new();
        let mut next = self.range.start;
        for (at, item) in chosen {
            if next < *at {
                pieces.push(Piece { range: next..*at, item: None });
            }
            next = at + 1;
            pieces.push(Piece { range: *at..next, item: Some(item) });
        }
        if next < self.range.end {
            pieces.push(Piece { range: next..self.range.end, item: None });
        }
        pieces
    }
}

fn positions_around(range: &Range<i64>, points: &[i64]) -> Vec<i64> {
    let mut positions = Vec::new();
    for distance in 0..MAX_ITEMS as i64 {
        for point in points {
            let point = (*point).min(range.end - 1).max(range.start);
            for at in [point + distance, point - distance] {
                if range.contains(&at) && !positions.contains(&at) && positions.len() < MAX_ITEMS {
                    positions.push(at);
                }
            }
        }
    }
    positions
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ranges(range: Range<i64>, points: &[i64], room: f64) -> Vec<Range<i64>> {
        let excerpt = Excerpt::around(range, points, Some);
        excerpt.pieces(room, 2.0, 1.0).into_iter().map(|piece| piece.range).collect()
    }

    #[test]
    fn distant_points_are_shown_and_the_rest_is_counted() {
        assert_eq!(
            ranges(10..1_000, &[20, 1_000], 8.0),
            [10..20, 20..21, 21..22, 22..999, 999..1_000]
        );
    }

    #[test]
    fn a_short_sequence_is_shown_whole() {
        assert_eq!(ranges(0..3, &[7], 6.0), [0..1, 1..2, 2..3]);
        assert_eq!(ranges(5..5, &[5], 6.0), []);
    }
}
