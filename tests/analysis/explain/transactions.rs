//! Half messages whose commit or rollback is missing, lost or late. The explanation names the
//! obstacle and a fix, and a late commit is not reported as a late send.

use lockstep_analysis::counterfactual::{Change, Counterfactual};
use lockstep_analysis::diagnose::{Cause, Finding};
use lockstep_analysis::explain::{Reason, Undone};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::protocol::command::{Command, TransactionScript};
use lockstep_sim::protocol::fact::{Decision, Fact};
use lockstep_sim::protocol::pop::PopFact;

use crate::analysis::helpers::Repairs as _;
use crate::analysis::helpers::{
    at, commands, find, findings, handled_at, has_cause, now, offered, played, with,
};

/// The commit and every check are lost, although the application would answer.
const CUT: &str = "\
topic orders TRANSACTION 1 queue
series A without message-group
group billing reads orders orderly, handles in 100ms
producer p1
consumer c1 in billing
at 3s p1 sends A1 in a transaction that commits after 2s, checks answered commit
at 4s cut p1 from proxy
at 300s heal p1 and proxy
run until 12m
";

fn undone(reason: Reason) -> Option<Undone> {
    match reason {
        Reason::HalfOpen { undone, .. } | Reason::NeverVisible { undone, .. } => undone,
        _ => None,
    }
}

/// The transaction scripts that the fixes substitute.
fn scripts(offers: &[Counterfactual]) -> Vec<TransactionScript> {
    let all = offers.iter().filter_map(|one| match &one.change {
        Change::Instead(others) => Some(others),
        _ => None,
    });
    let scripts = all.flatten().filter_map(|(_, c)| match c {
        Command::SendTransaction { script, .. } => Some(script.clone()),
        _ => None,
    });
    scripts.collect()
}

#[test]
fn partition_that_loses_commit_and_checks_is_reported_with_a_fix() {
    let inner = CUT
        .replace("p1 from proxy", "proxy from broker")
        .replace("p1 and proxy", "proxy and broker");
    let classic = CUT.replace("producer p1", "producer p1 selects by hash");
    let classic =
        classic.replace("p1 from proxy", "p1 from broker").replace("p1 and proxy", "p1 and broker");
    for text in [CUT, &inner, &classic] {
        for at_ms in [20_000, 50_000, 250_000] {
            let one = at(text, at_ms, "A1");
            let reason = one.1.headline.reason().unwrap();
            assert!(matches!(undone(reason), Some(Undone::Lost { .. })), "{text}{reason:?}");
            assert!(has_cause(&one, |f| matches!(f, Fact::PacketLost { .. })), "{text}");
            assert!(commands(&one).iter().any(|c| matches!(c, Command::Cut { .. })), "{text}");
            let offers = offered(&one);
            assert!(now(&offers, |c| matches!(c, Command::Heal { .. })), "{text}{offers:?}");
            let without = |one: &Counterfactual| matches!(one.change, Change::Without(_));
            assert!(offers.iter().any(without), "{text}{offers:?}");
        }
    }
    // Only the response to a check was lost, and the application makes no earlier decision.
    let asked = CUT.replace("commits after 2s", "stays open").replace("at 300s", "at 40s");
    let one = at(&asked, 35_000, "A1");
    assert!(matches!(one.1.headline.reason().and_then(undone), Some(Undone::Lost { .. })));
    assert!(at(&asked, 20_000, "A1").1.headline.reason().and_then(undone).is_none());
}

#[test]
fn half_message_reports_a_full_disk_or_a_broker_outage() {
    let full = CUT.replace("at 3s p1", "at 59.5s p1");
    let full = full.replace("at 4s cut p1 from proxy", "at 59.8s disk 95% full");
    let full = full.replace("at 300s heal p1 and proxy", "at 300s disk 20% full");
    for at_ms in [90_000, 91_234] {
        let one = at(&full, at_ms, "A1");
        let reason = one.1.headline.reason().unwrap();
        assert!(matches!(undone(reason), Some(Undone::Full { .. })), "{reason:?}");
        assert!(commands(&one).iter().any(|c| matches!(c, Command::SetDisk { .. })));
        assert!(now(&offered(&one), |c| matches!(c, Command::SetDisk { used_percent: 50, .. })));
    }
    let down = CUT.replace("at 4s cut p1 from proxy", "at 4s broker crashes");
    let down = down.replace("at 300s heal p1 and proxy", "at 100s broker starts");
    let one = at(&down, 50_000, "A1");
    assert!(matches!(one.1.headline.reason(), Some(Reason::BrokerDown { .. })));
    assert!(commands(&one).iter().any(|c| matches!(c, Command::StopBroker { .. })));
    assert!(now(&offered(&one), |c| matches!(c, Command::StartBroker { .. })));
    // The broker is up again; the commit was lost during the outage.
    let one = at(&down, 100_500, "A1");
    let reason = one.1.headline.reason().unwrap();
    assert!(matches!(undone(reason), Some(Undone::Lost { .. })), "{reason:?}");
    assert!(commands(&one).iter().any(|c| matches!(c, Command::StopBroker { .. })));
}

