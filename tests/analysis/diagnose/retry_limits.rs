//! A suggested retry limit outlasts an outage, and says how long a one.

use lockstep_analysis::counterfactual::source_with_change;
use lockstep_analysis::diagnose::RemedyKind::*;

use super::answers::answer;
use super::incidents::incident;
use super::reported_cases::{case, diagnosed, kinds};
use crate::analysis::helpers::scenario;

#[test]
fn a_poison_message_is_repaired_or_set_aside() {
    let (diagnosis, report) = diagnosed(&case("poison-in-long-run"));
    assert_eq!(kinds(&diagnosis.findings[0]), [FixListener, RetryLimit, CatchErrors], "{report}");
    assert!(report.contains("consumer.setMaxReconsumeTimes(2);"), "{report}");
    assert!(diagnosis.findings[0].remedies[0].resumes_at_ms.is_some(), "{report}");
    assert_eq!(diagnosis.plan.steps, [diagnosis.findings[0].remedies[1].clone()]);

    // The limit must not be taken for a lasting setting.
    assert!(report.contains("For now, lower the retry limit"), "{report}");
    assert!(report.contains("raise the limit again after the repair"), "{report}");
}

#[test]
fn every_client_survives_the_stated_outage_and_no_much_longer_one() {
    for (model, group, client) in [
        ("5.5", "orderly, max-reconsume-times 1", ""),
        ("5.5", "orderly, max-reconsume-times 1, suspend 5s", ""),
        ("5.5", "concurrent, max-reconsume-times 1", ""),
        ("5.5", "fifo, retry-max-times 1", "grpc push"),
        ("5.3", "fifo, retry-max-times 1", "grpc push"),
        ("5.5", "fifo, retry-max-times 1", "simple in a loop, invisible-duration 20s"),
    ] {
        let with_outage = |ms: i64| {
            format!(
                "model {model}\ntopic t FIFO 1 queue\ngroup g reads t {group}\nproducer p\n\
                 consumer c in g {client}\nat 9s g fails 100%\nat 10s p sends A1\n\
                 at {}ms g fails 0%\nrun until 30m\n",
                10_000 + ms
            )
        };
        let (diagnosis, report) = diagnosed(&with_outage(120_000));
        let step = diagnosis.plan.steps.first().expect(&report);
        let outage_ms = step.retry_limit.expect(&report).outage_ms;
        assert!(outage_ms >= 600_000, "{report}");

        for (ms, dead_letters) in [(outage_ms - 1_000, 0), (2 * outage_ms, 1)] {
            let changed = source_with_change(&with_outage(ms), step.change.as_ref().unwrap(), 0);
            let figures = diagnosed(&changed.unwrap()).0.summary.total();
            assert_eq!(figures.dead_letters, dead_letters, "{model} {group} {client}: {ms} ms");

            // Without renewal, the consumer goes on retrying earlier deliveries of a dead letter.
            let processed = u32::from(dead_letters == 0 || model == "5.3");
            assert_eq!(figures.processed, processed, "{model} {group} {client}: {ms} ms");
        }
    }
}

#[test]
fn an_outage_gets_no_lower_limit() {
    let text = case("temporary-outage");
    let (diagnosis, report) = diagnosed(&text);
    assert_eq!(kinds(&diagnosis.findings[0]), [KeepRetrying], "{report}");
    assert_eq!(diagnosis.plan.steps, []);

    let (diagnosis, report) = diagnosed(&text.replace("fails 0%", "fails 100%"));
    assert_eq!(kinds(&diagnosis.findings[0]), [FixListener], "{report}");
}

#[test]
fn a_limit_that_an_outage_exhausts_is_raised_to_that_of_the_lesson() {
    assert!(
        scenario("www/lessons/core-09-dead-letters.scn").contains("setMaxReconsumeTimes(600);")
    );

    let (diagnosis, report) = diagnosed(&case("limit-of-ten"));
    assert_eq!(diagnosis.plan.steps[0].value, 600, "{report}");
    assert_eq!(diagnosis.after.unwrap().total().processed, 9);
}

#[test]
fn a_poison_message_does_not_hide_the_victims_of_an_outage() {
    let text = case("limit-of-ten").replace("until 90s", "until 20m") + "at 1s A1 fails always\n";
    let (diagnosis, report) = diagnosed(&text);
    assert_eq!(diagnosis.after.expect(&report).total().dead_letters, 1, "{report}");
}

#[test]
fn a_low_limit_is_measured_at_the_time_at_which_it_would_be_set() {
    // The batch is delivered once a minute, so the harm depends on how long the incident has lasted.
    for (end, dead_letters, harm) in [
        ("300s", 32, "dead letters 0 → 32"),
        ("200s", 32, "out of order 0 → 31"),
        ("150s", 1, "duplicates 0 → 31"),
    ] {
        let text = incident("poison-in-a-batch").replace("300s", end);
        let (diagnosis, report) = diagnosed(&text);
        assert_eq!(diagnosis.plan.steps, [], "{report}");

        let limit = diagnosis.findings[0].remedies.iter().find(|one| one.kind == RetryLimit);
        let change = limit.and_then(|limit| limit.change.as_ref()).expect(&report);
        let changed = source_with_change(&text, change, diagnosis.summary.until_ms).unwrap();
        assert_eq!(diagnosed(&changed).0.summary.total().dead_letters, dead_letters, "{report}");

        let answer = answer(&text);
        assert!(answer.contains("lower the retry limit of billing to 2, so that"), "{answer}");
        assert!(answer.contains(harm) && !answer.contains("→ 6.2 s"), "{answer}");
        for warning in ["not a recommendation: For now", "also dead-letters good messages"] {
            assert_eq!(answer.contains(warning), dead_letters > 1, "{answer}");
        }
    }
}

#[test]
fn a_low_limit_says_that_its_figures_are_those_from_the_start() {
    let text = case("poison-in-long-run");
    let (_, report) = diagnosed(&text);

    let note = "(with the limit set from the start)";
    assert_eq!(answer(&text).matches(note).count(), 1, "{report}");
    assert_eq!(report.matches(note).count(), 2, "{report}");
}

#[test]
fn a_harmful_low_limit_follows_the_repair() {
    for text in [incident("poison-in-a-batch"), case("slow-call-without-renewal")] {
        let answer = answer(&text);
        let (above, _) = answer.split_once("For now, lower").expect(&answer);
        assert!(above.contains("Find out why the listener"), "{answer}");
        assert!(above.contains("catch the errors"), "{answer}");
    }
}

#[test]
fn a_harmful_low_limit_does_not_replace_the_repair_of_a_lesser_finding() {
    let answer = answer(&case("slow-consumer-and-proxy-partition"));
    assert!(answer.contains("Find out why the listener"), "{answer}");
    assert!(!answer.contains("For now, lower"), "{answer}");
}
