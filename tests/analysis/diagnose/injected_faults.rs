//! One known fault in each of many seeded healthy scenarios: the diagnosis names it, its fixes have
//! their stated effects, and the summary equals a count from the trace.
//!
//! A listed consequence, such as an overload after a crash, is accepted only beside a finding that
//! names the fault. A mechanism that many faults set off names one through its check, the replay
//! without that fault.

mod consistency;
mod faults;
mod pairs;
mod trace_count;

use faults::{Client, FAULTS, Fault, Setup};
use lockstep_analysis::counterfactual::{Change, source_with_change};
use lockstep_analysis::diagnose::{Cause, Diagnosis, Finding, Held, Remedy, SymptomKind};
use lockstep_analysis::index::FactIndex;
use lockstep_scenario::{load, play};
use lockstep_sim::base::rng::{Stream, Streams};

use crate::account;
use crate::support::sample::is_whole;

/// Runs for each kind of fault. `LOCKSTEP_WHOLE` multiplies them by ten.
const RUNS: u64 = 8;

fn setup(rng: &mut Streams, clients: &[Client]) -> Setup {
    let mut pick = |count: usize| rng.between(Stream::Load, 0, count as i64 - 1) as usize;
    let client = clients[pick(clients.len())];
    let models: &[&str] =
        if client.is_grpc() { &["5.3", "5.5"] } else { &["4.9", "5.1", "5.3", "5.5"] };
    Setup {
        client,
        model: models[pick(models.len())],
        seed: pick(1_000),
        queues: [4, 6, 8][pick(3)],
        consumers: 2 + pick(2),
        call_ms: [20, 100, 300][pick(3)],
        per_second: [1, 2, 4][pick(3)],
        at_ms: 35_000 + pick(30_000),
        duration_ms: [15_000, 45_000, 90_000, 150_000][pick(4)],
    }
}

pub(super) fn without_fixes(text: &str) -> Diagnosis {
    let program = load(text).unwrap_or_else(|errors| panic!("{text}{errors:?}"));
    let session = play(&program);
    Diagnosis::without_fixes(&session, &FactIndex::of(session.facts()), program.until_ms)
}

/// Whether a finding names the fault: in its cause or, for a mechanism that many faults set off, in
/// the check that removes the fault.
fn names(fault: &Fault, finding: &Finding) -> bool {
    let is_mechanism = matches!(
        finding.cause,
        Cause::QueueReassigned { .. }
            | Cause::Status { .. }
            | Cause::AckMissed { .. }
            | Cause::FallsBehind { .. }
            | Cause::Held { by: Held::Lost { .. }, .. }
    ) || finding.code() == "two-owners";
    let cause = format!("{:?}", finding.cause);
    fault.causes.iter().any(|name| cause.contains(&format!("{name} ")))
        || is_mechanism && matches!(finding.checks[..], [Change::Without(_)])
}

fn is_about_capacity(finding: &Finding) -> bool {
    matches!(finding.cause, Cause::FallsBehind { .. } | Cause::ConsumersBusy { .. })
}

/// Whether a finding is a true consequence of the fault. It may only accompany one that names it.
fn is_consequence(fault: &Fault, setup: &Setup, finding: &Finding) -> bool {
    match fault.name {
        "kill" | "host failure" => setup.needs_every_consumer() && is_about_capacity(finding),
        "partition" => matches!(finding.cause, Cause::Held { by: Held::Lost { .. }, .. }),
        // Without renewal, the retries outlast the invisible time of the whole batch.
        "poison message" if setup.client == Client::Push && setup.model == "5.3" => {
            let cause = format!("{:?}", finding.cause);
            cause.contains("NotRenewed ") || cause.contains("doing: BackOff ")
        }
        _ => false,
    }
}

