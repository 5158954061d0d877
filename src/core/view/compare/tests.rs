//! Tests of comparisons on small runs.

mod differences;

use lockstep_analysis::explain::{Headline, Reason};
use lockstep_scenario::Variant;
use lockstep_sim::protocol::fact::Fact;

use super::*;

fn session(text: &str) -> (Session, Ms) {
    let program = lockstep_scenario::load(text).unwrap_or_else(|p| panic!("{text}\n{p:?}"));
    let until_ms = program.until_ms;
    (Session::new(program.seed, program.model.clone(), program.journal()), until_ms)
}

/// Compares two scenarios up to the end of the longer one.
fn compared(a: &str, b: &str) -> Comparison {
    let ((a, a_ms), (b, b_ms)) = (session(a), session(b));
    let mut whole = Comparison::new([&a, &b], a_ms.max(b_ms));
    assert!(whole.advance(usize::MAX));
    let mut pieces = Comparison::new([&a, &b], a_ms.max(b_ms));
    while !pieces.advance(37) {}
    assert_eq!(pieces.first(), whole.first(), "played in pieces it is the same");
    whole
}

fn varied(text: &str, variant: Variant) -> String {
    variant.apply(text).expect("it can be read").expect("it changes something")
}

/// Returns the last event of each run.
fn ends(compared: &Comparison) -> [u32; 2] {
    Side::BOTH.map(|side| compared.world(side).event())
}

fn label(compared: &Comparison, side: Side, msg: Option<MsgId>) -> String {
    compared.world(side).shared.label(msg.expect("it was built")).to_string()
}

const POISON: &str = "\
topic orders FIFO 1 queues
series A message-group order-1
series B message-group order-2
group billing reads orders orderly, handles in 300ms
producer p1 to orders, selects by hash
consumer c1 in billing
at 1s A2 throws always
at 1s p1 sends A1 B1 A2 B2 A3, every 50ms
run until 8s
";

#[test]
fn identical_runs_do_not_diverge() {
    let compared = compared(POISON, POISON);
    assert_eq!(compared.first(), None);
    let found = compared.differences(ends(&compared));
    assert_eq!((found.rows.len(), found.orders.len(), found.same), (0, 0, 5));
}

#[test]
fn a_send_that_fails_in_one_run_is_explained_for_its_reader_in_the_other() {
    let healthy = "topic t 1 queue\ngroup g reads t orderly\nproducer p1 selects by hash\n\
                   consumer c1 in g\nat 3s p1 sends A1\nrun until 20s\n";
    let compared = compared(&format!("{healthy}at 2s lose next 1 send-answer\n"), healthy);

    let why = compared.first().expect("the runs differ").sides[1].why;
    assert!(matches!(why, Some(Headline::Message { reason: Reason::Done, .. })), "{why:?}");
}

#[test]
fn blocking_modes_diverge_after_the_first_failure() {
    let other = varied(POISON, Variant::BlocksMessageGroup);
    let compared = compared(POISON, &other);
    let first = *compared.first().expect("they part");
    // In the first run B2 never starts, because A2 suspends the queue.
    assert_eq!((first.sides[0].how, first.sides[0].record), (How::Nothing, None));
    let Some(Headline::Message { msg, reason: Reason::Behind { head, .. }, .. }) =
        first.sides[0].why
    else {
        panic!("{first:?}")
    };
    let named = [msg, head].map(|msg| label(&compared, Side::First, Some(msg)));
    assert_eq!(named, ["B2", "A2"]);
    let Some(record) = first.sides[1].record else { panic!("{first:?}") };
    let Fact::HandlingStarted { msg, .. } = record.fact else { panic!("{first:?}") };
    assert_eq!(label(&compared, Side::Second, Some(msg)), "B2");
    assert_eq!((first.sides[1].how, first.sides[1].why), (How::Does, None));
    let found = compared.differences(ends(&compared));
    let row = |name: &str| {
        let of = |row: &&Difference| label(&compared, Side::First, row.sides[0].msg) == name;
        found.rows.iter().find(of).copied()
    };
    let b2 = row("B2").expect("B2 stands differently");
    assert_eq!(b2.sides.map(|side| side.state), [State::Waiting, State::Done]);
    assert_eq!(row("A1"), None);
    assert_eq!(row("A3"), None, "A3 waits in both");
    assert!(found.marked[1].contains(&b2.sides[1].msg.expect("it was built")));
}

const TWO_TOPICS: &str = "\
topic orders FIFO 1 queue
topic payments FIFO 1 queue
series A message-group order-1
group billing reads orders and payments orderly, handles in 100ms
producer p1 to orders
consumer c1 in billing
at 3s p1 sends A1 A2
at 4s p1 sends A3 A4 to payments
run until 8s
";

#[test]
fn one_message_group_in_two_topics_has_an_order_in_each() {
    let earlier = TWO_TOPICS.replace("at 4s p1", "at 2s p1");
    let compared = compared(TWO_TOPICS, &earlier);
    let found = compared.differences(ends(&compared));
    assert!(found.orders.is_empty(), "{:?}", found.orders);
}

