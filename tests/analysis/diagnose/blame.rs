//! A cause names the fault or the consumer without which the symptom goes away.

use lockstep_analysis::diagnose::RemedyKind::RepairConsumer;
use lockstep_analysis::diagnose::{Cause, SymptomKind};
use lockstep_scenario::{load, play};

use super::reported_cases::{case, diagnosed};

#[test]
fn a_duplicate_that_remains_without_an_outage_is_not_blamed_on_it() {
    let (diagnosis, report) = diagnosed(&case("proxy-blamed"));
    let finding = diagnosis
        .findings
        .iter()
        .find(|finding| finding.symptoms.iter().any(|one| one.kind == SymptomKind::Duplicated));
    assert_eq!(finding.unwrap().code(), "invisible-time-not-renewed", "{report}");

    // The outage would repeat the message only in a release that renews its invisible time.
    let mut first_causes = report.lines().filter_map(|line| line.split("second cause").next());
    assert!(first_causes.all(|text| !text.contains("was down")), "{report}");
}

#[test]
fn a_stall_is_not_blamed_on_a_later_fault() {
    for (name, code) in
        [("master-blamed", "member-not-removed"), ("subscriptions", "inconsistent-subscriptions")]
    {
        let (diagnosis, report) = diagnosed(&case(name));
        assert_eq!(diagnosis.findings[0].code(), code, "{report}");
        assert!(!report.contains("was down"), "{report}");
    }
}

#[test]
fn one_bad_consumer_is_named_and_repaired() {
    for (name, sentence) in [
        ("failing-consumer", "c2 had 881 of the group's 881 failed calls."),
        ("slow-consumer", "on c2, and 20 ms on the other consumers."),
    ] {
        let (diagnosis, report) = diagnosed(&case(name));
        assert!(report.contains(sentence) && report.contains("Repair or replace c2"), "{report}");
        assert!(
            !report.contains("Keep listener calls") && !report.contains("backlog reached"),
            "{report}"
        );
        assert_eq!(diagnosis.plan.steps[0].kind, RepairConsumer, "{report}");

        let after = diagnosis.after.unwrap().total();
        assert_eq!((after.dead_letters, after.is_lag_growing), (0, false), "{report}");
    }
}

#[test]
fn a_poison_message_is_not_blamed_on_the_consumer_that_has_it() {
    let text = case("poison-deploy") + "at 1s every message takes 100ms at c1\n";
    let (diagnosis, report) = diagnosed(&text);
    let poison = diagnosis.findings.iter().find(|finding| finding.code() == "poison-message");
    assert_eq!(poison.expect(&report).bad_consumer, None, "{report}");
}

#[test]
fn an_example_and_its_cause_are_about_the_same_message_group() {
    let text = case("plan-overloads");
    let session = play(&load(&text).unwrap());
    let mut compared = 0;

    for finding in diagnosed(&text).0.findings {
        if let (Cause::Broken { series, .. }, Some(one)) = (finding.cause, finding.example) {
            assert_eq!(session.world().shared.message(one.example).series, series);
            compared += 1;
        }
    }
    assert_eq!(compared, 2);
}
