//! Form edits: what they write, what they keep and what they reject.

use lockstep_sim::protocol::distribution::Distribution;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::session::Session;

use lockstep_scenario::SetupKey as Key;
use lockstep_scenario::*;

const SOURCE: &str = "\
title    Orders
topic    orders FIFO 2 queues   # the topic
group    billing reads orders orderly, handles in 300ms
producer p1
consumer c1 in billing

at 3s    p1 sends A1 A2
";

fn topic() -> SetupItem {
    SetupItem::Topic("orders".into())
}

fn group() -> SetupItem {
    SetupItem::Group("billing".into())
}

fn set(item: SetupItem, key: Key, value: &str) -> SetupEdit {
    SetupEdit::Set(item, key, value.into())
}

fn run(text: &str, until_ms: i64) -> Session {
    let program = load(text).expect(text);
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(until_ms);
    session
}

fn stored(text: &str, until_ms: i64) -> Vec<FactRecord> {
    let mut facts = run(text, until_ms).facts().to_vec();
    facts.retain(|record| matches!(record.fact, Fact::MessageStored { .. }));
    facts
}

#[test]
fn an_edit_changes_only_its_value() {
    let cases = [
        (set(topic(), Key::Queues, "８"), "2 queues ", "8 queues "),
        (set(topic(), Key::Queues, "1"), "2 queues ", "1 queue "),
        (set(topic(), Key::TopicType, "MIXED"), "FIFO", "MIXED"),
        (set(group(), Key::Listener, "concurrent"), "orderly", "concurrent"),
        (set(group(), Key::HandlingTime, "2 seconds"), "300ms", "2s"),
        (set(group(), Key::MaxReconsumeTimes, "3"), "300ms", "300ms, max-reconsume-times 3"),
        (
            set(group(), Key::Consumers, "2"),
            "c1 in billing\n",
            "c1 in billing\nconsumer c2 in billing\n",
        ),
        (
            set(group(), Key::Failures, "once"),
            "at 3s",
            "at 0s    every message fails once, in billing\nat 3s",
        ),
        (set(SetupItem::Run, Key::Version, "4.9"), "topic    ", "model    4.9\ntopic    "),
    ];
    for (edit, old, new) in cases {
        assert_eq!(edit.apply(SOURCE), Ok(SOURCE.replacen(old, new, 1)), "{edit:?}");
    }
}

#[test]
fn the_default_grpc_retry_limit_is_shown_as_its_number() {
    let shown = |prefix: &str, option: &str| {
        let text = format!("{prefix}{}", SOURCE.replace("300ms", &format!("300ms{option}")));
        let setup = Setup::read(&text).expect(&text);
        setup.field(&group(), Key::RetryMaxTimes).map(|field| field.value.clone())
    };
    for option in ["", ", retry-max-times default", ", retry-max-times -1"] {
        assert_eq!(shown("", option).as_deref(), Some("16"), "{option}");
        assert_eq!(shown("set retryMaxTimes 5\n", option).as_deref(), Some("5"), "{option}");
    }
    assert_eq!(shown("", ", retry-max-times 3").as_deref(), Some("3"));
}

#[test]
fn other_lines_keep_their_spelling_and_line_endings() {
    let text = SOURCE
        .replace("producer p1", "Producer p1")
        .replace("2 queues", "２ Queues")
        .replace('\n', "\r\n");
    let edited = set(topic(), Key::Queues, "8").apply(&text);
    assert_eq!(edited, Ok(text.replace("２ Queues", "8 queues")));
}

#[test]
fn a_value_cannot_carry_other_syntax() {
    for value in ["", "0", "x", "2000", "3 # queues", "3 queues, 4 read", "3\nseed 2", "\"", ","] {
        let error = set(topic(), Key::Queues, value).apply(SOURCE);
        assert_eq!(error, Err(SetupError::Value(SetupInput::Number(1, 1_024))), "{value}");
    }
    assert!(set(group(), Key::HandlingTime, "1s, batch 2").apply(SOURCE).is_err());
    assert!(set(SetupItem::Run, Key::DelayLevels, "1s soon").apply(SOURCE).is_err());
}

#[test]
fn a_conflict_names_the_line() {
    let text = format!("{SOURCE}at 9s    c1 crashes\n");
    let Err(SetupError::Conflict(line, _)) = set(group(), Key::Consumers, "0").apply(&text) else {
        panic!("c1 is still used");
    };
    assert_eq!(line, "at 9s c1 crashes");
}

