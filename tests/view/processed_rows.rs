//! The rows of the Processed column in small scenarios.

use lockstep_sim::base::ids::{ClientId, GroupId, Ms, MsgId};
use lockstep_sim::processed::{Mark, Processed, Row};
use lockstep_sim::protocol::command::Command;
use lockstep_sim::session::Session;
use lockstep_sim::world::World;

const GROUP: GroupId = GroupId(0);

/// Runs a scenario up to `at_ms`.
fn session(text: &str, at_ms: Ms) -> Session {
    let program = lockstep_scenario::load(text).unwrap_or_else(|p| panic!("{text}\n{p:?}"));
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(at_ms);
    session
}

/// Returns the message with a label.
fn message(session: &Session, label: &str) -> MsgId {
    let shared = &session.world().shared;
    let mut all = (0..shared.messages.len() as u32).map(MsgId);
    all.find(|msg| shared.label(*msg).to_string() == label).unwrap_or_else(|| panic!("no {label}"))
}

/// Returns a scenario with one queue, one consumer and the messages A1 to A3, sent at 3 s.
fn scenario(listener: &str, consumer: &str, more: &str) -> String {
    format!(
        "topic orders FIFO 1 queue\ngroup billing reads orders {listener}, handles in 100ms\n\
         producer p1\nconsumer c1 in billing {consumer}\nat 3s p1 sends A1 A2 A3\n{more}\n"
    )
}

/// Formats a row: `<` overtook, `*` repeated, `=` deduplicated, `!` dead letter, `?` missing,
/// `~` discarded, and `+N` waiting.
fn text(world: &World, row: &Row) -> String {
    let entries = row.entries.iter().map(|entry| {
        let mark = match entry.mark {
            Mark::InOrder => String::new(),
            Mark::OutOfOrder { before } => format!("<{}", world.shared.label(before)),
            Mark::Repeated => "*".to_owned(),
            Mark::Deduplicated => "=".to_owned(),
            Mark::DeadLettered => "!".to_owned(),
            Mark::Missing => "?".to_owned(),
        };
        let discarded = if entry.is_discarded { "~" } else { "" };
        format!("{}{mark}{discarded}", world.shared.label(entry.msg))
    });
    let waiting = (row.waiting > 0).then(|| format!("+{}", row.waiting));
    entries.chain(waiting).collect::<Vec<_>>().join(" ")
}

fn rows(source: &str, at_ms: Ms) -> Vec<Row> {
    let session = session(source, at_ms);
    Processed::of(&session).rows(session.world(), GROUP, usize::MAX)
}

/// Returns the rows of the first consumer group at a time, separated by `|`.
fn shown(source: &str, at_ms: Ms) -> String {
    let session = session(source, at_ms);
    let rows = Processed::of(&session).rows(session.world(), GROUP, usize::MAX);
    rows.iter().map(|row| text(session.world(), row)).collect::<Vec<_>>().join(" | ")
}

#[test]
fn every_kind_of_consumer_fills_the_row_in_order() {
    for (listener, consumer) in [
        ("orderly", ""),
        ("orderly, batch 3", ""),
        ("concurrent, batch 3", ""),
        ("orderly, autocommit off", ""),
        ("fifo", "grpc push"),
        ("fifo", "simple in a loop"),
    ] {
        let source = scenario(listener, consumer, "");
        assert_eq!(shown(&source, 2_000), "", "{listener}");
        assert_eq!(shown(&source, 3_050), "+3", "{listener}");
        assert_eq!(shown(&source, 9_000), "A1 A2 A3", "{listener}");
    }
}

#[test]
fn a_faster_call_is_marked_when_it_finishes() {
    let source = scenario("concurrent", "", "at 1s A2 takes 2s");
    assert_eq!(shown(&source, 4_000), "A1 A3<A2 +1");
    assert_eq!(shown(&source, 6_000), "A1 A3<A2 A2");
    let row = rows(&source, 6_000).remove(0);
    assert_eq!((row.out_of_order, row.first_anomaly, &*row.series), (1, Some(1), "A"));
}

#[test]
fn overlapping_calls_that_finish_in_order_break_the_row_but_mark_no_entry() {
    let source = scenario("concurrent", "", "at 1s A2 takes 1s\nat 1s A3 takes 2s");
    assert_eq!(shown(&source, 6_000), "A1 A2 A3");
    let (row, run) = (rows(&source, 6_000).remove(0), session(&source, 6_000));
    assert!(row.is_order_broken());
    assert_eq!(row.first_violation, Some((message(&run, "A1"), message(&run, "A2"))));
}

