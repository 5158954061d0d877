//! Seeded property test: after random form edits of every lesson, the form, the source and the
//! compiled program agree.

use fastrand::Rng;
use lockstep_sim::protocol::command::{Command, GroupSetting};

use lockstep_scenario::SetupKey as Key;
use lockstep_scenario::*;

use crate::support::sample::sample;

const EDITS_PER_SOURCE: usize = 6;

#[allow(clippy::disallowed_methods, reason = "the test reads the lesson files")]
fn sources() -> Vec<String> {
    let folder = concat!(env!("LOCKSTEP_ROOT"), "/www/lessons");
    let mut paths: Vec<_> =
        std::fs::read_dir(folder).expect(folder).flatten().map(|e| e.path()).collect();
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "scn"));
    paths.sort();
    paths.iter().map(|path| std::fs::read_to_string(path).expect("a lesson")).collect()
}

/// Adds a comment to each declaration, and gives some an alternative spelling.
fn decorated(text: &str, rng: &mut Rng) -> String {
    let line = |(index, line): (usize, &str)| {
        if !["topic ", "group ", "producer ", "consumer "].iter().any(|word| line.starts_with(word))
        {
            return format!("{line}\n");
        }
        let line = match rng.bool() {
            true => line[..1].to_uppercase() + &line[1..].replace(", ", "，"),
            false => line.to_owned(),
        };
        format!("{line} # note {index}.\n")
    };
    text.lines().enumerate().map(line).collect()
}

fn value(field: &SetupField, rng: &mut Rng) -> String {
    let choices = field.choices.iter().filter(|choice| !choice.is_empty());
    match field.key.input() {
        SetupInput::Choice => rng.choice(choices.collect::<Vec<_>>()).cloned().expect("a choice"),
        SetupInput::Number(least, most) => rng.i64(least..most.min(least + 8) + 1).to_string(),
        _ if field.key == Key::RunUntil => format!("{}h", rng.u8(100..200)),
        SetupInput::Duration => format!("{}s", rng.u8(1..30)),
        SetupInput::DurationRange => format!("{}ms..2s", rng.u16(1..999)),
        SetupInput::DelayLevels => format!("1s {}s 2h", rng.u8(2..60)),
        SetupInput::RetryPolicy => format!("customized 1s {}s", rng.u8(2..60)),
        SetupInput::Share => format!("{}%", rng.u8(1..50)),
        SetupInput::Text => rng.choice(["", "order 7", "a#b", "订单"]).expect("a name").to_owned(),
    }
}

/// Whether the compiled program has the value, for settings that map to one command.
fn is_compiled(program: &Program, item: &SetupItem, key: Key, value: &str) -> bool {
    let mut commands = program.commands.iter().map(|planned| &planned.command);
    let is = |number: i64| number.to_string() == value;
    match (item, key) {
        (SetupItem::Topic(topic), Key::Queues) => commands.any(|command| matches!(command,
            Command::CreateTopic { name, read_queues, write_queues, .. } | Command::UpdateTopic { name, read_queues, write_queues }
                if name == topic && read_queues == write_queues && is(i64::from(*write_queues)))),
        (SetupItem::Group(name), Key::MaxReconsumeTimes | Key::Batch | Key::Threads) => commands.any(|command| match (command, key) {
            (Command::SetGroup { group, setting }, _) if group == name => match (setting, key) {
                (GroupSetting::MaxReconsumeTimes(n), Key::MaxReconsumeTimes) => is(i64::from(*n)),
                (GroupSetting::BatchMax(n), Key::Batch) | (GroupSetting::Threads(n), Key::Threads) => is(i64::from(*n)),
                _ => false,
            },
            _ => false,
        }),
        (_, Key::Seed) => program.seed.to_string() == value,
        (_, Key::RunUntil) => Some(program.until_ms) == parse_time(value),
        _ => true,
    }
}

/// Whether changing `edited` may change the value of `other`.
fn is_coupled(edited: Key, other: Key) -> bool {
    matches!(
        (edited, other),
        (Key::Client | Key::Consumers, Key::Client)
            | (Key::Consumers | Key::Client, Key::ClientId | Key::Allocation)
            | (Key::RollingRestart, Key::RestartAt | Key::RestartEvery | Key::RestartDown)
            | (Key::Version, Key::Blocking)
            | (Key::Listener, Key::ConsumeOrderly)
    )
}

