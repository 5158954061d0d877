use lockstep_sim::protocol::command::Command;

use super::*;

const PRELUDE: &str = "\
topic orders FIFO 2 queues
group billing reads orders orderly
producer p1 to orders
consumer c1 in billing
at 1s p1 sends A1 A2
";

fn error_after_prelude(line: &str) -> Diagnostic {
    let problem = problem(&format!("{PRELUDE}{line}\n"));
    assert_eq!(problem.span.line, 6);
    problem
}

/// Whether the diagnostic lists this kind of value as expected.
fn expects(p: &Diagnostic, kind: &str) -> bool {
    let DiagnosticKind::Expected { expected, .. } = &p.kind else { return false };
    expected.iter().any(|one| matches!(one, Expected::Value(row) if row.kind == kind))
}

#[test]
fn a_wrong_setting_names_the_nearest_one() {
    let p = error_after_prelude("at 3s billing max-reconsume-tries 3");
    assert_eq!((p.span.column, p.span.width), (15, 19));
    assert_eq!(p.code(), "expected");
    assert_eq!(p.fix.as_ref().map(|f| f.replacement.as_str()), Some("max-reconsume-times"));
    let DiagnosticKind::Expected { subject, .. } = &p.kind else { panic!("{p:?}") };
    assert_eq!(subject, &Some((NameKind::Group, "billing".to_owned())));
}

/// The keyword could also be a topic name, but the keyword's form takes precedence.
#[test]
fn leading_keyword_selects_the_form_for_errors() {
    for (line, column) in [
        ("at 3s disk 92 full", 12),
        ("at 3s disk 92", 12),
        ("at 3s disk full 92%", 12),
        ("at 3s disk of broker 92 full", 22),
    ] {
        let p = error_after_prelude(line);
        assert_eq!((p.code(), p.span.column), ("expected", column), "{line}");
        assert!(expects(&p, "percent"), "{line}: {p:?}");
    }
    let named = "topic disk FIFO 2 queues\nat 3s disk 4 queues\nat 4s disk 92% full\n";
    load(&format!("{PRELUDE}{named}")).expect("a topic may be called so");
}

#[test]
fn verb_before_subject_suggests_swapping_them() {
    for (line, verb, suggestion) in [
        ("at 3s stop c1", "stop", Some("c1 stops")),
        ("at 3s crash broker", "crash", Some("broker crashes")),
        ("at 3s pause billing", "pause", Some("billing pauses")),
        ("at 3s kill c1", "kill", None),
        ("at 3s send A1 by p1", "send", None),
    ] {
        let p = error_after_prelude(line);
        assert_eq!((p.code(), p.span.column), ("verb-first", 7), "{line}");
        assert_eq!(p.kind, DiagnosticKind::VerbFirst { verb: verb.to_owned() });
        assert_eq!(p.fix.as_ref().map(|f| f.replacement.as_str()), suggestion, "{line}");
        if let Some(suggestion) = suggestion {
            load(&format!("{PRELUDE}at 3s {suggestion}\n")).expect(suggestion);
        }
    }
    // An undeclared subject is reported as an unknown name.
    assert_eq!(error_after_prelude("at 3s c3 stops").code(), "unknown-name");
    assert_eq!(error_after_prelude("at 3s c3 stop").code(), "expected");
}

/// Without this check, labels joined by other separators would parse as a single label.
#[test]
fn unsupported_label_separators_get_a_fix() {
    for (labels, suggestion) in [
        ("A3-A5", "A3..A5"),
        ("A3-5", "A3..A5"),
        ("A3－A5", "A3..A5"),
        ("A3~A5", "A3..A5"),
        ("A3——A5", "A3..A5"),
        ("A3-B1", "A3 B1"),
        ("A5-A3", "A5 A3"),
    ] {
        let p = error_after_prelude(&format!("at 3s p1 sends {labels}"));
        assert_eq!((p.code(), p.span.column), ("expected", 16), "{labels}");
        assert_eq!(p.fix.as_ref().map(|f| f.replacement.as_str()), Some(suggestion), "{labels}");
        load(&format!("{PRELUDE}at 3s p1 sends {suggestion}\n")).expect(suggestion);
    }
    for label in ["order-1002", "order-vip-7", "order/new-3", "订单3"] {
        load(&format!("{PRELUDE}at 3s p1 sends {label}\n")).expect(label);
    }
}

