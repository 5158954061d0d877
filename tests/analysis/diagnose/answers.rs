//! The short answer says what applies to the run, and no more.

use lockstep_analysis::diagnose::Diagnosis;
use lockstep_analysis::index::FactIndex;
use lockstep_i18n::Locale;
use lockstep_i18n::sentence::Speaker;
use lockstep_scenario::{load, play};

use super::incidents::incident;
use super::reported_cases::{case, diagnosed};

pub(super) fn answer(source: &str) -> String {
    answer_in(Locale::En, source)
}

fn answer_in(locale: Locale, source: &str) -> String {
    let program = load(source).unwrap();
    let session = play(&program);
    let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), program.until_ms);

    let speaker = Speaker { world: session.world(), locale };
    speaker.diagnosis_answer(&session, &diagnosis).join("\n")
}

fn classic(model: &str, listener: &str, actions: &str) -> String {
    answer(&format!(
        "model {model}\ntopic t 4 queues\ngroup g reads t {listener}, handles in 20ms\n\
         producer p selects by hash\nconsumer c1 in g\n{actions}\nrun until 5m\n"
    ))
}

#[test]
fn a_restart_does_not_hide_a_stuck_call() {
    for end in ["c1 crashes", "c1 stops\non-interrupt of g is fail"] {
        let actions = format!(
            "at 9s A1 takes 1h\nat 10s p sends A1 A2\nat 190s {end}\nat 195s A1 takes 20ms\nat 200s c1 starts"
        );
        let answer = classic("5.3", "orderly", &actions);

        assert!(answer.contains("Why:\n  A slow listener call blocks its queue"), "{answer}");
        assert!(answer.contains("What to do:\n  Find what the slow calls"), "{answer}");
    }
}

#[test]
fn the_verdict_is_provisional_while_a_consumer_retries_an_expired_copy() {
    for (model, is_provisional) in [("5.3", true), ("5.5", false)] {
        let answer = answer(&format!(
            "model {model}\ntopic t FIFO 1 queue\ngroup g reads t fifo, retry-max-times 7\nproducer p\n\
             consumer c1 in g grpc push\nat 5s A1 fails always\nat 5s p sends A1\n\
             at 8m p sends A2\nrun until 490s\n"
        ));
        assert_eq!(answer.starts_with("So far"), is_provisional, "{answer}");
    }
}

#[test]
fn shrinking_starts_with_the_write_queues() {
    let traffic = "at 10s p sends 100 messages over 20 groups, 2 a second";
    let at_once = classic("5.3", "orderly", &format!("{traffic}\nat 40s t 2 queues"));
    assert!(at_once.contains("What to do:\n  To remove queues, lower only the write"), "{at_once}");

    let steps = "at 40s t 4 read queues, 2 write queues\nat 2m t 2 queues";
    let in_steps = classic("5.3", "orderly", &format!("{traffic}\n{steps}"));
    assert!(!in_steps.contains("fail"), "{in_steps}");
}

#[test]
fn a_dead_letter_is_said_to_wait_only_where_it_can() {
    for (model, listener, can_wait) in
        [("4.9", "concurrent", false), ("4.9", "orderly", true), ("4.7.1", "concurrent", true)]
    {
        let listener = format!("{listener}, max-reconsume-times 1");
        let answer = classic(model, &listener, "at 5s A1 fails always\nat 5s p sends A1");
        assert_eq!(answer.contains("up to 2 h"), can_wait, "{model} {listener}: {answer}");
    }
}

#[test]
fn the_faults_of_slaves_are_a_warning_only_for_their_release() {
    let outage = "at 10s p sends A1..A30, every 1s\nat 20s broker stops\nat 30s broker starts";
    for (model, slave, warnings) in [
        ("4.9", "add slave s1 of broker", [false, false]),
        ("5.3", "", [false, false]),
        ("5.3", "add slave s1 of broker", [true, false]),
        ("5.5", "add slave s1 of broker", [false, true]),
    ] {
        let answer = classic(model, "orderly", &format!("{slave}\n{outage}"));
        assert_eq!(
            ["5.3.3 slave", "5.5.0 slave"].map(|one| answer.contains(one)),
            warnings,
            "{answer}"
        );
    }
}

#[test]
fn messages_in_flight_are_no_result_of_a_plan() {
    let answer = answer(&incident("hot-key"));
    assert!(answer.contains("Measured:") && !answer.contains("With the recommended"), "{answer}");
}

#[test]
fn a_slow_consumer_is_not_called_a_limit_of_the_queues() {
    let answer = answer(&case("slow-consumer"));
    assert!(answer.contains("The mean call took") && !answer.contains("bottleneck"), "{answer}");
}

#[test]
fn an_ordered_group_is_restarted_only_after_the_proxy_has_its_settings() {
    let answer = answer(
        "topic t FIFO 1 queue\ngroup g reads t concurrent\nproducer p\nconsumer c in g grpc push\n\
         at 3s A1 takes 2s\nat 5s p sends A1 A2\nrun until 1m\n",
    );
    assert!(answer.contains("Keep its consumers running for 30 s"), "{answer}");
}

#[test]
fn the_assumptions_of_a_replay_are_only_in_the_report() {
    for (name, assumption) in
        [("overload", "The replay has these queues"), ("slow-database", "The replay assumes")]
    {
        assert!(!answer(&incident(name)).contains(assumption), "{name}");
        assert!(diagnosed(&incident(name)).1.contains(assumption), "{name}");
    }
}

#[test]
fn a_total_is_stated_once() {
    let answer = answer(&incident("tag-added-late"));
    assert_eq!(answer.matches("5 messages").count(), 1, "{answer}");
}

#[test]
fn the_attempts_of_each_delivery_are_explained_once() {
    for name in ["poison-in-a-batch", "poison-without-renewal", "grpc-poison"] {
        let answer = answer(&incident(name));
        assert_eq!(answer.matches("attempts of its own").count(), 1, "{answer}");
    }
}

#[test]
fn a_heartbeat_timeout_without_a_setting_is_called_fixed() {
    let answer = answer(&incident("silent-host").replace("5.5", "4.9"));
    assert!(answer.contains("This timeout is fixed before RocketMQ 5.1.0."), "{answer}");
}

#[test]
fn minutes_do_not_read_as_metres_in_chinese() {
    for name in ["outage-dead-letters", "silent-host", "backoff", "long-call", "stuck-kill"] {
        let answer = answer_in(Locale::Zh, &incident(name));
        let words = Vec::from_iter(answer.split(|c: char| !c.is_ascii_alphanumeric()));
        assert!(words.contains(&"min") && !words.contains(&"m"), "{answer}");
    }
}
