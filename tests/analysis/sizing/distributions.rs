//! The failure rate and the Zipf shares agree with their definitions.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::MsgId;
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::distribution::Distribution;
use lockstep_sim::protocol::fact::Fact;

use crate::analysis::helpers::played;

/// Asserts that a count is within four standard deviations of its binomial mean.
#[track_caller]
fn assert_binomial(count: usize, trials: usize, share: f64, context: &str) {
    let mean = trials as f64 * share;
    let deviation = (mean * (1.0 - share)).sqrt();
    assert!((count as f64 - mean).abs() <= 4.0 * deviation, "{context}: {count}, not {mean}");
}

/// Returns whether each listener call failed, by message.
fn failures(seed: u32, group: &str, client: &str) -> BTreeMap<MsgId, Vec<bool>> {
    let session = played(&format!(
        "seed {seed}\ntopic orders FIFO 16 queues\ngroup billing reads orders {group}\n\
         producer p1\nconsumer c1 in billing {client}\n\
         at 3s p1 sends 4000 messages over 400 groups, 100 a second\nrun until 3m\n"
    ));
    let mut calls = BTreeMap::<_, Vec<_>>::new();
    for record in session.facts() {
        if let Fact::HandlingEnded { msg, outcome, .. } = record.fact {
            calls.entry(msg).or_default().push(outcome != Outcome::Success);
        }
    }
    calls
}

#[test]
fn failure_rate_is_the_share_of_calls_and_retries_are_independent() {
    for (listener, client, percent) in [
        ("orderly", "push", 5.0),
        ("concurrent", "push", 30.0),
        ("orderly", "grpc push", 0.5),
        ("concurrent, max-attempts 3", "push", 20.0),
    ] {
        let group = format!("{listener}, fails {percent}%");
        let calls = failures(1, &group, client);
        for attempt in 0..2 {
            let made = calls.values().filter_map(|failed| failed.get(attempt));
            let failed = made.clone().filter(|failed| **failed).count();
            assert!(failed > 0 || attempt > 0, "{group}");
            assert_binomial(failed, made.count(), percent / 100.0, &group);
        }
    }
}

#[test]
fn seed_decides_which_calls_fail() {
    let run = |seed| failures(seed, "concurrent, fails 5%", "push");
    assert_eq!(run(1), run(1));
    assert_ne!(run(1), run(2));
}

#[test]
fn share_of_each_message_group_follows_zipf() {
    const MESSAGES: usize = 6_000;
    for (groups, exponent) in [(8, 2.0), (500, 1.3), (500, 2.0), (5_000, 1.0), (20, 0.5)] {
        let load = format!("over {groups} groups, 1000 a second, zipf {exponent}");
        let session = played(&format!("at 1s p1 sends {MESSAGES} messages {load}\n"));
        let mut counts = vec![0; groups];
        for record in session.facts() {
            if let Fact::MessageStored { msg, .. } = record.fact {
                counts[session.world().shared.message_group(msg).unwrap().index()] += 1;
            }
        }
        assert_eq!(counts.iter().sum::<usize>(), MESSAGES, "{load}");
        let weights = Vec::from_iter((1..=groups).map(|rank| (rank as f64).powf(-exponent)));
        let total: f64 = weights.iter().sum();
        let tail = groups / 2;
        for ranks in [0..1, 1..2, 2..3, 3..tail, tail..groups] {
            let share = weights[ranks.clone()].iter().sum::<f64>() / total;
            assert_binomial(counts[ranks].iter().sum(), MESSAGES, share, &load);
        }
        let shown = Distribution::Zipf((exponent * 100.0) as u32).hottest_share(groups as u32);
        assert!((shown - 1.0 / total).abs() < 1e-6, "{load}: {shown}");
    }
}
