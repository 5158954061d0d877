//! Every lesson is complete, canonically formatted, written in both languages, and meets its
//! expectations. A violation is expected at its exact message and has a fixed counterpart lesson,
//! and every capability is covered by a lesson.

use std::collections::BTreeSet;
use std::path::PathBuf;

use lockstep_scenario::{
    Evidence, Lang, Program, State, check, missing_translations, parse, play, solution,
};
use lockstep_sim::monitor::invariants::{Violation, ViolationKind};
use lockstep_sim::runtime::names::TopicUse;
use lockstep_sim::session::Session;

use super::core_course::is_core;
use crate::support;

const LESSONS: &str = "www/lessons";

fn program(name: &str, text: &str) -> Program {
    support::program(name, text).unwrap_or_else(|reported| panic!("{}", reported.join("\n")))
}

fn each(test: impl FnMut(&str, &str) -> Vec<String>) {
    support::each(LESSONS, 30, test);
}

#[test]
fn names_sort_by_chapter_and_lesson() {
    each(|name, _| {
        let bytes = name.as_bytes();
        let digit = |index: usize| bytes.get(index).is_some_and(u8::is_ascii_digit);
        let fits = digit(0)
            && digit(1)
            && bytes.get(2) == Some(&b'-')
            && digit(3)
            && bytes.get(4) == Some(&b'-');
        if fits || is_core(name) {
            Vec::new()
        } else {
            vec![format!("{name}: not `chapter-lesson-name.scn`")]
        }
    });
}

#[test]
fn lessons_round_trip_and_are_canonical() {
    each(support::ill_formed);
}

#[test]
fn texts_are_complete_in_both_languages() {
    each(|name, text| {
        let program = program(name, text);
        let mut faults: Vec<String> = missing_translations(&parse(text).scenario)
            .iter()
            .map(|p| format!("{name}:{}: {p}", p.span.line))
            .collect();
        for (step, lang) in program.steps.iter().flat_map(|b| [(b, Lang::En), (b, Lang::Zh)]) {
            let long = step.too_long(lang).map(|_| step.heading(lang));
            faults.extend(long.map(|h| format!("{name}: long heading: {h}")));
        }
        faults
    });
}

/// Whether a file is the fixed counterpart of a lesson, which needs no question or goal.
fn is_repaired(name: &str) -> bool {
    name.ends_with("-repaired.scn")
}

#[test]
fn lessons_have_all_required_parts() {
    each(|name, text| {
        let program = program(name, text);
        let framing = &program.framing;
        let whole = !is_repaired(name);
        // The focus view, for which the core course is written, has no tip and no what-if.
        let is_library = whole && !is_core(name);
        let last_step = program.steps.last().map_or(0, |step| step.at_ms);
        let addresses = framing.sources.iter().all(|source| source.starts_with("https://"));
        let links_out = framing.see.iter().any(|see| see.contains("https://"));
        let wrong = [
            ("no title", program.title.en.is_empty()),
            ("no about", program.about.en.is_empty()),
            ("no expect", program.expectations.is_empty()),
            ("no beat", program.steps.is_empty()),
            ("more than eight beats", program.steps.len() > 8),
            ("no see", framing.see.is_empty()),
            ("one beat only", whole && program.steps.len() < 2),
            ("no question", whole && framing.question.en.is_empty()),
            ("no source or see link", whole && framing.sources.is_empty() && !links_out),
            ("a source that is no address", !addresses),
            ("no watch", is_library && framing.watch.en.is_empty()),
            ("no ask", whole && program.asks.is_empty()),
            ("an ask that nothing answers", program.asks.iter().any(|a| a.at_ms >= last_step)),
            ("no goal", whole && program.goals.is_empty()),
            ("a goal without three hints", program.goals.iter().any(|g| g.hints.len() != 3)),
            ("no twist", is_library && framing.twists.is_empty()),
        ];
        wrong
            .iter()
            .filter(|(_, wrong)| *wrong)
            .map(|(what, _)| format!("{name}: {what}"))
            .collect()
    });
}

