//! The presenter's timer. Callers pass the wall-clock time, in ms.

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Stopwatch {
    /// Time counted up to the last pause.
    counted_ms: f64,
    running_since_ms: Option<f64>,
}

impl Stopwatch {
    pub(crate) fn started(now_ms: f64) -> Self {
        Self { counted_ms: 0.0, running_since_ms: Some(now_ms) }
    }

    pub(crate) fn is_running(self) -> bool {
        self.running_since_ms.is_some()
    }

    fn elapsed_ms(self, now_ms: f64) -> f64 {
        self.counted_ms + self.running_since_ms.map_or(0.0, |since| (now_ms - since).max(0.0))
    }

    pub(crate) fn seconds(self, now_ms: f64) -> u32 {
        (self.elapsed_ms(now_ms) / 1_000.0) as u32
    }

    /// Pauses or resumes.
    pub(crate) fn toggled(self, now_ms: f64) -> Self {
        let running_since_ms = (!self.is_running()).then_some(now_ms);
        Self { counted_ms: self.elapsed_ms(now_ms), running_since_ms }
    }

    pub(crate) fn print(self) -> String {
        format!("{} {}", self.counted_ms as i64, self.running_since_ms.map_or(-1, |ms| ms as i64))
    }

    /// Parses the output of [`Self::print`].
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (counted, since) = text.split_once(' ')?;
        let (counted, since): (i64, i64) = (counted.parse().ok()?, since.parse().ok()?);
        Some(Self {
            counted_ms: counted as f64,
            running_since_ms: (since >= 0).then_some(since as f64),
        })
    }
}

/// Formats a time as `12:40`, or from one hour on as `1:02:40`.
pub(crate) fn clock(seconds: u32) -> String {
    match seconds / 3_600 {
        0 => format!("{}:{:02}", seconds / 60, seconds % 60),
        hours => format!("{hours}:{:02}:{:02}", seconds / 60 % 60, seconds % 60),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pause_is_not_counted() {
        let paused = Stopwatch::started(1_000.0).toggled(61_000.0);
        assert_eq!(clock(paused.seconds(500_000.0)), "1:00");
        let resumed = paused.toggled(500_000.0);
        assert_eq!(clock(resumed.seconds(4_105_000.0)), "1:01:05");
        for watch in [paused, resumed] {
            assert_eq!(Stopwatch::parse(&watch.print()), Some(watch));
        }
    }
}
