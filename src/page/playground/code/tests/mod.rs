//! The code of the lessons, the ready questions and seeded runs of the playground.

mod java;
mod java_files;
mod record;
mod rules;

use std::collections::BTreeSet;
use std::process::Command as Shell;

use lockstep_i18n::Locale;
use lockstep_i18n::code::{Call, Omission};
use lockstep_scenario::{Presentation, load, play};
use lockstep_sim::base::ids::{GroupId, ProducerId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::{Command, Selector};
use lockstep_sim::protocol::fact::{Fact, StopKind};
use lockstep_sim::session::Session;

use super::{Clients, Code, Marker, Part, calls};
use crate::fixtures::LESSONS;
use crate::playground::tests::play_randomly;
use crate::playground::{Clients as ClientType, Question, STARTER};
use crate::sample::{sample, share};

const SEEDS: u64 = 100;
/// The number of events of a run at which the tokens are compared.
const MAX_EVENTS: u32 = 1_500;

/// Returns the lessons and the ready questions, each with its name.
fn built_in() -> Vec<(String, String)> {
    let mut all: Vec<_> =
        LESSONS.iter().map(|(id, text)| (id.to_string(), text.to_string())).collect();
    for question in Question::all() {
        for clients in [ClientType::Remoting, ClientType::Grpc] {
            all.push((
                format!("{} {clients:?}", question.id),
                question.scenario(clients).unwrap().0,
            ));
        }
    }
    all
}

fn with_seeded(built_in: Vec<(String, String)>) -> Vec<(String, String)> {
    let mut all = Vec::from_iter(sample(built_in));
    for seed in sample(0..SEEDS) {
        let mut source = String::new();
        play_randomly(seed, |page| source = page.text());
        all.push((format!("seed {seed}"), source));
    }
    all
}

fn finished(source: &str) -> Session {
    play(&load(source).unwrap())
}

fn first_clients(session: &Session) -> Clients {
    Clients::of(session.world(), &[], Some(GroupId(0)), None)
}

fn code_of(session: &Session, clients: Clients) -> Code {
    Code::of(session.world(), session.journal(), &Presentation::default(), clients, Locale::En)
}

fn lines(source: &str, part: Part) -> String {
    let session = finished(source);
    let code = code_of(&session, first_clients(&session));
    code.listing(part).lines.iter().map(|line| format!("{}\n", line.text)).collect()
}

/// Describes the settings that decide the order, for a run's first producer and one consumer group.
fn ordering(session: &Session, group: &str, topic: &str) -> String {
    let world = session.world();
    let names = &world.shared.names;
    let id = names.group(group).expect("the group is imported");
    let group = world.shared.group(id);
    let topic = &names.topics[names.topic(topic).expect("the topic is imported").index()];

    let first = world.clients.iter().find(|process| process.group() == id);
    let consumption = match first.and_then(|process| process.grpc()) {
        Some(client) => format!(
            "{:?} {} {}",
            std::mem::discriminant(&client.kind),
            group.pop.orderly,
            group.pop.retry_max_times
        ),
        None => format!("{:?} {}", group.listener, group.max_reconsume_times),
    };

    // Without a message group, the gRPC client rotates over the queues too.
    let producer = &world.producers[0];
    let selector = match producer.selector {
        Selector::MessageGroup if !producer.is_grpc(&world.shared) => Selector::Hash,
        selector => selector,
    };
    format!("{selector:?} {:?}, {} queues, {consumption}", producer.mode, topic.write_queues)
}

#[test]
fn importing_the_code_gives_the_same_ordering_settings() {
    let mut differences = Vec::new();
    let mut seen = BTreeSet::new();
    for (name, source) in with_seeded(built_in()) {
        let session = finished(&source);
        let names = &session.world().shared.names;
        let Some(subscription) = names.groups.first().and_then(|group| group.subscriptions.first())
        else {
            continue;
        };
        let (group, topic) =
            (&names.groups[0].name, &names.topics[subscription.topic.index()].name);

        let code = code_of(&session, first_clients(&session));
        let files = Part::ALL.map(|part| code.listing(part).file.clone());
        if session.world().clients.iter().all(|one| one.group() != GroupId(0))
            || !seen.insert(files.clone())
        {
            continue;
        }

        let import =
            lockstep_import::import(&files.each_ref().map(String::as_str), &[], Locale::En);
        let imported =
            finished(&import.scenario.unwrap_or_else(|| panic!("{name}: {:?}", import.entries)));
        let [own, other] = [&session, &imported].map(|run| ordering(run, group, topic));
        if own != other {
            differences.push(format!("{name}: {own} became {other}"));
        }
    }
    assert!(
        seen.len() > share(100) && differences.is_empty(),
        "{}\n{}",
        seen.len(),
        differences.join("\n")
    );
}

#[test]
fn the_tokens_are_the_calls_that_have_started_and_not_ended() {
    let mut compared = 0;
    for (name, source) in with_seeded(built_in()) {
        let program = load(&source).unwrap();
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        let mut running = Vec::new();

        while session.event() < MAX_EVENTS && session.step() {
            for record in session.facts_of(session.event()) {
                match record.fact {
                    Fact::HandlingStarted { client, msg, .. } => running.push((client, msg)),
                    Fact::HandlingEnded { client, msg, .. } => {
                        let call = running.iter().position(|call| *call == (client, msg));
                        call.map(|index| running.remove(index));
                    }
                    Fact::ConsumerStopped { client, how: StopKind::Crash | StopKind::Silent } => {
                        running.retain(|(of, _)| *of != client);
                    }
                    _ => {}
                }
            }

            let world = session.world();
            let own = running
                .iter()
                .filter(|(client, _)| world.clients[client.index()].group() == GroupId(0));
            let mut expected: Vec<_> = own.map(|(_, msg)| *msg).collect();
            expected.sort();
            let markers = calls(world, &[], first_clients(&session));
            let shown: Vec<_> =
                markers.iter().filter(|one| one.call == Call::Process).map(|one| one.msg).collect();
            assert_eq!(shown, expected, "{name} at {} ms", world.now_ms());
            compared += shown.len();
        }
    }
    assert!(compared > share(10_000), "{compared}");
}

#[test]
fn a_failed_call_is_marked_until_its_retry_or_its_dead_letter() {
    let mut session = finished(&format!("{STARTER}at 3s A1 fails always\nat 3s p1 sends A1\n"));
    for (at_ms, expected) in [
        (4_000, Some(Call::Process)),
        (5_500, Some(Call::Failure)),
        (6_500, Some(Call::Process)),
        (60_000, None),
    ] {
        session.seek_time(at_ms);
        let markers = calls(session.world(), session.facts(), first_clients(&session));
        assert_eq!(
            markers.iter().map(|one: &Marker| one.call).collect::<Vec<_>>(),
            Vec::from_iter(expected),
            "{at_ms}"
        );
    }
}

#[test]
fn a_listener_that_throws_has_no_catch() {
    assert!(
        lines(&format!("{STARTER}at 3s A1 fails once\nat 3s p1 sends A1\n"), Part::Consumer)
            .contains("catch")
    );
    assert!(
        !lines(&format!("{STARTER}at 3s A1 throws once\nat 3s p1 sends A1\n"), Part::Consumer)
            .contains("catch")
    );
}

#[test]
fn a_mixed_topic_comes_with_the_setting_that_allows_it() {
    let commands = lines("topic t MIXED 1 queue\ngroup g reads t fifo\n", Part::Cluster);
    assert!(commands.starts_with("# broker.conf: enableMixedMessageType=true\n"), "{commands}");
}

#[test]
fn a_switch_changes_only_its_own_lines() {
    let changed = |source: &str, from: &str, to: &str| {
        let [before, after] = [source.to_owned(), source.replace(from, to)].map(|text| {
            let session = finished(&text);
            code_of(&session, first_clients(&session))
        });
        assert!(!after.has_same_lines(&before) && !after.differs_in(&before, Part::Producer));
        Part::ALL.map(|part| after.changed_lines(&before, part).len())
    };
    assert_eq!(changed(STARTER, "orderly", "concurrent"), [0, 3, 0]);

    let grpc =
        "topic t FIFO 1 queue\ngroup g reads t fifo\nproducer p\nconsumer c in g grpc push\n";
    assert_eq!(changed(grpc, "t fifo", "t concurrent"), [0, 0, 1]);
}

#[test]
fn the_omissions_are_those_of_the_past() {
    let mut session =
        finished(&format!("{STARTER}at 3s p1 sends A1 travel 2s\nat 25s c1 crashes\n"));
    let omissions = |session: &Session| code_of(session, first_clients(session)).omissions;
    let all = [
        (Omission::Simulation, "A1 travels for 2 s".to_owned()),
        (Omission::Fault, "c1 crashes at 25 s".to_owned()),
    ];
    assert_eq!(omissions(&session), all);

    session.seek_time(10_000);
    assert_eq!(omissions(&session), all[..1]);
}

#[test]
fn the_code_says_when_several_threads_send() {
    let source = "topic t 1 queue\nproducer p sync, 2 threads\nat 1s p sends A1\nat 1s p sends A2, on thread 2\n";
    assert!(lines(source, Part::Producer).starts_with("// 2 threads"));
    assert!(lines(&source.replace("thread 2", "thread 1"), Part::Producer).contains("one thread"));
}

#[test]
fn a_producer_that_can_break_the_order_is_the_foremost_part() {
    let foremost = |source: &str| Part::foremost(finished(source).world());
    assert_eq!(foremost(STARTER), Part::Consumer);
    assert_eq!(foremost(&STARTER.replace("by hash", "by round-robin")), Part::Producer);
}

#[test]
fn the_shown_producer_is_the_one_that_sent_last() {
    let session = finished("topic t 1 queue\nproducer p\nproducer q\nat 1s q sends A1\n");
    let shown = |past| Clients::of(session.world(), past, None, None).producer;
    assert_eq!([shown(&[]), shown(session.journal())], [0, 1].map(|id| Some(ProducerId(id))));
}

/// A run whose topic and group have a name that the scenario language would not accept.
fn named(name: &str, consumer: &str) -> Session {
    let source = format!(
        "topic t FIFO 1 queue\ngroup g reads t fifo\nproducer p to t selects by hash\nconsumer c in g {consumer}\n"
    );
    let program = load(&source).unwrap();

    let mut journal = program.journal();
    journal.retain(|(_, command)| !matches!(command, Command::SetGroup { .. }));
    for (_, command) in &mut journal {
        match command {
            Command::CreateTopic { name: topic, .. }
            | Command::CreateProducer { topic: Some(topic), .. } => *topic = name.to_owned(),
            Command::CreateGroup { subscriptions, listener, .. } => {
                subscriptions[0].topic = name.to_owned();
                subscriptions[0].tags = vec![name.to_owned()];
                *listener = ListenerKind::Orderly;
            }
            _ => {}
        }
    }

    let mut session = Session::new(program.seed, program.model, journal);
    session.run_until(1_000);
    session
}

const ODD_NAME: &str = "a\"b'c $HOME `d`\\u000a\n订单";

#[test]
fn an_odd_name_stays_text_in_java() {
    let session = named(ODD_NAME, "");
    let code = code_of(&session, first_clients(&session));
    for part in [Part::Producer, Part::Consumer] {
        let file = &code.listing(part).file;
        assert!(file.contains(r#""a\"b'c $HOME `d`\\u000a\012订单""#), "{file}");
    }
}

#[test]
#[cfg(unix)]
fn an_odd_name_stays_one_word_in_the_shell() {
    let session = named(ODD_NAME, "");
    let script = code_of(&session, first_clients(&session)).listing(Part::Cluster).file.clone();

    let print_arguments = format!("mqadmin() {{ printf '%s\\0' \"$@\"; }}\n{script}");
    let output = Shell::new("sh").args(["-c", &print_arguments]).output().unwrap();
    let words = String::from_utf8(output.stdout).unwrap();
    assert!(words.split('\0').any(|word| word == ODD_NAME), "{words:?}");
}

/// Returns the code of every client of a run, at each time at which a command can change it.
fn all_code(session: &mut Session) -> Vec<Code> {
    let is_send = |command: &Command| matches!(command, Command::Send { .. });
    let commands = session.journal().iter().filter(|(_, command)| !is_send(command));
    let times: BTreeSet<_> = commands.map(|(at_ms, _)| *at_ms).collect();

    let mut all = Vec::new();
    for at_ms in times {
        session.seek_time(at_ms);
        let world = session.world();
        let producers = (0..world.producers.len()).map(|index| Clients {
            producer: Some(ProducerId(index as u16)),
            ..Clients::default()
        });
        let groups = (0..world.shared.names.groups.len())
            .map(|index| Clients { group: Some(GroupId(index as u16)), ..Clients::default() });
        let members = world.clients.iter().map(|one| Clients {
            producer: None,
            group: Some(one.group()),
            member: Some(one.id()),
        });
        all.extend(producers.chain(groups).chain(members).map(|clients| code_of(session, clients)));
    }
    all
}