#[test]
fn a_concurrent_group_begins_the_next_message_at_once() {
    let other = varied(POISON, Variant::Concurrent);
    let compared = compared(POISON, &other);
    let first = *compared.first().expect("they part");
    assert_eq!(first.sides[0].how, How::Later, "{first:?}");
    assert_eq!(first.sides[1].how, How::Does, "{first:?}");
    let later = first.sides[0].record.expect("it does so later");
    let Fact::HandlingStarted { msg, .. } = later.fact else { panic!("{first:?}") };
    assert_eq!(label(&compared, Side::First, Some(msg)), "B1");
    assert!(later.at_ms >= first.at_ms + TOLERANCE_MS, "{first:?}");
    // In the second run A2 is sent back to the broker, and A3 is consumed before it.
    let found = compared.differences(ends(&compared));
    assert!(found.rows.iter().any(|row| row.sides[1].state == State::Done), "{found:?}");
}

#[test]
fn another_queue_is_named_and_small_differences_of_time_are_not() {
    let text = "\
topic orders 4 queues
series A message-group order-1
group billing reads orders orderly, handles in 10ms
producer p1 to orders, selects by hash
consumer c1 in billing
at 1s p1 sends A1 A2 A3, every 500ms
run until 5s
";
    let other = text.replace("selects by hash", "selects by round-robin");
    let parts = compared(text, &other);
    let first = *parts.first().expect("they part");
    for side in Side::BOTH {
        let Some(FactRecord { fact: Fact::MessageStored { .. }, .. }) =
            first.sides[side.index()].record
        else {
            panic!("{first:?}")
        };
    }
    let found = parts.differences(ends(&parts));
    assert!(found.rows.iter().all(|row| row.elsewhere), "{found:?}");
    // The consumption state is the same in both runs and is reported.
    assert!(found.rows.iter().flat_map(|row| row.sides).all(|side| side.state == State::Done));
    // 40 ms is within the tolerance; 400 ms is not.
    let slower = |ms: u32| text.replace("handles in 10ms", &format!("handles in {ms}ms"));
    assert_eq!(compared(text, &slower(50)).first(), None);
    let late = compared(text, &slower(410));
    assert_eq!(late.first().map(|first| first.sides[1].how), Some(How::Later));
}

#[test]
fn an_overtaking_of_a_few_milliseconds_is_seen() {
    let text = "\
topic orders 1 queues
series A message-group order-1
group billing reads orders concurrent, handles in 400ms
producer p1 to orders, selects by hash, async
consumer c1 in billing
at 1s p1 sends A1 A2, every 5ms
run until 3s
";
    let swapped = text.replace("sends A1 A2", "sends A2 A1");
    let compared = compared(text, &swapped);
    let first = compared.first().expect("they part");
    assert!(first.sides.iter().all(|did| did.how == How::Does), "{first:?}");
    let found = compared.differences(ends(&compared));
    let order = found.orders.first().expect("the order differs");
    let names = |side: Side| {
        let msgs = order.sides[side.index()].iter();
        msgs.map(|msg| label(&compared, side, Some(*msg))).collect::<Vec<String>>()
    };
    assert_eq!(names(Side::First), ["A1", "A2"]);
    assert_eq!(names(Side::Second), ["A2", "A1"]);
}

#[test]
fn differences_follow_the_current_position() {
    let other = varied(POISON, Variant::BlocksMessageGroup);
    let compared = compared(POISON, &other);
    let first = *compared.first().expect("they part");
    let at = |at_ms: Ms| {
        [session(POISON).0, session(&other).0].map(|mut run| {
            run.seek_time(at_ms);
            run.event()
        })
    };
    assert_eq!(compared.differences(at(first.at_ms - 1)).rows, []);
    assert_eq!(compared.differences(at(first.at_ms)).rows.len(), 1);
}

#[test]
fn stepping_back_reverses_stepping_forward() {
    let other = varied(POISON, Variant::Concurrent);
    let (mut a, end_ms) = session(POISON);
    let (mut b, _) = session(&other);
    let mut runs = Runs { first: &mut a, second: Some(&mut b) };
    let state = |runs: &Runs<'_>| Side::BOTH.map(|side| runs.run(side).map(Session::event));
    let mut states = vec![state(&runs)];
    let mut times = Vec::new();
    while let Some(side) = runs.step(end_ms) {
        assert_eq!(runs.last(), Some(side));
        times.push(runs.now_ms());
        states.push(state(&runs));
    }
    assert!(times.is_sorted(), "events of both runs come in the order of their instants");
    let middle = states[states.len() / 2];
    // Seeking one run to an event moves the other to the matching position.
    for side in Side::BOTH {
        runs.seek_event(side, middle[side.index()].unwrap_or_default());
        assert!(states.contains(&state(&runs)), "{:?} was never there", state(&runs));
    }
    runs.seek_time(end_ms);
    assert_eq!(Some(&state(&runs)), states.last());
}

