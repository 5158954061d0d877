//! Each lesson has one scene, which fits a laptop and a slide.

use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::ids::Ms;

use super::{Fixture, LAPTOP, LESSONS, VIEWPORTS, texts};
use crate::diagram::geometry::Rect;
use crate::diagram::layout::{Anchor, Picture, Shape, Viewport};
use crate::diagram::time_chart::{ChartSource, TimeChart};
use crate::i18n::Locale;
use crate::lesson::stops::{Stop, stops};

/// The height of the lifecycle strip in the style sheet.
const LIFECYCLE_H: f64 = 54.0;
/// A node that moves or grows by more has changed the layout.
const MAX_SHIFT: f64 = 20.0;

/// This lesson is about the 16 queues of two brokers, which need a line each.
const SCROLLING: [&str; 1] = ["09-7-half-the-cluster"];
/// In these lessons, a consumer grows with each call that outlasts its acknowledgement, each step is a
/// rebalance, or each step opens the calls of another consumer.
const CHANGING: [&str; 3] = ["03-5-answers-early", "04-7-idle-consumers", "09-5-more-threads"];

/// Returns each stop with the area that its time chart and lifecycle strip leave to the diagram.
pub(super) fn areas(
    fixture: &mut Fixture,
    viewport: Viewport,
    locale: Locale,
) -> Vec<((Stop, Ms), Viewport)> {
    let mut all = Vec::new();

    for stop in stops(&fixture.scenario.program, true) {
        let (scene, cue) = fixture.scene(stop, locale);
        let Fixture { scenario, session, outline } = &*fixture;
        let mut area = viewport;
        if cue.parts.lifecycle {
            area.size.1 -= LIFECYCLE_H;
        }
        if cue.chart.as_ref().is_some_and(|chart| !chart.is_folded) {
            let index = FactIndex::of(session.facts());
            let width = TimeChart::width(viewport);
            let source = ChartSource {
                scenario,
                run: &Run::of(session, &index),
                outline,
                replay: None,
                event: session.event(),
                now_ms: stop.1,
                group: scene.group,
                locale,
                width,
            };
            let topic = scene.queues.first().map(|queue| queue.queue.topic);
            area.size.1 -= TimeChart::height(&source, topic, session) * viewport.size.0 / width;
        }
        all.push((stop, area));
    }
    all
}

/// Returns the picture of each stop, and whether it is taller than its area.
fn pictures(id: &str, viewport: Viewport, locale: Locale) -> Vec<(Stop, Picture, bool)> {
    let mut fixture = Fixture::lesson(id);
    let mut all = Vec::new();

    for (stop, area) in areas(&mut fixture, viewport, locale) {
        let (scene, cue) = fixture.scene(stop, locale);
        let picture = Picture::of(&scene, &cue, area, locale);
        let scrolls =
            picture.metrics.height * area.size.0 / picture.metrics.width > area.size.1 + 1.0;
        all.push((stop.0, picture, scrolls));
    }
    all
}

fn has_moved(from: &Picture, to: &Picture) -> bool {
    let is_near = |one: Rect, other: Rect| {
        [one.x - other.x, one.y - other.y, one.w - other.w, one.h - other.h]
            .iter()
            .all(|shift| shift.abs() <= MAX_SHIFT)
    };

    let mut nodes = to.anchors().filter(|(anchor, _)| {
        matches!(
            anchor,
            Anchor::Producer(_) | Anchor::Zone(_) | Anchor::QueueRow(_) | Anchor::Consumer(_)
        )
    });
    nodes.any(|(anchor, rect)| {
        from.at(anchor).is_some() && !from.all_at(anchor).any(|earlier| is_near(earlier, *rect))
    })
}

#[test]
fn no_step_scrolls_on_a_laptop_or_a_slide() {
    let mut found = Vec::new();
    for (id, _) in LESSONS {
        for viewport in [LAPTOP, VIEWPORTS[1]] {
            let mut all = Locale::ALL.into_iter().flat_map(|locale| pictures(id, viewport, locale));
            if all.any(|(.., scrolls)| scrolls) {
                found.push(*id);
            }
        }
    }

    found.dedup();
    assert_eq!(found, SCROLLING);
}

#[test]
fn a_lesson_changes_its_layout_at_most_twice() {
    let mut found = Vec::new();
    for (id, _) in LESSONS {
        for viewport in [LAPTOP, VIEWPORTS[0], VIEWPORTS[1]] {
            let all = pictures(id, viewport, Locale::En);
            let changes = all.array_windows().filter(|[from, to]| has_moved(&from.1, &to.1));
            if changes.count() > 2 {
                found.push(*id);
            }
        }
    }

    found.dedup();
    assert_eq!(found, CHANGING);
}

#[test]
fn the_median_step_of_the_library_has_at_most_45_labels() {
    let mut counts = Vec::new();
    for (id, _) in LESSONS.iter().filter(|(id, _)| !id.starts_with("core")) {
        for (stop, picture, _) in pictures(id, LAPTOP, Locale::En) {
            let lettered = picture.items.iter().filter(|item| {
                item.message().is_some()
                    || matches!(
                        item.shape,
                        Shape::Sample(..) | Shape::Letter(..) | Shape::Overflow(_)
                    )
            });
            if matches!(stop, Stop::Step(_)) {
                counts.push(texts(&picture).len() + lettered.count());
            }
        }
    }

    counts.sort_unstable();
    let median = counts[counts.len() / 2];
    assert!(median <= 45, "{median}");
}