/// `ExponentialRetryPolicy.multiplier` is a `long`.
#[test]
fn a_multiplier_is_a_whole_number() {
    for wrong in ["1.2", "0", "101"] {
        let p = error_after_prelude(&format!(
            "at 3s billing retry-policy exponential multiplier {wrong}"
        ));
        assert_eq!((p.code(), p.span.column), ("expected", 51), "{wrong}");
        assert!(expects(&p, "factor"), "{p:?}");
    }
    load(&format!("{PRELUDE}at 3s billing retry-policy exponential multiplier 3\n"))
        .expect("right");
}

#[test]
fn reset_to_an_offset_requires_a_queue() {
    let p = error_after_prelude("at 3s reset billing to offset 0");
    assert_eq!((p.code(), p.span.column, p.span.width), ("offset-of-no-queue", 13, 7));
    assert_eq!(p.fix.as_ref().map(|f| f.replacement.as_str()), Some("billing in q0"));
    load(&format!("{PRELUDE}at 3s reset billing in q1 to offset 0\n")).expect("right");
}

#[test]
fn reset_of_a_nonexistent_queue_is_reported() {
    for line in [
        "at 3s reset billing in q9 to latest",
        "at 3s reset billing in orders q2 to time 1s",
        "at 3s reset billing in q2 to offset 0, without force",
    ] {
        let p = error_after_prelude(line);
        let at = line.find(" q").expect("it names a queue") as u32 + 2;
        assert_eq!((p.code(), p.span.column, p.span.width), ("queue-never-was", at, 2), "{line}");
        assert!(matches!(p.kind, DiagnosticKind::QueueNeverWas { queues: 2, .. }), "{:?}", p.kind);
    }
}

#[test]
fn reset_accepts_queues_that_have_existed_by_then() {
    let resets = |lines: &str| load(&format!("{PRELUDE}{lines}\n")).err().map_or(0, |p| p.len());
    let grown = "at 5s orders 8 queues\nat 9s orders 2 read queues\n";
    let at = |time: &str| resets(&format!("{grown}at {time} reset billing in q7 to latest"));
    assert_eq!(["4s", "5s", "6s", "9s"].map(at), [1, 0, 0, 0]);
    // Line order differs from time order. Removed and write-only queues still have offsets.
    assert_eq!(resets("at 6s reset billing in q3 to latest\nat 5s orders 4 queues"), 0);
    assert_eq!(resets("at 5s orders 4 write queues\nat 6s reset billing in q3 to latest"), 0);
    // Queue ids of undeclared topics are validated at run time.
    assert_eq!(resets("at 6s reset billing in %RETRY%billing q3 to latest"), 0);
}

#[test]
fn omitted_queue_count_is_resolved_in_time_order() {
    let text = format!("{PRELUDE}at 9s orders 8 queues\nat 5s orders 3 read queues\n");
    let program = load(&text).expect("right");
    let counts = program.commands.iter().filter_map(|planned| match &planned.command {
        Command::UpdateTopic { read_queues, write_queues, .. } => {
            Some((*read_queues, *write_queues))
        }
        _ => None,
    });
    assert_eq!(counts.collect::<Vec<_>>(), [(3, 2), (8, 8)]);
    // If only one count is given, the other has its default.
    let text = PRELUDE.replace("2 queues", "2 read queues");
    load(&format!("{text}expect q3 locked\n")).expect("it has four write queues");
    assert_eq!(problem(&format!("{text}expect q4 locked\n")).code(), "no-such-queue");
}

#[test]
fn out_of_range_error_points_at_the_value() {
    let p = error_after_prelude("set pullBatchSize 0");
    assert_eq!((p.code(), p.span.column, p.span.width), ("out-of-range", 19, 1));
    let p = error_after_prelude("at 3s set pullBatchSize 0");
    assert_eq!((p.code(), p.span.column, p.span.width), ("out-of-range", 25, 1));
}

