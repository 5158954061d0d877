use lockstep_sim::base::listener::{ListenerKind, Outcome};
use lockstep_sim::model::{Blocking, Version};
use lockstep_sim::protocol::command::{Attempts, Command, GroupSetting, Selector};

use super::*;

#[test]
fn sample_compiles_to_the_expected_program() {
    let program = load(SAMPLE).expect("fine");
    assert_eq!((program.seed, program.model.version), (7, Version(5, 3, 3)));
    assert_eq!(program.until_ms, 40_000);
    assert_eq!(program.title.get(Lang::Zh), "毒消息");
    assert_eq!(program.about.get(Lang::Zh), program.about.en);
    assert_eq!(program.steps[0].heading(Lang::En), "A2 fails");
    assert_eq!(
        program.steps[0].rest(Lang::En),
        "q1 is suspended for one second, and with it everything behind A2."
    );
    assert_eq!(program.asks[0].choices.iter().position(|c| c.right), Some(0));
    assert_eq!(program.goals[0].text.en, "Get B2 handled without losing A2.");
    assert_eq!(program.expectations[1].text, "A2 dead-lettered before 25s");
    let kinds: Vec<_> = program.commands.iter().map(|p| (p.at_ms, p.line)).collect();
    assert_eq!(kinds[..6], [(0, 7), (0, 8), (0, 8), (0, 9), (0, 10), (0, 11)]);
    let Command::CreateProducer { topic, selector, .. } = &program.commands[3].command else {
        panic!()
    };
    assert_eq!((topic.as_deref(), *selector), (Some("orders"), Selector::MessageGroup));
}

#[test]
fn lesson_metadata_is_collected() {
    let text = format!(
        "{SAMPLE}note     Wait.\nzh       等。\nhint     Look.\nzh       看。\nhint     Look\n  again.\n\
         question Why?\nzh       为什么？\nsource   https://a/1#2 # the thread\nsource   A book\nwatch    q0.\nzh       看 q0。\n\
         twist    Write suspend 5s.\nzh       写 suspend 5s。\nrepaired other-one\nsee      Rules.java\n"
    );
    let program = load(&text).expect("fine");
    let goal = &program.goals[0];
    assert_eq!((goal.notes[0].get(Lang::Zh), goal.notes.len()), ("等。", 1));
    assert_eq!((goal.hints[0].get(Lang::Zh), goal.hints[1].en.as_str()), ("看。", "Look again."));
    let framing = &program.framing;
    assert_eq!(framing.question.get(Lang::Zh), "为什么？");
    assert_eq!(framing.sources, ["https://a/1#2", "A book"]);
    assert_eq!(framing.watch.get(Lang::Zh), "看 q0。");
    assert_eq!(framing.twists[0].get(Lang::Zh), "写 suspend 5s。");
    assert_eq!(framing.twists[0].answered(Lang::Zh), ("写 suspend 5s。", ""));
    assert_eq!(framing.repaired.as_deref(), Some("other-one"));
    assert_eq!(framing.see, ["Rules.java"]);
    let missing = missing_translations(&parse(&text).scenario);
    let hint =
        |p: &Diagnostic| matches!(p.kind, DiagnosticKind::MissingTranslation { word: "hint", .. });
    assert!(missing.iter().any(hint) && missing.len() == 5, "{missing:?}");
}

#[test]
fn declarations_are_sorted_by_dependency() {
    let text = "consumer c1 in billing\ngroup billing reads orders concurrent, batch 4, from first\ntopic orders\n";
    let program = load(text).expect("fine");
    let names: Vec<_> = program.commands.iter().map(|p| p.line).collect();
    assert_eq!(names, [3, 2, 2, 2, 1]);
    let Command::CreateGroup { listener, .. } = &program.commands[1].command else { panic!() };
    assert_eq!(*listener, ListenerKind::Concurrent);
    assert!(matches!(
        program.commands[2].command,
        Command::SetGroup { setting: GroupSetting::BatchMax(4), .. }
    ));
}

#[test]
fn run_settings_apply_in_any_order() {
    let program = load("set pullBatchSize 1\nblocking message-group\nmodel 5.0.0\nrun until 1m\n")
        .expect("fine");
    assert_eq!(program.model.version, Version(5, 0, 0));
    assert_eq!(program.model.pull_batch_size, 1);
    assert_eq!(program.model.blocking, Blocking::MessageGroup);
    assert_eq!(program.until_ms, 60_000);
    let program = load("set rocketmq.client.unlockDelayTimeMills never\n").expect("fine");
    assert_eq!(program.model.delayed_unlock_ms, lockstep_sim::model::NEVER);
}

#[test]
fn a_rule_for_several_messages_is_one_command_each() {
    let text = "topic t\nproducer p\nat 0 p sends A1..A3\nat 0 A1..A2 A3 throws twice, takes 2s\n";
    let program = load(text).expect("fine");
    let rules: Vec<_> = program
        .commands
        .iter()
        .filter_map(|p| match &p.command {
            Command::Handle(rule) => Some(rule.clone()),
            _ => None,
        })
        .collect();
    assert_eq!(rules.len(), 3);
    assert_eq!(rules[2].attempts, Attempts::First(2));
    assert_eq!((rules[2].outcome, rules[2].handle_ms), (Some(Outcome::Exception), Some(2_000)));
}

