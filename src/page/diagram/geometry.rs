//! Points, rectangles and polylines.

/// The centre of a token.
pub(crate) type Point = (f64, f64);

/// A rectangle.
#[derive(Clone, Copy, Debug, PartialEq, Default)]
pub(crate) struct Rect {
    /// Left edge.
    pub x: f64,
    /// Upper edge.
    pub y: f64,
    /// Width.
    pub w: f64,
    /// Height.
    pub h: f64,
}

impl Rect {
    /// Right edge.
    pub(crate) fn right(&self) -> f64 {
        self.x + self.w
    }

    /// Lower edge.
    pub(crate) fn bottom(&self) -> f64 {
        self.y + self.h
    }

    /// Returns the rectangle expanded by `by` on each side.
    pub(crate) fn grown(&self, by: f64) -> Self {
        Self { x: self.x - by, y: self.y - by, w: self.w + 2.0 * by, h: self.h + 2.0 * by }
    }

    pub(crate) fn contains(&self, (x, y): Point) -> bool {
        (self.x..=self.right()).contains(&x) && (self.y..=self.bottom()).contains(&y)
    }

    /// Vertical centre.
    pub(crate) fn middle(&self) -> f64 {
        self.y + self.h / 2.0
    }
}

/// Returns the value at a fraction of the way from one to another.
pub(crate) fn lerp(from: f64, to: f64, share: f64) -> f64 {
    if from == to { to } else { from * (1.0 - share) + to * share }
}

/// Returns the fraction of a range that lies below a value.
pub(crate) fn share_of(range: std::ops::Range<f64>, value: f64) -> f64 {
    ((value - range.start) / (range.end - range.start)).clamp(0.0, 1.0)
}

/// Starts and ends slowly, so that the eye sees both places.
pub(crate) fn ease(share: f64) -> f64 {
    share * share * (3.0 - 2.0 * share)
}

/// Returns the length of a path.
pub(crate) fn length(path: &[Point]) -> f64 {
    path.windows(2).map(|w| (w[1].0 - w[0].0).hypot(w[1].1 - w[0].1)).sum()
}

/// Returns the point at a fraction of a path, and the index of its segment.
pub(crate) fn along(path: &[Point], share: f64) -> (Point, usize) {
    let mut left = length(path) * share.clamp(0.0, 1.0);
    for (leg, w) in path.windows(2).enumerate() {
        let step = (w[1].0 - w[0].0).hypot(w[1].1 - w[0].1);
        if left <= step && step > 0.0 {
            let t = left / step;
            return ((w[0].0 + (w[1].0 - w[0].0) * t, w[0].1 + (w[1].1 - w[0].1) * t), leg);
        }
        left -= step;
    }
    (path.last().copied().unwrap_or_default(), path.len().saturating_sub(2))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_is_walked_by_its_length() {
        let path = [(0.0, 0.0), (10.0, 0.0), (10.0, 30.0)];
        assert_eq!(length(&path), 40.0);
        assert_eq!(along(&path, 0.0), ((0.0, 0.0), 0));
        assert_eq!(along(&path, 0.25), ((10.0, 0.0), 0));
        assert_eq!(along(&path, 0.5), ((10.0, 10.0), 1));
        assert_eq!(along(&path, 1.0), ((10.0, 30.0), 1));
        assert_eq!(along(&[], 0.5), ((0.0, 0.0), 0));
    }
}
