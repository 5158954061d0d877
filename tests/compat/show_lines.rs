//! Released `show` lines keep their meaning. They do not affect the run, so its hash cannot tell.

use lockstep_scenario::{Part, Presentation, Subject, load};

const SOURCE: &str = include_str!("../data/compat/scenarios/show-parts.scn");

/// Returns the declarations, and the line of each step.
fn declared() -> (Presentation, Vec<u32>) {
    let program = load(SOURCE).expect("the file is valid");
    let lines = program.steps.iter().map(|step| step.line).collect();
    (load(SOURCE).unwrap().presentation, lines)
}

#[test]
fn steps_keep_their_parts_and_open_nodes() {
    let outer_parts = [
        Part::Repeats,
        Part::Pulls,
        Part::Receives,
        Part::Pauses,
        Part::Lifecycle,
        Part::Members,
        Part::Requests,
        Part::Changes,
        Part::Timers,
        Part::Queries,
    ];
    let steps: [(_, &[Part]); 4] = [
        (None, &outer_parts),
        (Some("p1"), &[Part::Threads, Part::Hash]),
        (Some("broker"), &[Part::Offsets, Part::Locks, Part::Tags]),
        (Some("c1"), &[Part::LocalLocks, Part::WouldRepeat]),
    ];

    let (declared, lines) = declared();
    for (&line, (node, parts)) in lines.iter().zip(steps) {
        assert_eq!(declared.open_node(line), node);
        for &part in parts {
            assert_eq!(declared.part(line, part), Some(true), "line {line}: {part:?}");
        }
    }
    assert_eq!(declared.part(lines[3], Part::Pulls), Some(false));
}

#[test]
fn steps_keep_their_time_charts() {
    let (declared, lines) = declared();

    let rows = [
        Subject::Message("A1".into()),
        Subject::Queue(0),
        Subject::Lock(0),
        Subject::Consumer("c1".into()),
    ];
    assert_eq!(declared.time_chart(lines[4]), Some((1_000..i64::MAX, &rows[..])));

    let rows = [Subject::Producer("p1".into())];
    assert_eq!(declared.time_chart(lines[5]), Some((2_000..8_000, &rows[..])));
}

#[test]
fn a_folded_chart_keeps_its_rows() {
    let source = include_str!("../data/compat/scenarios/question-lines.scn");
    let line = load(source).expect("the file is valid").steps[0].line;
    let declared = load(source).unwrap().presentation;

    let rows = [Subject::Message("A1".into())];
    assert_eq!(declared.part(line, Part::FoldedChart), Some(true));
    assert_eq!(declared.time_chart(line), Some((1_000..i64::MAX, &rows[..])));
}

#[test]
fn a_step_still_hides_the_cache() {
    let source = include_str!("../data/compat/scenarios/no-cache.scn");
    let line = load(source).expect("the file is valid").steps[0].line;
    let declared = load(source).unwrap().presentation;

    assert_eq!(declared.part(line, Part::Cache), Some(false));
}
