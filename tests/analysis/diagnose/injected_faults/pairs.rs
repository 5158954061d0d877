//! Two faults at once, under load. `LOCKSTEP_PAIRS_SEED` draws other pairs.
//!
//! Causes are judged by the runs with each fault alone, and plans by the trace of their own run.

use std::collections::BTreeSet;

use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding, Held, Observation, SymptomKind};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{load, play};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::base::rng::{Stream, Streams};
use lockstep_sim::protocol::command::Label;
use lockstep_sim::protocol::fact::Fact;
use lockstep_sim::session::Session;

use super::faults::{Client, FAULTS, FAULTS_OF_PAIRS, Fault, Setup};
use super::{account, check_fixes, setup, without_fixes};
use crate::support::sample::share;

/// The number of pairs in a full run.
const PAIRS: u64 = 150;

/// A scenario with two faults, and with each of them alone.
struct Pair {
    faults: [&'static Fault; 2],
    both: String,
    alone: [String; 2],
    /// The time at which each fault begins, unless it is a setting.
    at_ms: [Ms; 2],
}

/// Injects a fault into the second consumer and another series, so that it can join the first.
fn inject_second(fault: &Fault, setup: &Setup, text: &str) -> String {
    let injected = (fault.inject)(setup, text.to_owned());
    let (kept, added) = injected.split_at(injected.rfind("run until").unwrap());
    let old = text.len() - text.rfind("run until").unwrap();
    let (earlier, added) = added.split_at(old.min(added.len()));
    let added = if added.contains("c2") { added.to_owned() } else { added.replace("c1", "c2") };
    format!("{kept}{earlier}{}", added.replace("ZZ", "YY").replace("group z", "group y"))
}

/// Returns `None` if the two faults contradict each other.
fn draw(rng: &mut Streams) -> Option<Pair> {
    let all: Vec<&Fault> = FAULTS.iter().chain(FAULTS_OF_PAIRS).collect();
    let mut pick = |count: usize| rng.between(Stream::Load, 0, count as i64 - 1) as usize;
    let faults = [all[pick(all.len())], all[pick(all.len())]];
    let (per_second, later_ms) = ([8, 15][pick(2)], pick(40_000));
    let clients: Vec<Client> =
        faults[0].clients.iter().copied().filter(|one| faults[1].clients.contains(one)).collect();
    if clients.is_empty() || faults[0].name == faults[1].name {
        return None;
    }
    let first = Setup { per_second, call_ms: 100, consumers: 3, ..setup(rng, &clients) };
    let second = Setup { at_ms: first.at_ms + later_ms, ..first };
    let one = (faults[0].inject)(&first, first.source());
    let both = inject_second(faults[1], &second, &one);
    let is_valid = both != one && play(&load(&both).ok()?).world().shared.refusals.is_empty();
    is_valid.then(|| Pair {
        at_ms: [first.at_ms as Ms, second.at_ms as Ms],
        faults,
        both,
        alone: [one, inject_second(faults[1], &second, &first.source())],
    })
}

fn occurrences(finding: &Finding) -> u32 {
    finding.symptoms.iter().map(|one| one.total).sum()
}

/// Whether a run has the example of a finding of `session`: the same symptom of the same message at
/// the same time, for at least as long.
fn has_example(text: &str, session: &Session, example: &Observation) -> bool {
    let program = load(text).unwrap();
    let other = play(&program);
    let diagnosis =
        Diagnosis::without_fixes(&other, &FactIndex::of(other.facts()), program.until_ms);

    let label = session.world().shared.label(example.example);
    let mut all = diagnosis
        .findings
        .iter()
        .flat_map(|finding| finding.example.iter().chain(&finding.symptoms));
    all.any(|one| {
        (one.kind, one.at_ms) == (example.kind, example.at_ms)
            && one.duration_ms >= example.duration_ms
            && other.world().shared.label(one.example) == label
    })
}

/// Whether a finding blames a fault: it cites the fault's start, names its consumer, or has a cause
/// that only this fault has when it is alone.
fn blames(pair: &Pair, fault: usize, session: &Session, finding: &Finding) -> bool {
    let mut cited = finding.evidence.iter().map(|index| session.facts()[*index as usize]);
    let is_cited = cited.any(|record| {
        record.at_ms == pair.at_ms[fault]
            && matches!(
                record.fact,
                Fact::CommandApplied { .. }
                    | Fact::ConsumerStopped { .. }
                    | Fact::BrokerStopped { .. }
            )
    });

    let consumer = session.world().shared.names.client(["c1", "c2"][fault]);
    let is_named = finding.bad_consumer.is_some_and(|one| Some(one.client()) == consumer);

    let has_cause =
        |text: &String| without_fixes(text).findings.iter().any(|one| one.code() == finding.code());
    is_cited || is_named || has_cause(&pair.alone[fault]) && !has_cause(&pair.alone[1 - fault])
}

/// Returns why the cause of a finding is false, if it is.
fn falsehood(pair: &Pair, session: &Session, finding: &Finding) -> Option<&'static str> {
    let example = finding.example.as_ref()?;
    let is_handover = matches!(
        finding.cause,
        Cause::UnlockDelayed { .. } | Cause::Held { by: Held::HandOver { .. }, .. }
    );
    if is_handover && example.is_ongoing {
        return Some("blames a handover for a stall that never ends");
    }

