//! Shortcuts that play a scenario text and query its explanations and findings.

use lockstep_analysis::counterfactual::{
    Change, Counterfactual, verified_fixes, verified_fixes_at,
};
use lockstep_analysis::diagnose::SymptomKind;
use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding};
use lockstep_analysis::explain::{Explanation, Reason, Run, resolve_subject, why};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::protocol::command::Command;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use crate::analysis::helpers::changed;

/// Plays `text` up to `at_ms` and explains the first subject with the given name.
pub(crate) fn at(text: &str, at_ms: Ms, thing: &str) -> (Session, Explanation) {
    at_in(text, at_ms, thing, None)
}

/// Like [`at`], for one consumer group.
pub(crate) fn at_in(
    text: &str,
    at_ms: Ms,
    thing: &str,
    group: Option<&str>,
) -> (Session, Explanation) {
    let program = load(&fifo(text)).unwrap();
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(at_ms);
    let fact_index = FactIndex::of(session.facts());
    let mut world = session.world().clone();
    world.wait_until(at_ms);
    let run = Run { world: &world, ..Run::of(&session, &fact_index) };
    let about = resolve_subject(&run, &[thing], group).unwrap()[0];
    let explanation = why(&run, about).unwrap();
    (session, explanation)
}

pub(crate) fn reason_at(text: &str, at_ms: Ms, thing: &str) -> Reason {
    at(text, at_ms, thing).1.headline.reason().unwrap()
}

pub(crate) fn findings(text: &str) -> Vec<Finding> {
    let program = load(&fifo(text)).unwrap();
    let session = play(&program);
    Diagnosis::of(&session, &FactIndex::of(session.facts()), program.until_ms).findings
}

/// Whether any cause matches the predicate.
pub(crate) fn has_cause(
    (session, one): &(Session, Explanation),
    predicate: impl Fn(&Fact) -> bool,
) -> bool {
    one.causes.iter().any(|cause| predicate(&session.facts()[cause.fact as usize].fact))
}

pub(crate) fn scenario(path: &str) -> String {
    let path = std::path::Path::new(env!("LOCKSTEP_ROOT")).join(path);
    std::fs::read_to_string(path).unwrap()
}

/// The journal commands among the causes.
pub(crate) fn commands((session, one): &(Session, Explanation)) -> Vec<Command> {
    let journal = session.journal();
    one.causes.iter().filter_map(|c| Some(journal[c.command? as usize].1.clone())).collect()
}

/// A poison message that suspends its queue for a second at a time.
pub(crate) const SUSPENDED: &str = "\
topic    orders FIFO 1 queue
series   A message-group order-1
group    billing reads orders orderly
producer p1
consumer c1 in billing
at 2s    A2 fails always
at 3s    p1 sends A1 A2 A3
run      until 20s
";

/// Adds a one-queue FIFO topic `orders` and a producer `p1` to `text`, unless it declares a topic.
pub(crate) fn fifo(text: &str) -> String {
    let word = |line: &str| line.split_whitespace().next().unwrap_or_default().to_owned();
    if text.lines().any(|line| word(line) == "topic") {
        return text.to_owned();
    }
    let head = ["", "model", "seed", "set", "series", "group"];
    let first: Vec<&str> =
        text.lines().take_while(|line| head.contains(&word(line).as_str())).collect();
    let rest = text.lines().skip(first.len());
    let all = ["topic orders FIFO 1 queue"].into_iter().chain(first).chain(["producer p1"]);
    all.chain(rest).flat_map(|line| [line, "\n"]).collect()
}

/// The explanation's verified fixes.
pub(crate) fn offered((session, explanation): &(Session, Explanation)) -> Vec<Counterfactual> {
    let kept = verified_fixes_at(session, session.world(), &explanation.counterfactuals);
    kept.into_iter().map(|(one, _)| one).collect()
}

/// The explanation's candidate fixes, verified or not.
pub(crate) fn possible((_, explanation): &(Session, Explanation)) -> Vec<Counterfactual> {
    explanation.counterfactuals.clone()
}

/// Whether any fix immediately gives a command that matches the predicate.
pub(crate) fn now(offers: &[Counterfactual], predicate: impl Fn(&Command) -> bool) -> bool {
    offers.iter().any(|one| match &one.change {
        Change::Now(commands) => commands.iter().any(&predicate),
        _ => false,
    })
}

