//! The labels of a node do not depend on traffic on other topics.

use lockstep_sim::base::ids::{Ms, MsgId};
use lockstep_sim::world::subject::Subject;

use super::inside::opened;
use super::{Fixture, VIEWPORTS, assert_texts, texts};
use crate::diagram::layout::Picture;
use crate::i18n::Locale;
use crate::lesson::stops::Stop;
use crate::run::activity::Activity;

/// A topic `t` with a producer `p1`, and another topic with its own clients.
fn system(group: &str, rest: &str) -> String {
    format!(
        "run until 60s\ntopic t FIFO 1 queue\ntopic logs FIFO 1 queue\n\
         group g reads t {group}\ngroup archive reads logs concurrent\n\
         producer p1 to t\nproducer noisy to logs\nconsumer reader in archive\n{rest}"
    )
}

/// Asserts that a node has a label, and that a burst on the other topic changes none of its labels.
#[track_caller]
fn assert_unaffected(source: &str, now_ms: Ms, open: Option<&str>, label: &str) {
    let [quiet, busy] = [5, 1_400].map(|count| {
        let start_ms = now_ms - 1_500;
        let burst = format!("at {start_ms}ms noisy sends Z1..Z{count} every 1ms\n");
        let mut fixture = Fixture::new(&format!("{source}{burst}"));

        let (_, closed) = fixture.scene((Stop::Outcome, now_ms), Locale::En);
        let cue = open.map_or(closed.clone(), |name| opened(&closed, name));
        let mut scene = fixture.scene_with(&cue, (0, None), now_ms, Locale::En);
        scene.producers.retain(|producer| producer.name != "noisy");
        texts(&Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En))
    });

    assert!(quiet.iter().any(|text| text.contains(label)), "no {label:?} in {quiet:?}");
    assert_eq!(quiet, busy);
}

#[test]
fn a_refused_lock_stays() {
    let rest =
        "model 4.9\nconsumer c1 in g\nconsumer c2 in g\nat 3s p1 sends A1\nat 30s c1 crashes\n";
    assert_unaffected(&system("orderly", rest), 49_000, None, "Waits for q0");
}

#[test]
fn the_latest_result_and_send_stay() {
    let source = system("orderly", "consumer c1 in g\nat 3s p1 sends A1\n");
    assert_unaffected(&source, 20_000, Some("c1"), "SUCCESS");
    assert_unaffected(&source, 20_000, Some("p1"), "q0");
}

#[test]
fn a_failed_send_stays() {
    let rest = "consumer c1 in g\nat 3s p1 sends A1\nat 4s broker stops\nat 5s p1 sends A2\n\
                at 6s broker starts\nat 10s p1 sends A3\n";
    assert_unaffected(&system("orderly", rest), 55_000, None, "A2 missing");

    // An earlier burst puts the failure beyond the outline of the run.
    let source = system("orderly", rest) + "at 1s noisy sends Z1..Z2500 every 1ms\n";
    let mut fixture = Fixture::new(&source);
    assert!(fixture.outline.world.now_ms() < 5_000);
    assert_texts(&fixture.texts(55_000), &["A2 missing"], &[]);
}

#[test]
fn a_producer_names_and_counts_its_sends_beyond_the_outline() {
    let rest = "consumer c1 in g\nat 5s p1 sends A1\nat 6s broker stops\nat 7s p1 sends A2\nat 40s p1 sends A3\n";
    for (now_ms, label) in [(5_500, "1 of 3 sent"), (30_000, "A2")] {
        let [quiet, busy] = [5, 2_500].map(|count| {
            let source =
                format!("{}at 1s noisy sends Z1..Z{count} every 1ms\n", system("orderly", rest));
            let (scene, _) = Fixture::new(&source).scene((Stop::Outcome, now_ms), Locale::En);
            assert!(
                scene.producers[0].status.words[0].text.contains(label),
                "{:?}",
                scene.producers[0]
            );
            format!("{:?}", scene.producers[0])
        });
        assert_eq!(quiet, busy);
    }
}

#[test]
fn an_open_broker_follows_a_delayed_message_behind_other_records() {
    let rest = "topic later 1 queue\nproducer p2 to later, selects by hash\nat 3s p2 sends D1, delay level 3\nat 4s noisy sends Z1..Z50\n";
    let mut fixture = Fixture::new(&system("orderly", rest));
    let cue = opened(&fixture.open_playground(), "broker");
    let scene = fixture.scene_with(&cue, (0, None), 6_000, Locale::En);

    assert_texts(
        &texts(&Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En)),
        &["Stored at 3 s"],
        &[],
    );
}

#[test]
fn the_facts_about_the_selection_stay() {
    let rest = "consumer c1 in g\nat 3s p1 sends A1\nat 9s noisy sends Z1..Z2000 every 1ms\n";
    let mut session = Fixture::new(&system("orderly", rest)).session;
    let activity = Activity::default();

    let [before, after, rewound] = [8_000, 20_000, 2_000].map(|now_ms| {
        session.seek_time(now_ms);
        activity.latest_about(Subject::Message(MsgId(0)), &session, 2)
    });
    assert_eq!(before.len(), 2);
    assert_eq!(before, after);
    assert_eq!(rewound, []);
}

#[test]
fn a_refusal_ends_when_the_queue_is_assigned_to_another_consumer() {
    let rest = "model 4.9\nconsumer c1 in g\nconsumer c3 in g\nat 3s p1 sends A1\n\
                at 30s c1 crashes\nat 35s c2 joins g\n";
    let mut fixture = Fixture::new(&system("orderly", rest));
    assert_texts(&fixture.texts(33_000), &["Waits for q0"], &[]);

    let (scene, _) = fixture.scene((Stop::Outcome, 38_000), Locale::En);
    let waiting = scene.consumers.iter().filter(|consumer| !consumer.tasks.is_empty());
    assert_eq!(Vec::from_iter(waiting.map(|consumer| &consumer.name)), ["c2"]);
}
