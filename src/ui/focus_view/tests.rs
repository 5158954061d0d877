//! The layout of every lesson at every step, and the events that the scene has to show.

#![allow(clippy::unwrap_used, reason = "a test may fail by panic")]

use lockstep_sim::session::Session;
use lockstep_view::history::History;
use lockstep_view::processed::{Mark, Processed};

use super::contrast::{Contrast, Outcomes};
use super::layout::{Anchor, Area as _, Item, Picture, Shape, Viewport};
use super::scene::{Cue, Outline, Scene, Source};
use crate::i18n::Locale;
use crate::state::lesson::scenario::Scenario;
use crate::state::lesson::stops::{stops, Stop};
use crate::ui::stage::layout::Rect;

const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lesson_texts.rs"));

/// The diagram areas of a desktop, a slide and a phone, and then of a laptop and an embed.
const VIEWPORTS: [Viewport; 5] = [
    Viewport { size: (1_440.0, 648.0), is_slide: false },
    Viewport { size: (1_280.0, 480.0), is_slide: true },
    Viewport { size: (390.0, 612.0), is_slide: false },
    Viewport { size: (1_024.0, 450.0), is_slide: false },
    Viewport { size: (600.0, 230.0), is_slide: false },
];

/// A lesson that is moved from stop to stop.
struct Player {
    scenario: Scenario,
    session: Session,
    outline: Outline,
}

impl Player {
    fn new(text: &str) -> Self {
        let scenario = Scenario::read("", text).unwrap();
        let program = &scenario.program;
        let session = Session::new(program.seed, program.model.clone(), program.journal());
        Self { outline: Outline::of(&session, program.until_ms), scenario, session }
    }

    fn lesson(id: &str) -> Self {
        Self::new(LESSONS.iter().find(|lesson| lesson.0 == id).unwrap().1)
    }

    fn scene(&mut self, (stop, now_ms): (Stop, i64), locale: Locale) -> (Scene, Cue) {
        self.session.seek_time(now_ms);
        let (scenario, session, outline) = (&self.scenario, &self.session, &self.outline);
        let (world, mut history, mut processed) =
            (session.world(), History::default(), Processed::default());
        history.update(session.facts(), 0, &|id| world.clients.get(id.index()).map(|c| c.group()));
        processed.feed(session);
        let place = match stop {
            Stop::Step(index) => (1, Some(index), None),
            Stop::Question(index) => (1, scenario.beat_at(now_ms), Some(index)),
            _ => (1, None, None),
        };
        let mut follower = crate::state::lesson::follower::Follower::default();
        let group = follower.follow(place, scenario, session, 0).unwrap_or(0);
        let subscriptions = world.shared.names.groups.get(group).map(|group| &group.subscriptions);
        let topic = subscriptions.and_then(|all| Some(all.first()?.topic));
        let cue = Cue::new(scenario, outline, (stop, true), topic, locale);
        let (history, processed, legs) = (&history, &processed, &[]);
        let source = Source {
            scenario,
            session,
            world,
            now_ms,
            history,
            processed,
            outline,
            cue: &cue,
            group,
            topic,
            legs,
            locale,
        };
        (Scene::of(&source), cue)
    }

    /// Returns the texts of the desktop picture at a time.
    fn texts(&mut self, now_ms: i64) -> Vec<String> {
        let (scene, cue) = self.scene((Stop::Outcome, now_ms), Locale::En);
        let items = Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En).items.into_iter();
        items
            .filter_map(|item| {
                if let Shape::Text(_, _, words) = item.shape {
                    Some(words.text)
                } else {
                    None
                }
            })
            .collect()
    }
}

/// Returns the faults of a picture: content outside it, and content that overlaps.
fn faults(picture: &Picture) -> Vec<String> {
    let is_content = |item: &&Item| match item.shape {
        Shape::Panel(class, _) => class.starts_with("callout"),
        Shape::Text(style, ..) => style != super::layout::Style::Callout,
        Shape::Token(_) | Shape::Letter(..) | Shape::Ring(_) => true,
        _ => false,
    };
    let content: Vec<&Item> = picture.items.iter().filter(is_content).collect();
    let whole = Rect { x: 0.0, y: 0.0, w: picture.metrics.width, h: picture.metrics.height };
    let name = |item: &Item| match &item.shape {
        Shape::Text(_, _, words) => format!("{:?}", words.text),
        Shape::Token(chip) => chip.name.label.to_string(),
        Shape::Panel(class, _) => (*class).to_owned(),
        shape => format!("{shape:?}"),
    };
    let mut faults = Vec::new();
    for (index, item) in content.iter().enumerate() {
        if whole.overlap(&item.rect) < item.rect.w * item.rect.h - 1.0 {
            faults.push(format!("{} is outside", name(item)));
        }
        let covered = content[..index].iter().filter(|other| other.rect.overlap(&item.rect) > 0.5);
        faults.extend(covered.map(|other| format!("{} overlaps {}", name(item), name(other))));
    }
    faults
}

