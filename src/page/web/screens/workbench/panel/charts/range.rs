//! Time range shown by the charts.

use lockstep_sim::base::ids::Ms;

use crate::web::screens::workbench::panel::views_text::ChartsText;

/// A time range that ends at the current time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Range {
    /// The whole run.
    #[default]
    Whole,
    /// The most recent interval of this length, in ms.
    Last(Ms),
}

impl Range {
    /// All choices, in display order.
    pub(crate) const ALL: [Self; 5] = [
        Self::Whole,
        Self::Last(600_000),
        Self::Last(60_000),
        Self::Last(10_000),
        Self::Last(2_000),
    ];

    /// Returns the localised label.
    pub(crate) fn text(self, texts: ChartsText) -> String {
        match self {
            Self::Whole => texts.whole_run().to_owned(),
            Self::Last(ms) if ms % 60_000 == 0 => texts.last_minutes(ms / 60_000),
            Self::Last(ms) => texts.last_seconds(ms / 1_000),
        }
    }

    /// Returns the start and end of the time axis at `now_ms`, for a run recorded up to `end_ms`.
    /// The window advances in tenths of its length, so that the chart data is not rebuilt on every
    /// frame.
    pub(crate) fn span(self, now_ms: Ms, end_ms: Ms) -> (Ms, Ms) {
        match self {
            Self::Last(ms) if now_ms > ms => {
                let step = ms / 10;
                let from_ms = (now_ms - ms + step - 1) / step * step;
                (from_ms, from_ms + ms)
            }
            Self::Last(ms) => (0, ms),
            Self::Whole => (0, end_ms.max(now_ms).max(10_000)),
        }
    }
}
