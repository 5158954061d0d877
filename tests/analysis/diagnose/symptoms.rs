//! The symptoms of the troubleshooting checklist and the public reports are traced to their causes.

use lockstep_analysis::diagnose::Symptom;
use lockstep_scenario::{Evidence, State, check, play};

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    REPORTS, SYMPTOMS, Scenario, found, load_scenarios, map_scenarios, word,
};

#[test]
fn the_four_symptoms_of_the_checklist_are_traced_to_their_causes() {
    let expected = [
        ("1-producers", Symptom::OutOfOrder, "SeveralProducers"),
        ("1-threads", Symptom::OutOfOrder, "SeveralThreads"),
        ("2-hand-off", Symptom::HandledOutOfOrder, "AnswersEarly"),
        ("3-retry-policy", Symptom::PassedAfterFailure, "GivenUp"),
        ("4-one-queue", Symptom::WaitForEachOther, "OneQueue"),
    ];
    let mut files = load_scenarios(SYMPTOMS);
    files.retain(|file| file.name.starts_with(|c: char| c.is_ascii_digit()));
    assert_eq!(files.len(), expected.len());
    for (Scenario { name, program, .. }, (file, symptom, problem)) in files.iter().zip(expected) {
        assert_eq!(name, file);
        let session = play(program);
        let evidence = Evidence::of(&session, program.until_ms, true);
        for verdict in check(program, &evidence) {
            assert_eq!(verdict.finding.state, State::Holds, "{name}:{}", verdict.line);
        }
        let findings = found(&session, program.until_ms);
        let formatted: Vec<_> = findings.iter().map(|f| (f.category, word(&f.cause))).collect();
        assert_eq!(formatted, [(Some(symptom), problem.to_owned())], "{name}");
        let one = &findings[0];
        assert!(!one.evidence.is_empty() && !one.repairs().is_empty(), "{name}: {one:?}");
    }
}

#[test]
fn reports_are_traced_to_their_causes() {
    let expected = [
        ("R01-not-orderly", "UnorderedGroup"),
        ("R02-not-orderly", "UnorderedGroup"),
        ("R04", "TypeMismatch"),
        ("R07", "ConcurrentListener"),
        ("R08-round-robin", "RoundRobin"),
        ("R09-affected", "ManyInRequest"),
        ("R10-in-flight", "AsyncSends"),
        ("R11", "SeveralProducers"),
        ("R12-in-flight", "AsyncSends"),
        ("R13-pinned", "SendsFailed"),
        ("R13-unpinned", "BrokersChanged"),
        ("R16-big-group", "HotGroup"),
        ("R16-common-factor", "FewQueues"),
        ("R17-hash", "QueuesChanged"),
        ("R19-both-at-once", "WriteAboveRead"),
        ("R20-sixteen", "Stands"),
        ("R22-blocked", "Poison"),
        ("R23-queue", "OneQueue"),
        ("R25-5.0", "ToRetryTopic"),
        ("R25-5.0-max-2", "ToRetryTopic"),
        ("R25-modern", "GivenUp"),
        ("R30-batch-10", "BatchFails"),
        ("R33", "InvisibleTooShort"),
        ("R43", "DeadOwner"),
        ("R43-clean", "ShutdownDidNotWait"),
        ("R49-concurrent", "ConcurrentListener"),
        ("R50-success", "Stands"),
        ("R53-push", "Subscriptions"),
        ("R54", "Subscriptions"),
        ("R56-on-disk", "BeginsBehind"),
        ("R66", "Delays"),
        ("R72-retry-topic", "SentBack"),
        ("R74-slips", "SentLate"),
        ("R79-no-wait", "ShutdownDidNotWait"),
    ];
    let faults = map_scenarios(&[REPORTS], move |scenario| {
        let mut faults = Vec::new();
        let name = &scenario.name;
        let Some((_, wanted)) = expected.iter().find(|(file, _)| *file == name) else {
            return faults;
        };
        let findings = scenario.findings();
        if !findings.iter().any(|f| word(&f.cause) == *wanted) {
            faults.push(format!("{name}: {findings:?}"));
        }
        for one in findings.iter().filter(|f| f.evidence.is_empty()) {
            faults.push(format!("{name}: no evidence for {one:?}"));
        }
        faults
    })
    .concat();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}
