//! Causes that no token shows are written at the node that they concern.

use super::super::layout::{Anchor, Area as _, Picture, Shape, Viewport};
use super::super::scene::ShelfKind;
use super::{Fixture, assert_texts, one_queue, texts};
use crate::base::message::MessageState;
use crate::i18n::Locale;
use crate::lesson::stops::Stop;

#[test]
fn lesson_steps_name_the_cause_in_their_caption() {
    let cases = [
        ("01-2-life-of-a-message", 7, "% full"),
        ("01-4-topic-types", 3, "≠"),
        ("02-4-two-in-one-request", 1, "Batch of 2"),
        ("03-6-batch-of-two", 2, "Batch of 2"),
        ("03-7-two-tag-filters", 1, "tag a"),
        ("04-6-long-handler", 2, "blocks the handover; rebalance in"),
        ("04-4-two-readers", 1, "owned by c1"),
        ("04-1-kill-minus-nine", 2, "repeats"),
        ("04-4-two-readers", 2, "owned by c1, c2"),
        ("04-5-hand-over", 4, "Waits for q2"),
        ("05-2-max-reconsume", 3, "A2 after attempt 4"),
        ("06-5-slow-lane", 1, "in A1's batch"),
        ("06-6-first-is-missing", 2, "invisible for"),
        ("03-9-broadcasting", 1, "own offset 0"),
        ("04-1-kill-minus-nine", 2, "locked by c1"),
        ("09-9-mixed-strategies", 2, "AVG_BY_CIRCLE"),
    ];

    let mut missing = Vec::new();
    for (id, step, cause) in cases {
        let texts = texts(&Fixture::lesson(id).step(step - 1));
        if !texts.iter().any(|text| text.contains(cause)) {
            missing.push((id, cause, texts));
        }
    }
    assert!(missing.is_empty(), "{missing:?}");
}

#[test]
fn a_dropped_request_differs_from_a_slow_one() {
    for (fault, is_lost) in [("cut p1 from broker", true), ("latency from p1 2s", false)] {
        let mut fixture = one_queue(&format!(
            "at 1s {fault}\nat 2s p1 sends A1\nbeat 3s Sent.\nshow inside p1\n"
        ));
        let picture = fixture.step(0);
        let token = picture.items.iter().find_map(|item| match &item.shape {
            Shape::Sending(chip) => Some(chip),
            _ => None,
        });

        assert_eq!(token.unwrap().state == MessageState::Lost, is_lost, "{fault}");
        assert_texts(
            &texts(&picture),
            &[if is_lost { "request lost" } else { "transit: 2 s" }],
            &[],
        );
    }
}

#[test]
fn a_phone_keeps_dead_letters_off_the_producers_wire() {
    let mut fixture = Fixture::lesson("core-09-dead-letters");
    let at_ms = fixture.scenario.program.steps[2].at_ms;
    let (scene, cue) = fixture.scene((Stop::Step(2), at_ms), Locale::En);
    let picture =
        Picture::of(&scene, &cue, Viewport { size: (390.0, 600.0), is_slide: false }, Locale::En);

    let queue = picture.at(&Anchor::QueueRow(scene.queues[0].queue)).unwrap();
    assert!(picture.at(&Anchor::Shelf(ShelfKind::Dead)).unwrap().y > queue.bottom());
}

#[test]
fn hidden_and_visible_messages_add_up() {
    let picture = one_queue("at 2s p1 sends A1..A30\nbeat 2s Thirty are stored.\n").step(0);
    let queue = picture.find(|anchor| matches!(anchor, Anchor::QueueRow(_)));

    let mut count = 0;
    for item in picture
        .items
        .iter()
        .filter(|item| queue.is_some_and(|queue| queue.overlap(&item.rect) > 0.0))
    {
        match &item.shape {
            Shape::Token(_) => count += 1,
            Shape::Overflow(text) => count += text.parse().unwrap_or(0),
            _ => {}
        }
    }
    assert_eq!(count, 30);
}

#[test]
fn a_rejected_send_has_no_route() {
    let picture = Fixture::lesson("05-6-dead-letter-again").step(3);
    let has_route = |wanted: &str| {
        picture
            .find(|anchor| matches!(anchor, Anchor::Route(series, _) if series == wanted))
            .is_some()
    };
    assert!(has_route("A") && !has_route("P"));
}

#[test]
fn looking_inside_names_the_cause_in_a_caption() {
    for (id, step, node, cause) in [
        ("01-2-life-of-a-message", 7, "broker", "newest file"),
        ("01-4-topic-types", 3, "pick", "proxy rejected"),
        ("06-9-no-renewal-repaired", 1, "c1", "The proxy renewed A1"),
        ("06-3-gap-in-the-acks", 1, "c1", "Held by the application"),
        ("08-2-skipped-at-the-start", 3, "c1", "first pull started at offset 10"),
        ("11-3-failed-but-delivered", 2, "p1", "awaits a slave"),
        ("08-4-reset-that-does-nothing", 2, "c1", "resumes at offset 1"),
        ("08-5-old-messages-leave", 4, "c2", "corrected offset 3 to 6"),
        ("11-6-check-and-commit", 2, "broker", "status check"),
    ] {
        let texts = texts(&Fixture::lesson(id).step_with(step - 1, Some(node)));
        assert!(texts.iter().any(|text| text.contains(cause)), "{id}: {texts:?}");
    }
}