#[test]
fn lesson_with_a_violation_has_a_fixed_counterpart() {
    let lessons = support::texts(LESSONS);
    let mut linked = BTreeSet::new();
    each(|name, text| {
        let program = program(name, text);
        let breaks = !play(&program).violations().is_empty();
        let repaired = program.framing.repaired.as_ref().map(|id| format!("{id}.scn"));
        let target = repaired.as_ref().and_then(|id| lessons.iter().find(|(name, _)| name == id));
        linked.extend(repaired.clone());
        match (&repaired, target) {
            (Some(id), None) => vec![format!("{name}: no lesson {id}")],
            // A core lesson's fixed version is the run with its exercise solved.
            (None, _) if is_core(name) => {
                let fixed = play(&self::program(name, &solution(text).unwrap()));
                fixed
                    .violations()
                    .iter()
                    .map(|_| format!("{name}: the fix breaks a guarantee"))
                    .collect()
            }
            (None, _) if breaks => vec![format!("{name}: a guarantee breaks, and no `repaired`")],
            (Some(_), Some((id, text)))
                if !play(&self::program(id, text)).violations().is_empty() =>
            {
                vec![format!("{name}: {id} breaks a guarantee as well")]
            }
            _ => Vec::new(),
        }
    });
    let alone = lessons.iter().filter(|(name, _)| is_repaired(name) && !linked.contains(name));
    let alone: Vec<&str> = alone.map(|(name, _)| name.as_str()).collect();
    assert!(alone.is_empty(), "repaired versions of no lesson: {}", alone.join(", "));
}

/// The topics and consumers of a run, by their names.
fn things(program: &Program) -> BTreeSet<String> {
    let session = play(program);
    let names = &session.world().shared.names;
    let topics = names.topics.iter().filter(|topic| topic.usage == TopicUse::User);
    let topics = topics.map(|topic| format!("topic {}", topic.name));
    topics.chain(names.clients.iter().map(|name| format!("consumer {name}"))).collect()
}

#[test]
fn fixed_counterpart_has_the_same_topics_and_consumers() {
    let lessons = support::texts(LESSONS);
    each(|name, text| {
        let broken = program(name, text);
        let Some(id) = broken.framing.repaired.clone() else { return Vec::new() };
        let file = format!("{id}.scn");
        let Some((_, text)) = lessons.iter().find(|(name, _)| *name == file) else {
            return vec![format!("{name}: no lesson {id}")];
        };
        // Runs are compared by name. A fix may add or remove something, but if it does both, the
        // two are different scenarios.
        let (here, there) = (things(&broken), things(&program(&file, text)));
        let only: Vec<String> = here.symmetric_difference(&there).cloned().collect();
        match here.is_subset(&there) || here.is_superset(&there) {
            true => Vec::new(),
            false => vec![format!("{name}: {id} is another story: {}", only.join(", "))],
        }
    });
}

/// The expectation that a lesson with this violation must contain.
fn expected(violation: &Violation, session: &Session) -> String {
    let shared = &session.world().shared;
    match violation.broken {
        ViolationKind::Order { later, .. } => {
            let label = shared.label(later).to_string();
            let series = label.trim_end_matches(|c: char| c.is_ascii_digit());
            format!("order broken in {series} at {label}")
        }
        ViolationKind::TwoOwners { .. } => "not one owner per queue".to_owned(),
    }
}

#[test]
fn violation_is_expected_at_its_message() {
    each(|name, text| {
        let program = program(name, text);
        let session = play(&program);
        let mut seen = BTreeSet::new();
        let mut faults = Vec::new();
        for violation in session.violations() {
            let wanted = expected(violation, &session);
            let kind = wanted.split(" at ").next().unwrap_or_default().to_owned();
            // Later violations in the same group need no expectation of their own.
            let first = seen.insert((violation.group, kind));
            let said = program.expectations.iter().any(|e| e.text.starts_with(&wanted));
            if first && !said {
                faults.push(format!("{name}: does not expect `{wanted}` ({} ms)", violation.at_ms));
            }
        }
        faults
    });
}

#[test]
fn lessons_meet_their_expectations() {
    each(|name, text| support::broken_expectations(name, &program(name, text)));
}

#[test]
fn lesson_has_nothing_after_its_end() {
    each(|name, text| {
        let program = program(name, text);
        let steps = program.steps.iter().map(|b| (b.line, b.at_ms));
        let asks = program.asks.iter().map(|a| (a.line, a.at_ms));
        let late = steps.chain(asks).filter(|(_, at_ms)| *at_ms > program.until_ms);
        late.map(|(line, _)| format!("{name}:{line}: after the end of the run")).collect()
    });
}

