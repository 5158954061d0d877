//! The signs that tell each mechanism, in their order.

use std::collections::BTreeSet;

use lockstep_sim::base::ids::{ClientId, Ms, MsgId};

use super::Tab;
use super::film::Film;
use crate::base::message::MessageState;
use crate::diagram::layout::{Anchor, Area as _, Glyph, Shape};
use crate::diagram::tests::{Fixture, LAPTOP, VIEWPORTS, one_queue, simple_consumer};
use crate::lesson::stops::stops;
use crate::run::motion::{Action, Kind, Request};

/// Returns the words on each sign near the end of each motion on the way to a step, counted from 0.
fn signs(film: &mut Film, from_ms: Ms, step: usize) -> Vec<String> {
    let mut all = Vec::new();
    for motion in &film.start_to_step(from_ms, step).motions {
        for animation in film.drawing(motion.start_ms, VIEWPORTS[0]).animations {
            let (sprite, _) = animation.sprites(motion.progress(motion.end_ms() - 1.0), false);
            let words = sprite.items.iter().filter_map(|item| match &item.shape {
                Shape::Text(.., words) => Some(words.text.as_str()),
                Shape::Glyph(Glyph::Check, _) => Some("✓"),
                Shape::Glyph(Glyph::Cross, _) => Some("✕"),
                Shape::Glyph(Glyph::FastForward, _) => Some(">>"),
                _ => None,
            });
            all.push(words.collect::<Vec<_>>().join(" "));
        }
    }
    all.retain(|words| !words.is_empty());
    all.dedup();
    all
}

#[track_caller]
fn assert_story(film: &mut Film, from_ms: Ms, step: usize, story: &[&str]) {
    let all = signs(film, from_ms, step);
    let mut rest = all.iter();
    for wanted in story {
        assert!(
            rest.any(|words| words.starts_with(wanted)),
            "no {wanted:?} at its place in {all:?}"
        );
    }
}

#[test]
fn only_the_first_message_of_an_order_stops_for_its_routing() {
    let mut film = Film::lesson("core-02-message-groups");
    let passage = film.start_to_step(3_000, 1);
    let stops: Vec<_> =
        passage.motions.iter().filter(|motion| !motion.decisions().is_empty()).collect();
    let [stop] = stops[..] else { panic!("{stops:?}") };
    assert_eq!((stop.decisions()[0].kind, stop.decisions()[0].msg), (Kind::Routed, Some(MsgId(0))));

    // Its token leaves the steps of its route visible.
    let texts = crate::diagram::tests::texts(&film.drawing(stop.start_ms, VIEWPORTS[0]).picture);
    let hash = format!("hash {}", crate::i18n::number(708_180_864));
    crate::diagram::tests::assert_texts(&texts, &["order-1002", &hash, "hash % 2 = 0"], &[]);
}

#[test]
fn a_lock_is_refused_until_it_expires() {
    let film = &mut Film::lesson("core-07-consumer-crash");
    assert_story(film, 5_000, 0, &[">> 16 s later", "renew", "✓ renew"]);
    assert_story(film, 25_000, 2, &["lock", "✕ lock", ">> 43 s later", "✕ lock ×", "lock"]);

    // The next step counts on, without playing the refusal again.
    let all = signs(film, 70_000, 3);
    assert_eq!(all[..2], [">> 11 s later", "✕ lock ×45"]);
    assert_eq!(all[all.len() - 3..], ["expired", "lock", "✓ lock"]);
}

#[test]
fn the_first_lesson_has_no_pills() {
    let mut film = Film::lesson("core-01-why-order-matters");
    let last = film.fixture.scenario.program.steps.len() - 1;
    let all = signs(&mut film, 0, last);
    assert_eq!(all, ["started"]);
}

#[test]
fn a_failing_message_stays_in_its_consumer_and_blocks_one_message_after_another() {
    let mut film = Film::lesson("core-08-poison-message");
    let passage = film.start_to_step(4_500, 1);
    let mut blocked = Vec::new();

    for position_ms in (0..passage.duration_ms() as u32).step_by(100).map(f64::from) {
        let drawing = film.drawing(position_ms, VIEWPORTS[0]);
        assert!(
            drawing.picture.at(&Anchor::Held(ClientId(0), MsgId(1))).is_some(),
            "at {position_ms}"
        );

        let picture = drawing.changing_picture(position_ms).unwrap_or(drawing.picture);
        let tokens = picture.items.iter().filter_map(|item| match &item.shape {
            Shape::Token(chip) if chip.state == MessageState::Blocked => Some(chip.name.msg),
            _ => None,
        });
        blocked.push(BTreeSet::from_iter(tokens).len());
    }
    blocked.dedup();
    assert_eq!(blocked, [0, 1, 2]);
}

#[test]
fn the_same_signs_serve_any_run() {
    let cases: [(&str, &[&str]); 6] = [
        ("at 3s p1 sends A1, delay level 3", &[">> 10 s later", "✓ due"]),
        ("at 3s p1 sends A1\nat 15s reset g to time 0s", &["✓ commit 1", "reset to 0", "again"]),
        (
            "at 3s p1 sends A1\nat 4s c1 crashes\nat 5s c2 joins g",
            &["crashed", "✕ lock", "✓ lock", "again"],
        ),
        ("at 3s p1 sends A1\nat 5s c0 joins g", &["stops reading q0", "✓ c1: unlock", "✓ lock"]),
        ("at 3s p1 sends A1\nat 15s cut c1 from broker", &["✕ no response", "expired"]),
        ("at 1s A1 fails always\nat 3s p1 sends A1", &["✕ failed", ">>"]),
    ];
    for (commands, story) in cases {
        let fixture = one_queue(&format!(
            "consumer c1 in g\n{commands}\nbeat 70s End.\nshow locks, offsets\n"
        ));
        assert_story(&mut Film::of(fixture), 2_000, 0, story);
    }
}

