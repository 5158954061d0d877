//! The scale of a timeline, on which each long idle period takes the same short length.

use std::ops::Range;

use lockstep_sim::base::ids::Ms;

/// A break takes at most this part of the length that the other time has.
const BREAK_DIVISOR: usize = 4;

/// Positions are in ms of the time outside the breaks.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct TimeAxis {
    /// In time order, and apart.
    pub breaks: Vec<Range<Ms>>,
    break_length: Ms,
    until_ms: Ms,
}

impl TimeAxis {
    pub(crate) fn linear(until_ms: Ms) -> Self {
        Self { until_ms, ..Self::default() }
    }

    pub(crate) fn new(breaks: Vec<Range<Ms>>, until_ms: Ms) -> Self {
        let break_length = (until_ms - idle_ms(&breaks)) / breaks.len().max(BREAK_DIVISOR) as Ms;
        Self { breaks, break_length: break_length.max(1), until_ms }
    }

    pub(crate) fn length(&self) -> Ms {
        self.position(self.until_ms).max(1)
    }

    pub(crate) fn position(&self, at_ms: Ms) -> Ms {
        let saved = |period: &Range<Ms>| {
            let passed_ms = at_ms.min(period.end) - period.start;
            passed_ms - passed_ms * self.break_length / (period.end - period.start)
        };
        at_ms - self.breaks.iter().filter(|period| period.start < at_ms).map(saved).sum::<Ms>()
    }

    /// Returns the position of a time, in thousandths of the length.
    pub(crate) fn permille(&self, at_ms: Ms) -> Ms {
        self.position(at_ms) * 1_000 / self.length()
    }

    pub(crate) fn time(&self, position: Ms) -> Ms {
        let Some(period) = self.breaks.iter().rfind(|one| self.position(one.start) <= position)
        else {
            return position;
        };

        let beyond = position - self.position(period.start);
        let within = beyond.min(self.break_length);
        period.start + within * (period.end - period.start) / self.break_length + beyond - within
    }
}

pub(crate) fn idle_ms(breaks: &[Range<Ms>]) -> Ms {
    breaks.iter().map(|period| period.end - period.start).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_position_outside_the_breaks_leads_back_to_its_time() {
        let axis = TimeAxis::new(vec![10_000..1_800_000, 1_820_000..9_000_000], 9_010_000);
        assert_eq!(axis.length(), 60_000);

        for (at_ms, position) in
            [(4_000, 4_000), (905_000, 15_000), (1_801_000, 21_000), (9_010_000, 60_000)]
        {
            assert_eq!((axis.position(at_ms), axis.time(position)), (position, at_ms));
        }
    }
}
