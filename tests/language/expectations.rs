//! Tests of expectation results and their descriptions against simulated runs.

use lockstep_i18n::Locale;
use lockstep_i18n::expectations::happened;
use lockstep_sim::session::Session;

use super::*;

/// A2 fails twice, at 3 s and 4 s, and is handled at 5 s; B1 is in the other queue.
const RUN: &str = "\
topic orders FIFO 2 queues
series A message-group order-1002
series B message-group order-1003
group billing reads orders orderly
group audit reads orders orderly
producer p1 selects by hash
consumer c1 in billing
at 2s A2 fails twice, in billing
at 3s p1 sends A1 A2 A3 B1
run until 12s
";

fn state_at(now_ms: i64, ended: bool, condition: &str) -> (State, String) {
    let text = format!("{RUN}expect {condition}\n");
    let program = load(&text).unwrap_or_else(|problems| panic!("{condition}: {problems:#?}"));
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(now_ms);
    let evidence = Evidence::of(&session, now_ms, ended);
    let verdicts = check(&program, &evidence);
    assert_eq!(verdicts.len(), 1, "{verdicts:#?}");
    (verdicts[0].finding.state, happened(&verdicts[0], &evidence, Locale::En))
}

#[test]
fn conditions_are_decided_at_the_end_of_the_run() {
    for (condition, holds) in [
        ("A2 handled at 5s", true),
        ("A2 handled before 5s", false),
        ("A2 handled before 5.001s", true),
        ("A2 handled after 5s", false),
        ("A2 handled after 4.999s", true),
        ("A2 delivered 3 times", true),
        ("A2 delivered 2 to 4 times", true),
        ("A2 delivered at least 4 times", false),
        ("A2 delivered at most 3 times", true),
        ("A2 delivered twice before 5s", true),
        ("A2 delivered once after 4s", true),
        ("A2 delivered on attempt 3 at 5s", true),
        ("A2 failed on attempt 2", true),
        ("A2 failed on attempt 3", false),
        ("A2 not dead-lettered", true),
        ("A1 A2 not delivered", false),
        ("A1 A3 not failed", true),
        ("A2 delivered between 4.5s and 6s", true),
        ("A1 B1 A3 handled in this order", true),
        ("A3 A1 handled in this order", false),
        ("A2 A2 A2 delivered in this order", true),
        ("A2 A2 A2 A2 delivered in this order", false),
        ("delivered exactly A1 A2 A2 A2 A3 in q0", true),
        ("delivered exactly A1 A2 A2 A2 in q0", false),
        ("delivered exactly A1 A2 A2 in q0 before 5s", true),
        ("every message handled", false),
        ("every message handled in billing", true),
        ("every message handled in billing before 5.1s", true),
        ("every message handled in billing before 5s", false),
        ("no message dead-lettered", true),
        ("no message failed", false),
        ("4 messages handled", true),
        ("2 messages handled before 5s", true),
        ("3 messages handled", false),
        ("at least 2 messages handled", true),
        ("A3 handled after A2 handled", true),
        ("A3 handled before A2 handled", false),
        ("A1 handled before B1 dead-lettered", true),
        ("A1 handled by c1 in billing in q0 at offset 0", true),
        ("A1 handled in audit", false),
        ("A2 stored in q0 at offset 1", true),
        ("q0 locked by c1 at 1s", true),
        ("q0 locked once", true),
        ("q0 suspended twice", true),
        ("q1 not suspended", true),
        ("q0 owned by c1 at 12s", true),
        ("q0 owned by nobody at 0.5s in billing", true),
        ("q0 owned by nobody at 12s in audit", true),
        ("max-offset of q0 is 3", true),
        ("offset of q0 is 3 at 10s in billing", true),
        ("lag of q0 is 3 in audit", true),
        ("lag of q0 is 0 at 9s in billing", false),
        ("c1 joined at 0", true),
        ("c1 not left", true),
        ("order kept", true),
        ("order kept in A, B in billing", true),
        ("order broken in A", false),
        ("one owner per queue", true),
        ("statement at 3s refused", false),
        ("A1 handled and A2 dead-lettered", false),
        ("A2 dead-lettered or A1 handled", true),
        ("not A2 dead-lettered and not order broken", true),
    ] {
        let (state, description) = state_at(12_000, true, condition);
        let want = if holds { State::Holds } else { State::Fails };
        assert_eq!(state, want, "{condition}: {description}");
        assert!(!description.is_empty(), "{condition}");
    }
}

#[test]
fn undecided_conditions_stay_open() {
    for (condition, state) in [
        ("A2 handled at 5s", State::Open),
        ("A2 handled before 4s", State::Fails),
        ("A2 handled", State::Open),
        ("A1 handled", State::Holds),
        ("A1 handled once", State::Open),
        ("A2 delivered at least 2 times", State::Holds),
        ("A2 delivered once", State::Fails),
        ("A2 not dead-lettered", State::Open),
        ("order kept", State::Open),
        ("every message handled", State::Open),
        ("no message failed", State::Fails),
        ("A1 B1 A3 handled in this order", State::Open),
        ("delivered exactly A1 A2 A2 A2 A3 in q0", State::Open),
        ("delivered exactly A1 A3 in q0", State::Fails),
        ("q0 owned by c1 at 9s", State::Open),
        ("q0 owned by c1 at 2s", State::Holds),
        ("lag of q0 is 0 in billing", State::Open),
    ] {
        let (found, description) = state_at(4_500, false, condition);
        assert_eq!(found, state, "{condition}: {description}");
    }
}

