//! Message lifecycle in the store: retention and transactions.

use std::collections::BTreeMap;

use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::{
    Command, MessageSpec, Selector, SendMode, TransactionScript,
};
use lockstep_sim::protocol::fact::{Decision, Fact, StoredKind};

use crate::suite::Form;
use crate::suite::drivers::offset::store;
use crate::suite::support::answer::{Answer, Outcome};
use crate::suite::support::case::{Case, Trouble};
use crate::suite::support::fixture::{Fixture, TOPIC};
use crate::suite::support::version::release_of;

/// Forms that need the whole store; they are tried first.
pub(crate) const FORMS: &[Form] = &[
    Form {
        fits: |c| c.says("cleaner"),
        run: |c| {
            store::FORMS
                .iter()
                .find(|f| (f.fits)(c))
                .map_or_else(|| Trouble::unsupported("cleaner"), |form| (form.run)(c))
        },
    },
    Form { fits: |c| c.has("half") && (c.has("commit") || c.has("rollback")), run: transactions },
    Form { fits: |c| c.has("half") || c.has("half_at"), run: unanswered },
];

/// `m2 at 20`: a name and an instant.
fn named_instant(text: &str) -> Result<(String, Ms), Trouble> {
    let parsed =
        text.split_once(" at ").and_then(|(name, at)| Some((name, at.trim().parse().ok()?)));
    let Some((name, at_ms)) = parsed else { return Trouble::unsupported(format!("`{text}`")) };
    Ok((name.trim().to_owned(), at_ms))
}

fn instants(case: &Case, key: &str) -> Result<BTreeMap<String, Ms>, Trouble> {
    if !case.has(key) {
        return Ok(BTreeMap::new());
    }
    case.texts(key)?.into_iter().map(named_instant).collect()
}

/// Number of producer threads. A local transaction occupies its thread, and cases run several at
/// once.
const SENDERS: u8 = 8;

fn producer(fixture: &mut Fixture) {
    let create = Command::CreateProducer {
        name: "tx".to_owned(),
        topic: Some(TOPIC.to_owned()),
        selector: Selector::Queue(0),
        mode: SendMode::Async,
        threads: SENDERS,
    };
    fixture.at(-1_000, create);
}

fn send(fixture: &mut Fixture, at_ms: Ms, number: u32, script: TransactionScript) {
    let message = MessageSpec::new("m", number);
    let (producer, topic, thread) = ("tx".to_owned(), None, number as u8 % SENDERS);
    fixture.at(at_ms, Command::SendTransaction { producer, topic, thread, message, script });
}

/// Final queue contents after half messages are committed or rolled back.
fn transactions(case: &Case) -> Outcome {
    case.only_if("same_queue", true)?;
    let halves = instants(case, "half")?;
    let (commits, rollbacks) = (instants(case, "commit")?, instants(case, "rollback")?);
    let mut fixture = Fixture::new(release_of(case)?, 1);
    producer(&mut fixture);
    let names: Vec<&String> = halves.keys().collect();
    for (number, name) in (0..).zip(&names) {
        let half_ms = halves[*name];
        let ends =
            [(commits.get(*name), Decision::Commit), (rollbacks.get(*name), Decision::Rollback)];
        let (end_ms, decision) = ends
            .into_iter()
            .find_map(|(at, decision)| at.map(|at| (*at, decision)))
            .unwrap_or((half_ms, Decision::Unknown));
        let (after_ms, checks) = (end_ms - half_ms, Vec::new());
        send(&mut fixture, half_ms, number, TransactionScript { after_ms, decision, checks });
    }
    let mut run = fixture.run();
    run.until(60_000)?;
    let queue = run.queue(0);
    let stored: Vec<&str> = run
        .facts
        .iter()
        .filter_map(|(_, fact)| match fact {
            Fact::MessageStored { msg, queue: q, kind: StoredKind::Committed, .. }
                if *q == queue =>
            {
                let number = run.world.shared.message(*msg).number as usize;
                names.get(number).map(|name| name.as_str())
            }
            _ => None,
        })
        .collect();
    Ok(Answer::new().with("queue", stored))
}

/// An undecided half message: when the broker checks it and when it discards it.
fn unanswered(case: &Case) -> Outcome {
    let half_ms = if case.has("half_at") {
        case.int("half_at")?
    } else {
        instants(case, "half")?.values().next().copied().unwrap_or(0)
    };
    for key in ["answered", "ended"] {
        case.only_if(key, false)?;
    }
    let mut fixture = Fixture::new(release_of(case)?, 1);
    let model = fixture.model().clone();
    for (key, value) in [
        ("check_interval", model.transaction_check_interval_ms),
        ("timeout", model.transaction_time_out_ms),
        ("max_checks", model.transaction_check_max),
    ] {
        case.must_be(key, value)?;
    }
    producer(&mut fixture);
    let (after_ms, decision, checks) = (0, Decision::Unknown, Vec::new());
    send(&mut fixture, half_ms, 0, TransactionScript { after_ms, decision, checks });
    let mut run = fixture.run();
    run.until(half_ms + 1_000_000)?;
    let checks = run.all(|fact| matches!(fact, Fact::TransactionChecked { .. }));
    let aside = run.first(half_ms, |fact| matches!(fact, Fact::TransactionGivenUp { .. }));
    let mut answer = Answer::new()
        .with("checks", checks.len())
        .with("check_count", checks.len())
        .with("first_check_ms", checks.first().copied())
        .with("set_aside_ms", aside);
    for key in ["checks_ms", "check_ms"] {
        let wanted = case.asked_len(key).unwrap_or(checks.len());
        answer.set(key, checks.iter().copied().take(wanted).collect::<Vec<_>>());
    }
    Ok(answer)
}
