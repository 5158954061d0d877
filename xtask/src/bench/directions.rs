//! The growth of the commands' time with something other than the traffic.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;

use super::usage::{Cli, MAX_GROWTH, growth};
use crate::{Error, Result};

/// A quantity that is multiplied by ten.
struct Direction {
    name: &'static str,
    command: &'static str,
    /// The smaller size.
    size: u32,
    scenario: fn(u32) -> String,
}

impl Direction {
    /// Describes a growth of the total CPU time, if it is above the limit.
    fn miss(&self, growth: f64) -> Option<String> {
        let name = self.name;
        (growth > MAX_GROWTH)
            .then(|| format!("{name}: {growth:.1} times the CPU, above {MAX_GROWTH}"))
    }
}

const DIRECTIONS: [Direction; 7] = [
    Direction { name: "dead letters", command: "diagnose", size: 1_000, scenario: dead_letters },
    Direction { name: "crashes", command: "diagnose", size: 20, scenario: crashes },
    Direction { name: "consumer groups", command: "diagnose", size: 10, scenario: consumer_groups },
    Direction { name: "lucky groups", command: "diagnose", size: 10, scenario: lucky_groups },
    Direction { name: "expectations", command: "check", size: 900, scenario: expectations },
    Direction { name: "chained rules", command: "diagnose", size: 1_500, scenario: chained_rules },
    Direction { name: "timeouts", command: "diagnose", size: 600, scenario: timeouts },
];

/// Measures every direction, and describes those whose CPU time grows too fast.
pub(super) fn measure(cli: &Cli) -> Result<Vec<String>> {
    println!("User CPU time, in total and per event of the run");
    println!("{:<26}{:>29}{:>29}{:>8}{:>11}", "", "small", "ten times", "ratio", "per event");
    let mut missed = Vec::new();
    for direction in DIRECTIONS {
        let Direction { name, command, size, scenario } = direction;
        let sizes = [size, 10 * size];
        let files =
            sizes.map(|size| cli.dir.join(format!("{}-{size}.scn", name.replace(' ', "-"))));
        for (file, size) in files.iter().zip(sizes) {
            fs::write(file, scenario(size))?;
        }

        let row = cli.measure_growth(command, &files, &[])?;
        let cell = |index: usize| -> Result<_> {
            let (size, seconds) = (sizes[index], row[index].user_seconds);
            let micros = seconds * 1e6 / events(cli, &files[index])?;
            Ok((micros, format!("{size:>7}{seconds:>9.3} s{micros:>8.2} µs")))
        };
        let (small, large) = (cell(0)?, cell(1)?);
        let (ratio, per_event) = (growth(row), large.0 / small.0);
        println!("{name:<17}{command:<9}{}{}{ratio:>8.1}{per_event:>11.1}", small.1, large.1);
        missed.extend(direction.miss(ratio));
    }
    Ok(missed)
}

/// Returns the number of events in the run of a scenario.
fn events(cli: &Cli, file: &Path) -> Result<f64> {
    let output = cli.command("check", file, &["--json"]).output()?;
    let report: Option<serde_json::Value> = serde_json::from_slice(&output.stdout).ok();
    let events = report.and_then(|report| report["files"][0]["result"]["events"].as_f64());
    events.ok_or_else(|| Error(format!("`lockstep check {}` gave no result", file.display())))
}

const HEAD: &str = "topic orders FIFO 8 queues\nproducer p1 selects by hash\n";

fn dead_letters(count: u32) -> String {
    format!(
        "{HEAD}group billing reads orders orderly, handles in 5ms, max-reconsume-times 1, suspend 10ms
consumer c1 in billing
at 0 every message fails always
at 5s p1 sends {count} messages over 100 groups, 50 a second
run until {}s
",
        15 + count / 50
    )
}

/// One of two consumers crashes every 100 s and restarts, under constant traffic.
fn crashes(count: u32) -> String {
    let mut text = format!(
        "{HEAD}group billing reads orders orderly, handles in 50ms
consumer c1 in billing
consumer c2 in billing
at 5s p1 sends {} messages over 20 groups, 1 a second
run until {}s
",
        100 * count,
        100 * count + 100
    );
    for at in (0..count).map(|crash| 100 * crash + 28) {
        let _ = writeln!(text, "at {at}s c2 crashes\nat {}s c2 starts", at + 5);
    }
    text
}

/// Every consumer group is blocked by the same poison message.
fn consumer_groups(count: u32) -> String {
    let mut text = HEAD.to_owned();
    for group in 1..=count {
        let _ = writeln!(text, "group g{group} reads orders orderly, handles in 5ms");
        let _ = writeln!(text, "consumer c{group} in g{group}");
    }
    text + "at 0 A2 fails always\nat 5s p1 sends A1..A20 B1..B20\nrun until 2m\n"
}

/// Every consumer group keeps the order by luck, and so needs a counterexample.
fn lucky_groups(count: u32) -> String {
    let mut text = HEAD.to_owned();
    for group in 1..=count {
        let _ = writeln!(text, "group g{group} reads orders concurrent, handles in 5ms");
        let _ = writeln!(text, "consumer c{group} in g{group}");
    }
    text + "at 5s p1 sends A1..A100, every 1s\nrun until 2m\n"
}

/// One expectation for each message.
fn expectations(count: u32) -> String {
    let mut text = format!(
        "{HEAD}group billing reads orders orderly, handles in 5ms
consumer c1 in billing
at 5s p1 sends A1..A{count}, every 10ms
run until {}s
",
        15 + count / 100
    );
    for number in 1..=count {
        let _ = writeln!(text, "expect A{number} handled once");
    }
    text
}

/// Two producers continue one message group in turns.
fn chained_rules(count: u32) -> String {
    let mut text = format!(
        "{HEAD}group billing reads orders orderly, handles in 5ms
producer p2 selects by hash
consumer c1 in billing
at 5s p1 sends A1
run until {}s
",
        15 + count / 100
    );
    for number in 1..=count {
        let (producer, next) = (1 + number % 2, number + 1);
        let _ = writeln!(text, "after A{number} handled, p{producer} sends A{next}");
    }
    text
}

/// Each order has a timeout of two rules, and every other one is paid too late.
fn timeouts(count: u32) -> String {
    let mut text = format!(
        "{HEAD}group billing reads orders orderly, handles in 1ms
producer p2 selects by hash
consumer c1 in billing
run until {}s
",
        30 + count / 100
    );
    for order in 0..count {
        let letter = |place: u32| char::from(b'A' + (order / 26_u32.pow(place) % 26) as u8);
        let series = String::from_iter([2, 1, 0].map(letter));
        let at_ms = 5_000 + 10 * order;
        let _ = writeln!(
            text,
            "after {series}1 handled, p2 sends {series}3, delay level 2
after {series}3 handled, unless {series}2 handled, p2 sends {series}4
at {at_ms}ms p1 sends {series}1 {series}2, every {}s",
            if order % 2 == 0 { 1 } else { 10 }
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn linear_growth_passes_and_higher_powers_fail_in_every_direction() {
        for direction in DIRECTIONS {
            let passes = [1.0, 1.5, 2.0].map(|power| direction.miss(10_f64.powf(power)).is_none());
            assert_eq!(passes, [true, false, false], "{}", direction.name);
        }
    }
}
