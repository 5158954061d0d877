//! The table in `docs/limits.md` gives the limits that the code enforces.

use std::path::Path;

use lockstep_analysis::counterfactual::MAX_BRANCH_EVENTS;
use lockstep_scenario::load;
use lockstep_sim::monitor::tracker::MAX_BREACHES;
use lockstep_sim::protocol::command::{MAX_BODY_BYTES, MAX_TIME_MS, Refusal};
use lockstep_sim::session::{
    MAX_EVENTS, MAX_FACTS, MAX_SCHEDULED_EVENTS, MAX_SNAPSHOT_BYTES, MAX_SNAPSHOT_BYTES_PER_EVENT,
    MAX_SNAPSHOTS,
};
use lockstep_sim::world::capacity::Capacity;

use crate::{numbered, session, setup};

fn read(path: &str) -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    String::from_utf8(std::fs::read(root.join(path)).unwrap()).unwrap()
}

/// Parses the digits of a text, ignoring separators and units.
fn number(text: &str) -> Option<u64> {
    text.chars().filter(char::is_ascii_digit).collect::<String>().parse().ok()
}

/// Returns the value of a row that has a constant.
fn constant(row: &str) -> Option<u64> {
    Some(match row {
        "Events in a run" => MAX_EVENTS.into(),
        "Log records (facts) in a run" => MAX_FACTS,
        "Pending events" => MAX_SCHEDULED_EVENTS,
        "Times and durations" => MAX_TIME_MS as u64 / 86_400_000,
        "Message body" => MAX_BODY_BYTES.into(),
        "Snapshots" => MAX_SNAPSHOTS as u64,
        "Memory of snapshots" => MAX_SNAPSHOT_BYTES as u64 >> 20,
        "Size of a snapshot, for each event since the last" => MAX_SNAPSHOT_BYTES_PER_EVENT as u64,
        "Guarantee violations kept" => MAX_BREACHES as u64,
        "Events simulated to verify a fix" => MAX_BRANCH_EVENTS.into(),
        // This crate cannot depend on the page.
        "File opened in the page" => {
            let source = read("src/page/web/screens/workbench/panel/files.rs");
            let line = source.lines().find(|line| line.contains("const MAX_BYTES"))?;
            number(line.split_once('=')?.1)?
        }
        _ => return None,
    })
}

/// Returns a scenario that uses `n` of what a row limits.
fn scenario(row: &str, n: u64) -> String {
    let load = |options: String| format!("at 0 p1 sends {options}\n");
    let more = match row {
        "Lines in a scenario" => return setup(4) + &"# text\n".repeat(n as usize - 3),
        "Line length" => "#".repeat(n as usize),
        "Queues of a topic on each broker" => return setup(n),
        "Brokers" => numbered("add broker b#", n - 1),
        "Proxies" => numbered("add proxy x#", n - 1),
        "Producers" => numbered("producer more#", n - 1),
        "Consumer starts" => numbered("consumer c# in billing", n),
        // Four system topics, `orders`, and the two topics of `billing`.
        "Topics" => {
            return "topic orders FIFO\ngroup billing reads orders fifo\n".to_owned()
                + &numbered("topic t# FIFO", n - 7);
        }
        "Message groups" => {
            let over = |groups: u64| load(format!("1 message over {groups} groups"));
            over(n / 4).repeat(3) + &over(n - n / 4 * 3)
        }
        "Messages in a label range" => load(format!("A1..A{n}")),
        "Messages in all label ranges together" => {
            // Prose counts too, and is cheap to accept.
            "see A1..A10000\n".repeat(99) + &format!("see A1..A9999 B1..B{}", n - 999_999)
        }
        "Messages in a load" => load(format!("{n} messages")),
        "Message groups in a load" => load(format!("1 message over {n} groups")),
        "Rate of a load" => load(format!("1 message, {n} a second")),
        "Messages in a batch or receive" => format!("at 0 billing batch {n}"),
        "Consumer threads" => format!("consumer c1 in billing, {n} threads"),
        "Producer threads" => format!("producer p2 {n} threads"),
        "Delay levels" => format!("delay-levels{}", " 1s".repeat(n as usize)),
        _ => panic!("the row `{row}` has no check"),
    };
    setup(4) + &more
}

/// Runs the commands of a scenario. Returns the first refusal, or `Err(None)` for a syntax error.
fn accept(text: &str) -> Result<(), Option<Refusal>> {
    let mut session = session(&load(text).map_err(|_| None)?);
    // Commands at time 0 run before all other events.
    session.seek_event(session.journal().len() as u32);
    session.world().shared.refusals.values().next().map_or(Ok(()), |why| Err(Some(why.clone())))
}

#[test]
fn every_row_gives_the_enforced_limit() {
    let page = read("docs/limits.md");
    let table = page.lines().take_while(|line| !line.starts_with("## "));
    let cells = table.filter_map(|line| {
        let mut cells = line.strip_prefix("| ")?.split(" | ");
        Some((cells.next()?, number(cells.next()?)?))
    });
    let (mut rows, mut capacities) = (0, 0);
    for (row, max) in cells {
        rows += 1;
        if let Some(value) = constant(row) {
            assert_eq!(max, value, "{row}");
            continue;
        }
        assert_eq!(accept(&scenario(row, max)), Ok(()), "{row}: {max}");
        let above = accept(&scenario(row, max + 1));
        assert!(above.is_err(), "{row}: {} is accepted", max + 1);
        if let Err(Some(Refusal::LimitReached { limit })) = above {
            assert_eq!(Capacity::of_limit(limit).map(|of| of.max() as u64), Some(max), "{row}");
            capacities += 1;
        }
    }
    assert_eq!((rows, capacities), (29, 6), "a row is missing");
}
