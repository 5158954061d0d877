//! The commands on large runs: their growth with the messages, and the cost of a diagnosis.

use std::fs;

use super::usage::{Cli, MAX_GROWTH, Usage, cell, growth};
use crate::Result;
use crate::suite::Scope;

/// Numbers of messages.
const SIZES: [u32; 2] = [10_000, 100_000];
const MESSAGES_PER_SECOND: u32 = 200;
/// The same at both sizes, because the state at the crash decides how many fixes are replayed.
const CRASH_AT_S: u32 = 55;
/// Maximum ratio of `diagnose` to `check` on a healthy run.
const MAX_DIAGNOSE_RATIO: f64 = 5.0;
/// Maximum ratio of `diagnose` to `summary` on [`OVERLOAD`] and [`LUCKY`].
const MAX_REPLAY_RATIO: f64 = 15.0;

/// A large run with many candidate remedies: an overload and a crash.
const OVERLOAD: &str = "model 5.5
topic t FIFO 4 queues
group g reads t fifo, handles in 100ms
producer p
consumer c1 in g grpc push
consumer c2 in g grpc push
at 3s p sends 100000 messages over 50 groups, 200 a second
at 20s c1 crashes
run until 620s
";

/// A large run that is in order, although its sends are asynchronous.
const LUCKY: &str = "topic t 8 queues
group g reads t orderly, handles in 5ms, from first
producer p selects by hash, async
consumer c1 in g
consumer c2 in g
at 30s p sends 100000 messages over 100 groups, 200 a second
run until 650s
";

/// Each command with the arguments after the file.
const COMMANDS: [(&str, &[&str]); 4] = [
    ("check", &[]),
    ("explain", &["A3"]),
    ("diagnose", &[]),
    ("compare", &["--with", "blocking-message-group"]),
];

/// Each client stack with its producer options and consumer kind.
const STACKS: [(&str, &str, &str); 2] =
    [("classic", "selects by hash", "push"), ("grpc", "", "grpc push")];

const CASES: [&str; 3] = ["healthy", "poison", "crash"];

/// Measures every command at both sizes. The sample is the first stack's healthy run.
pub(super) fn messages(cli: &Cli) -> Result<Vec<String>> {
    let mut runs: Vec<_> =
        STACKS.iter().flat_map(|stack| CASES.map(|case| (stack, case))).collect();
    if cli.scope == Scope::Sample {
        runs.truncate(1);
    }

    println!("User CPU time and peak resident memory");
    println!("{:<26}{:>18}{:>18}{:>8}", "messages", SIZES[0], SIZES[1], "ratio");
    let mut missed = Vec::new();
    for (&(stack, producer, consumer), case) in runs {
        let files = SIZES.map(|size| cli.dir.join(format!("{stack}-{case}-{size}.scn")));
        for (file, size) in files.iter().zip(SIZES) {
            fs::write(file, scenario((producer, consumer), case, size))?;
        }

        let mut rows = Vec::new();
        for (command, args) in COMMANDS {
            let row = cli.measure_growth(command, &files, args)?;
            let [small, large] = row.map(cell);
            println!("{stack:<8}{case:<9}{command:<9}{small}{large}{:>8.1}", growth(row));
            rows.push(row);
        }
        if case == "healthy" {
            let [small, large] = diagnose_ratios(&rows);
            println!("{stack:<8}{:<18}{small:>18.1}{large:>18.1}", "diagnose / check");
        }
        missed.extend(misses(case, &rows).iter().map(|miss| format!("{stack} {case}: {miss}")));
    }
    Ok(missed)
}

/// Compares `diagnose` with `summary` on runs that need replays.
pub(super) fn replays(cli: &Cli) -> Result<Vec<String>> {
    println!("User CPU time and peak resident memory");
    println!("{:<26}{:>18}{:>18}{:>8}", "", "summary", "diagnose", "ratio");
    let mut missed = Vec::new();
    for (name, source) in [("overload", OVERLOAD), ("lucky", LUCKY)] {
        let file = cli.dir.join(format!("{name}.scn"));
        fs::write(&file, source)?;

        let commands = ["summary", "diagnose"].map(|command| cli.command(command, &file, &[]));
        let row = cli.measure_pair(commands)?;
        let ratio = growth(row);
        println!("{name:<26}{}{}{ratio:>8.1}", cell(row[0]), cell(row[1]));
        if ratio > MAX_REPLAY_RATIO {
            missed.push(format!("{name}: {ratio:.1} times summary, above {MAX_REPLAY_RATIO}"));
        }
    }
    Ok(missed)
}

fn scenario((producer, consumer): (&str, &str), case: &str, messages: u32) -> String {
    let seconds = messages / MESSAGES_PER_SECOND;
    // Only 4.x consumers have this option; for the others it is a warning.
    let start = if consumer.contains("grpc") { "" } else { ", from first" };
    let fault = match case {
        "poison" => "at 0 A2 fails always".to_owned(),
        "crash" => format!("at {CRASH_AT_S}s c2 crashes"),
        _ => String::new(),
    };
    format!(
        "topic orders FIFO 8 queues
group billing reads orders fifo, handles in 5ms{start}
producer p1 {producer}
consumer c1 in billing {consumer}
consumer c2 in billing {consumer}
at 30s p1 sends {messages} messages over 100 groups, {MESSAGES_PER_SECOND} a second
{fault}
run until {}s
expect order kept
",
        150 + seconds
    )
}

/// Returns the ratio of `diagnose` to `check` at each size. `rows` follows [`COMMANDS`].
fn diagnose_ratios(rows: &[[Usage; 2]]) -> [f64; 2] {
    [0, 1].map(|size| rows[2][size].user_seconds / rows[0][size].user_seconds)
}

/// Describes the targets that the commands of one scenario miss.
fn misses(case: &str, rows: &[[Usage; 2]]) -> Vec<String> {
    let ratios = COMMANDS.iter().zip(rows).map(|((command, _), row)| (command, growth(*row)));
    let mut misses: Vec<String> = ratios
        .filter(|(_, ratio)| *ratio > MAX_GROWTH)
        .map(|(command, ratio)| format!("{command} grows {ratio:.1} times, above {MAX_GROWTH}"))
        .collect();
    let ratio = diagnose_ratios(rows).into_iter().fold(0.0, f64::max);
    if case == "healthy" && ratio > MAX_DIAGNOSE_RATIO {
        misses.push(format!("diagnose costs {ratio:.1} times check, above {MAX_DIAGNOSE_RATIO}"));
    }
    misses
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ratios_above_the_targets_are_reported() {
        let row =
            |seconds: [f64; 2]| seconds.map(|user_seconds| Usage { user_seconds, peak_bytes: 0 });
        let rows = [[1.0, 10.0], [1.0, 15.0], [6.0, 50.0], [1.0, 16.0]].map(row);
        let growth = "compare grows 16.0 times, above 15";
        assert_eq!(misses("crash", &rows), [growth]);
        assert_eq!(misses("healthy", &rows), [growth, "diagnose costs 6.0 times check, above 5"]);
    }
}
