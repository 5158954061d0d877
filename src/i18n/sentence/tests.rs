use std::fs;

use lockstep_scenario::Program;
use lockstep_sim::protocol::fact::Fact;

use super::*;

/// Runs every lesson that loads to its end.
fn played() -> Vec<(Program, lockstep_sim::session::Session)> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/lessons");
    let mut played = Vec::new();
    for entry in fs::read_dir(folder).expect("the lessons are there") {
        let path = entry.expect("a folder lists its entries").path();
        let text = fs::read_to_string(&path).expect("a lesson is a text");
        if let Ok(program) = lockstep_scenario::load(&text) {
            let session = lockstep_scenario::play(&program);
            played.push((program, session));
        }
    }
    assert!(!played.is_empty());
    played
}

#[test]
fn every_fact_of_every_lesson_is_a_sentence_in_both_languages() {
    for (program, session) in played() {
        for record in session.facts() {
            let command = match record.fact {
                Fact::CommandApplied { index } => {
                    program.commands.get(index as usize).map(|planned| &planned.command)
                }
                _ => None,
            };
            let say =
                |locale| Speaker { world: session.world(), locale }.fact(&record.fact, command);
            let (en, zh) = (say(Locale::En), say(Locale::Zh));
            assert!(en.ends_with('.') && en.len() > 4, "{:?}: {en}", record.fact);
            assert!(zh.ends_with('。'), "{:?}: {zh}", record.fact);
            assert!(!en.contains(['{', '}']) && !zh.contains(['{', '}']), "{en} {zh}");
            assert_ne!(en, zh);
        }
    }
}

#[test]
fn a_queue_is_named_as_shortly_as_the_run_allows() {
    for (_, session) in played() {
        let shared = &session.world().shared;
        let users: Vec<_> =
            shared.names.topics.iter().filter(|t| t.usage == TopicUse::User).collect();
        for record in session.facts() {
            if let Fact::HandlingStarted { queue, .. } = record.fact {
                let name = queue_name(shared, queue);
                let is_user = shared.names.topics[queue.topic.index()].usage == TopicUse::User;
                let brokers = shared.names.master_count();
                let is_short = users.len() == 1 && is_user && brokers == 1;
                assert_eq!(name.starts_with('q'), is_short, "{name}");
                assert_eq!(
                    name.matches(' ').count(),
                    usize::from(users.len() > 1 || !is_user) + usize::from(brokers > 1),
                    "{name}"
                );
            }
        }
    }
}

/// Runs a scenario and returns the sentences for its commands and facts.
fn sentences(text: &str, locale: Locale) -> Vec<String> {
    let program = lockstep_scenario::load(text).expect("the scenario can be read");
    let session = lockstep_scenario::play(&program);
    let speaker = Speaker { world: session.world(), locale };
    let commands = session.journal().iter().map(|(_, command)| speaker.command(command));
    let facts = session.facts().iter().map(|record| {
        let command = match record.fact {
            lockstep_sim::protocol::fact::Fact::CommandApplied { index } => {
                session.journal().get(index as usize)
            }
            _ => None,
        };
        speaker.record(record, command.map(|(_, command)| command))
    });
    commands.chain(facts).collect()
}

/// A scenario with the settings whose internal names could leak into sentences.
const SETTINGS: &str = "\
topic    orders FIFO 1 queue
group    billing reads orders orderly, from first, handles in 300ms..500ms
group    audit reads orders orderly, from timestamp 2s
producer p1
producer p2 selects by hash
consumer c1 in billing
at 2s    billing pauses
at 2s    lose next 1 send from p2 to broker
at 2s    reset billing to latest
at 3s    A1 takes 0
at 3s    billing resumes
at 3s    p1 sends A1
at 4s    c1 acks A1
at 4s    c1 starts
at 4s    c1 resumes
at 4s    p1 sends A2, delay 5s
at 5s    disk 99% full
run      until 20s
";

#[test]
fn sentences_contain_no_internal_names() {
    let inner = [
        "First",
        "Last",
        "Timestamp(",
        "paused",
        "handling",
        "latest",
        "(Send)",
        "（Send）",
        "0.0 s",
        "current state",
        "level 0",
        "当前状态",
        "校验 失败",
        "级别 0",
    ];
    for locale in Locale::ALL {
        for line in sentences(SETTINGS, locale) {
            for word in inner {
                assert!(!line.contains(word), "{word}: {line}");
            }
        }
    }
    let chinese = sentences(SETTINGS, Locale::Zh).join("\n");
    for word in [
        "billing 暂停消费",
        "重置到最大位点",
        "CONSUME_FROM_FIRST_OFFSET",
        "（发送请求）",
        "处理耗时设为 0 ms",
        "simple by hand",
    ] {
        assert!(chinese.contains(word), "{word}: {chinese}");
    }
}

#[test]
fn rejections_include_a_remedy() {
    let english = sentences(SETTINGS, Locale::En).join("\n");
    for words in [
        "c1 is not a running SimpleConsumer in manual mode",
        "c1 is already running",
        "c1 is not hung",
    ] {
        assert!(english.contains(words), "{words}: {english}");
    }
}
