//! Positions: of every lesson at every step, and of the parts that have to stay clear of others.

use lockstep_sim::base::ids::ClientId;

use super::super::layout::{Anchor, Area as _, Item, Picture, Shape};
use super::{Fixture, LESSONS, VIEWPORTS, assert_texts, one_queue, texts};
use crate::diagram::geometry::Rect;
use crate::i18n::Locale;
use crate::lesson::stops::{Stop, stops};

/// Returns the faults of a picture: content outside it, and content that overlaps.
pub(super) fn faults(picture: &Picture) -> Vec<String> {
    let is_content = |item: &&Item| match item.shape {
        Shape::Panel(class, _) => class.starts_with("callout"),
        Shape::Text(style, ..) => !style.is_callout(),
        Shape::Token(_) | Shape::Sample(..) | Shape::Sending(_) => true,
        Shape::Letter(..) | Shape::Ring(_) => true,
        _ => false,
    };
    let content: Vec<&Item> = picture.items.iter().filter(is_content).collect();
    let whole = Rect { x: 0.0, y: 0.0, w: picture.metrics.width, h: picture.metrics.height };
    let name = |item: &Item| match &item.shape {
        Shape::Text(_, _, words) => format!("{:?}", words.text),
        Shape::Token(chip) | Shape::Sending(chip) => chip.name.label.to_string(),
        Shape::Panel(class, _) => (*class).to_owned(),
        shape => format!("{shape:?}"),
    };
    let mut faults = Vec::new();
    for (index, item) in content.iter().enumerate() {
        if whole.overlap(&item.rect) < item.rect.w * item.rect.h - 1.0 {
            faults.push(format!("{} is outside", name(item)));
        }
        let covered = content[..index].iter().filter(|other| touches(item, other));
        faults.extend(covered.map(|other| format!("{} overlaps {}", name(item), name(other))));
    }
    faults
}

/// Whether two items overlap, with the marks and rings of tokens.
fn touches(one: &Item, other: &Item) -> bool {
    const REACH: f64 = 12.0;
    const LEADING: f64 = 2.0;

    // The line of a text is higher than its letters, and a mark may reach into that space.
    let parts = |item: &Item, other: &Item| match item.shape {
        Shape::Text(..) if other.parts().len() > 1 => vec![item.rect.inner(0.0, LEADING)],
        _ => item.parts(),
    };

    let is_near = one.rect.grown(REACH).overlap(&other.rect.grown(REACH)) > 0.0;
    is_near
        && parts(one, other)
            .iter()
            .any(|own| parts(other, one).iter().any(|part| own.overlap(part) > 0.5))
}

#[test]
fn every_step_of_every_lesson_shows_its_subject_and_nothing_overlaps() {
    let (mut found, mut subjects) = (Vec::new(), 0);
    for (id, text) in LESSONS {
        let mut fixture = Fixture::with_id(id, text);
        let mut columns = [[None; 2]; VIEWPORTS.len()];
        for stop in stops(&fixture.scenario.program, true) {
            for locale in Locale::ALL {
                let (scene, cue) = fixture.scene(stop, locale);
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
                    // Opening a node narrows the columns.
                    let is_compared = locale == Locale::En && !picture.metrics.is_vertical;
                    if let Some(x) = last_column.filter(|_| is_compared) {
                        faults.extend(
                            (*columns[index][usize::from(scene.inside.is_some())].get_or_insert(x)
                                != x)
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
fn messages_in_transit_are_apart_and_can_have_a_callout() {
    let mut fixture = Fixture::new(
        "topic t FIFO 1 queue\nproducer p1 selects by hash, async\nat 1s p1 sends A1 A2 A3, travel 2s\n\
         beat 2s Three sends.\ncallout message A2: Here\n",
    );
    let (scene, cue) = fixture.scene((Stop::Step(0), 2_000), Locale::En);
    for viewport in &VIEWPORTS[..3] {
        let picture = Picture::of(&scene, &cue, *viewport, Locale::En);
        let tokens = picture.items.iter().filter(|item| matches!(item.shape, Shape::Sending(_)));
        assert_eq!(tokens.clone().count(), 3);
        let is_card = |item: &&Item| matches!(item.shape, Shape::Panel("card" | "zone", _));
        for card in picture.items.iter().filter(is_card) {
            assert!(tokens.clone().all(|token| token.rect.overlap(&card.rect) == 0.0));
        }

        assert_texts(&texts(&picture), &["Here", "3 of 3 sent"], &[]);
    }
}

#[test]
fn a_callout_breaks_between_words() {
    for step in 0..6 {
        let picture = Fixture::lesson("core-05-consumer-offsets").step(step);
        let lines = picture.items.iter().filter_map(|item| match &item.shape {
            Shape::Text(style, _, words) if style.is_callout() => Some(words.text.as_str()),
            _ => None,
        });
        let whole = lines.collect::<Vec<_>>().join(" ");
        let lesson = Fixture::lesson("core-05-consumer-offsets").scenario.text.clone();
        assert!(!whole.is_empty() && lesson.contains(&whole), "{whole}");
    }
}

#[test]
fn the_wire_to_a_row_leaves_the_slot_that_serves_its_queue() {
    let mut fixture = Fixture::new(
        "topic t FIFO 2 queues\nseries A message-group 1\nseries B message-group 0\n\
         group g reads t orderly\nproducer p1 selects by modulo\nconsumer c1 in g\n\
         at 3s p1 sends A1 B1\nbeat 9s A1 was in q1, and B1 in q0.\n",
    );
    let picture = fixture.step(0);
    let heights =
        |anchor| Vec::from_iter(picture.all_at(&anchor).map(|rect| rect.y..rect.bottom()));
    let slots = [1, 0].map(|index| picture.at(&Anchor::Task(ClientId(0), index)).unwrap().middle());

    let wires = heights(Anchor::Result);
    assert!(wires[0].contains(&slots[0]) && wires[1].contains(&slots[1]), "{wires:?} {slots:?}");
}

#[test]
fn a_tall_row_wraps() {
    let picture =
        one_queue("consumer c1 in g\nat 2s p1 sends A1..A8\n").picture(Stop::Outcome, 9_000);
    let places = picture.anchors().filter(|(anchor, _)| matches!(anchor, Anchor::Processed(..)));
    let tops: Vec<f64> = places.map(|(_, rect)| rect.y).collect();

    assert_eq!(tops.len(), 8);
    assert_ne!(tops[0], tops[7]);
}

#[test]
fn the_column_of_producers_fits_their_names() {
    let text =
        "topic t FIFO 2 queues\nproducer rocketmqctl selects by hash\nat 1s rocketmqctl sends A1\n";
    assert_texts(&Fixture::new(text).texts(2_000), &["rocketmqctl"], &[]);
}

#[test]
fn the_table_of_delay_levels_has_no_gaps() {
    let mut fixture = Fixture::lesson("core-12-delay-levels");
    let (scene, cue) = fixture.scene((Stop::Outcome, 6_000), Locale::En);
    let levels: Vec<&str> = scene.ruler.iter().map(|level| level.delay.as_str()).collect();
    assert_eq!(levels.len(), 18);
    for viewport in &VIEWPORTS[..3] {
        assert_texts(&texts(&Picture::of(&scene, &cue, *viewport, Locale::En)), &levels, &[]);
    }
}
