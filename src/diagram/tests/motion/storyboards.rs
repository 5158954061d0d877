//! The signs that tell each mechanism, in their order.

use std::rc::Rc;

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::{ClientId, Ms, MsgId};

use super::Film;
use crate::diagram::layout::{Anchor, Glyph, Shape};
use crate::diagram::motion::{MotionText, Narrator};
use crate::diagram::tests::{one_queue, simple_consumer, Player, VIEWPORTS};
use crate::i18n::Locale;
use crate::state::lesson::stops::{stops, Stop};
use crate::state::message::MessageState;
use crate::state::motion::{Action, Kind, Recent, Request};

/// Returns the way to a step, counted from 0.
fn film(player: &mut Player, from_ms: Ms, step: usize) -> Film<'_> {
    let to_ms = player.scenario.program.beats[step].at_ms;
    Film::new(player, (Stop::Intro, from_ms), (Stop::Step(step), to_ms), None)
}

/// Returns the words on each sign near the end of each motion.
fn signs(film: &mut Film<'_>) -> Vec<String> {
    let mut all = Vec::new();
    for motion in &Rc::clone(&film.passage).motions {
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
fn assert_story(player: &mut Player, from_ms: Ms, step: usize, story: &[&str]) {
    let all = signs(&mut film(player, from_ms, step));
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
    let mut player = Player::lesson("core-02-message-groups");
    let mut film = film(&mut player, 3_000, 1);
    let passage = Rc::clone(&film.passage);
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
    let player = &mut Player::lesson("core-07-consumer-crash");
    assert_story(player, 5_000, 0, &[">> 16 s later", "renew", "✓ renew"]);
    assert_story(player, 25_000, 2, &["lock", "✕ lock", ">> 43 s later", "✕ lock ×", "lock"]);

    // The next step counts on, without playing the refusal again.
    let all = signs(&mut film(player, 70_000, 3));
    assert_eq!(all[..2], [">> 11 s later", "✕ lock ×45"]);
    assert_eq!(all[all.len() - 3..], ["expired", "lock", "✓ lock"]);
}

#[test]
fn the_first_lesson_has_no_pills() {
    let mut player = Player::lesson("core-01-why-order-matters");
    let last = player.scenario.program.beats.len() - 1;
    let all = signs(&mut film(&mut player, 0, last));
    assert_eq!(all, ["started"]);
}

#[test]
fn a_failing_message_stays_in_its_consumer_and_blocks_one_message_after_another() {
    let mut player = Player::lesson("core-08-poison-message");
    let mut film = film(&mut player, 4_500, 1);
    let mut blocked = Vec::new();

    for position_ms in (0..film.passage.duration_ms() as u32).step_by(100).map(f64::from) {
        let drawing = film.drawing(position_ms, VIEWPORTS[0]);
        assert!(
            drawing.picture.at(&Anchor::Held(ClientId(0), MsgId(1))).is_some(),
            "at {position_ms}"
        );

        let picture = drawing.changing_picture(position_ms).unwrap_or(drawing.picture);
        let shapes = picture.items.iter().map(|item| &item.shape);
        blocked.push(shapes.filter(|shape| matches!(shape, Shape::Token(chip) if chip.state == MessageState::Blocked)).count());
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
        ("at 3s p1 sends A1\nat 5s c0 joins g", &["gives up q0", "✓ c1: unlock", "✓ lock"]),
        ("at 3s p1 sends A1\nat 15s cut c1 from broker", &["✕ no response", "expired"]),
        ("at 1s A1 fails always\nat 3s p1 sends A1", &["✕ failed", ">>"]),
    ];
    for (commands, story) in cases {
        let mut player = one_queue(&format!(
            "consumer c1 in g\n{commands}\nbeat 70s End.\nshow locks, offsets\n"
        ));
        assert_story(&mut player, 2_000, 0, story);
    }
}

#[test]
fn a_retry_queue_is_drawn_before_its_first_message_arrives() {
    let mut player = Player::new("topic t 1 queue\ngroup g reads t concurrent\nproducer p1 selects by hash\nconsumer c1 in g\n\
         at 0s A1 fails once\nat 3s p1 sends A1\nbeat 20s End.\n");
    let mut film = film(&mut player, 5_000, 0);
    let release = film.passage.motions.iter().find(|motion| !motion.legs().is_empty()).unwrap();

    let picture = film.drawing(release.start_ms, VIEWPORTS[0]).picture;
    assert_eq!(
        picture.anchors().filter(|(anchor, _)| matches!(anchor, Anchor::Lane(_))).count(),
        2
    );
}

#[test]
fn an_acknowledgement_after_the_invisible_time_is_rejected() {
    let mut player = simple_consumer(
        "at 1s p1 sends A1\nat 3s c1 receives max-message-num 1, invisible-duration 10s\nat 15s c1 acks A1\n\
         at 16s c1 receives max-message-num 1, invisible-duration 10s\nat 17s c1 acks A1\nbeat 18s End.\nshow locks\n",
    );
    assert_story(&mut player, 2_000, 0, &["✓ receive", "expired", "✕ ack", "✓ ack"]);
}

#[test]
fn a_line_tells_the_result_of_a_request_only_with_its_answer() {
    let mut player = Player::lesson("core-07-consumer-crash");
    let all = stops(&player.scenario.program, true);
    let mut film = Film::new(&mut player, all[4], all[5], None);
    let mut lines = Vec::new();
    for motion in Rc::clone(&film.passage)
        .motions
        .iter()
        .filter(|one| matches!(one.action, Action::Decide(_)))
    {
        let playhead = film.playhead(motion.start_ms);
        assert!((4.0..5.0).contains(&playhead.place(&all)));

        let Player { scenario, session, .. } = &*film.player;
        lines.extend(
            Narrator { scenario, world: session.world(), text: MotionText(Locale::En) }
                .line(&playhead),
        );
    }
    let expiry = "The lease of c1 on q0 expires";
    assert_eq!(lines, [expiry, expiry, "c2 gets the lock on q0"]);
}

#[test]
fn at_a_fixed_speed_a_sign_follows_its_fact_and_is_not_repeated_at_once() {
    let mut session = Player::lesson("core-07-consumer-crash").session;
    session.seek_time(25_500);
    let mut recent = Recent::after(session.event());
    let mut refusals = Vec::new();

    for now_ms in (25_500..40_000).step_by(100) {
        session.seek_time(now_ms);
        recent.advance(100.0);
        recent.follow(
            &Run::of(&session, &FactIndex::of(session.facts())),
            session.event(),
            session.world().now_ms(),
            &[],
        );
        for decision in
            recent.decisions().filter(|one| one.kind == Kind::Request(Request::LockRefused))
        {
            assert!(decision.at_ms <= now_ms && recent.progress_of(decision) > Some(0.3));
            refusals.push(decision.at_ms);
        }
    }
    refusals.dedup();
    assert_eq!(refusals, [27_000, 37_000]);
    assert!(recent.is_empty());
}

#[test]
fn a_clean_handover_never_announces_a_repeat() {
    let mut player = Player::lesson("core-06-queue-ownership");
    let mut film = film(&mut player, 5_500, 1);

    for motion in &Rc::clone(&film.passage).motions {
        let texts =
            crate::diagram::tests::texts(&film.drawing(motion.start_ms, VIEWPORTS[0]).picture);
        assert!(!texts.iter().any(|text| text == "repeats"), "{:?}", motion.action);
    }
}
