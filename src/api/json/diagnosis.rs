//! The result of `lockstep diagnose` as JSON. The codes are stable and listed in `docs/cli.md`.

use lockstep_analysis::diagnose::{Cause, Diagnosis, Issue, Problem, Symptom};
use lockstep_analysis::guarantee::{Promise, Verdict};
use lockstep_sim::monitor::guarantee::Guarantee;
use lockstep_sim::session::Session;
use serde_json::{json, Value};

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
    let findings: Value =
        diagnosis.issues.iter().map(|one| finding_json(one, session, scenario)).collect();
    let symptoms = symptoms_json(diagnosis, session.world());
    let guarantees: Option<Value> =
        verdicts.map(|all| all.iter().map(|one| guarantee_json(one, session)).collect());
    json!({ "findings": findings, "symptoms": symptoms, "guarantees": guarantees })
}

fn finding_json(issue: &Issue, session: &Session, scenario: &Scenario) -> Value {
    let speaker = english(session.world());
    let quoted = |index| scenario.program.quote(&scenario.source, index);
    let fixes = issue.fixes.iter().map(|fix| speaker.change_of(fix, session.journal(), &quoted));
    let (code, symptom) = match issue.cause {
        Cause::Problem { symptom, problem } => {
            (Some(problem_code(&problem)), symptom_code(symptom))
        }
        cause => (cause.code(), heading_code(issue)),
    };
    json!({
        "code": code,
        "symptom": symptom,
        "text": speaker.cause(&issue.cause),
        "evidence": facts(issue.evidence.iter().copied(), session, &scenario.program),
        "advice": issue.advice.as_ref().map(|missing| speaker.missing(missing)),
        "fixes": fixes.collect::<Value>(),
        "still_out_of_order": issue.still_out_of_order.map(|pair| pair.map(|msg| speaker.msg(msg))),
    })
}

fn guarantee_json(verdict: &Verdict, session: &Session) -> Value {
    let speaker = english(session.world());
    json!({
        "code": guarantee_code(verdict.guarantee),
        "group": verdict.group.map(|group| speaker.group(group)),
        "guaranteed": verdict.promise == Promise::Given,
        "violations": verdict.breaches,
        "first_at_ms": verdict.first.map(|violation| violation.at_ms),
        "text": speaker.verdict(verdict),
    })
}

fn symptom_code(symptom: Symptom) -> &'static str {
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

fn guarantee_code(guarantee: Guarantee) -> &'static str {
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

fn problem_code(problem: &Problem) -> &'static str {
    match problem {
        Problem::SeveralProducers { .. } => "multiple-producers",
        Problem::SeveralThreads { .. } => "multiple-sender-threads",
        Problem::AsyncSends { .. } => "async-sends",
        Problem::SentLate { .. } => "sent-late",
        Problem::CommittedLate { .. } => "committed-late",
        Problem::Delays { .. } => "delays-change-order",
        Problem::Broken { .. } => "order-violated",
        Problem::TwoOwners { .. } => "two-owners",
        Problem::AnswersEarly { .. } => "early-ack",
        Problem::GivenUp { .. } => "dead-lettered",
        Problem::DeadTwice { .. } => "dead-lettered-twice",
        Problem::OneQueue { .. } => "one-queue-used",
        Problem::FewQueues { .. } => "few-queues-used",
        Problem::HotGroup { .. } => "hot-message-group",
        Problem::Poison { .. } => "poison-message",
        Problem::DeadUnbegun { .. } => "dead-lettered-unprocessed",
        Problem::Subscriptions { .. } => "inconsistent-subscriptions",
        Problem::WriteAboveRead { .. } => "unreadable-queues",
        Problem::TypeMismatch { .. } => "message-type-mismatch",
        Problem::NegativeKey { .. } => "selector-out-of-range",
        Problem::SendsFailed { .. } => "sends-failed",
        Problem::CommandsRefused { .. } => "statements-rejected",
        Problem::RollsBack { .. } => "repeated-rollback",
        Problem::Returned { .. } => "resumed-consumer",
        Problem::Hung { .. } => "hung-consumer",
        Problem::Slow { .. } => "slow-listener",
        Problem::Held { .. } => "stalled-queue",
        Problem::AcksFail { .. } => "acks-failed",
        Problem::NeverAcknowledged { .. } => "never-acked",
        Problem::GoesRound { .. } => "retry-loop",
        Problem::MixedStacks { .. } => "mixed-client-types",
        Problem::Undecided { .. } => "undecided-transaction",
        Problem::NotTakenBack { .. } => "send-back-rejected",
        Problem::NotPutBack { .. } => "overdue-delayed-message",
        Problem::PassedAfterLoss { .. } => "skipped-after-power-loss",
        Problem::DeadOwner { .. } => "lock-not-released",
        Problem::InvisibleTooShort { .. } => "invisible-time-too-short",
        Problem::BatchFails { .. } => "batch-failed",
        Problem::Uncommitted { .. } => "uncommitted-message",
        Problem::BeginsBehind { .. } => "initial-offset-skips-messages",
        Problem::ResetLost { .. } => "offset-reset-lost",
        Problem::Lost { .. } => "messages-lost",
        Problem::HalfLost { .. } => "half-messages-lost",
        Problem::FallsBehind { .. } => "growing-lag",
        Problem::Stands { .. } => "message-still-waiting",
    }
}
