//! The limits of a run: their documented values, and the cause reported when one is reached.
#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

mod causes;
mod documented;

use lockstep_scenario::Program;
use lockstep_sim::session::Session;

fn session(program: &Program) -> Session {
    Session::new(program.seed, program.model.clone(), program.journal())
}

/// Returns a topic `orders`, an ordered group `billing` and a producer `p1`.
fn setup(queues: u64) -> String {
    format!("topic orders FIFO {queues} queues\ngroup billing reads orders fifo\nproducer p1\n")
}

/// Repeats a line with `#` replaced by the numbers from 1 to `count`.
fn numbered(line: &str, count: u64) -> String {
    (1..=count).map(|n| line.replace('#', &n.to_string()) + "\n").collect()
}
