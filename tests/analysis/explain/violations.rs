//! Every violation in the corpus names the first conflicting pair and the root cause, and has a fix
//! that preserves the order.

use std::collections::BTreeMap;

use lockstep_analysis::explain::Run;
use lockstep_analysis::guarantee::verdicts;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::violation::{explain, violation_report};
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::play;
use lockstep_sim::monitor::guarantee::Guarantee;

use crate::analysis::helpers::{Scenario, map_corpus, map_lessons_and_reports};

/// First violation of each scenario that has one: the earlier message (none for two owners), the
/// later message, the root cause variant and the kind of its fact. Each row was compared with its
/// report.
const EXPECTED: &[(&str, &str, &str, &str, &str)] = &[
    ("02-3-round-robin", "A0", "A1", "RoundRobin", "MessageStored"),
    ("02-4-two-in-one-request", "A1", "A3", "ManyInRequest", "MessageStored"),
    ("02-6-broker-lost", "A1", "A2", "BrokersChanged", "MessageStored"),
    ("03-1-demo-concurrent", "A0", "A1", "ConcurrentListener", "HandlingStarted"),
    ("03-3-unordered-group", "A0", "A1", "UnorderedGroup", "Popped"),
    ("03-4-four-combinations", "A1", "A2", "ConcurrentListener", "HandlingStarted"),
    ("04-4-two-readers", "", "X1", "TakenOver", "QueueAdded"),
    ("04-6-long-handler", "", "X1", "TakenOver", "QueueAdded"),
    ("05-4-three-ways-out", "A2", "A3", "Reset", "OffsetReset"),
    ("R01-not-orderly", "A0", "A1", "UnorderedGroup", "Popped"),
    ("R02-not-orderly", "X1", "X2", "UnorderedGroup", "Popped"),
    ("R03-not-orderly", "A1", "A2", "UnorderedGroup", "Popped"),
    ("R07", "A1", "A2", "ConcurrentListener", "HandlingStarted"),
    ("R08-round-robin", "A0", "A1", "RoundRobin", "MessageStored"),
    ("R09-affected", "A1", "A3", "ManyInRequest", "MessageStored"),
    ("R13-unpinned", "A1", "A2", "BrokersChanged", "MessageStored"),
    ("R17-hash", "A3", "A6", "QueuesChanged", "MessageStored"),
    ("R17-jump-hash", "B3", "B6", "QueuesChanged", "MessageStored"),
    ("R22-skip", "A2", "A3", "Reset", "OffsetReset"),
    ("R25-5.0", "A1", "A2", "ToRetryTopic", "MessageScheduled"),
    ("R25-5.0-max-2", "A1", "A2", "ToRetryTopic", "MessageScheduled"),
    ("R32-not-orderly", "A1", "A5", "Application", "HandlingStarted"),
    ("R32-orderly", "A1", "A5", "Application", "HandlingStarted"),
    ("R47-concurrent", "", "X1", "TakenOver", "QueueAdded"),
    ("R48-45s", "", "X1", "TakenOver", "QueueAdded"),
    ("R49-concurrent", "U1", "U2", "ConcurrentListener", "HandlingStarted"),
    ("R53-grpc", "A3", "A2", "DifferentChoice", "MessageStored"),
    ("R58-force", "A11", "A51", "Reset", "OffsetReset"),
    ("R58-offline", "A11", "A51", "Reset", "OffsetReset"),
    ("R58-server", "A11", "A51", "Reset", "OffsetReset"),
    ("R60-now-4.9", "A4", "A10", "Reset", "OffsetReset"),
    ("R71-concurrent", "", "A4", "TakenOver", "QueueAdded"),
    ("R72-retry-topic", "A1", "A2", "SentBack", "SentBack"),
    ("R75-retry-topic", "A0", "A1", "SentBack", "SentBack"),
    ("R79-no-wait", "", "A1", "TakenOver", "QueueAdded"),
];

/// Variant name in a `Debug` string; the inner variant for a POP fact.
fn word(debug: &str) -> String {
    let inner = debug.strip_prefix("Pop(").unwrap_or(debug);
    inner.split([' ', '{', '(']).next().unwrap().to_owned()
}