    // If the example needs both faults, or each alone brings it about, either is a true cause.
    let needless = match pair.alone.each_ref().map(|text| has_example(text, session, example)) {
        [true, false] => 1,
        [false, true] => 0,
        _ => return None,
    };
    blames(pair, needless, session, finding)
        .then_some("blames a fault without which its example remains")
}

fn dead_letters(text: &str) -> BTreeSet<Label> {
    let session = play(&load(text).unwrap());
    let labels = session.facts().iter().filter_map(|record| match record.fact {
        Fact::DeadLettered { msg, .. } | Fact::MessageScheduled { msg, dead_for: Some(_), .. } => {
            Some(session.world().shared.label(msg))
        }
        _ => None,
    });
    labels.collect()
}

/// Whether the scenario fails a message for good.
fn is_poison(text: &str, label: &Label) -> bool {
    text.contains(&format!(" {label} fails always"))
}

fn good_dead_letters(text: &str) -> usize {
    dead_letters(text).iter().filter(|label| !is_poison(text, label)).count()
}

/// Returns what is wrong with the plan of a diagnosis, if anything.
fn harm(text: &str, diagnosis: &Diagnosis) -> Option<&'static str> {
    let plan = &diagnosis.plan;
    let worst = diagnosis.findings.first()?;
    let is_reduced = |kind: SymptomKind| plan.effects.iter().any(|effect| effect.kind == kind);
    let is_addressed = worst.symptoms.iter().any(|one| is_reduced(one.kind))
        || worst.remedies.iter().any(|one| one.is_recommended);
    if !worst.symptoms.is_empty() && !is_addressed && plan.unaddressed.is_none() {
        return Some("leaves the worst finding without saying why");
    }

    let planned = diagnosis.planned_source(text)?;
    let before = diagnosis.summary.total();
    let after = without_fixes(&planned).summary.total();
    // A low limit is justified only by a message that the scenario fails for good, and that it sets aside.
    let sets_poison_aside = dead_letters(&planned).iter().any(|label| is_poison(text, label));
    let mut limits = plan.steps.iter().filter_map(|step| step.retry_limit);
    let is_short = limits.any(|limit| limit.outage_ms < 600_000) && !sets_poison_aside;
    let harms = [
        (after.lost > before.lost, "adds loss"),
        (after.out_of_order > before.out_of_order, "adds disorder"),
        (after.is_lag_growing && !before.is_lag_growing, "adds a growing lag"),
        (good_dead_letters(&planned) > good_dead_letters(text), "dead-letters good messages"),
        (is_short, "survives only a short outage"),
    ];
    harms.into_iter().find(|(applies, _)| *applies).map(|(_, harm)| harm)
}

#[test]
#[ignore = "slow"]
#[allow(clippy::print_stdout, reason = "`--nocapture` shows the figures")]
fn no_cause_is_false_and_every_fix_and_plan_has_its_effect() {
    let seed = std::env::var("LOCKSTEP_PAIRS_SEED").map_or(0, |seed| seed.parse().unwrap());
    let count = share(PAIRS);
    let mut rng = Streams::new(seed);
    let (mut total, mut explained, mut fixes, mut plans, mut wrong) = (0, 0, 0, 0, Vec::new());
    for pair in std::iter::repeat_with(|| draw(&mut rng)).flatten().take(count as usize) {
        let (text, program) = (&pair.both, load(&pair.both).unwrap());
        let session = play(&program);
        let diagnosis = Diagnosis::of(&session, &FactIndex::of(session.facts()), program.until_ms);
        assert_eq!(account::check(&session, &diagnosis.summary), Ok(()), "{text}");
        fixes += check_fixes(text, &diagnosis);
        plans += usize::from(diagnosis.after.is_some());
        wrong.extend(harm(text, &diagnosis).map(|why| format!("the plan {why}\n{text}")));
        for finding in &diagnosis.findings {
            total += occurrences(finding);
            if !matches!(finding.cause, Cause::Unknown | Cause::InjectedFault) {
                explained += occurrences(finding);
                let names = pair.faults.map(|fault| fault.name);
                wrong.extend(
                    falsehood(&pair, &session, finding)
                        .map(|why| format!("{names:?}: {:?} {why}\n{text}", finding.cause)),
                );
            }
        }
    }
    println!(
        "seed {seed}: {count} pairs, {explained} of {total} occurrences have a cause, {} causes or plans are wrong, {fixes} fixes and {plans} plans were replayed",
        wrong.len()
    );
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(100 * explained >= 95 * total && plans > 0, "{explained} of {total}");
}
