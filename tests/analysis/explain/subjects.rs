//! Resolving the subject of an explanation from its name.

use lockstep_analysis::explain::{
    About, Headline, Reason, ResolveError, Run, resolve_later_subject, resolve_subject,
};
use lockstep_analysis::index::FactIndex;
use lockstep_sim::session::Session;

use crate::analysis::helpers::{ALL_LEAVE, HANGS, POISON, at, played, reason_at, run_to};

#[test]
fn a_suggested_message_group_resolves_by_its_name_alone() {
    let (session, fact_index) = run_to(POISON, 3_100);
    let run = Run::of(&session, &fact_index);
    let resolve = |query| resolve_subject(&run, &[query], None);

    let unknown = ResolveError::Nothing { word: "A9".to_owned(), nearest: Some("A".to_owned()) };
    assert_eq!(resolve("A9"), Err(unknown));
    assert_eq!(resolve("A").unwrap(), resolve("message-group A").unwrap());
}

const TWO_BROKERS: &str = "\
group    billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 5s    add broker b2
at 50s   p1 sends A1
run      until 60s
";

#[test]
fn a_queue_is_named_with_its_broker() {
    let (session, fact_index) = run_to(TWO_BROKERS, 55_000);
    let run = Run::of(&session, &fact_index);
    for words in [&["q0", "on", "b2"][..], &["orders", "q0", "on", "b2"]] {
        let found = resolve_subject(&run, words, None).unwrap();
        assert!(matches!(found[..], [About::Queue { queue, .. }] if queue.broker.index() == 1));
    }
    let lock = resolve_subject(&run, &["lock", "orders", "q0", "on", "b2"], None).unwrap();
    assert!(matches!(lock[..], [About::Lock { queue, .. }] if queue.broker.index() == 1));
    let unknown = resolve_subject(&run, &["q0", "on", "b3"], None);
    assert_eq!(
        unknown,
        Err(ResolveError::Nothing { word: "b3".to_owned(), nearest: Some("b2".to_owned()) })
    );
}

#[test]
fn subject_that_exists_later_reports_its_time() {
    let (mut session, _) = run_to(TWO_BROKERS, 60_000);
    let fact_index = FactIndex::of(session.facts());
    session.seek_time(10_000);
    let at = |session: &mut Session, words: &[&str]| {
        resolve_later_subject(session, &fact_index, words, None)
    };
    let unsent = |word: &str, at_ms| {
        Some(ResolveError::Unsent { word: word.to_owned(), producer: "p1".to_owned(), at_ms })
    };
    assert_eq!(at(&mut session, &["A1"]), unsent("A1", 50_000));
    assert_eq!(at(&mut session, &["A2"]), None);
    session.seek_time(1_000);
    let later = ResolveError::Later { word: "q0 on b2".to_owned(), at_ms: 5_000 };
    assert_eq!(at(&mut session, &["q0", "on", "b2"]), Some(later));
    assert!(session.world().now_ms() <= 1_000);
}

#[test]
fn quoted_multi_word_name_resolves() {
    let (_, quoted) = at(HANGS, 5_000, "lock q0");
    assert!(matches!(quoted.headline, Headline::Lock { .. }));
    let (_, thread) = at(HANGS, 5_000, "thread 1 of c1");
    assert!(matches!(thread.headline, Headline::Thread { .. }));
}

#[test]
fn suggested_name_is_never_the_input_itself() {
    let session = played(ALL_LEAVE);
    let fact_index = FactIndex::of(session.facts());
    let run = Run::of(&session, &fact_index);
    let word = "A".to_owned();
    assert_eq!(
        resolve_subject(&run, &["lock", "A"], None),
        Err(ResolveError::Nothing { word, nearest: None })
    );
    assert!(matches!(reason_at(ALL_LEAVE, 25_000, "A2"), Reason::NoConsumer { .. }));
}
