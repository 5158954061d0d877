//! The choices of an exercise besides the lesson as written and its solution.

use lockstep_scenario::{load, solution_with};

use crate::support;

/// Each option, whether its own run meets the goal's condition, and the facts behind its caption.
const OPTIONS: &[(&str, &str, bool, &[&str])] = &[
    (
        "core-01",
        "concurrent, threads 2",
        false,
        &["A3 delivered at 6.5s", "handled exactly A1 A3 A2"],
    ),
    ("core-01", "concurrent, threads 1", true, &["order kept"]),
    ("core-02", "by round-robin, sync", false, &["B1 stored in q1", "B2 stored in q0"]),
    ("core-02", "queue 0", true, &["B1 B2 stored in q0", "max-offset of q1 is 0"]),
    ("core-03", "at 4.5s p1 sends A3, on thread 2", false, &["stored exactly A1 A3 A2"]),
    (
        "core-03",
        "at 5.5s p1 sends A3, on thread 2",
        true,
        &["A2 stored at 5s", "A3 stored at 5.5s"],
    ),
    ("core-04", "4 queues", true, &["B2 handled at 7s"]),
    ("core-04", "64 queues", true, &["B2 handled at 7s"]),
    ("core-05", "65s", false, &["handled exactly A1 A2 A3 A5"]),
    ("core-05", "50s", true, &["A4 handled at 52.5s", "A4 deleted at 60s"]),
    (
        "core-06",
        "In the line `at 13s c3`, replace `billing` with `billing push 64 threads`.",
        false,
        &["no message delivered by c3"],
    ),
    (
        "core-06",
        "Below `group billing`, add the line `group billing-2 reads orders orderly`. \
         In the line `at 13s c3`, replace `billing` with `billing-2`.",
        false,
        &["every message handled twice"],
    ),
    (
        "core-07",
        "at 25s rolling-restart of billing kill, down 2s",
        false,
        &["c1 joined at 27s", "A2 handled after 81s"],
    ),
    ("core-07", "at 25s cut c1 from broker", false, &["q0 not released", "A2 not delivered"]),
    (
        "core-08",
        "at 10s c2 joins billing",
        false,
        &["q1 owned by c2 at 17s", "q0 owned by c1 at 17s", "A2 failed at 17s"],
    ),
    (
        "core-08",
        "at 10s billing max-reconsume-times 2",
        false,
        &["A2 dead-lettered", "A3 B1 handled"],
    ),
    ("core-09", "max-reconsume-times 3", false, &["A2 dead-lettered"]),
    ("core-09", "max-reconsume-times 99", false, &["A2 handled", "A5 not delivered"]),
    (
        "core-10",
        "at 0s billing max-reconsume-times 0",
        false,
        &["A2 not failed", "A2 handled twice"],
    ),
    ("core-10", "set persistConsumerOffsetInterval 1s", true, &["A2 delivered once"]),
    (
        "core-11",
        "invisible-duration 14s",
        false,
        &["A1 received by c2 at 17.1s", "A1 handled twice"],
    ),
    ("core-11", "invisible-duration 17s", true, &["A1 handled once"]),
    ("core-12", "level 5", true, &["handled exactly A1 A2 A3", "A3 delivered before 70s"]),
    ("core-12", "level 9", false, &["A2 handled", "A3 not delivered"]),
];

pub(crate) fn is_slider(replacement: &str) -> bool {
    replacement.contains("s..")
}

/// Whether the conditions hold in a run of the source, in place of its own expectations.
fn holds(source: &str, conditions: &[&str]) -> bool {
    let kept = source.lines().filter(|line| !line.starts_with("expect")).map(str::to_owned);
    let added = conditions.iter().map(|condition| format!("expect {condition}"));
    let source = kept.chain(added).collect::<Vec<_>>().join("\n");
    let program = lockstep_scenario::load(&source).expect("the conditions are valid");
    support::broken_expectations("", &program).is_empty()
}

#[test]
fn every_option_has_the_outcome_that_its_caption_states() {
    support::each("www/lessons", 30, |name, text| {
        let declared = load(text).unwrap().presentation;
        let listed = OPTIONS.iter().filter(|(lesson, ..)| name.starts_with(lesson));
        // The page's tests cover each position of a slider.
        let replacements = declared.options().iter().map(|option| option.replacement.as_str());
        let replacements = replacements.filter(|replacement| !is_slider(replacement));
        if !replacements.eq(listed.clone().map(|(_, replacement, ..)| *replacement)) {
            return vec![format!("{name}: its options differ from those listed")];
        }
        let goal = text.lines().find(|line| line.starts_with("goal"));
        let goal = goal.and_then(|line| line.rsplit(" when ").next()).unwrap_or_default();
        let wrong = listed.filter(|(_, replacement, reaches_goal, facts)| {
            let source = solution_with(text, replacement).expect("the edit is valid");
            holds(&source, &[goal]) != *reaches_goal || !holds(&source, facts)
        });
        wrong.map(|(_, replacement, ..)| format!("{name}: {replacement}")).collect()
    });
}