#[test]
fn failures_describe_the_observed_outcome() {
    let description = |condition: &str| state_at(12_000, true, condition).1;
    assert_eq!(description("A2 handled before 4s"), "00:05.000 c1 finished processing A2.");
    assert_eq!(
        description("A2 dead-lettered"),
        "The event never occurred. Last related events: \
         00:05.000 c1 starts processing A2 from q0 again (attempt 3). \
         00:05.000 c1 finished processing A2. 00:05.000 c1 successfully acknowledged A2 from q0."
    );
    // A compound condition is described by its deciding term.
    for joined in [
        "A1 handled and A2 dead-lettered",
        "A1 handled and A2 dead-lettered and A3 failed",
        "A3 failed or A2 dead-lettered",
        "not A1 dead-lettered and A2 dead-lettered",
    ] {
        assert_eq!(description(joined), description("A2 dead-lettered"), "{joined}");
    }
    assert_eq!(
        description("A2 dead-lettered and A1 handled before 1s"),
        description("A2 dead-lettered")
    );
    assert_eq!(description("A2 handled and not A1 handled"), description("A1 not handled"));
    assert_eq!(
        description("A2 handled and max-offset of q1 is 0"),
        description("max-offset of q1 is 0")
    );
    assert!(
        description("A2 delivered 4 times")
            .starts_with("The event occurred 3 times. 00:03.000 c1 starts processing A2")
    );
    assert!(
        description("q0 owned by nobody at 5s in billing").starts_with("The queue was owned by c1")
    );
    assert_eq!(
        description("max-offset of q1 is 0"),
        "The actual value was 1. 00:03.000 B1 was stored in q1 at offset 0."
    );
    assert!(
        description("delivered exactly A1 A2 A3 in q0")
            .starts_with("The actual order was A1 A2 A2 A2 A3. 00:04.000 c1 starts processing A2")
    );
    assert_eq!(description("order broken"), "No ordering violation occurred.");
    assert_eq!(
        description("3 messages handled"),
        "4 messages matched the condition. 00:05.000 c1 finished processing A3."
    );
}

#[test]
fn a_refused_statement_fails_unless_it_is_expected() {
    let text = "topic t\ngroup g reads t orderly\nconsumer c1 in g\nat 5s c1 resumes\n";
    let program = load(text).expect("fine");
    let session = play(&program);
    let evidence = Evidence::of(&session, program.until_ms, true);
    let verdicts = check(&program, &evidence);
    assert_eq!(verdicts.len(), 1);
    assert_eq!(verdicts[0].line, 4);
    assert_eq!(
        happened(&verdicts[0], &evidence, Locale::En),
        "c1 is not hung; only a hung consumer can be resumed"
    );
    let program = load(&format!("{text}expect statement at 5s refused\n")).expect("fine");
    let session = play(&program);
    let verdicts = check(&program, &Evidence::of(&session, program.until_ms, true));
    assert!(verdicts.iter().all(|v| v.finding.state == State::Holds), "{verdicts:?}");
}

#[test]
fn goals_are_evaluated_at_the_current_time() {
    let text = format!("{RUN}goal Get A3 handled.  when A3 handled and A2 not dead-lettered\n");
    let program = load(&text).expect("fine");
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(4_500);
    assert!(!achieved(&program.goals[0], &Evidence::of(&session, 4_500, false)));
    session.run_until(5_500);
    assert!(achieved(&program.goals[0], &Evidence::of(&session, 5_500, false)));
}

#[test]
fn a_restarted_consumer_has_the_same_name() {
    let text = "topic t 1 queue\ngroup g reads t orderly\nconsumer c1 in g\nat 5s c1 stops\nat 6s c1 starts\n\
        expect c1 joined twice\nexpect q0 locked by c1 twice\n";
    let program = load(text).expect("fine");
    let session = play(&program);
    let verdicts = check(&program, &Evidence::of(&session, program.until_ms, true));
    assert!(verdicts.iter().all(|v| v.finding.state == State::Holds), "{verdicts:?}");
}

#[test]
fn series_determines_whether_a_message_has_a_message_group() {
    let run = "topic t 2 queues\nseries A message-group order-1\nseries P without message-group\n\
        group g reads t orderly\nproducer p1\nconsumer c1 in g\nat 3s p1 sends A1 P1\nat 9s p1 sends P2\n";
    let state = |condition: &str, now_ms: i64| {
        let program = load(&format!("{run}expect {condition}\n")).expect("fine");
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        session.run_until(now_ms);
        let evidence = Evidence::of(&session, now_ms, now_ms >= program.until_ms);
        let verdict = check(&program, &evidence).remove(0);
        (verdict.finding.state, happened(&verdict, &evidence, Locale::En))
    };
    for (condition, now_ms, wanted) in [
        ("A1 with message-group", 4_000, State::Holds),
        ("P1 with message-group", 4_000, State::Fails),
        ("A1 P1 with message-group", 4_000, State::Fails),
        ("P1 without message-group", 4_000, State::Holds),
        ("A1 without message-group", 4_000, State::Fails),
        // Not sent yet.
        ("P1 P2 without message-group", 4_000, State::Open),
        ("P1 P2 without message-group", 10_000, State::Holds),
        ("not P1 with message-group", 4_000, State::Holds),
    ] {
        assert_eq!(state(condition, now_ms).0, wanted, "{condition} at {now_ms}");
    }
    let description = state("P1 with message-group", 4_000).1;
    assert!(description.starts_with("The message has no message group"), "{description}");
    // A goal may refer to a message that is never sent.
    let program = load(&format!("{run}goal g  when B1 without message-group\n")).expect("fine");
    let session = play(&program);
    assert!(!achieved(&program.goals[0], &Evidence::of(&session, program.until_ms, true)));
}
