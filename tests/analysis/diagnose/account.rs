//! The account of every message, and the sentences that may reassure only if it does.

use lockstep_analysis::diagnose::SymptomKind;
use lockstep_analysis::guarantee::verdicts;
use lockstep_analysis::index::FactIndex;
use lockstep_analysis::summary::Summary;
use lockstep_i18n::Locale;
use lockstep_i18n::summary::{Reporter, verdict};
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::GroupId;
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::processed::Processed;
use lockstep_sim::session::Session;

use super::reported_cases::{case, diagnosed};

/// Returns the messages that the summary, the Processed column and the guarantee call lost.
fn losses(text: &str) -> [usize; 3] {
    let program = load(text).unwrap();
    let (session, mut processed) = (play(&program), Processed::default());
    processed.feed(&session);
    let summary = Summary::of(&session, &FactIndex::of(session.facts()), program.until_ms);
    let rows = processed.rows(session.world(), GroupId(0), 0);
    let no_loss = verdicts(&session).into_iter().find(|of| of.guarantee == Guarantee::NothingLost);
    let missing = rows.iter().map(|row| row.missing).sum();
    [summary.total().lost as usize, missing, no_loss.unwrap().breaches as usize]
}

#[test]
fn destroyed_messages_that_are_stuck_in_a_cache_are_lost() {
    let text = case("lost-disk-stuck-cache");
    assert_eq!(losses(&text), [20; 3]);
    let (diagnosis, _) = diagnosed(&text);
    let lost = &diagnosis.findings[0];
    assert_eq!(
        (lost.code(), lost.symptoms[0].kind, lost.symptoms[0].total),
        ("disk-lost", SymptomKind::Lost, 20)
    );
    assert!(verdict(&diagnosis.summary, Locale::En).contains("20 messages were lost"));
}

#[test]
fn they_are_not_lost_if_the_cache_is_processed_after_all() {
    let text = "topic t 1 queue\ngroup g reads t orderly, handles in 10s\nproducer p selects by hash\n\
        consumer c in g\nat 3s p sends A1..A8\nat 3.1s broker loses power\nat 50s broker starts\n";
    let stuck = format!("{text}run until 50s\n");
    assert_eq!(losses(&stuck), [5; 3]);
    let (diagnosis, _) = diagnosed(&format!("{text}run until 5m\n"));
    let left = 8 - diagnosis.summary.total().processed as usize;
    assert_eq!(losses(&format!("{text}run until 5m\n")), [left; 3]);
}

#[test]
fn nothing_is_said_about_loss_while_only_a_cache_holds_a_message() {
    let (diagnosis, _) = diagnosed(&case("lost-disk-stuck-cache").replace("until 4m", "until 41s"));
    let sentence = verdict(&diagnosis.summary, Locale::En);
    assert!(
        diagnosis.summary.total().waiting_in_cache_only > 0
            && !sentence.contains("nothing was lost"),
        "{sentence}"
    );
}

#[test]
fn a_run_that_ends_too_early_cannot_tell() {
    let short = case("pauses-overload").replace("3420", "600").replace("until 1m", "until 13s");
    let (diagnosis, report) = diagnosed(&short);
    assert!(diagnosis.findings.is_empty() && !diagnosis.summary.is_conclusive());
    assert!(report.starts_with("Cannot tell yet"), "{report}");
    assert!(verdict(&diagnosis.summary, Locale::En).starts_with("So far, "));

    let (_, report) = diagnosed(&short.replace("until 13s", "until 1m"));
    assert!(report.starts_with("No problems found.\n\nbilling would fall behind"), "{report}");
}

#[test]
fn a_run_that_reaches_a_limit_cannot_tell() {
    let text = case("healthy-orderly");
    let program = load(&text).unwrap();
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session = session.with_event_limit(play(&program).event() - 1);
    session.run_until(program.until_ms);
    let report =
        Reporter::new(&text, &program, &session, session.world().now_ms(), Locale::En).diagnosis();
    assert!(
        report.verdicts[0].starts_with("The simulation reached a limit"),
        "{:?}",
        report.verdicts
    );
    assert!(report.without_findings.starts_with("Cannot tell") && !report.is_conclusive);
}

#[test]
fn every_kind_of_message_has_its_state() {
    let text = "topic t MIXED 1 queue\ntopic other MIXED 1 queue\n\
        group g reads t tagged x concurrent, max-reconsume-times 0\nproducer p to t selects by hash\n\
        consumer c in g\nat 1s A2 fails always\nat 1s A3 takes 1h\nat 3s p sends A1 A2 A3, tag x\n\
        at 4s p sends B1, tag y\nat 4s p sends B2, to other\nat 5s p sends C1, tag x, delay level 18\n\
        at 50s broker stops\nat 51s p sends D1, tag x\nrun until 2m\n";
    let account = diagnosed(text).0.summary.total().account;
    let states: Vec<_> = account.states().filter(|(_, count)| *count > 0).collect();
    let expected = [
        ("processed", 1),
        ("dead_lettered", 1),
        ("unfinished", 1),
        ("failed_to_send", 1),
        ("pending", 1),
        ("filtered", 2),
    ];
    assert_eq!(states, expected);
}

#[test]
fn the_lag_of_consumer_progress_counts_from_the_committed_offset() {
    let figures = diagnosed(&case("one-slow-call")).0.summary.total();
    assert_eq!(
        (figures.peak_lag, figures.broker_lag, figures.peak_broker_lag),
        (2, Some(501), Some(501))
    );
}

#[test]
fn the_verdict_mentions_a_send_that_timed_out_but_was_stored() {
    let sentence = verdict(&diagnosed(&case("short-send-timeout")).0.summary, Locale::En);
    assert!(
        sentence.ends_with("1 send reported a failure although the broker stored the message."),
        "{sentence}"
    );
}
