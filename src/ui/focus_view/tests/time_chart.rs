//! The time charts of the lessons.

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;

use super::geometry::faults;
use super::{assert_texts, one_queue, simple_consumer, texts, Player, LESSONS, VIEWPORTS};
use crate::i18n::Locale;
use crate::state::lesson::stops::Stop;
use crate::ui::focus_view::layout::Picture;
use crate::ui::focus_view::scene::time_chart::{ChartSource, TimeChart};

fn chart(player: &mut Player, step: usize, now_ms: i64, locale: Locale) -> Option<TimeChart> {
    let (scene, cue) = player.scene((Stop::Step(step), now_ms), locale);
    let index = FactIndex::of(player.session.facts());
    let source = ChartSource {
        scenario: &player.scenario,
        run: &Run::of(&player.session, &index),
        furthest: &player.outline.world,
        event: player.session.world().event(),
        now_ms,
        group: scene.group,
        locale,
        width: 1_440.0,
    };
    TimeChart::looking_ahead(&source, &cue, &player.session)
}

/// Returns the rows of the first step's chart at a time.
fn rows(player: &mut Player, now_ms: i64) -> Vec<String> {
    chart(player, 0, now_ms, Locale::En).unwrap().rows.iter().map(|row| row.in_words()).collect()
}

#[test]
fn every_chart_of_the_lessons_has_content_and_nothing_overlaps() {
    let mut charts = 0;
    for (id, text) in LESSONS {
        let mut player = Player::with_id(id, text);
        for (step, beat) in player.scenario.program.beats.clone().iter().enumerate() {
            if player.scenario.presentation().time_chart(beat.line).is_none() {
                continue;
            }
            charts += 1;

            for locale in Locale::ALL {
                let chart = chart(&mut player, step, beat.at_ms, locale).expect(id);
                assert!(chart.rows.iter().any(|row| !row.bars.is_empty()), "{id} {step}");
                for width in [320.0, 390.0, 1_440.0] {
                    let faults = faults(&Picture::of_time_chart(&chart, width));
                    assert!(faults.is_empty(), "{id} {step} {width}: {faults:?}");
                }
            }
        }
    }
    assert!(charts > 100, "{charts}");
}

#[test]
fn a_lease_outlasts_its_crashed_holder() {
    let mut player = one_queue(
        "consumer c1 in g\nat 25s c1 crashes\nat 26s c2 joins g\nrun until 90s\n\
         beat 82s Taken over.\nshow since 22s, lock q0, consumer c2\n",
    );
    assert_eq!(
        rows(&mut player, 82_000),
        [
            "q0 lock: 21 s c1 · renewed at 21 s; 1 m 22 s c2 · holds",
            "c2: 26 s starts; 27 s lock refused ×55"
        ]
    );

    let chart = chart(&mut player, 0, 82_000, Locale::En).unwrap();
    assert_eq!(chart.rows[0].bars[0].until_ms, 81_000);
}

#[test]
fn on_the_way_to_its_step_a_chart_has_only_the_past() {
    let mut player = one_queue(
        "consumer c1 in g\nat 0 g handles in 1s\nat 0 A1 fails once\nat 3s p1 sends A1\n\
         beat 7s Retried.\nshow since 2s, consumer c1\n",
    );
    assert_eq!(
        rows(&mut player, 7_000),
        ["c1: 3 s A1 · failed · SUSPEND; 4 s pause · 1 s; 5 s A1 · 1 s"]
    );
    assert_eq!(rows(&mut player, 3_500), ["c1: 3 s A1"]);
}

#[test]
fn a_range_beyond_its_step_shows_what_follows() {
    let mut player = one_queue(
        "consumer c1 in g\nat 0 g handles in 1s\nat 0 A1 fails once\nat 3s p1 sends A1\n\
         beat 4.5s It will be retried.\nshow since 2s..7s, consumer c1\n",
    );
    assert_eq!(
        rows(&mut player, 4_500),
        ["c1: 3 s A1 · failed · SUSPEND; 4 s pause · 1 s; 5 s A1 · 1 s"]
    );
    assert_eq!(chart(&mut player, 0, 4_500, Locale::En).unwrap().present_ms(), Some(4_500));
}

#[test]
fn a_script_works_from_its_receive_call_to_its_ack() {
    let mut player = simple_consumer(
        "at 0 p1 sends A1\nat 1s c1 receives max-message-num 1, invisible-duration 10s, await-duration 5s\nat 15s c1 acks A1\n\
         beat 16s Too late.\nshow since 0s, consumer c1\n",
    );
    assert_eq!(rows(&mut player, 16_000), ["c1: 1 s A1 · 14 s; 15 s ack rejected"]);
}

#[test]
fn beside_a_chart_a_queue_has_no_committed_offset_before_the_first_commit() {
    let mut player = one_queue(
        "consumer c1 in g\nat 3s p1 sends A1\nbeat 4s Processed.\n\
         show offsets, since 2s, consumer c1\n",
    );
    let (scene, cue) = player.scene((Stop::Step(0), 4_000), Locale::En);
    let picture = Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En);
    assert_texts(&texts(&picture), &["local offset 1 · No committed offset"], &[]);
}