/// Applies each fix and the plan to the source and compares the run with the stated effects.
fn check_fixes(text: &str, diagnosis: &Diagnosis) -> usize {
    consistency::check(text, diagnosis);

    let remedies = diagnosis.findings.iter().flat_map(|finding| &finding.remedies);
    let replayed = remedies.filter_map(|remedy| Some((remedy, remedy.change.as_ref()?)));
    let check = |(remedy, change): (&Remedy, &Change)| {
        let source = source_with_change(text, change, diagnosis.summary.until_ms);
        let after =
            without_fixes(&source.unwrap_or_else(|| panic!("{text}{change:?} does not load")));
        for effect in remedy.effects.iter().chain(&remedy.side_effects) {
            let amount = match effect.kind {
                SymptomKind::Stalled => after.summary.total().longest_stall_ms,
                SymptomKind::Reordered => after.summary.total().out_of_order.into(),
                kind => after
                    .symptoms()
                    .filter(|one| one.kind == kind)
                    .map(|one| i64::from(one.total))
                    .sum(),
            };
            assert_eq!(amount, effect.after, "{text}{remedy:?}");
        }
        let is_stated = |kind| remedy.side_effects.iter().any(|effect| effect.kind == kind);
        let (before, after) = (diagnosis.summary.total(), after.summary.total());
        assert!(
            after.duplicates <= before.duplicates
                || is_stated(SymptomKind::Duplicated)
                || change.is_now(),
            "{text}{remedy:?}"
        );
        assert!(
            after.out_of_order <= before.out_of_order || is_stated(SymptomKind::Reordered),
            "{text}{remedy:?}"
        );
        assert!(
            after.dead_letters <= before.dead_letters
                || is_stated(SymptomKind::DeadLettered)
                || change.is_now(),
            "{text}{remedy:?}"
        );
    };
    if let Some(after) = &diagnosis.after {
        let source = diagnosis
            .planned_source(text)
            .unwrap_or_else(|| panic!("{text}the plan does not load"));
        assert_eq!(without_fixes(&source).summary, *after, "{text}{:?}", diagnosis.plan);
    }
    replayed.map(check).count()
}

#[test]
#[allow(clippy::print_stdout, reason = "`--nocapture` shows the figures")]
fn diagnosis_names_the_injected_fault() {
    let runs = if is_whole() { 10 * RUNS } else { RUNS };
    let (mut with_symptoms, mut named, mut fixes, mut wrong) = (0, 0, 0, Vec::new());
    for (kind, fault) in (0..).zip(FAULTS) {
        let before = with_symptoms;
        for run in 0..runs {
            let setup = setup(&mut Streams::new(1_000 * kind + run), fault.clients);
            let healthy = setup.source();
            assert_eq!(without_fixes(&healthy).findings, [], "{healthy}");
            let text = (fault.inject)(&setup, healthy);
            let program = load(&text).unwrap_or_else(|errors| panic!("{text}{errors:?}"));
            let session = play(&program);
            let diagnosis =
                Diagnosis::of(&session, &FactIndex::of(session.facts()), program.until_ms);
            trace_count::assert_equals(&session, &diagnosis.summary, &text);
            assert_eq!(account::check(&session, &diagnosis.summary), Ok(()), "{text}");
            fixes += check_fixes(&text, &diagnosis);

            // The traffic that shows a resize overloads its queue even without the resize.
            let mut findings: Vec<&Finding> = diagnosis.findings.iter().collect();
            findings.retain(|finding| fault.name != "resize" || !is_about_capacity(finding));
            if findings.is_empty() {
                continue;
            }

            let is_named = findings.iter().any(|finding| names(fault, finding));
            findings.retain(|finding| !names(fault, finding));
            if is_named {
                findings.retain(|finding| !is_consequence(fault, &setup, finding));
            }
            with_symptoms += 1;
            named += usize::from(findings.is_empty());

            let guesses = findings
                .iter()
                .filter(|finding| !matches!(finding.cause, Cause::Unknown | Cause::InjectedFault));
            wrong.extend(
                guesses.map(|finding| format!("{}: {:?}\n{text}", fault.name, finding.cause)),
            );
        }
        wrong.extend((with_symptoms == before).then(|| format!("{} has no symptom", fault.name)));
    }
    println!(
        "{named} of {with_symptoms} runs with symptoms name the fault; {fixes} fixes were replayed"
    );
    assert!(wrong.is_empty(), "{} wrong causes:\n{}", wrong.len(), wrong.join("\n"));
    assert!(FAULTS.len() >= 15 && 100 * named >= 95 * with_symptoms, "{named} of {with_symptoms}");
    assert!(fixes > with_symptoms / 2, "{fixes}");
}