#[test]
fn a_message_that_overtook_another_before_storage_is_marked_once_both_are_stored() {
    let source = scenario("orderly", "", "producer p2\nat 4s p1 sends B2\nat 5s p2 sends B1");
    assert_eq!(shown(&source, 4_900), "A1 A2 A3 | B2");
    assert_eq!(shown(&source, 5_050), "A1 A2 A3 | B2<B1 +1");
    assert_eq!(shown(&source, 6_000), "A1 A2 A3 | B2<B1 B1");
}

#[test]
fn messages_without_a_message_group_are_never_out_of_order() {
    let source = "topic t 1 queue\ngroup g reads t concurrent, handles in 100ms\nproducer p1\n\
        consumer c1 in g\nseries A without message-group\nat 1s A1 takes 1s\nat 3s p1 sends A1 A2\n";
    assert_eq!(shown(source, 6_000), "A2 A1");
    assert!(!rows(source, 6_000)[0].has_message_group);
}

#[test]
fn failures_add_no_entry_until_the_message_is_a_dead_letter() {
    for (listener, consumer) in
        [("orderly, max-reconsume-times 2", ""), ("fifo, retry-max-times 2", "grpc push")]
    {
        let source = scenario(listener, consumer, "at 1s A2 fails always");
        assert_eq!(shown(&source, 3_900), "A1 +2", "{listener}");
        assert_eq!(shown(&source, 120_000), "A1 A2! A3", "{listener}");
    }
}

#[test]
fn a_reset_repeats_or_skips_messages() {
    let back = scenario("orderly", "", "at 20s reset billing in q0 to offset 1");
    assert_eq!(shown(&back, 90_000), "A1 A2 A3 A2* A3*");
    let skip = "at 1s A2 fails always\nat 20s reset billing in q0 to offset 2";
    assert_eq!(shown(&scenario("orderly", "", skip), 90_000), "A1 A2? A3");
}

#[test]
fn a_pending_reset_skips_nothing_that_the_consumer_has_cached() {
    let source = scenario("orderly", "", "at 1s A1 takes 2s\nat 4s reset billing to latest");
    assert_eq!(shown(&source, 4_500), "+3");
    assert_eq!(shown(&source, 90_000), "A1 A2 A3");
}

#[test]
fn a_skipped_message_stops_counting_when_it_is_processed_after_all() {
    let source = "topic orders FIFO 1 queue\ngroup billing reads orders fifo\nproducer p1\n\
        at 1s p1 sends A1\nat 2s reset billing in q0 to offset 1\nat 5s c1 joins billing grpc push\n\
        at 20s reset billing in q0 to offset 0\n";
    assert_eq!((&*shown(source, 15_000), rows(source, 15_000)[0].missing), ("A1?", 1));
    assert_eq!((&*shown(source, 90_000), rows(source, 90_000)[0].missing), ("A1? A1", 0));
}

#[test]
fn work_that_ends_after_a_shutdown_is_discarded_and_repeated() {
    let more = "at 1s A2 takes 2s\nat 4s c1 stops\nat 10s c2 joins billing";
    let source = scenario("orderly", "", more);
    assert_eq!(shown(&source, 9_000), "A1 A2~ +1");
    assert_eq!(shown(&source, 90_000), "A1 A2~ A2* A3");
}

#[test]
fn a_scripted_simple_consumer_finishes_a_message_with_its_ack() {
    let receive = "at 4s c1 receives max-message-num 3, invisible-duration 10s\n";
    let swapped = format!("{receive}at 5s c1 acks A2\nat 6s c1 acks A1");
    assert_eq!(shown(&scenario("fifo", "simple by hand", &swapped), 4_500), "+3");
    assert_eq!(shown(&scenario("fifo", "simple by hand", &swapped), 7_000), "A2<A1 A1 +1");
    let late = format!("{receive}at 20s c1 acks A1");
    assert_eq!(shown(&scenario("fifo", "simple by hand", &late), 21_000), "A1~ +2");
}