#[test]
fn ambiguity_error_shows_the_explicit_syntax() {
    let p = problem(&format!("{PRELUDE}topic more\nexpect q0 locked\n"));
    assert!(matches!(p.kind, DiagnosticKind::WhichOne { form: "TOPIC q0", count: 2, .. }), "{p}");
    let p = problem("topic a\ntopic b\nproducer p1\nat 1s p1 sends A1\n");
    assert!(matches!(p.kind, DiagnosticKind::WhichOne { form: "to TOPIC", count: 2, .. }), "{p}");
}

#[test]
fn only_what_a_group_can_do_is_offered_for_a_group() {
    let p = error_after_prelude("at 3s billing elephants");
    let DiagnosticKind::Expected { expected, .. } = &p.kind else { panic!("{p:?}") };
    assert!(expected.contains(&Expected::Word("suspend")));
    assert!(!expected.contains(&Expected::Word("crashes")), "{expected:?}");
}

#[test]
fn all_errors_are_reported() {
    let problems =
        load("sed 7\nmodel 6.3\n\nat 5 p1 sends A1\nexpect A2 handeld\n").expect_err("four");
    let lines: Vec<_> = problems.iter().map(|p| (p.span.line, p.span.column)).collect();
    assert_eq!(lines, [(1, 1), (2, 7), (4, 4), (5, 11)]);
    let fixes: Vec<_> =
        problems.iter().map(|p| p.fix.as_ref().map(|f| f.replacement.as_str())).collect();
    assert_eq!(fixes, [Some("seed"), None, Some("5s"), Some("handled")]);
}

#[test]
fn a_line_that_ends_too_early_says_what_is_missing() {
    let p = error_after_prelude("at 3s p1 sends");
    assert_eq!((p.code(), p.span.column, p.span.width), ("unfinished", 15, 0));
    assert!(expects(&p, "labels"), "{p}");
}

#[test]
fn unknown_names_are_found_with_the_nearest_one() {
    let p = error_after_prelude("at 3s c11 crashes");
    assert_eq!(p.code(), "unknown-name");
    assert_eq!((p.span.column, p.span.width), (7, 3));
    let unknown = |name: &str, instead| {
        let name = name.to_owned();
        DiagnosticKind::UnknownName { kind: NameKind::Consumer, name, instead }
    };
    assert_eq!(p.kind, unknown("c11", None));
    assert_eq!(p.fix.map(|f| f.replacement).as_deref(), Some("c1"));
    let p = error_after_prelude("at 3s billing crashes");
    assert_eq!(p.kind, unknown("billing", Some(NameKind::Group)));
}

#[test]
fn duplicate_names_are_rejected() {
    let p = error_after_prelude("consumer p1 in billing");
    assert_eq!(p.kind, DiagnosticKind::NameTaken { name: "p1".to_owned(), line: 3 });
    assert_eq!(error_after_prelude("producer broker").code(), "name-taken");
}

#[test]
fn messages_have_to_be_sent_except_those_of_a_goal() {
    let never = DiagnosticKind::NeverSent { label: "A3".to_owned() };
    assert_eq!(error_after_prelude("expect A3 handled").kind, never);
    assert_eq!(error_after_prelude("at 1s B1 fails").code(), "never-sent");
    assert!(load(&format!("{PRELUDE}goal Send A3.  when A3 handled\n")).is_ok());
}

#[test]
fn a_rule_may_refer_to_an_unsent_message_that_an_event_names() {
    let named = format!("{PRELUDE}series Z message-group order-1\nevent Z2: paid\n");
    assert!(load(&format!("{named}at 0s Z2 takes 4s\n")).is_ok());

    let problems = load(&format!("{named}at 0s Z22 takes 4s\n")).expect_err("a typing error");
    assert_eq!(problems[0].code(), "never-sent");
}

#[test]
fn queues_have_to_exist() {
    let none = DiagnosticKind::NoSuchQueue { topic: "orders".to_owned(), id: 2, queues: 2 };
    assert_eq!(error_after_prelude("expect A1 stored in q2").kind, none);
    assert_eq!(error_after_prelude("expect lag of orders q7 is 0").code(), "no-such-queue");
}

#[test]
fn ambiguous_topics_are_rejected() {
    let problems =
        load(&format!("{PRELUDE}topic more\nexpect q0 locked\nproducer p2\nat 1s p2 sends B1\n"))
            .expect_err("two");
    let codes: Vec<_> = problems.iter().map(|p| (p.span.line, p.code())).collect();
    assert_eq!(codes, [(7, "which-one"), (9, "which-one")]);
}

