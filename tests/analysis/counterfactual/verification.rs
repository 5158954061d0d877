//! Every fix that an explanation suggests has its claimed effect, to the millisecond. For each kind
//! of reason in every scenario, the fix is replayed independently of the analysis code.

use std::collections::{BTreeMap, HashSet};

use lockstep_analysis::counterfactual::{Attempt, Change, Counterfactual, Effect, verified_fixes};
use lockstep_analysis::explain::{About, Run, reason, waiting, why};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::Program;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::fact::{Fact, FactRecord};
use lockstep_sim::protocol::pop::{GrpcKind, PopFact, SimpleMode};
use lockstep_sim::session::Session;
use lockstep_view::log::is_decision;

use crate::analysis::helpers::{Scenario, applied, line_errors, map_sample};
use crate::support::sample::{is_whole, share};

/// Kinds of reason that must have a working fix in at least one scenario.
const MOVABLE: &[&str] = &[
    "AtProducer",
    "BackOff",
    "Behind",
    "BehindInvisible",
    "BrokerDown",
    "CacheFull",
    "CutOff",
    "Handled",
    "Hangs",
    "Held",
    "Invisible",
    "LockHeld",
    "NoConsumer",
    "NoThread",
    "NotAsked",
    "NotReadable",
    "Passed",
    "Rebalancing",
    "Scheduled",
    "SendFailed",
    "Suspended",
    "Travels",
];

/// Whether an acknowledged message was rescheduled since its last call and will be redelivered.
fn is_rescheduled(session: &Session, acknowledged: &FactRecord) -> bool {
    let Fact::MessageAcknowledged { msg, .. } = acknowledged.fact else { return false };
    let before = session.recorded_facts().iter().take_while(|r| *r != acknowledged);
    let mut aside = false;
    for record in before {
        match record.fact {
            Fact::HandlingEnded { msg: of, .. } if of == msg => aside = false,
            Fact::MessageScheduled { msg: of, .. } if of == msg => aside = true,
            _ => {}
        }
    }
    aside
}

/// Times at which the effect occurs in `facts`.
fn shows(session: &Session, facts: &[FactRecord], effect: &Effect, original: &Session) -> Vec<Ms> {
    let label = |msg| original.world().shared.label(msg);
    let name = |group| original.world().shared.group(group).name.clone();
    let world = session.world();
    let group_of = |client: lockstep_sim::base::ids::ClientId| {
        world.shared.group(world.clients[client.index()].group()).name.clone()
    };
    let is = |wanted, msg| world.shared.label(msg) == label(wanted);
    // For a manually driven consumer, receiving counts as handling.
    let by_hand = |client: lockstep_sim::base::ids::ClientId| {
        let client = world.clients[client.index()].grpc();
        client.is_some_and(|c| c.kind == GrpcKind::Simple(SimpleMode::Scripted))
    };
    let found = facts.iter().filter(|record| match (*effect, record.fact) {
        (Effect::Handled { msg, group }, Fact::HandlingStarted { client, msg: of, .. }) => {
            is(msg, of) && group_of(client) == name(group)
        }
        (Effect::Handled { msg, group }, Fact::Pop(PopFact::Received { client, msg: of, .. })) => {
            is(msg, of) && group_of(client) == name(group) && by_hand(client)
        }
        (Effect::Finished { msg, group }, Fact::MessageAcknowledged { client, msg: of, .. }) => {
            is(msg, of) && group_of(client) == name(group) && !is_rescheduled(session, record)
        }
        (Effect::Finished { msg, group }, Fact::DeadLettered { group: g, msg: of, .. }) => {
            is(msg, of) && world.shared.group(g).name == name(group)
        }
        (Effect::SentBack { msg, group }, Fact::SentBack { client, msg: of, .. }) => {
            is(msg, of) && group_of(client) == name(group)
        }
        (Effect::Stored { msg }, Fact::MessageStored { msg: of, queue, .. }) => {
            is(msg, of) && world.shared.message(of).topic == queue.topic
        }
        (Effect::Applied { index }, Fact::CommandApplied { index: of }) => index == of,
        _ => false,
    });
    found.map(|record| record.at_ms).collect()
}