#[test]
fn undecided_transaction_suggests_a_commit_or_a_check_response() {
    let open = CUT.replace("commits after 2s, checks answered commit", "stays open");
    let open: String =
        open.lines().filter(|l| !l.contains("proxy")).flat_map(|l| [l, "\n"]).collect();
    for (at_ms, given_up) in [(100_000, false), (700_000, true)] {
        let one = at(&open, at_ms, "A1");
        let reason = one.1.headline.reason().unwrap();
        let reported = match reason {
            Reason::HalfOpen { .. } => !given_up,
            Reason::NeverVisible { given_up: reported, .. } => given_up == reported,
            _ => false,
        };
        assert!(reported && undone(reason).is_none(), "{reason:?}");
        let scripts = scripts(&offered(&one));
        assert!(scripts.iter().any(|s| s.decision == Decision::Commit), "{scripts:?}");
        assert!(scripts.iter().any(|s| s.checks == [Decision::Commit]), "{scripts:?}");
    }
    // A rollback is the application's own decision.
    let back = open.replace("stays open", "rolls back");
    let one = at(&back, 100_000, "A1");
    assert!(matches!(one.1.headline.reason(), Some(Reason::NeverVisible { given_up: false, .. })));
    assert!(one.1.counterfactuals.is_empty());
}

#[test]
fn blocked_half_message_is_diagnosed() {
    let lasts = CUT.replace("at 300s heal p1 and proxy\n", "").replace("12m", "200s");
    let down = lasts.replace("cut p1 from proxy", "broker crashes");
    for text in [&lasts, &down] {
        let one = find(text, |f| matches!(f.cause, Cause::Stands { .. }));
        let Cause::Stands { reason, waited_ms, .. } = one.cause else { panic!("{one:?}") };
        assert!(undone(reason).is_some() || matches!(reason, Reason::BrokerDown { .. }));
        assert_eq!(waited_ms, 197_000, "{text}");
        assert!(!one.repairs().is_empty(), "{text}");
    }
    let open = lasts.replace("commits after 2s, checks answered commit", "stays open");
    assert_eq!(findings(&open), [], "nobody decided, and the broker goes on to ask");
}

/// A1's half message is stored in time, but its commit arrives after A2.
const LATE: &str = "\
topic orders MIXED 1 queue
series A message-group order-1
group billing reads orders orderly, handles in 100ms
producer p1 selects by hash, 2 threads
consumer c1 in billing
at 3s p1 sends A1 in a transaction that commits after 2s
at 4s p1 sends A2 on thread 2
run until 90s
";

fn late(finding: &Finding) -> bool {
    matches!(finding.cause, Cause::CommittedLate { .. })
}

#[test]
fn late_commit_is_not_reported_as_a_late_send() {
    let both = LATE.replace("sends A2", "sends A2 in a transaction that commits");
    let asked = LATE.replace("commits after 2s", "stays open, checks answered unknown commit");
    let lost = LATE.replace("commits after 2s", "commits, checks answered commit");
    let lost = lost.replace("at 3s", "at 2s lose next 1 end-transaction from p1\nat 3s");
    for text in [LATE, &both, &asked, &lost] {
        let all = findings(text);
        let sent = |f: &Finding| matches!(f.cause, Cause::SentLate { .. });
        assert!(!all.iter().any(sent), "{text}{all:?}");
        let one = find(text, late);
        let [change] = &one.repairs()[..] else { panic!("{text}{:?}", one.repairs()) };
        let after = with(text, change);
        let breaches = after.watch().breaches(Guarantee::OrderStored, None);
        assert_eq!(breaches.count(), 0, "{text}{change:?}");
    }
    // A message sent after A2 is a late send.
    let sent = LATE.replace("at 3s", "at 5s").replace("after 2s", "after 1s");
    assert!(!findings(&sent).iter().any(late), "{:?}", findings(&sent));
    // A message committed in time is not late.
    let early = LATE.replace("after 2s", "after 500ms");
    assert_eq!(findings(&early), []);
}

const TRANSACTION: &str = "\
topic orders TRANSACTION 1 queue
series A without message-group
group billing reads orders orderly, handles in 100ms
producer p1
consumer c1 in billing
at 3s p1 sends A1 in a transaction that commits after 2s
run until 12m
";