#[test]
fn a_second_topic_does_not_redirect_producers() {
    let text = SetupEdit::AddTopic.apply(SOURCE).expect("valid");
    assert!(
        text.contains("producer p1 to orders\n") && text.contains("topic    topic-1 FIFO"),
        "{text}"
    );
}

#[test]
fn a_live_change_is_a_timed_statement() {
    let edit = set(topic(), Key::Queues, "8");
    assert_eq!(edit.apply_at(SOURCE, 5_000), Ok(format!("{SOURCE}at 5s    orders 8 queues\n")));
    let edits = [edit, set(group(), Key::Consumers, "3")];
    assert_eq!(live_commands(SOURCE, &edits, 5_000).map(|commands| commands.len()), Ok(3));
    let listener = set(group(), Key::Listener, "concurrent");
    assert_eq!(listener.apply_at(SOURCE, 5_000), Err(SetupError::NeedsRestart));
}

#[test]
fn traffic_lasts_until_it_is_switched_off_and_never_changes_the_past() {
    let traffic = Traffic::new("p1", 7, 3, Distribution::Skew(120));
    let on = set_traffic(SOURCE, 4_000, Some(&traffic)).expect("valid");
    assert_eq!(run(&on, 4_000).facts(), run(SOURCE, 4_000).facts());
    let longer = extend_run(&on, 2 * RUN_EXTENSION_MS).expect("valid");
    let setup = Setup::read(&longer).expect("valid");
    assert_eq!(setup.until_ms, 2 * RUN_EXTENSION_MS);
    assert_eq!(setup.traffic_after(setup.until_ms), Some((4_001, &traffic)));
    for at_ms in [4_000, 4_001, 4_142, 4_143, 9_000, 9_001] {
        let off = set_traffic(&on, at_ms, None).expect("valid");
        assert_eq!(Setup::read(&off).expect("valid").traffic_after(at_ms), None);
        let messages = |text: &str, at_ms| run(text, at_ms).world().shared.messages.len();
        assert_eq!(messages(&off, 20_000), messages(&on, at_ms), "{at_ms}");
        assert_eq!(stored(&off, at_ms), stored(&on, at_ms), "{at_ms}");
    }
}

#[test]
fn continuous_traffic_has_no_warning() {
    let on = set_traffic(SOURCE, 14_716, Some(&Traffic::new("p1", 2, 8, Distribution::UNIFORM)))
        .expect("valid");
    let until_ms = load(&on).expect("valid").until_ms;
    let session = run(&on, until_ms);
    let found = lockstep_scenario::warnings(
        &on,
        Some(&lockstep_scenario::Evidence::of(&session, until_ms, true)),
    );
    assert!(found.iter().all(|warning| warning.code() != "unfinished-load"), "{found:?}");
}

#[test]
fn only_continuous_traffic_moves_to_the_start() {
    let traffic = Traffic::new("p1", 2, 8, Distribution::UNIFORM);
    let on = set_traffic(SOURCE, 14_716, Some(&traffic)).expect("valid");
    let moved =
        Setup::read(&lockstep_scenario::traffic_from_start(&on).expect("moved")).expect("valid");
    assert_eq!(moved.traffic_after(moved.until_ms), Some((3_000, &traffic)));
    let off = set_traffic(&on, 20_000, None).expect("valid");
    assert_eq!([SOURCE, &off].map(lockstep_scenario::traffic_from_start), [None, None]);
}

#[test]
#[allow(clippy::disallowed_methods, reason = "the test reads the lesson files")]
fn lesson_goals_are_reached_by_one_edit() {
    let named = |name: &str| name.to_owned();
    let cases = [
        ("03-1-demo-concurrent", set(SetupItem::Group(named("demo")), Key::Listener, "orderly")),
        ("03-6-batch-of-two", set(group(), Key::Batch, "1")),
        ("05-1-poison-message", set(SetupItem::Rule(0), Key::Attempts, "twice")),
        ("05-5-neighbour-pays", set(topic(), Key::Queues, "2")),
        ("09-4-global-order", set(SetupItem::Topic(named("global")), Key::Queues, "4")),
    ];
    for (id, edit) in cases {
        let path = format!("{}/www/lessons/{id}.scn", env!("LOCKSTEP_ROOT"));
        let lesson = std::fs::read_to_string(path).expect(id);
        let is_reached = |text: &str| {
            let program = load(text).expect(id);
            let session = run(text, program.until_ms);
            let evidence = Evidence::of(&session, program.until_ms, true);
            program.goals.iter().all(|goal| evaluate(&goal.when, &evidence).state == State::Holds)
        };
        assert!(!is_reached(&lesson), "{id}");
        assert!(is_reached(&edit.apply(&lesson).expect(id)), "{id}");
    }
}