#[test]
fn half_played_lesson_has_no_false_verdicts() {
    each(|name, text| {
        let program = program(name, text);
        let whole = play(&program);
        let end = Evidence::of(&whole, program.until_ms, true);
        let last = check(&program, &end);
        let mut faults = Vec::new();
        for part in 1..4 {
            let now_ms = program.until_ms * part / 4;
            let mut session = Session::new(program.seed, program.model.clone(), program.journal());
            session.run_until(now_ms);
            let evidence = Evidence::of(&session, now_ms, false);
            for (verdict, last) in check(&program, &evidence).iter().zip(&last) {
                let state = verdict.finding.state;
                if state != State::Open && state != last.finding.state {
                    faults.push(format!("{name}:{}: {state:?} at {now_ms} ms", verdict.line));
                }
            }
        }
        faults
    });
}

/// The start of a link to a lesson step, up to the lesson id.
const STEP_LINK: &str = "](http://127.0.0.1:8080/#s=";

#[test]
fn every_step_that_the_readme_links_exists() {
    let lessons = support::texts(LESSONS);
    let links: Vec<&str> =
        include_str!("../../www/lessons/README.md").split(STEP_LINK).skip(1).collect();
    assert!(links.len() >= 30);
    for link in links {
        let (id, step) = link.split_once(')').unwrap().0.split_once("&b=").unwrap();
        let file = format!("{id}.scn");
        let lesson = lessons.iter().find(|(name, _)| *name == file);
        let (name, text) = lesson.unwrap_or_else(|| panic!("no lesson {id}"));
        let steps = 1..=program(name, text).steps.len();
        assert!(steps.contains(&step.parse().unwrap()), "{id} has no step {step}");
    }
}

/// The numbers of a table's rows that name a lesson, `1` of `| 1 | ... | [1.1](01-1-....scn) |`.
fn covered(table: &str) -> BTreeSet<u32> {
    let row = |line: &str| {
        let number = line.strip_prefix("| ")?.split(' ').next()?.parse().ok()?;
        (line.contains(".scn)") || line.contains(STEP_LINK)).then_some(number)
    };
    table.lines().filter_map(row).collect()
}

#[test]
fn readme_covers_every_capability_and_scenario() {
    let readme = PathBuf::from(env!("LOCKSTEP_ROOT")).join("www/lessons/README.md");
    let text = std::fs::read_to_string(readme).unwrap();
    let (rest, scenarios) = text.split_once("## Lessons by problem").unwrap();
    let (_, capabilities) = rest.split_once("## Lessons by feature").unwrap();
    assert_eq!(covered(capabilities), (1..=30).collect());
    assert_eq!(covered(scenarios), (1..=15).collect());
    let names = support::texts(LESSONS).into_iter().map(|(name, _)| name).collect();
    let linked: BTreeSet<String> = text
        .split("](")
        .filter_map(|part| part.split(')').next())
        .filter(|link| link.ends_with(".scn"))
        .map(str::to_owned)
        .collect();
    assert_eq!(linked, names, "the README links other files than there are");
}

#[test]
fn example_in_the_authoring_guide_meets_its_expectations() {
    let path = PathBuf::from(env!("LOCKSTEP_ROOT")).join("docs/writing-lessons.md");
    let guide = std::fs::read_to_string(path).unwrap();
    let steps: Vec<&str> = guide
        .split("```scenario\n")
        .skip(1)
        .map(|rest| rest.split("```").next().unwrap_or_default())
        .collect();
    assert_eq!(steps.len(), 3);
    for text in &steps {
        let program = program("docs/writing-lessons.md", text);
        assert_eq!(
            support::broken_expectations("a step", &program),
            Vec::<String>::new(),
            "{text}"
        );
    }
    let whole = program("docs/writing-lessons.md", steps[2]);
    assert_eq!((whole.goals[0].hints.len(), whole.asks.len(), whole.expectations.len()), (3, 1, 3));
    assert_eq!(missing_translations(&parse(steps[2]).scenario), []);
}
