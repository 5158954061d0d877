//! A screen chooses which parts to draw, never what is true.

use std::collections::BTreeMap;

use fastrand::Rng;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::Summary;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::processed::Processed;

use super::generated::{END_MS, system};
use super::inside::opened;
use super::{Fixture, PLAYGROUND_VIEWPORTS, assert_texts, one_queue, texts};
use crate::base::message::MessageState;
use crate::diagram::layout::Picture;
use crate::diagram::scene::inside::Inside;
use crate::diagram::scene::{Cue, QueueRow, Scene, Task, Tone};
use crate::i18n::Locale;
use crate::lesson::stops::Stop;
use crate::playground::{Counters, Observed};

const SYSTEMS: u64 = 100;

/// Returns the scenes of a lesson, a plain run and the playground, closed and with open nodes.
fn scenes(fixture: &mut Fixture, now_ms: Ms) -> Vec<Scene> {
    let lesson = Cue { is_lesson: true, ..fixture.scene((Stop::Outcome, now_ms), Locale::En).1 };
    let plain = Cue { is_lesson: false, ..lesson.clone() };

    let world = fixture.session.world();
    let member = world.clients.iter().find(|process| process.group().index() == 0);
    let mut nodes = vec!["broker".to_owned()];
    nodes.extend(member.map(|process| world.shared.names.clients[process.id().index()].clone()));

    let mut scenes = Vec::new();
    for closed in [lesson, plain, fixture.open_playground()] {
        for cue in nodes.iter().map(|node| opened(&closed, node)).chain([closed.clone()]) {
            scenes.push(fixture.scene_with(&cue, (0, None), now_ms, Locale::En));
        }
    }
    scenes
}

/// Names a position in a queue, and whose states it shows.
fn position(queue: &QueueRow, offset: i64) -> String {
    let groups: Vec<_> = queue.readers.iter().map(|reader| reader.group).collect();
    let viewer = if queue.brokers_view.is_some() { "broker" } else { "consumer" };
    format!("{groups:?} {:?} offset {offset} in the {viewer}", queue.queue)
}

/// Returns the states and figures of a scene, each with its subject.
fn claims(scene: &Scene) -> Vec<(String, String)> {
    let mut claims = Vec::new();
    let mut add =
        |subject, value: &dyn std::fmt::Debug| claims.push((subject, format!("{value:?}")));

    for queue_row in &scene.queues {
        let queue = format!("{:?} {:?}", queue_row.group, queue_row.queue);
        add(format!("{queue} offsets"), &(queue_row.next, &queue_row.lag));
        add(format!("{queue} committed"), &queue_row.committed);
        add(format!("{queue} holder"), &queue_row.holder);
        for reader in &queue_row.readers {
            let own = format!("{:?} {:?}", reader.group, queue_row.queue);
            add(format!("{own} position"), &(reader.committed, reader.is_stalled));
            if let Some(lock) = &reader.lock {
                add(
                    format!("{own} lock"),
                    &(lock.lease, lock.owner, lock.names.last(), &lock.left),
                );
            }
        }
        for (offset, chip) in (queue_row.strip.first..).zip(&queue_row.strip.chips) {
            add(position(queue_row, offset as i64), chip);
        }
    }

    for consumer in scene.consumers.iter().filter(|one| one.status.tone != Tone::Quiet) {
        add(consumer.name.clone(), &consumer.status.words.last());
    }
    let members = scene.consumers.iter().filter(|one| Some(one.group) == scene.group);
    let busy = members.filter(|one| one.tasks.iter().any(|task| task.chip().is_some()));
    add("busy consumers".to_owned(), &Vec::from_iter(busy.map(|one| &one.name)));

    for consumer in &scene.consumers {
        for chip in consumer.tasks.iter().filter_map(Task::chip) {
            if let MessageState::Processing { until_ms, .. } = chip.state {
                add(format!("{} ends {}", consumer.name, chip.name.label), &until_ms);
            }
        }
    }
    if let Some(Inside::Consumer(open)) = &scene.inside {
        for served in &open.queues {
            let queue_row = &scene.queues[served.queue];
            for (offset, stored) in &served.stored.items {
                add(position(queue_row, *offset), &stored.chip);
            }
        }

        let caches = open.queues.iter().filter_map(|served| served.cache.as_ref().ok());
        for (_, chip) in caches.flat_map(|cache| &cache.calls.items) {
            if let MessageState::Processing { until_ms, .. } = chip.state {
                add(
                    format!("{} ends {}", scene.consumers[open.index].name, chip.name.label),
                    &until_ms,
                );
            }
        }
    }
    if let Some(Inside::Broker(open)) = &scene.inside {
        for row in open
            .table
            .iter()
            .filter(|row| open.host.is_up && scene.group_name.as_ref() == Some(&row.group))
        {
            add(format!("{:?} {:?} committed", scene.group, row.queue), &row.committed);
        }
    }

    for row in &scene.rows {
        let name = format!("{:?} {}", row.group, row.series);
        add(format!("{name} waiting"), &row.waiting);
        add(format!("{name} has an alert"), &(row.status.tone == Tone::Alert));
        for (position, chip) in (row.strip.first..).zip(&row.strip.chips) {
            add(format!("{name} entry {position}"), chip);
        }
    }
    claims
}

