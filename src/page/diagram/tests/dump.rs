//! Pictures, token paths and sentences as text, one on each line, for comparing two versions.
//!
//! `LOCKSTEP_DUMP=FOLDER` writes those of all lessons, generated systems and playground runs.

use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

use fastrand::Rng;
use lockstep_analysis::explain::Run;
use lockstep_analysis::index::FactIndex;
use lockstep_sim::base::hash::StableHasher;
use lockstep_sim::base::ids::Ms;
use lockstep_view::itinerary::waves_until_processed;

use super::generated::{END_MS, system};
use super::inside::opened;
use super::time_chart::chart;
use super::{Fixture, LESSONS, PLAYGROUND_VIEWPORTS, VIEWPORTS, WORKBENCH_VIEWPORTS, texts};
use crate::diagram::layout::{Picture, Viewport};
use crate::diagram::scene::Cue;
use crate::i18n::Locale;
use crate::lesson::stops::{Stop, stops};
use crate::playground::tests::play_randomly;

const SYSTEMS: usize = 300;
const PLAYGROUND_RUNS: usize = 20;
/// The waves of a run whose token paths are included.
const WAVES: usize = 30;

#[test]
fn lessons_are_reproducible() {
    check("lessons", LESSONS.len(), |index, out| {
        let (id, text) = LESSONS[index];
        let mut fixture = Fixture::with_id(id, text);
        let stops = stops(&fixture.scenario.program, true);

        add_screens(out, id, &mut fixture, &stops, &Locale::ALL);
        add_paths(out, id, &mut Fixture::with_id(id, text));
    });
}

#[test]
fn generated_systems_are_reproducible() {
    check("systems", SYSTEMS, |seed, out| {
        let mut rng = Rng::with_seed(seed as u64);
        let mut fixture = Fixture::new(&system(&mut rng));
        let stop = (Stop::Outcome, rng.i64(2_000..END_MS));

        add_screens(out, &format!("seed-{seed}"), &mut fixture, &[stop], &[Locale::En]);
    });
}

#[test]
fn playground_runs_are_reproducible() {
    check("playground", PLAYGROUND_RUNS, |seed, out| {
        play_randomly(seed as u64, |page| {
            let place = format!("seed-{seed} {}", page.now_ms());
            let report = page.report();
            let words = [report.lead, report.sentence.unwrap_or_default(), report.note];
            writeln!(out, "{place}\t{:?}\t{}", report.counters, words.join("|")).unwrap();

            for picture in super::playground::pictures(page) {
                add_picture(out, &place, &picture);
            }
        });
    });
}

/// Asserts that the first case gives the same text twice. If asked to, writes that of all cases.
fn check(name: &str, cases: usize, add_case: impl Fn(usize, &mut String)) {
    let dump = |count| {
        let mut out = String::new();
        (0..count).for_each(|case| add_case(case, &mut out));
        out
    };

    let first = dump(1);
    assert!(!first.is_empty());
    assert_eq!(first, dump(1));

    if let Some(folder) = env::var_os("LOCKSTEP_DUMP") {
        fs::create_dir_all(&folder).unwrap();
        fs::write(Path::new(&folder).join(name).with_extension("txt"), dump(cases)).unwrap();
    }
}

/// Adds a hash of the shapes and their positions, and then the texts.
fn add_picture(out: &mut String, place: &str, picture: &Picture) {
    let shapes = format!("{:?}", (&picture.items, Vec::from_iter(picture.anchors())));
    let hash = StableHasher::of(&shapes);
    writeln!(out, "{place}\t{hash:016x}\t{}", texts(picture).join("|")).unwrap();
}

fn add_screens(
    out: &mut String,
    name: &str,
    fixture: &mut Fixture,
    stops: &[(Stop, Ms)],
    locales: &[Locale],
) {
    let names = &fixture.outline.world.shared.names;
    let nodes = [names.producers.first(), names.brokers.first(), names.clients.last()];
    let nodes: Vec<String> = nodes.into_iter().flatten().cloned().collect();

    let mut shots = Vec::new();
    for &(stop, now_ms) in stops {
        for &locale in locales {
            let (scene, cue) = fixture.scene((stop, now_ms), locale);
            let place = format!("{name} {stop:?} {locale:?}");
            let group = scene.group.map_or(0, |group| group.index());
            let shot = Shot { place, group, now_ms, locale };

            shot.add(out, fixture, "lesson", &cue, &VIEWPORTS);
            for node in &nodes {
                shot.add(out, fixture, node, &opened(&cue, node), &VIEWPORTS[..1]);
            }
            if let (Stop::Step(step), Some(_)) = (stop, &cue.chart) {
                let chart = chart(fixture, step, now_ms, locale).unwrap();
                add_picture(out, &shot.place, &Picture::of_time_chart(&chart, VIEWPORTS[0].size.0));
            }

            shot.add(out, fixture, "workbench", &cue, &WORKBENCH_VIEWPORTS);
            shots.push(shot);
        }
    }

    let cue = fixture.open_playground();
    for shot in shots {
        shot.add(out, fixture, "playground", &cue, &PLAYGROUND_VIEWPORTS);
    }
}

/// An instant of a run, for one consumer group and in one language.
struct Shot {
    place: String,
    group: usize,
    now_ms: Ms,
    locale: Locale,
}

impl Shot {
    fn add(
        &self,
        out: &mut String,
        fixture: &mut Fixture,
        screen: &str,
        cue: &Cue,
        viewports: &[Viewport],
    ) {
        let scene = fixture.scene_with(cue, (self.group, None), self.now_ms, self.locale);
        for viewport in viewports {
            let place = format!("{} {screen} {}", self.place, viewport.size.0);
            add_picture(out, &place, &Picture::of(&scene, cue, *viewport, self.locale));
        }
    }
}

fn add_paths(out: &mut String, name: &str, fixture: &mut Fixture) {
    let (_, cue) = fixture.scene((Stop::Outcome, fixture.scenario.program.until_ms), Locale::En);
    let session = &fixture.session;
    let index = FactIndex::of(session.facts());

    for wave in waves_until_processed(&Run::of(session, &index), 0, None).into_iter().take(WAVES) {
        let [before, after] = [wave.before_event, wave.after_event].map(|event| {
            let world = session.world_at(event, None);
            let scene = fixture.scene_of(&world, &cue, (0, None), wave.at_ms, Locale::En);
            Picture::of(&scene, &cue, VIEWPORTS[0], Locale::En)
        });

        add_picture(out, &format!("{name} event {}", wave.before_event), &before);
        for leg in &wave.legs {
            let path = fixture.token_path(leg, &before, &after);
            writeln!(out, "{name} leg {}\t\t{path:?}", leg.fact).unwrap();
        }
    }
}