fn undone_with_fixes(text: &str) -> (Option<Undone>, Vec<Change>) {
    let one = find(text, |f| matches!(f.cause, Cause::Undecided { .. }));
    let Cause::Undecided { undone, .. } = one.cause else { panic!("{one:?}") };
    (undone, one.repairs())
}

#[test]
fn lost_decision_reports_what_lost_it() {
    let other = "at 100s cut c1 from broker\nat 101s heal c1 and broker\nrun until";
    let cut = |pair: (&str, &str)| {
        let (a, b) = pair;
        let text = format!("at 4s cut {a} from {b}\nat 6s heal {a} and {b}\nat 3s p1");
        TRANSACTION.replace("at 3s p1", &text).replace("run until", other)
    };
    let classic = cut(("p1", "broker")).replace("producer p1", "producer p1 selects by hash");
    for text in [cut(("p1", "proxy")), cut(("proxy", "broker")), classic] {
        let (why, repair) = undone_with_fixes(&text);
        assert!(matches!(why, Some(Undone::Lost { .. })), "{text}{why:?}");
        let [change] = &repair[..] else { panic!("{repair:?}") };
        assert!(format!("{change:?}").contains("checks: [Commit]"), "{change:?}");
        assert!(handled_at(&with(&text, change), "A1").is_some(), "{text}");
        for at_ms in [100_000, 700_000] {
            let one = at(&text, at_ms, "A1");
            assert!(has_cause(&one, |f| matches!(f, Fact::PacketLost { .. })), "{text}");
            let cuts = |c: &lockstep_sim::protocol::command::Command| matches!(c, lockstep_sim::protocol::command::Command::Cut { a, .. } if a != "c1");
            assert!(commands(&one).iter().any(cuts), "{text}{:?}", commands(&one));
        }
    }
}

#[test]
fn decision_unknown_to_the_proxy_is_late_and_fixed_by_an_earlier_one() {
    let text = TRANSACTION.replace("after 2s", "after 5m");
    let (why, repair) = undone_with_fixes(&text);
    assert!(matches!(why, Some(Undone::Forgotten { .. })), "{why:?}");
    let [change @ Change::Instead(others)] = &repair[..] else { panic!("{repair:?}") };
    let session = played(&text);
    for (index, command) in others {
        assert_ne!(session.journal()[*index as usize].1, *command, "the very line");
    }
    assert!(handled_at(&with(&text, change), "A1").is_some());
    for at_ms in [400_000, 700_000] {
        let one = at(&text, at_ms, "A1");
        let unknown = |f: &Fact| matches!(f, Fact::Pop(PopFact::TransactionUnknown { .. }));
        assert!(has_cause(&one, unknown), "{at_ms}");
    }
}

#[test]
fn decision_lost_on_a_full_disk_reports_the_disk() {
    let text = TRANSACTION
        .replace("at 3s p1", "at 59.8s disk 92% full\nat 62s disk 20% full\nat 59.5s p1");
    let (why, repair) = undone_with_fixes(&text);
    assert!(matches!(why, Some(Undone::NotWritten { .. })), "{why:?}");
    let [change] = &repair[..] else { panic!("{repair:?}") };
    assert!(handled_at(&with(&text, change), "A1").is_some());
}

#[test]
fn missing_decision_is_reported_as_undecided() {
    let text = TRANSACTION.replace("commits after 2s", "stays open");
    let (why, repair) = undone_with_fixes(&text);
    assert_eq!(why, None);
    let [change] = &repair[..] else { panic!("{repair:?}") };
    assert!(handled_at(&with(&text, change), "A1").is_some());
    let one = at(&text, 700_000, "A1").1;
    assert_eq!(one.headline.reason(), Some(Reason::NeverVisible { given_up: true, undone: None }));
}

#[test]
fn half_message_lost_in_a_power_failure_is_diagnosed() {
    let text = "\
topic orders 2 queues
series A message-group order-1001
producer p1 selects by hash
group billing reads orders orderly, from first
consumer c1 in billing
at 3s p1 sends A1 in a transaction that commits after 50s
at 5s broker loses power
at 20s broker starts
run until 150s
";
    let one = find(text, |f| matches!(f.cause, Cause::HalfLost { messages: 1, .. }));
    let [repair] = &one.repairs()[..] else { panic!("{one:?}") };
    assert!(handled_at(&with(text, repair), "A1").is_some());
    let early = text.replace("after 50s", "after 500ms");
    assert!(!findings(&early).iter().any(|f| matches!(f.cause, Cause::HalfLost { .. })));
}