#[test]
fn omitted_queue_counts_are_unchanged() {
    let text = "topic t FIFO 4 queues\nat 1s t 8 write queues\nat 2s t 8 read queues\n";
    let program = load(text).expect("fine");
    let counts: Vec<_> = program
        .commands
        .iter()
        .filter_map(|p| match p.command {
            Command::UpdateTopic { read_queues, write_queues, .. } => {
                Some((read_queues, write_queues))
            }
            _ => None,
        })
        .collect();
    assert_eq!(counts, [(4, 8), (8, 8)]);
}

#[test]
fn key_template_expands_the_message_number() {
    let program = load("topic t\nproducer p\nat 0 p sends A8..A9 key order-{n}\n").expect("fine");
    let Some(Command::Send { messages, .. }) = program.commands.last().map(|p| &p.command) else {
        panic!()
    };
    assert_eq!(messages[1].key.as_deref(), Some("order-9"));
}

#[test]
fn and_binds_tighter_than_or() {
    let text = "topic t\nproducer p\nat 0 p sends A1 A2\nexpect A1 handled and not A2 handled or A2 stored between 1s and 2s\n";
    let program = load(text).expect("fine");
    let Condition::Any(parts) = &program.expectations[0].condition else { panic!() };
    assert!(matches!(&parts[0], Condition::All(inner) if matches!(inner[1], Condition::Not(_))));
    assert_eq!(parts.len(), 2);
}

#[test]
fn order_kept_accepts_a_consumer_group() {
    let text = "topic t\ngroup g reads t orderly\nproducer p\nat 0 p sends A1\nexpect order kept in g\nexpect order kept in A in g\n";
    let program = load(text).expect("fine");
    for expectation in &program.expectations {
        let terms = expectation.condition.terms();
        let Term::Order { group, .. } = &terms[0].value else { panic!() };
        assert_eq!(group.as_ref().map(|g| g.value.as_str()), Some("g"));
    }
}

#[test]
fn every_grammar_example_parses() {
    let prelude = "topic orders FIFO 4 queues\ntopic t2\ngroup billing reads orders orderly\nproducer p9 to orders\n\
        producer p1 to orders\nconsumer c9 in billing\nat 1s p9 sends A1..A4 B1 B2\n";
    for section in GRAMMAR {
        for form in section.forms {
            let example = form.example;
            let line = match section.name {
                "queue-counts" => format!("at 1s orders {example}"),
                "group" => format!("at 1s billing {example}"),
                "producer" => format!("producer p2 {example}"),
                "sdk" => format!("producer p2 {example}"),
                "consumer" => format!("consumer c2 in billing simple in a loop {example}"),
                "receive" => format!("at 1s c1 receives {example}"),
                "message" => format!("at 1s p9 sends C1 {example} in one request"),
                "transaction" => {
                    format!("at 1s p9 sends C1 in a transaction that stays open {example}")
                }
                "pace" | "send" => format!("at 1s p9 sends C1 {example}"),
                "restart" => format!("at 1s rolling-restart of billing {example}"),
                "load" => format!("at 1s p9 sends 5 messages {example}"),
                "rule" | "where-rule" => format!("at 1s A1 fails always, {example}"),
                "times" | "when" | "place" => format!("expect {} {example}", subject(example)),
                "conditions" => format!("expect {example}"),
                _ => example.to_owned(),
            };
            let problems = parse(&format!("{prelude}{line}\n")).problems;
            // `zh`, `note` and `hint` need a preceding text, which these one-line examples lack.
            let problems: Vec<_> =
                problems.iter().filter(|p| p.code() != "nothing-above").collect();
            assert!(problems.is_empty(), "{line}\n{problems:#?}");
        }
    }
}

/// Returns a message event that accepts the example qualifier.
fn subject(example: &str) -> &'static str {
    match example {
        "with selector-threw" => "A1 refused",
        "under level 3" => "A1 scheduled",
        "until 31s" => "A1 popped",
        _ => "A1 delivered",
    }
}

#[test]
fn what_follows_a_last_question_mark_is_the_answer() {
    let text = Text {
        en: "Write threads 1. Who waits? Why? B, for A.".to_owned(),
        zh: Some("改成 threads 1。谁等？B，等 A。".to_owned()),
    };
    assert_eq!(text.answered(Lang::En), ("Write threads 1. Who waits? Why?", "B, for A."));
    assert_eq!(text.answered(Lang::Zh), ("改成 threads 1。谁等？", "B，等 A。"));
    let open = Text { en: "Who waits?".to_owned(), zh: None };
    assert_eq!(open.answered(Lang::Zh), ("Who waits?", ""));
}