#[test]
fn counterparts_are_matched_by_name() {
    // The second run starts with an extra consumer and message, so all ids differ.
    let other = POISON
        .replace("consumer c1", "consumer c0 in billing\nconsumer c1")
        .replace("sends A1 B1", "sends C1 A1 B1");
    let compared = compared(POISON, &other);
    let world = compared.world(Side::First);
    let c1 = world.shared.names.client("c1").expect("it joined");
    let there = compared.counterpart(Side::First, Subject::Client(c1));
    let Some(Subject::Client(there)) = there else { panic!("{there:?}") };
    assert_eq!(compared.world(Side::Second).shared.names.clients[there.index()], "c1");
    assert_ne!(there, c1);
    let a1 = compared.counterpart(Side::First, Subject::Message(MsgId(0)));
    let Some(Subject::Message(a1)) = a1 else { panic!("{a1:?}") };
    assert_eq!(label(&compared, Side::Second, Some(a1)), "A1");
    assert_ne!(a1, MsgId(0));
    assert_eq!(compared.counterpart(Side::Second, Subject::Message(MsgId(0))), None, "no C1 here");
}

#[test]
fn a_variant_changes_one_thing_or_says_that_it_changes_nothing() {
    assert_eq!(Variant::Orderly.apply(POISON), Ok(None));
    assert_eq!(Variant::BlocksQueue.apply(POISON), Ok(None));
    assert_eq!(Variant::Model53.apply(POISON), Ok(None));
    assert!(Variant::Orderly.apply("nonsense").is_err());
    let text = format!("model 5.3\n{POISON}expect A2 failed 5 times\n");
    let old = varied(&text, Variant::Model49);
    assert!(old.contains("4.9") && !old.contains("5.3"), "{old}");
    assert!(!old.contains("expect"), "what the one run expects, the other does not: {old}");
    let back = varied(&varied(&text, Variant::Concurrent), Variant::Orderly);
    let journal = |text: &str| lockstep_scenario::load(text).map(|program| program.journal());
    assert_eq!(journal(&back), journal(&text));
    for variant in Variant::ALL {
        assert_eq!(Variant::of_name(variant.name()), Some(variant));
    }
}

const TWO_READERS: &str = "\
model 5.1
topic orders NORMAL 4 queues
series X without message-group
group billing reads orders concurrent
producer p1 selects queue 2
consumer c1 in billing
latency from broker to c1 300ms
at 0s X1 takes 900ms
at 9.7s p1 sends X1
at 10s c2 joins billing
at 10s latency from broker to c2 50ms
run until 16s
";

#[test]
fn two_holders_differ_from_one() {
    let other = varied(TWO_READERS, Variant::Orderly);
    let compared = compared(TWO_READERS, &other);
    let at = |at_ms: Ms| {
        let event = |text: &str| {
            let (mut run, _) = session(text);
            run.seek_time(at_ms);
            run.event()
        };
        compared.differences([event(TWO_READERS), event(&other)])
    };
    assert!(at(10_750).rows.is_empty(), "c1 alone has it in both");
    let found = at(10_800);
    let [row] = found.rows[..] else { panic!("{found:?}") };
    let client = |side: Side, id: ClientId| &compared.world(side).shared.names.clients[id.index()];
    let holder_names = Side::BOTH.map(|side| {
        let Standing { state: State::InHand(last), also, .. } = row.sides[side.index()] else {
            panic!("{row:?}")
        };
        (client(side, last).clone(), also.map(|also| client(side, also).clone()))
    });
    let both = [("c2".to_owned(), Some("c1".to_owned())), ("c1".to_owned(), None)];
    assert_eq!(holder_names, both);
    // c1 finishes at 10.9 s, which leaves a single holder in each run.
    let found = at(10_920);
    assert!(found.rows.iter().all(|row| row.sides[0].also.is_none()), "{found:?}");
}

/// The second run rejects one of the consumers; the group is active in both.
const SIMPLE: &str = "\
topic orders FIFO 1 queue
series A message-group order-1
group billing reads orders fifo, handles in 200ms
producer p1
consumer c1 in billing push
consumer c2 in billing simple
at 3s p1 sends A1 A2
at 5s c2 receives max-message-num 1, invisible-duration 10s
run until 12s
";

#[test]
fn rejected_consumer_start_is_a_divergence() {
    let other = varied(SIMPLE, Variant::Model49);
    let compared = compared(SIMPLE, &other);
    let first = compared.first().expect("they part");
    assert_eq!(first.at_ms, 0);
    let [does, refuses] = first.sides.map(|side| side.record.expect("both do something").fact);
    assert!(matches!(does, Fact::ConsumerStarted { .. }), "{does:?}");
    assert!(matches!(refuses, Fact::CommandRefused { .. }), "{refuses:?}");
    let command = compared.command(Side::Second, &refuses);
    let named = |command: &Command| format!("{command:?}").contains("\"c2\"");
    assert!(command.is_some_and(named), "{command:?}");
}
