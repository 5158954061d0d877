//! Generated systems: each counterexample is real, and no ordinary variation breaks a guarantee.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use fastrand::Rng;
use lockstep_analysis::order::OrderVerdict;

use super::{assert_breaks, incidents, overtaken, run, verdicts};
use crate::support::sample::{sample, share};

const SYSTEMS: u64 = 600;
/// The variations that each guaranteed system has to survive.
const VARIATIONS: usize = 12;
/// The longest slow call, which is below every invisible time here.
const MAX_CALL_MS: u32 = 8_000;
const MAX_TRAVEL_MS: u32 = 2_800;

#[derive(Clone)]
struct Send {
    label: String,
    /// The time since the previous send.
    pause_ms: u32,
    producer: &'static str,
    options: String,
    travel_ms: u32,
    /// The condition of the rule that sends it, in place of its time.
    after: Option<String>,
}

#[derive(Clone)]
pub(super) struct System {
    pub is_grpc: bool,
    declarations: String,
    sends: Vec<Send>,
    /// Listener rules, and consumers that join and leave.
    events: String,
}

fn pick<T: Copy>(rng: &mut Rng, values: &[T]) -> T {
    values[rng.usize(..values.len())]
}

/// Returns true one time in five, so that most choices are correct.
fn errs(rng: &mut Rng) -> bool {
    rng.u8(..5) == 0
}

impl System {
    pub(super) fn generate(seed: u64) -> Self {
        let rng = &mut Rng::with_seed(seed);
        let is_grpc = rng.bool();
        let mut declarations = String::new();
        let mut declare = |line: String| writeln!(declarations, "{line}").unwrap();

        let models = if is_grpc { ["5.1", "5.3", "5.5", "documents"] } else { ["4.9"; 4] };
        declare(format!("seed {seed}\nmodel {}", pick(rng, &models)));
        declare(format!("latency {}ms", pick(rng, &[0, 0, 5, 30])));
        declare(format!(
            "topic orders {} {} queues",
            if is_grpc { "FIFO" } else { "" },
            rng.u8(1..=4)
        ));

        let listener = if errs(rng) { "concurrent" } else { "fifo" };
        let batch = if is_grpc { 1 } else { pick(rng, &[1, 1, 3]) };
        let threads = pick(rng, &[1, 4, 20]);
        declare(format!(
            "group billing reads orders {listener}, handles in 50ms..400ms, batch {batch}, threads {threads}"
        ));

        for name in ["p1", "p2"] {
            let selector = match (is_grpc, errs(rng)) {
                (true, _) => "by message-group",
                (false, false) => "by hash",
                (false, true) => pick(rng, &["by round-robin", "queue 0"]),
            };
            let mode = if errs(rng) { "async" } else { "sync" };
            declare(format!("producer {name} selects {selector}, {mode}, 2 threads"));
        }

        let client = if is_grpc { pick(rng, &["grpc push", "simple in a loop"]) } else { "push" };
        for number in 1..=rng.u8(1..=3) {
            declare(format!("consumer c{number} in billing {client}"));
        }

        let at_ms = rng.u32(3_000..12_000);
        let events = match rng.u8(..6) {
            0 => format!("at {at_ms}ms c9 joins billing {client}\n"),
            1 => format!("at {at_ms}ms c1 crashes\nat 20s c9 joins billing {client}\n"),
            _ => String::new(),
        };
        Self { is_grpc, declarations, sends: sends(rng, is_grpc), events }
    }

    /// Returns a system in which rules send some messages. Most follow the one before them in their
    /// series, and the others any earlier message.
    fn with_rules(seed: u64) -> Self {
        let mut system = Self::generate(seed);
        let rng = &mut Rng::with_seed(!seed);

        for index in 1..system.sends.len() {
            let (earlier, [send, ..]) = system.sends.split_at_mut(index) else { continue };
            let previous = earlier.iter().rfind(|one| one.label[..1] == send.label[..1]);
            let any = &earlier[rng.usize(..index)];
            let cause = previous.filter(|_| !errs(rng)).unwrap_or(any);

            if previous.is_some_and(|one| one.after.is_some()) && !errs(rng) || rng.bool() {
                let stage = pick(rng, &["sent", "handled"]);
                let unless = format!(" unless {} handled,", any.label);
                let unless = if rng.u8(..10) == 0 { &unless } else { "" };
                send.after = Some(format!("after {} {stage},{unless}", cause.label));
                send.producer = pick(rng, &["p1", "p2"]);
            }
        }
        system
    }

