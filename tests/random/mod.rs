//! Property tests with random topologies, loads and faults, for classic and gRPC consumers: every
//! guarantee that the configuration provides holds.
//!
//! After every event the shadow model (`shadow.rs`), queue ownership (`owners.rs`) and consumer
//! offsets are checked, and periodically the location of every message (`census.rs`). A failing run
//! is shrunk, printed and saved as a scenario.
//!
//! `LOCKSTEP_RANDOM_RUNS` sets the number of runs and `LOCKSTEP_RANDOM_SEED` the seed.
//! `LOCKSTEP_SOAK_MINUTES` keeps drawing new runs for that long (`cargo xtask soak`).
#![allow(clippy::print_stderr, reason = "a soak reports its progress")]

mod anomalies;
mod census;
mod deliveries;
mod habits;
mod journal;
mod judge;
mod owners;
mod plan;
mod shadow;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use anomalies::Anomaly;
use lockstep_scenario::{load, print_commands};
use plan::{Plan, Stack, plan};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestCaseError, TestError, TestRng, TestRunner};

use crate::support::sample::share;

/// Number of runs in a full run, over all tests.
const RUNS: u32 = 1_000;
/// Number of diagnosed runs in a full run. A diagnosis replays its run for every fix that it tries.
const DIAGNOSED_RUNS: u32 = 150;
/// Number of runs between two clock checks in a soak.
const ROUND: u32 = 50;

/// The run as a scenario.
fn scenario(plan: &Plan) -> String {
    format!(
        "seed {}\nmodel {}\nrun until {}s\n{}",
        plan.seed,
        plan.model,
        judge::END_MS / 1_000,
        print_commands(&journal::journal(plan))
    )
}

fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok()?.parse().ok()
}

/// Checks plans drawn from a seed and returns the results. A failure carries the shrunk plan and the
/// error.
fn round<T>(
    stacks: &'static [Stack],
    (runs, seed): (u32, u64),
    check: fn(&Plan) -> Result<T, String>,
) -> Vec<T> {
    let config = Config { cases: runs, failure_persistence: None, ..Config::default() };
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&seed.to_le_bytes());
    let rng = TestRng::from_seed(RngAlgorithm::ChaCha, &bytes);
    let mut runner = TestRunner::new_with_rng(config, rng);
    let stories = RefCell::new(Vec::new());
    let result = runner.run(&plan(stacks), |plan| {
        let story = check(&plan).map_err(TestCaseError::fail)?;
        stories.borrow_mut().push(story);
        Ok(())
    });
    let Err(error) = result else { return stories.into_inner() };
    let TestError::Fail(reason, plan) = error else { panic!("seed {seed}: {error}") };
    let text = format!("# {reason}\n{}", scenario(&plan));
    let name = format!("random-{seed}-{:?}.scn", stacks[0]).to_lowercase();
    let path = format!("{}/{name}", env!("CARGO_TARGET_TMPDIR"));
    let written = std::fs::write(&path, &text).is_ok();
    let place = if written { path.as_str() } else { "nowhere" };
    panic!("LOCKSTEP_RANDOM_SEED={seed}: {reason}\n{plan:#?}\n--- {place} ---\n{text}");
}

/// Prints how often each documented exception applied.
fn tell(stories: &[judge::Story]) {
    let mut windows = BTreeMap::new();
    for (window, count) in stories.iter().flat_map(|story| &story.windows) {
        *windows.entry(*window).or_insert(0) += count;
    }
    let strict = stories.iter().filter(|story| **story == judge::Story::default()).count();
    let stale: u32 = stories.iter().map(|story| story.stale_starts).sum();
    let unrecorded: u32 = stories.iter().map(|story| story.unrecorded).sum();
    eprintln!(
        "{} runs, {strict} of them without any exception; overlaps {windows:?}, starts of overtaken \
         deliveries {stale}, acknowledgements without a record {unrecorded}",
        stories.len()
    );
}

/// Plays a quarter of the runs, or repeats rounds until the soak ends.
fn explore(stacks: &'static [Stack]) {
    let runs = variable("LOCKSTEP_RANDOM_RUNS").map_or(share(RUNS), |n| n.min(1 << 30) as u32);
    let Some(minutes) = variable("LOCKSTEP_SOAK_MINUTES") else {
        let seed = variable("LOCKSTEP_RANDOM_SEED").unwrap_or(0);
        return tell(&round(stacks, (runs.div_ceil(4), seed), judge::judge));
    };
    let clock = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |d| d.as_nanos() as u64);
    let first = variable("LOCKSTEP_RANDOM_SEED").unwrap_or(clock >> 8);
    let (begin, length) = (Instant::now(), Duration::from_secs(minutes * 60));
    for (done, seed) in (1..).zip(first..) {
        tell(&round(stacks, (ROUND, seed), judge::judge));
        let elapsed = begin.elapsed();
        let left = length.saturating_sub(elapsed).as_secs();
        eprintln!("{stacks:?}: {} runs, seed {seed} was the last, {left} s left", done * ROUND);
        if elapsed >= length {
            return;
        }
    }
}

#[test]
fn classic_orderly_consumers_keep_their_guarantees() {
    explore(&[Stack::Orderly]);
}

#[test]
fn ordered_grpc_consumers_keep_their_guarantees() {
    explore(&[Stack::FifoPush, Stack::Accelerated, Stack::SimpleLoop, Stack::SimpleByHand]);
}

#[test]
fn unordered_consumers_lose_nothing() {
    explore(&[Stack::Concurrent, Stack::FreePush]);
}

const ALL_STACKS: &[Stack] = &[
    Stack::Orderly,
    Stack::Concurrent,
    Stack::FifoPush,
    Stack::Accelerated,
    Stack::FreePush,
    Stack::SimpleLoop,
    Stack::SimpleByHand,
];

#[test]
fn mixed_consumer_groups_keep_their_guarantees() {
    explore(ALL_STACKS);
}

#[test]
fn diagnosis_reports_every_duplicate_loss_and_reordering() {
    let runs =
        variable("LOCKSTEP_RANDOM_RUNS").map_or(share(DIAGNOSED_RUNS), |n| n.min(1 << 30) as u32);
    let seed = variable("LOCKSTEP_RANDOM_SEED").unwrap_or(0);
    let seen = round(ALL_STACKS, (runs, seed), judge::diagnosed);
    for anomaly in [Anomaly::Duplicate, Anomaly::Loss, Anomaly::Reordering] {
        let count = seen.iter().filter(|run| run.contains(&anomaly)).count();
        eprintln!("{anomaly:?} in {count} of {runs} runs");
        assert!(count > 0, "no run has a {anomaly:?}");
    }
}

proptest! {
    #![proptest_config(Config { cases: 200, failure_persistence: None, ..Config::default() })]

    /// The scenario printed for a failure reproduces the failing run.
    #[test]
    fn printed_scenario_reproduces_the_run(plan in plan(&[Stack::Orderly, Stack::FreePush, Stack::SimpleByHand])) {
        let text = scenario(&plan);
        let program = load(&text).map_err(|e| TestCaseError::fail(format!("{e:?}\n{text}")))?;
        prop_assert_eq!(program.seed, plan.seed);
        prop_assert_eq!(program.journal(), journal::journal(&plan));
    }
}