#[test]
fn every_step_of_every_lesson_shows_its_subject_and_nothing_overlaps() {
    let (mut found, mut subjects) = (Vec::new(), 0);
    for (id, text) in LESSONS {
        let mut player = Player::new(text);
        let mut columns = [None; VIEWPORTS.len()];
        for stop in stops(&player.scenario.program, true) {
            for locale in Locale::ALL {
                let (scene, cue) = player.scene(stop, locale);
                for (index, viewport) in VIEWPORTS.into_iter().enumerate() {
                    let picture = Picture::of(&scene, &cue, viewport, locale);
                    let mut faults = faults(&picture);
                    // A step may name a message or consumer that does not exist yet.
                    let exists = |target: &&_| scene.has(**target);
                    if let Some(subject) = cue.targets.iter().find(exists) {
                        subjects += 1;
                        faults.extend(
                            picture
                                .locate(*subject)
                                .is_none()
                                .then(|| format!("{subject:?} is not shown")),
                        );
                    }
                    let last_column =
                        picture.find(|anchor| matches!(anchor, Anchor::Row(_))).map(|rect| rect.x);
                    let is_compared = locale == Locale::En && !picture.metrics.is_vertical;
                    if let Some(x) = last_column.filter(|_| is_compared) {
                        faults.extend(
                            (*columns[index].get_or_insert(x) != x)
                                .then(|| "the columns moved".to_owned()),
                        );
                    }
                    let place = format!("{id} {:?} {locale:?} {:?}", stop.0, viewport.size);
                    found.extend(faults.into_iter().map(|fault| format!("{place}: {fault}")));
                }
            }
        }
    }
    assert!(subjects > 3_000, "{subjects}");
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}

#[test]
fn the_events_that_lessons_are_about_are_drawn() {
    let cases: [(&str, i64, &[&str]); 8] = [
        ("03-1-demo-concurrent", 33_000, &["Thread 1", "Thread 6", "A5 finished before A0"]),
        ("04-1-kill-minus-nine", 27_000, &["killed", "held by c1", "Waits for q1", "lock refused"]),
        ("04-1-kill-minus-nine", 83_000, &["A22 processed again"]),
        ("05-1-poison-message", 5_000, &["q1 paused"]),
        ("06-2-invisible-time", 15_000, &["Ack rejected", "error 40013"]),
        ("07-1-unpaid-order-30m", 300_000, &["Level 16 · 30m", "25 m 3 s left"]),
        ("08-3-reset-while-it-runs", 15_000, &["reset to 4"]),
        ("08-3-reset-while-it-runs", 57_000, &["Discarded"]),
    ];
    for (id, at_ms, wanted) in cases {
        let texts = Player::lesson(id).texts(at_ms);
        for text in wanted {
            assert!(
                texts.iter().any(|drawn| drawn == text),
                "{id} at {at_ms}: no {text:?} in {texts:?}"
            );
        }
    }
}

#[test]
fn a_scenario_gets_only_the_parts_that_its_run_uses() {
    let simple = "topic t FIFO 1 queue\ngroup g reads t orderly\nproducer p1\nconsumer c1 in g\nat 2s p1 sends A1\n";
    let texts = Player::new(simple).texts(3_000);
    for part in ["Routing", "Lock", "Broker", "Dead letters", "Thread 1"] {
        assert!(!texts.iter().any(|text| text == part), "{part} in {texts:?}");
    }
    let texts = Player::new(&simple.replace("1 queue", "64 queues")).texts(3_000);
    assert!(texts.iter().any(|text| text == "Routing"));
    assert!(texts.iter().any(|text| text.ends_with("more queues")), "{texts:?}");
}

#[test]
fn the_exercise_contrasts_the_first_difference() {
    let contrast = |id: &str| {
        let lesson = Player::lesson(id).scenario;
        let solved = lockstep_scenario::load(&lockstep_scenario::solution(&lesson.text).unwrap());
        Contrast::of(&Outcomes::of(&lesson.program), &Outcomes::of(&solved.unwrap()), None)
    };
    let order = contrast("03-1-demo-concurrent");
    assert!(matches!(order.before[0].mark, Mark::OutOfOrder { .. }));
    assert_eq!(order.after.iter().map(|o| &*o.label).collect::<Vec<_>>(), ["A0", "A1", "A2"]);
    assert_eq!(order.times, None);
    assert_eq!(
        contrast("07-1-unpaid-order-30m").times.map(|ms| ms.map(|ms| ms / 60_000)),
        Some([31, 21])
    );
}
