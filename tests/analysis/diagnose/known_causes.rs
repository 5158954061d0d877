//! A cause that the run shows is named, and its remedy answers the harm.

use lockstep_analysis::counterfactual::source_with_change;
use lockstep_analysis::diagnose::RemedyKind::*;
use lockstep_analysis::diagnose::{Diagnosis, Finding, SymptomKind};
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};

use super::answers::answer;
use super::incidents::incident;
use super::reported_cases::{diagnosed, kinds};

#[test]
fn transactions_get_an_outbox_whatever_their_selector() {
    for selector in ["by hash", "by round-robin"] {
        let answer = answer(
            &incident("transactions")
                .replace("selects by hash\n", &format!("selects {selector}\n")),
        );
        assert!(answer.contains("Transactional sends ignore the message group"), "{answer}");
        assert!(answer.contains("outbox") && !answer.contains("hash"), "{answer}");
    }
}

#[test]
fn a_changed_setting_is_restored_before_a_wait_is_tolerated() {
    let source = incident("long-heartbeat");
    let late = source.replace("set      heartbeat", "at 0s set heartbeat");

    for source in [source, late] {
        let (diagnosis, report) = diagnosed(&source);
        assert_eq!(kinds(&diagnosis.findings[0]), [RestoreDefault], "{report}");
        assert_eq!(diagnosed(&diagnosis.planned_source(&source).unwrap()).0.findings, []);

        let answer = answer(&source);
        assert!(answer.contains("Restore the default: heartbeatBrokerInterval"), "{answer}");
        assert!(!answer.contains("tolerate") && !answer.contains("Only the status"), "{answer}");
    }
}

#[test]
#[ignore = "slow"]
fn a_replay_that_a_limit_stops_proves_nothing() {
    // A1 is retried until the limit of events, which a replay with an earlier takeover reaches sooner.
    let program = load(
        "topic t 1 queue\ngroup g reads t orderly, suspend 10ms\nproducer p selects by hash\n\
         consumer c in g\nat 5s c crashes\nat 6s d joins g\nat 7s A1 fails always\n\
         at 8s p sends A1\nrun until 24h\n",
    )
    .unwrap();
    let session = play(&program);
    let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), 0);

    let speaker = Speaker { world: session.world(), locale: Locale::En };
    let stall = diagnosis.findings.iter().find(|one| one.code() == "lock-not-released").unwrap();
    assert_eq!((&stall.ineffective, speaker.general_advice(stall)), (&None, None));
}

#[test]
fn unreadable_dead_letters_are_a_finding_with_the_command_that_opens_them() {
    let source = incident("unread-dead-letters");
    let answer = answer(&source);
    assert!(answer.contains("No consumer can read %DLQ%desk"), "{answer}");
    assert!(answer.contains("-t '%DLQ%desk' -r 1 -w 1"), "{answer}");

    let (diagnosis, report) = diagnosed(&source.replace("4.5.2", "4.9.2"));
    assert!(diagnosis.findings.iter().all(|one| one.code() != "unreadable-queues"), "{report}");
}

#[test]
fn a_repeated_batch_is_in_the_first_sentence_and_can_keep_its_size() {
    let answer = answer(&incident("batch-repeats"));
    let first = answer.lines().next().unwrap();
    assert!(first.ends_with("but 3 messages were delivered again."), "{answer}");
    assert!(answer.contains("setAckIndex"), "{answer}");
}

#[test]
fn consumers_without_a_queue_are_noted() {
    let source = incident("idle-consumers");
    assert!(answer(&source).contains("has 5 consumers, of which 2 have no queue."));
    assert!(!answer(&source.replace("3 queues", "5 queues")).contains("no queue"));
}

#[test]
fn a_new_broker_s_messages_are_recovered_from_their_own_time_and_then_by_an_upgrade() {
    let source = incident("new-broker");
    let (diagnosis, report) = diagnosed(&source);
    let finding = &diagnosis.findings[0];
    assert_eq!(kinds(finding), [ResetOffset, Upgrade], "{report}");
    assert_eq!(finding.remedies[0].value, 30_000);
    assert!(answer(&source).contains("b2, which was added at 00:29.000"), "{report}");

    let reset = finding.remedies[0].change.as_ref().unwrap();
    let recovered = source_with_change(&source, reset, diagnosis.summary.until_ms).unwrap();
    assert_eq!(diagnosed(&recovered).0.summary.total().lost, 0);
}

#[test]
fn a_retry_limit_is_offered_to_an_orderly_broadcasting_listener() {
    let (diagnosis, report) = diagnosed(&incident("broadcast-poison"));
    assert!(kinds(&diagnosis.findings[0]).contains(&RetryLimit), "{report}");
}

#[test]
fn a_power_loss_explains_the_messages_that_a_corrected_offset_skips() {
    let (diagnosis, report) = diagnosed(&incident("power-loss-backlog"));
    let has = |finding: &Finding, kind| finding.symptoms.iter().any(|one| one.kind == kind);

    let corrected = diagnosis.findings.iter().find(|one| one.code() == "offset-beyond-end");
    let corrected = corrected.unwrap_or_else(|| panic!("{report}"));
    assert!(has(corrected, SymptomKind::NeverDelivered) && has(corrected, SymptomKind::Reordered));

    let mut effects = diagnosis.plan.effects.iter();
    let skipped = effects.find(|effect| effect.kind == SymptomKind::NeverDelivered).unwrap();
    assert_eq!(skipped.after, 0, "{report}");
}

#[test]
fn messages_in_flight_at_the_end_of_a_healthy_run_are_no_problem() {
    let source = "topic t 4 queues\ngroup g reads t orderly, handles in 300ms\nproducer p selects by hash\n\
                  consumer c in g\nat 3s p sends 600 messages over 50 groups, 5 a second\nrun until 1m\n";
    let summary = diagnosed(source).0.summary;

    assert!(summary.total().waiting > 0);
    assert_eq!(
        lockstep_i18n::summary::verdict(&summary, Locale::En),
        "No message was lost, duplicated or processed out of order."
    );
}