#[track_caller]
fn assert_agreement(scenes: &[Scene], place: &str) {
    let mut known = BTreeMap::new();
    for (subject, value) in scenes.iter().flat_map(claims) {
        let first = known.entry(subject.clone()).or_insert_with(|| value.clone());
        assert_eq!(*first, value, "{place}: {subject}");
    }
}

#[test]
fn all_screens_agree_on_generated_systems() {
    for seed in 0..SYSTEMS {
        let mut rng = Rng::with_seed(seed);
        let mut fixture = Fixture::new(&system(&mut rng));
        let now_ms = rng.i64(2_000..END_MS);

        assert_agreement(&scenes(&mut fixture, now_ms), &format!("seed {seed} at {now_ms}"));
    }
}

#[test]
fn the_final_counts_of_generated_systems_equal_the_summary() {
    for seed in 0..SYSTEMS {
        let mut fixture = Fixture::new(&system(&mut Rng::with_seed(seed)));
        let scenes = scenes(&mut fixture, END_MS);
        assert_agreement(&scenes, &format!("seed {seed}"));

        let session = &fixture.session;
        let index = FactIndex::of(session.facts());
        let mut processed = Processed::default();
        processed.feed(session);

        let summary = Summary::of(session, &index, END_MS);
        let total = summary.total();
        let counters = Counters::of(&Observed::new(session, &index, &processed, END_MS));
        let rows = scenes[0].rows.iter().filter(|row| row.group.index() == 0);
        for (name, shown, figure) in [
            ("processed", counters.processed, total.processed),
            ("out of order", counters.out_of_order, total.disorder.overtaken),
            ("overlapped", counters.overlapped, total.disorder.overlapped),
            ("duplicates", counters.duplicates, total.duplicates),
            ("dead letters", counters.dead_letters, total.dead_letters),
            ("lost", counters.missing, total.lost),
            ("failed to send", counters.failed_sends, summary.failed_sends),
            ("waiting", rows.map(|row| row.waiting).sum(), summary.groups[0].figures.waiting),
        ] {
            assert_eq!(shown, figure as usize, "seed {seed}: {name}");
        }
    }
}

#[test]
fn processed_messages_that_await_a_commit_are_no_lag() {
    let mut fixture = one_queue("consumer c1 in g\nat 3s p1 sends A1..A5\nat 1s A1 takes 100ms\n");

    for scene in scenes(&mut fixture, 5_000) {
        assert_eq!(scene.queues[0].lag.words[0].text, "lag 0 · 5 uncommitted");
    }
}

#[test]
fn a_stopped_consumer_is_drawn_while_its_call_runs() {
    let mut fixture = one_queue(
        "consumer c1 in g\nconsumer c2 in g\nat 1s A1 takes 200s\nat 3s p1 sends A1\nat 4s c1 stops\nrun until 5m\n",
    );

    for scene in scenes(&mut fixture, 100_000) {
        let stopped = scene.consumers.iter().find(|one| one.name == "c1").unwrap();
        assert!(stopped.has_ended);
        assert_eq!(&*stopped.tasks[0].chip().unwrap().name.label, "A1");

        if let Some(Inside::Consumer(open)) = &scene.inside {
            let cache = open.queues[0].cache.as_ref().unwrap();
            assert_eq!(cache.calls.items.len(), 1);
            assert!(!cache.remark.words[0].text.contains("Handover"));
        }
    }

    let playground = scenes(&mut fixture, 210_000).pop().unwrap();
    assert!(playground.consumers.iter().all(|one| one.name != "c1"));
}

#[test]
fn a_consumer_beside_an_open_broker_counts_all_its_calls() {
    let mut fixture = Fixture::new(
        "topic t FIFO 2 queues\ngroup g reads t fifo, handles in 5s\nproducer p1\n\
         consumer c1 in g grpc push\nat 3s p1 sends 40 messages over 8 groups, 2 a second\n",
    );
    let cue = opened(&fixture.open_playground(), "broker");
    let scene = fixture.scene_with(&cue, (0, None), 15_000, Locale::En);

    let picture = Picture::of(&scene, &cue, PLAYGROUND_VIEWPORTS[0], Locale::En);
    assert_texts(&texts(&picture), &["2 running"], &["Lock"]);
}

#[test]
fn the_call_of_a_hung_consumer_does_not_count_down() {
    let mut fixture = one_queue(
        "consumer c1 in g\nat 1s A1 takes 2s\nat 3s p1 sends A1\nat 4s c1 hangs\nrun until 1m\n",
    );

    for scene in scenes(&mut fixture, 10_000) {
        let task = &scene.consumers[0].tasks[0];
        assert_eq!(task.chip().unwrap().state, MessageState::Held);
        assert_eq!(task.note.words, ["hung".into()]);
        assert!(scene.queues[0].is_stalled);
    }
}
