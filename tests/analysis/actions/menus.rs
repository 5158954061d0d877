//! Contents of the action menus and validation of the send form.

use std::collections::BTreeSet;

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, with_injected_commands};
use lockstep_sim::base::ids::GroupId;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::world::subject::Subject;
use lockstep_view::actions::{ActionTarget, Draft, available_actions};

use super::fixture::{at, history, small, things, world_at};
use crate::support::texts;

#[test]
fn menu_actions_have_distinct_labels() {
    for (name, text) in texts("www/lessons").iter().step_by(3) {
        let program = load(text).unwrap();
        let at_ms = program.until_ms / 2;
        let session = at(&program, at_ms);
        let fact_index = FactIndex::of(session.facts());
        let run = Run::of(&session, &fact_index);
        for (on, group) in things(&run) {
            let all = available_actions(&run, on, group);
            for locale in Locale::ALL {
                let speaker = Speaker { world: run.world, locale };
                let formatted: Vec<String> =
                    all.iter().map(|action| speaker.action_label(&action.command)).collect();
                let different: BTreeSet<&String> = formatted.iter().collect();
                assert_eq!(different.len(), formatted.len(), "{name}: {on:?}: {formatted:?}");
                assert!(
                    formatted.iter().all(|words| !words.is_empty()),
                    "{name}: {on:?}: {formatted:?}"
                );
            }
        }
    }
}

/// Labels of the actions offered for consumer c1.
fn of_consumer(run: &Run<'_>) -> Vec<String> {
    let client = run.world.shared.names.client("c1").unwrap();
    let all =
        available_actions(run, ActionTarget::Subject(Subject::Client(client)), Some(GroupId(0)));
    let speaker = Speaker { world: run.world, locale: Locale::En };
    all.iter().map(|action| speaker.action_label(&action.command)).collect()
}

#[test]
fn only_applicable_actions_are_offered() {
    let stop = |how| Command::StopConsumer { name: "c1".into(), how };
    let starts = |formatted: &[String]| formatted.iter().any(|words| words == "Restart c1");
    let running = small(1_200, &[], of_consumer);
    assert!(!starts(&running) && running.len() >= 8, "{running:?}");
    assert!(!running.iter().any(|words| words == "Resume c1"), "{running:?}");
    let crashed = small(1_200, &[stop(lockstep_sim::protocol::fact::StopKind::Crash)], of_consumer);
    assert!(starts(&crashed) && crashed.len() == 2, "{crashed:?}");
    let hanging = small(1_200, &[stop(lockstep_sim::protocol::fact::StopKind::Hang)], of_consumer);
    assert!(!starts(&hanging) && hanging.iter().any(|words| words == "Resume c1"), "{hanging:?}");
}

#[test]
fn send_form_names_the_invalid_field() {
    use lockstep_view::actions::{DraftError, Field};
    small(2_000, &[], |run| {
        let form = Draft::new(run, None).unwrap();
        assert_eq!((&*form.producer, &*form.topic, &*form.series), ("p1", "orders", "B"));
        assert_eq!(form.commands(run).unwrap().len(), 1);
        let wrong = |change: fn(&mut Draft)| {
            let mut form = form.clone();
            change(&mut form);
            form.commands(run).unwrap_err()
        };
        assert_eq!(wrong(|form| form.series = "A1".into()), DraftError::NoSeries);
        assert_eq!(wrong(|form| form.series = String::new()), DraftError::NoSeries);
        assert_eq!(wrong(|form| form.series = "p".into()), DraftError::Taken, "p1 is a producer");
        assert_eq!(wrong(|form| form.count = "0".into()), DraftError::Count);
        assert_eq!(wrong(|form| form.count = "x".into()), DraftError::Count);
        assert_eq!(wrong(|form| form.tag = "a\"b".into()), DraftError::NoWord(Field::Tag));
        assert_eq!(wrong(|form| form.producer = "p9".into()), DraftError::Unknown(Field::Producer));
        // A FIFO topic accepts no delay.
        assert!(!form.may_wait(run));
    });
}

const SHOP: &str = "\
topic orders FIFO 4 queues
topic loose NORMAL 2 queues
series A message-group order-1002
group billing reads orders orderly
group report reads orders orderly
producer p1 to orders, selects by hash
consumer c1 in billing
consumer r1 in report
at 1s p1 sends A1 A2
run until 20s
";

#[test]
fn send_form_resolves_the_message_group_and_predicts_its_queue() {
    let program = load(SHOP).unwrap();
    let session = at(&program, 5_000);
    let (fact_index, world) = (FactIndex::of(session.facts()), world_at(&session, 5_000));
    let run = Run { world: &world, ..Run::of(&session, &fact_index) };
    let form = Draft::new(&run, None).unwrap();
    let named = |series: &str| Draft { series: series.into(), ..form.clone() };
    let queue = |form: Draft| form.queue(&run).map(|queue| queue.id);
    // order-1005 hashes to 708180867, and order-1002, which is A, to 708180864.
    assert_eq!(queue(named("order-1005")), Some(3));
    assert_eq!((queue(named("A")), queue(named("order-1002"))), (Some(0), Some(0)));
    assert_eq!(queue(Draft { topic: "loose".into(), ..named("A1") }), None);
    let known = named("order-1002").commands(&run).unwrap();
    assert!(
        matches!(&known[..], [Command::Send { messages, .. }] if messages[0].label.to_string() == "A3")
    );
    // When the commands are given in sequence, as the page does, the message lands in the predicted
    // queue.
    let mut session = at(&program, 5_000);
    let mut now_ms = 5_000;
    let commands = named("order-1005").commands(&run).unwrap();
    assert_eq!(commands.len(), 2, "{commands:?}");
    for command in commands {
        now_ms = session.do_at(now_ms, command);
    }
    let text = with_injected_commands(SHOP, &session);
    session.run_until(20_000);
    let stored = session.facts().iter().rev().find_map(|record| match record.fact {
        Fact::MessageStored { queue, .. } => Some(queue.id),
        _ => None,
    });
    assert_eq!(stored, Some(3));
    // The text with both lines gives the same run.
    let mut read = at(&load(&text).unwrap(), 20_000);
    read.run_until(20_000);
    assert_eq!(history(&read), history(&session), "{text}");
}

#[test]
fn queue_offers_a_reset_for_every_group_that_reads_it() {
    let program = load(SHOP).unwrap();
    let session = at(&program, 12_000);
    let (fact_index, world) = (FactIndex::of(session.facts()), world_at(&session, 12_000));
    let run = Run { world: &world, ..Run::of(&session, &fact_index) };
    let queue = world.shared.names.read_queues(world.shared.names.topic("orders").unwrap())[0];
    let of = |group: u16| {
        let all = available_actions(
            &run,
            ActionTarget::Subject(Subject::Queue(queue)),
            Some(GroupId(group)),
        );
        let resets = all.into_iter().filter_map(|action| match action.command {
            Command::ResetOffset { group, .. } => Some(group),
            _ => None,
        });
        resets.collect::<Vec<_>>()
    };
    assert_eq!(of(0), ["billing", "report"]);
    assert_eq!(of(1), ["report", "billing"]);
}