#[test]
fn unsupported_qualifiers_are_rejected() {
    let p = error_after_prelude("expect A1 stored by c1");
    assert_eq!(p.kind, DiagnosticKind::DoesNotApply { word: "by CONSUMER", event: "stored" });
    assert_eq!((p.span.column, p.span.width), (21, 2));
}

#[test]
fn use_before_the_time_of_declaration_is_found() {
    let p = problem("topic orders\nat 5s producer p1\nat 2s p1 sends A1\n");
    assert_eq!(p.kind, DiagnosticKind::TooEarly { name: "p1".to_owned(), from_ms: 5_000 });
}

#[test]
fn lessons_are_checked() {
    assert_eq!(problem("ask 1s What next  A | B\n").code(), "bad-question");
    assert_eq!(problem("ask 1s What next?  A | B\n").code(), "bad-question");
    assert_eq!(
        problem("ask 1s What next?  A * | B\nzh 然后？  甲 | 乙 | 丙\n").code(),
        "answer-count"
    );
    assert_eq!(problem("seed 1\nzh 一\n").code(), "nothing-above");
    assert_eq!(problem("note x\n").code(), "nothing-above");
    let step = "beat 1s Look.\nhint Further down.\n";
    assert_eq!(problem(step).kind, DiagnosticKind::NothingAbove { word: "hint" });
    assert_eq!(problem("source x\nzh 甲\n").code(), "nothing-above");
    assert_eq!(problem("repaired a b\n").code(), "expected");
    assert_eq!(problem("goal Do it.\n").code(), "goal-without-when");
    assert_eq!(problem("seed 1\nseed 2\n").kind, DiagnosticKind::Twice { word: "seed", line: 1 });
    assert_eq!(problem("series \"A\n").code(), "unclosed-quote");
}

#[test]
fn missing_translations_are_found() {
    let scenario = parse("title A\nzh 甲\nabout B\n").scenario;
    let missing = missing_translations(&scenario);
    assert_eq!(missing.len(), 1);
    assert_eq!((missing[0].span.line, missing[0].code()), (3, "missing-translation"));
}

#[test]
fn two_semantic_errors_in_one_line_are_both_reported() {
    let problems = load(&format!("{PRELUDE}expect A7 handled by c9\n")).expect_err("two");
    let codes: Vec<_> = problems.iter().map(Diagnostic::code).collect();
    assert_eq!(codes, ["never-sent", "unknown-name"]);
}

#[test]
fn a_constant_is_found_by_its_last_word() {
    let p = problem("set lockMaxLiveTime 30s\n");
    assert!(p.fix.is_some_and(|f| f.replacement.ends_with("rebalance.lockMaxLiveTime")));
}

#[test]
fn a_misspelt_send_causes_no_errors_about_its_messages() {
    let text = "topic orders 1 queue\ngroup billing reads orders orderly\nproducer p1\n\
                at 1s p1 snds A1, A2\nat 1s A2 fails always\nexpect order kept in A\n\
                expect B1 handled\n";
    let lines: Vec<_> = load(text).unwrap_err().iter().map(|problem| problem.span.line).collect();
    assert_eq!(lines, [4, 7]);
}

#[test]
fn invalid_declaration_causes_no_follow_up_errors() {
    let text = |line: &str| PRELUDE.replace("group billing reads orders orderly", line);
    let p = problem(&text("group billing reads orders orderly, handles in 5"));
    assert_eq!((p.span.line, p.code()), (2, "expected"));
    let p = problem(&PRELUDE.replace("FIFO 2 queues", "FIFO 0 queues"));
    assert_eq!((p.span.line, p.code()), (1, "expected"));
    let p = problem(&format!("{PRELUDE}at 2s p1 sends B1 B2 evry 2s\nexpect B1 B2 handled\n"));
    assert_eq!((p.span.line, p.code()), (6, "expected"));
    // A name that no line declares is still reported.
    let problems = load(&format!("{PRELUDE}sed 7\nat 2s c9 stops\n")).expect_err("two");
    assert_eq!(
        problems.iter().map(Diagnostic::code).collect::<Vec<_>>(),
        ["expected", "unknown-name"]
    );
}

