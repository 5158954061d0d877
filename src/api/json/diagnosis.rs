//! The result of `lockstep diagnose` as JSON. The codes are stable and listed in `docs/json-codes.md`.

use lockstep_analysis::counterfactual::Change;
use lockstep_analysis::diagnose::{Diagnosis, Finding, Remedy, RemedyEffect, Symptom};
use lockstep_analysis::guarantee::{Promise, Verdict};
use lockstep_scenario::{Evidence, has_open_outcome};
use lockstep_sim::base::ids::Ms;
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::session::Session;
use serde_json::{Value, json};

use super::symptoms::{heading_code, symptoms_json};
use super::{english, facts};
use crate::Scenario;

/// Serializes the findings of a run and, if they were requested, its guarantees.
pub fn diagnosis_json(
    diagnosis: &Diagnosis,
    verdicts: Option<&[Verdict]>,
    session: &Session,
    scenario: &Scenario,
) -> Value {
    let until_ms = diagnosis.summary.until_ms;
    let findings: Value = diagnosis
        .findings
        .iter()
        .map(|one| finding_json(one, until_ms, session, scenario))
        .collect();
    let symptoms = symptoms_json(diagnosis, session.world());
    let guarantees: Option<Value> = verdicts
        .map(|all| all.iter().map(|one| guarantee_json(one, all, diagnosis, session)).collect());
    let run = Evidence::of(session, until_ms, true);
    json!({
        "findings": findings,
        "symptoms": symptoms,
        "guarantees": guarantees,
        "summary": super::summary::serialize(&diagnosis.summary),
        "conclusive": diagnosis.summary.is_conclusive()
            && !scenario.is_untested(&run)
            && !has_open_outcome(&scenario.program, &run),
        "notes": english(session.world()).reservations(session, diagnosis),
        "unaddressed": english(session.world()).unaddressed(&diagnosis.plan),
        "plan": diagnosis.after.as_ref().map(|_| plan_json(diagnosis, session, scenario)),
    })
}

fn plan_json(diagnosis: &Diagnosis, session: &Session, scenario: &Scenario) -> Value {
    let (speaker, plan) = (english(session.world()), &diagnosis.plan);
    let step_json = |step: &Remedy| {
        let text = speaker.step_of(plan, step);
        json!({ "code": step.kind.code(), "text": text.setting, "snippet": text.code, "trade_off": text.trade_off })
    };
    json!({
        "steps": plan.steps.iter().map(step_json).collect::<Value>(),
        "effects": effects_json(&plan.effects),
        "side_effects": effects_json(&plan.side_effects),
        "source": diagnosis.planned_source(&scenario.source),
    })
}

fn finding_json(finding: &Finding, until_ms: Ms, session: &Session, scenario: &Scenario) -> Value {
    let speaker = english(session.world());
    let quoted = |index| scenario.program.quote(&scenario.source, index);
    let describe = |changes: &[Change]| -> Value {
        changes.iter().map(|change| speaker.fix_of(change, session, until_ms, &quoted)).collect()
    };
    let symptom = finding.category.map_or_else(|| heading_code(finding), symptom_code);
    json!({
        "code": finding.code(),
        "symptom": symptom,
        "title": speaker.finding_title(finding),
        "text": speaker.finding_cause(finding),
        "consumer": finding.bad_consumer.map(|one| speaker.client(one.client())),
        "evidence": facts(finding.evidence.iter().copied(), session, &scenario.program),
        "advice": finding.advice.as_ref().map(|missing| speaker.missing(missing)),
        "fixes": describe(&finding.fixes),
        "remedies": remedies_json(finding, until_ms, session, scenario),
        "checks": describe(&finding.checks),
        "still_out_of_order": finding.still_out_of_order.map(|pair| pair.map(|msg| speaker.msg(msg))),
    })
}

/// Serializes the remedies of a finding of the run up to `until_ms`.
pub(super) fn remedies_json(
    finding: &Finding,
    until_ms: Ms,
    session: &Session,
    scenario: &Scenario,
) -> Value {
    let speaker = english(session.world());
    let quoted = |index| scenario.program.quote(&scenario.source, index);
    let remedy_json = |remedy: &Remedy| {
        let text = speaker.remedy(finding, remedy);
        json!({
            "code": remedy.kind.code(),
            "text": text.setting,
            "snippet": text.code,
            "trade_off": text.trade_off,
            "change": remedy.change.as_ref().map(|change| speaker.fix_of(change, session, until_ms, &quoted)),
            "effects": effects_json(&remedy.effects),
            "side_effects": effects_json(&remedy.side_effects),
            "harmful": remedy.is_harmful,
            "recommended": remedy.is_recommended,
        })
    };
    finding.remedies.iter().map(remedy_json).collect()
}

fn effects_json(effects: &[RemedyEffect]) -> Value {
    effects
        .iter()
        .map(|one| json!({ "kind": one.kind.code(), "before": one.before, "after": one.after }))
        .collect()
}

fn guarantee_json(
    verdict: &Verdict,
    all: &[Verdict],
    diagnosis: &Diagnosis,
    session: &Session,
) -> Value {
    let speaker = english(session.world());
    let disorder = speaker.diagnosed_disorder(verdict, diagnosis);
    json!({
        "code": guarantee_code(verdict.guarantee),
        "group": verdict.group.map(|group| speaker.group(group)),
        "guaranteed": verdict.promise == Promise::Given,
        "violations": verdict.breaches.max(disorder.overtaken + disorder.overlapped),
        "first_at_ms": verdict.first.map(|violation| violation.at_ms),
        "text": speaker.diagnosed_verdict(verdict, all, diagnosis),
    })
}

pub(super) fn symptom_code(symptom: Symptom) -> &'static str {
    match symptom {
        Symptom::OutOfOrder => "out-of-order",
        Symptom::HandledOutOfOrder => "processed-out-of-order",
        Symptom::PassedAfterFailure => "overtaken-after-failure",
        Symptom::WaitForEachOther => "head-of-line-blocking",
        Symptom::FallsBehind => "growing-lag",
        Symptom::TwoOwners => "two-owners",
        Symptom::NotDelivered => "not-delivered",
        Symptom::ResetLost => "offset-reset-lost",
        Symptom::DeliveredAgain => "redelivered",
        Symptom::Refused => "send-rejected",
        Symptom::StandsStill => "stalled",
        Symptom::CommandRefused => "statement-rejected",
    }
}

pub(super) fn guarantee_code(guarantee: Guarantee) -> &'static str {
    match guarantee {
        Guarantee::OrderStored => "storage-order",
        Guarantee::OrderDelivered => "delivery-order",
        Guarantee::OrderHandled => "processing-order",
        Guarantee::OrderAcknowledged => "ack-order",
        Guarantee::QueueOrder => "queue-order",
        Guarantee::OneOwner => "one-owner",
        Guarantee::NothingLost => "no-loss",
        Guarantee::AtLeastOnce => "at-least-once",
        Guarantee::Progress => "progress",
        Guarantee::Attempts => "retry-limit",
    }
}
