//! Messages rejected for their type or key, and the fixes for them.

use lockstep_analysis::counterfactual::{Change, Counterfactual};
use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_sim::base::listener::Outcome;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::rules::message_type::TopicType;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    at, commands, find, findings, handled_at, left_out, now, offered, played, with,
};

const TYPES: &str = "\
topic orders NORMAL 1 queue
series A without message-group
group billing reads orders orderly, handles in 100ms
producer p1
consumer c1 in billing
at 3s p1 sends A1
at 4s p1 sends A2 in a transaction that commits after 1s
run until 60s
";

fn kinds(change: &Change) -> Vec<TopicType> {
    let Change::Instead(others) = change else { panic!("{change:?}") };
    let kind = |c: &Command| match c {
        Command::CreateTopic { kind, .. } => Some(*kind),
        _ => None,
    };
    others.iter().filter_map(|(_, c)| kind(c)).collect()
}

#[test]
fn two_message_types_are_fixed_only_by_a_mixed_topic() {
    let mismatch = |f: &Finding| matches!(f.cause, Cause::TypeMismatch { .. });
    for text in [TYPES.to_owned(), TYPES.replace("NORMAL", "TRANSACTION")] {
        let one = find(&text, mismatch);
        let [change] = &one.repairs()[..] else { panic!("{:?}", one.repairs()) };
        assert_eq!(kinds(change), [TopicType::Mixed]);
        let after = with(&text, change);
        assert!(handled_at(&after, "A1").is_some() && handled_at(&after, "A2").is_some());
        let old = format!("model 5.1.0\n{text}");
        assert_eq!(find(&old, mismatch).repairs(), [], "there is no MIXED before 5.1.4");
        // If a topic of that type exists, the fix sends there.
        let kind = if text == TYPES { "TRANSACTION" } else { "NORMAL" };
        let own = old.replace("series A", &format!("topic others {kind} 1 queue\nseries A"));
        let own = own.replace("producer p1", "producer p1 to orders");
        let one = find(&own, mismatch);
        let [change] = &one.repairs()[..] else { panic!("{own}{:?}", one.repairs()) };
        let Change::Instead(sends) = change else { panic!("{change:?}") };
        let to = |c: &Command| match c {
            Command::Send { topic, .. } | Command::SendTransaction { topic, .. } => {
                topic.as_deref() == Some("others")
            }
            _ => false,
        };
        assert!(sends.iter().all(|(_, c)| to(c)), "{sends:?}");
    }
    // With a single message type, the topic takes that type.
    let one_type = TYPES.replace("at 3s p1 sends A1\n", "");
    let [change] = &find(&one_type, mismatch).repairs()[..] else { panic!("no repair") };
    assert_eq!(kinds(change), [TopicType::Transaction]);
    let offers = offered(&at(TYPES, 30_000, "A2"));
    let all: Vec<TopicType> = offers.iter().flat_map(|one| kinds(&one.change)).collect();
    assert_eq!(all, [TopicType::Mixed]);
}

/// c1 fails every message whose key is not its own.
const KEYED: &str = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 1s c1 handles only key k1 others fail
at 3s p1 sends A1 A2, key k2
run until 60s
";

#[test]
fn key_mismatch_reports_the_key_rule_and_is_fixed_by_it() {
    let is_rule = |c: &Command| matches!(c, Command::OwnKey { .. });
    for label in ["A1", "A2"] {
        let one = at(KEYED, 20_500, label);
        assert!(commands(&one).iter().any(is_rule), "{:?}", commands(&one));
        let offers = offered(&one);
        assert!(now(&offers, is_rule), "{offers:?}");
        let without = |one: &Counterfactual| matches!(one.change, Change::Without(_));
        assert!(offers.iter().any(without), "{offers:?}");
        assert!(!now(&offers, |c| matches!(c, Command::Handle(_))), "{offers:?}");
    }
    let given_up = KEYED.replace("100ms", "100ms, max-reconsume-times 2");
    for text in [KEYED, &given_up] {
        let one = find(text, |f| matches!(f.cause, Cause::Poison { .. } | Cause::GivenUp { .. }));
        let session = played(text);
        let check = &one.repairs().pop().unwrap();
        assert!(left_out(&session, check).iter().all(is_rule), "{one:?}");
        let healed = with(text, check);
        let failed = healed
            .facts()
            .iter()
            .any(|r| matches!(r.fact, Fact::HandlingEnded { outcome: Outcome::Later, .. }));
        assert!(!failed);
        let shown = one.evidence.iter().any(|i| match session.facts()[*i as usize].fact {
            Fact::CommandApplied { index } => is_rule(&session.journal()[index as usize].1),
            _ => false,
        });
        assert!(shown, "{one:?}");
    }
    // It handles messages with its own key.
    let own = KEYED.replace("key k2", "key k1");
    assert!(!findings(&own).iter().any(|f| matches!(f.cause, Cause::Poison { .. })));
}

#[test]
fn refusals_are_counted_per_reason() {
    let text = "\
series A message-group order-1
group billing reads orders orderly, handles in 100ms
consumer c1 in billing
at 2s c1 resumes
at 3s c1 resumes
at 4s broker starts
at 5s c1 starts
run until 20s
";
    let counted = findings(text).into_iter().filter_map(|f| match f.cause {
        Cause::CommandsRefused { commands, .. } => Some(commands),
        _ => None,
    });
    assert_eq!(counted.collect::<Vec<_>>(), [2, 1, 1]);
}