#[test]
fn each_broadcasting_consumer_has_its_own_rows() {
    let more = "message-model of billing is broadcasting\nat 1s A2 fails once";
    let source = scenario("concurrent, threads 1", "\nconsumer c2 in billing", more);
    let found = rows(&source, 9_000);
    let consumers: Vec<_> = found.iter().map(|row| row.consumer).collect();
    assert_eq!(consumers, [Some(ClientId(0)), Some(ClientId(1))]);
    assert_eq!(shown(&source, 9_000), "A1 A2? A3 | A1 A2? A3");
}

#[test]
fn messages_that_the_group_filters_out_have_no_row() {
    let source = "topic t FIFO 1 queue\ngroup g reads t tagged x orderly\nproducer p1\n\
        consumer c1 in g\nat 3s p1 sends A1, tag x\nat 3s p1 sends A2 B1, tag y\n";
    assert_eq!(shown(source, 60_000), "A1");
}

#[test]
fn a_window_and_a_position_reach_entries_before_the_latest() {
    let more = "at 4s p1 sends A4..A20\nat 20s reset billing in q0 to offset 18";
    let session = session(&scenario("orderly", "", more), 90_000);
    let (processed, world) = (Processed::of(&session), session.world());
    let row = processed.rows(world, GROUP, 3).remove(0);
    assert_eq!((&*text(world, &row), row.earlier, row.repeated), ("A20 A19* A20*", 19, 2));
    let window = |from, count| -> Vec<usize> {
        let entries = processed.window(world, GROUP, &row, from, count);
        entries.iter().map(|entry| entry.position).collect()
    };
    assert_eq!([window(4, 2), window(21, 5), window(99, 1)], [vec![4, 5], vec![21], vec![]]);
    let (a5, a20) = (message(&session, "A5"), message(&session, "A20"));
    let positions = [a5, a20].map(|msg| processed.position(world, GROUP, &row, msg));
    assert_eq!(positions, [Some(4), Some(21)]);
    let mut earlier = self::session(&scenario("orderly", "", more), 90_000);
    earlier.seek_time(19_000);
    assert_eq!(processed.position(earlier.world(), GROUP, &row, a20), Some(19));
}

#[test]
fn a_command_in_the_past_replaces_the_future() {
    let mut session = session(&scenario("orderly", "", ""), 9_000);
    let mut processed = Processed::of(&session);
    session.seek_time(3_150);
    let stop = lockstep_scenario::load(&scenario("orderly", "", "at 9s c1 crashes"));
    let stop: Command = stop.expect("valid").journal().pop().expect("command").1;
    session.inject(stop);
    session.run_until(9_000);
    processed.feed(&session);
    let row = processed.rows(session.world(), GROUP, 9).remove(0);
    assert_eq!(text(session.world(), &row), "A1 +2");
}

#[test]
fn an_idempotent_listener_ignores_repeats_from_the_time_of_its_statement() {
    let crash = "at 4s c1 crashes\nat 5s c2 joins billing";
    let with = |at: &str| {
        scenario("concurrent", "", &format!("{crash}\n{at} listener of billing is idempotent"))
    };
    assert_eq!(shown(&with("at 9s"), 10_000), "A1 A2 A3 A1* A2* A3*");
    assert_eq!(shown(&with("at 5s"), 10_000), "A1 A2 A3 A1= A2= A3=");
    let row = &rows(&with("at 5s"), 10_000)[0];
    assert_eq!((row.repeated, row.deduplicated, row.first_anomaly), (0, 3, None));
}

#[test]
fn a_second_send_of_a_label_is_a_repeat_if_the_first_was_processed() {
    let idempotent = "listener of billing is idempotent\nat 9s p1 sends A3";
    let dead = "at 0s billing max-reconsume-times 0\nat 1s A3 fails always\nat 8s A3 succeeds";
    for (more, expected) in [
        ("at 9s p1 sends A3", "A1 A2 A3 A3*"),
        ("at 9s p1 sends A1 A1", "A1 A2 A3 A1* A1*"),
        ("at 3s p1 sends A1", "A1 A2 A3 A1*"),
        ("producer p2\nat 9s p2 sends A2", "A1 A2 A3 A2*"),
        (idempotent, "A1 A2 A3 A3="),
        (&format!("{dead}\nat 9s p1 sends A3"), "A1 A2 A3! A3"),
    ] {
        assert_eq!(shown(&scenario("orderly", "", more), 20_000), expected, "{more}");
    }
}