#[test]
fn a_retry_queue_is_drawn_before_its_first_message_arrives() {
    let fixture = Fixture::new(
        "topic t 1 queue\ngroup g reads t concurrent\nproducer p1 selects by hash\nconsumer c1 in g\n\
         at 0s A1 fails once\nat 3s p1 sends A1\nbeat 20s End.\n",
    );
    let mut film = Film::of(fixture);
    let passage = film.start_to_step(5_000, 0);
    let release = passage.motions.iter().find(|motion| !motion.legs().is_empty()).unwrap();

    let picture = film.drawing(release.start_ms, VIEWPORTS[0]).picture;
    assert_eq!(
        picture.anchors().filter(|(anchor, _)| matches!(anchor, Anchor::QueueRow(_))).count(),
        2
    );
}

#[test]
fn an_acknowledgement_after_the_invisible_time_is_rejected() {
    let fixture = simple_consumer(
        "at 1s p1 sends A1\nat 3s c1 receives max-message-num 1, invisible-duration 10s\nat 15s c1 acks A1\n\
         at 16s c1 receives max-message-num 1, invisible-duration 10s\nat 17s c1 acks A1\nbeat 18s End.\nshow locks\n",
    );
    assert_story(&mut Film::of(fixture), 2_000, 0, &["✓ receive", "expired", "✕ ack", "✓ ack"]);
}

#[test]
fn a_line_tells_the_result_of_a_request_only_with_its_answer() {
    let mut film = Film::lesson("core-07-consumer-crash");
    let all = stops(&film.fixture.scenario.program, true);
    let passage = film.start(all[4], all[5]);
    let mut lines = Vec::new();
    for motion in passage.motions.iter().filter(|one| matches!(one.action, Action::Decide(_))) {
        let playhead = film.playhead(motion.start_ms);
        assert!((4.0..5.0).contains(&playhead.place(&all)));
        lines.extend(film.narrator().line(&playhead));
    }

    let expiry = "The lease of c1 on q0 expires";
    assert_eq!(lines, [expiry, expiry, "c2 gets the lock on q0"]);
}

#[test]
fn at_a_fixed_speed_a_sign_follows_its_fact_and_is_not_repeated_at_once() {
    let mut tab = Tab::lesson("core-07-consumer-crash");
    tab.player.set_playground(true);
    tab.player.set_traffic(true);
    tab.player.jump_to(25_500);
    tab.player.play();

    let mut refusals = Vec::new();
    while tab.player.now() < 40_000 {
        tab.frame();

        let run = tab.player.data();
        let recent = run.recent();
        for decision in
            recent.decisions().filter(|one| one.kind == Kind::Request(Request::LockRefused))
        {
            assert!(decision.at_ms <= tab.player.now());
            assert!(recent.progress_of(decision) > Some(0.3));
            refusals.push(decision.at_ms);
        }
    }

    refusals.dedup();
    assert_eq!(refusals, [27_000, 37_000]);
    assert!(tab.player.data().recent().is_empty());
}

#[test]
fn a_clean_handover_never_announces_a_repeat() {
    let mut film = Film::lesson("core-06-queue-ownership");
    let passage = film.start_to_step(5_500, 1);

    for motion in &passage.motions {
        let texts =
            crate::diagram::tests::texts(&film.drawing(motion.start_ms, VIEWPORTS[0]).picture);
        assert!(!texts.iter().any(|text| text == "repeats"), "{:?}", motion.action);
    }
}

#[test]
fn a_processed_message_does_not_return_to_its_consumer_while_its_ack_travels() {
    let mut film = Film::lesson("06-3-gap-in-the-acks-repaired");
    let mut acks = 0;
    for motion in &film.start_to_step(0, 0).motions {
        let Some(ack) =
            motion.decisions().iter().find(|one| one.kind == Kind::Request(Request::Ack))
        else {
            continue;
        };
        acks += 1;

        let scene = film.drawing(motion.start_ms, VIEWPORTS[0]).scene;
        let mut held = scene.consumers[0].tasks.iter().filter_map(|task| task.chip());
        assert!(held.all(|chip| Some(chip.name.msg) != ack.msg), "{ack:?}");
    }
    assert!(acks > 0);
}

#[test]
fn the_label_of_a_fast_forward_covers_no_text_and_no_ring() {
    for id in ["04-1-kill-minus-nine", "06-7-attempts-used-up", "core-12-delay-levels"] {
        let mut film = Film::lesson(id);
        let mut labels = 0;

        for [from, to] in stops(&film.fixture.scenario.program, false).array_windows() {
            if from.1 == to.1 {
                continue;
            }
            for motion in film.start(*from, *to).motions.iter().filter(|one| one.is_fast_forward())
            {
                let drawing = film.drawing(motion.start_ms, LAPTOP);
                let label = drawing.animations[0].sprites(0.5, false).0.rect();
                labels += 1;

                let covered = drawing.picture.items.iter().find(|item| {
                    matches!(item.shape, Shape::Text(..) | Shape::Ring(_))
                        && item.rect.overlap(&label) > 0.0
                });
                assert_eq!(covered, None, "{id} {to:?}");
            }
        }
        assert!(labels > 0, "{id}");
    }
}
