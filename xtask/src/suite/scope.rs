//! The choice between sampled and exhaustive tests.

use crate::process::Process;

/// How many of their inputs tests and benchmarks use.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Scope {
    /// A fixed sample, unless the user has set `LOCKSTEP_WHOLE`.
    Sample,
    /// All of them.
    Full,
}

impl Scope {
    /// Returns the scope for the option `--full`.
    pub(crate) fn of(is_full: bool) -> Self {
        if is_full { Self::Full } else { Self::Sample }
    }

    /// Returns the Playwright arguments that select the browser tests of the whole suite.
    pub(super) fn playwright_filter(self) -> &'static [&'static str] {
        match self {
            Self::Sample => &["--grep-invert=@slow"],
            Self::Full => &[],
        }
    }

    /// Passes the scope to a test runner.
    #[must_use]
    pub(crate) fn configure(self, process: Process) -> Process {
        match self {
            Self::Sample => process,
            Self::Full => process.env("LOCKSTEP_WHOLE", "1"),
        }
    }
}