#[test]
fn statements_after_the_run_end_are_rejected() {
    assert_eq!(problem(&format!("{PRELUDE}run until 900ms\n")).span.line, 5);
    let p = problem(&format!("run until 1s\n{PRELUDE}at 1.001s p1 sends A3\n"));
    assert_eq!((p.span.line, p.span.column, p.span.width), (7, 1, 2));
    assert_eq!(p.kind, DiagnosticKind::AfterTheRun { until_ms: 1_000 });
}

#[test]
fn control_characters_are_reported_with_their_position() {
    for (line, column) in [("title a\0b", 8), ("topic t\u{1b}[1m", 8), ("about x\n  y\u{7}", 4)] {
        let p = problem(&format!("{line}\n"));
        assert_eq!((p.code(), p.span.column), ("control-character", column), "{line:?}");
    }
    assert!(load("topic\tt\nproducer\u{a0}p\n\u{3000}at 1s p sends A1\r\n# \0").is_ok());
}

#[test]
fn oversized_input_is_rejected_and_not_reformatted() {
    let lines = "rubbish here\n".repeat(20_001);
    let p = problem(&lines);
    assert_eq!((p.code(), p.span.line), ("too-many-lines", 20_001));
    assert_eq!(p.kind, DiagnosticKind::TooManyLines { lines: 20_001, most: 20_000 });
    assert_eq!(format(&lines), lines);
    let line = format!("topic t\nexpect {}A1 stored\n", "not ".repeat(5_000));
    let p = problem(&line);
    assert_eq!((p.code(), p.span.line), ("line-too-long", 2));
    assert!(load(&"\n".repeat(20_000)).is_ok());
}

#[test]
fn errors_state_the_exceeded_limit() {
    for (line, kind, bound) in [
        ("at 2s p1 sends B1..B10001", "labels", "ranges of up to 10000"),
        ("at 1001d p1 sends B1", "time", "up to 1000 days"),
        ("at 2s A1 takes 1001d", "duration", "up to 1000 days"),
    ] {
        assert!(expects(&error_after_prelude(line), kind), "{line}");
        let row = SLOTS.iter().find(|row| row.kind == kind);
        assert!(row.is_some_and(|row| row.meaning.contains(bound)), "{kind}");
    }
}

#[test]
fn typos_are_detected_where_a_name_is_also_valid() {
    for (line, column, suggestion) in [
        ("expect ordre kept", 8, "order"),
        ("expect not eveyr message stored", 12, "every"),
        ("expect A1 handled and offste of q0 is 2", 23, "offset"),
        ("expect edlivered exactly A1 A2", 8, "delivered"),
        ("at 5s reste billing to latest", 7, "reset"),
        ("expect A1 delivered on atetmpt 2", 24, "attempt"),
        ("expect not one woner per queue", 16, "owner"),
        // A label that is never sent still parses as a label.
        ("expect Z9 handeld", 11, "handled"),
        ("expect not Z9 handeld", 15, "handled"),
    ] {
        let p = error_after_prelude(line);
        let fix = p.fix.as_ref().map(|f| f.replacement.as_str());
        assert_eq!((p.span.column, fix), (column, Some(suggestion)), "{line}: {p}");
    }
    // A declared name is not a typo, however similar it is to a keyword.
    let text = PRELUDE.replace("billing", "ever") + "at 5s ever elephants\n";
    assert_eq!(problem(&text).span.column, 12);
}

#[test]
fn constants_have_bounds() {
    let p = problem("set pullBatchSize 0\n");
    assert_eq!((p.code(), p.span.column), ("out-of-range", 19));
    assert_eq!(p.kind, DiagnosticKind::OutOfRange { name: "pullBatchSize", least: 1, most: 1_024 });
    let p = error_after_prelude("at 2s set rebalanceLater 9223372036854775807");
    let most = 86_400_000_000;
    assert_eq!(p.kind, DiagnosticKind::OutOfRange { name: "rebalanceLater", least: -1, most });
    assert_eq!(
        problem("set rocketmq.client.rebalance.lockInterval never\n").code(),
        "out-of-range"
    );
    assert!(load("set rebalanceLater never\n").is_ok());
}
