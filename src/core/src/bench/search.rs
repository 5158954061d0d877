//! Benchmark of the fault search on one core.

use std::fmt;

use lockstep_analysis::explore::{Options, Search};
use lockstep_scenario::{load, play};

/// A scenario of the size that users search: three consumers and 200 messages.
const SCENARIO: &str = "topic orders FIFO 8 queues
group billing reads orders orderly, handles in 100ms..400ms
producer p1 selects by hash
consumer c1 in billing
consumer c2 in billing
consumer c3 in billing
at 3s p1 sends 200 messages over 20 groups, 10 a second
";
/// The end of the plain runs, which is about that of a schedule.
const PLAIN_END: &str = "run until 4m";
const SCHEDULES: u32 = 300;
/// Number of alternating measurements; the best of each side counts.
const ROUNDS: u32 = 3;

/// Benchmark results. Rates are per second of the caller's clock.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    /// Schedules generated, run and checked per second.
    pub schedules_per_second: f64,
    /// Events per second during the search.
    pub search_per_second: f64,
    /// Events per second when sessions play the same scenario without faults.
    pub plain_per_second: f64,
    /// Number of events in all schedules, identical on every platform.
    pub events: u64,
    /// Number of schedules with a violation, identical on every platform.
    pub violations: usize,
}

/// Runs the benchmark; `now_ms` is the caller's clock.
pub fn run(now_ms: &dyn Fn() -> f64) -> Report {
    let search = Search::new(SCENARIO, Options::default());
    let (Ok(search), Ok(plain)) = (search, load(&format!("{SCENARIO}{PLAIN_END}"))) else {
        unreachable!("the scenario is valid")
    };
    let mut report = Report::default();
    for _ in 0..ROUNDS {
        let (begin, before) = (now_ms(), search.events());
        report.violations = (1..=SCHEDULES).filter_map(|index| search.try_schedule(index)).count();
        let seconds = (now_ms() - begin) / 1e3;
        report.events = search.events() - before;
        report.schedules_per_second =
            report.schedules_per_second.max(f64::from(SCHEDULES) / seconds);
        report.search_per_second = report.search_per_second.max(report.events as f64 / seconds);

        let begin = now_ms();
        let events: u32 = (0..SCHEDULES).map(|_| play(&plain).event()).sum();
        let per_second = f64::from(events) / (now_ms() - begin) * 1e3;
        report.plain_per_second = report.plain_per_second.max(per_second);
    }
    report
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            f,
            "search   {:>6.0} schedules/s per core   ({SCHEDULES} schedules, {} events, {} violations)",
            self.schedules_per_second, self.events, self.violations
        )?;
        write!(
            f,
            "         {:>6.2} million events/s: {:.0} % of the plain engine's {:.2} on the same scenario",
            self.search_per_second / 1e6,
            self.search_per_second / self.plain_per_second * 100.0,
            self.plain_per_second / 1e6
        )
    }
}