#[test]
fn form_edits_and_source_agree() {
    let (mut applied, mut conflicts) = (0, 0);
    for (seed, lesson) in sample(sources().iter().enumerate()) {
        let mut rng = Rng::with_seed(seed as u64);
        let mut text = decorated(lesson, &mut rng);
        for _ in 0..EDITS_PER_SOURCE {
            let before = Setup::read(&text).expect(&text);
            let fields =
                before.sections.iter().flat_map(|s| s.fields.iter().map(move |f| (&s.item, f)));
            let (item, field) = rng.choice(fields.collect::<Vec<_>>()).expect("a field");
            let value = value(field, &mut rng);
            let edit = SetupEdit::Set(item.clone(), field.key, value.clone());
            let at_ms = (edit.is_live() && rng.bool()).then(|| rng.i64(1..before.until_ms));
            let context = format!("seed {seed}: {edit:?} at {at_ms:?}");
            let edited =
                match at_ms.map_or_else(|| edit.apply(&text), |ms| edit.apply_at(&text, ms)) {
                    Ok(edited) => edited,
                    Err(SetupError::Conflict(..)) => {
                        conflicts += 1;
                        continue;
                    }
                    Err(error) => panic!("{context}: {error:?}"),
                };
            let after = Setup::read(&edited).expect(&context);
            let read = after.field(item, field.key).expect(&context);
            assert_eq!(at_ms.map_or(&*read.value, |ms| read.value_at(ms)), value, "{context}");
            let program = load(&edited).expect(&context);
            assert!(is_compiled(&program, item, field.key, &value), "{context}");
            for section in &before.sections {
                for old in &section.fields {
                    let is_edited =
                        section.item == *item && old.key == field.key && at_ms.is_none();
                    let follows_statements = old.key == Key::RunUntil;
                    if is_edited || follows_statements || is_coupled(field.key, old.key) {
                        continue;
                    }
                    let new = after.field(&section.item, old.key).map(|new| &new.value);
                    assert_eq!(new, Some(&old.value), "{context}: {:?}", old.key);
                }
            }
            assert_lines_kept(&text, &edited, at_ms.is_some(), &context);
            applied += 1;
            text = edited;
        }
    }
    assert!(applied > 10 * conflicts, "{applied} edits, {conflicts} conflicts");
}

/// Checks that all comments remain, and all lines that a form has no reason to change.
fn assert_lines_kept(before: &str, after: &str, is_live: bool, context: &str) {
    const EDITABLE: [&str; 17] = [
        "set ",
        "add ",
        "latency",
        "client-id",
        "allocation",
        "message-model",
        "listener",
        "topic",
        "group",
        "producer",
        "consumer",
        "series",
        "model",
        "seed",
        "blocking",
        "run",
        "delay-levels",
    ];
    let mut rest = after.lines();
    for line in before.lines() {
        let lower = line.to_lowercase();
        let is_editable = EDITABLE.iter().any(|word| lower.starts_with(word))
            || line.starts_with("at ")
                && [" fails", " throws", " joins", " consumer", " messages", " rolling-restart"]
                    .iter()
                    .any(|word| line.contains(word));
        if is_live || !is_editable {
            assert!(rest.any(|kept| kept == line), "{context}: lost {line}");
        } else if let Some(at) = line.find("# note") {
            assert!(after.contains(&line[at..]), "{context}: lost the comment of {line}");
        }
    }
}

#[test]
fn live_change_of_a_group_named_like_a_verb_is_read_back() {
    let group = SetupItem::Group("throws".to_owned());
    let edit = SetupEdit::Set(group.clone(), Key::Suspend, "14s".to_owned());
    let edited = edit.apply_at("topic T\ngroup throws reads T orderly\n", 5_000).expect("an edit");
    let setup = Setup::read(&edited).expect("a scenario");
    assert_eq!(setup.field(&group, Key::Suspend).map(|field| field.value_at(5_000)), Some("14s"));
}