    /// Returns the system with closer sends, a slower send, a slower call or a failure.
    fn varied(&self, rng: &mut Rng) -> Self {
        let mut varied = self.clone();
        if rng.bool() {
            varied.sends.iter_mut().for_each(|send| send.pause_ms = rng.u32(1..=send.pause_ms));
        }

        let send = &mut varied.sends[rng.usize(..self.sends.len())];
        match rng.u8(..3) {
            0 => send.travel_ms = rng.u32(..MAX_TRAVEL_MS),
            1 => {
                let call_ms = rng.u32(1..MAX_CALL_MS);
                writeln!(varied.events, "at 0s {} takes {call_ms}ms once", send.label).unwrap();
            }
            _ => writeln!(varied.events, "at 0s {} fails once", send.label).unwrap(),
        }
        varied
    }

    pub(super) fn first_label(&self) -> &str {
        &self.sends[0].label
    }

    fn source(&self) -> String {
        self.open_source() + "run until 5m\n"
    }

    /// Returns its source without a `run until`.
    pub(super) fn open_source(&self) -> String {
        let mut source = self.declarations.clone();
        let mut at_ms = 3_000;
        for Send { label, pause_ms, producer, options, travel_ms, after } in &self.sends {
            at_ms += pause_ms;
            let head = after.clone().unwrap_or_else(|| format!("at {at_ms}ms"));
            writeln!(source, "{head} {producer} sends {label}, travel {travel_ms}ms{options}")
                .unwrap();
        }
        source + &self.events
    }
}

fn sends(rng: &mut Rng, is_grpc: bool) -> Vec<Send> {
    let has_producers = errs(rng);
    let has_threads = errs(rng);
    let has_delays = !is_grpc && errs(rng);

    let mut numbers = BTreeMap::new();
    let mut sends = Vec::new();
    for _ in 0..rng.u8(3..8) {
        let series = pick(rng, &["A", "A", "B"]);
        let number = numbers.entry(series).or_insert(0);
        *number += 1;

        let mut options = String::new();
        if has_threads && rng.bool() {
            options += ", on thread 2";
        }
        if has_delays && rng.bool() {
            options += ", delay level 1";
        }

        sends.push(Send {
            label: format!("{series}{number}"),
            pause_ms: pick(rng, &[600, 1_500, 4_000, 9_000]),
            producer: if has_producers { pick(rng, &["p1", "p2"]) } else { "p1" },
            options,
            travel_ms: 0,
            after: None,
        });
    }
    sends
}

/// Tests the verdict of each generated system, and counts the verdicts.
fn check(generate: fn(u64) -> System) -> BTreeMap<&'static str, u64> {
    let mut counts: BTreeMap<&str, u64> = BTreeMap::new();
    for seed in sample(0..SYSTEMS) {
        let system = generate(seed);
        let source = system.source();
        let order = verdicts(&source).remove(0);
        *counts.entry(order.verdict.code()).or_default() += 1;

        if let Some(found) = &order.counterexample {
            assert_breaks(&source, "billing", found);
        }
        if order.verdict != OrderVerdict::Guaranteed {
            continue;
        }

        let mut rng = Rng::with_seed(seed);
        for _ in 0..VARIATIONS {
            let varied = system.varied(&mut rng).source();
            let session = run(&varied);
            assert!(overtaken(&session) == 0 || incidents(&session) > 0, "seed {seed}:\n{varied}");
        }
    }
    counts
}

#[test]
fn counterexamples_are_real_and_guarantees_survive_ordinary_variations() {
    let counts = check(System::generate);
    assert!(counts["guaranteed"] > share(SYSTEMS) / 4, "{counts:?}");
    assert!(counts["only-this-time"] > share(SYSTEMS) / 4, "{counts:?}");
    assert!(counts.get("not-guaranteed") < Some(&(share(SYSTEMS) / 20)), "{counts:?}");
}

#[test]
fn the_same_holds_with_rules() {
    let counts = check(System::with_rules);
    assert!(counts["guaranteed"] > share(SYSTEMS) / 6, "{counts:?}");
    assert!(counts["only-this-time"] > share(SYSTEMS) / 10, "{counts:?}");
}