/// The commands that a change removes.
pub(crate) fn left_out(session: &Session, change: &Change) -> Vec<Command> {
    let Change::Without(gone) = change else { panic!("{change:?}") };
    gone.iter().map(|index| session.journal()[*index as usize].1.clone()).collect()
}

/// Plays `text` to its end.
pub(crate) fn played(text: &str) -> Session {
    play(&load(&fifo(text)).unwrap_or_else(|found| panic!("{text}{}", found[0])))
}

/// Plays `text` with a change.
pub(crate) fn with(text: &str, change: &Change) -> Session {
    changed(&load(&fifo(text)).unwrap(), change)
}

/// The first finding that matches the predicate.
pub(crate) fn find(text: &str, predicate: impl Fn(&Finding) -> bool) -> Finding {
    let all = findings(text);
    let found = all.iter().find(|f| predicate(f)).cloned();
    found.unwrap_or_else(|| panic!("{text}{all:?}"))
}

/// Time at which the message with this label was first handled.
pub(crate) fn handled_at(session: &Session, label: &str) -> Option<Ms> {
    use lockstep_sim::protocol::fact::Fact;
    let of = |msg| session.world().shared.label(msg).to_string();
    let all = session.facts().iter();
    let mut calls =
        all.filter(|r| matches!(r.fact, Fact::HandlingStarted { msg, .. } if of(msg) == label));
    calls.next().map(|r| r.at_ms)
}

/// Plays `text` up to `at_ms` and indexes its facts.
pub(crate) fn run_to(text: &str, at_ms: Ms) -> (Session, FactIndex) {
    let program = load(&fifo(text)).unwrap();
    let mut session = Session::new(program.seed, program.model.clone(), program.journal());
    session.run_until(at_ms);
    let fact_index = FactIndex::of(session.facts());
    (session, fact_index)
}

/// Explains the first subject with the given name.
pub(crate) fn explain(session: &Session, fact_index: &FactIndex, words: &str) -> Explanation {
    let run = Run::of(session, fact_index);
    let words: Vec<&str> = words.split(' ').collect();
    let about = resolve_subject(&run, &words, None).unwrap()[0];
    why(&run, about).unwrap()
}

pub(crate) fn reason_of(text: &str, at_ms: Ms, words: &str) -> Reason {
    let (session, fact_index) = run_to(text, at_ms);
    let explanation = explain(&session, &fact_index, words);
    explanation.headline.reason().unwrap_or_else(|| panic!("{:?}", explanation.headline))
}

/// The changes of a subject's verified fixes.
pub(crate) fn fix_changes(text: &str, at_ms: Ms, words: &str) -> Vec<Change> {
    let (session, fact_index) = run_to(text, at_ms);
    let explanation = explain(&session, &fact_index, words);
    verified_fixes(&session, &explanation).into_iter().map(|(one, _)| one.change).collect()
}

pub(crate) const POISON: &str = "\
topic    orders FIFO 1 queue
series   A message-group order-1
series   B message-group order-2
group    billing reads orders orderly, handles in 400ms
producer p1
consumer c1 in billing
at 2s    A2 fails always
at 3s    p1 sends A1 A2 A3 B1 B2
run      until 60s
";

/// The problem's variant name; for an order violation, that of its root cause.
pub(crate) fn word(problem: &Cause) -> String {
    let debug = match problem {
        Cause::Broken { root_cause, .. } => format!("{root_cause:?}"),
        other => format!("{other:?}"),
    };
    debug.split([' ', '{']).next().unwrap().to_owned()
}

pub(crate) fn found(session: &Session, until_ms: lockstep_sim::base::ids::Ms) -> Vec<Finding> {
    let fact_index = FactIndex::of(session.facts());
    Diagnosis::of(session, &fact_index, until_ms).findings
}

/// The failing message of a finding and its consumer group.
pub(crate) fn fails(
    finding: &Finding,
) -> Option<(lockstep_sim::base::ids::MsgId, lockstep_sim::base::ids::GroupId)> {
    match finding.cause {
        Cause::GivenUp { msg, group, .. } | Cause::Poison { msg, group, .. } => Some((msg, group)),
        _ => None,
    }
}

/// Whether two owners of a queue are among the finding's symptoms.
pub(crate) fn has_two_owners(finding: &Finding) -> bool {
    finding.symptoms.iter().any(|symptom| symptom.kind == SymptomKind::TwoOwners)
}