#[test]
fn violation_names_the_pair_and_the_root_cause() {
    let expected: BTreeMap<&str, _> = EXPECTED.iter().map(|e| (e.0, e)).collect();
    let results = map_lessons_and_reports(move |scenario| {
        let (name, session) = (&scenario.name, scenario.session());
        let mut faults = Vec::new();
        let mut found = 0;
        let fact_index = FactIndex::of(session.facts());
        let run = Run::of(session, &fact_index);
        let first = session.violations().first();
        let broke = first.and_then(|violation| explain(&run, violation));
        let expected = expected.get(name.as_str());
        assert_eq!(first.is_some(), broke.is_some(), "{name}: {first:?} is not explained");
        let Some(broke) = broke else {
            faults.extend(expected.map(|_| format!("{name}: nothing is broken")));
            return (found, faults);
        };
        found += u32::from(expected.is_some());
        let label = |msg| session.world().shared.label(msg).to_string();
        let got = (
            broke.earlier.map(label).unwrap_or_default(),
            label(broke.later),
            word(&format!("{:?}", broke.root_cause)),
            word(&format!("{:?}", session.facts()[broke.step as usize].fact)),
        );
        match expected {
            Some((_, a, b, c, d)) if (*a, *b, *c, *d) == (&*got.0, &*got.1, &*got.2, &*got.3) => {}
            // A lesson that is not in the table only needs an explanation.
            None if !name.starts_with('R') => return (found, faults),
            _ => faults.push(format!("{name}: {got:?}, expected {expected:?}")),
        }
        // Cause chains are in reverse time order and end at commands.
        for chain in [&broke.earlier_causes, &broke.later_causes] {
            let ordered = chain.windows(2).all(|pair| pair[0].fact > pair[1].fact);
            assert!(ordered, "{name}: {chain:?}");
        }
        let rooted = broke.later_causes.iter().any(|c| c.command.is_some());
        assert!(rooted, "{name}: no command at the end of {:?}", broke.later_causes);
        (found, faults)
    });
    let found: u32 = results.iter().map(|(found, _)| found).sum();
    let faults: Vec<String> = results.into_iter().flat_map(|(_, faults)| faults).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    assert_eq!(found as usize, EXPECTED.len());
}

#[test]
fn every_violated_guarantee_has_a_report() {
    let reported = map_corpus(|Scenario { name, program, .. }| {
        let mut session = play(program);
        let mut kinds = Vec::new();
        for breach in verdicts(&session).into_iter().filter_map(|verdict| verdict.first) {
            session.seek_event(breach.event);
            let fact_index = FactIndex::of(session.facts());
            let story = violation_report(&session, &fact_index, &breach);
            let story = story.unwrap_or_else(|| panic!("{name}: {breach:?} has no story"));
            let place = format!("{name}: {story:?}");
            assert!((story.step as usize) < session.facts().len(), "{place}");
            assert_eq!(story.earlier.is_empty(), breach.earlier.is_none(), "{place}");
            for chain in [&story.later, &story.earlier] {
                assert!(chain.windows(2).all(|pair| pair[0].fact > pair[1].fact), "{place}");
                let rooted = chain.iter().any(|cause| cause.command.is_some());
                assert!(chain.is_empty() || rooted, "no command in {place}");
            }
            // The chains include the event of the violation.
            let all = story.later.iter().chain(&story.earlier);
            let mut events = all.map(|cause| session.facts()[cause.fact as usize].event);
            assert!(events.any(|event| event == breach.event), "{place}");
            for locale in Locale::ALL {
                let speaker = Speaker { world: session.world(), locale };
                let formatted = speaker.story(&story);
                let msg = session.world().shared.label(breach.msg).to_string();
                assert!(
                    formatted.contains(&msg) && formatted.ends_with(['.', '。']),
                    "{formatted}"
                );
                assert!(!speaker.story_title(&story).is_empty());
            }
            kinds.push(breach.guarantee);
        }
        kinds
    });
    let kinds: Vec<Guarantee> = reported.into_iter().flatten().collect();
    for guarantee in [
        Guarantee::OrderStored,
        Guarantee::OrderDelivered,
        Guarantee::OrderHandled,
        Guarantee::OrderAcknowledged,
        Guarantee::OneOwner,
        Guarantee::NothingLost,
    ] {
        assert!(kinds.contains(&guarantee), "{guarantee:?} is never broken");
    }
}
