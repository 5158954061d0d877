//! The figures of small runs whose results follow from arithmetic, and their agreement with the
//! Processed column and the order verdict.

use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::{Figures, Summary};
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::GroupId;
use lockstep_sim::processed::{Processed, Row};

use crate::analysis::helpers::{fifo, map_corpus};

fn summary(text: &str) -> Summary {
    let program = load(&fifo(text)).unwrap();
    let session = play(&program);
    Summary::of(&session, &FactIndex::of(session.facts()), program.until_ms)
}

const BURST: &str = "group billing reads orders orderly, handles in 1s\nconsumer c1 in billing\nat 5s p1 sends A1..A10\nrun until 60s\n";

#[test]
fn burst_on_one_queue_keeps_its_one_usable_thread_busy() {
    let summary = summary(BURST);
    let Figures {
        processed,
        peak_lag,
        waiting,
        longest_stall_ms,
        latency,
        utilisation_percent,
        ..
    } = summary.total();
    assert_eq!((summary.sent, processed, peak_lag, waiting, longest_stall_ms), (10, 10, 10, 0, 0));
    assert_eq!(
        latency.map(|one| (one.p50_ms, one.p99_ms, one.max_ms)),
        Some((5_000, 10_000, 10_000))
    );
    assert_eq!(utilisation_percent, Some(100));
    let group = &summary.groups[0];
    assert_eq!((group.peak_lag_at_ms, group.lag.last()), (5_000, Some(&(15_000, 0))));
}

#[test]
fn utilisation_is_busy_time_over_the_time_of_the_usable_threads() {
    // 101 calls of 200 ms in 100.2 s.
    let steady = BURST
        .replace("1s\n", "200ms\n")
        .replace("A1..A10", "A1..A101 every 1s")
        .replace("60s", "200s");
    assert_eq!(summary(&steady).total().utilisation_percent, Some(20));
    let concurrent = steady.replace("orderly", "concurrent, threads 4");
    assert_eq!(summary(&concurrent).total().utilisation_percent, Some(5));
    // A batch is one call.
    let batches =
        BURST.replace("orderly", "concurrent, threads 4, batch 5").replace("at 5s", "at 0");
    assert!(summary(&batches).total().utilisation_percent <= Some(50));
}

#[test]
fn retries_in_order_are_a_stall_and_no_duplicates() {
    let figures = summary(&format!("{BURST}at 1s A2 fails 5 times\n")).total();
    // Six calls of 1 s with five pauses of 1 s.
    assert_eq!(
        (figures.longest_stall_ms, figures.is_stalled, figures.duplicates),
        (11_000, true, 0)
    );
}

#[test]
fn idempotent_listener_turns_duplicates_into_ignored_repeats() {
    let replayed = format!("{BURST}at 30s reset billing to time 0\n");
    let counts = |text: &str| {
        let figures = summary(text).total();
        (figures.processed, figures.duplicates, figures.deduplicated)
    };
    assert_eq!(counts(&replayed), (10, 10, 0));
    assert_eq!(counts(&format!("{replayed}listener of billing is idempotent\n")), (10, 0, 10));
}

#[test]
fn each_broadcasting_consumer_has_its_own_figures() {
    let summary = summary(&format!(
        "{BURST}consumer c2 in billing\nmessage-model of billing is broadcasting\n"
    ));
    let rows: Vec<_> = summary
        .groups
        .iter()
        .map(|one| (one.consumer.as_deref(), one.figures.processed, one.figures.duplicates))
        .collect();
    assert_eq!(rows, [(Some("c1"), 10, 0), (Some("c2"), 10, 0)]);
}

#[test]
fn summary_agrees_with_the_processed_column_and_the_order_verdict() {
    map_corpus(|scenario| {
        let (session, mut processed) = (scenario.session(), Processed::default());
        processed.feed(session);
        let groups = (0..session.world().shared.names.groups.len() as u16).map(GroupId);
        let rows: Vec<Row> =
            groups.flat_map(|group| processed.rows(session.world(), group, 0)).collect();
        let sum = |count: fn(&Row) -> usize| rows.iter().map(count).sum::<usize>() as u32;
        let figures = scenario.diagnosis().summary.total();
        assert_eq!(
            (sum(|row| row.repeated), sum(|row| row.waiting)),
            (figures.duplicates, figures.waiting)
        );
        assert_eq!(sum(|row| row.dead_lettered) > 0, figures.dead_letters > 0);
        // A half message is lost before it has a row.
        let has_halves = session.world().shared.messages.iter().any(|message| message.transaction);
        assert!(
            sum(|row| row.missing) == figures.lost
                || has_halves && sum(|row| row.missing) < figures.lost,
            "{rows:?} {figures:?}"
        );
        assert!(!rows.iter().any(Row::is_order_broken) || figures.out_of_order > 0, "{rows:?}");
    });
}
