//! Lessons in the smaller diagram areas of the workbench.

use super::super::layout::Picture;
use super::clearance::crossed_texts;
use super::geometry::faults;
use super::{Fixture, LESSONS, WORKBENCH_VIEWPORTS};
use crate::i18n::Locale;
use crate::lesson::stops::stops;

#[test]
fn every_step_of_every_lesson_shows_its_subject_and_nothing_overlaps() {
    let mut found = Vec::new();
    for (id, text) in LESSONS {
        let mut fixture = Fixture::with_id(id, text);
        let stops = stops(&fixture.scenario.program, true);

        for (stop, locale) in stops.into_iter().zip(Locale::ALL.into_iter().cycle()) {
            let (scene, cue) = fixture.scene(stop, locale);
            let subject = cue.targets.iter().find(|target| scene.has(**target));

            for viewport in WORKBENCH_VIEWPORTS {
                let picture = Picture::of(&scene, &cue, viewport, locale);
                let mut faults = [faults(&picture), crossed_texts(&picture)].concat();
                let missing = subject.filter(|subject| picture.locate(**subject).is_none());
                faults.extend(missing.map(|subject| format!("{subject:?} is not shown")));

                let place = format!("{id} {:?} {locale:?} {:?}", stop.0, viewport.size);
                found.extend(faults.iter().map(|fault| format!("{place}: {fault}")));
            }
        }
    }
    assert!(found.is_empty(), "{} faults:\n{}", found.len(), found.join("\n"));
}
