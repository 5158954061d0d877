//! Properties of every input: privacy, spelling, size and refusal.

use super::*;
use crate::MAX_BYTES;

#[test]
fn addresses_paths_and_secrets_reach_neither_the_scenario_nor_the_report() {
    let indirect = "@RocketMQMessageListener(consumerGroup = \"g1\", topic = \"${app.secret}\")\n\
        app.secret=sk-hidden\n";
    for inputs in ALL.chunks(1).chain([ALL, &[indirect]]) {
        let all = format!("{:?}", read(inputs));
        assert!(!all.contains("10.20.30") && !all.contains("hidden"), "{all}");
    }
}

#[test]
fn every_scenario_runs_without_a_rejected_statement() {
    for inputs in ALL.chunks(1).chain([ALL]) {
        let source = read(inputs).scenario.expect("a scenario");
        let program = lockstep_scenario::load(&source).expect(&source);
        let session = lockstep_scenario::play(&program);
        let facts = || session.facts().iter().map(|record| &record.fact);
        use lockstep_sim::protocol::fact::Fact;
        assert!(facts().any(|fact| matches!(fact, Fact::HandlingEnded { .. })), "{source}");
        assert!(!facts().any(|fact| matches!(fact, Fact::CommandRefused { .. })), "{source}");
    }
}

#[test]
fn line_endings_colours_and_a_byte_order_mark_change_nothing() {
    for input in ALL {
        let expected = read(&[input]);
        for variant in [
            input.replace('\n', "\r\n"),
            format!("\u{feff}{input}"),
            input.replace('\n', "\u{1b}[0m\n\u{1b}[1;32m"),
        ] {
            assert_eq!(read(&[&variant]), expected);
        }
    }
}

#[test]
fn names_that_are_keywords_are_quoted() {
    let result = read(&["mqadmin updateTopic -t orderly\nmqadmin updateSubGroup -g at\n"]);
    result.has_line(&["group \"at\" reads \"orderly\""]);
}

#[test]
fn input_without_settings_is_refused_with_the_reason() {
    let large = " ".repeat(MAX_BYTES / 2 + 1);
    for (inputs, line, reason) in [
        (&["started\n2026-03-01 10:00:00 INFO consumed A1\n"][..], Some(2), "logs are not read"),
        (&["topic orders FIFO 2 queues\n"], None, "already a scenario"),
        (&["Dear colleagues,\n"], None, "No RocketMQ settings"),
        (&[&*large, &*large], None, "larger than"),
    ] {
        assert_eq!(read(inputs).has_entry(Status::Error, line, reason).scenario, None);
    }
}