/// Applies a change as a user would and returns when the effect occurs. An immediate change is
/// appended as a scenario line.
fn replay_with(program: &Program, at_event: u32, one: &Counterfactual, until_ms: Ms) -> Option<Ms> {
    let original = {
        let mut session = Session::new(program.seed, program.model.clone(), program.journal());
        session.seek_event(at_event);
        session
    };
    let (mut journal, model) = applied(&one.change, program);
    if let Change::Now(commands) = &one.change {
        let line_ms = original.world().line_ms();
        journal.extend(commands.iter().map(|command| (line_ms, command.clone())));
        let mut session = Session::new(program.seed, model, journal);
        session.seek_event(at_event);
        let before = session.facts().len();
        session.run_until(until_ms);
        let facts = session.recorded_facts()[before..].to_vec();
        return shows(&session, &facts, &one.effect, &original).first().copied();
    }
    let mut session = Session::new(program.seed, model, journal);
    session.run_until(until_ms);
    // Past occurrences do not count: the effect has to occur once more.
    let past = shows(&original, original.facts(), &one.effect, &original).len();
    shows(&session, session.facts(), &one.effect, &original).get(past).copied()
}

/// Time of the next occurrence of the effect in the unchanged run.
fn baseline(program: &Program, at_event: u32, one: &Counterfactual, until_ms: Ms) -> Option<Ms> {
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.seek_event(at_event);
    let from = session.facts().len();
    session.run_until(until_ms);
    shows(&session, &session.facts()[from..], &one.effect, &session).first().copied()
}

/// Replays one fix and compares the result with the explanation's prediction.
fn tried(
    name: &str,
    program: &Program,
    at_event: u32,
    (one, reported): &(Counterfactual, Attempt),
) -> Option<String> {
    let until_ms = reported.with_ms.into_iter().chain(reported.without_ms).max()?;
    let with_ms = replay_with(program, at_event, one, until_ms);
    let without_ms = baseline(program, at_event, one, until_ms);
    let works = match (with_ms, without_ms) {
        (Some(with_ms), Some(without_ms)) => with_ms < without_ms,
        (with_ms, None) => with_ms.is_some(),
        _ => false,
    };
    let same = with_ms == reported.with_ms
        && (without_ms == reported.without_ms || reported.without_ms.is_none());
    (!works || !same).then(|| {
        format!(
            "{name}, event {at_event}: {one:?}: told {reported:?}, got {with_ms:?}, {without_ms:?}"
        )
    })
}

/// For each kind of reason: the number of candidate fixes and of verified fixes.
type Offered = BTreeMap<String, (u32, u32)>;

/// Tries the fixes for each kind of reason at its first occurrence in a scenario.
fn all_of(Scenario { name, program, .. }: &Scenario) -> (Offered, Vec<String>) {
    let (mut offered, mut faults) = (Offered::new(), Vec::new());
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    let mut fact_index = FactIndex::default();
    let mut seen = HashSet::new();
    while session.next_event_at().is_some_and(|at| at <= program.until_ms) && session.step() {
        let facts = session.facts_of(session.event());
        if !facts.iter().any(|r| is_decision(&r.fact)) {
            continue;
        }
        fact_index.update(session.facts(), session.generation());
        let run = Run::of(&session, &fact_index);
        for (msg, group) in waiting(&run) {
            let reason = reason(&run, msg, group);
            if !seen.insert(std::mem::discriminant(&reason)) {
                continue;
            }
            let word = format!("{reason:?}");
            let word = word.split([' ', '{', '(']).next().unwrap().to_owned();
            let explanation = why(&run, About::Message { msg, group }).unwrap();
            let entry = offered.entry(word).or_default();
            entry.0 += explanation.counterfactuals.len() as u32;
            for one in &explanation.counterfactuals {
                let wrong = line_errors(session.world(), &one.change, &session);
                faults.extend(wrong.into_iter().map(|fault| format!("{name}: {fault}")));
            }
            for offer in verified_fixes(&session, &explanation) {
                entry.1 += 1;
                faults.extend(tried(name, program, session.event(), &offer));
            }
        }
    }
    (offered, faults)
}

#[test]
fn every_suggested_fix_has_its_claimed_effect() {
    let (mut offered, mut faults) = (Offered::new(), Vec::new());
    for (of_run, wrong) in map_sample(all_of) {
        faults.extend(wrong);
        for (word, (thought, works)) in of_run {
            let entry = offered.entry(word).or_default();
            *entry = (entry.0 + thought, entry.1 + works);
        }
    }
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
    let total: u32 = offered.values().map(|(_, works)| works).sum();
    assert!(total > share(400), "only {total} counterfactuals were offered");

    // Some reasons occur in only one scenario.
    for word in MOVABLE.iter().filter(|_| is_whole()) {
        let works = offered.get(*word).map_or(0, |(_, works)| *works);
        assert!(works > 0, "{word}: nothing that is offered works: {offered:?}");
    }
}
