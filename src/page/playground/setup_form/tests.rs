//! Random edits of the form: what it shows is what runs, and what it stores is what comes back.

use std::collections::BTreeSet;
use std::rc::Rc;

use lockstep_scenario::{Setup, SetupEdit, SetupKey as Key, Traffic, load, set_traffic};
use lockstep_sim::base::ids::{GroupId, MsgId};
use lockstep_sim::base::listener::ListenerKind;
use lockstep_sim::protocol::command::Selector;
use lockstep_sim::protocol::distribution::Distribution;
use lockstep_sim::session::Session;

use super::{FormInput, Preview, TrafficFields, TrafficInput};

const SOURCE: &str = "\
topic orders 4 queues
group billing reads orders orderly, handles in 20ms
producer p1 selects by hash
consumer c1 in billing
run until 10m
";
/// The time at which the form is edited.
const NOW_MS: i64 = 20_000;
/// The time for which the traffic is watched. It starts at 3 s.
const WATCHED_MS: i64 = 4_000;

/// Each setting whose value is read back from the run, with the values to try.
const SETTINGS: [(Key, &[&str]); 10] = [
    (Key::Queues, &["1", "7", "16"]),
    (Key::Consumers, &["1", "2", "4"]),
    (Key::Listener, &["orderly", "concurrent"]),
    (Key::HandlingTime, &["5ms", "40ms"]),
    (Key::MaxReconsumeTimes, &["-1", "0", "3"]),
    (Key::Suspend, &["100ms", "500ms"]),
    (Key::Batch, &["1", "8"]),
    (Key::Threads, &["1", "64"]),
    (Key::Selector, &["by hash", "by round-robin"]),
    (Key::Seed, &["2", "99"]),
];

fn value_in_run(session: &Session, key: Key) -> String {
    let world = session.world();
    let group = world.shared.group(GroupId(0));
    let topic = world.shared.names.topic("orders").unwrap();
    match key {
        Key::Queues => world.shared.names.read_queues(topic).len().to_string(),
        Key::Consumers => world.clients.len().to_string(),
        Key::Listener if group.listener == ListenerKind::Orderly => "orderly".into(),
        Key::Listener => "concurrent".into(),
        Key::HandlingTime => format!("{}ms", group.handle_ms.0),
        Key::MaxReconsumeTimes => group.max_reconsume_times.to_string(),
        Key::Suspend => format!("{}ms", group.suspend_ms),
        Key::Batch => group.batch_max.to_string(),
        Key::Threads => world.clients.last().unwrap().classic().unwrap().threads.to_string(),
        Key::Selector if world.producers[0].selector == Selector::Hash => "by hash".into(),
        Key::Selector => "by round-robin".into(),
        _ => session.seed().to_string(),
    }
}

fn with_traffic() -> Rc<str> {
    set_traffic(SOURCE, 10_000, Some(&Traffic::new("p1", 2, 8, Distribution::UNIFORM)))
        .unwrap()
        .into()
}

fn random_input(random: &mut fastrand::Rng, running: &Rc<str>) -> FormInput {
    let (setup, mut input) = (Setup::read(running).unwrap(), FormInput::default());
    for _ in 0..random.usize(..8) {
        let (key, values) = random.choice(SETTINGS).unwrap();
        let section = setup.sections.iter().find(|one| setup.field(&one.item, key).is_some());
        let value = random.choice(values).unwrap().to_string();
        input.add(SetupEdit::Set(section.unwrap().item.clone(), key, value));
    }
    input.traffic.rate = random.choice([None, Some("10"), Some("300")]).unwrap().map(Into::into);
    input.traffic.groups = random.choice([None, Some("1"), Some("3")]).unwrap().map(Into::into);
    input
}

#[test]
fn the_run_has_every_value_that_the_form_shows() {
    let running = with_traffic();
    for seed in 0..100 {
        let input = random_input(&mut fastrand::Rng::with_seed(seed), &running);
        let preview = Preview::of(&running, &input.edits);
        let shown = preview.setup.as_ref().unwrap();
        let traffic = TrafficFields::of(shown, &input.traffic, NOW_MS).unwrap();
        assert!(!preview.has_errors() && !traffic.has_errors(), "{input:?}");
        let source = preview.restarted(Some(&traffic)).unwrap();
        let program = load(&source).unwrap();
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        session.run_until(3_000 + WATCHED_MS - 1);
        for edit in &input.edits {
            let SetupEdit::Set(_, key, value) = edit else { continue };
            assert_eq!(value_in_run(&session, *key), *value, "{key:?} in {source}");
        }
        let shared = &session.world().shared;
        let sent = shared.messages.len() as u32;
        assert_eq!(
            i64::from(sent),
            i64::from(traffic.per_second.unwrap()) * WATCHED_MS / 1_000,
            "{source}"
        );
        let groups: BTreeSet<_> = (0..sent).map(|msg| shared.message(MsgId(msg)).series).collect();
        let wanted = traffic.group_count.unwrap() as usize;
        assert!(groups.len() == wanted || sent < 100 && groups.len() < wanted, "{source}");
        // Every other field keeps the value that it showed.
        assert_eq!(Setup::read(&source).unwrap().sections, shown.sections, "{source}");
    }
}

#[test]
fn stored_input_comes_back_only_for_its_scenario() {
    let running = with_traffic();
    for seed in 0..20 {
        let mut input = random_input(&mut fastrand::Rng::with_seed(seed), &running);
        input.add(SetupEdit::AddTopic);
        let added = Preview::of(&running, &input.edits).setup.unwrap().sections;
        let topic = added.iter().rfind(|one| one.fields.iter().any(|of| of.key == Key::Queues));
        input.add(SetupEdit::Set(topic.unwrap().item.clone(), Key::Queues, "many".into()));
        let stored = input.to_stored(&running);
        let after_action = format!("{running}at 30s c1 crashes\n").into();
        assert_eq!(FormInput::from_stored(&stored, &after_action), Some(input));
        assert_eq!(FormInput::from_stored(&stored, &SOURCE.replace("4 q", "5 q").into()), None);
    }
}

#[test]
fn entered_traffic_is_turned_on_and_keeps_the_end_of_the_run() {
    let source: Rc<str> =
        "topic t FIFO\ngroup g reads t orderly\nproducer p1\nrun until 30s\n".into();
    let preview = Preview::of(&source, &[]);
    let typed = TrafficInput { rate: Some("60".into()), is_pending: true, ..Default::default() };
    let traffic = TrafficFields::of(preview.setup.as_ref().unwrap(), &typed, 0).unwrap();
    let applied = preview.restarted(Some(&traffic)).unwrap();
    assert!(applied.contains("60 a second"), "{applied}");
    assert_eq!(load(&applied).unwrap().until_ms, 30_000);
}
