//! The cause and the premises choose the remedies, whatever a replay measures.

use lockstep_analysis::diagnose::{Diagnosis, Finding, RemedyKind, RunOrder};
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};

use super::incidents::incident;
use super::reported_cases::diagnosed;
use crate::analysis::helpers::scenario;
use crate::support::sample::sample;

const TABLE: &str = include_str!("../../data/remedy-premises.txt");
const SEEDS: u32 = 10;

fn source(name: &str) -> String {
    scenario(&format!("tests/data/scenarios/{name}.scn"))
}

/// Returns what `diagnose` prints.
fn answer(source: &str) -> String {
    let program = load(source).unwrap();
    let session = play(&program);
    let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), program.until_ms);
    let order = RunOrder::of(&diagnosis, &session, source);

    let speaker = Speaker { world: session.world(), locale: Locale::En };
    speaker.answer_with_order(&session, &diagnosis, &order).join("\n")
}

fn finding_with(diagnosis: &Diagnosis, kind: RemedyKind) -> Option<&Finding> {
    diagnosis.findings.iter().find(|finding| finding.remedies.iter().any(|one| one.kind == kind))
}

/// Returns the two sources of a remedy's row.
fn row(kind: RemedyKind) -> [String; 2] {
    let mut rows = TABLE.lines().filter_map(|line| line.split_once(' '));
    let (_, cells) = rows.find(|(code, _)| *code == kind.code()).expect("each remedy has a row");
    let (name, near_miss) = cells.trim().split_once(' ').unwrap();

    let offered = source(name);
    let near_miss = match near_miss.split('/').collect::<Vec<_>>()[..] {
        ["s", old, new, ""] => offered.replace(old, new),
        _ => source(near_miss),
    };
    [offered, near_miss]
}

#[test]
fn each_remedy_is_offered_only_if_its_premise_holds() {
    let mut faults = Vec::new();
    for &kind in RemedyKind::ALL {
        let [offered, near_miss] = row(kind).map(|source| diagnosed(&source).0);
        let Some(finding) = finding_with(&offered, kind) else {
            faults.push(format!("{kind:?} is not offered"));
            continue;
        };

        let has_symptom = |kind| near_miss.symptoms().any(|one| one.kind == kind);
        if !finding.symptoms.is_empty() && !finding.symptoms.iter().any(|one| has_symptom(one.kind))
        {
            faults.push(format!("the near miss of {kind:?} has other symptoms"));
        }
        if finding_with(&near_miss, kind).is_some() {
            faults.push(format!("{kind:?} is offered in its near miss"));
        }
    }
    assert_eq!(faults, Vec::<String>::new());
}

#[test]
fn a_cause_gets_its_remedy_with_every_seed() {
    for (name, advice) in [
        ("shared-group", "What to do:\n  Give each service or listener its own consumer group"),
        ("shared-group", "c1 reads orders, c2 reads refunds"),
        ("outage-low-limit", "Set the retry limit of billing to 10"),
        ("long-batch", "Receive with an invisible duration of"),
        ("async-left", "send result before sending the next message"),
        ("lost-answer", "Lower the proxy's `defaultInvisibleTimeMills`"),
        ("acks-rejected", "each redelivery used up an attempt"),
        ("simple-dead-letters", "Receive one message at a time"),
        ("silent-push-consumer", "broker.conf: channelExpiredTimeout=60000"),
    ] {
        for seed in sample(1..=SEEDS) {
            let answer = answer(&format!("seed {seed}\n{}", incident(name)));
            assert!(answer.contains(advice), "{name} with seed {seed}:\n{answer}");
        }
    }
}

#[test]
fn a_listener_that_has_recovered_needs_no_repair() {
    let answer = answer(&incident("reset-in-outage"));
    assert!(answer.contains("Temporary failures block a queue"), "{answer}");
    assert!(!answer.contains("repair it"), "{answer}");
}
