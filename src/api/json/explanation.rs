//! The result of `lockstep explain` as JSON.

use lockstep_analysis::counterfactual::verified_fixes_at;
use lockstep_analysis::diagnose::finding_for;
use lockstep_analysis::explain::{About, Explanation, Headline, Rule, Run, why};
use lockstep_scenario::Program;
use lockstep_sim::base::code::Code;
use lockstep_sim::base::ids::Ms;
use lockstep_sim::session::Session;
use serde_json::{Map, Value, json};

use super::diagnosis::remedies_json;
use super::{Fields, english, facts};
use crate::Scenario;

/// Serializes the result of `explain`. `run` is the state of `session` at `at_ms`.
pub fn explanations_json(
    subjects: Vec<About>,
    at_ms: Ms,
    run: &Run<'_>,
    session: &Session,
    scenario: &Scenario,
) -> Value {
    let all = subjects.into_iter().filter_map(|subject| why(run, subject));
    let all: Value = all.map(|one| explanation_json(&one, run, session, scenario)).collect();
    json!({ "at_ms": at_ms, "explanations": all })
}

/// Serializes an explanation with its verified fixes.
fn explanation_json(
    explanation: &Explanation,
    run: &Run<'_>,
    session: &Session,
    scenario: &Scenario,
) -> Value {
    let (speaker, program) = (english(run.world), &scenario.program);
    let command = match explanation.about {
        About::Command(index) => session.journal().get(index as usize).map(|(_, command)| command),
        _ => None,
    };
    let rules = std::iter::once(explanation.rule).chain(explanation.other_rules().map(|r| r.rule));
    let rule_json = |rule: Rule| json!({ "name": rule.code(), "source": rule.source_in(run.world.shared.model.version), "text": speaker.rule(rule) });
    let quoted = |index| program.quote(&scenario.source, index);
    let fixes = verified_fixes_at(session, run.world, &explanation.counterfactuals);
    let fixes = fixes.iter().map(|(fix, attempt)| {
        json!({
            "text": speaker.change_of(&fix.change, session.journal(), &quoted),
            "effect": speaker.effect_within(fix, attempt, program.until_ms),
            "effect_at_ms": attempt.with_ms,
        })
    });
    let remedies = match finding_for(session, run, explanation) {
        Some(finding) => remedies_json(&finding, program.until_ms, session, scenario),
        None => json!([]),
    };
    json!({
        "subject": subject_json(explanation, run, program),
        "state": state_name(&explanation.headline),
        "text": speaker.said(explanation, command),
        "notes": speaker.notes(session, run, explanation),
        "causes": facts(explanation.causes.iter().map(|cause| cause.fact), session, program),
        "rules": rules.map(rule_json).collect::<Value>(),
        "fixes": fixes.collect::<Value>(),
        "remedies": remedies,
    })
}

fn subject_json(explanation: &Explanation, run: &Run<'_>, program: &Program) -> Value {
    let mut fields = Fields { world: run.world, map: Map::new() };
    let f = &mut fields;
    match explanation.about {
        About::Message { msg, .. } => f.set("kind", "message").message(msg),
        About::Queue { queue, .. } => f.set("kind", "queue").queue(queue),
        About::Lock { queue, .. } => f.set("kind", "lock").queue(queue),
        About::Consumer(client) => f.set("kind", "consumer").client(client),
        // Users count threads from 1.
        About::Thread { client, number } => {
            f.set("kind", "thread").client(client).set("thread", u32::from(number) + 1)
        }
        About::MessageGroup { series, .. } => {
            let name = run.world.shared.names.series[series.index()].name.as_str();
            f.set("kind", "message-group").set("series", name)
        }
        About::ConsumerGroup(_) => f.set("kind", "consumer-group"),
        About::Level(level) => f.set("kind", "delay-level").set("level", level),
        About::Command(index) => {
            f.set("kind", "command").set("command", index).set("line", program.line_of(index))
        }
    };
    if let Some(group) = explanation.headline.group(run) {
        f.group(group);
    }
    Value::Object(fields.map)
}

fn state_name(headline: &Headline) -> &'static str {
    match headline {
        Headline::Message { reason, .. } => reason.code(),
        Headline::Queue { state, .. } => state.code(),
        Headline::Lock { state, .. } => state.code(),
        Headline::Consumer { state, .. } | Headline::Thread { state, .. } => state.code(),
        Headline::MessageGroup { state, .. } | Headline::ConsumerGroup { state, .. } => {
            state.code()
        }
        Headline::Level { state, .. } => state.code(),
        Headline::Applied { .. } => "Applied",
        Headline::Refused { .. } => "Refused",
        Headline::Ahead { .. } => "Ahead",
    }
}
